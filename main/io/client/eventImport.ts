import { runInNewContext } from 'node:vm';
import { parseLine } from '../../../shared/api/commandLine';
import type { Refusal } from '../../../shared/api/responses';
import { CALENDAR_TIMEOUT_MS, type Calendar, type CalendarEntry } from '../../../shared/calendar/entry';
import type { Venue } from '../../../shared/calendar/games';
import {
  checkEventLimit,
  countStrandedTickets,
  type Game,
  isAlreadyImported,
  isListedElsewhere,
  matchesFilter,
  orderForImport,
  planImport,
  selectByDefault,
  toImportAction,
} from '../../../shared/calendar/plan';
import { readCalendar } from '../../../shared/calendar/read';
import type { ListsLacking } from '../../../shared/commands/events/event.format';
import type { EventState } from '../../../shared/domain/events/events';
import { formatClockTime, formatNumericDate, type SiteFormat } from '../../../shared/i18n/formatters';
import { appError, toMessageFields } from '../../../shared/i18n/messages';
import { formatListsLacking } from '../../../shared/terminal/events/event';
import { ParseError, parseRequestOptions } from '../../../shared/terminal/parsing';
import type { Line } from '../../../shared/terminal/words';
import { resolveUserPath } from '../site/folders';
import { readImportFile } from '../storage/importFile';
import { formatResponse } from './format';
import { type Execute, type ImportArguments, parseImportArguments, toImportRefusal } from './importArguments';

/** The options that are passed on to `event create`. */
const TEMPLATE_OPTIONS = ['capacity', 'price', 'quota', 'check-id', 'reentry', 'keep'];
const FLAGS = ['moves', 'all', 'dry-run'];
const OPTIONS = ['match', 'place', ...TEMPLATE_OPTIONS, ...FLAGS, 'timeout', 'clerk'];
const UNKNOWN_MESSAGE = 'outcome unknown: one more game may be imported; import the file again, at any kiosk, which adds nothing twice';

/** A calendar entry and the outcome of its import. */
interface GameReport extends CalendarEntry {
  readonly status: Game['status'];
  readonly venue: Venue;
  /** The id of the matching event. For a new game, this is the id that the import will assign. */
  readonly event?: string;
  /** The event's start time before the import. It is set only if `status` is `moved`. */
  readonly from?: Pick<EventState, 'starts' | 'allDay'>;
  /** The number of tickets sold so far, if the event already exists. */
  readonly sold?: number;
  /** The id of an event that might be the same game. It is set only if `status` is `new`. */
  readonly similar?: string;
  /** How many tickets become valid again if the event, or the `similar` one, is moved here from the past. Omitted if zero. */
  readonly validAgain?: number;
  /** Set if the event is `moved`, and has let guests in. */
  readonly hasUsedTickets?: true;
  /** Set if the site has an event for this game, but the calendar lists it as an away game or at another venue. */
  readonly notHere?: true;
  /** `chosen` means that the game was selected but not imported, because this is a dry run or the import stopped at an error. */
  outcome: 'imported' | 'chosen' | 'skipped';
}

interface ImportReport extends ListsLacking {
  readonly op: 'event';
  readonly dryRun: boolean;
  /** The calendar entries that match the import's filters. */
  readonly games: readonly GameReport[];
  /** The ids of upcoming events that were imported earlier but are no longer in the calendar file. */
  readonly missing: readonly string[];
  readonly unreadable: Calendar['unreadable'];
}

/** The result of `event import`. If the import fails partway through, this contains both the refusal and the report so far. */
export type ImportResponse = ({ readonly ok: true } & ImportReport) | (Refusal & Partial<ImportReport>);

/** Runs `event import` with the arguments in `text`. The client reads the file, and sends one `event` request for each game. */
export async function importEvents(text: Line, execute: Execute): Promise<ImportResponse> {
  try {
    return await runImport(parseImportArguments(text, OPTIONS, FLAGS, ['match', 'place']), execute);
  } catch (error) {
    return toImportRefusal('event', error);
  }
}

