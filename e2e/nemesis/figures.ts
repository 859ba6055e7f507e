import type { KioskId } from '../../shared/ballot';
import { type CommandCall, type HistoryLine, isAttempt, listAttempts } from './history';

/** Returns statistics about a history, which show whether enough happened for a clean check to mean something. Times are in ms. */
export function computeStats(history: readonly HistoryLine[]) {
  const attempts = history.filter(isAttempt);
  const countOutcomes = (kind: string) => attempts.filter(({ call, outcome }) => call.op !== 'show' && outcome.kind === kind).length;
  const sales = listAttempts(history, 'buy').filter(({ outcome }) => outcome.kind === 'ok');
  const latencies = sales.map(({ start, end }) => end - start).sort((a, b) => a - b);
  const saleTimes = sales.map(({ end }) => end).sort((a, b) => a - b);
  return {
    attempts: attempts.length,
    sold: countSucceeded(history, 'buy'),
    cancelled: countSucceeded(history, 'cancel'),
    voided: countSucceeded(history, 'void'),
    printed: countSucceeded(history, 'print'),
    changed: countSucceeded(history, 'change'),
    refused: countOutcomes('refused'),
    notSent: countOutcomes('not-sent'),
    unknown: countOutcomes('unknown'),
    confirmedShows: listAttempts(history, 'show').filter(({ outcome }) => outcome.kind === 'ok' && outcome.answer.confirmed).length,
    p50Ms: latencies[Math.floor(0.5 * latencies.length)] ?? 0,
    p99Ms: latencies[Math.floor(0.99 * latencies.length)] ?? 0,
    longestPauseMs: saleTimes.reduce((longest, time, index) => Math.max(longest, time - (saleTimes[index - 1] ?? time)), 0),
  };
}

function countSucceeded(history: readonly HistoryLine[], op: CommandCall['op']): number {
  return new Set(listAttempts(history, op).flatMap(({ call, outcome }) => (outcome.kind === 'ok' ? [call.requestId] : []))).size;
}

/**
 * Reports whether a kiosk outside `minority` has completed a sale that was first requested after `since`. `since` is in ms by the history's
 * clock.
 */
export function hasMajoritySold(history: readonly HistoryLine[], minority: readonly KioskId[], since: number): boolean {
  const buys = listAttempts(history, 'buy');
  const earlierIds = new Set(buys.filter(({ start }) => start <= since).map(({ call }) => call.requestId));
  return buys.some(({ call, kiosk, outcome }) => outcome.kind === 'ok' && !minority.includes(kiosk) && !earlierIds.has(call.requestId));
}
