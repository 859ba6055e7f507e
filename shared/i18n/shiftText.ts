// Builds the lines that the on-screen and printed shift reports share. This file must not import schemas, because the page loads it.

import { type ActionView, findSaleAction } from '../api/actions';
import type { KioskView, SaleView } from '../api/service';
import { REFERENCED_KINDS } from '../domain/money/bankChecks';
import {
  type BlindShiftReport,
  type CashMovement,
  type Correction,
  getLatestCount,
  getTotals,
  isSafeMovement,
  listDropsInSafe,
  SHIFT_PAYMENT_KINDS,
  type ShiftReport,
  type ShiftView,
  sumSinceClosing,
  type TotalsByPaymentKind,
  toDrawerChange,
} from '../domain/money/shifts';
import { computeTakings } from '../domain/money/takings';
import { mayBeSellingOffline } from '../readiness/members';
import type { Catalogue } from './catalogue';
import { listCheckEntries, nameRefundPayment } from './checkText';

export interface ReportLine {
  readonly label: string;
  readonly cents: number;
  /** Set for the difference between the counted and the expected cash. */
  readonly isDifference?: true;
  /** Set for a change since closing that is about the whole drawer. */
  readonly isTotal?: true;
}

type FormatCash = (cents: number) => string;

/** Returns the title of a shift's report. `z` is the formatted number of the Z (final) report, or null while the shift is open. */
export function formatReportTitle(shift: number, z: string | null, texts: Catalogue): string {
  if (shift === 0) return texts.reserve.shift;
  return z === null ? texts.shift.x(shift) : texts.shift.z(z);
}

/** Formats the amount of a line. A difference says whether the drawer is over or short. */
export function formatLineAmount({ cents, isDifference }: Omit<ReportLine, 'label'>, { shift }: Catalogue, formatCash: FormatCash): string {
  return isDifference && cents !== 0 ? shift[cents < 0 ? 'short' : 'over'](formatCash(Math.abs(cents))) : formatCash(cents);
}

/** Says how the starting cash differs from the drawer's last count. Returns null if it does not. */
export function compareWithLastCount(
  { float, lastCount }: Pick<ShiftView, 'float' | 'lastCount'>,
  { shift }: Catalogue,
  formatCash: FormatCash,
): string | null {
  if (lastCount === null || lastCount === float) return null;
  return shift[float < lastCount ? 'belowLastCount' : 'aboveLastCount'](formatCash(Math.abs(float - lastCount)), formatCash(lastCount));
}

function describeCorrection({ sale, from, to }: Correction, { shift, result, payment }: Catalogue, formatCash: FormatCash): string {
  if (sale === null) return shift.floatCorrected(formatCash(from), formatCash(to));
  return `${result.sale(sale)}: ${shift.paymentCorrected(payment.kinds[from], payment.kinds[to])}`;
}

/** One of the lists below a shift's figures. */
export interface EntryList {
  readonly title: string;
  readonly entries: readonly (Pick<CashMovement, 'cents' | 'at' | 'clerk' | 'approver'> & {
    text: string;
    kind?: string;
    /** Set if the entry has a slip. */
    requestId?: string;
    /** Set for a safe drop that has not been taken back. */
    isInSafe?: boolean;
    /** Follows the last of several entries that belong together. */
    subtotal?: ReportLine;
  })[];
  /** What the entries come to. */
  readonly result?: ReportLine;
}

