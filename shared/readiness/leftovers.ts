import { type Access, hasAccess } from '../api/access';
import type { KioskView } from '../api/service';
import type { Leftover } from '../domain/site/leftovers';
import type { Catalogue } from '../i18n/catalogue';

/** Who is told of each kind: those who can finish it or answer for it, and those who may see "Ready for tonight?". */
const ACCESS = {
  shift: ['reports', 'clerks', 'kiosks'],
  refunds: ['void', 'reports', 'events', 'kiosks'],
  postponed: ['events', 'kiosks'],
  reopened: ['events', 'kiosks'],
} as const satisfies Record<Leftover['kind'], Access>;

export function isOwnShift(leftover: Leftover, { kiosk }: Pick<KioskView, 'kiosk'>): boolean {
  return leftover.kind === 'shift' && leftover.kiosk === kiosk.id;
}

/** Returns what the clerk who is signed in is told of. Sellers are also told of the shift in which they are about to sell. */
export function selectLeftovers(view: Pick<KioskView, 'kiosk' | 'session' | 'leftovers'>): Leftover[] {
  return view.leftovers.filter(
    (leftover) => hasAccess(view.session, ACCESS[leftover.kind]) || (isOwnShift(leftover, view) && hasAccess(view.session, ['sell'])),
  );
}

/** Says what is left over, and how to finish it. `what` must fit into the header, so only `remedy` names an event. */
export function describeLeftover(
  leftover: Leftover,
  view: Pick<KioskView, 'kiosk'>,
  { ready: { leftovers: texts } }: Pick<Catalogue, 'ready'>,
): { readonly what: string; readonly remedy: string } {
  switch (leftover.kind) {
    case 'shift': {
      const { shift, kiosk, days, isInService } = leftover;
      if (isOwnShift(leftover, view)) return { what: texts.ownShift(days), remedy: texts.ownShiftRemedy };
      return { what: isInService ? texts.shift(shift, kiosk, days) : texts.strandedShift(shift, kiosk), remedy: texts.shiftRemedy };
    }
    case 'refunds':
      return { what: texts.refunds(leftover.tickets), remedy: texts.refundsRemedy(leftover.name) };
    default:
      return { what: texts[leftover.kind], remedy: texts[`${leftover.kind}Remedy`](leftover.name) };
  }
}
