import type { AdmitCommand, AdmitResult } from '../../../shared/commands/admit';
import { MAX_CAPACITY, UNDO_MS } from '../../../shared/constants';
import { isOnDay } from '../../../shared/domain/eventTimes';
import { messageFields } from '../../../shared/i18n/messages';
import type { LastAdmission, TicketKey } from '../admissions';
import type { Pool } from '../pool';
import { notLive, type Refused, refunded, refused, unknownSale } from '../refusals';
import { numbersIn, reserveOfSale } from '../reserves';
import type { SaleItem } from '../sales';
import { findTicketIndex } from '../sales';
import type { CommandHandler, State } from './handler';

/** A ticket as it was scanned at a gate. */
export type Scanned = Pick<AdmitCommand, 'sale' | 'event' | 'number' | 'secret' | 'gate' | 'at'>;

interface FoundTicket {
  readonly ok: true;
  readonly pool: Pool;
  readonly key: TicketKey;
  /** The refusal to give if the ticket was refunded or its sale was cancelled; null if it is valid. */
  readonly returned: Refused | null;
  /** The fields that the response to the gate includes. */
  readonly details: Pick<AdmitResult, 'check' | 'unreported'>;
  readonly last: LastAdmission | null;
}

/** Admits one person per ticket. If two gates scan the same ticket, the scan that comes first in the log wins. */
export const admit: CommandHandler<AdmitCommand> = {
  fingerprint: ({ action, sale, event, number, secret = 0 }) => [action, sale, event, number, secret],

  apply(state, command, slot) {
    const ticket = findTicket(state, command);
    if (!ticket.ok) return ticket;
    const { action, sale: id, event, number, kiosk, clerk, at } = command;
    const { pool, key, returned, details, last } = ticket;
    if (action === 'in') {
      const refusal = refusalAtGate(state, ticket, command);
      if (refusal !== null) return refusal;
      state.admissions.add(key, { slot, at, kiosk, clerk });
      pool.inside += 1;
    } else {
      if (action === 'out' && pool.spec.reentry !== true)
        return refused('admit', 'not_allowed', messageFields('no_reentry', pool.spec.name));
      // A used ticket that was refunded keeps its number out of sale, so its admission can't be undone. Its holder can still leave.
      if (action === 'undo' && returned !== null) return returned;
      if (last?.presence !== 'in') return refused('admit', 'not_inside', messageFields('not_inside', number, event));
      if (action === 'undo' && command.manager !== true) {
        if (at - last.admission.at > UNDO_MS) return refused('admit', 'too_late', messageFields('undo_late'));
        // Otherwise a clerk could undo a colleague's scan of a friend's ticket, and take the money back.
        if (last.admission.clerk !== clerk) return refused('admit', 'too_late', messageFields('undo_other', last.admission.clerk));
      }
      if (action === 'out') state.admissions.leave(last);
      else state.admissions.undo(last);
      pool.inside -= 1;
    }
    return { ok: true, op: 'admit', action, sale: id, event, number, ...details, inside: pool.inside, slot };
  },
};

/** Checks whether a scan would be admitted, without changing anything. */
export function checkAtGate(state: State, scanned: Scanned): ({ readonly ok: true } & FoundTicket['details']) | Refused {
  const ticket = findTicket(state, scanned);
  if (!ticket.ok) return ticket;
  return refusalAtGate(state, ticket, scanned) ?? { ok: true, ...ticket.details };
}

/** Looks up a scanned ticket, and refuses it if it was never sold. */
function findTicket(state: State, scanned: Scanned): FoundTicket | Refused {
  const { sale: id, event, number, secret = 0 } = scanned;
  const sale = state.sales.reported({ sale: id, secret }) ?? state.sales.find(id);
  if (sale === null) return findUnreportedTicket(state, scanned);
  // The code has a valid signature, but whoever made it did not know the sale's secret.
  if (sale.secret !== secret) return refused('admit', 'bad_code', messageFields('ticket_forged', id));
  const item = sale.items.find(({ pool, tickets }) => pool.spec.id === event && tickets.includes(number));
  if (item === undefined) return refused('admit', 'unknown_sale', messageFields('not_of_sale', id, number, event));
  const ticketIndex = findTicketIndex(sale, event, number);
  const key = { sale: sale.row, ticketIndex };
  const returned = sale.status !== 'live' ? notLive('admit', sale) : sale.returned[ticketIndex] ? refunded('admit', sale) : null;
  return { ok: true, pool: item.pool, key, returned, details: { check: categoryToCheck(item) }, last: state.admissions.find(key) };
}

