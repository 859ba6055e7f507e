/** Works out what the rows don't store: which drawer has paid a refund, and which sales a shift has lost. */
import { usesDrawer } from '../../../../shared/domain/clerks/clerks';
import {
  type Cancellation,
  getTotals,
  type PaymentTotals,
  SHIFT_PAYMENT_KINDS,
  type ShiftRefund,
  type ShiftView,
} from '../../../../shared/domain/money/shifts';
import { sumPrice } from '../../../../shared/domain/money/takings';
import type { StateReader } from '../handler';
import { isUndo, listShares, markUnpaid, type Reversal } from '../sales/reversals';
import { formatSaleId, type Sale } from '../sales/sales';
import { toReferencedSale } from './bankChecks';
import { toBookedRefund, toTransaction } from './shifts';

type Stamp = Pick<Reversal, 'slot' | 'at' | 'kiosk' | 'clerk' | 'unpaid' | 'cashTaken'> & Pick<ShiftRefund, 'isHandedBack'>;

/** Returns the number of the shift whose totals have a refund or cancellation of this sale, or null if no drawer has paid it. */
export type FindRefundShift = (sale: Pick<Sale, 'status' | 'shift'>, reversal: Stamp) => number | null;

/** Returns the refunds of a shift's unpaid sales that were made after it had closed, oldest first. They are not in its totals. */
export function listUnpaidSinceClosing({ sales, reversals }: StateReader, shift: number): Reversal[] {
  return reversals.unpaid.filter(({ afterClose, sale }) => afterClose && sales.read(sale).shift === shift);
}

/** Returns the refunds in a shift's totals, oldest first: those that its drawer has paid, and those of its own unpaid sales; see `listShares`. */
export function listPaidRefunds(state: StateReader, shift: ShiftView): Reversal[] {
  const { sales, reversals } = state;
  const count = sumRefunded(shift, 'sales');
  if (count === 0) return [];
  // A refund in the slot of the opening was made before its kiosk knew the shift.
  const candidates = [...reversals.listBetween(shift.openedSlot + 1, shift.closed?.slot ?? Number.POSITIVE_INFINITY)]
    .flatMap(listShares)
    .filter(({ status, kiosk, clerk, unpaid, afterClose, sale }) =>
      unpaid
        ? !afterClose && sales.read(sale).shift === shift.shift
        : status === 'void' && kiosk === shift.kiosk && usesDrawer(clerk, shift),
    );
  candidates.sort((a, b) => a.at - b.at);
  return candidates.length <= count ? candidates : dropForeignRefunds(state, shift, candidates, candidates.length - count);
}

function sumRefunded({ totals }: ShiftView, field: keyof PaymentTotals): number {
  return SHIFT_PAYMENT_KINDS.reduce((sum, kind) => sum + getTotals(totals.back, kind)[field], 0);
}

/**
 * A hand-in can bring refunds that this kiosk paid in a shift of another log. In time, those follow one another: before this shift, or after
 * the other log closed it. So this drops the `surplus` refunds in a row without which the rest fits the shift's totals and clerks.
 */
function dropForeignRefunds(state: StateReader, shift: ShiftView, refunds: readonly Reversal[], surplus: number): Reversal[] {
  const cents = refunds.map((refund) => toShiftRefund(state, refund).cents);
  const isHandedIn = refunds.map(({ sale }) => state.sales.read(sale).isHandedIn);
  const mayDropFrom = (start: number) =>
    isHandedIn.slice(start, start + surplus).every(Boolean) &&
    cents.toSpliced(start, surplus).reduce((sum, amount) => sum + amount, 0) === sumRefunded(shift, 'cents') &&
    refunds.toSpliced(start, surplus).every(({ at, clerk }) => at >= shift.openedAt && shift.clerks.includes(clerk));
  const start = Array.from({ length: refunds.length - surplus + 1 }, (_, index) => index).findLast(mayDropFrom) ?? 0;
  return refunds.toSpliced(start, surplus);
}

/** Returns a refund as a shift's report lists it. */
export function toShiftRefund(state: StateReader, refund: Reversal): ShiftRefund {
  const { at, clerk, approver, reason } = refund;
  const sale = state.sales.read(refund.sale);
  const { takings } = toBookedRefund(state, sale, refund);
  const referenced = toReferencedSale(sale);
  const { cashTaken: _, ...marks } = markUnpaid(sale, refund);
  return {
    isUndo: isUndo(sale, refund),
    ...marks,
    sale: formatSaleId(sale),
    cents: sumPrice(takings),
    cash: takings.cash,
    card: takings.card,
    ...(referenced && { payment: { kind: referenced.kind, reference: referenced.reference } }),
    reason,
    at,
    clerk,
    approver,
  };
}

/** Returns a cancellation as reports list it. It is null for a refund, and for an abandoned attempt, which no clerk has cancelled. */
export function toCancellation(
  { sales, venueSettings }: StateReader,
  { sale: row, status, at, clerk, approver }: Reversal,
): Cancellation | null {
  const sale = status === 'cancelled' ? sales.read(row) : null;
  // An abandoned attempt has lost its request id to the sale from the reserve that replaced it.
  if (sale === null || sales.findByRequest(sale.requestId)?.row !== row) return null;
  const { cash, card, check } = toTransaction(sale, venueSettings!.currency).takings;
  return {
    sale: formatSaleId(sale),
    shift: sale.shift,
    payment: sale.payment.kind,
    cash,
    card,
    ...(check > 0 && { check }),
    at,
    clerk,
    approver,
  };
}

/** Returns the sales of a shift that were cancelled while it was open, oldest first. */
export function listCancellations(state: StateReader, { shift, openedSlot, closed }: ShiftView): Cancellation[] {
  return [...state.reversals.listBetween(openedSlot, closed?.slot ?? Number.POSITIVE_INFINITY)]
    .flatMap((reversal) => (reversal.afterClose ? [] : (toCancellation(state, reversal) ?? [])))
    .filter((cancellation) => cancellation.shift === shift);
}

/** See `ShiftReport.spansRecovery`. */
export function spansRecovery({ logTags }: StateReader, { openedSlot, closed }: ShiftView): boolean {
  return logTags.all.some(({ slot }) => openedSlot < slot && slot < (closed?.slot ?? Number.POSITIVE_INFINITY));
}

/** A cancellation, a failed payment or a check that is handed back is booked to the sale's own shift, and what is paid back to its kiosk's. */
export function createRefundShiftFinder(state: StateReader): FindRefundShift {
  const toKey = ({ slot, at, clerk }: Stamp) => `${slot} ${at} ${clerk}`;
  const paid = new Map<number, ReadonlySet<string>>();
  let reversalCount = state.reversals.count;
  return (sale, reversal) => {
    if (sale.status === 'cancelled' || (reversal.unpaid && !reversal.cashTaken) || reversal.isHandedBack) return sale.shift;
    const shift = state.shifts.findOpenedBefore(reversal.kiosk, reversal.slot);
    if (shift === null) return null;
    if (reversalCount !== state.reversals.count) paid.clear();
    reversalCount = state.reversals.count;
    if (!paid.has(shift))
      paid.set(
        shift,
        new Set(
          listPaidRefunds(state, state.shifts.view(shift)!)
            .filter(({ unpaid }) => !unpaid)
            .map(toKey),
        ),
      );
    return paid.get(shift)!.has(toKey(reversal)) ? shift : null;
  };
}
