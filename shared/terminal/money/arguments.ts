import { isReferencedKind, REFERENCE_LENGTH_MAX, REFERENCED_KINDS } from '../../domain/money/bankChecks';
import { formatPlainAmount } from '../../domain/money/money';
import { centsSchema, MAX_AMOUNT_CENTS, type Payment } from '../../domain/money/payment';
import { isPaper } from '../../domain/money/paymentKinds';
import { type MoneyFormat, parseMoney } from '../../i18n/formatters';
import { FormatRequiredError, ParseError } from '../parsing';
import { quote } from '../typedText';

/**
 * Parses an amount of money into cents. `label` names the amount in the error message.
 * @throws ParseError if the amount is invalid
 * @throws FormatRequiredError if `site` is null
 */
export function parseAmount(text: string, label: string, site: MoneyFormat | null, maxCents = MAX_AMOUNT_CENTS): number {
  if (site === null) throw new FormatRequiredError();
  const amount = centsSchema.safeParse(parseMoney(text, site));
  if (amount.success && amount.data <= maxCents) return amount.data;
  const [max, example] = [maxCents, 1_250].map((cents) => formatPlainAmount(cents, site.currency));
  throw new ParseError(`${label} is an amount up to ${max}, for example ${example}, not ${quote(text)}`);
}

const SIMPLE_PAYMENT_KINDS = ['cash', 'card', 'free'] as const;

/** The option of a check or an invoice, for `splitOptions`. */
export const REFERENCE_OPTION = { reference: REFERENCE_LENGTH_MAX };

/**
 * Parses a kind of payment, or a split payment such as `cash=10,card`.
 * @throws ParseError for any other text, and unless exactly a check and an invoice have a `reference`
 */
export function parsePaymentKind(text: string, site: MoneyFormat | null, reference?: string): Payment {
  const referenced = text.toLowerCase();
  if (isReferencedKind(referenced)) {
    if (reference !== undefined) return { kind: referenced, reference };
    throw new ParseError(
      isPaper({ kind: referenced }) ? "give the check's number: --reference 1042" : 'say who is billed: --reference TEXT',
    );
  }
  if (reference !== undefined) throw new ParseError('--reference is for a check or an invoice; leave it out, or pay in one of these ways');
  const [, cashPart] = /^cash=(.*),card$/i.exec(text) ?? [];
  if (cashPart !== undefined) return { kind: 'split', cash: parseAmount(cashPart, 'the part in cash', site) };
  const kind = SIMPLE_PAYMENT_KINDS.find((candidate) => candidate === text.toLowerCase());
  if (kind === undefined)
    throw new ParseError(
      `a payment is ${[...SIMPLE_PAYMENT_KINDS, ...REFERENCED_KINDS].join(', ')} or cash=MONEY,card, not ${quote(text)}`,
    );
  return { kind };
}
