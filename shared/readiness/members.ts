import type { KioskSummary } from '../api/service';

/** While the site sells, a heartbeat is always a few slots old. A kiosk that is further behind than this is still catching up. */
const LAG_MAX_SLOTS = 100;

/** Whether the kiosk is a member of the cluster according to the latest configuration. */
export function isMember({ standing }: KioskSummary): boolean {
  return standing === 'member' || standing === 'joining' || standing === 'lost';
}

/** Whether a kiosk responds. Being linked is not enough: a kiosk that hangs, or whose cable is pulled, stays linked for a while. */
export function isOnline({ chosen }: KioskSummary): boolean {
  return chosen !== null;
}

export function isCaughtUp({ lag }: KioskSummary): boolean {
  return lag !== null && lag <= LAG_MAX_SLOTS;
}
