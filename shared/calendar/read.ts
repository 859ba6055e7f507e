import ICAL from 'ical.js';
import { DAY_MS, EVENT_NAME_LENGTH_MAX, UID_LENGTH_MAX } from '../constants';
import { groupBy } from '../domain/groupBy';
import { checkFileSize } from '../domain/importFiles';
import { appError } from '../i18n/messages';
import { type Calendar, type CalendarEntry, formatGeneratedUidPrefix } from './entry';
import { type CalendarTime, CalendarTimes, parseTime, toEpoch, toIcalTime } from './times';

const ENTRIES_MAX = 5_000;
/** How far into the future a recurring event without an end is expanded. */
const RECURRENCE_HORIZON_MS = 366 * DAY_MS;

/** Matches the win/loss marker, such as [W], that sports feeds put before the name of a finished game. */
const RESULT_PREFIX = /^\[[WLTDN]\]\s*/;
/** Matches a trailing "Presented by" with no sponsor after it. Feeds from Sidearm Sports append it even to games without a sponsor. */
const EMPTY_SPONSOR_SUFFIX = / - Presented by:?$/i;
const POSTPONED_WORDS = /postponed|ppd|verschoben/;
const CANCELLED_WORDS = `(?:cancell?ed|abgesagt|${POSTPONED_WORDS.source})`;
/** What may follow the word: a full stop, and a reason in brackets, as in "Ppd. (rain)". */
const REMARK_SUFFIX = /\.?(?: \([^()]{1,40}\))?/.source;
const CANCELLED_REMARK = `[[(*]*${CANCELLED_WORDS}\\b${REMARK_SUFFIX}`;
const CANCELLED_IN_NAME = new RegExp(`^${CANCELLED_REMARK}[\\])*:\\s–-]*|[\\s,–-]+${CANCELLED_REMARK}[\\])*]*$`, 'i');
/** Matches a word such as "Cancelled" that stands alone on a line, or ends a line after a comma. "Cancelled if it rains" does not match. */
const CANCELLED_IN_DESCRIPTION = new RegExp(`(?:^|,) *${CANCELLED_WORDS} *$`, 'im');
const HTML_ENTITIES = new Map(
  Object.entries({
    amp: '&',
    lt: '<',
    gt: '>',
    quot: '"',
    apos: "'",
    nbsp: ' ',
    ndash: '–',
    mdash: '—',
    lsquo: '‘',
    rsquo: '’',
    ldquo: '“',
    rdquo: '”',
    szlig: 'ß',
    reg: '®',
  }),
);
/** Maps the accent name in an HTML entity, such as `acute` in `&eacute;`, to its Unicode combining character. */
const COMBINING_ACCENTS = new Map(
  Object.entries({ grave: '\u0300', acute: '\u0301', circ: '\u0302', tilde: '\u0303', uml: '\u0308', cedil: '\u0327' }),
);

/**
 * Parses an iCalendar file. A malicious file can make this function loop forever, so the caller must abort it after `CALENDAR_TIMEOUT_MS`,
 * and must never run it on the kiosk's thread.
 * @param timeZone the site's time zone
 * @param now the current time in ms since 1970; earlier occurrences of recurring events are skipped
 * @throws AppError if the file is not a complete calendar with at least one entry, or is too large
 */
export function readCalendar(bytes: Uint8Array, timeZone: string, now: number): Calendar {
  checkFileSize('calendar', bytes.length);
  const entries: CalendarEntry[] = [];
  const unreadable: string[] = [];
  for (const calendar of parseCalendars(decodeText(bytes))) {
    const reader = new EntryReader(calendar, timeZone, now);
    for (const event of reader.events) {
      try {
        for (const entry of reader.read(event)) if (entries.push(entry) > ENTRIES_MAX) break;
      } catch {
        unreadable.push(readName(event) || '?');
      }
      if (entries.length + unreadable.length > ENTRIES_MAX) throw appError('calendar_too_long', ENTRIES_MAX);
    }
  }
  if (entries.length === 0) throw appError(unreadable.length === 0 ? 'calendar_empty' : 'calendar_unreadable');
  return { entries: makeUidsUnique(entries.sort((a, b) => Date.parse(a.starts) - Date.parse(b.starts))), unreadable };
}

