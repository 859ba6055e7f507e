import type { KioskSummary, KioskView } from '../api/service';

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
export function isOnline({ commitIndex }: KioskSummary): boolean {
  return commitIndex !== null;
}

/** Reports whether a kiosk is known to be at most `LAG_MAX_SLOTS` behind in the log. */
export function isCaughtUp({ lag }: KioskSummary): boolean {
  return lag !== null && lag <= LAG_MAX_SLOTS;
}

/** The message codes that mean that another kiosk has continued the site, although it is not a member according to this kiosk's log. */
const SUPERSEDED_CODES: readonly string[] = ['recovery_was_needless', 'recovered_twice', 'older_generation'];

/** Reports whether this kiosk has stopped selling because the site has continued elsewhere, without it. */
export function isSuperseded({ why }: KioskView): boolean {
  return why !== null && 'said' in why && SUPERSEDED_CODES.includes(why.said.code);
}

/**
 * Whether this kiosk is the site's only member, not counting those that are stolen or have lost their data. If it quarantined its data,
 * no other kiosk could send it the log or readmit it.
 */
export function isOnlyMember(view: KioskView): boolean {
  if (view.memberCount === 0) return false;
  const withData = view.kiosks.filter((kiosk) => isMember(kiosk) && kiosk.standing !== 'lost');
  return withData.some(({ self }) => self) && !withData.some(({ self, stolen }) => !self && stolen === null) && !isSuperseded(view);
}

/** Reports whether another kiosk has an open reserve and can't be reached, so that it might be selling offline. */
export function mayBeSellingOffline({ reserves, kiosks }: KioskView, id: number): boolean {
  const hasOpenReserve = reserves.some((reserve) => reserve.kiosk === id && reserve.state === 'open');
  return hasOpenReserve && !kiosks.some((kiosk) => kiosk.id === id && isOnline(kiosk));
}
