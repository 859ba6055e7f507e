import type { ConnectionState, KioskView } from '../../shared/api/service';
import { MAX_ITEMS_PER_BUY, MAX_TICKETS_PER_BUY } from '../../shared/constants';
import type { EventState } from '../../shared/domain/events/events';
import { roundToCoins } from '../../shared/domain/money/money';
import { isStoppedByFork } from '../../shared/readiness/remedies';
import { countUnreachableTickets, isOffline, lacksReserve } from '../features/stock/offline';
import { canBeSold, getStockLevel } from '../features/stock/stock';
import { messages } from '../messages';
import {
  type Cart,
  countTickets,
  countTicketsByEvent,
  findCategory,
  findUnderstockedEvent,
  hasChangedPackage,
  hasNewPrice,
  totalPrice,
} from './cart';
import { type Checkout, findHold, findSelected } from './checkout/state';
import { isUnderpaid } from './tender';

export type SellingStatus = ConnectionState | 'offline' | 'removed' | 'faulty';

export function sellingStatus(view: Pick<KioskView, 'role' | 'connection' | 'notSellingCause' | 'reserve'>): SellingStatus {
  if (view.role === 'removed') return view.role;
  if (view.role === 'faulty' || view.notSellingCause?.kind === 'problem') return 'faulty';
  return isOffline(view) ? 'offline' : isStoppedByFork(view) ? 'faulty' : view.connection;
}

/** Why one of the events can't be sold. */
export interface EventObstacle {
  readonly event: EventState;
  readonly reason:
    | 'sold_out'
    | 'closed'
    | 'cancelled'
    | 'postponed'
    /** The kiosk is offline, and its reserve of tickets for the event is used up. */
    | 'none_here'
    /** The kiosk is offline, and has no reserve for the event. */
    | 'no_reserve';
}

export type DisabledReason =
  | EventObstacle['reason']
  | 'selling'
  | 'checking'
  /** The clerk has not yet seen that the last sale was refused. */
  | 'unseen'
  | Exclude<SellingStatus, 'selling' | 'offline'>
  /** The kiosk is offline, and its reserve has fewer tickets than the cart needs. */
  | 'few_here'
  | 'hold_offline'
  | 'pick_up_offline'
  | 'quota_offline'
  | 'package_offline'
  | 'check_offline'
  /** A package can't be sold whole. Its line in the cart says why. */
  | 'package_blocked'
  /** A package has other tickets than when it was put into the cart, and the clerk has to confirm that. */
  | 'package_changed'
  | 'hold_ended'
  /** The cart has no tickets for the event of its hold. */
  | 'hold_unused'
  | 'not_for_sale'
  | 'no_event'
  /** A price has changed, and the clerk has to confirm the new total. */
  | 'new_price'
  | 'no_quantity'
  /** The cart has only tickets for other events than the selected one, which the clerk may have meant to switch to. */
  | 'not_in_cart'
  | 'too_many'
  | 'too_many_lines'
  | 'not_permitted'
  | 'no_shift'
  | 'short_cash';

/** Reports whether a sale is refused only because this kiosk can't reach a majority. */
export function needsOtherKiosks(reason: DisabledReason | null): boolean {
  return reason !== null && ['waiting', 'cut_off', 'no_reserve', 'none_here', 'few_here'].includes(reason);
}

/**
 * Returns the reason why the cart can't be sold, or null if it can be. A cart that exceeds the remaining stock is blocked only while the
 * kiosk is offline. When it is online, its stock count may be stale, so the sale is submitted and is checked when the log applies it.
 */
