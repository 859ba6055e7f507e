import { hasAccess } from '../../../shared/api/access';
import type { KioskSummary, KioskView } from '../../../shared/api/service';
import type { KioskId, Slot } from '../../../shared/ballot';
import { isMember } from '../../../shared/readiness/members';
import { messages } from '../../messages';

/**
 * Returns `has` if the kiosk has committed `slot`, `behind` if it has not yet, and `away` if the kiosk is unreachable. The result is based
 * on the kiosk's last heartbeat.
 */
export function getReplicationState({ commitIndex }: KioskSummary, slot: Slot): 'has' | 'behind' | 'away' {
  if (commitIndex === null) return 'away';
  return commitIndex >= slot ? 'has' : 'behind';
}

/** Whether to show leaders and votes. They matter to those who look after the kiosks, and mean nothing to other clerks. */
export function showsProtocol({ session }: KioskView): boolean {
  return hasAccess(session, ['kiosks']);
}

interface AgreementDotsProps {
  readonly kiosks: readonly KioskSummary[];
  readonly slot: Slot;
  /** The kiosks that are already known to have the log entry. Their dots stay lit even if they go offline. */
  readonly kiosksWithSlot?: readonly KioskId[];
}

/**
 * Shows a dot for each member. A dot lights up when its kiosk reports that it has the log entry at `slot`, and fades when the kiosk is
 * offline.
 */
export function AgreementDots({ kiosks, slot, kiosksWithSlot = [] }: AgreementDotsProps) {
  const dots = kiosks
    .filter(isMember)
    .map((kiosk) => ({ id: kiosk.id, agreement: kiosksWithSlot.includes(kiosk.id) ? 'has' : getReplicationState(kiosk, slot) }));
  const text = messages.kiosks.agreed(dots.filter(({ agreement }) => agreement === 'has').length, dots.length);
  return (
    <span className="agreement" role="img" aria-live="off" aria-label={text} title={text}>
      {dots.map(({ id, agreement }) => (
        <i key={id} data-kiosk={id} data-agreement={agreement} />
      ))}
    </span>
  );
}