/** Lists a shift's recounts, corrections, pay-ins and pay-outs, safe drops, undos, refunds and cancellations. A list may be empty. */
export function listEntries(report: ShiftReport | BlindShiftReport, catalogue: Catalogue, formatCash: FormatCash) {
  const { shift: texts, payment, result, common, voiding, safeDrop } = catalogue;
  const { closed, corrections, movements } = report;
  const inSafe = listDropsInSafe(movements);
  const listRefunds = (title: string, areUndos: boolean): EntryList => {
    const refunds = report.totals === null ? [] : report.refunds.filter(({ isUndo }) => isUndo === areUndos);
    const entries = refunds.map((refund) => ({
      ...refund,
      text: [result.sale(refund.sale), refund.reason ?? (refund.unpaid && voiding.reasons.payment)].filter(Boolean).join(': '),
      kind: nameRefundPayment(refund, catalogue),
    }));
    const cents = entries.reduce((sum, entry) => sum + entry.cents, 0);
    return { title, entries, ...(entries.length > 1 && { result: { label: common.total, cents } }) };
  };
  return {
    recounts: {
      title: texts.recount.list,
      entries: closed?.recounts?.map(({ reason, counted, ...entry }) => ({ ...entry, text: reason, cents: counted })) ?? [],
      ...(closed && { result: { label: texts.recount.difference, cents: getLatestCount(closed).difference, isDifference: true } }),
    },
    corrections: {
      title: texts.corrections,
      entries: corrections.map((entry) => ({ ...entry, text: describeCorrection(entry, catalogue, formatCash) })),
    },
    movements: {
      title: texts.movements,
      entries: movements.flatMap(({ kind, cents, reason, ...entry }) =>
        isSafeMovement(kind) ? [] : { ...entry, text: reason, kind: texts[kind], cents: kind === 'in' ? cents : -cents },
      ),
    },
    drops: {
      title: safeDrop.plural,
      entries: movements.flatMap((movement) => {
        const { kind, ...entry } = movement;
        const text = kind === 'drop' ? safeDrop.title : safeDrop.takenBack;
        return isSafeMovement(kind) ? { ...entry, text, cents: toDrawerChange(movement), isInSafe: inSafe.includes(movement) } : [];
      }),
    },
    ...listCheckEntries(report, catalogue),
    undos: listRefunds(texts.undos, true),
    refunds: listRefunds(texts.refunds, false),
    cancellations: {
      title: texts.cancellations,
      entries: (report.totals === null ? [] : report.cancellations).map(({ sale, cash, check, ...entry }) => ({
        ...entry,
        text: result.sale(sale),
        kind: payment.kinds[check === undefined ? 'cash' : 'check'],
        cents: check ?? cash,
      })),
    },
  } satisfies Record<string, EntryList>;
}

/** A row of a shift's sales. `values` has what was sold, what was refunded, and what remains. */
export interface SalesRow {
  readonly label: string;
  readonly values: readonly [string, string, string];
  readonly isTotal: boolean;
}

/** Lists a shift's sales: first the money, and then the tickets. */
export function listSalesRows(
  { totals }: ShiftView,
  { shift, payment, common, reports }: Catalogue,
  formatCash: FormatCash,
  formatCount: (count: number) => string,
): readonly SalesRow[] {
  const row = (label: string, field: 'cents' | 'tickets', ...kinds: readonly (keyof TotalsByPaymentKind)[]): SalesRow => {
    const sum = (sums: TotalsByPaymentKind) => kinds.reduce((total, kind) => total + getTotals(sums, kind)[field], 0);
    const [sold, back, format] = [sum(totals.sold), sum(totals.back), field === 'cents' ? formatCash : formatCount];
    return { label, values: [format(sold), format(back), format(sold - back)], isTotal: kinds.length > 1 };
  };
  return [
    row(payment.kinds.cash, 'cents', 'cash'),
    row(payment.kinds.card, 'cents', 'card'),
    ...REFERENCED_KINDS.filter((kind) => totals.sold[kind] ?? totals.back[kind]).map((kind) => row(payment.kinds[kind], 'cents', kind)),
    row(common.total, 'cents', ...SHIFT_PAYMENT_KINDS),
    row(reports.tickets, 'tickets', ...SHIFT_PAYMENT_KINDS),
    row(shift.freeTickets, 'tickets', 'free'),
  ];
}

/** Returns the line for a shift's cancelled card sales, if it has any. The terminal should have approved none of them. */
export function listCancelledCardSales({ cancelledCardSales: { sales, cents } }: ShiftReport, { shift }: Catalogue): readonly ReportLine[] {
  return sales === 0 ? [] : [{ label: shift.cancelledCardSales(sales), cents }];
}

