import type { KioskSummary, KioskView } from '../api/service';

/**
 * A kiosk that lags by more slots than this is still catching up. A smaller lag is normal during sales, because the lag is measured from
 * heartbeats, which are always slightly out of date.
 */
const LAG_MAX_SLOTS = 100;

/** Reports whether a kiosk is a member according to the latest configuration. */
export function isMember({ membership }: KioskSummary): boolean {
  return membership === 'member' || membership === 'joining' || membership === 'lost';
}

/**
 * Reports whether a kiosk is responding. An open connection is not enough: it stays open for a while after a kiosk hangs or is unplugged.
 */
export function isOnline({ commitIndex }: KioskSummary): boolean {
  return commitIndex !== null;
}

/** Reports whether a kiosk is known to be at most `LAG_MAX_SLOTS` behind in the log. */
export function isCaughtUp({ lag }: KioskSummary): boolean {
  return lag !== null && lag <= LAG_MAX_SLOTS;
}

/**
 * Reports whether this kiosk is the site's only member, ignoring members that are stolen or have lost their data. Such a kiosk must not
 * rejoin, because no other kiosk could send it the log or readmit it.
 */
export function isOnlyMember(view: KioskView): boolean {
  if (view.memberCount === 0) return false;
  const withData = view.kiosks.filter((kiosk) => isMember(kiosk) && kiosk.membership !== 'lost');
  return withData.some(({ isSelf }) => isSelf) && !withData.some(({ isSelf, stolen }) => !isSelf && stolen === null);
}

/** Reports whether kiosk `id` might be selling offline, because it is unreachable and has an open reserve. */
export function mayBeSellingOffline({ reserves, kiosks }: KioskView, id: number): boolean {
  const hasOpenReserve = reserves.some((reserve) => reserve.kiosk === id && reserve.state === 'open');
  return hasOpenReserve && !kiosks.some((kiosk) => kiosk.id === id && isOnline(kiosk));
}
