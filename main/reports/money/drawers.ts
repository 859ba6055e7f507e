import { setImmediate } from 'node:timers/promises';
import {
  type ClosedDrawer,
  type DrawerFigures,
  type DrawersReport,
  type Opening,
  type Reduction,
  sumReductions,
} from '../../../shared/api/drawers';
import type { ReportQuery, SalesFigures } from '../../../shared/api/reports';
import { groupBy } from '../../../shared/domain/groupBy';
import type { FollowedSale, ReferencedKind } from '../../../shared/domain/money/bankChecks';
import { shareOut } from '../../../shared/domain/money/payback';
import {
  type Cancellation,
  type ClosedShift,
  type Correction,
  getLatestCount,
  getTotals,
  type ShiftRefund,
  type ShiftView,
  sumSinceClosing,
  toShiftHeader,
} from '../../../shared/domain/money/shifts';
import { NO_TAKINGS } from '../../../shared/domain/money/takings';
import {
  listCancellations,
  listChecks,
  listPaidRefunds,
  listShares,
  listUnpaidSinceClosing,
  type Reversal,
  type ShopReader,
  spansRecovery,
  toShiftRefund,
  toTransaction,
} from '../../core/tickets';
import { followSale, settleRefund } from './bankChecks';
import type { PeriodMoney } from './periodTakings';
import { fromCancellation, fromCorrection, fromRefund, isLowering, sumShiftReductions } from './reductions';
import { buildStatement, listCardTakings, type PlacedTakings } from './statement';

/** After so many shifts, sales or refunds, other work gets a turn. */
const ROWS_PER_TURN = 20;

const NO_FIGURES: DrawerFigures = {
  shifts: 0,
  float: 0,
  expected: 0,
  counted: 0,
  short: 0,
  over: 0,
  cashIn: 0,
  cashOut: 0,
  drops: 0,
  card: 0,
  checks: 0,
  missingChecks: 0,
};

function sumFigures(parts: readonly DrawerFigures[]): DrawerFigures {
  const sum = { ...NO_FIGURES };
  for (const field of Object.keys(sum) as (keyof DrawerFigures)[]) for (const part of parts) sum[field] += part[field];
  return sum;
}

/** The refunds that a shift's drawer has paid, and the sales of that shift that were cancelled while it was open. */
interface ShiftReversals {
  /** Oldest first, by the result of `identify`. */
  readonly refunds: ReadonlyMap<string, ShiftRefund>;
  readonly cancellations: readonly Cancellation[];
}

type CorrectionsByShift = ReadonlyMap<number | null, readonly Correction[]>;

/** A ticket is refunded only once, but its refund may have two shares. */
function identify({ sale, ticketIndexes, unpaid }: Reversal): string {
  return `${sale} ${ticketIndexes[0]} ${unpaid}`;
}

export function isInPeriod(at: number | null, { from = 0, to = Number.POSITIVE_INFINITY }: ReportQuery): boolean {
  return at !== null && at >= from && at < to;
}

/** Lists the reversals of shifts, and sums up the drawers of a period. It reads only the rows of that period and of its shifts. */
export class Drawers {
  /** Those of the closed shifts that were asked for, by shift number. They never change. */
  private readonly closedReversals = new WeakMap<ShopReader, Map<number, ShiftReversals>>();
  private rowCount = 0;

  async listReversals(shop: ShopReader, view: ShiftView): Promise<ShiftReversals> {
    const { shift } = view;
    const known = this.closedReversals.get(shop) ?? new Map<number, ShiftReversals>();
    if (known.has(shift)) return known.get(shift)!;
    const reversals = { refunds: new Map<string, ShiftRefund>(), cancellations: listCancellations(shop, view) };
    for (const refund of listPaidRefunds(shop, view)) {
      reversals.refunds.set(identify(refund), toShiftRefund(shop, refund));
      await this.yieldNowAndThen();
    }
    if (view.closed !== null) this.closedReversals.set(shop, known.set(shift, reversals));
    return reversals;
  }

