import { useState } from 'react';
import { useEffect } from '../ui/effects';
import { getCached } from './queries';

/** Returns the time that the kiosks agree on, in ms since 1970. It may differ from this machine's clock. */
export function getSiteTime(): number {
  return Date.now() - (getCached('view')?.clockOffMs ?? 0);
}

/** Returns `getSiteTime()`, and re-renders the component with a new value every `intervalMs` milliseconds. */
export function useNow(intervalMs: number): number {
  const [now, setNow] = useState(getSiteTime);
  useEffect(() => {
    const timer = setInterval(() => setNow(getSiteTime()), intervalMs);
    return () => clearInterval(timer);
  }, [intervalMs]);
  return now;
}
