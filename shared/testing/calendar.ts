/** Builds an iCalendar file from its lines. */
export function buildCalendar(...lines: readonly string[]): Buffer {
  return Buffer.from(['BEGIN:VCALENDAR', 'VERSION:2.0', ...lines, 'END:VCALENDAR', ''].join('\r\n'));
}

/** Builds a VEVENT. `start` is what follows DTSTART, such as `:20270109T030000Z`. An empty `uid` is left out. */
export function buildGame(uid: string, name: string, start: string, ...lines: readonly string[]): string {
  return ['BEGIN:VEVENT', ...(uid === '' ? [] : [`UID:${uid}`]), `SUMMARY:${name}`, `DTSTART${start}`, ...lines, 'END:VEVENT'].join('\r\n');
}

/** A rule without any date, for which ical.js searches forever. */
export const IMPOSSIBLE_RULE = 'RRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30';
