import { HOUR_MS } from '../constants';
import type { DayRange } from './day';

// The page loads this file at start-up, so it must not import schemas.

const DEFAULT_DURATION_MS = 3 * HOUR_MS;
/** The duration of an all-day event. It is 25 hours, so that it also covers the day on which the clocks go back. */
const ALL_DAY_MS = 25 * HOUR_MS;
const DOORS_OPEN_BEFORE_MS = HOUR_MS;

/** When an event takes place and when its sales end. All times are ISO 8601 with offset. */
export interface EventTimes {
  readonly starts?: string | undefined;
  /** Set if the start time is not known yet. `starts` is then midnight on the event's day, and must be displayed as a date only. */
  readonly allDay?: true | undefined;
  /** When the event ends. The default is three hours after the start, or the end of the day for an all-day event. */
  readonly ends?: string | undefined;
  /** When ticket sales end. The default is the end of the event. */
  readonly salesEnd?: string | undefined;
}

/** The phase of an event. `upcoming` means that tickets are not on sale and the doors have not opened yet. */
export type EventPhase = 'upcoming' | 'on_sale' | 'doors_open' | 'started' | 'over' | 'cancelled';

/** Converts an ISO 8601 time to ms since 1970. This alias exists for modules in which the linter forbids the `Date` global. */
export const parseTime = Date.parse;

/** Returns when an event ends, in ms since 1970, or null if it has no date. */
function getEndTime({ starts, ends, allDay }: EventTimes): number | null {
  if (ends !== undefined) return Date.parse(ends);
  return starts === undefined ? null : Date.parse(starts) + (allDay ? ALL_DAY_MS : DEFAULT_DURATION_MS);
}

/** Returns when an event's sales end automatically, in ms since 1970, or null if they never do. */
export function getSalesEndTime(event: EventTimes): number | null {
  return event.salesEnd === undefined ? getEndTime(event) : Date.parse(event.salesEnd);
}

/** Returns when an event's doors open, in ms since 1970, or null if it has no start time. */
function getDoorsOpenTime({ starts, allDay }: EventTimes): number | null {
  return starts === undefined ? null : Date.parse(starts) - (allDay ? 0 : DOORS_OPEN_BEFORE_MS);
}

/** Reports whether an event is over at `now`, which is in ms since 1970. */
export function isOver(event: EventTimes, now: number): boolean {
  const end = getEndTime(event);
  return end !== null && now >= end;
}

/** Returns the phase of an event at `now`, which is in ms since 1970. */
export function getEventPhase(event: EventTimes & { readonly open: boolean; readonly cancelled?: boolean }, now: number): EventPhase {
  const doorsOpenAt = (event.allDay ? null : getDoorsOpenTime(event)) ?? Number.POSITIVE_INFINITY;
  if (event.cancelled) return 'cancelled';
  if (isOver(event, now)) return 'over';
  if (now >= doorsOpenAt + DOORS_OPEN_BEFORE_MS) return 'started';
  if (now >= doorsOpenAt) return 'doors_open';
  return event.open ? 'on_sale' : 'upcoming';
}

/** Sorts events for display: upcoming events by date, then undated events, then past events, latest first. `now` is in ms since 1970. */
export function sortByDate<E extends EventTimes>(events: readonly E[], now: number): readonly E[] {
  const rank = (event: E) => (isOver(event, now) ? 2 : event.starts === undefined ? 1 : 0);
  const parseStart = ({ starts, ends }: E) => Date.parse(starts ?? ends ?? '1970-01-01T00:00:00Z');
  return [...events].sort((a, b) => rank(a) - rank(b) || (rank(a) === 2 ? parseStart(b) - parseStart(a) : parseStart(a) - parseStart(b)));
}

/** Which tickets a gate accepts: those for one event (given by its id), or those for any event on a given day. */
export type GateScope = string | DayRange;

/** Reports whether a gate accepts tickets for an event. `now` is in ms since 1970. */
export function gateAcceptsEvent(gate: GateScope, event: EventTimes & { readonly id: string }, now: number): boolean {
  return typeof gate === 'string' ? gate === event.id : isOnDay(event, gate, now);
}

/**
 * Reports whether an event takes place on the given day. `now` is in ms since 1970. These events count too:
 * - an event on the next day whose doors open before midnight
 * - an event that began on an earlier day and is still running
 * - an event without a start time, until it ends
 */
export function isOnDay(event: EventTimes, { from, to }: DayRange, now: number): boolean {
  const doorsOpenAt = getDoorsOpenTime(event);
  if (doorsOpenAt === null) return !isOver(event, now);
  return doorsOpenAt < to && (Date.parse(event.starts!) >= from || !isOver(event, now));
}
