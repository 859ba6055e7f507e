import type { TraceRequest, TraceResponse } from '../../commands/site/trace';
import { nameTraceEvent } from '../../commands/site/traceEvents';
import { toWallClock } from '../../domain/day';
import type { CommandWords } from '../definition';
import { rejectExtraWords, splitOptions } from '../parsing';

/** The width of the column with a message's type, as in the transcripts, but with the first of the two spaces after it. */
const TYPE_WIDTH = 12;

export const traceWords = {
  help: [
    { usage: 'trace [--watch] [--json]', description: 'the Paxos messages that this kiosk sent and received; --watch: also those to come' },
  ],
  parse(words): TraceRequest {
    const { positional, options } = splitOptions(words, [], { flags: ['watch', 'json'] });
    rejectExtraWords(positional, 'trace stands alone, or with --watch or --json');
    return { op: 'trace', watch: options.has('watch') || undefined, json: options.has('json') || undefined };
  },
  formatResponse(response: TraceResponse): string {
    return [`kiosk ${response.kiosk}: ${response.role}, promised ${response.ballot}`, ...formatTraceEvents(response, 0)].join('\n');
  },
} as const satisfies CommandWords;

/**
 * Formats a kiosk's events as lines, with the site's time of day. Lines in brackets give the date, and say where events are left out.
 * @param after the `seq` of the last event that was printed before these, or 0
 */
export function formatTraceEvents(
  { kiosk, timeZone, events }: Pick<TraceResponse, 'kiosk' | 'timeZone' | 'events'>,
  after: number,
): string[] {
  // The times are in ISO 8601 in every region, because a trace is compared with log files.
  const times = events.map(({ at }) => new Date(toWallClock(at, timeZone) + (at % 1_000)).toISOString().split(/[TZ]/));
  return events.flatMap((event, index) => {
    const [date, time] = times[index]!;
    const isNewDay = index === 0 ? after === 0 : date !== times[index - 1]![0];
    const skippedCount = event.seq - (events[index - 1]?.seq ?? after) - 1;
    const who = event.kind === 'message' ? `${event.from} ${event.isMissed ? '-x' : '->'} ${event.to}` : String(kiosk);
    return [
      ...(skippedCount > 0 ? [`(${skippedCount} skipped)`] : []),
      ...(isNewDay ? [`(${date}, ${timeZone})`] : []),
      `${time}  ${who.padEnd(6)}  ${nameTraceEvent(event).padEnd(TYPE_WIDTH)} ${event.text}`,
    ];
  });
}
