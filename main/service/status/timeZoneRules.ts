// A government can change its clocks at short notice. The program's time zone rules are those of its runtime, and change only with an
// update of the program. The system has its own rules, with its own updates.

import { setImmediate } from 'node:timers/promises';
import type { KioskReport } from '../../../shared/api/kioskReport';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../shared/constants';
import { toWallClock } from '../../../shared/domain/day';
import type { EventState } from '../../../shared/domain/events/events';
import { type EventTimes, isOver } from '../../../shared/domain/events/eventTimes';
import { getStandardName } from '../../../shared/domain/site/region';
import { runCommand } from '../../lib/childProcess';

/** How often the events are looked at. The system is asked only if they have changed, or if its answer is `ASK_AGAIN_MS` old. */
export const LOOK_INTERVAL_MS = 5 * SECOND_MS;
export const ASK_AGAIN_MS = HOUR_MS;
const ASK_TIMEOUT_MS = MINUTE_MS;

/**
 * A shell script that prints the UTC offset, such as -0700, for each of its arguments from the third on. These are in seconds since 1970.
 * $1 and $2 are two names of the zone. It prints nothing if the system knows neither, because `date` would then silently answer for UTC.
 */
const OFFSETS_SCRIPT = `cd "\${TZDIR:-/usr/share/zoneinfo}" || exit 0
if [ -f "$1" ]; then export TZ=":$PWD/$1"; elif [ -f "$2" ]; then export TZ=":$PWD/$2"; else exit 0; fi
shift 2
${process.platform === 'linux' ? 'printf "@%s\\n" "$@" | date -f - +%z' : 'for time; do date -r $time +%z || exit; done'}`;

/** A time of an event, in ms since 1970, with the event's name. */
interface EventTime {
  readonly event: string;
  readonly at: number;
}

type ScheduledEvent = EventTimes & Pick<EventState, 'name' | 'cancelled'>;
type Mismatch = KioskReport['timeZoneMismatch'];

/** Returns the starts and ends of the events that are still to come, earliest first. `now` is in ms since 1970. */
export function listComingTimes(events: readonly ScheduledEvent[], now: number): EventTime[] {
  return events
    .filter((event) => !event.cancelled && !event.postponed && !isOver(event, now))
    .flatMap(({ name, starts, ends }) => [starts, ends].map((time) => ({ event: name, at: Date.parse(time ?? '') })))
    .filter(({ at }) => at > now - DAY_MS)
    .sort((a, b) => a.at - b.at);
}

/**
 * Returns the first of the times for which the program and the system show different clocks. It is null if they agree, or if the system
 * has no rules for the zone, as on Windows.
 * @throws Error if the system's `date` fails
 */
export async function findMismatch(timeZone: string, times: readonly EventTime[]): Promise<Mismatch> {
  if (process.platform === 'win32' || times.length === 0) return null;
  const standardName = getStandardName(timeZone);
  const seconds = times.map(({ at }) => String(Math.floor(at / SECOND_MS)));
  const output = await runCommand('/bin/sh', ['-c', OFFSETS_SCRIPT, 'sh', timeZone, standardName, ...seconds], ASK_TIMEOUT_MS);
  for (const [index, offset] of (output.match(/^[+-]\d{4}$/gm) ?? []).entries()) {
    const { event, at } = times[index]!;
    const offsetMs = -Date.parse(`1970-01-01T00:00${offset.slice(0, 3)}:${offset.slice(3)}`);
    const [program, system] = [toWallClock(at, timeZone), at + offsetMs];
    if (Math.abs(program - system) >= MINUTE_MS) return { event, program, system };
    // Intl is slow, and a site may have a thousand events.
    await setImmediate();
  }
  return null;
}

/** Compares the rules in the background. `read` never waits. */
export class TimeZoneRules {
  private mismatch: Mismatch = null;
  private question = '';
  private askedAt = Number.NEGATIVE_INFINITY;
  private nextLookAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly getQuestion: () => Parameters<typeof findMismatch>,
    private readonly log: (line: string) => void,
    private readonly ask = findMismatch,
  ) {}

  /** Returns the latest result, and begins the next comparison if it is due. */
  read(): Mismatch {
    if (performance.now() >= this.nextLookAt) void this.update();
    return this.mismatch;
  }

  private async update(): Promise<void> {
    this.nextLookAt = Number.POSITIVE_INFINITY;
    try {
      const question = this.getQuestion();
      const text = JSON.stringify(question);
      if (text === this.question && performance.now() - this.askedAt < ASK_AGAIN_MS) return;
      this.question = text;
      this.askedAt = performance.now();
      this.mismatch = await this.ask(...question);
    } catch (error) {
      this.mismatch = null;
      this.log(`warning: the system's time zone rules can't be read: ${String(error).trim().split('\n').at(-1)}`);
    } finally {
      this.nextLookAt = performance.now() + LOOK_INTERVAL_MS;
    }
  }
}
