import type { KioskId, Slot } from '../../../../shared/ballot';
import type { Command } from '../../../../shared/commands';
import type { RecountCommand } from '../../../../shared/commands/money/recount.format';
import type { ShiftCommand } from '../../../../shared/commands/money/shift.format';
import type { CommandResult } from '../../../../shared/commands/results.format';
import type { CheckCount } from '../../../../shared/domain/money/bankChecks';
import type { PaymentKind } from '../../../../shared/domain/money/money';
import { type PaybackMarks, shareOut } from '../../../../shared/domain/money/payback';
import { PAYMENT_RULES } from '../../../../shared/domain/money/paymentKinds';
import {
  type ClosedShift,
  type Closing,
  type Correction,
  type DropTakenBack,
  getLatestCount,
  getTotals,
  NO_PAYMENTS,
  type PaymentCorrection,
  type Recount,
  SHIFT_PAYMENT_KINDS,
  type ShiftTotals,
  type ShiftView,
  type TotalsByPaymentKind,
} from '../../../../shared/domain/money/shifts';
import type { Takings } from '../../../../shared/domain/money/takings';
import { formatZNumber } from '../../../../shared/i18n/ticketText';
import type { OpenShift } from '../../formats/snapshot';
import { measureText, ROW_BYTES_MAX, RowReader, type Rows, RowWriter } from '../collections/rows';
import { type Refused, refuse } from '../refusals';
import type { Reversal } from '../sales/reversals';
import type { NewSale, Sale } from '../sales/sales';
import type { SalesReader } from '../sales/state';
import type { SiteReader } from '../site/state';
import { type Booking, bookRefund, bookSale, sumTakings } from './bookings';

/** If a closed shift's row has no room for all who sold in it, it lists only so many. Each sale still names its clerk. */
const CLERKS_LISTED_MAX = 100;

const ZERO_SUMS_BY_KIND: TotalsByPaymentKind = { cash: NO_PAYMENTS, card: NO_PAYMENTS, free: NO_PAYMENTS };
const ZERO_TOTALS: ShiftTotals = { sold: ZERO_SUMS_BY_KIND, back: ZERO_SUMS_BY_KIND, cashIn: 0, cashOut: 0, rounding: 0 };

/** A sale, or a refund of some of its tickets. */
export interface Transaction {
  /** How the customer paid. */
  readonly kind: PaymentKind;
  readonly tickets: number;
  /** How many of the tickets have no price. */
  readonly freeTickets: number;
  readonly takings: Takings;
  /** Who took the money or paid it back. */
  readonly clerk: string;
}

export function toTransaction(sale: Pick<NewSale, 'payment' | 'items' | 'clerk'>, currency: string): Transaction {
  return sumBookings(bookSale(toPaidSale(sale), currency), sale.payment.kind, sale.clerk);
}

/** Returns the refund of the valid tickets at these indexes in a sale, made by `clerk`. */
export function toRefund(sale: Sale, ticketIndexes: readonly number[], clerk: string, currency: string): Transaction {
  const earlierIndexes = sale.returned.flatMap((isReturned, index) => (isReturned ? index : []));
  return sumBookings(bookRefund(toPaidSale(sale), ticketIndexes, earlierIndexes, currency), sale.payment.kind, clerk);
}

/** Returns the part of a refund that the sale's shift bears, or else that of the drawer. The tickets come off the shift of the sale. */
function toShare(refund: Transaction, { unpaid, cashTaken }: PaybackMarks): Transaction {
  if (!cashTaken) return refund;
  const { ofSale, ofDrawer } = shareOut(refund.takings, { unpaid: true, cashTaken });
  if (unpaid) return { ...refund, kind: PAYMENT_RULES[refund.kind].rest ?? refund.kind, takings: ofSale! };
  return { ...refund, kind: 'cash', tickets: 0, freeTickets: 0, takings: ofDrawer! };
}

/** Returns what a recorded refund of a sale has booked to one shift; see `listShares`. */
export function toBookedRefund(
  { reversals, venueSettings }: SalesReader & Pick<SiteReader, 'venueSettings'>,
  sale: Sale,
  { ticketIndexes, clerk, unpaid, cashTaken }: Reversal,
): Transaction {
  // How a refund is paid depends on those before it.
  const order = reversals.findBySale(sale.row).flatMap((reversal) => reversal.ticketIndexes);
  const earlier = order.slice(0, order.indexOf(ticketIndexes[0]!));
  const returned = sale.returned.map((_, index) => earlier.includes(index));
  return toShare(toRefund({ ...sale, returned }, ticketIndexes, clerk, venueSettings!.currency), { unpaid, cashTaken });
}