async function runImport({ file, options }: ImportArguments, execute: Execute): Promise<ImportResponse> {
  if (file === '') throw new ParseError('say which calendar: event import <file>');
  const requestOptions = parseRequestOptions(options);
  const [site, shown] = await Promise.all([execute({ op: 'status' }), execute({ op: 'show', last: 1 })]);
  if (!site.ok || site.op !== 'status') return { ...(site as Refusal), op: 'event' };
  if (!shown.ok || shown.op !== 'show') return { ...(shown as Refusal), op: 'event' };
  const { events } = shown.state;
  const template = parseTemplate(options, site);
  const { entries, unreadable } = readCalendarWithTimeout(await readImportFile('calendar', resolveUserPath(file)), site.timeZone);
  const plan = planImport(entries, events, site, Date.now());
  const filter = { text: options.get('match') ?? '', place: options.get('place') ?? '' };
  const games = plan.games.filter((game) => matchesFilter(game, filter));
  const isAskedFor = ({ status, similar }: Game) =>
    (status === 'new' && similar.length === 0 && options.has('all')) || (status === 'moved' && options.has('moves'));
  const selected = selectByDefault(games, filter);
  const chosen = games.filter((game) => selected.has(game) || isAskedFor(game));
  const reports = new Map(games.map((game) => [game, toGameReport(game, chosen.includes(game))]));
  const dryRun = options.has('dry-run');
  const report = { op: 'event', dryRun, games: [...reports.values()], missing: plan.missing.map(({ id }) => id), unreadable } as const;
  const noRoom = checkEventLimit(chosen, events);
  if (noRoom !== null) return { ok: false, reason: 'not_allowed', ...toMessageFields(noRoom), ...report };
  if (dryRun) return { ok: true, ...report };
  if (template === null && chosen.some(({ status }) => status === 'new'))
    throw new ParseError('say how many tickets the new events have, and what they cost: --capacity N --price CATEGORY=MONEY,...');
  let lacking: ListsLacking = {};
  for (const game of orderForImport(chosen)) {
    const response = await execute({ op: 'event', action: toImportAction(game, template), ...requestOptions });
    // The request's own advice is to repeat it with its id, which an import of several games does not take.
    if (!response.ok && response.reason === 'timeout')
      return { ok: false, reason: 'timeout', message: UNKNOWN_MESSAGE, ...report, ...lacking };
    if (!response.ok && !isAlreadyImported(response)) return { ...response, ...report, ...lacking };
    if ('notOnLists' in response) lacking = { notOnLists: response.notOnLists };
    Object.assign(reports.get(game)!, response.ok ? { outcome: 'imported' } : { outcome: 'skipped', status: 'unchanged' });
  }
  return { ok: true, ...report, ...lacking };
}

/** Returns the settings for newly created events, or null if `--capacity` or `--price` is missing. @throws ParseError */
function parseTemplate(options: ReadonlyMap<string, string>, site: SiteFormat) {
  if (!options.has('capacity') || !options.has('price')) return null;
  const words = TEMPLATE_OPTIONS.flatMap((option) => (options.has(option) ? `--${option}=${options.get(option)}` : []));
  const parsed = parseLine(['event', 'create', 'template', ...words], site)!;
  if (!parsed.ok) throw new ParseError(parsed.message);
  return parsed.request.op === 'event' && parsed.request.action.kind === 'create' ? parsed.request.action.event : null;
}

/** Like `readCalendar`, but gives up after `timeoutMs`. `node:vm` serves only to interrupt the call. @throws AppError */
export function readCalendarWithTimeout(bytes: Uint8Array, timeZone: string, timeoutMs = CALENDAR_TIMEOUT_MS): Calendar {
  try {
    return runInNewContext('read()', { read: () => readCalendar(bytes, timeZone, Date.now()) }, { timeout: timeoutMs });
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT' ? appError('calendar_too_slow') : error;
  }
}

