import { useState } from 'react';
import { useEffect } from '../ui/effects';
import { cached } from './queries';

/** Returns the time that the kiosks agree on, in ms since 1970. It may differ from this machine's clock. */
export function siteTime(): number {
  return Date.now() - (cached('view')?.clockOffMs ?? 0);
}

/** The site's time in ms since 1970, updated at this interval. */
export function useNow(everyMs: number): number {
  const [now, setNow] = useState(siteTime);
  useEffect(() => {
    const timer = setInterval(() => setNow(siteTime()), everyMs);
    return () => clearInterval(timer);
  }, [everyMs]);
  return now;
}