function toPaidSale({ payment, items }: Pick<NewSale, 'payment' | 'items'>) {
  return { payment, lines: items.map(({ price, tickets }) => ({ tickets: tickets.length, cents: price * tickets.length })) };
}

function sumBookings(bookings: readonly Booking[], kind: PaymentKind, clerk: string): Transaction {
  const count = (some: readonly Booking[]) => some.reduce((sum, { tickets }) => sum + tickets, 0);
  const freeTickets = count(bookings.filter(({ cents }) => cents === 0));
  return { kind, tickets: count(bookings), freeTickets, takings: sumTakings(bookings), clerk };
}

/** A closed shift as it is stored. It does not include cancellations that were made after it closed. */
type StoredShift = Omit<ShiftView, 'closed'> & { readonly closed: Omit<Closing, 'cancelledSince'> };

/** Where and when a shift was open. */
type ShiftSpan = Pick<ShiftView, 'shift' | 'kiosk' | 'openedAt' | 'openedSlot'> & { readonly closedAt: number | null };

/**
 * Tracks the shifts and their cash drawers. A kiosk has one drawer, so at most one open shift. An open shift's totals are updated as sales are
 * applied. A closed shift never changes: later sales are refused, and later cancellations and recounts are listed separately. Closing a shift produces a
 * Z report (closing report). Z reports are numbered in the order of closing, without gaps.
 *
 * A sale need not belong to a shift. If a method is given `null` as the shift, its checks pass and no totals change.
 */
export class Shifts {
  private readonly open: Map<number | null, OpenShift>;
  /** For each closed shift, its row and what it is looked up by. */
  private readonly closedRows = new Map<number, ShiftSpan & { row: number }>();
  /** For each closed shift, the totals of its sales that were cancelled after it closed. */
  private readonly cancelledSince = new Map<number, TotalsByPaymentKind>();
  /** All corrections, oldest first. They are rare, so they are kept here rather than in rows. */
  readonly corrections: Correction[] = [];
  private readonly correctionsBySale = new Map<string, readonly PaymentCorrection[]>();
  /** Grows whenever a shift is closed, or the sales of a closed one change. It is in no snapshot. A report that sees it grow starts again. */
  closedRevision = 0;

  constructor(
    open: readonly OpenShift[],
    private lastShift: number,
    private readonly closed: Rows,
    /** For each closed shift, the totals of its offline sales that were reported after it closed. */
    readonly reportedSince: Map<number, TotalsByPaymentKind>,
    corrections: readonly Correction[] = [],
    /** All recounts, oldest first. */
    public recounts: readonly Recount[] = [],
    /** All safe drops that were taken back, oldest first. */
    public takenBack: readonly DropTakenBack[] = [],
  ) {
    this.open = new Map(open.map((shift) => [shift.shift, shift]));
    for (let row = 0; row < closed.count; row += 1) this.indexClosedShift(row);
    for (const correction of corrections) this.addCorrection(correction);
  }

  /** The number of the most recently opened shift, or 0 if there is none. */
  get lastShiftNumber(): number {
    return this.lastShift;
  }

  get closedCount(): number {
    return this.closed.count;
  }

  get openShifts(): OpenShift[] {
    return [...this.open.values()];
  }

  isOpen(shift: number): boolean {
    return this.open.has(shift);
  }

  /** Returns a refusal if a shift is closed or does not exist, and null otherwise. */
  checkOpen(op: Command['op'], shift: number | null): Refused | null {
    return shift === null || this.isOpen(shift) ? null : this.refuseNotOpen(op, shift);
  }

  private refuseNotOpen(op: Command['op'], shift: number): Refused {
    const closed = this.view(shift)?.closed;
    return closed ? refuse(op, 'no_shift', 'shift_closed', shift, formatZNumber(closed)) : refuse(op, 'no_shift', 'unknown_shift', shift);
  }

  findOpen(kiosk: KioskId): ShiftView | null {
    for (const shift of this.open.values()) if (shift.kiosk === kiosk) return toShiftView(shift);
    return null;
  }

