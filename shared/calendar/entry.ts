// This file must not import ical.js, or the renderer and the kiosk would both load that library at start-up.

/** The time limit for parsing a calendar. It is needed because ical.js loops forever on some recurrence rules. */
export const CALENDAR_TIMEOUT_MS = 10_000;

/** One game or performance in a calendar. */
export interface CalendarEntry {
  /** An id that stays the same when the calendar is updated. It is unique within the file. */
  readonly uid: string;
  readonly name: string;
  /** The location, or an empty string if the calendar gives none. */
  readonly place: string;
  /** The start time in ISO 8601. It has the site's UTC offset, so its first ten characters are the local date. */
  readonly starts: string;
  readonly ends?: string;
  /** Set if the entry has a date but no start time yet. */
  readonly allDay?: true;
  /** Set if the calendar says that the game is cancelled. */
  readonly cancelled?: true;
  /** Set if the calendar says that the game is postponed. The times are usually the old ones. */
  readonly postponed?: true;
}

export interface Calendar {
  /** The entries, sorted by start time. */
  readonly entries: readonly CalendarEntry[];
  /** The names of the entries that were left out because their name, date or time zone can't be read. A missing name is "?". */
  readonly unreadable: readonly string[];
}

/** Returns the prefix of the UID that is generated for an entry without a usable one. The date and a counter complete the UID. */
export function formatGeneratedUidPrefix(name: string): string {
  return `~${name}/`;
}

/** Splits a generated UID into its counter and what comes before. Returns null for any other UID. */
export function parseGeneratedUid(uid: string): { readonly nameAndDay: string; readonly number: number } | null {
  const match = /^(~.*\/\d{4}-\d\d-\d\d)\/(\d+)$/.exec(uid);
  return match && { nameAndDay: match[1]!, number: Number(match[2]) };
}
