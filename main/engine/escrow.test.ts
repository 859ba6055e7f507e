import { expect, it } from 'vitest';
import { RESERVE } from '../tickets/testing/office';
import { command, order, Rig } from './testing/rig';

it.each([
  { op: 'lend', incarnation: 'incarnation1', certificate: 'A', after: RESERVE },
  { op: 'write-off', reserve: RESERVE, soldUpTo: 'stolen' },
  { op: 'change', change: { kind: 'remove', kiosk: 1 }, outcome: 'done' },
  { op: 'event', action: { kind: 'close', event: 'match' } },
  { op: 'shift', action: { kind: 'open', float: 0 } },
])('saves that a $op is chosen, so that a restart without a network applies it', (contents) => {
  const rig = new Rig();
  rig.apply(command('x', contents));
  expect(rig.inputs).toEqual([{ type: 'save-commit-index' }]);
});

it('notices a reserve without a ledger', () => {
  expect([new Rig().escrow.lostLedger, new Rig([]).escrow.lostLedger]).toEqual([false, true]);
});

it('does not list an offline sale as a request with an unknown outcome', () => {
  const rig = new Rig();
  rig.sell('a');
  expect(rig.escrow.pending([order('a'), order('b')])).toEqual([order('b')]);
});
