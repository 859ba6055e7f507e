import type { VoidCommand } from '../../../shared/commands/void';
import { UNDO_MS } from '../../../shared/constants';
import { computeRefund } from '../../../shared/domain/takings';
import { messageFields } from '../../../shared/i18n/messages';
import { notLive, refunded, refused, unknownSale } from '../refusals';
import { reserveOfSale } from '../reserves';
import { countTickets, placesLeft, saleId, selectTickets, soldItems, totalPrice } from '../sales';
import { notOpen } from '../shifts';
import { findTicketIndex } from '../ticketIndex';
import type { CommandHandler } from './handler';
import { isUsed, takeBack } from './takeBack';

/** Refunds tickets. Cash is paid from the drawer of the clerk who makes the refund, whichever drawer received it. */
export const voidSale: CommandHandler<VoidCommand> = {
  fingerprint: ({ sale, tickets = [] }) => [sale, tickets],

  apply(state, command, slot) {
    const { sales, shifts, locality } = state;
    const sale = sales.find(command.sale);
    const reserve = sale === null ? state.reserves.get(reserveOfSale(command.sale)) : undefined;
    if (reserve !== undefined) return refused('void', 'unknown_sale', messageFields('sale_unreported', command.sale, reserve.kiosk));
    if (sale === null) return unknownSale('void', command.sale);
    if (sale.status !== 'live') return notLive('void', sale);
    const { clerk, kiosk, at } = command;
    if (command.undo === true && (sale.clerk !== clerk || sale.kiosk !== kiosk || at - sale.at > UNDO_MS))
      return refused('void', 'too_late', messageFields('void_late'));
    const named = command.tickets?.map(({ event, number }) => findTicketIndex(sale, event, number));
    const places = named === undefined ? placesLeft(sale) : [...new Set(named)];
    if (places.includes(-1)) return refused('void', 'unknown_sale', messageFields('not_all_of_sale', command.sale));
    if (places.some((place) => sale.returned[place])) return refunded('void', sale);
    const used = places.filter((place) => isUsed(state, sale, place));
    if (used.length > 0 && command.manager !== true) return refused('void', 'already_used', messageFields('used_refund', command.sale));
    const part = selectTickets(sale, places);
    const [left, total] = [totalPrice(selectTickets(sale, placesLeft(sale))), totalPrice(part)];
    const refund = computeRefund(sale.payment, left, left - total, locality!.currency);
    const { expects, shift } = command;
    if (expects !== undefined && (expects.cash !== refund.cash || expects.card !== refund.card))
      return refused('void', 'price_changed', messageFields('refund_changed', command.sale));
    if (shift !== undefined && !shifts.isOpen(shift)) return notOpen('void', shift, shifts.view(shift));
    if (shift !== undefined && !shifts.holds(shift, refund.cash)) return refused('void', 'not_allowed', messageFields('refund_short'));
    takeBack(state, slot, sale, places, command);
    if (shift !== undefined) shifts.count(shift, 'back', { kind: sale.payment.kind, tickets: countTickets(part), takings: refund });
    return {
      ok: true,
      op: 'void',
      sale: saleId(sale),
      items: soldItems(part),
      used: soldItems(selectTickets(sale, used)),
      total,
      refund,
      slot,
    };
  },
};