  /** Returns the cash at the end of a kiosk's last closed shift, by its latest count, or null if it has closed none. */
  findLastCount(kiosk: KioskId): number | null {
    for (let shift = this.lastShift; shift >= 1; shift -= 1) {
      const entry = this.closedRows.get(shift);
      if (entry?.kiosk === kiosk) return getLatestCount(this.readClosedShift(entry.row).closed).counted;
    }
    return null;
  }

  /** Returns the number of the last shift that a kiosk had opened before a slot, or null. It reads no rows. */
  findOpenedBefore(kiosk: KioskId, slot: Slot): number | null {
    const get = (shift: number) => (this.closedRows.get(shift) ?? this.open.get(shift))!;
    let shift = 0;
    for (let last = this.lastShift; shift < last;) {
      const middle = (shift + last + 1) >>> 1;
      if (get(middle).openedSlot < slot) shift = middle;
      else last = middle - 1;
    }
    while (shift >= 1 && get(shift).kiosk !== kiosk) shift -= 1;
    return shift || null;
  }

  /** Lists the closed shifts in the order of their Z reports, and then the open ones. It reads no rows. */
  listSpans(): ShiftSpan[] {
    return [...this.closedRows.values(), ...this.openShifts.map((shift) => ({ ...shift, closedAt: null }))];
  }

  /** Returns the corrections of a sale's payment, oldest first. */
  findCorrections(sale: string): readonly PaymentCorrection[] {
    return this.correctionsBySale.get(sale) ?? [];
  }

  addCorrection(correction: Correction): void {
    this.corrections.push(correction);
    if (correction.sale !== null) this.correctionsBySale.set(correction.sale, [...this.findCorrections(correction.sale), correction]);
  }

  view(shift: number): ShiftView | null {
    const open = this.open.get(shift);
    if (open !== undefined) return toShiftView(open);
    const row = this.closedRows.get(shift)?.row;
    return row === undefined ? null : this.readClosedShift(row);
  }

  /** Returns up to `limit` shifts, newest first. If `before` is not null, only shifts with lower numbers are included. */
  list(before: number | null, limit: number): readonly ShiftView[] {
    const views: ShiftView[] = [];
    for (let shift = Math.min(this.lastShift, (before ?? this.lastShift + 1) - 1); shift >= 1 && views.length < limit; shift -= 1)
      views.push(this.view(shift)!);
    return views;
  }

  /**
   * Reports whether a shift's drawer holds at least `cents`. If the shift is null or not open, the check is skipped and this returns true.
   */
  hasCash(shift: number | null, cents: number): boolean {
    const open = this.open.get(shift);
    return open === undefined || toShiftView(open).expected >= cents;
  }

  /** Adds a sale to a shift. An offline sale may be reported after its shift was closed, and is then listed as an adjustment instead. */
  addSale(shift: number | null, sale: Transaction): void {
    if (this.open.has(shift)) this.addToTotals(shift, 'sold', sale, 1);
    else if (shift !== null) this.addAdjustment(this.reportedSince, shift, sale);
  }

  /** Subtracts a cancelled sale from a shift's totals. A closed shift's totals are final, so it gets an adjustment instead. */
  subtractSale(shift: number | null, sale: Transaction): void {
    if (this.open.has(shift)) this.addToTotals(shift, 'sold', sale, -1);
    else if (shift !== null) this.addAdjustment(this.cancelledSince, shift, sale);
  }

  /** Adds a sale to the adjustments of a shift's closing report. Adjustments do not list cash rounding separately. */
  private addAdjustment(sums: Map<number, TotalsByPaymentKind>, shift: number, sale: Transaction): void {
    sums.set(shift, addToSums(sums.get(shift) ?? ZERO_SUMS_BY_KIND, { ...sale, takings: { ...sale.takings, rounding: 0 } }, 1));
    this.closedRevision += 1;
  }

  /** Books the refund of a sale that was never paid to that sale's shift. A closed shift's totals are final, so it gets an adjustment. */
  addUnpaid(shift: number | null, refund: Transaction): void {
    if (this.open.has(shift)) this.addToTotals(shift, 'back', refund, 1);
    else this.subtractSale(shift, refund);
  }

  /** Reports whether a sale's shift has been closed. */
  isClosed(shift: number | null): boolean {
    return shift !== null && !this.isOpen(shift);
  }

