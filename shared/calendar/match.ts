// Finds the event of each calendar entry, as far as that needs no manager.
//
// Most of this is for doubleheaders. Say that games A at 12:00 and B at 15:00 have one name, and move to 15:00 and 18:00:
// 1. If the feed's UIDs name the start, `matchByUid` gives the 15:00 entry to B, and none to A.
// 2. `isOutOfOrder` takes that back, because A would have to pass B to reach the other entry.
// 3. A and B are now rivals for both entries. B has the start of the first, but not its place, so `matchRivals` matches neither.
// 4. So the manager is asked. `preferSameOrder` in plan.ts suggests A for 15:00, and B for 18:00.
// 5. A is imported first, and gets a UID that B still has. `makeUidFree` marks it.
// Had only B moved, A would keep its entry, and only B would be asked about. An import that is interrupted after A has passed B
// leaves what looks like step 1, so the manager is asked again.
//
// The tests are in main/io/client/eventImport.test.ts, under "a doubleheader".

import { DAY_MS, UID_LENGTH_MAX } from '../constants';
import { toDateInput } from '../domain/day';
import type { EventState } from '../domain/events/events';
import { isOver } from '../domain/events/eventTimes';
import { groupBy } from '../domain/groupBy';
import { type CalendarEntry, formatGeneratedUidPrefix, parseGeneratedUid } from './entry';
import { type Matchup, matchesWords, toWords } from './games';

/** How long after its start a game may turn out not to have been played. */
export const RECENT_MS = 90 * DAY_MS;
/** Games on different days are still a doubleheader if they start less than this apart. */
const DOUBLEHEADER_GAP_MS = DAY_MS / 4;

/** An event that no UID links to an entry, and the entries that it may be, the closest in time first. */
interface Unlinked {
  readonly event: EventState;
  readonly candidates: readonly CalendarEntry[];
}

/**
 * Matches entries to events, first by UID and then by name and day. No event is matched twice, and games that could be mistaken for each
 * other stay unmatched if they have moved.
 * @param entries sorted by start, each with its matchup at the same index
 * @param events sorted by start
 * @param now in ms since 1970
 */
export function matchEvents(
  entries: readonly CalendarEntry[],
  matchups: readonly Matchup[],
  events: readonly EventState[],
  timeZone: string,
  now: number,
): Map<CalendarEntry, EventState> {
  const matches = matchByUid(entries, events);
  const recent = events.filter((event) => !isOver(event, now - RECENT_MS));
  const byUid = new Set(matches.values());
  const lost = recent.filter((event) => !byUid.has(event));
  const spare = entries.filter((entry) => !matches.has(entry));
  for (const [entry, event] of matches) if (isOutOfOrder(entry, event, lost, spare, timeZone, now)) matches.delete(entry);
  const linked = new Set(matches.values());
  const homeGames = new Set(entries.filter((_, index) => matchups[index]!.venue === 'home'));
  const toUnlinked = (event: EventState): Unlinked => {
    const day = getDay(event, timeZone);
    const candidates = entries.filter((entry, index) => {
      if (matches.has(entry)) return false;
      if (day !== null && entry.starts.startsWith(day))
        return hasName(event, entry) || (event.uid === undefined && mentionsOpponent(event, matchups[index]!));
      // A generated UID includes the date, so a game that was rescheduled can be matched only by its name.
      return hadName(event, entry) && !isOver(entry, now) && !isOver(event, now);
    });
    candidates.sort((a, b) => getGapMs(a, event) - getGapMs(b, event) || Number(homeGames.has(b)) - Number(homeGames.has(a)));
    return { event, candidates };
  };
  const waiting = new Set(recent.filter((event) => !linked.has(event)).map(toUnlinked));
  const claimed = new Set([...waiting].flatMap(({ candidates }) => candidates));
  const unclaimed = entries.filter((entry) => !matches.has(entry) && !claimed.has(entry) && !isPast(entry, now));
  for (const first of waiting) {
    if (first.candidates.length === 0) continue;
    const wanted = new Set(first.candidates);
    // A game that was renamed here has no candidates, but is still a part of its doubleheader.
    const rivals = [...waiting].filter(({ event, candidates }) =>
      candidates.length === 0 ? isDoubleheader(event, first.event, timeZone) : candidates.some((entry) => wanted.has(entry)),
    );
    for (const rival of rivals) waiting.delete(rival);
    const free = rivals.map((rival) => ({ ...rival, candidates: rival.candidates.filter((entry) => !matches.has(entry)) }));
    const namesakes = unclaimed.filter((entry) => hasName(first.event, entry));
    const order = sortByStart([...new Set(free.flatMap(({ candidates }) => candidates)), ...namesakes]);
    for (const [entry, event] of matchRivals(free, order, timeZone, now)) matches.set(entry, event);
  }
  return matches;
}

