import type { PaymentCommand } from '../../../shared/commands/payment';
import type { PaymentDetails } from '../../../shared/domain/payment';
import { computeTakings } from '../../../shared/domain/takings';
import { refuse, refuseNotLive, refuseRefunded, refuseUnknownSale } from '../refusals';
import { computeTotal, countTickets, formatSaleId } from '../sales';
import { refuseShiftNotOpen } from '../shifts';
import { resolvePayment } from './buy';
import type { CommandHandler } from './handler';

/**
 * Corrects the payment of a sale. This is allowed only while its shift is open and nothing is refunded, because the report of a closed
 * shift never changes, and a refund uses the recorded payment.
 */
export const payment: CommandHandler<PaymentCommand> = {
  fingerprint: ({ sale, payment: method }) => [sale, method],

  apply({ sales, shifts, locality }, command, slot) {
    const sale = sales.find(command.sale);
    if (sale === null) return refuseUnknownSale('payment', command.sale);
    if (sale.status !== 'live') return refuseNotLive('payment', sale);
    if (sale.returned.includes(true)) return refuseRefunded('payment', sale);
    const { shift } = sale;
    if (shift !== null && !shifts.isOpen(shift)) return refuseShiftNotOpen('payment', shift, shifts.view(shift));
    const { currency } = locality!;
    const total = computeTotal(sale);
    const paid = resolvePayment('payment', command.payment, total, currency);
    if ('ok' in paid) return paid;
    const tickets = countTickets(sale);
    const toTransaction = (method: PaymentDetails) => ({ kind: method.kind, tickets, takings: computeTakings(method, total, currency) });
    const [before, after] = [toTransaction(sale.payment), toTransaction(paid)];
    if (shift !== null && !shifts.hasCash(shift, before.takings.cash - after.takings.cash))
      return refuse('payment', 'not_allowed', 'drawer_short');
    if (shift !== null) {
      shifts.subtractSale(shift, before);
      shifts.addTransaction(shift, 'sold', after);
    }
    sales.correctPayment(sale, paid);
    return { ok: true, op: 'payment', sale: formatSaleId(sale), total, payment: paid, slot };
  },
};
