import type { PaymentCommand } from '../../../shared/commands/payment';
import type { Paid } from '../../../shared/domain/payment';
import { computeTakings } from '../../../shared/domain/takings';
import { messageFields } from '../../../shared/i18n/messages';
import { notLive, refunded, refused, unknownSale } from '../refusals';
import { countTickets, saleId, totalPrice } from '../sales';
import { notOpen } from '../shifts';
import { pay } from './buy';
import type { CommandHandler } from './handler';

/**
 * Corrects the payment of a sale. This is allowed only while its shift is open and nothing is refunded, because the report of a closed
 * shift never changes, and a refund uses the recorded payment.
 */
export const payment: CommandHandler<PaymentCommand> = {
  fingerprint: ({ sale, payment: method }) => [sale, method],

  apply({ sales, shifts, locality }, command, slot) {
    const sale = sales.find(command.sale);
    if (sale === null) return unknownSale('payment', command.sale);
    if (sale.status !== 'live') return notLive('payment', sale);
    if (sale.returned.includes(true)) return refunded('payment', sale);
    const { shift } = sale;
    if (shift !== null && !shifts.isOpen(shift)) return notOpen('payment', shift, shifts.view(shift));
    const { currency } = locality!;
    const total = totalPrice(sale);
    const paid = pay('payment', command.payment, total, currency);
    if ('ok' in paid) return paid;
    const tickets = countTickets(sale);
    const toTransaction = (method: Paid) => ({ kind: method.kind, tickets, takings: computeTakings(method, total, currency) });
    const [before, after] = [toTransaction(sale.payment), toTransaction(paid)];
    if (shift !== null && !shifts.hasCash(shift, before.takings.cash - after.takings.cash))
      return refused('payment', 'not_allowed', messageFields('drawer_short'));
    if (shift !== null) {
      shifts.subtract(shift, before);
      shifts.count(shift, 'sold', after);
    }
    sales.correct(sale, paid);
    return { ok: true, op: 'payment', sale: saleId(sale), total, payment: paid, slot };
  },
};
