import type { Admission } from '../../../../shared/domain/sales/sales';
import type { PickedUp, PickUpRest } from '../../../../shared/domain/sales/willCall';
import { supports, type VersionedLog } from '../../../../shared/domain/site/features';
import type { PoolReader } from '../events/pool';

export type HandOver = Omit<PickedUp, 'by'>;

/** The fields of a sale that say whether it has reached its guest. */
interface PickUpFields {
  readonly offlineId?: string | undefined;
  readonly own?: boolean | undefined;
  readonly claims: readonly number[];
  readonly handOver?: { readonly first: HandOver | null } | undefined;
}

interface TicketFields {
  readonly items: readonly { readonly pool: PoolReader; readonly tickets: readonly number[] }[];
  readonly returned: readonly boolean[];
}

/** Returns a ticket's last entry, given its index in the sale. */
type FindEntry = (ticketIndex: number) => Admission | null | undefined;

/**
 * Returns the first claim or check-in of a sale that is kept for pick-up. It is null while the sale waits, and for any other sale. So a
 * sale waits again if its claims are released or its check-ins are undone.
 */
export function findPickedUp({ handOver, claims }: PickUpFields, findEntry: FindEntry): PickedUp | null {
  if (handOver === undefined) return null;
  let first: PickedUp | null = handOver.first && { by: 'print', ...handOver.first };
  for (const ticketIndex of claims.keys()) {
    const entry = findEntry(ticketIndex);
    if (entry && (first === null || entry.at < first.at)) first = { by: 'check-in', kiosk: entry.kiosk, at: entry.at };
  }
  return first;
}

/** Reports whether a ticket was claimed for a printer. A handed-in sale starts with one claim, so that this log prints no original of it. */
export function isClaimedHere({ offlineId, own, claims }: PickUpFields, ticketIndex: number): boolean {
  return claims[ticketIndex]! > (offlineId !== undefined && !own ? 1 : 0);
}

/** Says for each ticket whether it is picked up. */
export function listPickedUp(sale: PickUpFields, findEntry: FindEntry): boolean[] {
  return sale.claims.map((_, ticketIndex) => isClaimedHere(sale, ticketIndex) || Boolean(findEntry(ticketIndex)));
}

/** Returns what any kiosk may still hand over of a sale that was picked up in part, or null. */
export function findRest(log: VersionedLog, sale: PickUpFields & TicketFields, findEntry: FindEntry): PickUpRest | null {
  if (!supports(log, 'partialPickUps') || findPickedUp(sale, findEntry) === null) return null;
  const pickedUp = listPickedUp(sale, findEntry);
  const tickets = sale.items
    .flatMap(({ pool, tickets: numbers }) => numbers.map((number) => ({ pool, number })))
    .filter(({ pool }, index) => !pickedUp[index] && !sale.returned[index] && !pool.isCancelled)
    .map(({ pool, number }) => ({ event: pool.spec.id, number }));
  return tickets.length === 0 ? null : { tickets, after: pickedUp.filter(Boolean).length };
}