function matchByUid(entries: readonly CalendarEntry[], events: readonly EventState[]): Map<CalendarEntry, EventState> {
  const entriesByUid = new Map(entries.map((entry) => [entry.uid, entry]));
  const matches = new Map<CalendarEntry, EventState>();
  for (const group of groupBy(events, (event) => parseGeneratedUid(getEntryUid(event))?.nameAndDay ?? getEntryUid(event))) {
    // An import was interrupted while a UID passed from one game to another.
    if (new Set(group.map(getEntryUid)).size < group.length) continue;
    // Generated UIDs count the games of a day, so they mean other games once that day has gained or lost one.
    const [last] = group.flatMap((event) => parseGeneratedUid(getEntryUid(event)) ?? []).sort((a, b) => b.number - a.number);
    const isListed = (number: number) => entriesByUid.has(`${last?.nameAndDay}/${number}`);
    if (last !== undefined && (!isListed(last.number) || isListed(last.number + 1))) continue;
    for (const event of group) {
      const entry = entriesByUid.get(getEntryUid(event));
      if (entry !== undefined) matches.set(entry, event);
    }
  }
  return matches;
}

/**
 * Reports whether a game can keep the entry with its UID only if another game of its doubleheader passes it. In a feed whose UIDs name the
 * start, a game that moves to the time of another also gets its UID.
 * @param lost the events that no UID links to an entry
 * @param spare the entries that no UID links to an event
 */
function isOutOfOrder(
  entry: CalendarEntry,
  event: EventState,
  lost: readonly EventState[],
  spare: readonly CalendarEntry[],
  timeZone: string,
  now: number,
): boolean {
  if (isOver(event, now) || !isSameTime(entry, event, timeZone)) return false;
  const games = lost.filter((other) => isDoubleheader(event, other, timeZone));
  if (games.length === 0) return false;
  const places = spare.filter(
    (other) => (other.name === entry.name || hasName(event, other)) && (!isPast(other, now) || isSameDay(other, event, timeZone)),
  );
  const count = (list: readonly Dated[], side: number) =>
    list.filter((other) => Math.sign(getStart(other) - getStart(event)) === side).length;
  // One side of the game has too few entries, and the other has too many.
  return (count(places, -1) - count(games, -1)) * (count(places, 1) - count(games, 1)) < 0;
}

function isDoubleheader(a: EventState, b: EventState, timeZone: string): boolean {
  if (a.name !== b.name && getIdName(a) !== getIdName(b)) return false;
  return Math.abs(getStart(a) - getStart(b)) < DOUBLEHEADER_GAP_MS || getDay(a, timeZone) === getDay(b, timeZone);
}

