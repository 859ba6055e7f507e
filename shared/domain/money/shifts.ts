import type { KioskId, Slot } from '../../ballot';
import type { CheckCount, DrawerCheck, ReferencedKind, ReferencedSale } from './bankChecks';
import type { PaymentKind } from './money';
import type { TenderKind } from './takings';

/**
 * The payment kinds that a shift has totals for. Tickets without a price count as `free`, however the rest of their sale was paid. The other
 * tickets of a split payment count as `cash`.
 */
export const SHIFT_PAYMENT_KINDS = ['cash', 'card', 'check', 'invoice', 'free'] as const;
export type ShiftPaymentKind = (typeof SHIFT_PAYMENT_KINDS)[number];
/** Checks and invoices are omitted until a shift has had one, so that old logs replay to the same state. `getTotals` reads any kind. */
export type TotalsByPaymentKind = Readonly<
  Record<Exclude<ShiftPaymentKind, ReferencedKind>, PaymentTotals> & Partial<Record<ReferencedKind, PaymentTotals | undefined>>
>;

export const NO_PAYMENTS: PaymentTotals = { sales: 0, tickets: 0, cents: 0 };

export function getTotals(totals: TotalsByPaymentKind | null | undefined, kind: ShiftPaymentKind): PaymentTotals {
  return totals?.[kind] ?? NO_PAYMENTS;
}

export interface PaymentTotals {
  readonly sales: number;
  readonly tickets: number;
  readonly cents: number;
}

/** The totals of a shift. Amounts are in cents. */
export interface ShiftTotals {
  /** The sales of this shift, before cash rounding. */
  readonly sold: TotalsByPaymentKind;
  /** The refunds made in this shift, including refunds of sales from other shifts. */
  readonly back: TotalsByPaymentKind;
  readonly cashIn: number;
  readonly cashOut: number;
  /** What is in the safe: the safe drops, less those that were taken back. Omitted if it is 0. */
  readonly drops?: number | undefined;
  /** The sum of the safe drops that were taken back. Omitted if there are none. */
  readonly dropsBack?: number | undefined;
  /** The net amount that cash rounding added to the drawer. It may be negative. */
  readonly rounding: number;
}

/** A correction of a shift's starting cash, or of how a sale was paid. */
export type Correction = FloatCorrection | PaymentCorrection;
export type PaymentCorrection = CorrectionOf<string, PaymentKind>;
type FloatCorrection = CorrectionOf<null, number>;

interface CorrectionOf<Sale, Value> {
  readonly sale: Sale;
  readonly from: Value;
  readonly to: Value;
  /** The shift, or null for a sale that was made outside a shift. */
  readonly shift: number | null;
  /** By how much the expected cash changed, in cents. */
  readonly cents: number;
  /** By how much the drawer's checks changed. Omitted if they did not. */
  readonly checks?: number | undefined;
  readonly at: number;
  readonly clerk: string;
  /** The manager who approved the correction with a PIN, or null if no approval was needed. */
  readonly approver: string | null;
}

/**
 * The time between two counts of a kiosk's drawer. Everybody who works at that kiosk shares the shift. It serves as the interim (X) report
 * while the shift is open, and as the final (Z) report afterwards.
 */
export interface ShiftView {
  readonly shift: number;
  readonly kiosk: KioskId;
  /** The clerk who counted the starting cash. */
  readonly clerk: string;
  /** The time of the log entry that opened the shift, in ms since 1970. */
  readonly openedAt: number;
  readonly openedSlot: Slot;
  /** Cash in the drawer at the start. */
  readonly float: number;
  /** The cash that was counted at the end of this kiosk's previous shift, or null if there was none. */
  readonly lastCount: number | null;
  /** Everybody who has sold or refunded in the shift. */
  readonly clerks: readonly string[];
  readonly totals: ShiftTotals;
  /** Cash that should be in the drawer. Once it is closed, that includes the amounts of its missing checks. */
  readonly expected: number;
  readonly closed: {
    /** The number of the Z report. These numbers are consecutive across the whole site. */
    readonly z: number;
    /** The tag of the log, if the shift was closed after a recovery. A lost Z report may have the same `z`, but not the same tag. */
    readonly tag?: string;
    readonly at: number;
    readonly slot: Slot;
    /** The clerk who closed the shift. */
    readonly clerk: string;
    readonly counted: number;
    /** The counted cash minus the expected cash. It is negative if money is missing. */
    readonly difference: number;
    /** Omitted if no check belonged in the drawer. */
    readonly checks?: CheckCount;
    /** Sales that are included in the totals but were cancelled, or refunded as unpaid, after the shift was closed, or null if there are none. */
    readonly cancelledSince: TotalsByPaymentKind | null;
    /** Offline sales that were reported after the shift was closed, and so are not in the totals. Omitted if there are none. */
    readonly reportedSince?: TotalsByPaymentKind;
    /** Oldest first. Omitted if there are none. */
    readonly recounts?: readonly Recount[];
  } | null;
}

