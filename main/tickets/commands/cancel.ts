import type { CommandResult } from '../../../shared/api/responses';
import type { Command } from '../../../shared/commands';
import type { CancelCommand } from '../../../shared/commands/cancel';
import type { RequestId } from '../../../shared/commands/fields';
import { computeTakings } from '../../../shared/domain/takings';
import { messageFields } from '../../../shared/i18n/messages';
import { notLive, refused } from '../refusals';
import { placesLeft, type Sale, saleId, soldItems, totalPrice } from '../sales';
import type { CommandHandler } from './handler';
import { isUsed, takeBack, uncount } from './takeBack';

/**
 * Cancels a request. If the request has not been applied yet, it will be refused whenever it arrives. If it made a sale, the tickets return
 * to the pool, unless they may already have been handed to a customer.
 */
export const cancel: CommandHandler<CancelCommand> = {
  fingerprint: ({ target }) => [target],

  apply(state, command, slot, index) {
    const { sales, requests, locality } = state;
    const { requestId, target, kiosk, clerk, at } = command;
    const done = (undone: Sale | null): CommandResult => ({
      ok: true,
      op: 'cancel',
      target,
      sale: undone === null ? null : saleId(undone),
      items: undone === null ? [] : soldItems(undone),
      slot,
    });
    if (target === requestId) return notCancellable(target);
    const sale = sales.ofRequest(target);
    if (sale === null) {
      const settled = requests.settled(target, slot);
      if (settled?.result.ok) return notCancellable(target);
      if (settled === null) sales.addCancelled(target, slot, index, kiosk, clerk, at);
      return done(null);
    }
    if (sale.status === 'cancelled' || sale.status === 'never') return done(null);
    if (sale.status === 'void') return notLive('cancel', sale);
    if (sale.returned.includes(true)) return refused('cancel', 'already_void', messageFields('refunded_in_part', saleId(sale)));
    const places = placesLeft(sale);
    const unseen = sale.receipts === 0 && sale.claims.every((claims, place) => claims === 0 && !isUsed(state, sale, place));
    if (!unseen) return refused('cancel', 'printed', messageFields('printed', saleId(sale)));
    const { cash } = computeTakings(sale.payment, totalPrice(sale), locality!.currency);
    if (sale.shift !== null && !state.shifts.holds(sale.shift, cash))
      return refused('cancel', 'not_allowed', messageFields('refund_short'));
    takeBack(state, slot, sale, places, command);
    uncount(state, sale);
    return done(sale);
  },
};

/** Returns the id of the request that a command cancels, or null if it is not a `cancel`. */
export function cancelledBy(command: Command): RequestId | null {
  return command.op === 'cancel' ? command.target : null;
}

/** Only sales can be cancelled. */
function notCancellable(target: string): CommandResult {
  return refused('cancel', 'not_allowed', messageFields('not_cancellable', target));
}
