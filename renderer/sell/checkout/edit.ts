import { MAX_LINE_QUANTITY } from '../../../shared/constants';
import { findCategory, getLineQuantity, listShortages, toPrice, withCurrentPrices, withLine } from '../cart';
import { IDLE, toPendingSale } from '../saleState';
import { selectForNextCustomer } from '../selection';
import type { Edit, PriceRef } from './events';
import { type Checkout, type Draft, EMPTY_DRAFT, findHold, findSelected, isEmpty, listEvents, showsCart, toDraft } from './state';

/** Applies a tap or a key to the draft and the selection. */
export function edit(state: Checkout, event: Edit): Checkout {
  const { draft, selection, cleared, question, sale } = state;
  const count = (price: PriceRef) => getLineQuantity(draft.cart, price.event, price.category);
  switch (event.type) {
    case 'select_event':
      return selectEvent(state, event.event);
    case 'select_line':
      return select(state, event.price);
    case 'add_one':
      return setLine(select(state, event.price), event.price, count(event.price) + 1);
    case 'remove_one':
      return setLine(state, event.price, count(event.price) - 1);
    case 'remove_line':
      return setLine(state, event.price, 0);
    case 'set_quantity':
      return findSelected(state).n === 0 ? state : setSelectedLine({ ...state, question: null }, event.n, event.isTyped ?? false);
    case 'key':
      return pressKey(state, event.key);
    case 'burst':
      return { ...state, beforeKeys: { draft, selection, cleared, question } };
    case 'scan':
      return { ...state, ...state.beforeKeys, beforeKeys: null, isTyping: false };
    case 'set_tender':
      return draft.cart.length === 0 ? state : withDraft(state, { ...draft, tender: event.tender });
    case 'set_pick_up': {
      const { pickUp: _, ...rest } = draft;
      return draft.cart.length === 0 ? state : withDraft(state, event.name === null ? rest : { ...rest, pickUp: event.name });
    }
    case 'take_hold':
      return takeHold(state, event.event, event.hold);
    case 'drop_hold':
      return draft.cart.length === 0 ? state : withDraft(state, { ...draft, hold: null });
    case 'clear':
      return forNextCustomer(discardDraft(state));
    case 'bring_back':
      return cleared === null ? state : resumeDraft(state, cleared);
    case 'fetch_waiting': {
      const [first, ...waiting] = state.waiting;
      return first && isEmpty(draft) ? resumeDraft({ ...state, waiting }, first) : state;
    }
    case 'accept_prices':
      return withDraft(state, { ...draft, cart: withCurrentPrices(draft.cart, state.events) });
    case 'edit_order':
      return returnOrder(state);
    case 'dismiss':
      if (sale.kind === 'refused' && isEmpty(draft)) return { ...state, sale: IDLE, cleared: toDraft(sale.pending) };
      return toPendingSale(sale) === null ? { ...state, sale: IDLE } : state;
    case 'open_screen':
      return findSelected(state).event?.open === false && draft.cart.length === 0 ? { ...state, selection: null } : state;
    case 'ask':
      return { ...state, question: { kind: event.kind } };
    case 'ask_undo':
      return sale.kind === 'sold' && isEmpty(draft) ? { ...state, question: { kind: 'undo', sale: sale.sold.sale } } : state;
    case 'close_question':
      return { ...state, question: null, isTyping: false };
  }
}

/** Resets the cart, the payment, the price and the event, so that none of them passes to the next customer. */
export function forNextCustomer(state: Checkout): Checkout {
  const selection = state.selection && selectForNextCustomer(state.selection, listEvents(state), state.now);
  return { ...withDraft(state, EMPTY_DRAFT), selection };
}

/** Puts a refused or cancelled order back into the cart, and selects the line that is short. A cart that has begun is put away. */
export function returnOrder(state: Checkout): Checkout {
  const { sale, draft } = state;
  if (sale.kind !== 'refused' && sale.kind !== 'cancelled') return state;
  const order = toDraft(sale.pending);
  const { cart, hold } = order;
  // A cancellation restores no hold that has expired.
  const isHeld = sale.kind === 'refused' || findHold(state, hold, cart) !== null;
  const next = resumeDraft(state, { ...order, hold: isHeld ? hold : null });
  const short = cart.findLast((line) => listShortages(line, cart, state.events).length > 0);
  return {
    ...(short ? select(next, short) : next),
    sale: sale.kind === 'refused' ? { ...sale, kind: 'returned' } : IDLE,
    waiting: draft.cart.length === 0 ? state.waiting : [...state.waiting, draft],
    beforeKeys: null,
  };
}

/** Goes on with an earlier draft, and selects its last line. */
export function resumeDraft(state: Checkout, draft: Draft): Checkout {
  const line = draft.cart.at(-1);
  return withDraft(line === undefined ? state : select(state, line), draft);
}

