import { expect, it } from 'vitest';
import { buyCommand, EscrowRig } from '../testing/rig';

it('runs one write at a time, and answers each sale only after its own write', () => {
  const rig = new EscrowRig();
  rig.wait(500);
  for (const id of ['a', 'b']) rig.propose(buyCommand(id));
  expect([rig.records.length, rig.results.length]).toEqual([1, 0]);
  rig.sync();
  expect([rig.records.length, rig.results.length]).toEqual([2, 1]);
  rig.sync();
  expect(rig.results).toHaveLength(2);
});

it('marks a sale as in flight before it is written, and lets a repeat wait for that write', () => {
  const rig = new EscrowRig();
  rig.wait(500);
  rig.requests.start({ type: 'request', handle: 1, command: buyCommand('a'), timeoutMs: 5_000 });
  for (const id of ['a', 'a']) rig.propose(buyCommand(id));
  expect([rig.requests.get('a')?.isInFlight, rig.records.length, rig.results]).toEqual([true, 1, []]);
});
