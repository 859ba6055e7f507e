import { useState } from 'react';
import { useEffect } from '../ui/effects';
import { getCached } from './queries';

/** Returns the time that the kiosks agree on, in ms since 1970. It may differ from this machine's clock. */
export function getSiteTime(): number {
  return Date.now() - (getCached('view')?.clockOffMs ?? 0);
}

/** How often the page looks at the clock. */
export const CHECK_INTERVAL_MS = 1_000;

/**
 * Returns `getSiteTime()`, and re-renders the component with a new value every `intervalMs` milliseconds, or within a second if a clock is
 * corrected by more than that.
 */
export function useNow(intervalMs: number): number {
  const [now, setNow] = useState(getSiteTime);
  useEffect(() => {
    const checkMs = Math.min(intervalMs, CHECK_INTERVAL_MS);
    const timer = setInterval(() => {
      const time = getSiteTime();
      if (Math.abs(time - now) > intervalMs - checkMs / 2) setNow(time);
    }, checkMs);
    return () => clearInterval(timer);
  }, [intervalMs, now]);
  return now;
}
