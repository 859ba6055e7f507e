import type { EventState } from '../../shared/api/responses';
import type { Connection, KioskView } from '../../shared/api/service';
import type { SessionView } from '../../shared/api/session';
import type { Hold } from '../../shared/commands/fields';
import { MAX_ITEMS_PER_BUY, MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { inCoins } from '../../shared/domain/money';
import { isOffline } from '../features/offline';
import { stockLevel } from '../features/stock';
import { type Cart, countTickets, findPrice, findShortage, hasNewPrice, totalPrice } from './cart';
import type { SaleState } from './sale';
import { isShort, type Tender } from './tender';

/** Whether this kiosk can sell, in one word. */
export type Standing = Connection | 'alone' | 'removed' | 'faulty';

export function sellingStatus(view: Pick<KioskView, 'role' | 'connection' | 'reserve'>): Standing {
  if (view.role === 'removed' || view.role === 'faulty') return view.role;
  return isOffline(view) ? 'alone' : view.connection;
}

/** Why Sell is disabled. */
export type Obstacle =
  | 'selling'
  | 'checking'
  /** The clerk has not seen yet that the last sale was refused. */
  | 'unseen'
  | Exclude<Standing, 'selling' | 'alone'>
  /** The reserve can't sell this. */
  | 'none_here'
  | 'few_here'
  | 'hold_alone'
  | 'quota_alone'
  | 'hold_ended'
  | 'sold_out'
  | 'closed'
  | 'not_for_sale'
  | 'no_event'
  /** The clerk has to confirm it. */
  | 'new_price'
  | 'no_quantity'
  | 'too_many'
  | 'too_many_lines'
  | 'not_permitted'
  | 'no_shift'
  | 'short_cash';

export interface SellSituation {
  readonly view: Pick<KioskView, 'role' | 'connection' | 'why' | 'reserve'>;
  readonly events: readonly EventState[];
  /** The selected event; null if there is nothing to sell. */
  readonly event: EventState | null;
  readonly cart: Cart;
  readonly hold: Hold | null;
  readonly holdEnded?: boolean;
  readonly sale: SaleState;
  readonly session: Pick<SessionView, 'state' | 'clerk' | 'shift'>;
  readonly tender: Tender;
  readonly currency: string;
}

/**
 * Why the cart can't be sold; null if it can. Too few tickets left is not a reason: this kiosk's count may be old, and the log decides.
 * Only a kiosk that sells alone knows its count.
 */
export function obstacleTo({
  view,
  events,
  event,
  cart,
  hold,
  holdEnded,
  sale,
  session,
  tender,
  currency,
}: SellSituation): Obstacle | null {
  if (sale.kind === 'selling' || sale.kind === 'checking') return sale.kind;
  if (sale.kind === 'cancelling') return 'checking';
  const standing = sellingStatus(view);
  // A sale waits for the next leader.
  if (standing !== 'selling' && standing !== 'alone' && view.why?.kind !== 'electing') return standing;
  // Before there are clerks, anybody may sell and needs no shift.
  if (session.state !== 'set_up') {
    if (session.clerk?.permissions.includes('sell') !== true) return 'not_permitted';
    if (session.shift === null) return 'no_shift';
  }
  if (event === null && cart.length === 0) return 'no_event';
  if (holdEnded) return 'hold_ended';
  const offline = standing === 'alone';
  if (offline && hold !== null) return 'hold_alone';
  const wanted = cart.length === 0 && event !== null ? [event] : events.filter(({ id }) => cart.some((line) => line.event === id));
  for (const other of wanted) {
    const stock = stockLevel(other);
    if (offline && stock === 'sold_out') return 'none_here';
    if (stock === 'sold_out' || stock === 'closed') return stock;
  }
  if (cart.length === 0) return 'no_quantity';
  if (cart.some((line) => findPrice(line, events) === null)) return 'not_for_sale';
  if (offline && cart.some((line) => hasQuota(line, events))) return 'quota_alone';
  if (offline && findShortage(cart, events) !== null) return 'few_here';
  if (hasNewPrice(cart, events)) return 'new_price';
  if (countTickets(cart) > MAX_TICKETS_PER_BUY) return 'too_many';
  if (cart.length > MAX_ITEMS_PER_BUY) return 'too_many_lines';
  return isShort(tender, inCoins(totalPrice(cart), currency)) ? 'short_cash' : null;
}

function hasQuota({ event, category }: Cart[number], events: readonly EventState[]): boolean {
  return events.find(({ id }) => id === event)?.categories.find(({ id }) => id === category)?.quota !== undefined;
}
