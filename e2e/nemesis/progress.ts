import type { KioskId } from '../../shared/ballot';
import { type HistoryLine, isAttempt } from './history';

/** Whether a kiosk outside `minority` has completed a sale that was first requested after `since`, in ms of the history's clock. */
export function hasMajoritySold(history: readonly HistoryLine[], minority: readonly KioskId[], since: number): boolean {
  const buys = listBuys(history);
  const earlier = new Set(buys.filter(({ start }) => start <= since).map(({ id }) => id));
  return buys.some(({ id, kiosk, sold }) => sold && !minority.includes(kiosk) && !earlier.has(id));
}

/** The number of different requests that were sold. */
export function countSold(history: readonly HistoryLine[]): number {
  return new Set(listBuys(history).flatMap(({ id, sold }) => (sold ? [id] : []))).size;
}

/** The number of reads that a majority confirmed. */
export function countConfirmedShows(history: readonly HistoryLine[]): number {
  return history
    .filter(isAttempt)
    .filter(({ outcome }) => outcome.kind === 'ok' && 'confirmed' in outcome.answer && outcome.answer.confirmed).length;
}

function listBuys(history: readonly HistoryLine[]) {
  return history
    .filter(isAttempt)
    .flatMap(({ call, kiosk, start, outcome }) =>
      call.op === 'buy' ? [{ id: call.requestId, kiosk, start, sold: outcome.kind === 'ok' }] : [],
    );
}
