import type { KioskSummary } from '../../shared/api/service';
import type { Slot } from '../../shared/ballot';

export { isMember, isOnline } from '../../shared/readiness/members';

/** Returns whether a kiosk has committed this slot, is still behind it, or is unreachable, according to the kiosk's last heartbeat. */
export function replicationState({ commitIndex }: KioskSummary, slot: Slot): 'has' | 'behind' | 'away' {
  if (commitIndex === null) return 'away';
  return commitIndex >= slot ? 'has' : 'behind';
}
