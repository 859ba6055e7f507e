import type { EventAction } from '../commands/events/event.format';
import { DAY_MS, MAX_EVENTS } from '../constants';
import type { EventState } from '../domain/events/events';
import { isOver } from '../domain/events/eventTimes';
import { matchesSearch } from '../domain/sales/search';
import type { EventSpec, VenueSettings } from '../domain/site/site';
import { makeSlug } from '../domain/slug';
import { type LocalizedMessage, localized } from '../i18n/messages';
import type { CalendarEntry } from './entry';
import { findMostFrequent, guessMatchups, type Matchup, mayBeSameTeam, toWords } from './games';
import {
  getDay,
  getEntryUid,
  getGapMs,
  getIdName,
  hasName,
  isPast,
  isSameDay,
  isSameTime,
  makeUidFree,
  matchEvents,
  mentionsOpponent,
  RECENT_MS,
  sortByStart,
} from './match';

/** The id of an imported event is the opponent's name, cut to this length, followed by the date. Short ids keep the QR code small. */
const ID_NAME_LENGTH_MAX = 12;
/** A season's first game has none before it, so the games of the next two weeks also count as games of its time, once they are over. */
const NEXT_GAMES_MS = 15 * DAY_MS;

/** An entry of a calendar, with a status that says what importing it would do. */
export type Game = Matchup & {
  readonly entry: CalendarEntry;
  /** The UID that the game's event has after the import. */
  readonly uid: string;
  /** The events that this game may be, although its UID, name or day differs, the likeliest first. Only a manager can tell. */
  readonly similar: readonly EventState[];
} & (
    | {
        readonly status: 'new';
        /** The id that the event will get. */
        readonly id: string;
      }
    /**
     * The site already has an event for this entry:
     * - `typed`: the times match, but the event is not linked to the entry yet, usually because it was entered by hand.
     * - `moved`: the calendar gives a different start time.
     * - `unchanged`: there is nothing to import.
     * - `postponed_here`, `cancelled_here`: the calendar does not say what a manager has decided. An import does not undo that.
     */
    | { readonly status: 'typed' | 'moved' | 'unchanged' | 'postponed_here' | 'cancelled_here'; readonly event: EventState }
    /** The calendar says that the game is postponed. An import postpones its event, if there is one. */
    | { readonly status: 'postponed'; readonly event?: EventState | undefined }
    /** Cancelled and past entries are not imported. In particular, an import never cancels an event. */
    | { readonly status: 'cancelled' | 'past'; readonly event?: EventState | undefined }
  );

export interface ImportPlan {
  readonly games: readonly Game[];
  /**
   * Upcoming events that were imported earlier but are not in this file. The list is empty if no UID in the file matches an event, because
   * the file is then assumed to be an unrelated calendar.
   */
  readonly missing: readonly EventState[];
}

/** The settings that all new events of an import share. */
export type EventTemplate = Pick<EventSpec, 'capacity' | 'categories' | 'reentry' | 'keep'>;

/** Filters games by the words in their name (`text`) and in their location (`place`). An empty string matches every game. */
export interface GameFilter {
  readonly text: string;
  readonly place: string;
}

/**
 * Compares a calendar with the site's events, and works out what importing each entry would do.
 * @param siteEvents in any order
 * @param now in ms since 1970
 * @param moves by an entry's UID, the id of the `similar` event that a manager has recognised in it
 */
