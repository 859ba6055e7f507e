/** Finds the checks that belong in a drawer, and a shift's invoices. */
import type { Command } from '../../../../shared/commands';
import {
  CHECKS_PER_SHIFT_MAX,
  type DrawerCheck,
  isReferencedKind,
  type ReferencedKind,
  type ReferencedSale,
} from '../../../../shared/domain/money/bankChecks';
import type { PaymentKind } from '../../../../shared/domain/money/money';
import type { PaymentDetails } from '../../../../shared/domain/money/payment';
import { isPaper } from '../../../../shared/domain/money/paymentKinds';
import { type Correction, getLatestChecks, getTotals, type ShiftView } from '../../../../shared/domain/money/shifts';
import type { StateReader } from '../handler';
import { type Refused, refuse } from '../refusals';
import { computeTotal, formatSaleId, type Sale } from '../sales/sales';

type Tables = Pick<StateReader, 'sales' | 'reversals'>;

/** Returns null unless the sale was paid by check or put on invoice. */
export function toReferencedSale(sale: Sale): ReferencedSale | null {
  const { payment, at, clerk, shift } = sale;
  const { kind, reference = '' } = payment;
  return isReferencedKind(kind) ? { sale: formatSaleId(sale), kind, reference, cents: computeTotal(sale), at, clerk, shift } : null;
}

/** Refuses one check more than the closing of an open shift could tick off. */
export function checkRoomForCheck({ shifts }: StateReader, op: Command['op'], shift: number | null, paid: PaymentDetails): Refused | null {
  const isFull = isPaper(paid) && shift !== null && getTotals(shifts.view(shift)?.totals.sold, 'check').sales >= CHECKS_PER_SHIFT_MAX;
  return isFull ? refuse(op, 'not_allowed', 'too_many_checks', CHECKS_PER_SHIFT_MAX) : null;
}

/** Returns the `checks` field of a correction from one kind of payment to another. */
export function toCheckChange(from: PaymentKind, to: PaymentKind, total: number): Pick<Correction, 'checks'> {
  const checks = (Number(isPaper({ kind: to })) - Number(isPaper({ kind: from }))) * total;
  return checks === 0 ? {} : { checks };
}

/** Lists the checks that belong in a shift's drawer, oldest first. A refund that the business office owes leaves its check there. */
export function listChecks(state: Tables, shift: ShiftView): DrawerCheck[] {
  const found = shift.closed && (getLatestChecks(shift.closed)?.found ?? []);
  return listSales(state, shift, 'check').map((check) => (found?.includes(check.sale) === false ? { ...check, isMissing: true } : check));
}

/** Lists the sales that a shift has put on invoice, oldest first. */
export function listInvoices(state: Tables, shift: ShiftView): ReferencedSale[] {
  return listSales(state, shift, 'invoice');
}

function listSales(state: Tables, { shift, totals, closed }: ShiftView, kind: ReferencedKind): ReferencedSale[] {
  if (totals.sold[kind] === undefined && closed?.reportedSince?.[kind] === undefined) return [];
  const { sales } = state;
  return [...sales.shiftIndex.listRows({ event: shift })]
    .filter((row) => sales.references.has(row))
    .map((row) => sales.read(row))
    .filter((sale) => sale.shift === shift && sale.payment.kind === kind && !isWithdrawn(state, sale))
    .map((sale) => toReferencedSale(sale)!);
}

/** Reports whether the customer has got the whole payment back, or has never made it, while the sale's shift was open. */
function isWithdrawn({ reversals }: Tables, sale: Sale): boolean {
  return reversals
    .findBySale(sale.row)
    .some(
      ({ status, unpaid, afterClose, ticketIndexes }) =>
        (status === 'cancelled' || unpaid) && !afterClose && ticketIndexes.length === sale.returned.length,
    );
}
