import { z } from 'zod';
import { type Attendance, formatMissingGates, type KindAttendance, type MissingGates } from '../../domain/gate/attendance';
import { nameIdSchema } from '../../domain/site/site';
import { formatClockTime, type TimeFormat } from '../../i18n/formatters';
import { parseEventId, parseOptional, rejectExtraWords, splitOptions } from '../../terminal/parsing';
import type { CommandDefinition } from '../definition';

const requestSchema = z.strictObject({ op: z.literal('attendance'), event: nameIdSchema.optional() });

export type AttendanceRequest = z.infer<typeof requestSchema>;

export interface AttendanceResponse extends MissingGates {
  readonly ok: true;
  readonly op: 'attendance';
  /** The event that was asked for, or all to which somebody came. An event's earlier days come before it. */
  readonly attendance: readonly Attendance[];
  readonly timeZone: string;
}

const KIND_TEXTS = { unreported: 'sold offline, not yet reported', conflict: 'let in offline with a copy or an invalid ticket' };

export const attendance = {
  op: 'attendance',
  permission: 'reports',
  requestSchema,
  help: [{ usage: 'attendance [event]', description: 'who came, by price and guest list; for one event, also by gate and quarter hour' }],
  parse(words): AttendanceRequest {
    const [event, ...extra] = splitOptions(words, []).positional;
    rejectExtraWords(extra, 'attendance takes one event');
    return { op: 'attendance', event: parseOptional(event, parseEventId) };
  },
  formatResponse: (response: AttendanceResponse, site) =>
    (response.attendance.flatMap((day) => formatAttendance(day, response, site)).join('\n') || 'nobody has come yet') +
    formatMissingGates(response, '\n'),
} as const satisfies CommandDefinition;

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
