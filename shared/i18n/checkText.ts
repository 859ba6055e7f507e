// Names payments, and lists a shift's checks and invoices. This file must not import schemas, because the page loads it.

import { groupChecks, isReferencedKind, type ReferencedSale } from '../domain/money/bankChecks';
import type { PaymentDetails } from '../domain/money/payment';
import { type BlindShiftReport, getLatestChecks, type ShiftRefund, type ShiftReport } from '../domain/money/shifts';
import type { Catalogue } from './catalogue';

/** Returns "Card" or "Check 1042", for example. */
export function namePayment({ kind, reference }: Pick<PaymentDetails, 'kind' | 'reference'>, { payment, checks }: Catalogue): string {
  return isReferencedKind(kind) && reference !== undefined ? checks.named[kind](reference) : payment.kinds[kind];
}

/** Says which way a refund has gone. */
export function nameRefundPayment({ payment, isHandedBack, cents, card }: ShiftRefund, catalogue: Catalogue): string {
  if (isHandedBack) return `${catalogue.checks.handedBack}: ${payment!.reference}`;
  return namePayment(payment ?? { kind: cents === 0 ? 'free' : card === 0 ? 'cash' : card === cents ? 'card' : 'split' }, catalogue);
}

export function isOwed({ payment, unpaid, isHandedBack, cents }: ShiftRefund): boolean {
  return payment !== undefined && !unpaid && !isHandedBack && cents > 0;
}

/** Returns the lists of a shift's checks, its invoices, and its refunds that the business office owes. */
export function listCheckEntries(report: ShiftReport | BlindShiftReport, catalogue: Catalogue) {
  const { checks: texts, result, common } = catalogue;
  const toEntry = (sale: Omit<ReferencedSale, 'shift'> & { readonly isMissing?: true }) => ({
    text: `${namePayment(sale, catalogue)}${sale.isMissing ? ` (${texts.missing})` : ''}`,
    kind: result.sale(sale.sale),
    cents: sale.cents,
    at: sale.at,
    clerk: sale.clerk,
    approver: null,
  });
  const toList = (title: string, sales: readonly Parameters<typeof toEntry>[0][]) => {
    const cents = sales.reduce((sum, sale) => sum + sale.cents, 0);
    return { title, entries: sales.map(toEntry), ...(sales.length > 1 && { result: { label: common.total, cents } }) };
  };
  const count = report.closed && getLatestChecks(report.closed);
  const { invoices = [], refunds = [] } = report.totals === null ? {} : report;
  const owed = refunds.filter(isOwed).map((refund) => ({ ...refund, ...refund.payment! }));
  return {
    checks: {
      ...toList(texts.lists.check, report.checks),
      entries: groupChecks(report.checks).flatMap(({ reference, sales, cents }) => {
        const subtotal = sales.length > 1 && { subtotal: { label: texts.together(reference, sales.length), cents } };
        return sales.map((sale) => ({ ...toEntry(sale), ...(sale === sales.at(-1) && subtotal) }));
      }),
      ...(count && { result: { label: texts.foundChecks, cents: count.foundCents } }),
    },
    invoices: toList(texts.lists.invoice, invoices),
    owed: toList(texts.owed, owed),
  };
}
