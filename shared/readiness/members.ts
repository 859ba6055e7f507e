import type { KioskSummary } from '../api/service';

/**
 * A kiosk that lags by more slots than this is still catching up. A smaller lag is normal, because heartbeats are always a few slots old
 * while the site is selling.
 */
const LAG_MAX_SLOTS = 100;

/** Whether the kiosk is a member of the cluster according to the latest configuration. */
export function isMember({ standing }: KioskSummary): boolean {
  return standing === 'member' || standing === 'joining' || standing === 'lost';
}

/**
 * Whether a kiosk responds. An open connection does not prove that, because it stays open for a while after a kiosk hangs or is unplugged.
 */
export function isOnline({ chosen }: KioskSummary): boolean {
  return chosen !== null;
}

export function isCaughtUp({ lag }: KioskSummary): boolean {
  return lag !== null && lag <= LAG_MAX_SLOTS;
}
