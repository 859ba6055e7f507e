import type { ActionView } from '../../../shared/api/actions';
import type { PendingSale } from '../../../shared/api/checkout';
import type { CommandView } from '../../../shared/api/log';
import type { KioskView } from '../../../shared/api/service';
import type { BuyResponse } from '../../../shared/commands/sales/buy.format';
import type { DayRange } from '../../../shared/domain/day';
import type { EventState } from '../../../shared/domain/events/events';
import type { EventWithOffers } from '../../features/stock/packages';
import { type Cart, countTicketsByEvent, getLineQuantity } from '../cart';
import { type SaleState, toPendingSale } from '../saleState';
import type { Selection } from '../selection';
import { EXACT_CASH, type Tender, toTender } from '../tender';
import type { Effect, Outcome } from './events';

/** What belongs to the customer at the counter. Nothing else passes from one clerk to the next. */
export interface Draft {
  readonly cart: Cart;
  /** The id of the hold that the customer collects. It stays until the cart is sold or cleared, or the clerk drops it. */
  readonly hold: string | null;
  readonly tender: Tender;
  /** The name under which the sale is to be kept for pick-up. */
  readonly pickUp?: string | undefined;
}

export const EMPTY_DRAFT: Draft = { cart: [], hold: null, tender: EXACT_CASH };

/** What belongs to a clerk. */
export interface ClerkState {
  readonly selection: Selection | null;
  /** Whether the next digit is appended. Tapping 4 and then typing 2 gives 2, not 42. */
  readonly isTyping: boolean;
  /** The draft that was cleared, until there is another one. */
  readonly cleared: Draft | null;
  /** What to return to if the latest keys turn out to be a scanner's. */
  readonly beforeKeys: Pick<Checkout, 'draft' | 'selection' | 'cleared' | 'question'> | null;
  /** The open dialog. Any change of the draft closes it. */
  readonly question:
    | { readonly kind: 'quantity' | 'cash' | 'reference' | 'pick_up' }
    | { readonly kind: 'undo'; readonly sale: string }
    | { readonly kind: 'typed' | 'over_hold' | 'guest'; readonly pending: PendingSale }
    | null;
  readonly sale: SaleState;
  /** The delayed actions and unpaid card sales, which the main process owns. */
  readonly actions: readonly ActionView[];
  /** The request id of the card sale that the screen asks about. */
  readonly askedCard: string | null;
  /** The request id of the card sale that this clerk has cancelled last. */
  readonly cancelledCard: string | null;
}

/** The checkout as a clerk has left it, and what has waited for them since. */
export interface AbsentClerk extends Checkout {
  readonly outcomes: readonly Outcome[];
}

export interface Checkout extends ClerkState {
  readonly view: KioskView;
  /** The site's time, in ms since 1970. */
  readonly now: number;
  readonly today: DayRange;
  /** All events, with their packages and the stock that this cart may use, which includes its hold. */
  readonly events: readonly EventWithOffers[];
  /** The events that are not over, by date, with the stock that anybody may buy here. */
  readonly calendar: readonly EventState[];
  /** False until the main process has said what it has kept from before a reload. */
  readonly isRestored: boolean;
  readonly draft: Draft;
  /** The drafts that have made way for a refused order or a hold. Each is offered, to every clerk, until somebody fetches it. */
  readonly waiting: readonly Draft[];
  /** The id of the clerk who is selling, or null if nobody is signed in who may. */
  readonly clerk: string | null;
  readonly absent: readonly AbsentClerk[];
}

/** The next state, followed by the effects to execute, in order. */
export type Step = readonly [Checkout, ...Effect[]];

/** Returns the events on screen. One that closes while it is in use stays, so that the clerk sees why, and sells no other in its place. */
export function listEvents({ calendar, selection, draft }: Checkout): readonly EventState[] {
  return calendar.filter(({ id, open }) => open || id === selection?.event || draft.cart.some((line) => line.event === id));
}

/** Returns the selected event and price, and how many of them are in the cart. */
export function findSelected({ events, calendar, selection, draft }: Checkout) {
  const isSelected = ({ id }: EventState) => id === selection?.event;
  const event = calendar.some(isSelected) ? events.find(isSelected) : undefined;
  const offer = event?.categories.find(({ id }) => id === selection?.category) ?? event?.categories[0];
  return { event, offer, n: event && offer ? getLineQuantity(draft.cart, event.id, offer.id) : 0 };
}

/** Returns a hold, with the number of its event's tickets in `cart`, or null if it has expired or been sold or released. */
export function findHold({ view }: Checkout, id: string | null | undefined, cart: Cart) {
  for (const event of id ? view.events : []) {
    const hold = event.holds?.find((other) => other.id === id);
    if (hold !== undefined) return { ...hold, inCart: countTicketsByEvent(cart).get(event.id) ?? 0 };
  }
  return null;
}

/** A sale that is made, and whose customer is at the card terminal. */
export type CardSale = Required<Omit<ActionView, 'answerRefusal'>> &
  ActionView & { readonly command: CommandView<'buy'>; readonly response: BuyResponse };

/** Returns the card sale to ask about. The outbox keeps it, whoever has made it and whenever. */
export function findAskedCard({ actions, askedCard, clerk }: Checkout): CardSale | undefined {
  return actions.find((action): action is CardSale => clerk !== null && action.command.requestId === askedCard);
}

export function toDraft({ order }: PendingSale): Draft {
  return { cart: order.items, hold: order.hold ?? null, tender: toTender(order.payment), ...(order.pickUp && { pickUp: order.pickUp }) };
}

export function isEmpty({ cart, hold }: Draft): boolean {
  return cart.length === 0 && hold === null;
}

/** Whether the screen shows the cart. Otherwise it shows the last sale. */
export function showsCart({ draft, sale }: Checkout): boolean {
  return !isEmpty(draft) && toPendingSale(sale) === null && sale.kind !== 'refused';
}
