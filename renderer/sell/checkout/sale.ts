// A sale, from the tap on Sell to its result.

import { findCashTaken, isAsked } from '../../../shared/api/actions';
import type { PendingSale } from '../../../shared/api/checkout';
import type { Response } from '../../../shared/api/responses';
import type { SaleView } from '../../../shared/api/service';
import { findCashPart } from '../../../shared/domain/money/paymentKinds';
import { usesCard } from '../../../shared/domain/money/takings';
import { invariant } from '../../../shared/invariant';
import { isOffline } from '../../features/stock/offline';
import { findCategory, markTyped, totalPrice } from '../cart';
import { type CompletedSale, IDLE, isPending, stateAfterSaleUpdate, toSold } from '../saleState';
import { findDisabledReason } from '../sellCheck';
import { toPayment } from '../tender';
import { forNextCustomer, returnOrder } from './edit';
import type { Effect, Outcome } from './events';
import { type Checkout, findHold, isEmpty, type Step } from './state';

/** *Sell*. It may ask three things first, in this order: a typed quantity, more than is held, and the guest of comps. */
export function sell(state: Checkout, id: string): Step {
  if (state.question !== null || findDisabledReason(state) !== null) return [state];
  const { cart, hold, tender, pickUp } = state.draft;
  const [items, expects] = [cart.map((line) => markTyped(line, false)), totalPrice(cart)];
  const pending = { id, order: { items, payment: toPayment(tender, expects), expects, ...(hold && { hold }), ...(pickUp && { pickUp }) } };
  return cart.some((line) => line.isTyped) ? [{ ...state, question: { kind: 'typed', pending } }] : checkHold(state, pending);
}

/** Submits an order, unless it has more than its hold. */
export function checkHold(state: Checkout, pending: PendingSale): Step {
  const hold = findHold(state, state.draft.hold, state.draft.cart);
  return hold !== null && hold.inCart > hold.n ? [{ ...state, question: { kind: 'over_hold', pending } }] : submit(state, pending);
}

/** Sends an order, unless its comps still lack their guest. The cart is emptied in the same step, so a second tap sells nothing. */
export function submit(state: Checkout, pending: PendingSale): Step {
  invariant(!isPending(state.sale), 'a clerk has one pending sale at most');
  const { items, guest } = pending.order;
  if (guest === undefined && items.some((line) => findCategory(line, state.events)?.comp))
    return [{ ...state, question: { kind: 'guest', pending } }];
  // A result that a colleague has seen is no longer the last sale.
  const absent = state.absent.map((other) => ('sold' in other.sale ? { ...other, sale: IDLE } : other));
  return [
    { ...forNextCustomer(state), absent, beforeKeys: null, sale: { kind: 'selling', pending } },
    { type: 'send', pending },
  ];
}

/**
 * Handles *Cancel the sale* for a card sale, and shows how much cash to give back unless the sale's result will say so. A colleague's sale
 * has no result, and a cart hides it.
 */
export function cancelCard(old: Checkout, id: string): Step {
  const [state, cash] = [{ ...old, cancelledCard: id }, findCashOfCard(old, id)];
  const getsResult = old.sale.kind === 'idle' && old.sale.unpaid?.id === id && isEmpty(old.draft);
  return cash === 0 || getsResult ? [state] : [state, { type: 'show_cancelled', cash }];
}

function findCashOfCard({ actions }: Checkout, id: string | null): number {
  const response = actions.find(({ command }) => command.requestId === id)?.response;
  return response?.ok && response.op === 'buy' ? findCashPart(response.payment) : 0;
}

/** Applies an outcome of the clerk who is selling. `isLate` means that it has waited for them. */
export function applyOutcome(state: Checkout, outcome: Outcome, isLate: boolean): Step {
  const { sale } = state;
  switch (outcome.type) {
    case 'response':
      return applyResponse(state, outcome.id, outcome.response, isLate);
    case 'card_paid': {
      const [next, ...effects] = complete(state, outcome.sold, isLate);
      // A late card sale must not hide the next customer's sale, or its refusal.
      return [isPending(sale) || sale.kind === 'refused' ? state : next, ...effects];
    }
    case 'card_cancelled':
      return [
        sale.kind === 'idle' && sale.unpaid?.id === outcome.id ? { ...state, sale: { kind: 'cancelled', pending: sale.unpaid } } : state,
      ];
    case 'print_started':
      return [sale.kind === 'sold' && sale.sold.sale === outcome.sale ? { ...state, sale: { ...sale, isPrintStarting: false } } : state];
  }
}

