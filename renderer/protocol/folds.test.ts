import { expect, it } from 'vitest';
import type { TraceEvent } from '../../shared/commands/site/trace';
import { findFoldings } from './folds';
import { toRows } from './rows';

/** Each line is a message such as "2 5 promise". `-` is a pause. */
function draw(...lines: string[]): string[] {
  let at = 0;
  const events = lines.flatMap((line) => {
    if (line === '-') at += 60_000;
    const [from, to, type, slot] = line.split(' ');
    const slots = slot === undefined ? {} : { slots: [Number(slot), Number(slot)] };
    const message = { kind: 'message', from: Number(from), to: Number(to), type, ballot: '1.1.2', text: line, at, ...slots };
    return line === '-' ? [] : { ...message, ...(type === 'ping' && { isMissed: true }) };
  });
  const numbered = events.map((event, index) => ({ ...event, seq: index + 1 }) as TraceEvent);
  const rows = toRows(numbered, new Set(), findFoldings(numbered));
  expect(rows.filter(({ skippedCount }) => skippedCount > 0)).toEqual([]);
  return rows.map(({ fold, event }) => fold ?? event.text);
}

it('keeps the messages of the paper, and gives each other kind one line', () => {
  const growth = ['5 2 log-request', '2 5 log-page 3', '2 1 accept 9', '1 2 accepted 9', '2 1 commit 9', '2 5 barrier', '2 5 prepare'];
  const repeats = ['5 2 barrier-ack', '5 2 promise', '2 5 prepare', '5 2 promise 9', '5 2 promise', '2 1 accept 9', '5 2 log-request'];
  expect(draw(...growth, ...repeats, '2 1 accept 10')).toEqual([
    ...['catchUp', '2 1 accept 9', '1 2 accepted 9', 'barrier'],
    ...['2 5 prepare', '5 2 promise', 'repeat', '2 1 accept 10'],
  ]);
});

it('folds a heartbeat only if it was answered after all', () => {
  expect(draw('2 3 ping', '2 1 ping', '3 2 pong')).toEqual(['lateHeartbeat', '2 1 ping']);
});

it('gives a kind a new line after a pause, even if the pause ends with that kind', () => {
  expect(draw('5 2 log-request', '2 5 log-page', '-', '4 2 log-request', '2 4 log-page')).toEqual(['catchUp', 'catchUp']);
});