  /** Books a refund to the shifts that bear it: that of its sale, that of the drawer at which it is made, or both. */
  addRefund(refund: Transaction, { unpaid, cashTaken }: PaybackMarks, ofSale: number | null, ofDrawer: number | null): void {
    if (unpaid) this.addUnpaid(ofSale, toShare(refund, { unpaid, cashTaken }));
    if (!unpaid || cashTaken) this.addToTotals(ofDrawer, 'back', toShare(refund, { cashTaken: unpaid && cashTaken }), 1);
  }

  private addToTotals(shift: number | null, side: 'sold' | 'back', transaction: Transaction, sign: 1 | -1): void {
    const open = this.open.get(shift);
    if (open === undefined) return;
    const rounding = open.totals.rounding + (side === 'sold' ? sign : -sign) * transaction.takings.rounding;
    const totals = { ...open.totals, [side]: addToSums(open.totals[side], transaction, sign), rounding };
    this.open.set(shift, { ...open, totals, clerks: [...new Set([...open.clerks, transaction.clerk])] });
  }

  /**
   * Applies a `shift` command, which opens or closes a shift, corrects its float, or moves cash into or out of its drawer.
   * @param tag the log's tag, if it has one
   * @param checks the drawer's checks, if the command closes it
   */
  apply(slot: Slot, { action, kiosk, clerk, at, approver }: ShiftCommand, tag: string | undefined, checks?: CheckCount): CommandResult {
    if (action.kind === 'open') return this.openShift(slot, kiosk, clerk, at, action.float);
    const shift = this.open.get(action.shift);
    if (shift === undefined) return this.refuseNotOpen('shift', action.shift);
    if (action.kind === 'close') return this.closeShift(shift, { at, slot, clerk, counted: action.counted }, tag, checks);
    if (action.kind === 'float') {
      const [from, to] = [shift.float, action.float];
      if (!this.hasCash(shift.shift, from - to)) return refuse('shift', 'not_allowed', 'float_spent');
      if (to !== from)
        this.addCorrection({ shift: shift.shift, sale: null, from, to, cents: to - from, at, clerk, approver: approver ?? null });
      return this.update(slot, { ...shift, float: to });
    }
    if (action.kind === 'take-back')
      return this.takeBack(slot, shift, {
        shift: shift.shift,
        cents: action.cents,
        at,
        clerk,
        approver: approver ?? null,
        drop: action.drop,
      });
    if (action.kind !== 'in' && !this.hasCash(action.shift, action.cents)) return refuse('shift', 'not_allowed', 'drawer_short');
    const side = ({ in: 'cashIn', out: 'cashOut', drop: 'drops' } as const)[action.kind];
    return this.update(slot, { ...shift, totals: { ...shift.totals, [side]: (shift.totals[side] ?? 0) + action.cents } });
  }

  /** The state has only the sum of a shift's drops. The kiosk that sends the command has found the drop itself in the history. */
  mayTakeBack({ shift, drop, cents }: Pick<DropTakenBack, 'shift' | 'drop' | 'cents'>): boolean {
    return cents <= (this.open.get(shift)?.totals.drops ?? 0) && !this.takenBack.some((one) => one.shift === shift && one.drop === drop);
  }

  private takeBack(slot: Slot, shift: OpenShift, taken: DropTakenBack): CommandResult {
    if (!this.mayTakeBack(taken)) return refuse('shift', 'not_allowed', 'no_such_drop', shift.shift);
    this.takenBack = [...this.takenBack, taken];
    const { drops = 0, dropsBack = 0, ...others } = shift.totals;
    const totals = { ...others, ...(drops > taken.cents && { drops: drops - taken.cents }), dropsBack: dropsBack + taken.cents };
    return this.update(slot, { ...shift, totals });
  }

  /** Applies a `recount` command. */
  recount(slot: Slot, { shift, counted, reason, at, clerk, approver }: RecountCommand, checks?: CheckCount): CommandResult {
    if (this.isOpen(shift)) return refuse('recount', 'not_allowed', 'recount_open', shift);
    const entry = this.closedRows.get(shift);
    if (entry === undefined) return refuse('recount', 'not_allowed', 'recount_unknown', shift);
    this.recounts = [...this.recounts, { shift, at, clerk, approver: approver ?? null, counted, reason, ...(checks && { checks }) }];
    const next = this.openShifts.find(({ kiosk }) => kiosk === entry.kiosk);
    if (next !== undefined) this.open.set(next.shift, { ...next, lastCount: this.findLastCount(next.kiosk) });
    return { ok: true, op: 'recount', shift, count: getLatestCount(this.readClosedShift(entry.row).closed), slot };
  }

