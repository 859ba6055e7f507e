import type { KioskId } from '../../../shared/ballot';
import { isClearlyAfter, isPossibleTime } from '../../../shared/clocks';
import { MINUTE_MS } from '../../../shared/constants';
import { formatClockTime, type TimeFormat } from '../../../shared/i18n/formatters';
import { type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import type { EngineView } from '../../core/engine';

export interface ClockFacts extends TimeFormat, Pick<EngineView, 'clockDispute' | 'clockOffMs' | 'canPropose'> {
  readonly self: KioskId;
  /** The site's time and the log's time, in ms since 1970. */
  readonly siteTime: number;
  readonly logTime: number;
}

/** Returns a warning that names the wrong clocks or, if it is not clear which are wrong, shows all times. Returns null if all agree. */
export function findClockWarning(facts: ClockFacts): LocalizedMessage | null {
  const { self, clockDispute, clockOffMs, canPropose, siteTime, logTime } = facts;
  const format = (time: number) => formatClockTime(time, facts);
  // While there is a leader, it corrects the log's time.
  if (clockDispute === null)
    return !canPropose && isClearlyAfter(logTime, siteTime) ? localized('clock_before_log', format(siteTime), format(logTime)) : null;
  const { clocks, wrong } = clockDispute;
  const listTimes = (listed: typeof clocks) => listed.map(({ node: kiosk, time }) => `${kiosk}: ${format(time)}`).join('; ');
  const times = clocks.map(({ time }) => time);
  if (wrong.length === 0 && clocks.length > 1 && !isClearlyAfter(Math.max(...times), Math.min(...times)))
    return localized('clocks_changed', format(times[0]!), format(siteTime));
  if (wrong.length === 0) return localized('clocks_differ', listTimes(clocks), format(siteTime));
  if (!wrong.includes(self))
    return localized('clock_of_other', listTimes(clocks.filter(({ node: kiosk }) => wrong.includes(kiosk))), format(siteTime));
  const { time } = clocks.find(({ node: kiosk }) => kiosk === self)!;
  if (!isPossibleTime(time)) return localized('clock_impossible', format(time));
  const minutes = Math.round(Math.abs(clockOffMs) / MINUTE_MS);
  return localized(clockOffMs > 0 ? 'clock_ahead' : 'clock_behind', minutes * 60, format(time), format(siteTime));
}
