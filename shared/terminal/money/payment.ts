import type { ResponseTo } from '../../commands/definition';
import type { PaymentRequest, PaymentResult } from '../../commands/money/payment.format';
import { isReferencedKind } from '../../domain/money/bankChecks';
import type { PaymentDetails } from '../../domain/money/payment';
import { isPaper, isPartlyCash } from '../../domain/money/paymentKinds';
import { usesCard } from '../../domain/money/takings';
import { formatMoney, type MoneyFormat } from '../../i18n/formatters';
import { formatId } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, splitOptions } from '../parsing';
import { parseSaleId } from '../sales/arguments';
import { parsePaymentKind, REFERENCE_OPTION } from './arguments';

export const paymentWords = {
  help: [
    { usage: 'payment <sale> cash|card|cash=MONEY,card', description: 'correct how a sale was paid, until its shift is closed' },
    { usage: 'payment <sale> check|invoice --reference TEXT', description: "the same, with the check's number or who is billed" },
  ],
  parse(words, site): PaymentRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS, { texts: REFERENCE_OPTION });
    const [sale, ...parts] = positional;
    if (sale === undefined || parts.length === 0)
      throw new ParseError('say which sale, and how it was paid: payment <sale> cash|card, for example payment 12-1 card');
    return {
      op: 'payment',
      sale: parseSaleId(sale),
      payment: parsePaymentKind(parts.join(), site, options.get('reference')),
      ...parseRequestOptions(options),
    };
  },
  formatResponse: ({ sale, total, payment: paid }: ResponseTo<PaymentResult>, site) =>
    `sale ${formatId(sale)}: ${formatMoney(total, site)}${formatPayment(paid, total, site) || ' in cash'}`,
} as const satisfies CommandWords;

/** Describes a payment as a suffix for a line of text. Returns an empty string if the exact amount was paid in cash. */
export function formatPayment({ kind, given, change, rounding, reference }: PaymentDetails, total: number, site: MoneyFormat): string {
  if (isReferencedKind(kind)) return ` ${isPaper({ kind }) ? 'by check' : 'on invoice to'} ${reference}`;
  if (isPartlyCash({ kind })) return ` (${formatMoney(given, site)} in cash, ${formatMoney(total - given, site)} by card)`;
  if (usesCard({ kind })) return ' by card';
  const roundedCashText = rounding === 0 ? '' : `, in cash ${formatMoney(given - change, site)}`;
  return change === 0 ? roundedCashText : `${roundedCashText} (${formatMoney(given, site)} given, ${formatMoney(change, site)} back)`;
}