export function planImport(
  entries: readonly CalendarEntry[],
  siteEvents: readonly EventState[],
  site: VenueSettings,
  now: number,
  moves: ReadonlyMap<string, string> = new Map(),
): ImportPlan {
  const events = sortByStart(siteEvents.toSorted((a, b) => (a.id < b.id ? -1 : 1)));
  const matchups = guessMatchups(entries, site.place);
  const matches = matchEvents(entries, matchups, events, site.timeZone, now);
  const isKnownCalendar = [...matches].some(([entry, event]) => entry.uid === getEntryUid(event));
  const entriesByEvent = new Map([...matches].map(([entry, event]) => [event, entry]));
  // Some feeds keep the old entry of a game as postponed or cancelled, and add another for its new date.
  const unlisted = events.filter((event) => {
    const entry = entriesByEvent.get(event);
    return !event.cancelled && !isOver(event, now - RECENT_MS) && (entry === undefined || entry.postponed || entry.cancelled);
  });
  // The file helps to tell which side of an event's name is the site's own team.
  const guessed = guessMatchups([...unlisted.map(({ name }) => ({ name, place: '' })), ...entries], site.place);
  const opponents = new Map(unlisted.map((event, index) => [event, guessed[index]!.opponent]));
  const isUnmatched = (entry: CalendarEntry) => !matches.has(entry) && !entry.cancelled && !entry.postponed;
  const newEntries = new Set(entries.filter((entry) => isUnmatched(entry) && !isPast(entry, now)));
  const coming = unlisted.filter((event) => !isOver(event, now));
  const mayBeUnplayed = (event: EventState) => {
    const ownEntry = entriesByEvent.get(event);
    if (ownEntry !== undefined) return ownEntry.postponed || countStrandedTickets(event, now) > 0;
    const isListedAs = (entry: CalendarEntry, index: number) =>
      isSameDay(entry, event, site.timeZone) &&
      isUnmatched(entry) &&
      isPast(entry, now) &&
      listSimilar(entry, matchups[index]!, [event], opponents).length > 0;
    if (event.hasScans || entries.some(isListedAs)) return false;
    // A doubleheader may be moved when the time of its first game has already passed.
    if (
      coming.some((other) => other.name === event.name && !other.postponed && getDay(other, site.timeZone) === getDay(event, site.timeZone))
    )
      return true;
    if (countStrandedTickets(event, now) === 0) return false;
    // A site that has other games of this file would have a return match too.
    return matches.size > 0 || entries.some((entry) => isOfItsTime(entry, event, site.timeZone, now));
  };
  const movable = unlisted.filter((event) => !isOver(event, now) || mayBeUnplayed(event));
  const uids = new Set(events.map(({ uid }) => uid));
  const movedIds = new Set(moves.values());
  const ids = events.map(({ id }) => id);
  const games = entries.map((entry, index): Game => {
    const [match, matchup, movedId] = [matches.get(entry), matchups[index]!, moves.get(entry.uid)];
    const candidates = newEntries.has(entry) ? listSimilar(entry, matchup, movable, opponents) : [];
    const similar = preferSameOrder(entry, newEntries, candidates, site.timeZone).filter(({ id }) => id === movedId || !movedIds.has(id));
    const event =
      match !== undefined && (match.id === movedId || !movedIds.has(match.id)) ? match : similar.find(({ id }) => id === movedId);
    const uid = event !== undefined && getEntryUid(event) === entry.uid ? event.uid! : makeUidFree(entry.uid, uids);
    const game = { entry, uid, ...matchup, similar };
    // A postponed entry matters even after its old date, unless the site has no such game or has moved on from that date.
    const awaitsDate = entry.postponed && event !== undefined && !event.cancelled && isSameDay(entry, event, site.timeZone);
    if (isPast(entry, now) && !awaitsDate && (event === undefined || isOver(event, now))) return { ...game, status: 'past', event };
    if (entry.cancelled) return { ...game, status: 'cancelled', event };
    if (event?.cancelled) return { ...game, status: 'cancelled_here', event };
    if (entry.postponed && event?.postponed && event.uid !== uid) return { ...game, status: 'typed', event };
    if (entry.postponed) return { ...game, status: 'postponed', event };
    if (event === undefined) {
      // Assign ids in calendar order, regardless of the selection, so that two kiosks give the same id to the same game.
      const id = makeSlug(`${toIdName(game)} ${entry.starts.slice(5, 10)}`, ids, 'event');
      ids.push(id);
      return { ...game, status: 'new', id };
    }
    if (!isSameTime(entry, event, site.timeZone)) return { ...game, status: 'moved', event };
    return { ...game, status: event.uid !== uid ? 'typed' : event.postponed ? 'postponed_here' : 'unchanged', event };
  });
  const missing = coming.filter((event) => event.uid !== undefined && !entriesByEvent.has(event) && !movedIds.has(event.id));
  return { games, missing: isKnownCalendar ? missing : [] };
}