function withDraft(state: Checkout, draft: Draft): Checkout {
  return { ...state, draft, isTyping: false, question: null, cleared: isEmpty(draft) ? state.cleared : null };
}

/** Empties the cart without a sale. The last sale's result goes too, or it would reappear as if this cart had been sold. */
function discardDraft(state: Checkout): Checkout {
  const cleared = state.draft.cart.length > 0 ? state.draft : state.cleared;
  return withDraft({ ...state, cleared, sale: showsCart(state) ? IDLE : state.sale }, EMPTY_DRAFT);
}

function select(state: Checkout, { event, category }: PriceRef): Checkout {
  return { ...state, selection: { ...(event === state.selection?.event && state.selection), event, category }, isTyping: false };
}

/** Selects an event, with the price of its last line in the cart, or else with its first price. */
function selectEvent(state: Checkout, event: string): Checkout {
  const category = state.draft.cart.findLast((line) => line.event === event)?.category;
  return { ...state, selection: { event, category }, isTyping: false };
}

/**
 * Sets the quantity of one line, and changes no other. When a line goes, the selection and the hold stay, because the clerk may be about to
 * tap another price of the same event.
 */
function setLine(state: Checkout, price: PriceRef, n: number, isTyped?: boolean): Checkout {
  const { draft, selection } = state;
  const offer = findCategory(price, state.events);
  const old = draft.cart.find(({ event, category }) => event === price.event && category === price.category);
  const line = old ?? (n > 0 && offer && toPrice(price.event, offer));
  if (!line || n > MAX_LINE_QUANTITY) return state;
  const next = { ...draft, cart: withLine(draft.cart, line, n, isTyped) };
  if (isEmpty(next)) return discardDraft(state);
  return withDraft(n === 0 && price.event === selection?.event ? { ...state, selection: { ...selection, hadLine: true } } : state, next);
}

function setSelectedLine(state: Checkout, n: number, isTyped: boolean): Checkout {
  const { event, offer } = findSelected(state);
  return event && offer ? setLine(state, { event: event.id, category: offer.id }, n, isTyped) : state;
}

/** Digits and Backspace set the selected line, the arrow keys only select, and Escape empties the cart. */
function pressKey(state: Checkout, key: string): Checkout {
  const { event, offer, n } = findSelected(state);
  const typed = state.isTyping ? n : 0;
  if (/^\d$/.test(key)) return { ...setSelectedLine(state, typed * 10 + Number(key), true), isTyping: true };
  if (key === 'Backspace') {
    const next = setSelectedLine(state, Math.floor(typed / 10), true);
    // Erasing the only line would reset the payment and the pick-up, and "Card, Backspace, 3" would sell for cash. The next digit
    // replaces the count.
    const { tender, pickUp } = state.draft;
    const losesTender = isEmpty(next.draft) && (pickUp !== undefined || tender.kind !== 'cash' || tender.given !== null);
    return losesTender ? { ...state, isTyping: false } : { ...next, isTyping: true };
  }
  if (key === 'Escape') return edit(state, { type: 'clear' });
  const nextEvent = findAdjacent(listEvents(state), event?.id, { ArrowUp: -1, ArrowDown: 1 }[key]);
  if (nextEvent !== undefined) return selectEvent(state, nextEvent);
  const category = findAdjacent(event?.categories ?? [], offer?.id, { ArrowLeft: -1, ArrowRight: 1 }[key]);
  return event && category ? select(state, { event: event.id, category }) : state;
}

function findAdjacent(list: readonly { readonly id: string }[], current: string | undefined, step: number | undefined) {
  return step === undefined ? undefined : list[list.findIndex(({ id }) => id === current) + step]?.id;
}

/** Begins a cart with a hold's tickets, at its event's first price. A cart that has begun is another customer's, and is set aside. */
function takeHold(state: Checkout, event: string, id: string): Checkout {
  const { draft } = state;
  const [hold, offer] = [findHold(state, id, []), state.events.find((other) => other.id === event)?.categories[0]];
  if (hold === null || offer === undefined || (draft.hold === id && draft.cart.length > 0)) return state;
  const waiting = draft.cart.length > 0 ? [...state.waiting, draft] : state.waiting;
  // The customer of a waiting order has come back. A second cart for the same hold would leave that order behind.
  const earlier = waiting.find((order) => order.hold === id);
  const next = { ...state, waiting: waiting.filter((order) => order !== earlier), beforeKeys: null };
  if (earlier !== undefined) return resumeDraft(next, earlier);
  const price = { event, category: offer.id };
  return setLine(withDraft(select(next, price), { ...EMPTY_DRAFT, hold: id }), price, hold.n);
}