/** Lists the amounts that add up to the expected cash. */
export function listCashFlow({ float, totals, closed }: ShiftView, { shift: texts, safeDrop, checks }: Catalogue): readonly ReportLine[] {
  const { drops = 0, dropsBack = 0 } = totals;
  return [
    { label: texts.float, cents: float },
    { label: texts.cashSold, cents: totals.sold.cash.cents },
    { label: texts.cashRefunds, cents: 0 - totals.back.cash.cents },
    ...(totals.rounding === 0 ? [] : [{ label: texts.rounding, cents: totals.rounding }]),
    { label: texts.cashIn, cents: totals.cashIn },
    { label: texts.cashOut, cents: 0 - totals.cashOut },
    ...(closed?.checks?.missingCents ? [{ label: checks.missingChecks, cents: closed.checks.missingCents }] : []),
    ...(drops + dropsBack === 0 ? [] : [{ label: safeDrop.plural, cents: -drops - dropsBack }]),
    ...(dropsBack === 0 ? [] : [{ label: safeDrop.takenBackPlural, cents: dropsBack }]),
  ];
}

/**
 * Lists the changes since a shift was closed: cancelled sales, and offline sales that were reported late. They get separate lines, because
 * the totals of a closed shift never change.
 */
export function listChangesSinceClosing({ expected, closed }: ShiftView, { shift, reserve, payment }: Catalogue): readonly ReportLine[] {
  if (closed === null) return [];
  const { cancelledSince: cancelled, reportedSince: reported } = closed;
  const listSums = (sums: TotalsByPaymentKind, label: (sales: number | null, kind: string) => string, sign: 1 | -1) =>
    SHIFT_PAYMENT_KINDS.filter((kind) => getTotals(sums, kind).sales > 0 || getTotals(sums, kind).cents > 0).map((kind) => ({
      // A split payment is counted under cash, but has a card part too. So nothing says how many sales the card's sum is of.
      label: label(kind === 'card' && sums.cash.sales > 0 ? null : getTotals(sums, kind).sales || null, payment.kinds[kind]),
      cents: sign * getTotals(sums, kind).cents || 0,
    }));
  const changes = [
    ...(cancelled ? listSums(cancelled, shift.cancelledSince, -1) : []),
    ...(reported ? listSums(reported, reserve.reportedSince, 1) : []),
  ];
  const adjustment = sumSinceClosing(closed, 'cash');
  if (adjustment === 0) return changes;
  return [
    ...changes,
    { label: reported ? reserve.expectedWith : shift.expectedWithout, cents: expected + adjustment, isTotal: true },
    {
      label: reported ? reserve.differenceWith : shift.differenceWithout,
      cents: closed.difference - adjustment,
      isDifference: true,
      isTotal: true,
    },
  ];
}

/**
 * Returns a warning if an open shift's report may be incomplete, and null otherwise. The report is built from the log, so it omits offline
 * sales that have not been reported yet, and answers that wait for the network.
 * @param unsettledSales the sales of `listUnsettledSales`
 */
export function formatUnreportedSalesWarning(
  { shift, kiosk, totals, closed }: ShiftReport | BlindShiftReport,
  view: KioskView,
  unsettledSales: readonly SaleView[],
  actions: readonly ActionView[],
  { reserve: texts }: Catalogue,
  formatCash: FormatCash,
): string | null {
  if (closed !== null) return null;
  if (kiosk !== view.kiosk.id) return mayBeSellingOffline(view, kiosk) ? texts.holderUnreachable(kiosk) : null;
  const unreported = view.reserve?.unreported ?? [];
  let [cents, hasWaitingAnswer] = [0, false];
  for (const sale of unsettledSales.filter((one) => (one.shift ?? 0) === shift && one.status === 'live')) {
    const toCash = (payment: SaleView['payment']) => computeTakings(payment, sale.total, view.site.currency).cash;
    const { state, card } = findSaleAction(actions, sale) ?? {};
    const inDrawer = state === 'cancelling' ? 0 : toCash((state === 'changing' && card?.payment) || sale.payment);
    const isLogged = !unreported.includes(sale.sale);
    cents += inDrawer - (isLogged ? toCash(sale.payment) : 0);
    hasWaitingAnswer ||= isLogged;
  }
  const sentences = [
    unreported.length > 0 && texts.notInReport(unreported.length),
    hasWaitingAnswer && texts.answerNotInReport,
    cents !== 0 && totals !== null && texts[cents > 0 ? 'cashNotInReport' : 'cashStillInReport'](formatCash(Math.abs(cents))),
  ];
  return sentences.filter(Boolean).join(' ') || null;
}
