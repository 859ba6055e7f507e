// What is particular to each kind of payment. The page loads this file at start-up, so it must not import schemas.
import type { PaymentKind } from './money';
import type { Payment, PaymentDetails } from './payment';

interface PaymentRules {
  /** How much of the total is paid in cash. Only `all` gets change. */
  readonly cash: 'all' | 'part' | 'none';
  /** How the rest is paid. */
  readonly rest: 'card' | 'check' | 'invoice' | null;
  /** The totals of a shift that count the sale, and its tickets that have a price. */
  readonly countedAs: Exclude<PaymentKind, 'split'>;
  /** Set if the payment is a piece of paper in the drawer, which is ticked off at closing, and can be handed back or bounce. */
  readonly isPaper?: true;
  /** Set if nothing in the drawer or at the terminal shows that the payment is real. */
  readonly needsManager?: true;
}

/** The compiler asks for the row of a new kind. Other code asks this table, and compares no kinds. */
export const PAYMENT_RULES: Readonly<Record<PaymentKind, PaymentRules>> = {
  cash: { cash: 'all', rest: null, countedAs: 'cash' },
  card: { cash: 'none', rest: 'card', countedAs: 'card' },
  free: { cash: 'none', rest: null, countedAs: 'free' },
  split: { cash: 'part', rest: 'card', countedAs: 'cash' },
  check: { cash: 'none', rest: 'check', countedAs: 'check', isPaper: true },
  invoice: { cash: 'none', rest: 'invoice', countedAs: 'invoice', needsManager: true },
};

/** Anything that names a kind of payment. Each question is answered with false if there is none. */
type Paid = { readonly kind: PaymentKind } | null | undefined;

function ask(test: (rules: PaymentRules) => boolean | undefined) {
  return (paid: Paid): boolean => paid != null && test(PAYMENT_RULES[paid.kind]) === true;
}

export const hasCash = ask(({ cash }) => cash !== 'none');
export const isAllCash = ask(({ cash }) => cash === 'all');
export const isPartlyCash = ask(({ cash }) => cash === 'part');
export const isFree = ask(({ cash, rest }) => cash === 'none' && rest === null);
export const isPaper = ask((rules) => rules.isPaper);
export const needsManager = ask((rules) => rules.needsManager);

/** Returns the cents in cash that a payment names: what was handed over, or the part in cash. It is undefined if the payment names none. */
export function findCashGiven(payment: Payment | PaymentDetails | undefined): number | undefined {
  if (payment === undefined || !hasCash(payment)) return undefined;
  return 'cash' in payment ? payment.cash : 'given' in payment ? payment.given : undefined;
}

/** Returns the cents in cash of a split payment, which the clerk may have taken before the card is tried. It is 0 for other payments. */
export function findCashPart(payment: Payment | PaymentDetails): number {
  return isPartlyCash(payment) ? findCashGiven(payment)! : 0;
}

/** Returns the payment that a request would name to be paid like this. */
export function toRequestedPayment({ kind, given, reference = '' }: PaymentDetails): Payment {
  switch (kind) {
    case 'cash':
      return { kind, given };
    case 'split':
      return { kind, cash: given };
    case 'card':
    case 'free':
      return { kind };
    default:
      return { kind, reference };
  }
}
