import type { KioskView } from '../../../shared/api/service';
import { isOnSale, listCurrentEvents } from '../../../shared/domain/events/currentEvents';
import type { EventState } from '../../../shared/domain/events/events';
import { mayBeSellingOffline } from '../../../shared/readiness/members';
import { getSiteTime } from '../../api/clock';

type View = Pick<KioskView, 'reserve' | 'connection' | 'events'>;

/**
 * Whether this kiosk is cut off and sells from its reserve. A kiosk that is still starting has no links yet, but does not count as offline.
 */
export function isOffline({ reserve, connection }: Omit<View, 'events'>): boolean {
  return reserve?.alone === true && connection !== 'starting';
}

/**
 * Returns the events, with their stock limited to what this kiosk can sell. While the kiosk is offline, only its reserve counts as stock,
 * and an event is treated as closed if its sales have ended by `now`.
 */
export function getEventsWithLocalStock(view: View, now = getSiteTime()): readonly EventState[] {
  if (!isOffline(view)) return view.events;
  return view.events.map((event) => {
    const remaining = view.reserve?.left.find((stock) => stock.event === event.id)?.n ?? 0;
    return { ...event, remaining, capacity: Math.max(remaining, event.keep ?? 0), open: isOnSale(event, now) };
  });
}

/** Whether this kiosk is offline and has no reserve for an event. Other kiosks may still have tickets for that event. */
export function lacksReserve(view: Omit<View, 'events'>, event: string): boolean {
  return isOffline(view) && !view.reserve?.left.some((stock) => stock.event === event);
}

/** Returns how many tickets this kiosk can sell, summed over all events. */
export function countLocalStock(view: View): number {
  return getEventsWithLocalStock(view).reduce((sum, { open, remaining }) => sum + (open ? remaining : 0), 0);
}

/** Returns how many tickets this kiosk can sell for today's events or, on a day without one, for the next event on sale. */
export function countStockForToday(view: View & Pick<KioskView, 'site'>, now = getSiteTime()): number {
  const counted = listCurrentEvents(getEventsWithLocalStock(view, now), now, view.site.timeZone);
  return counted.reduce((sum, { open, remaining }) => sum + (open ? remaining : 0), 0);
}

/** Whether the given kiosk might be offline and selling from its reserve, as far as this kiosk can tell. */
export function mightBeOffline(view: KioskView, kiosk: number): boolean {
  return kiosk === view.kiosk.id ? isOffline(view) : mayBeSellingOffline(view, kiosk);
}

/** Whether a warning is about a ticket, or a code of a guest list, that an offline gate admitted in error. */
export function isGateConflict({ code }: KioskView['warnings'][number]): boolean {
  return code.startsWith('note_admitted_') || code.startsWith('note_guest_');
}

/** Counts an event's unsold tickets that are in lost reserves or in the reserves of unreachable kiosks. Also returns those kiosks' ids. */
export function countUnreachableTickets(view: KioskView, event: string): { readonly n: number; readonly kiosks: readonly number[] } {
  const holders = (view.connection === 'selling' && !isOffline(view) ? view.reserves : [])
    .filter(({ state, kiosk }) => state === 'lost' || (state === 'open' && mightBeOffline(view, kiosk)))
    .flatMap(({ kiosk, items }) => items.find((item) => item.event === event)?.tickets.map(() => kiosk) ?? []);
  return { n: holders.length, kiosks: [...new Set(holders)] };
}