/**
 * Looks up a ticket that was sold offline and is not reported yet. Its number must be in the reserve that its sale id refers to. The log
 * does not know the sale's secret yet, so the code's signature is the only proof.
 */
function findUnreportedTicket(state: State, { sale, event, number }: Scanned): FoundTicket | Refused {
  const reserve = state.reserves.get(reserveOfSale(sale));
  if (reserve === undefined || !numbersIn(reserve, event).includes(number)) return unknownSale('admit', sale);
  if (reserve.state === 'stolen') return refused('admit', 'bad_code', messageFields('ticket_of_thief', reserve.kiosk));
  const key = unreportedKey(state, event, number);
  const pool = state.inventory.get(event)!;
  return { ok: true, pool, key, returned: null, details: { check: null, unreported: true }, last: state.admissions.find(key) };
}

/**
 * Returns the admission key of a ticket whose sale is not reported yet. Such a sale has no row, so the key is derived from the event and
 * the ticket number, in a range above all row numbers.
 */
export function unreportedKey({ inventory }: State, event: string, number: number): TicketKey {
  return { sale: 2 ** 31 + inventory.ids.indexOf(event) * MAX_CAPACITY + number, ticketIndex: 0 };
}

/** Reports whether a gate has admitted somebody with this number while its sale was not reported yet. */
export function wasAdmittedUnreported(state: State, event: string, number: number): boolean {
  return state.admissions.find(unreportedKey(state, event, number)) !== null;
}

/** Returns the reason to refuse this ticket at the gate, or null if its holder may enter. */
function refusalAtGate(state: State, { pool, returned, last }: FoundTicket, { event, number, gate, at }: Scanned): Refused | null {
  if (returned !== null) return returned;
  const { spec, cancelled } = pool;
  if (cancelled) return refused('admit', 'cancelled', messageFields('event_cancelled', spec.name));
  const isHere = typeof gate === 'string' ? gate === event : isOnDay(spec, gate, at);
  if (!isHere) return { ...refused('admit', 'wrong_event', messageFields('wrong_event', spec.name)), event };
  if (last?.presence === 'out' && spec.reentry === true) return null;
  const first = (last ?? (pool.isSoldTwice(number) ? findDuplicateAdmission(state, event, number) : null))?.admission;
  if (first === undefined) return null;
  return { ...refused('admit', 'already_used', messageFields('used_before', number, event, first.kiosk)), first };
}

/** If a number was sold twice, returns the admission of whichever valid ticket with that number was used. Only one person may enter. */
function findDuplicateAdmission({ reserves, sales, admissions }: State, event: string, number: number): LastAdmission | null {
  const ids = reserves.alarms.flatMap(({ note }) =>
    note.kind === 'sold_twice' && note.event === event && note.number === number ? [note.sale, note.other] : [],
  );
  for (const sale of ids.map((id) => sales.find(id)!)) {
    const ticketIndex = findTicketIndex(sale, event, number);
    const last = admissions.find({ sale: sale.row, ticketIndex });
    if (last !== null && !sale.returned[ticketIndex]) return last;
  }
  return null;
}

/**
 * Returns the name of the ticket's category if the gate should check eligibility (for example, Student). Returns null for the first
 * category, which is the full price.
 */
function categoryToCheck({ pool, categoryIndex }: SaleItem): string | null {
  const full = pool.spec.categories.findIndex(({ retired }) => !retired);
  return categoryIndex > full ? pool.spec.categories[categoryIndex]!.name : null;
}