  /** `totals` and `money` are those of the period. The statement adds up only if no closed shift has changed since they were taken. */
  async report(shop: ShopReader, query: ReportQuery, totals: SalesFigures, money: PeriodMoney): Promise<DrawersReport> {
    const correctionsByShift = new Map(groupBy(shop.shifts.corrections, ({ shift }) => shift).map((all) => [all[0]!.shift, all]));
    const shifts: ClosedDrawer[] = [];
    const cashOutside = new Map<number, number>();
    const refunds: (Reduction & { readonly clerk: string })[] = [...money.refunds];
    const cancellations = new Map(money.cancellations.map((cancellation) => [cancellation.sale, cancellation]));
    const misdatedCorrections = new Set<Correction>();
    for (const { shift } of shop.shifts.listSpans().filter(({ closedAt }) => isInPeriod(closedAt, query))) {
      await this.yieldNowAndThen();
      const view = shop.shifts.view(shift) as ClosedShift;
      const [reversals, ownCorrections] = [
        withUnpaidSinceClosing(shop, shift, await this.listReversals(shop, view)),
        correctionsByShift.get(shift) ?? [],
      ];
      shifts.push(toClosedDrawer(shop, view, reversals, ownCorrections));
      cashOutside.set(shift, await this.sumCashOutside(shop, shift, reversals, query));
      // Setting the clock back must not move a reduction to a period that nobody looks at.
      const isMisdated = ({ at }: { at: number }) => !isInPeriod(at, query) && (at < view.openedAt || at > view.closed.at);
      refunds.push(...[...reversals.refunds.values()].filter(isMisdated).map(fromRefund));
      for (const one of reversals.cancellations.filter(isMisdated).flatMap(fromCancellation)) cancellations.set(one.sale, one);
      for (const correction of ownCorrections.filter(isMisdated)) misdatedCorrections.add(correction);
    }
    const takings = [...money.sales.map((sales) => ({ ...sales, isRefund: false })), ...(await this.placeRefunds(shop, money))];
    const lowering = shop.shifts.corrections
      .filter((one) => isLowering(one) && (misdatedCorrections.has(one) || isOfPeriod(shop, one, query)))
      .map((one) => fromCorrection(one, correctionsByShift.get(one.shift)!));
    const corrections = [...cancellations.values(), ...lowering].sort((a, b) => a.at - b.at);
    const reductions = [...refunds, ...corrections];
    const figures = sumFigures(shifts);
    const settled = money.refunds.flatMap(({ reversal }) => settleRefund(shop, reversal) ?? []);
    const refundedChecks = settled.reduce((sum, { keptCheck }) => sum + keptCheck, 0);
    return {
      statement: { ...buildStatement(shop, totals, takings, figures, cashOutside), ...(refundedChecks > 0 && { refundedChecks }) },
      totals: { ...figures, reductions: sumReductions(reductions) },
      shifts,
      clerks: groupBy([...shifts, ...reductions], ({ clerk }) => clerk)
        .map((rows) => ({
          clerk: rows[0]!.clerk,
          ...sumFigures(rows.filter((row) => 'closed' in row)),
          reductions: sumReductions(rows.filter((row) => 'kind' in row)),
        }))
        .sort((a, b) => b.short - a.short),
      corrections,
      openings: await this.listOpenings(shop, query, correctionsByShift),
      cards: listCardTakings(takings),
      referenced: await this.listReferenced(shop, money),
      owed: settled.flatMap(({ owed }) => (owed.cents === 0 ? [] : owed)).sort((a, b) => a.at - b.at),
    };
  }

  private async listReferenced(shop: ShopReader, { referencedRows }: PeriodMoney): Promise<FollowedSale[]> {
    const referenced: FollowedSale[] = [];
    for (const row of referencedRows) {
      await this.yieldNowAndThen();
      // Its payment may have been edited meanwhile.
      const sale = followSale(shop, shop.sales.read(row));
      if (sale !== null) referenced.push(sale);
    }
    return referenced.sort((a, b) => a.at - b.at);
  }

  /** Gives each refund the shift whose drawer has paid it, if any. That of an unpaid sale belongs where the sale was made. */
  private async placeRefunds(shop: ShopReader, { refunds }: PeriodMoney): Promise<PlacedTakings[]> {
    const paid = new Map<number | null, ShiftReversals>();
    const placed: PlacedTakings[] = [];
    const shares = refunds.flatMap(({ reversal, cash, card, ...refund }) => {
      const { ofSale, ofDrawer } = shareOut({ ...NO_TAKINGS, cash, card }, reversal);
      return listShares(reversal).map((share) => ({ ...refund, ...(share.unpaid ? ofSale : ofDrawer)!, reversal: share }));
    });
    for (const { reversal, day, kiosk, clerk, cash, card } of shares) {
      await this.yieldNowAndThen();
      if (reversal.unpaid) {
        const sale = shop.sales.read(reversal.sale);
        placed.push({ day, kiosk: sale.kiosk, clerk, cash, card, isRefund: true, shift: sale.shift });
        continue;
      }
      const shift = shop.shifts.findOpenedBefore(kiosk, reversal.slot);
      if (shift !== null && !paid.has(shift)) paid.set(shift, await this.listReversals(shop, shop.shifts.view(shift)!));
      placed.push({
        day,
        kiosk,
        clerk,
        cash,
        card,
        isRefund: true,
        shift: paid.get(shift)?.refunds.has(identify(reversal)) ? shift : null,
      });
    }
    return placed;
  }