function toGameReport(game: Game, isChosen: boolean): GameReport {
  const moved = game.status === 'moved' ? game.event : game.similar[0];
  const validAgain = moved === undefined ? 0 : countStrandedTickets(moved, Date.now());
  const report = {
    ...game.entry,
    ...(validAgain > 0 && { validAgain }),
    status: game.status,
    venue: game.venue,
    outcome: isChosen ? 'chosen' : 'skipped',
  } as const;
  if (game.status === 'new') return { ...report, event: game.id, ...(game.similar[0] ? { similar: game.similar[0].id } : {}) };
  if (game.event === undefined) return report;
  const { id, sold, starts, allDay, inside } = game.event;
  return {
    ...report,
    event: id,
    sold,
    ...(game.status === 'moved' ? { from: { starts, allDay }, ...(inside !== undefined && { hasUsedTickets: true }) } : {}),
    ...(isListedElsewhere(game) ? { notHere: true } : {}),
  };
}

/** Formats the result of an import as text: one line per game (past games are omitted), then a summary and any error. */
export function formatImport(response: ImportResponse, site: SiteFormat): string {
  const { games, missing = [], unreadable = [], dryRun } = response;
  const error = response.ok ? [] : [formatResponse(response, site)];
  if (games === undefined) return error.join('');
  const lines = games
    .filter(({ status }) => status !== 'past')
    .map((game) => {
      const note = `${describeGameStatus(game, site)}${game.notHere ? '; check its place: the calendar does not list it as a home game' : ''}`;
      const columns = [game.outcome.padEnd(8), game.status.padEnd(9), formatStart(game, site).padEnd(25), game.name];
      return `${columns.join('  ')}${game.place && ` (${game.place})`}${note && `: ${note}`}`;
    });
  const count = (isCounted: (game: GameReport) => boolean) => games.filter(isCounted).length;
  const done = (status: Game['status']) => count((game) => game.status === status && game.outcome === (dryRun ? 'chosen' : 'imported'));
  const skipped = count(({ outcome, status }) => outcome === 'skipped' && status !== 'past' && status !== 'unchanged');
  const postponedText = done('postponed') === 0 ? '' : `${done('postponed')} postponed, `;
  return [
    ...lines,
    ...unreadable.map((name) => `left out, because its name, date or time zone can't be read: ${name}`),
    ...(missing.length === 0 ? [] : [`imported earlier, but not in this file: ${missing.join(', ')}`]),
    `${dryRun ? 'dry run, nothing was changed: ' : ''}${done('new')} new, ${done('moved')} moved, ${postponedText}${done('typed')} linked, ` +
      `${count(({ status }) => status === 'unchanged')} unchanged, ${skipped} skipped, ${count(({ status }) => status === 'past')} past`,
    ...formatListsLacking(response),
    ...error,
  ].join('\n');
}

function formatStart({ starts, allDay }: NonNullable<GameReport['from']>, site: SiteFormat): string {
  if (starts === undefined) return 'no date';
  return allDay ? `${formatNumericDate(starts, site)} (time TBA)` : formatClockTime(starts, site);
}

function describeGameStatus(
  { status, venue, place, event, from, sold, similar, validAgain, hasUsedTickets, outcome }: GameReport,
  site: SiteFormat,
): string {
  const soldText = validAgain ? `, with ${validAgain} sold that the move makes valid again` : sold ? `, with ${sold} sold` : '';
  const usedText = hasUsedTickets ? `; the tickets of guests who were checked in stay used, unless you run: event revalidate ${event}` : '';
  if (from !== undefined)
    return `${event} from ${formatStart(from, site)}${soldText}${outcome === 'skipped' ? '; --moves applies this' : usedText}`;
  if (status === 'cancelled') return event === undefined ? '' : `${event} was left as it is${soldText}; see event cancel`;
  if (status === 'cancelled_here') return `${event} is cancelled for good; see event create`;
  if (status === 'postponed_here') return `${event} is postponed, but the calendar has no new date; see event open`;
  if (status === 'postponed' && event !== undefined) return `${event}${outcome === 'skipped' ? ' was left as it is' : ''}${soldText}`;
  if (status === 'new' && outcome !== 'skipped' && venue === 'away') return `${event}; taken as you asked, but it looks like an away game`;
  if (status !== 'new' || outcome !== 'skipped') return event ?? '';
  if (similar !== undefined) return `may be ${similar}${soldText}; choose Moved or New in the window, or use event change or event create`;
  const where = venue === 'away' ? 'looks like an away game' : place === '' ? 'may be home or away' : 'not at the usual place';
  return `${where}; ${place === '' ? '' : '--place or '}--all takes it`;
}
