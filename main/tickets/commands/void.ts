import type { VoidCommand } from '../../../shared/commands/void';
import { UNDO_MS } from '../../../shared/constants';
import { refundOf } from '../../../shared/domain/takings';
import { say } from '../../../shared/i18n/messages';
import { notLive, refunded, refused, unknownSale } from '../refusals';
import { reserveOfSale } from '../reserves';
import { partOf, placesLeft, saleId, soldItems, ticketsOf, totalOf } from '../sales';
import { notOpen } from '../shifts';
import { placeOf } from '../ticketIndex';
import type { Meaning } from './handler';
import { isUsed, takeBack } from './takeBack';

/** The money comes from the drawer of whoever gives it back, whichever it went into. */
export const voidSale: Meaning<VoidCommand> = {
  contents: ({ sale, tickets = [] }) => [sale, tickets],

  apply(state, command, slot) {
    const { sales, shifts, locality } = state;
    const sale = sales.find(command.sale);
    const reserve = sale === null ? state.reserves.get(reserveOfSale(command.sale)) : undefined;
    if (reserve !== undefined) return refused('void', 'unknown_sale', say('sale_unreported', command.sale, reserve.kiosk));
    if (sale === null) return unknownSale('void', command.sale);
    if (sale.status !== 'live') return notLive('void', sale);
    const { clerk, kiosk, at } = command;
    if (command.undo === true && (sale.clerk !== clerk || sale.kiosk !== kiosk || at - sale.at > UNDO_MS))
      return refused('void', 'too_late', say('void_late'));
    const named = command.tickets?.map(({ event, number }) => placeOf(sale, event, number));
    const places = named === undefined ? placesLeft(sale) : [...new Set(named)];
    if (places.includes(-1)) return refused('void', 'unknown_sale', say('not_all_of_sale', command.sale));
    if (places.some((place) => sale.returned[place])) return refunded('void', sale);
    const used = places.filter((place) => isUsed(state, sale, place));
    if (used.length > 0 && command.manager !== true) return refused('void', 'already_used', say('used_refund', command.sale));
    const part = partOf(sale, places);
    const [left, total] = [totalOf(partOf(sale, placesLeft(sale))), totalOf(part)];
    const refund = refundOf(sale.payment, left, left - total, locality!.currency);
    const { expects, shift } = command;
    if (expects !== undefined && (expects.cash !== refund.cash || expects.card !== refund.card))
      return refused('void', 'price_changed', say('refund_changed', command.sale));
    if (shift !== undefined && !shifts.isOpen(shift)) return notOpen('void', shift, shifts.view(shift));
    if (shift !== undefined && !shifts.holds(shift, refund.cash)) return refused('void', 'not_allowed', say('refund_short'));
    takeBack(state, slot, sale, places, command);
    if (shift !== undefined) shifts.count(shift, 'back', { kind: sale.payment.kind, tickets: ticketsOf(part), takings: refund });
    return { ok: true, op: 'void', sale: saleId(sale), items: soldItems(part), used: soldItems(partOf(sale, used)), total, refund, slot };
  },
};