export type Closing = NonNullable<ShiftView['closed']>;
export type ClosedShift = ShiftView & { readonly closed: Closing };

/** A manager's correction of a closed shift's count. It stands beside the Z report, which never changes. */
export interface Recount extends Pick<CashMovement, 'reason' | 'at' | 'clerk' | 'approver'> {
  readonly shift: number;
  /** In cents. */
  readonly counted: number;
  /** Set if the checks were ticked off again. */
  readonly checks?: CheckCount | undefined;
}

/** Returns the correction to a closed shift's takings of one kind, in cents: the sales reported since closing, minus those cancelled since. */
export function sumSinceClosing({ reportedSince, cancelledSince }: Closing, kind: TenderKind): number {
  return getTotals(reportedSince, kind).cents - getTotals(cancelledSince, kind).cents;
}

/** Returns a closed drawer's checks as they were last ticked off, or undefined if it had none. */
export function getLatestChecks({ checks, recounts }: Closing): CheckCount | undefined {
  return recounts?.findLast((recount) => recount.checks)?.checks ?? checks;
}

/** Returns a closed drawer's figures as they stand now: with the sales that were reported or cancelled since, and the latest recount. */
export function getLatestCount(closed: Closing): DrawerCount {
  const checks = getLatestChecks(closed);
  const missingSince = (checks?.missingCents ?? 0) - (closed.checks?.missingCents ?? 0);
  const expected = closed.counted - closed.difference + sumSinceClosing(closed, 'cash') + missingSince;
  const { counted } = closed.recounts?.at(-1) ?? closed;
  return {
    z: closed.z,
    ...(closed.tag !== undefined && { tag: closed.tag }),
    expected,
    counted,
    difference: counted - expected,
    ...(checks && { checks }),
  };
}

/** An undo or a refund that a shift's drawer has paid. */
export interface ShiftRefund extends Pick<CashMovement, 'at' | 'clerk' | 'approver'> {
  readonly isUndo: boolean;
  /** Set if the sale was one of this shift, and its payment failed. The amounts were then never taken. */
  readonly unpaid?: true;
  /** Set if the sale was one of this shift, and its check has gone back to the customer. */
  readonly isHandedBack?: true;
  readonly sale: string;
  /** The price of its tickets, before cash rounding. `cash` has left the drawer, and `card` went back to the card. */
  readonly cents: number;
  readonly cash: number;
  readonly card: number;
  /** Set for a sale by check or on invoice. Unless it is `unpaid` or handed back, the business office owes its `cents`. */
  readonly payment?: Pick<ReferencedSale, 'kind' | 'reference'>;
  readonly reason: string | null;
}

/** A sale that was cancelled before its customer got a ticket. The time and the names are those of the cancellation. */
export interface Cancellation extends Pick<CashMovement, 'at' | 'clerk' | 'approver'> {
  readonly sale: string;
  readonly shift: number | null;
  readonly payment: PaymentKind;
  /** What was to be paid in each way, in cents. */
  readonly cash: number;
  readonly card: number;
  /** Omitted unless it was a check. */
  readonly check?: number;
}

/** The fields that identify a shift. They include no amounts. */
export type ShiftHeader = Pick<ShiftView, 'shift' | 'kiosk' | 'clerk' | 'openedAt'>;

