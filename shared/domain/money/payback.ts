/**
 * What goes back when tickets are refunded or undone, or their payment has failed. The state machine, the question before the tap, the
 * receipt and the reports all ask `decidePayback`. Amounts are in cents. The page loads this file, so it must not import schemas.
 */
import { isReferencedKind } from './bankChecks';
import type { PaymentDetails } from './payment';
import { isPaper } from './paymentKinds';
import { addTakings, computeRefund, NO_REFUND, NO_TAKINGS, type Refund, sumMoney, type Takings } from './takings';

/** A sale, just before some of its tickets go back. */
export interface PaidSale {
  readonly payment: Pick<PaymentDetails, 'kind' | 'given'>;
  /** The price of its valid tickets. */
  readonly validCents: number;
  /** Null if the sale was made without a shift. */
  readonly isShiftOpen: boolean | null;
  /** What the business office owes for its earlier refunds. It changes nothing but `noLongerOwed`. */
  readonly owedCents?: number;
}

/** What is recorded about the money of a refund. `cashTaken` counts only together with `unpaid`. */
export interface PaybackMarks {
  /** The payment has failed. */
  readonly unpaid?: true | undefined;
  /** Its cash was taken all the same. */
  readonly cashTaken?: true | undefined;
}

export interface ReturnedTickets extends PaybackMarks {
  /** Their price. */
  readonly cents: number;
  /** Whether they are all that the sale has ever had. */
  readonly isWhole: boolean;
  readonly undo?: true | undefined;
}

export interface Payback {
  /** What the books have for the tickets. */
  readonly booked: Takings;
  /** What the customer gets. */
  readonly back: Refund;
  /** The part of `booked` that was never paid. */
  readonly failed: number;
  /** The earlier refunds that the business office need not pay, because it has never got the money. */
  readonly noLongerOwed: number;
  /** What the reversal records. `shareOut` says from them which shift bears what. */
  readonly marks: PaybackMarks;
}

/** Stored logs are replayed by this function, so its answer may change only for a field that they lack. */
export function decidePayback(sale: PaidSale, { cents, isWhole, undo, unpaid, cashTaken }: ReturnedTickets, currency: string): Payback {
  const booked = computeRefund(sale.payment, sale.validCents, sale.validCents - cents, currency);
  const { cash, card, check, invoice, rounding } = booked;
  const paid = { booked, failed: 0, noLongerOwed: 0 };
  if (unpaid) {
    const inCash = cashTaken && cash > 0 ? { ...NO_REFUND, cash, rounding } : null;
    const failed = sumMoney(booked) - (inCash?.cash ?? 0);
    const marks = inCash === null ? { unpaid } : { unpaid, cashTaken };
    // If all of it was cash, and was taken, then nothing has failed.
    if (inCash === null || failed > 0) return { booked, back: inCash ?? NO_REFUND, failed, noLongerOwed: sale.owedCents ?? 0, marks };
  }
  // Only a whole check can be handed back, and only while it is in an open drawer. Without a drawer, it is at hand only for an undo.
  if (isPaper(sale.payment) && isWhole && (sale.isShiftOpen ?? undo))
    return { ...paid, back: check > 0 ? { ...NO_REFUND, check } : NO_REFUND, marks: { unpaid: true } };
  return { ...paid, back: { cash, card, rounding, ...(check + invoice > 0 && { owed: check + invoice }) }, marks: {} };
}

/**
 * Says which shift bears a refund. What was never paid, and a check that is handed back, comes off the shift of the sale, even if that is
 * closed. What is paid back comes from the drawer at which that happens. Null means that this shift has no part in it.
 */
export function shareOut(booked: Takings, { unpaid, cashTaken }: PaybackMarks): Record<'ofSale' | 'ofDrawer', Takings | null> {
  if (!unpaid) return { ofSale: null, ofDrawer: booked };
  if (!cashTaken) return { ofSale: booked, ofDrawer: null };
  const ofDrawer = { ...NO_TAKINGS, cash: booked.cash, rounding: booked.rounding };
  return { ofSale: addTakings(booked, ofDrawer, -1), ofDrawer };
}

/** A sale with its refunds and cancellations, oldest first, as a view has them. */
export interface ReversedSale {
  readonly payment: PaidSale['payment'];
  readonly status: string;
  readonly total: number;
  readonly reversals: readonly (PaybackMarks & { readonly total: number; readonly isHandedBack?: true })[];
}

/** Returns what has gone back with each reversal of a sale. */
export function listPaybacks({ payment, status, total, reversals }: ReversedSale, currency: string): Payback[] {
  let [validCents, owedCents] = [total, 0];
  return reversals.map(({ total: cents, unpaid, cashTaken, isHandedBack }) => {
    const wasAtHand = isHandedBack === true || status === 'cancelled';
    const sale = { payment, validCents, owedCents, isShiftOpen: wasAtHand };
    const payback = decidePayback(sale, { cents, isWhole: wasAtHand, unpaid, cashTaken }, currency);
    validCents -= cents;
    owedCents += (payback.back.owed ?? 0) - payback.noLongerOwed;
    return payback;
  });
}

/** Returns what the business office still owes for these refunds. */
export function sumOwed(paybacks: readonly Payback[]): number {
  return paybacks.reduce((sum, { back, noLongerOwed }) => sum + (back.owed ?? 0) - noLongerOwed, 0);
}

/** Reports whether these reversals are all for a failed payment. A check or an invoice fails as a whole, with the refunds that were owed. */
export function haveFailed({ payment, reversals }: Pick<ReversedSale, 'payment' | 'reversals'>): boolean {
  return reversals.length > 0 && (isReferencedKind(payment.kind) ? reversals.slice(-1) : reversals).every(({ unpaid }) => unpaid);
}