/** Matches events that compete for the entries in `order`, such as the games of a doubleheader. Both lists are sorted by start. */
function matchRivals(
  rivals: readonly Unlinked[],
  order: readonly CalendarEntry[],
  timeZone: string,
  now: number,
): Map<CalendarEntry, EventState> {
  const matches = new Map<CalendarEntry, EventState>();
  const matchRest = (fits: (entry: CalendarEntry, event: EventState) => boolean) => {
    const matched = new Set(matches.values());
    for (const { event, candidates } of rivals) {
      const entry = matched.has(event) ? undefined : candidates.find((other) => !matches.has(other) && fits(other, event));
      if (entry !== undefined) matches.set(entry, event);
    }
  };
  const isHistory = (entry: CalendarEntry, event: EventState) => isPast(entry, now) && isOver(event, now);
  matchRest((entry, event) => isSameTime(entry, event, timeZone));
  if (matches.size === rivals.length) return matches;
  // Some game has moved, maybe to the time of another. So a start counts only if the game also has its place in the order.
  // Games with the same start have no order.
  const hasPlace = (event: EventState, place: number) =>
    rivals[place]?.event === event && rivals.filter((rival) => getStart(rival.event) === getStart(event)).length === 1;
  for (const [entry, event] of matches) if (!hasPlace(event, order.indexOf(entry)) && !isHistory(entry, event)) matches.delete(entry);
  const isClear = rivals.length === 1 || rivals.every(({ event }) => event.cancelled);
  matchRest((entry, event) => isHistory(entry, event) || (isClear && !isOver(event, now)));
  return matches;
}

/** Returns the UID of the entry that an event is linked to, or '' if there is none. */
export function getEntryUid({ uid = '' }: EventState): string {
  return uid.replace(/( \+)+$/, '');
}

/**
 * Marks a UID with plus signs while it is taken. It can pass from one game to another, but no two events may have the same. One that has
 * no room for them is cut. The next import then finds its event by name and day, and links it again.
 */
export function makeUidFree(uid: string, taken: ReadonlySet<string | undefined>): string {
  for (let marks = ''; ; marks += ' +') {
    const marked = uid.slice(0, UID_LENGTH_MAX - marks.length) + marks;
    if (!taken.has(marked)) return marked;
  }
}

/** Returns an event's id without its date. For an imported event that is the opponent, even if it was renamed. */
export function getIdName({ id }: EventState): string {
  return id.replace(/-\d\d-\d\d(-\d+)?$/, '');
}

function hadName({ uid = '' }: EventState, entry: CalendarEntry): boolean {
  return uid.startsWith(formatGeneratedUidPrefix(entry.name));
}

/** Reports whether an event has an entry's name, or is known to have been imported with it. */
export function hasName(event: EventState, entry: CalendarEntry): boolean {
  return event.name === entry.name || hadName(event, entry);
}

/** Reports whether an event's name mentions the game's opponent. It always returns false for an away game. */
export function mentionsOpponent(event: EventState, { venue, opponent }: Matchup): boolean {
  return venue !== 'away' && toWords(opponent).length > 0 && matchesWords(event.name, opponent);
}

/** Reports whether the times of an entry have passed, even if it is postponed. */
export function isPast(entry: CalendarEntry, now: number): boolean {
  return isOver({ ...entry, postponed: undefined }, now);
}

/** Returns the difference between the start times of an entry and an event. An undated event gives the maximum value. */
export function getGapMs(entry: CalendarEntry, { starts }: EventState): number {
  return starts === undefined ? Number.MAX_SAFE_INTEGER : Math.abs(Date.parse(entry.starts) - Date.parse(starts));
}

/** Returns an event's local date, such as `2027-03-08`, or null if it has none. */
export function getDay({ starts }: EventState, timeZone: string): string | null {
  return starts === undefined ? null : toDateInput(Date.parse(starts), timeZone);
}

export function isSameDay(entry: CalendarEntry, event: EventState, timeZone: string): boolean {
  // The gap is much faster to work out than the date.
  return getGapMs(entry, event) < 2 * DAY_MS && entry.starts.slice(0, 10) === getDay(event, timeZone);
}

/** If the entry has only a date, this compares only the day, so that a start time entered by a manager is not overwritten. */
export function isSameTime(entry: CalendarEntry, event: EventState, timeZone: string): boolean {
  return entry.allDay ? isSameDay(entry, event, timeZone) : !event.allDay && getGapMs(entry, event) === 0;
}

type Dated = Pick<EventState, 'starts'>;

function getStart({ starts }: Dated): number {
  return starts === undefined ? 0 : Date.parse(starts);
}

/** Sorts by start, with undated events first. */
export function sortByStart<T extends Dated>(games: readonly T[]): T[] {
  return games.toSorted((a, b) => getStart(a) - getStart(b));
}
