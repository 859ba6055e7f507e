import { type LocalizedMessage, localized } from '../../shared/i18n/messages';

const MINUTE_MS = 60_000;

/** @param offMs how far this machine's clock is ahead of the site's time; 0 if it is right */
export function clockWarning(offMs: number): LocalizedMessage | null {
  if (offMs === 0) return null;
  const minutes = Math.round(Math.abs(offMs) / MINUTE_MS);
  return offMs > 0
    ? localized('clock_ahead', Math.floor(minutes / 60), minutes % 60)
    : localized('clock_behind', Math.floor(minutes / 60), minutes % 60);
}
