import type { PaidCommand } from '../../../../../shared/commands/sales/paid.format';
import type { CommandHandler } from '../../handler';
import { refuseUnknownSale } from '../../refusals';

/** The payment was made before this command, so it is recorded whatever has become of the sale since. */
export const paid: CommandHandler<PaidCommand> = {
  fingerprint: ({ sale }) => [sale],

  apply({ sales }, { sale: id }, slot) {
    const sale = sales.find(id);
    if (sale === null) return refuseUnknownSale('paid', id);
    if (sale.unapproved) sales.markPaid(sale);
    return { ok: true, op: 'paid', sale: id, slot };
  },
};
