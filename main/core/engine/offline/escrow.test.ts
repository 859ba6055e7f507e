import { expect, it } from 'vitest';
import { RESERVE_ID } from '../../tickets/testing/office';
import { buyCommand, command, EscrowRig } from '../testing/rig';

it.each([
  { op: 'lend', incarnation: 'incarnation1', after: RESERVE_ID, wanted: [] },
  { op: 'stolen', kiosks: [2] },
  { op: 'write-off', reserve: RESERVE_ID, soldUpTo: 'stolen' },
  { op: 'change', change: { kind: 'remove', kiosk: 1 }, outcome: 'done' },
  { op: 'event', action: { kind: 'close', event: 'match' } },
  { op: 'shift', action: { kind: 'open', float: 0 } },
  { op: 'reset-code', hash: 'a'.repeat(64) },
  { op: 'replace', sale: '9.1', seed: 'a'.repeat(32) },
])('saves that a $op is chosen, so that a restart without a network applies it', (contents) => {
  const rig = new EscrowRig();
  rig.apply(command('x', contents));
  expect(rig.inputs).toEqual([{ type: 'save-commit-index', slot: rig.office.shop.applied }]);
});

it('notices a reserve without a ledger', () => {
  expect([new EscrowRig().escrow.isLedgerLost, new EscrowRig([]).escrow.isLedgerLost]).toEqual([false, true]);
});

it('does not list an offline sale as a request with an unknown outcome', () => {
  const rig = new EscrowRig();
  rig.sell('a');
  for (const id of ['a', 'b']) rig.requests.journal(buyCommand(id), true);
  expect(rig.requests.listUndecided()).toEqual([buyCommand('b')]);
});
