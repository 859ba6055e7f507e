import type { KioskView } from '../api/service';
import type { KioskId } from '../ballot';
import { isMember, isOnline } from './members';
import { assessSwitchOff } from './switchOff';

/**
 * Whether this kiosk may restart by itself. It `waits` while another one has the turn. A manager must decide if the round has `ended`, or
 * if the site `needsKiosk`.
 */
export type RestartVerdict = 'yes' | 'waits' | 'ended' | 'needsKiosk';

export function assessRestart(view: Pick<KioskView, 'kiosks' | 'pending' | 'connection' | 'update' | 'notSellingCause'>): RestartVerdict {
  if (isTooOld(view)) return 'yes';
  const { turn, hasFailed } = view.update;
  const self = view.kiosks.find(({ isSelf }) => isSelf)!;
  if (hasFailed || turn?.isOverdue) return 'ended';
  if (turn !== null && turn.kiosk !== self.id) return 'waits';
  return view.connection === 'selling' && self.membership === 'member' && assessSwitchOff(view, self).kind === 'yes' ? 'yes' : 'needsKiosk';
}

/** Reports whether this kiosk has stopped because the site uses newer commands. It no longer votes, so it needs no turn to restart. */
export function isTooOld({ notSellingCause }: Pick<KioskView, 'notSellingCause'>): boolean {
  return notSellingCause?.kind === 'problem' && notSellingCause.said.code === 'too_old';
}

/** Returns the members that keep an update from being finished: they are away, run another version, or have yet to restart. */
export function listKiosksNotUpdated({ kiosks, appVersion }: Pick<KioskView, 'kiosks' | 'appVersion'>): readonly KioskId[] {
  return kiosks
    .filter((kiosk) => isMember(kiosk) && (!isOnline(kiosk) || kiosk.report?.version !== appVersion || kiosk.report.awaitsRestart))
    .map(({ id }) => id);
}
