import type { KioskSummary, KioskView } from '../api/service';
import type { KioskId } from '../ballot';
import { isMember, isNonVoter, isOnline } from './members';
import { assessSwitchOff } from './switchOff';

/**
 * Whether this kiosk may restart by itself. It `waits` while another one has the turn. A manager must decide if the round has `ended`, or
 * if the site `needsKiosk`. A kiosk without a vote takes no turn, because it may be switched off before it gives that back. It `follows`
 * the first voter that has come back with the new version.
 */
export type RestartVerdict = 'yes' | 'waits' | 'follows' | 'ended' | 'needsKiosk';

export function assessRestart(view: Pick<KioskView, 'kiosks' | 'pending' | 'connection' | 'update' | 'notSellingCause'>): RestartVerdict {
  if (isTooOld(view)) return 'yes';
  const { turn, hasFailed, installed } = view.update;
  const self = view.kiosks.find(({ isSelf }) => isSelf)!;
  if (hasFailed || turn?.isOverdue) return 'ended';
  if (isNonVoter(self)) {
    const returned = view.kiosks.filter((kiosk) => isMember(kiosk) && isOnline(kiosk) && kiosk.id !== turn?.kiosk);
    const isTried = installed !== null && returned.some((kiosk) => runsVersion(kiosk, toAppVersion(installed)));
    return isTried && assessSwitchOff(view, self).kind === 'yes' ? 'yes' : 'follows';
  }
  if (turn !== null && turn.kiosk !== self.id) return 'waits';
  return view.connection === 'selling' && self.membership === 'member' && assessSwitchOff(view, self).kind === 'yes' ? 'yes' : 'needsKiosk';
}

/** Reports whether this kiosk has stopped because the site uses newer commands. It no longer votes, so it needs no turn to restart. */
export function isTooOld({ notSellingCause }: Pick<KioskView, 'notSellingCause'>): boolean {
  return notSellingCause?.kind === 'problem' && notSellingCause.said.code === 'too_old';
}

/**
 * Returns the kiosks that keep an update from being finished: they run another version, have yet to restart, or are voters and away. One
 * without a vote that is off asks for its update when it is switched on.
 * @param otherVersion a version that will do besides this kiosk's own
 */
export function listKiosksNotUpdated(
  { kiosks, appVersion }: Pick<KioskView, 'kiosks' | 'appVersion'>,
  otherVersion = appVersion,
): readonly KioskId[] {
  const isUpdated = (kiosk: KioskSummary) => runsVersion(kiosk, appVersion) || runsVersion(kiosk, otherVersion);
  return kiosks.filter((kiosk) => (isOnline(kiosk) ? !isUpdated(kiosk) : isMember(kiosk))).map(({ id }) => id);
}

/** Returns the kiosks without a vote that are off, and so may miss the end of an update. */
export function listKiosksOff({ kiosks }: Pick<KioskView, 'kiosks'>): readonly KioskId[] {
  return kiosks.filter((kiosk) => isNonVoter(kiosk) && !isOnline(kiosk)).map(({ id }) => id);
}

/** Returns the program's version in that of a package: 1.2.0 for 1.2.0-3. */
export function toAppVersion(packageVersion: string): string {
  return packageVersion.replace(/-.*/, '');
}

function runsVersion({ report }: KioskSummary, version: string): boolean {
  return report?.version === version && !report.awaitsRestart;
}
