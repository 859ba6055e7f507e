import { useState } from 'react';
import { useEffect } from '../ui/effects';
import { siteTime } from './siteTime';

/** The site's time in ms since 1970, updated at this interval. */
export function useNow(everyMs: number): number {
  const [now, setNow] = useState(siteTime);
  useEffect(() => {
    const timer = setInterval(() => setNow(siteTime()), everyMs);
    return () => clearInterval(timer);
  }, [everyMs]);
  return now;
}