/** Decodes a file to text. Folded (wrapped) lines are joined before decoding, because a fold may split a multi-byte UTF-8 character. */
function decodeText(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder('utf-16le').decode(bytes).replace(/\r?\n[ \t]/g, '');
  const [tab, lineFeed, carriageReturn, space] = [9, 10, 13, 32];
  const isFold = (index: number) => bytes[index] === lineFeed && (bytes[index + 1] === space || bytes[index + 1] === tab);
  const unfolded = bytes.filter((byte, index) => !(isFold(index) || isFold(index - 1) || (byte === carriageReturn && isFold(index + 1))));
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(unfolded);
  } catch {
    return new TextDecoder('windows-1252').decode(unfolded);
  }
}

function parseCalendars(text: string): ICAL.Component[] {
  if (text.trim() === '') throw appError('calendar_empty');
  if (!/^\s*BEGIN:VCALENDAR/i.test(text)) throw appError(/^\s*</.test(text) ? 'calendar_is_web_page' : 'not_a_calendar');
  const lines = text.split(/[\r\n]+/).flatMap((line) => repairLine(line.trim()) ?? []);
  const end = lines.findLastIndex((line) => /^(BEGIN|END):/i.test(line));
  if (lines[end]?.toUpperCase() !== 'END:VCALENDAR') throw appError('calendar_damaged');
  try {
    const parsed = ICAL.parse(lines.slice(0, end + 1).join('\r\n'));
    return (typeof parsed[0] === 'string' ? [parsed] : parsed).map((calendar: unknown[]) => new ICAL.Component(calendar));
  } catch {
    throw appError('calendar_damaged');
  }
}

/**
 * Returns a line that is safe to pass to ical.js, or null if the line must be dropped. Without this step, one bad line would make the whole
 * file unreadable. Bad lines usually come from a multi-line description that was not folded.
 */
function repairLine(line: string): string | null {
  if (/^(BEGIN|END):/i.test(line)) return /^\w+:[A-Z-]+$/i.test(line) ? line : null;
  // Drop malformed lines, and start or end times with a UTC offset: ical.js would ignore the offset and get the time wrong.
  if (!/^[\w-]+(;[\w-]+=.*)?:./.test(line) || /^DT(START|END).*T\d+[+-]\d/i.test(line)) return null;
  try {
    ICAL.parse.property(line);
    return line;
  } catch {
    // Replace a bad recurrence rule with an invalid placeholder. Dropping the rule would import the series as a single event.
    return /^RRULE/i.test(line) ? 'RRULE;VALUE=TEXT:invalid' : null;
  }
}

/** Converts the VEVENTs of one VCALENDAR to entries. */
class EntryReader {
  readonly events: readonly ICAL.Component[];
  private readonly eventsByUid: ReadonlyMap<string, readonly ICAL.Component[]>;
  private readonly times: CalendarTimes;

  constructor(
    calendar: ICAL.Component,
    siteZone: string,
    private readonly now: number,
  ) {
    this.times = new CalendarTimes(calendar, readText(calendar, 'x-wr-timezone'), siteZone);
    // A file may hold several revisions of an event. Only the latest counts.
    const all = calendar.getAllSubcomponents('vevent').map((event) => ({
      event,
      key: ['uid', 'recurrence-id'].map((name) => readText(event, name)).join(),
      name: readName(event),
      sequence: Number(readText(event, 'sequence')) || 0,
    }));
    const latest = new Map([...all].sort((a, b) => a.sequence - b.sequence).map((revision) => [revision.key, revision]));
    this.events = all
      .filter(({ key, name, sequence }) => key === ',' || sequence === latest.get(key)!.sequence || name !== latest.get(key)!.name)
      .map(({ event }) => event);
    this.eventsByUid = new Map(groupBy(this.events, readUid).map((group) => [readUid(group[0]!), group]));
  }

