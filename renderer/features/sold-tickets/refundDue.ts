import { ACTION_STATES, type ActionView, findCashTaken } from '../../../shared/api/actions';
import type { KioskView, SaleView } from '../../../shared/api/service';
import { sumPrice, type Takings, usesCard } from '../../../shared/domain/money/takings';
import { messages } from '../../messages';
import { formatMoney } from '../../ui/format';
import type { Refund } from '../cash/LargeAmount';

type PaidSale = Pick<SaleView, 'sale' | 'payment' | 'corrections'>;

/** Reports whether a refund is that of a sale which was never paid: this kiosk knows so, or the clerk says so. */
export function isNeverPaid(sale: PaidSale, reason: string, actions: readonly ActionView[]): boolean {
  // Cash that was taken instead of a card has been paid, whatever became of the card.
  const isPaidInCash = findCashTaken(actions, sale.sale) !== undefined || (sale.payment.kind === 'cash' && wasCardSale(sale));
  return hasOpenQuestion(sale, actions) || (isPaymentFailed(reason) && !isPaidInCash);
}

function hasOpenQuestion({ sale }: PaidSale, actions: readonly ActionView[]): boolean {
  return actions.some(
    ({ state, response }) => ACTION_STATES[state].isUnpaid && response?.ok && response.op === 'buy' && response.sale === sale,
  );
}

/** Returns the part of a refund that goes back to the customer: what they have paid. If a card was involved, it is the card that fails. */
export function findRefundDue(sale: PaidSale, refund: Refund, reason: string | undefined, actions: readonly ActionView[]): Refund {
  if (hasOpenQuestion(sale, actions)) return { cash: 0, card: 0 };
  // A check goes back whatever the reason.
  if (refund.check) return refund;
  // The books have a card, but the customer has paid in cash.
  if (findCashTaken(actions, sale.sale)) return { cash: refund.cash + refund.card, card: 0 };
  return isPaymentFailed(reason) ? { cash: wasCardSale(sale) ? refund.cash : 0, card: 0 } : refund;
}

/**
 * Says what a failed payment means at the counter: what goes back, on which condition, and what comes off the books.
 * @param booked what the books have for the tickets
 */
export function describeFailedPayment(
  sale: PaidSale & Pick<SaleView, 'shift'>,
  booked: Takings,
  actions: readonly ActionView[],
  { site, session }: Pick<KioskView, 'site' | 'session'>,
) {
  const money = (cents: number) => formatMoney(cents, site.currency);
  const owed = findRefundDue(sale, { cash: booked.cash, card: booked.card }, messages.voiding.reasons.payment, actions);
  const failed = sumPrice(booked) + booked.rounding - owed.cash;
  // The cash part of a failed card sale is in the drawer of its own shift, if it was taken at all.
  const isOwnDrawer = sale.shift === (session.shift?.shift ?? null);
  const advise = () => {
    if (!isOwnDrawer) return messages.voiding.cashElsewhere(money(booked.cash));
    return owed.cash > 0 ? messages.payment.onlyIfTaken : messages.payment.cashBack(money(booked.cash));
  };
  return {
    owed,
    advice: booked.cash > 0 && wasCardSale(sale) ? advise() : null,
    note: failed > 0 ? messages.voiding.unpaid(money(failed)) : null,
  };
}

export function isPaymentFailed(reason: string | undefined): boolean {
  return reason?.trim().toLowerCase() === messages.voiding.reasons.payment.toLowerCase();
}

/** Reports whether a sale was made for a card, even if it was then paid in cash. */
export function wasCardSale({ payment, corrections }: Pick<SaleView, 'payment' | 'corrections'>): boolean {
  return usesCard(payment) || usesCard(corrections?.[0] && { kind: corrections[0].from });
}
