import { DAY_MS, HOUR_MS } from '../../constants';
import { type DayRange, toDateInput } from '../day';
import { toLooseNameKey } from '../names';

// The page loads this file at start-up, so it must not import schemas.

const DEFAULT_DURATION_MS = 3 * HOUR_MS;
/** The duration of an all-day event. It is 25 hours, so that it also covers the day on which the clocks go back. */
const ALL_DAY_MS = 25 * HOUR_MS;
const DOORS_OPEN_BEFORE_MS = HOUR_MS;
/** How long before its start a gate admits for an event, even if another event comes first. */
const EARLY_ENTRY_MS = 2 * HOUR_MS;
/** How long after its scheduled end a gate still admits for an event, because it may have started late or run long. */
const OVERRUN_MS = HOUR_MS;
/** How long a gate stays set to an event whose own end says nothing about this evening. */
const GATE_CHOICE_MS = 12 * HOUR_MS;

/** When an event takes place and when its sales end. All times are ISO 8601 with offset. */
export interface EventTimes {
  readonly starts?: string | undefined;
  /** Set if the start time is not known yet. `starts` is then midnight on the event's day, and must be displayed as a date only. */
  readonly allDay?: true | undefined;
  /** When the event ends. The default is three hours after the start, or the end of the day for an all-day event. */
  readonly ends?: string | undefined;
  /** When ticket sales end. The default is the end of the event. */
  readonly salesEnd?: string | undefined;
  /** Set while the event waits for a new date. Its times are then the old ones. */
  readonly postponed?: true | undefined;
}

/** The phase of an event. `upcoming` means that tickets are not on sale and the doors have not opened yet. */
export type EventPhase = 'upcoming' | 'on_sale' | 'doors_open' | 'started' | 'over' | 'postponed' | 'cancelled';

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

/** Reports whether an event is over at `now`, which is in ms since 1970. A postponed event is still to come. */
export function isOver(event: EventTimes, now: number): boolean {
  const end = getEndTime(event);
  return !event.postponed && end !== null && now >= end;
}

/**
 * Moves a time along with an event that gets a new start. It keeps its distance from the start, and takes its UTC offset. If the event
 * gains or loses its time of day, that distance means nothing, so the result is null.
 */
export function moveTime(time: string | undefined, event: EventTimes, starts: string, allDay: true | undefined): string | null {
  if (time === undefined || event.starts === undefined) return time ?? null;
  const offset = starts.endsWith('Z') ? 'Z' : starts.slice(-6);
  const offsetMs = -Date.parse(`1970-01-01T00:00:00${offset}`);
  const local = new Date(Date.parse(time) + Date.parse(starts) - Date.parse(event.starts) + offsetMs).toISOString();
  // No schema accepts a year that has more than four digits or a sign.
  return event.allDay === allDay && /^\d/.test(local) ? local.replace(/(\.000)?Z$/, offset) : null;
}

/** Returns the end and the end of sales of an event that gets a new start. Null stands for their defaults. */
export function moveTimes(event: EventTimes, starts: string, allDay: true | undefined): Record<'ends' | 'salesEnd', string | null> {
  return { ends: moveTime(event.ends, event, starts, allDay), salesEnd: moveTime(event.salesEnd, event, starts, allDay) };
}

/** Returns the phase of an event at `now`, which is in ms since 1970. */
export function getEventPhase(event: EventTimes & { readonly open: boolean; readonly cancelled?: boolean }, now: number): EventPhase {
  const doorsOpenAt = (event.allDay ? null : getDoorsOpenTime(event)) ?? Number.POSITIVE_INFINITY;
  if (event.cancelled) return 'cancelled';
  if (event.postponed) return 'postponed';
  if (isOver(event, now)) return 'over';
  if (now >= doorsOpenAt + DOORS_OPEN_BEFORE_MS) return 'started';
  if (now >= doorsOpenAt) return 'doors_open';
  return event.open ? 'on_sale' : 'upcoming';
}

/** Reports whether an event is over at `now`, in ms since 1970, and was not called off. Its refunds then need a manager. */
export function hasTakenPlace(event: EventTimes & { readonly cancelled?: boolean | undefined }, now: number): boolean {
  return !event.cancelled && isOver(event, now);
}

/** Reports whether an event's doors have opened and it is still on. One without a time is open all its day, and one without a date never. */
export function hasOpenDoors(event: Parameters<typeof getEventPhase>[0], now: number): boolean {
  const isStillOn = !event.cancelled && !event.postponed && !isOver(event, now);
  return isStillOn && now >= (getDoorsOpenTime(event) ?? Number.POSITIVE_INFINITY);
}

