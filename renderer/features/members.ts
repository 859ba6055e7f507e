import type { KioskSummary } from '../../shared/api/service';
import type { Slot } from '../../shared/ballot';

/** Whether the kiosk is a member of the cluster according to the latest configuration. */
export function isMember({ standing }: KioskSummary): boolean {
  return standing === 'member' || standing === 'joining' || standing === 'lost';
}

/** Whether a kiosk responds. Being linked is not enough: a kiosk that hangs, or whose cable is pulled, stays linked for a while. */
export function isOnline({ chosen }: KioskSummary): boolean {
  return chosen !== null;
}

/** Returns whether a kiosk has committed this slot, according to its last heartbeat. */
export function replicationState({ chosen }: KioskSummary, slot: Slot): 'has' | 'behind' | 'away' {
  if (chosen === null) return 'away';
  return chosen >= slot ? 'has' : 'behind';
}
