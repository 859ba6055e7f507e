/** The question before a refund or an undo: what it says, and which request makes that true. Amounts are in cents. */
import type { VoidRequest } from '../commands/sales/void.format';
import { decidePayback, listPaybacks, type Payback, type PaybackMarks, sumOwed } from '../domain/money/payback';
import { isPaper } from '../domain/money/paymentKinds';
import type { Refund } from '../domain/money/takings';
import { supports, type VersionedLog } from '../domain/site/features';
import type { SaleView } from './service';

/** What a refund depends on, beside the sale. The service supplies it. */
export interface RefundFacts extends VersionedLog {
  readonly currency: string;
  /** Null if the sale was made without a shift. */
  readonly isShiftOpen: boolean | null;
  /** Whether the signed-in clerk has made the sale at this kiosk, within the last minute. */
  readonly mayUndo: boolean;
  /** What this kiosk's outbox knows, and the log does not: that the customer has paid `nothing`, or `cash` instead of the card. */
  readonly paid: 'nothing' | 'cash' | null;
}

/** What the clerk has said. */
export interface RefundWish extends PaybackMarks {
  /** By default, all that are valid. */
  readonly tickets?: VoidRequest['tickets'];
  readonly undo?: true | undefined;
}

export interface RefundQuote extends Omit<Payback, 'marks'> {
  readonly fields: Pick<VoidRequest, 'undo' | 'restoresHold' | 'unpaid' | 'cashTaken' | 'expects'>;
  /** Whether the clerk must say if the cash was taken. */
  readonly asksAboutCash: boolean;
  /** Set if the log is too old to record how the payment has failed. It is then an ordinary refund, which names more than was paid. */
  readonly awaitsUpdate: boolean;
}

export function quoteRefund(sale: SaleView, facts: RefundFacts, wish: RefundWish): RefundQuote {
  const undo = (wish.undo && facts.mayUndo) || undefined;
  const decide = (marks: PaybackMarks) => previewPayback(sale, facts, { tickets: wish.tickets, undo, ...marks });
  const ordinary = decide({});
  const hasBounced = isPaper(sale.payment) && sale.reversals.some(({ unpaid }) => unpaid);
  const isSaidToFail = wish.unpaid === true && facts.paid === null;
  // A check that is at hand goes back whatever the reason.
  const hasFailed = (isSaidToFail || hasBounced || facts.paid === 'nothing') && ordinary.back.check === undefined;
  const asksAboutCash = isSaidToFail && ordinary.booked.cash > 0;
  const wanted = hasFailed ? decide({ unpaid: true, cashTaken: asksAboutCash ? wish.cashTaken : undefined }).marks : {};
  const awaitsUpdate = wanted.unpaid === true && !supports(facts, wanted.cashTaken ? 'cashTaken' : 'reversals');
  const marks = awaitsUpdate ? {} : wanted;
  const { booked, back, failed, noLongerOwed } = decide(marks);
  const undoing = undo ? { undo } : wish.undo && { restoresHold: true as const };
  const fields = { ...undoing, ...marks, expects: { cash: booked.cash, card: booked.card } };
  return { fields, booked, back, failed, noLongerOwed, asksAboutCash, awaitsUpdate };
}

/** Returns what a request with these fields would pay back now. */
export function previewPayback(sale: SaleView, { currency, isShiftOpen, paid }: RefundFacts, { tickets, ...fields }: RefundWish): Payback {
  const all = sale.items.flatMap(({ event, price, states, tickets: numbers }) =>
    numbers.map((number, index) => ({ event, number, price, isValid: states[index] !== 'void' })),
  );
  const valid = all.filter(({ isValid }) => isValid);
  const chosen = valid.filter(
    ({ event, number }) => tickets?.some((one) => one.number === number && (one.event ?? event) === event) ?? true,
  );
  const sum = (some: typeof all) => some.reduce((cents, { price }) => cents + price, 0);
  const payback = decidePayback(
    { payment: sale.payment, validCents: sum(valid), isShiftOpen, owedCents: sumOwed(listPaybacks(sale, currency)) },
    { ...fields, cents: sum(chosen), isWhole: chosen.length === all.length },
    currency,
  );
  return { ...payback, back: asPaid(payback.back, paid) };
}

/** If the books have a card, but the customer has paid in cash, then cash goes back. */
export function asPaid(refund: Refund, paid: RefundFacts['paid']): Refund {
  return paid === 'cash' ? { ...refund, cash: refund.cash + refund.card, card: 0 } : refund;
}