  /** Adds up the cash of a shift's sales and refunds that were made before or after the period. */
  private async sumCashOutside(shop: ShopReader, shift: number, { refunds }: ShiftReversals, query: ReportQuery): Promise<number> {
    const { sales, venueSettings } = shop;
    let cents = 0;
    for (const { at, cash } of refunds.values()) if (!isInPeriod(at, query)) cents -= cash;
    for (const outside of [{ to: query.from ?? 0 }, { from: query.to ?? Number.POSITIVE_INFINITY }])
      for (const row of sales.shiftIndex.listRows({ event: shift, ...outside })) {
        await this.yieldNowAndThen();
        const sale = sales.read(row);
        if (sale.status !== 'cancelled' && isInPeriod(sale.at, outside)) cents += toTransaction(sale, venueSettings!.currency).takings.cash;
      }
    return cents;
  }

  /** Shifts follow each other by the time of their opening. Their numbers may not, because an offline shift gets its number later. */
  private async listOpenings(shop: ShopReader, query: ReportQuery, corrections: CorrectionsByShift): Promise<Opening[]> {
    const lastShifts = new Map<number, number>();
    const openings: Opening[] = [];
    for (const { shift, kiosk, openedAt } of shop.shifts.listSpans().sort((a, b) => a.openedAt - b.openedAt || a.shift - b.shift)) {
      const previous = lastShifts.get(kiosk);
      lastShifts.set(kiosk, shift);
      if (previous === undefined || !isInPeriod(openedAt, query)) continue;
      await this.yieldNowAndThen();
      const [view, { closed }] = [shop.shifts.view(shift)!, shop.shifts.view(previous)!];
      if (closed === null || getLatestCount(closed).counted === view.float) continue;
      const firstFloat = corrections.get(shift)?.find((correction) => correction.sale === null)?.from ?? view.float;
      const last = { lastCount: getLatestCount(closed).counted, countedAt: closed.at };
      openings.push({ ...toShiftHeader(view), float: view.float, firstFloat, ...last });
    }
    return openings;
  }

  private async yieldNowAndThen(): Promise<void> {
    this.rowCount += 1;
    if (this.rowCount % ROWS_PER_TURN === 0) await setImmediate();
  }
}

/** Adds the refunds that have lowered a shift's expected cash since its Z report. They count in the period of that shift, too. */
function withUnpaidSinceClosing(shop: ShopReader, shift: number, { refunds, cancellations }: ShiftReversals): ShiftReversals {
  const since = listUnpaidSinceClosing(shop, shift).map((refund) => [identify(refund), toShiftRefund(shop, refund)] as const);
  return { refunds: since.length === 0 ? refunds : new Map([...refunds, ...since]), cancellations };
}

/** An edit also belongs to the earlier period of its sale, because it has changed that period's card takings. */
function isOfPeriod({ sales }: ShopReader, { at, sale }: Correction, query: ReportQuery): boolean {
  return isInPeriod(at, query) || (at >= (query.from ?? 0) && sale !== null && isInPeriod(sales.find(sale)?.at ?? null, query));
}

function toClosedDrawer(shop: ShopReader, view: ClosedShift, reversals: ShiftReversals, corrections: readonly Correction[]): ClosedDrawer {
  const { float, totals, closed } = view;
  const { expected, counted, difference, checks } = getLatestCount(closed);
  const sumNet = (kind: ReferencedKind) => getTotals(totals.sold, kind).cents - getTotals(totals.back, kind).cents;
  return {
    ...toShiftHeader(view),
    shifts: 1,
    float,
    expected,
    counted,
    short: Math.max(0, -difference),
    over: Math.max(0, difference),
    cashIn: totals.cashIn,
    cashOut: totals.cashOut,
    drops: totals.drops ?? 0,
    card: totals.sold.card.cents - totals.back.card.cents + sumSinceClosing(closed, 'card'),
    checks: checks?.foundCents ?? 0,
    missingChecks: checks?.missingCents ?? 0,
    checkList: listChecks(shop, view),
    ...(totals.dropsBack && { takenBack: shop.shifts.takenBack.filter(({ shift }) => shift === view.shift) }),
    ...(closed.cancelledSince && { onZ: { check: sumNet('check'), invoice: sumNet('invoice') } }),
    closed,
    reductions: sumShiftReductions(reversals.refunds.values(), reversals.cancellations, corrections),
    spansRecovery: spansRecovery(shop, view),
  };
}
