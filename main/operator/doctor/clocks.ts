import { doClocksAgree, isPossibleTime } from '../../../shared/clocks';
import { formatClockTime } from '../../../shared/domain/day';
import type { Check } from '../../../shared/domain/findings';
import * as texts from '../../../shared/i18n/en';
import { checkClock } from '../../../shared/readiness/checks';
import { badCheck } from './checks';

/**
 * Checks each clock against the time that most of them show. Every complaint includes the times, because a majority can be wrong too.
 * @param clocks what the kiosks' clocks show at one moment, in ms since 1970
 * @param isInDoubt whether the running kiosk has reason to doubt the majority, for example because it saw those clocks jump
 */
export function checkClocks(
  clocks: readonly { readonly kiosk: number; readonly time: number }[],
  timeZone: string,
  isInDoubt = false,
): readonly Check[] {
  const { remedy, onlyKiosk } = texts.ready.clock;
  const possible = clocks.filter(({ time }) => isPossibleTime(time)).sort((a, b) => a.time - b.time);
  const median = possible[possible.length >> 1]?.time ?? 0;
  const hasMajority = !isInDoubt && 2 * possible.filter(({ time }) => doClocksAgree(time, median)).length > possible.length;
  const times = clocks.map(({ kiosk, time }) => `kiosk ${kiosk} says ${formatClockTime(time, timeZone)}`).join(', ');
  const checks = clocks.flatMap(({ kiosk, time }): Check[] => {
    const name = `clock of kiosk ${kiosk}`;
    if (!isPossibleTime(time)) return [badCheck(name, `it says ${formatClockTime(time, timeZone)}, which can't be right`, remedy)];
    if (!hasMajority) return [];
    const finding = checkClock(time - median, texts);
    if (finding.state !== 'good') return [{ name, ...finding, what: `${finding.what}: ${times}` }];
    return [{ name, ...finding, what: possible.length === 1 ? onlyKiosk : finding.what }];
  });
  return hasMajority || possible.length === 0 ? checks : [...checks, badCheck('clocks', `they disagree: ${times}`, remedy)];
}