function toIdName({ opponent }: Matchup): string {
  return makeSlug(opponent, [], 'event').slice(0, ID_NAME_LENGTH_MAX).replace(/-$/, '');
}

/** Returns the events that have an entry's name, start or opponent: first those with its name, and then the closest in time. */
export function listSimilar(
  entry: CalendarEntry,
  matchup: Matchup,
  events: readonly EventState[],
  opponents: ReadonlyMap<EventState, string>,
): EventState[] {
  const getGap = (event: EventState) => getGapMs(entry, event);
  const hasOpponent = (event: EventState) =>
    matchup.venue !== 'away' && [opponents.get(event)!, getIdName(event)].some((opponent) => mayBeSameTeam(opponent, matchup.opponent));
  const findTeam = ({ name }: { name: string }) => toWords(name).find((word) => word === 'mens' || word === 'womens') ?? [];
  return events
    .filter((event) => hasName(event, entry) || getGap(event) === 0 || hasOpponent(event) || mentionsOpponent(event, matchup))
    .filter((event) => new Set([entry, event].flatMap(findTeam)).size < 2)
    .sort((a, b) => Number(hasName(b, entry)) - Number(hasName(a, entry)) || getGap(a) - getGap(b));
}

/** Games of one name keep their order, so this puts the second of the `similar` events first for the second entry, and so on. */
function preferSameOrder(entry: CalendarEntry, newEntries: Iterable<CalendarEntry>, similar: readonly EventState[], timeZone: string) {
  if (similar.length < 2) return similar;
  const namesakes = [...newEntries].filter(({ name }) => name === entry.name);
  const ofDay = namesakes.filter(({ starts }) => starts.startsWith(entry.starts.slice(0, 10)));
  const named = similar.filter((event) => hasName(event, entry));
  const pair = (entries: readonly CalendarEntry[], events: readonly EventState[]) =>
    entries.length === events.length ? sortByStart(events)[entries.indexOf(entry)] : undefined;
  const pairOnDay = (events: readonly EventState[]) =>
    ofDay.length < 2
      ? undefined
      : pair(
          ofDay,
          events.filter((event) => getDay(event, timeZone) === getDay(similar[0]!, timeZone)),
        );
  const first = pair(namesakes, named) ?? pairOnDay(named) ?? pair(namesakes, similar) ?? pairOnDay(similar);
  return first === undefined ? similar : [first, ...similar.filter((event) => event !== first)];
}

/**
 * Reports whether an entry shows that the file reaches back to a past event. Many feeds drop every game once it has been played, so a
 * coming game of another day shows nothing.
 */
function isOfItsTime(entry: CalendarEntry, event: EventState, timeZone: string, now: number): boolean {
  const maxGapMs = isLaterHere(entry, event) ? RECENT_MS : NEXT_GAMES_MS;
  return isSameDay(entry, event, timeZone) || (isOver(entry, now) && getGapMs(entry, event) < maxGapMs);
}

/** Counts the tickets of an event that is over at `now` (ms since 1970) without a scan. A new date makes them valid again. */
export function countStrandedTickets(event: EventState, now: number): number {
  return isOver(event, now) && !event.hasScans ? event.sold : 0;
}

export function matchesFilter({ entry }: Game, { text, place }: GameFilter): boolean {
  return matchesSearch({ texts: [entry.name] }, text) && matchesSearch({ texts: [entry.place] }, place);
}

/** Reports whether importing a game would change anything. */
export function canImport(game: Game): boolean {
  if (game.status === 'postponed') return game.event !== undefined && !game.event.postponed;
  return game.status === 'new' || game.status === 'typed' || game.status === 'moved';
}

/** Reports whether the site has a later date for a game than the calendar. A manager has then probably entered the new date already. */
export function isLaterHere(entry: CalendarEntry, { starts }: EventState): boolean {
  return starts !== undefined && Date.parse(starts) - Date.parse(entry.starts) >= (entry.allDay ? DAY_MS : 1);
}

