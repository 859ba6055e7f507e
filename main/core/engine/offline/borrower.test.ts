import { expect, it } from 'vitest';
import type { Command } from '../../../../shared/commands';
import { MAX_SALES_PER_SETTLE } from '../../../../shared/domain/reserves/reserves';
import { RESERVE_ID } from '../../tickets/testing/office';
import { buyCommand, EscrowRig } from '../testing/rig';

const CLOSED = { t: 'closed', reserve: RESERVE_ID };

const ops = (rig: EscrowRig) => rig.proposed.map(({ op }) => op);

it('borrows the next reserve first, and settles the old one only when it is durably closed', () => {
  const rig = new EscrowRig();
  rig.sell('a');
  rig.connect();
  expect(rig.proposed).toMatchObject([{ op: 'lend', wanted: [{ n: 10 }] }]);
  expect(rig.escrow.view()!.left).toMatchObject([{ n: 9 }]);
  rig.apply();
  expect(rig.escrow.view()!.left).toMatchObject([{ n: 10 }]);
  rig.wait(100);
  expect([rig.records.at(-1), ops(rig)]).toEqual([CLOSED, ['lend']]);
  rig.sync();
  expect(rig.proposed.slice(1)).toMatchObject([{ op: 'settle', sales: [{ requestId: 'a' }], last: true }]);
});

it('frees the unsold numbers only with the last page of sales', () => {
  const rig = new EscrowRig();
  rig.office.settle();
  rig.office.changeEvent({ capacity: 1_000, keep: 50 });
  rig.office.lend(RESERVE_ID, 50);
  for (let sale = 0; sale <= MAX_SALES_PER_SETTLE; sale += 1) rig.sell(`sale${sale}`);
  rig.connect();
  rig.apply();
  rig.sync();
  rig.apply();
  expect(rig.proposed.slice(1)).toMatchObject([{ last: false }, { last: true, sales: [{ requestId: `sale${MAX_SALES_PER_SETTLE}` }] }]);
});

it('reports a sale whose reserve the log does not have', () => {
  const rig = new EscrowRig();
  rig.sell('a');
  rig.office.settle([]);
  rig.connect();
  rig.apply();
  expect(rig.proposed[1]).toMatchObject({ op: 'settle', sales: [{ requestId: 'a' }] });
});

it('borrows only when it has a durable ledger', () => {
  const rig = new EscrowRig([]);
  rig.office.settle();
  rig.connect();
  expect(rig.proposed).toEqual([]);
  rig.sync();
  expect(rig.proposed).toMatchObject([{ op: 'lend', after: RESERVE_ID }]);
});

it.each<[string, (rig: EscrowRig) => unknown]>([
  ['it was removed', (rig) => rig.removeFromMembers()],
  ['it is stolen', ({ office }) => office.steal()],
  ['there is nothing to lend', ({ office }) => office.changeEvent({ keep: 0 })],
])('does not borrow if %s', (_, arrange) => {
  const rig = new EscrowRig();
  rig.office.settle();
  arrange(rig);
  rig.connect();
  expect(rig.proposed).toEqual([]);
});

it.each<[string, (rig: EscrowRig) => unknown]>([
  ['it is written off', ({ office }) => office.writeOff(10)],
  ['keep is lowered', ({ office }) => office.changeEvent({ keep: 9 })],
  ['keep is raised', ({ office }) => office.changeEvent({ capacity: 200, keep: 11 })],
  ['the pool has shrunk', ({ office }) => office.execute(buyCommand('a', 70))],
])('replaces its reserve when %s', (_, arrange) => {
  const rig = new EscrowRig();
  rig.connect();
  expect(rig.records).toEqual([]);
  arrange(rig);
  rig.wait(100);
  if (ops(rig).includes('lend')) rig.apply();
  expect(rig.records).toEqual([CLOSED]);
});

it.each<[string, (rig: EscrowRig) => unknown]>([
  ['it is recalled', ({ office }) => office.execute(buyCommand('a', 95))],
  ['the kiosk stops', (rig) => rig.step({ type: 'stopping' })],
  [
    'every price has a quota',
    ({ office }) => office.changeEvent({ quotas: ['adult', 'child'].map((category) => ({ category, quota: 50 })) }),
  ],
])('returns its reserve when %s', (_, arrange) => {
  const rig = new EscrowRig();
  arrange(rig);
  rig.connect();
  rig.sync();
  rig.apply();
  expect([ops(rig), rig.escrow.borrower.hasReturnedReserves]).toEqual([['settle'], true]);
});

it('closes a reserve that was lent after its ledger had ended', () => {
  const rig = new EscrowRig([{ t: 'ended' }]);
  rig.connect();
  expect(rig.records).toEqual([CLOSED]);
});

it('reports the sales of a reserve that was written off as stolen, frees none of its numbers, and borrows another', () => {
  const rig = new EscrowRig();
  rig.sell('a');
  rig.office.execute({ op: 'write-off', reserve: RESERVE_ID, soldUpTo: 'stolen' });
  rig.connect();
  rig.sync();
  rig.apply();
  expect(rig.proposed).toMatchObject([{ sales: [{ requestId: 'a' }], last: true }, { op: 'lend' }]);
  expect(rig.office.matchEvent).toMatchObject({ sold: 1, heldBack: 9 });
});

it('does not renew a reserve that the pool could not fill, until the fair shares change', () => {
  const rig = new EscrowRig();
  rig.office.settle();
  rig.connect();
  rig.apply({ ...rig.proposed[0]!, wanted: [{ event: 'match', n: 1 }] } as Command);
  rig.wait(100);
  expect(ops(rig)).toEqual(['lend']);
  rig.office.changeEvent({ keep: 9 });
  rig.wait(100);
  expect(ops(rig)).toEqual(['lend', 'lend']);
});