/**
 * Sorts events for display: upcoming events by date, then undated and postponed events, then past events, latest first. `now` is in ms
 * since 1970.
 */
export function sortByDate<E extends EventTimes>(events: readonly E[], now: number): readonly E[] {
  // A postponed event keeps its place until it would have ended, because that is where people look for it.
  const lacksDate = (event: E) => event.starts === undefined || (event.postponed && now >= (getEndTime(event) ?? 0));
  const rank = (event: E) => (isOver(event, now) ? 2 : lacksDate(event) ? 1 : 0);
  const parseStart = ({ starts, ends }: E) => Date.parse(starts ?? ends ?? '1970-01-01T00:00:00Z');
  return events
    .map((event) => ({ event, rank: rank(event), start: parseStart(event) }))
    .sort((a, b) => a.rank - b.rank || (a.rank === 2 ? b.start - a.start : a.start - b.start))
    .map(({ event }) => event);
}

/** Which tickets a gate accepts: those for one event (given by its id), or those for whatever is on during a given day. */
export type GateScope = string | DayRange;

/**
 * Returns when a gate that was set to an event at `chosenAt` follows the clock again. Both are in ms since 1970. The choice ends with the
 * event. If that has no date, was over, or is more than a day away, it lasts for one evening.
 */
export function getGateChoiceEnd(event: EventTimes, chosenAt: number): number {
  const isNear = event.starts !== undefined && Date.parse(event.starts) < chosenAt + DAY_MS && !isOver(event, chosenAt);
  return isNear ? getEndTime(event)! + OVERRUN_MS : chosenAt + GATE_CHOICE_MS;
}

/**
 * Reports whether a gate accepts tickets for an event. A gate that was not set to one event accepts those of the day, except while it is
 * another event's turn. `now` is in ms since 1970.
 * @param schedule all events that are neither cancelled nor postponed
 */
export function gateAcceptsEvent(
  gate: GateScope,
  event: EventTimes & { readonly id: string },
  schedule: readonly EventTimes[],
  now: number,
): boolean {
  if (typeof gate === 'string') return gate === event.id;
  return isOnDay(event, gate, now) && !isOtherEventsTurn(event, schedule, now);
}

/**
 * Reports whether an event is hours away while another comes first, or is long over while another is on. An event without a start time
 * neither waits for its turn nor makes others wait.
 */
function isOtherEventsTurn(event: EventTimes, schedule: readonly EventTimes[], now: number): boolean {
  const getStart = ({ starts, allDay }: EventTimes) => (starts === undefined || allDay ? null : Date.parse(starts));
  const isAnyStartingBefore = (time: number) => schedule.some((other) => (getStart(other) ?? time) < time && !isOver(other, now));
  const start = getStart(event);
  if (start === null) return false;
  if (now < start - EARLY_ENTRY_MS) return isAnyStartingBefore(start);
  return isOver(event, now - OVERRUN_MS) && isAnyStartingBefore(now + DOORS_OPEN_BEFORE_MS);
}

/**
 * Reports whether an event takes place on the given day. `now` is in ms since 1970. These events count too:
 * - an event on the next day whose doors open before midnight
 * - an event that began on an earlier day and may still be running
 * - an event without a start time, until it ends
 */
export function isOnDay(event: EventTimes, { from, to }: DayRange, now: number): boolean {
  const doorsOpenAt = getDoorsOpenTime(event);
  if (doorsOpenAt === null) return !isOver(event, now);
  return doorsOpenAt < to && (Date.parse(event.starts!) >= from || !isOver(event, now - OVERRUN_MS));
}

type Game = Pick<EventTimes, 'starts' | 'allDay'> & { readonly name: string };

/** Reports whether two games have one name and one day, or both no day, and no times to tell them apart. */
export function mayBeSameGame(a: Game, b: Game, timeZone: string): boolean {
  const hasTime = ({ starts, allDay }: Game) => starts !== undefined && !allDay;
  const getDay = ({ starts }: Game) => starts && toDateInput(Date.parse(starts), timeZone);
  return !(hasTime(a) && hasTime(b)) && toLooseNameKey(a.name) === toLooseNameKey(b.name) && getDay(a) === getDay(b);
}

/** Reports whether two games have one name and one start. Games without a time are never the same, because they may be a doubleheader. */
export function isSameGame(a: Game, b: Game): boolean {
  const getStart = ({ starts, allDay }: Game) => (starts === undefined || allDay ? Number.NaN : Date.parse(starts));
  return getStart(a) === getStart(b) && toLooseNameKey(a.name) === toLooseNameKey(b.name);
}
