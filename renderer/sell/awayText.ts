import type { EventState } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import { ticketsAway } from '../features/offline';
import { canBeSold, stockLevel } from '../features/stock';
import { messages } from '../messages';
import { type Cart, findShortage } from './cart';

/** Says which of an event's last tickets are at kiosks that are cut off; null while there are plenty of others. */
export function awayOnTile(view: KioskView, event: EventState): string | null {
  return canBeSold(event) && stockLevel(withinReach(view, event)) !== 'plenty' ? awayText(view, event) : null;
}

/** The warning for a cart that needs such tickets; null for any other. */
export function awayInCart(view: KioskView, cart: Cart, events: readonly EventState[]): string | null {
  const reachable = events.map((event) => withinReach(view, event));
  const short = findShortage(cart, reachable);
  const away = short && awayText(view, short);
  return short && away && `${messages.reserve.available(short.remaining)}: ${away}`;
}

function withinReach(view: KioskView, event: EventState): EventState {
  return { ...event, remaining: Math.max(0, event.remaining - ticketsAway(view, event.id).n) };
}

function awayText(view: KioskView, event: EventState): string | null {
  const { n, kiosks } = ticketsAway(view, event.id);
  return n === 0 ? null : messages.reserve[kiosks.length === 1 ? 'atKiosk' : 'atKiosks'](n, kiosks.join(', '));
}
