// What `shifts` says about checks and invoices.

import { groupChecks, type ReferencedSale } from '../../domain/money/bankChecks';
import type { ShiftRefund, ShiftReport } from '../../domain/money/shifts';
import { formatClockTime, formatMoney, type SiteFormat } from '../../i18n/formatters';
import { formatId } from '../../i18n/ticketText';

export function formatCheckLines({ checks, invoices, closed }: ShiftReport, site: SiteFormat): string[] {
  const missingCents = closed?.checks?.missingCents ?? 0;
  const formatEntry = (entry: ReferencedSale) =>
    `  ${formatClockTime(entry.at, site)} ${entry.kind} ${JSON.stringify(entry.reference)}, ${formatMoney(entry.cents, site)}, sale ${formatId(entry.sale)} by ${entry.clerk}${'isMissing' in entry ? ': missing' : ''}`;
  return [
    ...(missingCents === 0 ? [] : [`  ${formatMoney(missingCents, site)} of the expected cash is for checks that were missing at closing`]),
    ...groupChecks(checks).flatMap(({ reference, sales, cents }) => [
      ...sales.map(formatEntry),
      ...(sales.length > 1 ? [`  check ${JSON.stringify(reference)} for ${sales.length} sales together: ${formatMoney(cents, site)}`] : []),
    ]),
    ...invoices.map(formatEntry),
  ];
}

/** Returns a suffix for the refund of a check or an invoice, and an empty string for any other. */
export function formatSettlement({ payment, isHandedBack }: Pick<ShiftRefund, 'payment' | 'isHandedBack'>): string {
  if (payment === undefined) return '';
  return ` (${payment.kind} ${JSON.stringify(payment.reference)}, ${isHandedBack ? 'handed back' : 'owed by the business office'})`;
}
