import type { Slot } from '../../../../../shared/ballot';
import type { Command } from '../../../../../shared/commands';
import type { CancelCommand } from '../../../../../shared/commands/sales/cancel.format';
import type { ReplaceCommand } from '../../../../../shared/commands/sales/replace.format';
import type { VoidCommand } from '../../../../../shared/commands/sales/void.format';
import type { RequestId } from '../../../../../shared/domain/ids';
import { decidePayback, type PaybackMarks, shareOut } from '../../../../../shared/domain/money/payback';
import type { RestoredHold } from '../../../../../shared/domain/sales/sales';
import type { CommandHandler, State, StateReader } from '../../handler';
import { toRefund, toTransaction } from '../../money/shifts';
import { type Refused, refuse, refuseRefunded, refuseReversedSale, refuseUnknownSale } from '../../refusals';
import { deriveReserveId } from '../../reserves/reserves';
import { mayUndo } from '../reversals';
import { computeTotal, findTicketIndex, formatSaleId, listValidIndexes, type Sale, selectTickets, toItemTickets } from '../sales';

/**
 * Cancels a request. If the request has not been applied yet, it will be refused whenever it arrives. If it made a sale, the tickets return
 * to the pool or their hold, unless they may already have been handed to a customer. If the sale has an owner (see `State.findOwner`), only the owner can
 * cancel it, because no other kiosk knows whether the tickets were printed offline.
 */
export const cancel: CommandHandler<CancelCommand> = {
  fingerprint: ({ target }) => [target],

  apply(state, command, slot, index) {
    const { sales, shifts, venueSettings } = state;
    const { requestId, target, kiosk, clerk, at } = command;
    const nothingSold = { ok: true, op: 'cancel', target, sale: null, items: [], slot } as const;
    if (target === requestId) return refuse('cancel', 'not_allowed', 'not_cancellable', target);
    const sale = sales.findByRequest(target);
    if (sale === null) {
      const storedResult = state.findStoredResult(target);
      if (storedResult?.result.ok) return refuse('cancel', 'not_allowed', 'not_cancellable', target);
      if (storedResult === null) sales.addCancelled(target, slot, index, kiosk, clerk, at);
      return nothingSold;
    }
    if (sale.status === 'cancelled' || sale.status === 'never') return nothingSold;
    if (sale.status === 'void') return refuseReversedSale('cancel', sale);
    if (sale.returned.includes(true)) return refuse('cancel', 'already_void', 'refunded_in_part', formatSaleId(sale));
    const ticketIndexes = listValidIndexes(sale);
    if (!isUnissued(state, sale)) return refuse('cancel', 'printed', 'printed', formatSaleId(sale));
    const owner = state.findOwner(sale);
    if (owner !== null && owner !== command.incarnation)
      return refuse('cancel', 'printed', 'may_be_printed', formatSaleId(sale), sale.kiosk);
    const transaction = toTransaction(sale, venueSettings!.currency);
    if (!shifts.hasCash(sale.shift, transaction.takings.cash)) return refuse('cancel', 'not_allowed', 'refund_short');
    const restored = reverseTickets(state, slot, sale, ticketIndexes, command);
    shifts.subtractSale(sale.shift, transaction);
    return { ok: true, op: 'cancel', target, sale: formatSaleId(sale), items: toItemTickets(sale), ...(restored && { restored }), slot };
  },
};

/** Returns the id of the request that a command cancels, or null if it is not a `cancel`. */
export function findCancelTarget(command: Command): RequestId | null {
  return command.op === 'cancel' ? command.target : null;
}

/** Refunds tickets. `decidePayback` says what goes back, and which shifts bear it. */
export const voidSale: CommandHandler<VoidCommand> = {
  fingerprint: ({ sale, tickets = [], unpaid, cashTaken }) => [sale, tickets, ...(unpaid ? [unpaid] : []), ...(cashTaken ? ['cash'] : [])],

  apply(state, command, slot) {
    const { shifts, venueSettings } = state;
    const sale = findLiveSale(state, command);
    if ('ok' in sale) return sale;
    if (command.undo === true && !mayUndo(sale, command)) return refuse('void', 'too_late', 'void_late');
    const ticketIndexes = findValidTickets(sale, command);
    if ('ok' in ticketIndexes) return ticketIndexes;
    const usedIndexes = ticketIndexes.filter((ticketIndex) => isUsed(state, sale, ticketIndex));
    if (usedIndexes.length > 0 && command.manager !== true) return refuse('void', 'already_used', 'used_refund', command.sale);
    const part = selectTickets(sale, ticketIndexes);
    const { currency } = venueSettings!;
    const total = computeTotal(part);
    const validCents = computeTotal(selectTickets(sale, listValidIndexes(sale)));
    const { booked, back, marks } = decidePayback(
      { payment: sale.payment, validCents, isShiftOpen: sale.shift === null ? null : shifts.isOpen(sale.shift) },
      { ...command, cents: total, isWhole: ticketIndexes.length === sale.returned.length },
      currency,
    );
    const { expects, shift = null } = command;
    if (expects !== undefined && (expects.cash !== booked.cash || expects.card !== booked.card))
      return refuse('void', 'price_changed', 'refund_changed', command.sale);
    const { ofSale, ofDrawer } = shareOut(booked, marks);
    const shiftRefusal = ofDrawer && shifts.checkOpen('void', shift);
    if (shiftRefusal !== null) return shiftRefusal;
    if ((ofSale && !shifts.hasCash(sale.shift, ofSale.cash)) || (ofDrawer && !shifts.hasCash(shift, ofDrawer.cash)))
      return refuse('void', 'not_allowed', 'refund_short');
    const restored = reverseTickets(state, slot, sale, ticketIndexes, command, marks);
    shifts.addRefund(toRefund(sale, ticketIndexes, command.clerk, currency), marks, sale.shift, shift);
    const used = toItemTickets(selectTickets(sale, usedIndexes));
    const money = { refund: back, ...(command.unpaid && marks.unpaid && { unpaid: command.unpaid }) };
    return {
      ok: true,
      op: 'void',
      sale: formatSaleId(sale),
      items: toItemTickets(part),
      used,
      total,
      ...money,
      ...(restored && { restored }),
      slot,
    };
  },
};

