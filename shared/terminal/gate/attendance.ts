import type { AttendanceRequest, AttendanceResponse } from '../../commands/gate/attendance';
import { type Attendance, formatMissingGates, type KindAttendance } from '../../domain/gate/attendance';
import { formatClockTime, type TimeFormat } from '../../i18n/formatters';
import type { CommandWords } from '../definition';
import { parseEventId } from '../events/arguments';
import { parseOptional, rejectExtraWords, splitOptions } from '../parsing';

const KIND_TEXTS = { unreported: 'sold offline, not yet reported', conflict: 'let in offline with a copy or an invalid ticket' };

export const attendanceWords = {
  help: [{ usage: 'attendance [event]', description: 'who came, by price and guest list; for one event, also by gate and quarter hour' }],
  parse(words): AttendanceRequest {
    const [event, ...extra] = splitOptions(words, []).positional;
    rejectExtraWords(extra, 'attendance takes one event');
    return { op: 'attendance', event: parseOptional(event, parseEventId) };
  },
  formatResponse: (response: AttendanceResponse, site) =>
    (response.attendance.flatMap((day) => formatAttendance(day, response, site)).join('\n') || 'nobody has come yet') +
    formatMissingGates(response, '\n'),
} as const satisfies CommandWords;

function formatAttendance(day: Attendance, { attendance: days }: AttendanceResponse, site: TimeFormat): string[] {
  const { name, earlierDay, admitted, inside, kinds, gates, quarters } = day;
  const details = [
    ...gates.map((gate) => `  kiosk ${gate.kiosk}, ${gate.name}: ${gate.admitted}`),
    ...quarters.map((quarter) => `  from ${formatClockTime(quarter.from, site)}: ${quarter.admitted}`),
  ];
  return [
    `${name}: ${admitted} admitted${earlierDay === undefined ? `, ${inside} inside` : ' before its tickets were made valid again'}`,
    ...kinds.map(formatKind),
    ...(days.every(({ event }) => event === day.event) ? details : []),
  ];
}

function formatKind(row: KindAttendance): string {
  const { kind, admitted, issued, admittedThenRefunded, noShows } = row;
  return [
    `  ${'name' in row ? `${kind} ${row.name}` : KIND_TEXTS[row.kind]}: ${admitted}`,
    ...(issued === null ? [] : [`${kind === 'list' ? 'listed' : 'sold'}: ${issued}`]),
    ...(admittedThenRefunded === 0 ? [] : [`refunded since: ${admittedThenRefunded}`]),
    ...(noShows === null ? [] : [`no-shows: ${noShows}`]),
  ].join('; ');
}