export function findDisabledReason(state: Checkout): DisabledReason | null {
  const { view, events, sale, selection, draft } = state;
  const { cart, tender } = draft;
  const { session } = view;
  const { event = null } = findSelected(state);
  const hold = findHold(state, draft.hold, cart);
  if (sale.kind === 'refused') return 'unseen';
  if (sale.kind === 'selling' || sale.kind === 'checking') return sale.kind;
  if (sale.kind === 'cancelling') return 'checking';
  const status = sellingStatus(view);
  // Selling stays enabled during a leader election and while the others are slow, because the sale may still succeed.
  const maySucceed = view.notSellingCause?.kind === 'electing' || view.notSellingCause?.kind === 'stalled';
  if (status !== 'selling' && status !== 'offline' && !maySucceed) return status;
  // Until the first clerk is set up, anybody may sell, and no shift is needed.
  if (session.state !== 'set_up') {
    if (session.clerk?.permissions.includes('sell') !== true) return 'not_permitted';
    if (session.shift === null) return 'no_shift';
  }
  if (event === null && cart.length === 0) return 'no_event';
  if (draft.hold !== null && hold === null && cart.length > 0) return 'hold_ended';
  const offline = status === 'offline';
  if (offline && hold !== null) return 'hold_offline';
  if (offline && draft.pickUp !== undefined) return 'pick_up_offline';
  if (offline && cart.some((line) => line.package)) return 'package_offline';
  if (offline && 'reference' in tender && totalPrice(cart) > 0) return 'check_offline';
  const obstacle = findEventObstacle(state);
  if (obstacle !== null) return obstacle.reason;
  if (cart.length === 0) return 'no_quantity';
  if (cart.some((line) => findCategory(line, events) === undefined)) return 'not_for_sale';
  if (offline && cart.some((line) => findCategory(line, events)?.quota !== undefined)) return 'quota_offline';
  if (offline && findUnderstockedEvent(cart, events) !== null) return 'few_here';
  if (cart.some((line) => findCategory(line, events)?.package?.obstacle)) return 'package_blocked';
  if (hasChangedPackage(cart, events)) return 'package_changed';
  if (hasNewPrice(cart, events)) return 'new_price';
  if (countTickets(cart) > MAX_TICKETS_PER_BUY) return 'too_many';
  if (cart.length > MAX_ITEMS_PER_BUY) return 'too_many_lines';
  if (hold !== null && !listCartEvents(state).some(({ holds }) => holds?.some(({ id }) => id === hold.id))) return 'hold_unused';
  if (event !== null && !selection?.hadLine && !cart.some((line) => line.event === event.id)) return 'not_in_cart';
  return isUnderpaid(tender, roundToCoins(totalPrice(cart), view.site.currency)) ? 'short_cash' : null;
}

/** Returns the events in the cart or, if it is empty, the selected one. */
function listCartEvents(state: Checkout): readonly EventState[] {
  const { cart } = state.draft;
  return cart.length === 0
    ? [findSelected(state).event ?? []].flat()
    : state.events.filter(({ id }) => cart.some((line) => line.event === id));
}

export function findEventObstacle(state: Checkout): EventObstacle | null {
  for (const event of listCartEvents(state)) {
    if (event.postponed && !event.cancelled) return { event, reason: 'postponed' };
    const stock = getStockLevel(event);
    if (stock === 'closed') return { event, reason: event.cancelled ? 'cancelled' : stock };
    if (stock === 'sold_out')
      return { event, reason: !isOffline(state.view) ? stock : lacksReserve(state.view, event.id) ? 'no_reserve' : 'none_here' };
  }
  return null;
}

/** Puts the result of `findDisabledReason` into words. A reason that lies in one event names it. */
export function describeDisabledReason(reason: DisabledReason, state: Checkout): string {
  const text = messages.sell.disabled[reason];
  return typeof text === 'string' ? text : text(findEventObstacle(state)!.event.name);
}

/** Returns a warning if the event's stock is low once the reserves of unreachable kiosks are excluded. Otherwise returns null. */
export function findReserveWarning(view: KioskView, event: EventState): string | null {
  return canBeSold(event) && getStockLevel(withoutUnreachableReserves(view, event)) !== 'plenty' ? describeUnreachable(view, event) : null;
}

/** Returns a warning if the cart needs tickets from the reserves of unreachable kiosks, and otherwise null. */
export function findCartWarning(view: KioskView, cart: Cart, events: readonly EventState[]): string | null {
  const counts = countTicketsByEvent(cart);
  const reachableStock = events.filter(({ id }) => counts.has(id)).map((event) => withoutUnreachableReserves(view, event));
  const understockedEvent = findUnderstockedEvent(cart, reachableStock);
  const warning = understockedEvent && describeUnreachable(view, understockedEvent);
  return understockedEvent && warning && `${messages.reserve.available(understockedEvent.remaining)}: ${warning}`;
}

function withoutUnreachableReserves(view: KioskView, event: EventState): EventState {
  return { ...event, remaining: Math.max(0, event.remaining - countUnreachableTickets(view, event.id).n) };
}

function describeUnreachable(view: KioskView, event: EventState): string | null {
  const { n, kiosks } = countUnreachableTickets(view, event.id);
  return n === 0 ? null : messages.reserve[kiosks.length === 1 ? 'atKiosk' : 'atKiosks'](n, kiosks.join(', '));
}