function applyResponse(state: Checkout, id: string, response: Response, isLate: boolean): Step {
  const { sale } = state;
  if (!isPending(sale) || sale.pending.id !== id) return [state];
  const { pending } = sale;
  const acknowledge: Effect = { type: 'acknowledge', id, wasDelayed: sale.kind !== 'selling' && !isLate };
  const hasWaited = isLate || sale.isResumed || sale.kind !== 'selling';
  if (response.ok) {
    invariant(response.op === 'buy', `the response to a buy is that of a ${response.op}`);
    // The outbox keeps a card sale as its question, and the screen shows the sale once it is paid.
    if (usesCard(response.payment)) return [{ ...state, sale: { kind: 'idle', unpaid: pending } }];
    return [...complete(state, response, hasWaited), acknowledge];
  }
  if (response.needs !== undefined && sale.unapproved === undefined) return [{ ...state, sale: { ...sale, unapproved: response } }];
  if (response.reason === 'cancelled') return [{ ...state, sale: { kind: 'cancelled', pending } }, acknowledge];
  const refused: Checkout = { ...state, sale: { kind: 'refused', refusal: response, pending } };
  return [
    // After a wait the customer may have left, and the next one must not get their order.
    hasWaited || !isEmpty(state.draft) ? refused : returnOrder(refused),
    { type: 'sound', sound: 'refused' },
    { type: 'show_refusal', refusal: response },
    acknowledge,
  ];
}

/** The only place that prints. A sale that is kept for pick-up is printed when it is handed over. */
function complete(state: Checkout, sold: CompletedSale, isLate: boolean): Step {
  const prints = sold.pickUp === undefined;
  return [
    { ...state, sale: toSold(sold, prints) },
    ...(prints ? [{ type: 'print', sale: sold.sale, isLate } as const] : []),
    { type: 'sound', sound: 'good' },
    ...(sold.payment.change > 0 ? [{ type: 'show_change', sold } as const] : []),
  ];
}

/** Follows the last sale in the log. Cash that was taken instead of a card counts before the log has it. */
export function followSale(state: Checkout, logged: SaleView): Checkout {
  const payment = findCashTaken(state.actions, logged.sale)?.card?.payment ?? logged.payment;
  const sale = stateAfterSaleUpdate(state.sale, { ...logged, payment });
  return sale === state.sale ? state : { ...state, sale };
}

/** Follows the outbox, which knows whether the pending sale is delayed, and which card sales are unpaid. */
export function followActions(old: Checkout): Step {
  const { sale, actions, view, cancelledCard } = old;
  const find = (id: string | null) => actions.find(({ command }) => command.requestId === id);
  const asked = actions.filter(isAsked).map(({ command }) => command.requestId);
  // A sale that goes through late must not take the place of the one whose customer is at the terminal.
  const state = { ...old, askedCard: asked.find((id) => id === old.askedCard) ?? asked.at(-1) ?? null };
  // A cancellation can't be confirmed without the network. The clerk goes on, and Messages gets the outcome.
  if (find(cancelledCard)?.state === 'cancelling' && view.connection !== 'selling')
    return [
      { ...state, cancelledCard: null, sale: sale.kind === 'idle' && sale.unpaid ? IDLE : sale },
      { type: 'show_cancelled', waiting: 'card', cash: findCashOfCard(state, cancelledCard) },
    ];
  if (!isPending(sale)) return [state];
  const kind = find(sale.pending.id)?.state;
  if (kind === 'cancelling' && isOffline(view))
    return [
      { ...state, sale: IDLE },
      { type: 'show_cancelled', waiting: 'pending', cash: findCashPart(sale.pending.order.payment) },
    ];
  return [kind === 'checking' || kind === 'cancelling' ? { ...state, sale: { ...sale, kind } } : state];
}
