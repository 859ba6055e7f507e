import { useEffect } from './effects';

/** Long enough to read two sentences. */
export const GOOD_NEWS_MS = 8_000;

/**
 * Takes good news away once there has been time to read it, because it takes a part of the screen and asks for nothing.
 * @param news what is shown, or null if that is no good news. Another value gets the full time again
 */
export function useGoodNews(news: object | null, hide: () => void, durationMs = GOOD_NEWS_MS): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new `hide` must not restart the time
  useEffect(() => {
    if (news === null) return undefined;
    const timer = setTimeout(hide, durationMs);
    return () => clearTimeout(timer);
  }, [news]);
}