  private update(slot: Slot, shift: OpenShift): CommandResult {
    this.open.set(shift.shift, shift);
    return { ok: true, op: 'shift', shift: shift.shift, expected: toShiftView(shift).expected, slot };
  }

  private openShift(slot: Slot, kiosk: KioskId, clerk: string, at: number, float: number): CommandResult {
    if (this.findOpen(kiosk) !== null) return refuse('shift', 'not_allowed', 'shift_open_already');
    this.lastShift += 1;
    return this.update(slot, this.createOpenShift(this.lastShift, slot, { kiosk, clerk, at }, float));
  }

  /** Returns a shift that has just been opened, with `float` cents in its drawer. It does not record the shift. */
  createOpenShift(shift: number, slot: Slot, { kiosk, clerk, at }: Pick<Command, 'kiosk' | 'clerk' | 'at'>, float: number): OpenShift {
    return {
      shift,
      kiosk,
      clerk,
      openedAt: at,
      openedSlot: slot,
      float,
      lastCount: this.findLastCount(kiosk),
      clerks: [],
      totals: ZERO_TOTALS,
    };
  }

  private closeShift(
    shift: OpenShift,
    count: Pick<Closing, 'at' | 'slot' | 'clerk' | 'counted'>,
    tag?: string,
    checks?: CheckCount,
  ): CommandResult {
    const { expected: cash, ...view } = toShiftView(shift);
    const { slot, counted } = count;
    const number = { z: this.closed.count + 1, ...(tag === undefined ? {} : { tag }) };
    const expected = cash + (checks?.missingCents ?? 0);
    const outcome = { difference: counted - expected, ...(checks && { checks }) };
    const stored: StoredShift = { ...view, expected, closed: { ...number, ...count, ...outcome } };
    const json = JSON.stringify(stored);
    const fitting =
      measureText(json) <= ROW_BYTES_MAX ? json : JSON.stringify({ ...stored, clerks: stored.clerks.slice(0, CLERKS_LISTED_MAX) });
    this.indexClosedShift(new RowWriter().text(fitting).addTo(this.closed));
    this.open.delete(shift.shift);
    return { ok: true, op: 'shift', shift: shift.shift, expected, closed: { ...number, expected, counted, ...outcome }, slot };
  }

  private indexClosedShift(row: number): void {
    const { shift, kiosk, openedAt, openedSlot, closed } = this.readClosedShift(row);
    this.closedRows.set(shift, { row, shift, kiosk, openedAt, openedSlot, closedAt: closed.at });
    this.closedRevision += 1;
  }

  private readClosedShift(row: number): ClosedShift {
    const stored = JSON.parse(new RowReader(this.closed.read(row)).text()) as StoredShift;
    const cancelledSince = this.cancelledSince.get(stored.shift) ?? null;
    const reportedSince = this.reportedSince.get(stored.shift);
    const recounts = this.recounts.filter(({ shift }) => shift === stored.shift);
    const since = { cancelledSince, ...(reportedSince && { reportedSince }), ...(recounts.length > 0 && { recounts }) };
    return { ...stored, closed: { ...stored.closed, ...since } };
  }
}

function addToSums(sums: TotalsByPaymentKind, { kind, tickets, freeTickets, takings }: Transaction, sign: 1 | -1): TotalsByPaymentKind {
  const cents = { ...takings, cash: takings.cash - takings.rounding, free: 0 };
  const countedKind = PAYMENT_RULES[kind].countedAs;
  const result = { ...sums };
  for (const sumKind of SHIFT_PAYMENT_KINDS) {
    const isCounted = sumKind === countedKind;
    if (!isCounted && sums[sumKind] === undefined) continue;
    const before = getTotals(sums, sumKind);
    result[sumKind] = {
      sales: before.sales + (isCounted ? sign : 0),
      tickets: before.tickets + sign * (sumKind === 'free' ? freeTickets : isCounted ? tickets - freeTickets : 0),
      cents: before.cents + sign * cents[sumKind],
    };
  }
  return result;
}

export function toShiftView(shift: OpenShift): ShiftView {
  const { sold, back, cashIn, cashOut, drops = 0, rounding } = shift.totals;
  return { ...shift, expected: shift.float + sold.cash.cents - back.cash.cents + rounding + cashIn - cashOut - drops, closed: null };
}
