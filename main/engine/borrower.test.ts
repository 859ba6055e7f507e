import { expect, it } from 'vitest';
import { REPORTED_MAX } from '../../shared/domain/reserves';
import { RESERVE } from '../tickets/testing/office';
import { order, Rig } from './testing/rig';

const CLOSED = { t: 'closed', reserve: RESERVE };

it('settles once, and only when the reserve is durably closed', () => {
  const rig = new Rig();
  rig.sell('a');
  rig.connect();
  rig.wait(100);
  expect(rig.records.at(-1)).toEqual(CLOSED);
  expect(rig.proposed).toEqual([]);
  rig.sync();
  rig.wait(100);
  expect(rig.proposed).toMatchObject([{ op: 'settle', sales: [{ requestId: 'a' }], last: true }]);
});

it('frees the unsold numbers only with the last page of sales', () => {
  const rig = new Rig();
  rig.office.settle();
  rig.office.change({ capacity: 1_000, keep: 50 });
  rig.office.lend(RESERVE);
  for (let sale = 0; sale <= REPORTED_MAX; sale += 1) rig.sell(`sale${sale}`);
  rig.connect();
  rig.sync();
  rig.apply();
  expect(rig.proposed).toMatchObject([{ last: false }, { last: true, sales: [{ requestId: `sale${REPORTED_MAX}` }] }]);
});

it('reports a sale whose reserve the log does not have', () => {
  const rig = new Rig();
  rig.sell('a');
  rig.office.settle([]);
  rig.connect();
  rig.sync();
  expect(rig.proposed).toMatchObject([{ op: 'settle', sales: [{ requestId: 'a' }] }]);
});

it('borrows only when it has a durable ledger', () => {
  const rig = new Rig([]);
  rig.office.settle();
  rig.connect();
  expect(rig.proposed).toEqual([]);
  rig.sync();
  expect(rig.proposed).toMatchObject([{ op: 'lend', after: RESERVE }]);
});

it.each<[string, (rig: Rig) => unknown]>([
  ['it was removed', (rig) => rig.remove()],
  ['its certificate is revoked', ({ config }) => Object.assign(config, { isRevoked: () => true })],
  ['there is nothing to lend', ({ office }) => office.change({ keep: 0 })],
])('does not borrow if %s', (_, arrange) => {
  const rig = new Rig();
  rig.office.settle();
  arrange(rig);
  rig.connect();
  expect(rig.proposed).toEqual([]);
});

it.each<[string, (rig: Rig) => unknown]>([
  ['it is recalled', ({ office }) => office.give(order('a', 95))],
  ['it is written off', ({ office }) => office.writeOff(10)],
  ['keep is lowered', ({ office }) => office.change({ keep: 9 })],
  ['keep is raised', ({ office }) => office.change({ keep: 11 })],
  ['the pool has shrunk', ({ office }) => office.give(order('a', 70))],
])('closes its reserve when %s', (_, arrange) => {
  const rig = new Rig();
  rig.connect();
  expect(rig.records).toEqual([]);
  arrange(rig);
  rig.wait(100);
  expect(rig.records).toEqual([CLOSED]);
});

it('closes a reserve that was lent after its ledger had ended', () => {
  const rig = new Rig([{ t: 'ended' }]);
  rig.connect();
  expect(rig.records).toEqual([CLOSED]);
});

it('reports the sales of a stolen reserve, and borrows again only with a new certificate', () => {
  const rig = new Rig();
  rig.sell('a');
  rig.config.isRevoked = (serial) => serial === 'A';
  rig.connect();
  rig.apply();
  rig.sync();
  rig.apply();
  expect(rig.proposed).toMatchObject([{ soldUpTo: 'stolen' }, { sales: [{ requestId: 'a' }], last: false }]);
  rig.config.certificate = () => 'B';
  rig.wait(100);
  rig.apply();
  expect(rig.proposed.slice(2)).toMatchObject([{ last: true }, { op: 'lend', certificate: 'B' }]);
});

it('renews a reserve for its size only after the fair shares have changed', () => {
  const rig = new Rig();
  rig.office.settle();
  rig.connect();
  rig.apply();
  rig.office.tickets.reserves.judgeSize = () => 'small';
  rig.wait(100);
  expect(rig.records).toEqual([]);
  rig.office.change({ keep: 11 });
  rig.wait(100);
  expect(rig.records).toMatchObject([{ t: 'closed' }]);
});