/** Cash that was paid into a drawer or out of it, was dropped in the safe, or was taken back from there. */
export interface CashMovement {
  readonly kind: 'in' | 'out' | 'drop' | 'take-back';
  /** The amount, which is positive for every kind. */
  readonly cents: number;
  /** Empty for a movement of the safe. */
  readonly reason: string;
  /** Set for a movement of the safe, whose slip is asked for by it. One that was handed in keeps the id that it had in its own log. */
  readonly requestId?: string;
  /** The request id of the safe drop that this takes back. */
  readonly drop?: string;
  /** The time, in ms since 1970. */
  readonly at: number;
  readonly clerk: string;
  /** The manager who approved the movement with a PIN, or null if no approval was needed. */
  readonly approver: string | null;
}

/** A safe drop that a manager has taken back. `drop` is its request id, and the time and the names are those of taking it back. */
export interface DropTakenBack extends Pick<CashMovement, 'cents' | 'at' | 'clerk' | 'approver'> {
  readonly shift: number;
  readonly drop: string;
}

export function isSafeMovement(kind: CashMovement['kind']): kind is 'drop' | 'take-back' {
  return kind === 'drop' || kind === 'take-back';
}

/** Returns the cents that a movement adds to its drawer. They are negative if it takes cash out. */
export function toDrawerChange({ kind, cents }: Pick<CashMovement, 'kind' | 'cents'>): number {
  return kind === 'in' || kind === 'take-back' ? cents : -cents;
}

/** Returns the safe drops that have not been taken back. */
export function listDropsInSafe(movements: readonly CashMovement[]): CashMovement[] {
  return movements.filter(({ kind, requestId }) => kind === 'drop' && !movements.some(({ drop }) => drop === requestId));
}

/** An X or Z report: a shift with its corrections, undos, refunds, cancellations, pay-ins and pay-outs, oldest first. */
export interface ShiftReport extends ShiftView {
  readonly corrections: readonly Correction[];
  readonly refunds: readonly ShiftRefund[];
  /** The checks that belong in the drawer. */
  readonly checks: readonly DrawerCheck[];
  readonly invoices: readonly ReferencedSale[];
  /** The sales with cash or a check that were cancelled while the shift was open. They are in no total. */
  readonly cancellations: readonly Cancellation[];
  /** The card sales that were cancelled while the shift was open, and the cents that their cards were to pay. They are in no total. */
  readonly cancelledCardSales: Pick<PaymentTotals, 'sales' | 'cents'>;
  readonly movements: readonly CashMovement[];
  /** False if `movements` is incomplete because this kiosk is still fetching the history. The totals are always complete. */
  readonly hasAllMovements: boolean;
  /** True if the shift was open across a recovery or a restore, which may have lost some of its entries. */
  readonly spansRecovery: boolean;
}

/** An open shift as a clerk without the `reports` permission sees it. It omits everything that would reveal the expected cash. */
export interface BlindShiftReport
  extends ShiftHeader,
    Pick<ShiftReport, 'float' | 'lastCount' | 'checks' | 'corrections' | 'movements' | 'hasAllMovements' | 'spansRecovery'> {
  readonly totals: null;
  readonly expected: null;
  readonly closed: null;
}

export function toShiftHeader({ shift, kiosk, clerk, openedAt }: ShiftHeader): ShiftHeader {
  return { shift, kiosk, clerk, openedAt };
}

export function toBlindReport(report: ShiftReport): BlindShiftReport {
  const { float, lastCount, checks, corrections, movements, hasAllMovements, spansRecovery } = report;
  return {
    ...toShiftHeader(report),
    float,
    lastCount,
    checks,
    corrections,
    movements,
    hasAllMovements,
    spansRecovery,
    totals: null,
    expected: null,
    closed: null,
  };
}

/** The result of closing a shift. Amounts are in cents. */
export interface DrawerCount {
  /** The number of the Z report. These numbers are consecutive across the whole site. */
  readonly z: number;
  /** The tag of the log, if the shift was closed after a recovery. */
  readonly tag?: string;
  /** Cash that should be in the drawer. */
  readonly expected: number;
  /** Cash that the clerk counted. */
  readonly counted: number;
  /** The counted cash minus the expected cash. */
  readonly difference: number;
  /** Omitted if no check belonged in the drawer. */
  readonly checks?: CheckCount;
}
