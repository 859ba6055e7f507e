import { expect, it } from 'vitest';
import { recovery } from '../../../core/tickets/fixtures';
import type { HandInReport } from '..';
import { TestLog } from '../testing/log';

const open = (log: TestLog, kiosk: number) => log.execute({ op: 'shift', kiosk, action: { kind: 'open', float: 0 } });
const close = (log: TestLog, shift: number) => log.execute({ op: 'shift', action: { kind: 'close', shift, counted: 1_000 } });
const bank = (log: TestLog, ...shifts: number[]) =>
  log.execute({
    op: 'bank',
    action: { kind: 'make', total: 1_000 * shifts.length, shifts: shifts.map((shift) => ({ shift })), bag: 'A7' },
  });
const takeBack = (log: TestLog, deposit: number) => log.execute({ op: 'bank', action: { kind: 'take-back', deposit, reason: 'Wrong' } });
const read = ({ shop }: TestLog) =>
  shop.deposits.all.map(({ shifts, takenBack }) => [shifts.map(({ shift, cash }) => [shift, cash]), !!takenBack]);

/** Both logs have the closed shift 1, and the open shift 2. */
function fork(before = (_site: TestLog) => {}) {
  const site = new TestLog();
  for (const kiosk of [1, 2]) open(site, kiosk);
  close(site, 1);
  before(site);
  const other = site.fork();
  site.apply(recovery());
  const handIn = async () => ((await site.enter(await other.handIn())) as HandInReport).shiftNotes?.map(({ code }) => code) ?? [];
  return { site, other, handIn };
}

it('a deposit enters once, after the closing of its shift, and with the amounts that it had before a recount', async () => {
  const { site, other, handIn } = fork();
  close(other, 2);
  bank(other, 1, 2);
  other.execute({ op: 'recount', shift: 2, counted: 700, reason: 'Mistyped' });
  expect([await handIn(), await handIn(), read(site)]).toEqual([[], [], read(other)]);
  expect(site.shop.deposits.all).toMatchObject([{ bag: 'A7', at: other.shop.deposits.all[0]!.at }]);
});

it('a deposit that was taken back there frees its shift for the one that followed', async () => {
  const { site, other, handIn } = fork((log) => bank(log, 1));
  takeBack(other, 1);
  bank(other, 1);
  expect([await handIn(), read(site)]).toEqual([[], read(other)]);
});

it('a deposit that was taken back here stays so', async () => {
  const { site, handIn } = fork((log) => bank(log, 1));
  takeBack(site, 1);
  expect([await handIn(), site.shop.deposits.findByShift(1)]).toEqual([[], undefined]);
});

it('a deposit of which a shift is banked here is only shown', async () => {
  const { site, other, handIn } = fork();
  for (const log of [site, other]) bank(log, 1);
  expect([await handIn(), site.shop.deposits.all.length]).toEqual([['lost_banked', 'lost_deposit'], 1]);
});

it('a deposit of a lost shift is only shown, although another shift has its number here', async () => {
  const { site, other, handIn } = fork();
  for (const log of [site, other]) open(log, 3);
  for (const log of [site, other]) close(log, 3);
  bank(other, 1, 3);
  expect([await handIn(), read(site)]).toEqual([expect.arrayContaining(['lost_banked', 'lost_deposit']), []]);
});
