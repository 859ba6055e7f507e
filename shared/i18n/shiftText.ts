// Builds the lines that the on-screen and printed shift reports share. This file must not import schemas, because the page loads it.

import type { KioskView, SaleView } from '../api/service';
import { type BlindShiftReport, SHIFT_PAYMENT_KINDS, type ShiftReport, type ShiftView, type TotalsByPaymentKind } from '../domain/shifts';
import { computeTakings } from '../domain/takings';
import { mayBeSellingOffline } from '../readiness/members';
import type { Catalogue } from './catalogue';

export interface ReportLine {
  readonly label: string;
  readonly cents: number;
  /** Set for the difference between the counted and the expected cash. */
  readonly isDifference?: true;
}

/** Returns the title of a shift's report. `z` is the number of the Z (final) report, or null while the shift is open. */
export function formatReportTitle(shift: number, z: number | null, texts: Catalogue): string {
  if (shift === 0) return texts.reserve.shift;
  return z === null ? texts.shift.x(shift) : texts.shift.z(z);
}

/** Lists the amounts that add up to the expected cash. */
export function listCashFlow({ float, totals }: ShiftView, { shift: texts }: Catalogue): readonly ReportLine[] {
  return [
    { label: texts.float, cents: float },
    { label: texts.cashSold, cents: totals.sold.cash.cents },
    { label: texts.cashRefunds, cents: 0 - totals.back.cash.cents },
    ...(totals.rounding === 0 ? [] : [{ label: texts.rounding, cents: totals.rounding }]),
    { label: texts.cashIn, cents: totals.cashIn },
    { label: texts.cashOut, cents: 0 - totals.cashOut },
  ];
}

/**
 * Lists the changes since a shift was closed: cancelled sales, and offline sales that were reported late. They get separate lines, because
 * the totals of a closed shift never change.
 */
export function listChangesSinceClosing({ expected, closed }: ShiftView, { shift, reserve, payment }: Catalogue): readonly ReportLine[] {
  if (closed === null) return [];
  const { cancelledSince: cancelled, reportedSince: reported } = closed;
  const listSums = (sums: TotalsByPaymentKind, label: (sales: number, kind: string) => string, sign: 1 | -1) =>
    SHIFT_PAYMENT_KINDS.filter((kind) => sums[kind].sales > 0).map((kind) => ({
      label: label(sums[kind].sales, payment.kinds[kind]),
      cents: sign * sums[kind].cents || 0,
    }));
  const changes = [
    ...(cancelled ? listSums(cancelled, shift.cancelledSince, -1) : []),
    ...(reported ? listSums(reported, reserve.reportedSince, 1) : []),
  ];
  const adjustment = sumCashSinceClosing(closed);
  if (adjustment === 0) return changes;
  return [
    ...changes,
    { label: reported ? reserve.expectedWith : shift.expectedWithout, cents: expected + adjustment },
    { label: reported ? reserve.differenceWith : shift.differenceWithout, cents: closed.difference - adjustment, isDifference: true },
  ];
}

/** Returns the correction to a closed shift's expected cash, in cents: cash sales reported since closing, minus those cancelled since. */
export function sumCashSinceClosing({ reportedSince, cancelledSince }: NonNullable<ShiftView['closed']>): number {
  return (reportedSince?.cash.cents ?? 0) - (cancelledSince?.cash.cents ?? 0);
}

/**
 * Returns a warning if an open shift's report may be incomplete, and null otherwise. The report is built from the log, so it omits offline
 * sales that have not been reported yet.
 * @param unreportedSales this kiosk's unreported sales
 */
export function formatUnreportedSalesWarning(
  { shift, kiosk, totals, closed }: ShiftReport | BlindShiftReport,
  view: KioskView,
  unreportedSales: readonly SaleView[],
  { reserve: texts }: Catalogue,
  formatCash: (cents: number) => string,
): string | null {
  if (closed !== null) return null;
  if (kiosk !== view.kiosk.id) return mayBeSellingOffline(view, kiosk) ? texts.holderUnreachable(kiosk) : null;
  const count = view.reserve?.unreported.length ?? 0;
  if (count === 0) return null;
  const cents = unreportedSales
    .filter((sale) => (sale.shift ?? 0) === shift)
    .reduce((sum, { payment, total }) => sum + computeTakings(payment, total, view.site.currency).cash, 0);
  return texts.notInReport(count) + (cents === 0 || totals === null ? '' : ` ${texts.cashNotInReport(formatCash(cents))}`);
}
