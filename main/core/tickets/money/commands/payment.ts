import type { PaymentCommand } from '../../../../../shared/commands/money/payment.format';
import type { CommandHandler } from '../../handler';
import { refuse, refuseRefunded, refuseReversedSale, refuseUnknownSale } from '../../refusals';
import { resolvePayment } from '../../sales/commands/buy';
import { computeTotal, formatSaleId } from '../../sales/sales';
import { checkRoomForCheck, toCheckChange } from '../bankChecks';
import { toTransaction } from '../shifts';

/**
 * Corrects the payment of a sale. This is allowed only while its shift is open and nothing is refunded, because the report of a closed
 * shift never changes, and a refund uses the recorded payment.
 */
export const payment: CommandHandler<PaymentCommand> = {
  fingerprint: ({ sale, payment: method }) => [sale, method],

  apply(state, command, slot) {
    const { sales, shifts, venueSettings } = state;
    const sale = sales.find(command.sale);
    if (sale === null) return refuseUnknownSale('payment', command.sale);
    if (sale.status !== 'live') return refuseReversedSale('payment', sale);
    if (sale.returned.includes(true)) return refuseRefunded('payment', sale);
    const { shift } = sale;
    const { currency } = venueSettings!;
    const total = computeTotal(sale);
    const paid = shifts.checkOpen('payment', shift) ?? resolvePayment('payment', command.payment, total, venueSettings!);
    if ('ok' in paid) return paid;
    const noRoom = paid.kind === sale.payment.kind ? null : checkRoomForCheck(state, 'payment', shift, paid);
    if (noRoom !== null) return noRoom;
    const [before, after] = [toTransaction(sale, currency), toTransaction({ ...sale, payment: paid }, currency)];
    const cents = after.takings.cash - before.takings.cash;
    if (!shifts.hasCash(shift, -cents)) return refuse('payment', 'not_allowed', 'drawer_short');
    shifts.subtractSale(shift, before);
    shifts.addSale(shift, after);
    sales.correctPayment(sale, paid);
    const { at, clerk, approver = null } = command;
    const [id, from, to] = [formatSaleId(sale), sale.payment.kind, paid.kind];
    const isChanged = from !== to || cents !== 0 || paid.reference !== sale.payment.reference;
    if (isChanged) shifts.addCorrection({ shift, sale: id, from, to, cents, ...toCheckChange(from, to, total), at, clerk, approver });
    return { ok: true, op: 'payment', sale: id, total, payment: paid, slot };
  },
};
