import { expect, it } from 'vitest';
import type { CommandAttempt, CommandCall } from './history';
import { type Replay, toCommand } from './replay';
import { listWrites } from './responses';

it.each([
  { origin: 'the log', fields: {}, end: 4 },
  { origin: 'a ledger', fields: { requestId: 'offline:2:a:0', offline: 'p1' }, end: Infinity },
])('a print from $origin must be logged by $end, if its id is answered from the log at 4', ({ fields, end }) => {
  const print: CommandCall = { op: 'print', requestId: 'p1', sale: '2.1', tickets: [{ event: 'match', number: 1 }] };
  const buy: CommandCall = { op: 'buy', requestId: 'p1', items: [{ event: 'match', category: 'adult', n: 1 }] };
  const attempts = [
    { call: print, kiosk: 2, start: 1, end: 2, outcome: { kind: 'ok', answer: { offline: true } } },
    { call: buy, kiosk: 4, start: 3, end: 4, outcome: { kind: 'refused', reason: 'sold_out' } },
  ] as unknown as CommandAttempt[];
  const replay = { executed: [{ command: { ...toCommand(print, 2), ...fields }, position: { slot: 9, index: 0 } }] } as unknown as Replay;
  expect(listWrites(new Map([['p1', attempts]]), replay)).toMatchObject([{ start: 1, end }]);
});