  /** Yields an entry for each occurrence of an event. @throws Error if the event is unreadable */
  *read(event: ICAL.Component): Generator<CalendarEntry> {
    const { start, durationMs } = this.readSpan(event);
    const name = readName(event);
    if (name === '') throw new Error('an event needs a name');
    // Skip a bye (a week without a game), which some feeds list as if it were a game.
    if (/\b(vs\.?|at) bye( week)?$/i.test(name)) return;
    const uid = readUid(event);
    const details = { name, place: truncate(readText(event, 'location')), ...readCancellation(event) };
    const relatives = this.eventsByUid.get(uid)!;
    const [replaced] = this.times.read(event, 'recurrence-id');
    // An occurrence is known by its day in the series, even after it has been moved or has got a time.
    const seriesStart = replaced === undefined ? start : this.readSpan(relatives.find(isSeries) ?? event).start;
    for (const time of isSeries(event) ? this.expandSeries(event, start, relatives) : [start]) {
      const day = uid !== '' && (replaced || isSeries(event)) ? this.times.toDay(replaced ?? time, seriesStart) : null;
      const suffix = day === null ? '' : `/${new Date(day).toISOString().slice(0, 10)}`;
      yield { uid: uid + suffix, ...details, ...this.times.toSiteTimes(time, durationMs) };
    }
  }

  /**
   * Yields the occurrences of a recurring event from today on, skipping any that are excluded, or replaced by one of `relatives`. ical.js
   * expands only the rule: its `RecurExpansion` compares dates with times as if both were in UTC, and misses some EXDATEs.
   */
  private *expandSeries(event: ICAL.Component, start: CalendarTime, relatives: readonly ICAL.Component[]): Generator<CalendarTime> {
    const toDay = (time: CalendarTime) => this.times.toDay(time, start);
    const replaced = relatives.flatMap((other) => this.times.read(other, 'recurrence-id'));
    const excluded = new Set([...this.times.read(event, 'exdate'), ...replaced].map(toDay));
    const isWanted = (time: CalendarTime) => time.wallClockMs > this.now - 2 * DAY_MS && !excluded.has(toDay(time));
    const rule = event.getFirstPropertyValue('rrule');
    if (rule !== null && !(rule instanceof ICAL.Recur)) throw new Error('invalid rule');
    const added = this.times.read(event, 'rdate').map((time) => (start.isDate ? { ...start, wallClockMs: toDay(time) } : time));
    yield* [start, ...added].filter(isWanted);
    if (rule === null) return;
    const until = rule.until && parseTime(rule.until.toString(), start.zone);
    let last = rule.count ? Infinity : this.now + RECURRENCE_HORIZON_MS;
    if (until) last = until.isDate || start.isDate ? start.zone(toDay(until) + DAY_MS) - 1 : toEpoch(until);
    rule.until = null;
    const iterator = rule.iterator(toIcalTime(start.wallClockMs));
    for (let next = iterator.next(); next; next = iterator.next()) {
      const time = { ...start, wallClockMs: next.toUnixTime() * 1_000 };
      if (time.wallClockMs > last - DAY_MS && toEpoch(time) > last) return;
      if (time.wallClockMs > start.wallClockMs && isWanted(time)) yield time;
    }
  }

  /**
   * Returns an event's start, and how long it lasts, in ms, or 0 if it doesn't say. However the file writes an all-day event, its start is
   * a date from here on.
   */
  private readSpan(event: ICAL.Component): { readonly start: CalendarTime; readonly durationMs: number } {
    const [start] = this.times.read(event, 'dtstart');
    if (start === undefined) throw new Error('an event needs a start');
    const [end] = this.times.read(event, 'dtend');
    const duration = readText(event, 'duration');
    const statedMs = /^\+?P.*\d/.test(duration) ? ICAL.Duration.fromString(duration).toSeconds() * 1_000 : 0;
    if (!start.isDate && !/^true$/i.test(readText(event, 'x-microsoft-cdo-alldayevent'))) {
      const durationMs = end === undefined ? statedMs : toEpoch(end) - toEpoch(start);
      const isTimeTba = /\bTB[AD]\b/.test(`${readName(event)} ${readRawValue(event, 'description')}`);
      if (!this.times.isAllDay(start, durationMs, isTimeTba)) return { start, durationMs };
    }
    const date = this.times.toDate(start);
    return { start: date, durationMs: end === undefined ? statedMs : this.times.toDay(end, date, DAY_MS / 2) - date.wallClockMs };
  }
}

function isSeries(event: ICAL.Component): boolean {
  return !event.hasProperty('recurrence-id') && (event.hasProperty('rrule') || event.hasProperty('rdate'));
}

function readRawValue(component: ICAL.Component, name: string): string {
  return String(component.getFirstProperty(name)?.toJSON()[3] ?? '');
}