/** Returns the sale that a command names, or a refusal if it is not in the log or was cancelled or fully refunded. */
export function findLiveSale({ sales, reserves }: StateReader, { op, sale: id }: VoidCommand | ReplaceCommand): Sale | Refused {
  const sale = sales.find(id);
  if (sale !== null) return sale.status === 'live' ? sale : refuseReversedSale(op, sale);
  const reserve = reserves.get(deriveReserveId(id));
  return reserve === undefined ? refuseUnknownSale(op, id) : refuse(op, 'unknown_sale', 'sale_unreported', id, reserve.kiosk);
}

/**
 * Returns the indexes of the tickets that a command names, or of all valid tickets if it names none. Returns a refusal if a named ticket is
 * not in the sale or was refunded.
 */
export function findValidTickets(sale: Sale, { op, sale: id, tickets }: VoidCommand | ReplaceCommand): readonly number[] | Refused {
  if (tickets === undefined) return listValidIndexes(sale);
  const ticketIndexes = [...new Set(tickets.map(({ event, number }) => findTicketIndex(sale, event, number)))];
  if (ticketIndexes.includes(-1)) return refuse(op, 'unknown_sale', 'not_all_of_sale', id);
  return ticketIndexes.some((ticketIndex) => sale.returned[ticketIndex]) ? refuseRefunded(op, sale) : ticketIndexes;
}

/** Reports whether somebody was admitted with the ticket at this index in the sale. */
export function isUsed({ admissions }: StateReader, { row }: Sale, ticketIndex: number): boolean {
  return admissions.find({ sale: row, ticketIndex }) !== null;
}

/** Reports whether the log knows of nothing that a customer may have got: no print claim, and no admission. */
export function isUnissued(state: StateReader, sale: Sale): boolean {
  return sale.receipts === 0 && sale.claims.every((claims, ticketIndex) => claims === 0 && !isUsed(state, sale, ticketIndex));
}

/**
 * Refunds or cancels the tickets at these indexes in the sale. Their numbers return to the pool, except for tickets that were used.
 * @returns what has gone back on hold, if anything
 */
function reverseTickets(
  state: State,
  slot: Slot,
  sale: Sale,
  ticketIndexes: readonly number[],
  command: CancelCommand | VoidCommand,
  marks: PaybackMarks = {},
): RestoredHold | null {
  const { sales, shifts, reversals, inventory } = state;
  const status = command.op === 'cancel' ? 'cancelled' : 'void';
  const unusedIndexes = ticketIndexes.filter((ticketIndex) => !isUsed(state, sale, ticketIndex));
  for (const { pool, tickets, categoryIndex } of selectTickets(sale, unusedIndexes).items)
    inventory.edit(pool).restock(tickets, categoryIndex);
  sales.markReturned(sale, ticketIndexes, status);
  const { at, kiosk, clerk, approver = null } = command;
  const reason = command.op === 'void' ? (command.reason ?? null) : null;
  const afterClose = (status === 'cancelled' || marks.unpaid === true) && shifts.isClosed(sale.shift);
  reversals.add({ sale: sale.row, ticketIndexes, status, ...marks, afterClose, slot, at, kiosk, clerk, approver, reason });
  return command.restoresHold ? restoreHold(state, sale, unusedIndexes) : null;
}

/**
 * Puts freed tickets back on the hold that the sale has collected. Tickets that the customer keeps count as the held ones.
 * @param sale as it was before these tickets were freed
 */
function restoreHold({ inventory, now }: State, sale: Sale, freedIndexes: readonly number[]): RestoredHold | null {
  if (sale.fromHold === undefined || sale.fromHold.pool.isCancelled) return null;
  const { pool, ...taken } = sale.fromHold;
  const count = (indexes: readonly number[]) =>
    selectTickets(sale, indexes).items.reduce((sum, item) => sum + (item.pool === pool ? item.tickets.length : 0), 0);
  const freed = count(freedIndexes);
  const kept = count(listValidIndexes(sale)) - freed;
  // An overbooked event owes its free tickets to other holds and lists already.
  const n = Math.min(freed, taken.n - kept, pool.available);
  if (n <= 0 || !inventory.edit(pool).holds.putBack({ id: taken.id, n, for: sale.heldFor!, until: taken.until }, now)) return null;
  inventory.updateDeadline();
  return { hold: taken.id, n };
}
