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

/**
 * Returns a dot for each member. It lights up when its kiosk reports that it has the log entry at `slot`, and fades when the kiosk is
 * offline, unless that is among `kiosksWithSlot`.
 */
export function listDots(kiosks: readonly KioskSummary[], slot: Slot, kiosksWithSlot: readonly KioskId[] = []) {
  return kiosks
    .filter(isMember)
    .map((kiosk) => ({ id: kiosk.id, agreement: kiosksWithSlot.includes(kiosk.id) ? 'has' : getReplicationState(kiosk, slot) }));
}

export function AgreementDots({ dots }: { readonly dots: ReturnType<typeof listDots> }) {
  const text = messages.kiosks.agreed(dots.filter(({ agreement }) => agreement === 'has').length, dots.length);
  return (
    <span className="agreement" role="img" aria-live="off" aria-label={text} title={text}>
      {dots.map(({ id, agreement }) => (
        <i key={id} data-kiosk={id} data-agreement={agreement} />
      ))}
    </span>
  );
}