function readText(component: ICAL.Component, name: string): string {
  return cleanText(readRawValue(component, name));
}

function readUid(event: ICAL.Component): string {
  return readText(event, 'uid');
}

function readSummary(event: ICAL.Component): string {
  return readText(event, 'summary').replace(RESULT_PREFIX, '').replace(EMPTY_SPONSOR_SUFFIX, '');
}

/** Returns what may be a remark in an event's name, without its suffix, or an empty text. */
function findRemark(summary: string): string {
  return CANCELLED_IN_NAME.exec(summary)?.[0].replace(new RegExp(`(${CANCELLED_WORDS})${REMARK_SUFFIX}`, 'i'), '$1') ?? '';
}

/**
 * Removes a remark such as "CANCELLED" from an event's name. The word counts as a remark only if punctuation or capitals set it apart, or
 * if the rest of the name has the form "A vs B". A title such as "Cancelled Culture" is left unchanged.
 */
function removeCancelledRemark(summary: string): string {
  const remark = findRemark(summary);
  const name = summary.replace(CANCELLED_IN_NAME, '');
  // An abbreviation is in capitals anyway, and may be a team's name.
  const standsOut = remark === remark.toUpperCase() && name !== name.toUpperCase() && remark.trim() !== 'PPD';
  const isSetApart = /[^\p{L}\s]/u.test(remark) || standsOut;
  return isSetApart || /^$|\s(vs?\.?|gegen)\s/i.test(name) ? name : summary;
}

/**
 * Finds out whether a game is cancelled or postponed. The standard has no status for a postponed game, so feeds may give it the status
 * CANCELLED. A remark in the name therefore counts first, then one in the description, and then the status.
 */
function readCancellation(event: ICAL.Component): Pick<CalendarEntry, 'cancelled' | 'postponed'> {
  const summary = readSummary(event);
  const remark =
    (removeCancelledRemark(summary) === summary ? undefined : findRemark(summary)) ??
    CANCELLED_IN_DESCRIPTION.exec(readRawValue(event, 'description'))?.[0] ??
    /^(cancell?ed|postponed)$/i.exec(readText(event, 'status'))?.[0];
  if (remark === undefined) return {};
  return POSTPONED_WORDS.test(remark.toLowerCase()) ? { postponed: true } : { cancelled: true };
}

function readName(event: ICAL.Component): string {
  return truncate(removeCancelledRemark(readSummary(event)));
}

/** Decodes HTML entities, which feeds often copy from web pages, and collapses white space and control characters into single spaces. */
function cleanText(text: string): string {
  const decode = (entity: string, name: string) => {
    const code = name.startsWith('#') ? Number(name.replace('#', '0')) : 0;
    if (code > 0 && code <= 0x10ffff) return String.fromCodePoint(code);
    const accent = COMBINING_ACCENTS.get(name.slice(1));
    return accent === undefined ? (HTML_ENTITIES.get(name) ?? entity) : name.charAt(0) + accent;
  };
  return text
    .replace(/&(?:amp;)?(#?\w{1,8});/g, decode)
    .replace(/[\s\p{Cc}\p{Cs}\p{Bidi_Control}]+/gu, ' ')
    .normalize()
    .trim();
}

function truncate(text: string): string {
  return text.length <= EVENT_NAME_LENGTH_MAX ? text : `${text.slice(0, EVENT_NAME_LENGTH_MAX - 1).replace(/\p{Cs}$/u, '')}…`;
}

/** Removes duplicate entries. If an entry's UID is missing, not unique or too long, a new one is generated from its name and date. */
function makeUidsUnique(entries: readonly CalendarEntry[]): CalendarEntry[] {
  const distinct = [...new Map(entries.map((entry) => [`${entry.uid} ${entry.name} ${entry.starts}`, entry])).values()];
  const counts = new Map<string, number>();
  const count = (uid: string) => counts.set(uid, (counts.get(uid) ?? 0) + 1).get(uid);
  for (const { uid } of distinct) count(uid);
  return distinct.map((entry) => {
    if (counts.get(entry.uid) === 1 && entry.uid !== '' && entry.uid.length <= UID_LENGTH_MAX) return entry;
    const nameAndDay = formatGeneratedUidPrefix(entry.name) + entry.starts.slice(0, 10);
    return { ...entry, uid: `${nameAndDay}/${count(nameAndDay)}` };
  });
}
