import ICAL from 'ical.js';
import { DAY_MS, EVENT_NAME_LENGTH_MAX, UID_LENGTH_MAX } from '../constants';
import { fromWallClock, toLocalIso, toWallClock } from '../domain/day';
import { checkFileSize } from '../domain/importFiles';
import { appError } from '../i18n/messages';
import { type Calendar, type CalendarEntry, formatGeneratedUidPrefix } from './entry';
import { findTimeZone } from './timeZones';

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

/** A date or time as the calendar gives it. */
interface CalendarTime {
  /** The wall-clock time, expressed as ms since 1970 as if it were UTC. See `toWallClock`. */
  readonly wallClockMs: number;
  readonly isDate: boolean;
  /** Converts a wall-clock time to ms since 1970, using the time zone that the calendar gives for this value. */
  readonly toEpoch: (wall: number) => number;
}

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
  /** The VEVENTs that override a single occurrence of a recurring event, grouped by UID. */
  private readonly exceptions = new Map<string, ICAL.Component[]>();
  private readonly zones = new Map<string, CalendarTime['toEpoch']>();
  /** The time zone for times that don't specify one. */
  private readonly defaultZone: string;

  constructor(
    private readonly calendar: ICAL.Component,
    private readonly siteZone: string,
    private readonly now: number,
  ) {
    this.defaultZone = findTimeZone(readText(calendar, 'x-wr-timezone')) ?? siteZone;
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
    for (const event of this.events.filter((candidate) => candidate.hasProperty('recurrence-id')))
      this.exceptions.set(readText(event, 'uid'), [...(this.exceptions.get(readText(event, 'uid')) ?? []), event]);
  }

  /** Yields an entry for each occurrence of an event. @throws Error if the event is unreadable */
  *read(event: ICAL.Component): Generator<CalendarEntry> {
    const [start] = this.readTimes(event, 'dtstart');
    const name = readName(event);
    if (start === undefined || name === '') throw new Error('an event needs a name and a start');
    // Skip a bye (a week without a game), which some feeds list as if it were a game.
    if (/\b(vs\.?|at) bye( week)?$/i.test(name)) return;
    const uid = readText(event, 'uid');
    const description = readRawValue(event, 'description');
    const details = { name, place: truncate(readText(event, 'location')), ...readCancellation(event, description) };
    const durationMs = this.readDurationMs(event, start);
    const isTimeTba = /\bTB[AD]\b/.test(`${name} ${description}`);
    const [replaced] = this.readTimes(event, 'recurrence-id');
    const isSeries = replaced === undefined && (event.hasProperty('rrule') || event.hasProperty('rdate'));
    for (const date of isSeries ? this.expandSeries(event, start) : [start]) {
      const dateInSeries = isSeries ? date : replaced;
      const suffix = dateInSeries === undefined || uid === '' ? '' : `/${this.toSiteDay(dateInSeries)}`;
      yield { uid: uid + suffix, ...details, ...this.toTimes(date, durationMs, isTimeTba) };
    }
  }

  /** Yields the occurrences of a recurring event from today on, skipping any that are excluded or overridden. */
  private *expandSeries(event: ICAL.Component, start: CalendarTime): Generator<CalendarTime> {
    const replaced = (this.exceptions.get(readText(event, 'uid')) ?? []).flatMap((other) => this.readTimes(other, 'recurrence-id'));
    const excluded = new Set([...this.readTimes(event, 'exdate'), ...replaced].map((time) => this.toSiteDay(time)));
    const isWanted = (date: CalendarTime) => date.wallClockMs > this.now - 2 * DAY_MS && !excluded.has(this.toSiteDay(date));
    const rule = event.getFirstPropertyValue('rrule');
    if (rule !== null && !(rule instanceof ICAL.Recur)) throw new Error('invalid rule');
    yield* [start, ...this.readTimes(event, 'rdate')].filter(isWanted);
    if (rule === null) return;
    // Check the rule's end date (UNTIL) here. It may be in UTC, and ical.js can't compare that with the wall-clock times we pass to it.
    const until = rule.until && this.parseTime(rule.until.toString(), start.toEpoch);
    const last = until
      ? until.toEpoch(until.wallClockMs + (until.isDate ? DAY_MS - 1 : 0))
      : rule.count
        ? Infinity
        : this.now + RECURRENCE_HORIZON_MS;
    rule.until = null;
    const iterator = rule.iterator(toIcalTime(start.wallClockMs));
    for (let next = iterator.next(); next; next = iterator.next()) {
      const date = { ...start, wallClockMs: next.toUnixTime() * 1_000 };
      if (date.wallClockMs > last - DAY_MS && date.toEpoch(date.wallClockMs) > last) return;
      if (date.wallClockMs > start.wallClockMs && isWanted(date)) yield date;
    }
  }

  /** Returns how long an event lasts, in ms, or 0 if it has neither an end nor a duration. */
  private readDurationMs(event: ICAL.Component, start: CalendarTime): number {
    const [end] = this.readTimes(event, 'dtend');
    if (end !== undefined)
      return start.isDate ? end.wallClockMs - start.wallClockMs : end.toEpoch(end.wallClockMs) - start.toEpoch(start.wallClockMs);
    const duration = readText(event, 'duration');
    return /^\+?P.*\d/.test(duration) ? ICAL.Duration.fromString(duration).toSeconds() * 1_000 : 0;
  }

  private toTimes(start: CalendarTime, durationMs: number, isTimeTba: boolean): Pick<CalendarEntry, 'starts' | 'ends' | 'allDay'> {
    const format = (at: number) => toLocalIso(at, this.siteZone);
    const hasEnd = durationMs >= 60_000 && durationMs <= RECURRENCE_HORIZON_MS;
    const days = Math.round(durationMs / DAY_MS);
    // Some calendars represent an all-day event as starting at midnight, either in their own time zone or in the site's.
    const isWholeDays = days >= 1 && durationMs === days * DAY_MS;
    let midnight = start.wallClockMs;
    if (!start.isDate && !(midnight % DAY_MS === 0 && isWholeDays)) {
      const at = start.toEpoch(start.wallClockMs);
      midnight = toWallClock(at, this.siteZone);
      const isAllDay = midnight % DAY_MS === 0 && (isTimeTba || !hasEnd || days >= 1);
      if (!isAllDay) return { starts: format(at), ...(hasEnd ? { ends: format(at + durationMs) } : {}) };
    }
    const formatDay = (day: number) => format(fromWallClock(midnight + day * DAY_MS, this.siteZone));
    return { starts: formatDay(0), allDay: true, ...(hasEnd && days > 1 ? { ends: formatDay(days) } : {}) };
  }

  private toSiteDay({ wallClockMs, isDate, toEpoch }: CalendarTime): string {
    return new Date(isDate ? wallClockMs : toWallClock(toEpoch(wallClockMs), this.siteZone)).toISOString().slice(0, 10);
  }

  private readTimes(event: ICAL.Component, name: string): CalendarTime[] {
    return event.getAllProperties(name).flatMap((property) => {
      const [, { tzid }, , ...values] = property.toJSON();
      return values.map((value: unknown) => this.parseTime(String(value), (wall) => this.findZone(tzid || this.defaultZone)(wall)));
    });
  }

  /**
   * Parses a date or time string from ical.js. Unlike ical.js's own parser, it accepts a date without `VALUE=DATE`, and it throws for an
   * impossible date such as February 30.
   */
  private parseTime(text: string, toEpoch: CalendarTime['toEpoch']): CalendarTime {
    const [, date, time, utc] = /^(2\d{3}-\d\d-\d\d|19\d\d-\d\d-\d\d)(?:T(\d\d:\d\d):\d{0,2}(Z)?)?/.exec(text) ?? [];
    const wallClockMs = Date.parse(`${date}T${time ?? '00:00'}:00Z`);
    if (new Date(wallClockMs).toISOString().slice(0, 10) !== date) throw new Error('no such date');
    return { wallClockMs, isDate: time === undefined, toEpoch: utc === undefined ? toEpoch : (utcTime) => utcTime };
  }

  /**
   * Returns a function that converts wall-clock times in the zone `tzid` to ms since 1970.
   * @throws Error if the zone is neither well known nor defined in the file
   */
  private findZone(tzid: string): CalendarTime['toEpoch'] {
    if (!this.zones.has(tzid)) {
      const own = this.calendar.getTimeZoneByID(tzid);
      const hasRules = Boolean(own?.component.getFirstSubcomponent());
      // Prefer the file's own definition of the zone, except for IANA zones such as America/Denver. Files often define those with
      // incomplete or outdated rules.
      const known = hasRules && !tzid.includes('/') ? null : findTimeZone(tzid);
      if (known === null && !hasRules) throw new Error('unknown time zone');
      this.zones.set(tzid, (wall) => (known === null ? wall - own.utcOffset(toIcalTime(wall)) * 1_000 : fromWallClock(wall, known)));
    }
    return this.zones.get(tzid)!;
  }
}

function toIcalTime(wall: number): ICAL.Time {
  return ICAL.Time.fromDateTimeString(new Date(wall).toISOString().slice(0, 19));
}

function readRawValue(component: ICAL.Component, name: string): string {
  return String(component.getFirstProperty(name)?.toJSON()[3] ?? '');
}

function readText(component: ICAL.Component, name: string): string {
  return cleanText(readRawValue(component, name));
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
function readCancellation(event: ICAL.Component, description: string): Pick<CalendarEntry, 'cancelled' | 'postponed'> {
  const summary = readSummary(event);
  const remark =
    (removeCancelledRemark(summary) === summary ? undefined : findRemark(summary)) ??
    CANCELLED_IN_DESCRIPTION.exec(description)?.[0] ??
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