/**
 * Reports whether the calendar lists an existing event as an away game or at another venue. Events don't store a venue, so the game's
 * `status` does not reflect a change of venue.
 */
export function isListedElsewhere(game: Game): boolean {
  if (game.status !== 'unchanged' && game.status !== 'moved' && game.status !== 'typed') return false;
  return game.venue === 'away' || (game.venue === 'elsewhere' && game.entry.place !== '');
}

/**
 * Returns the games that are imported unless the user says otherwise. The user's filter wins over the guess of the venue: a place takes all
 * of its games. Words say nothing of a place, so they take the home games that they find. If none is at the site's own place, they
 * also take those at the usual place of what they find.
 * @param games those that pass `filter`
 */
export function selectByDefault(games: readonly Game[], { text, place }: GameFilter): Set<Game> {
  const places = games.flatMap(({ venue, entry }) => (venue === 'away' ? [] : entry.place));
  const usualPlace = (toWords(text).length > 0 && !games.some(({ isAtSite }) => isAtSite) && findMostFrequent(places)) || null;
  const isSelected = (game: Game) => {
    const isChosen = place !== '' || (game.venue !== 'away' && game.entry.place === usualPlace);
    if (game.status === 'typed') return true;
    if (game.status === 'postponed') return canImport(game) && !isLaterHere(game.entry, game.event!);
    if (game.status === 'moved')
      return game.event.postponed === true && !isLaterHere(game.entry, game.event) && (isChosen || !isListedElsewhere(game));
    return game.status === 'new' && game.similar.length === 0 && (isChosen || game.venue === 'home');
  };
  return new Set(games.filter(isSelected));
}

/** Returns an error message if adding the new games would exceed the maximum number of events, and null otherwise. */
export function checkEventLimit(games: readonly Game[], events: readonly EventState[]): LocalizedMessage | null {
  const room = MAX_EVENTS - events.length;
  return games.filter(({ status }) => status === 'new').length > room ? localized('calendar_no_room', room) : null;
}

/**
 * Returns the games in the order in which to import them, so that none passes another if the import is interrupted: those that move to
 * a later time go first, from the last one back. `games` must be in the order of their new starts.
 */
export function orderForImport(games: readonly Game[]): Game[] {
  const movesLater = (game: Game) => game.status === 'moved' && Date.parse(game.entry.starts) > Date.parse(game.event.starts ?? '');
  return [...games.filter(movesLater).reverse(), ...games.filter((game) => !movesLater(game))];
}

/**
 * Returns the action that imports a game. If the event already exists, it is only moved, postponed or linked to the calendar.
 * @throws Error if `canImport` is false for the game, or if the game is new and `template` is null
 */
export function toImportAction(game: Game, template: EventTemplate | null): EventAction {
  const { place: _, cancelled: __, postponed: ___, ...entry } = game.entry;
  const { starts, ends, allDay } = entry;
  const { uid } = game;
  if (game.status === 'new' && template !== null) return { kind: 'create', event: { ...template, ...entry, uid, id: game.id } };
  if (game.status === 'typed') return { kind: 'change', event: game.event.id, uid };
  if (game.status === 'postponed' && game.event !== undefined) return { kind: 'postpone', event: game.event.id, uid };
  if (game.status !== 'moved') throw new Error(`${entry.name} can't be imported`);
  const { event } = game;
  // The event's other times move with its start. An event that had no start has nothing to move them by, so they are cleared.
  const cleared = event.starts === undefined ? { ends: null, salesEnd: null } : {};
  const times = { ...cleared, starts, ...(allDay ? { allDay } : {}), ...(ends === undefined ? {} : { ends }) };
  return { kind: 'change', event: event.id, ...(event.uid === uid ? {} : { uid }), ...times };
}

/** Reports whether an import was refused only because another kiosk has already imported the same game. */
export function isAlreadyImported({ said }: { readonly said?: LocalizedMessage }): boolean {
  return said?.code === 'event_imported';
}
