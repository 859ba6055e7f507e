import { expect, it } from 'vitest';
import { hasMajoritySold } from './figures';
import type { HistoryLine } from './history';

function buy(requestId: string, kiosk: number, start: number, kind = 'ok'): HistoryLine {
  return { type: 'attempt', kiosk, start, call: { op: 'buy', requestId }, outcome: { kind } } as HistoryLine;
}

it.each([
  ['a new sale', true, buy('new', 2, 110)],
  ['a sale at the kiosk that is cut off', false, buy('new', 1, 110)],
  ['a sale that began before the cut', false, buy('new', 2, 90)],
  ['a retry of an earlier sale', false, buy('old', 2, 110)],
  ['an unknown outcome', false, buy('new', 2, 110, 'unknown')],
])('%s shows that the majority sells: %s', (_, expected, attempt) => {
  expect(hasMajoritySold([buy('old', 3, 50), attempt], [1], 100)).toBe(expected);
});
