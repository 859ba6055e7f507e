import { expect, it } from 'vitest';
import type { LogEntryView } from '../../shared/api/log';
import { checkLogs } from './story';

/** Returns a log with one sale of these tickets in each slot. */
function createLog(...sales: number[][]): LogEntryView[] {
  return sales.map((tickets, index) => ({ slot: index + 1, commands: [{ op: 'buy', result: { ok: true, tickets } }] }) as never);
}

const LOG = createLog([1, 2], [3]);

it('the story accepts equal logs, whatever their ballots', () => {
  expect(() => checkLogs([LOG, LOG.map((entry) => ({ ...entry, ballot: '9.0.2' }))], 3)).not.toThrow();
});

it.each([
  ['another entry', [LOG, LOG, createLog([1], [2, 3])], 'kiosks 1 and 3 differ'],
  ['a shorter log', [LOG, LOG.slice(0, 1)], 'kiosks 1 and 2 differ'],
  ['a lost sale', [LOG.slice(0, 1)], 'their log has 1 2.'],
  ['a ticket that was sold twice', [createLog([1, 2], [2])], 'their log has 1 2 2.'],
])('the story fails for %s', (_, logs, message) => {
  expect(() => checkLogs(logs, 3)).toThrow(message);
});
