import type { Slot } from '../../../shared/ballot';
import type { CancelCommand } from '../../../shared/commands/cancel';
import type { VoidCommand } from '../../../shared/commands/void';
import { computeTakings } from '../../../shared/domain/takings';
import { countTickets, type Sale, selectTickets, totalPrice } from '../sales';
import type { State } from './handler';

/** Whether somebody was admitted with the ticket at this index in the sale. */
export function isUsed({ admissions }: State, { row }: Sale, place: number): boolean {
  return admissions.find({ sale: row, place }) !== null;
}

/** Reverses the sale of some tickets, given by their indexes in the sale. Unused numbers return to the pool; used ones stay taken. */
export function takeBack(state: State, slot: Slot, sale: Sale, places: readonly number[], command: CancelCommand | VoidCommand): void {
  const { sales, shifts, undone } = state;
  const status = command.op === 'cancel' ? 'cancelled' : 'void';
  const free = places.filter((place) => !isUsed(state, sale, place));
  for (const { pool, tickets, categoryIndex } of selectTickets(sale, free).items) pool.giveBack(tickets, categoryIndex);
  sales.giveBack(sale, places, status);
  const { at, kiosk, clerk, approver = null } = command;
  const reason = command.op === 'void' ? (command.reason ?? null) : null;
  const afterClose = status === 'cancelled' && sale.shift !== null && !shifts.isOpen(sale.shift);
  undone.add({ sale: sale.row, places, status, afterClose, slot, at, kiosk, clerk, approver, reason });
}

/** Removes a cancelled sale from the totals of its shift. */
export function uncount({ shifts, locality }: Pick<State, 'shifts' | 'locality'>, sale: Sale): void {
  const { kind } = sale.payment;
  const takings = computeTakings(sale.payment, totalPrice(sale), locality!.currency);
  if (sale.shift !== null) shifts.uncount(sale.shift, { kind, tickets: countTickets(sale), takings });
}
