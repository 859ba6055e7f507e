import { ACTION_STATES, type ActionView, type Amounts, findCashTaken } from '../../../shared/api/actions';
import type { SaleView } from '../../../shared/api/service';
import { usesCard } from '../../../shared/domain/takings';
import { messages } from '../../messages';

/** Returns the part of a refund that goes back to the customer: what they have paid. If a card was involved, it is the card that fails. */
export function findRefundDue(
  sale: Pick<SaleView, 'sale' | 'payment' | 'corrections'>,
  refund: Amounts,
  reason: string | undefined,
  actions: readonly ActionView[],
): Amounts {
  const isUnpaid = actions.some(
    ({ state, response }) => ACTION_STATES[state].isUnpaid && response?.ok && response.op === 'buy' && response.sale === sale.sale,
  );
  if (isUnpaid) return { cash: 0, card: 0 };
  // The books have a card, but the customer has paid in cash.
  if (findCashTaken(actions, sale.sale)) return { cash: refund.cash + refund.card, card: 0 };
  return isPaymentFailed(reason) ? { cash: wasCardSale(sale) ? refund.cash : 0, card: 0 } : refund;
}

export function isPaymentFailed(reason: string | undefined): boolean {
  return reason?.trim().toLowerCase() === messages.voiding.reasons.payment.toLowerCase();
}

/** Reports whether a sale was made for a card, even if it was then paid in cash. */
export function wasCardSale({ payment, corrections }: Pick<SaleView, 'payment' | 'corrections'>): boolean {
  return usesCard(payment) || usesCard(corrections?.[0] && { kind: corrections[0].from });
}
