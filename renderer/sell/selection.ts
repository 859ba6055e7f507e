// Which event is selected on the Sell screen. That follows from the calendar and the clerk's taps. The stock never moves the selection: if
// it left a game that is sold out, or has no reserve here, the next "Adult, Sell" would sell another one.

import { DAY_MS } from '../../shared/constants';
import type { EventState } from '../../shared/domain/events/events';
import { type CalendarEvent, findDefaultEvent, isOnSale } from '../features/stock/stock';

/** After a sale, the selection returns to the default event if that event starts within this period. */
const PRESELECT_WINDOW_MS = DAY_MS;
/** The selection stays on an event that starts this soon after the default event, as at a doubleheader. */
const SAME_DAY_MS = DAY_MS / 2;

export interface Selection {
  readonly event: string;
  readonly category?: string | undefined;
  /** True as long as the calendar has chosen the event, and not the clerk. */
  readonly isPreselected?: boolean;
  /** Set once a line of the event has been removed. The clerk then knows that the cart may have nothing of it. */
  readonly hadLine?: true;
}

/** Whether an event has got a date on another day. */
export function isMoved(before: CalendarEvent | undefined, after: CalendarEvent | undefined): boolean {
  return before?.starts !== after?.starts && !(Math.abs(Date.parse(before?.starts ?? '') - Date.parse(after?.starts ?? '')) < SAME_DAY_MS);
}

/**
 * Returns the selection for the calendar as it is now. A preselected event gives way to an earlier one, of which a kiosk that was off learns
 * late. It does not give way to a later one when it closes, because the clerk must see why it can't be sold.
 * @param events those that the screen lists, by date
 */
export function followCalendar(selection: Selection | null, events: readonly CalendarEvent[], now: number): Selection | null {
  const first = findDefaultEvent(events, now) ?? events[0];
  if (first === undefined) return selection;
  const index = events.findIndex(({ id }) => id === selection?.event);
  const givesWay = index === -1 || (selection?.isPreselected && events.indexOf(first) < index);
  return givesWay ? { event: first.id, isPreselected: true } : selection;
}

/** Returns the selection for the next customer, after a sale or a cleared cart. It does not return to a game of which nothing is left here. */
export function selectForNextCustomer(
  selection: Selection,
  events: readonly (CalendarEvent & Pick<EventState, 'remaining'>)[],
  now: number,
): Selection {
  const [first, selected] = [findDefaultEvent(events, now), events.find(({ id }) => id === selection.event)];
  const [firstStart, start] = [Date.parse(first?.starts ?? ''), Date.parse(selected?.starts ?? '')];
  // An earlier game that has closed stays, so that the later one is not sold in its place.
  const isSameDay =
    selected !== undefined && (isOnSale(selected, now) || start <= firstStart) && Math.abs(start - firstStart) < SAME_DAY_MS;
  const returns =
    first !== undefined && (first === selected || (first.remaining > 0 && firstStart <= now + PRESELECT_WINDOW_MS && !isSameDay));
  return returns ? { event: first.id, isPreselected: true } : { ...selection, category: undefined };
}
