/** The cells that the exports have for checks and invoices. */
import type { SaleView } from '../../../shared/api/service';
import { getLatestChecks, getTotals, type ShiftReport } from '../../../shared/domain/money/shifts';
import type { Takings } from '../../../shared/domain/money/takings';
import { isOwed } from '../../../shared/i18n/checkText';

export const SALE_CHECK_COLUMNS = ['check', 'invoice', 'reference', 'handedBack', 'owed'] as const;
export const REPORT_CHECK_COLUMNS = ['check', 'invoice', 'missingChecks'] as const;
export const SHIFT_CHECK_COLUMNS = [
  'checkSales',
  'invoiceSales',
  'checkRefunded',
  'invoiceRefunded',
  'owed',
  'checksToDeposit',
  'missingChecks',
] as const;

/** `kept`, `refund` and the cents that are `noLongerOwed` are those of one row of the sale. */
export function toSaleCheckCells(
  { payment }: SaleView,
  reversal: SaleView['reversals'][number] | null,
  kept: Takings,
  refund: Takings,
  noLongerOwed: number,
) {
  const isPaid = !reversal?.unpaid && !reversal?.isHandedBack;
  return {
    check: { cents: kept.check },
    invoice: { cents: kept.invoice },
    reference: payment.reference,
    handedBack: { cents: reversal?.isHandedBack ? refund.check : 0 },
    owed: { cents: isPaid ? refund.check + refund.invoice : 0 - noLongerOwed },
  } satisfies Record<(typeof SALE_CHECK_COLUMNS)[number], unknown>;
}

/** The missing checks are those of the Z report, because they are part of its expected cash. */
export function toShiftCheckCells({ totals: { sold, back }, closed, refunds }: Pick<ShiftReport, 'totals' | 'closed' | 'refunds'>) {
  return {
    checkSales: { cents: getTotals(sold, 'check').cents },
    invoiceSales: { cents: getTotals(sold, 'invoice').cents },
    checkRefunded: { cents: getTotals(back, 'check').cents },
    invoiceRefunded: { cents: getTotals(back, 'invoice').cents },
    owed: { cents: refunds.filter(isOwed).reduce((sum, { cents }) => sum + cents, 0) },
    checksToDeposit: closed === null ? undefined : { cents: getLatestChecks(closed)?.foundCents ?? 0 },
    missingChecks: closed === null ? undefined : { cents: closed.checks?.missingCents ?? 0 },
  } satisfies Record<(typeof SHIFT_CHECK_COLUMNS)[number], unknown>;
}
