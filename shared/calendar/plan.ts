import type { EventAction } from '../commands/event';
import { DAY_MS, MAX_EVENTS } from '../constants';
import { toDateInput } from '../domain/day';
import type { EventState } from '../domain/events';
import { isOver } from '../domain/eventTimes';
import type { EventSpec, VenueSettings } from '../domain/site';
import { makeSlug } from '../domain/slug';
import { type LocalizedMessage, localized } from '../i18n/messages';
import { type CalendarEntry, formatGeneratedUidPrefix } from './entry';
import { guessMatchups, type Matchup, matchesWords, mayBeSameTeam, toWords } from './games';

/** The id of an imported event is the opponent's name, cut to this length, followed by the date. Short ids keep the QR code small. */
const ID_NAME_LENGTH_MAX = 12;

/** An entry of a calendar, with a status that says what importing it would do. */
export type Game = Matchup & {
  readonly entry: CalendarEntry;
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
 * @param now in ms since 1970
 * @param moves by an entry's UID, the id of the `similar` event that a manager has recognised in it
 */
export function planImport(
  entries: readonly CalendarEntry[],
  events: readonly EventState[],
  site: VenueSettings,
  now: number,
  moves: ReadonlyMap<string, string> = new Map(),
): ImportPlan {
  const matchups = guessMatchups(entries, site.place);
  const matches = matchEvents(entries, matchups, events, site.timeZone, now);
  const isKnownCalendar = [...matches].some(([entry, event]) => entry.uid === event.uid);
  const entriesByEvent = new Map([...matches].map(([entry, event]) => [event, entry]));
  // Some feeds keep the old entry of a game as postponed or cancelled, and add another for its new date.
  const unlisted = events.filter((event) => {
    const entry = entriesByEvent.get(event);
    return !event.cancelled && !isOver(event, now) && (entry === undefined || entry.postponed || entry.cancelled);
  });
  // The file helps to tell which side of an event's name is the site's own team.
  const guessed = guessMatchups([...unlisted.map(({ name }) => ({ name, place: '' })), ...entries], site.place);
  const opponents = new Map(unlisted.map((event, index) => [event, guessed[index]!.opponent]));
  const movedIds = new Set(moves.values());
  const ids = events.map(({ id }) => id);
  const games = entries.map((entry, index): Game => {
    const [match, matchup, movedId] = [matches.get(entry), matchups[index]!, moves.get(entry.uid)];
    const isNew = match === undefined && !entry.cancelled && !entry.postponed && !isPast(entry, now);
    const candidates = isNew ? unlisted.filter(({ id }) => id === movedId || !movedIds.has(id)) : [];
    const game = { entry, ...matchup, similar: listSimilar(entry, matchup, candidates, opponents) };
    const event =
      match !== undefined && (match.id === movedId || !movedIds.has(match.id)) ? match : game.similar.find(({ id }) => id === movedId);
    // A postponed entry matters even after its old date, unless the site has no such game or has moved on from that date.
    const awaitsDate = entry.postponed && event !== undefined && !event.cancelled && isSameDay(entry, event, site.timeZone);
    if (isPast(entry, now) && !awaitsDate && (event === undefined || isOver(event, now))) return { ...game, status: 'past', event };
    if (entry.cancelled) return { ...game, status: 'cancelled', event };
    if (event?.cancelled) return { ...game, status: 'cancelled_here', event };
    if (entry.postponed && event?.postponed && event.uid !== entry.uid) return { ...game, status: 'typed', event };
    if (entry.postponed) return { ...game, status: 'postponed', event };
    if (event === undefined) {
      // Assign ids in calendar order, regardless of the selection, so that two kiosks give the same id to the same game.
      const id = makeSlug(`${toIdName(game)} ${entry.starts.slice(5, 10)}`, ids, 'event');
      ids.push(id);
      return { ...game, status: 'new', id };
    }
    // If the entry has only a date, compare only the day, so that a start time entered by a manager is not overwritten.
    const isSameTime = entry.allDay ? isSameDay(entry, event, site.timeZone) : !event.allDay && getStartDifferenceMs(entry, event) === 0;
    if (!isSameTime) return { ...game, status: 'moved', event };
    return { ...game, status: event.uid !== entry.uid ? 'typed' : event.postponed ? 'postponed_here' : 'unchanged', event };
  });
  const missing = unlisted.filter((event) => event.uid !== undefined && !entriesByEvent.has(event) && !movedIds.has(event.id));
  return { games, missing: isKnownCalendar ? missing : [] };
}

function toIdName({ opponent }: Matchup): string {
  return makeSlug(opponent, [], 'event').slice(0, ID_NAME_LENGTH_MAX).replace(/-$/, '');
}

/** Returns the events that have an entry's name, start or opponent: first those with its name, and then the closest in time. */
function listSimilar(
  entry: CalendarEntry,
  matchup: Matchup,
  events: readonly EventState[],
  opponents: ReadonlyMap<EventState, string>,
): EventState[] {
  const hasName = ({ name }: EventState) => name === entry.name;
  const getGap = (event: EventState) => getStartDifferenceMs(entry, event);
  // An event that was renamed still has the opponent in its id.
  const hasOpponent = (event: EventState) =>
    matchup.venue !== 'away' &&
    [opponents.get(event)!, event.id.replace(/-\d\d-\d\d(-\d+)?$/, '')].some((opponent) => mayBeSameTeam(opponent, matchup.opponent));
  const findTeam = ({ name }: { name: string }) => toWords(name).find((word) => word === 'mens' || word === 'womens') ?? [];
  return events
    .filter((event) => hasName(event) || getGap(event) === 0 || hasOpponent(event) || mentionsOpponent(event, matchup))
    .filter((event) => new Set([entry, event].flatMap(findTeam)).size < 2)
    .sort((a, b) => Number(hasName(b)) - Number(hasName(a)) || getGap(a) - getGap(b));
}

/** Reports whether the times of an entry have passed, even if it is postponed. */
function isPast(entry: CalendarEntry, now: number): boolean {
  return isOver({ ...entry, postponed: undefined }, now);
}

/** Matches calendar entries to existing events, first by UID and then by name and day. No event is matched to more than one entry. */
function matchEvents(
  entries: readonly CalendarEntry[],
  matchups: readonly Matchup[],
  events: readonly EventState[],
  timeZone: string,
  now: number,
): Map<CalendarEntry, EventState> {
  const entriesByUid = new Map(entries.map((entry) => [entry.uid, entry]));
  const matches = new Map<CalendarEntry, EventState>();
  const unlinked: EventState[] = [];
  for (const event of events) {
    const entry = entriesByUid.get(event.uid ?? '');
    if (entry !== undefined) matches.set(entry, event);
    else if (!isOver(event, now)) unlinked.push(event);
  }
  const candidates = unlinked.flatMap((event) => {
    const day = event.starts === undefined ? null : toDateInput(Date.parse(event.starts), timeZone);
    return entries.flatMap((entry, index) => {
      const isOnDay = day !== null && entry.starts.startsWith(day);
      // A generated UID includes the date, so a game that was rescheduled can be matched only by its name.
      const hadName = event.uid?.startsWith(formatGeneratedUidPrefix(entry.name)) === true && !isOver(entry, now);
      const matchup = matchups[index]!;
      const isMatch = hadName || (isOnDay && (event.name === entry.name || (event.uid === undefined && mentionsOpponent(event, matchup))));
      return isMatch ? [{ entry, event, gap: getStartDifferenceMs(entry, event), isElsewhere: Number(matchup.venue !== 'home') }] : [];
    });
  });
  // Prefer the closest start time, so that the two games of a double-header are not confused.
  const taken = new Set<EventState>();
  for (const { entry, event } of candidates.sort((a, b) => a.gap - b.gap || a.isElsewhere - b.isElsewhere)) {
    if (matches.has(entry) || taken.has(event)) continue;
    matches.set(entry, event);
    taken.add(event);
  }
  return matches;
}

/** Returns the difference in ms between the start times of an entry and an event. An undated event gives the maximum value. */
function getStartDifferenceMs(entry: CalendarEntry, { starts }: EventState): number {
  return starts === undefined ? Number.MAX_SAFE_INTEGER : Math.abs(Date.parse(entry.starts) - Date.parse(starts));
}

function isSameDay(entry: CalendarEntry, { starts }: EventState, timeZone: string): boolean {
  return starts !== undefined && entry.starts.startsWith(toDateInput(Date.parse(starts), timeZone));
}

/** Reports whether an event's name mentions the game's opponent. It always returns false for an away game. */
function mentionsOpponent(event: EventState, { venue, opponent }: Matchup): boolean {
  return venue !== 'away' && toWords(opponent).length > 0 && matchesWords(event.name, opponent);
}

export function matchesFilter({ entry }: Game, { text, place }: GameFilter): boolean {
  return matchesWords(entry.name, text) && matchesWords(entry.place, place);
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

/** Reports whether a game is selected for import by default. Games on neutral ground are selected only if the user filters by place. */
export function isSelectedByDefault(game: Game, { place }: GameFilter): boolean {
  if (game.status === 'typed') return true;
  if (game.status === 'postponed') return canImport(game) && !isLaterHere(game.entry, game.event!);
  if (game.status === 'moved') return game.event.postponed === true && !isLaterHere(game.entry, game.event) && !isListedElsewhere(game);
  return game.status === 'new' && game.similar.length === 0 && (game.venue === 'home' || (game.venue === 'elsewhere' && place !== ''));
}

/** Returns an error message if adding the new games would exceed the maximum number of events, and null otherwise. */
export function checkEventLimit(games: readonly Game[], events: readonly EventState[]): LocalizedMessage | null {
  const room = MAX_EVENTS - events.length;
  return games.filter(({ status }) => status === 'new').length > room ? localized('calendar_no_room', room) : null;
}

/**
 * Returns the action that imports a game. If the event already exists, it is only moved, postponed or linked to the calendar.
 * @throws Error if `canImport` is false for the game, or if the game is new and `template` is null
 */
export function toImportAction(game: Game, template: EventTemplate | null): EventAction {
  const { place: _, cancelled: __, postponed: ___, ...entry } = game.entry;
  const { uid, starts, ends, allDay } = entry;
  if (game.status === 'new' && template !== null) return { kind: 'create', event: { ...template, ...entry, id: game.id } };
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
