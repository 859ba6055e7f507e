import { expect, it } from 'vitest';
import type { SaleView } from '../../../../shared/api/service';
import { toEnglish } from '../../../../shared/i18n/messages';
import type { LedgerRecord } from '../../../core/formats/ledger';
import { createRefundShiftFinder, listPaidRefunds } from '../../../core/tickets';
import { recovery } from '../../../core/tickets/fixtures';
import { OfflineEvening } from '../../operator/testing/offlineEvening';
import { planLedgers } from '../ledgers/ledgers';
import { buildEntries } from '../stages';
import { TestLog, UID } from '../testing/log';
import { describeMoneyWithoutShift } from './shifts';

it('a hand-in is booked to the shifts that both logs have, and not to one that only has the same number', async () => {
  const open = (log: TestLog, kiosk: number) => log.execute({ op: 'shift', kiosk, action: { kind: 'open', float: 5_000 } });
  const site = new TestLog();
  for (const kiosk of [1, 2]) open(site, kiosk);
  const other = site.fork();
  site.apply(recovery());
  for (const log of [site, other]) open(log, 3);
  const sales = [1, 2, 3].map((kiosk) => other.sell(3, { kiosk, shift: kiosk })!);
  for (const kiosk of [2, 3]) expect(other.refund(sales[0]!, kiosk, { kiosk, shift: kiosk })).toMatchObject({ ok: true });
  const shiftNotes = [{ code: 'late_shift_unknown', values: [3, '$24.00', '$24.00'] }, { code: 'lost_final' }, { code: 'lost_shift' }];
  expect(await site.enter(await other.handIn())).toMatchObject({ shiftNotes });
  expect(sales.map((sale) => site.shop.sale(sale)?.shift)).toEqual([1, 2, null]);
  expect([1, 2, 3].map((shift) => site.shop.shifts.view(shift)?.expected)).toEqual([8_600, 7_400, 5_000]);
  site.refund(sales[0]!, 1, { kiosk: 3, shift: 3, clerk: 'ben' });
  const sale = site.shop.sale(sales[0]!)!;
  expect(sale.reversals.map((refund) => createRefundShiftFinder(site.shop)(sale, refund))).toEqual([2, null, 3]);
  expect(listPaidRefunds(site.shop, site.shop.shifts.view(3)!)).toMatchObject([{ clerk: 'ben' }]);
});

it.each([
  { clerks: ['mia', 'ben', 'kim'], counts: [1, 2, 3] },
  { clerks: ['mia', 'ben', 'kim'], counts: [1, 1, 1] },
  { clerks: ['mia', 'mia', 'mia'], counts: [1, 2, 1] },
])('a shift does not list the refunds that another log has paid in the next one: %o', async ({ clerks, counts }) => {
  const site = new TestLog();
  site.execute(openShift(5_000));
  const sales = counts.map((count) => site.sell(count, { shift: 1 })!);
  const refund = (log: TestLog, index: number, shift: number) =>
    expect(log.execute({ op: 'void', sale: sales[index]!, shift, clerk: clerks[index]! })).toMatchObject({ ok: true });
  const other = site.fork();
  site.apply(recovery());
  refund(other, 0, 1);
  closeShift(other, 1);
  other.execute(openShift(5_000));
  refund(other, 1, 2);
  await site.enter(await other.handIn(), undefined, 'declined');
  refund(site, 2, 1);
  const findShift = (sale: SaleView) => createRefundShiftFinder(site.shop)(sale, sale.reversals[0]!);
  expect(sales.map((sale) => findShift(site.shop.sale(sale)!))).toEqual([1, null, 1]);
});

const openShift = (float: number) => ({ op: 'shift', action: { kind: 'open', float } }) as const;
const closeShift = (log: TestLog, shift: number) => log.execute({ op: 'shift', action: { kind: 'close', shift, counted: 0 } });
const listExpected = ({ shop }: TestLog) => shop.shifts.list(null, 9).map(({ expected }) => expected);

/** Hands in these ledgers, and returns what is said about their shifts, or null if the log has stopped answering. */
async function enterLedgers(site: TestLog, lists: LedgerRecord[][], commandsMax?: number) {
  const ledgers = lists.map((records) => ({ file: 'ledger.db', records, missingRecords: [], missingSales: [] }));
  const report = await site.enter({ log: null, ledgers, keys: [], unread: [] }, commandsMax);
  return report.ok ? (report.shiftNotes ?? []).map(toEnglish) : null;
}

/** A shift with $50, and sales for $60 in cash and $12 by card. */
function sellOffline(evening = new OfflineEvening()) {
  evening.execute(openShift(5_000));
  evening.sell(5, 'cash');
  evening.sell(1, 'card');
  return evening;
}
const REFUSED = expect.stringMatching(/kiosk 1 .* another one open; .* sales of \$72.00 .* \$50.00 starting cash, and \$60.00 from sales/);

it.each([0, 1, 2, 3])('late sales stay out of every later shift, if a hand-in is repeated after %i commands', async (count) => {
  const { log, records } = sellOffline();
  log.execute(openShift(10_000));
  await enterLedgers(log, [records], count);
  closeShift(log, 1);
  log.execute(openShift(20_000));
  expect(await enterLedgers(log, [records, records])).toEqual([REFUSED]);
  closeShift(log, 2);
  expect(await enterLedgers(log, [records])).toEqual([REFUSED]);
  expect(listExpected(log)).toEqual([20_000, 10_000]);
});

it('a hand-in that opens the old shift says to close it, until that is done', async () => {
  const { log, records } = sellOffline();
  await enterLedgers(log, [records], 2);
  expect(await enterLedgers(log, [records])).toEqual([
    expect.stringMatching(/open as shift 1; .* close it now, before that kiosk sells or reconnects/),
  ]);
  closeShift(log, 1);
  expect(await enterLedgers(log, [records])).toEqual([]);
  expect(listExpected(log)).toEqual([11_000]);
});

it('a kiosk that reconnects goes on in the shift that it has open, and a later hand-in has nothing to say', async () => {
  const evening = sellOffline();
  const { log, records } = evening;
  log.execute(openShift(5_000));
  evening.reconnect(log);
  expect(await enterLedgers(log, [records])).toEqual([]);
  expect(listExpected(log)).toEqual([11_000]);
});

it('a shift of a ledger takes no sales of the next one, nor of a lost shift whose number it gets', async () => {
  const evening = new OfflineEvening();
  const { log, records } = evening;
  const site = log.fork();
  site.apply({ ...recovery(), members: recovery().members.map((member) => ({ ...member, node: 2 })) });
  log.execute(openShift(1_000));
  evening.sell(2, 'cash');
  closeShift(log, 1);
  evening.execute(openShift(2_000));
  evening.sell(1, 'cash');
  evening.reconnect(log);
  closeShift(log, 2);
  sellOffline(evening);
  expect(await enterLedgers(site, [records])).toEqual([
    expect.stringMatching(/sales of \$24.00 .* lacks their shift/),
    REFUSED,
    expect.stringContaining('open as shift 1'),
  ]);
  expect(listExpected(site)).toEqual([3_200]);
});

it('the kiosk that has recovered keeps the shifts that it has opened since', async () => {
  const evening = new OfflineEvening();
  evening.log.apply(recovery());
  evening.log.execute(openShift(1_000));
  evening.sell(2, 'cash');
  expect(await enterLedgers(evening.log, [evening.records])).toEqual([]);
  expect(listExpected(evening.log)).toEqual([3_400]);
});

it('the money of a lost shift is what its drawer has kept', async () => {
  const site = new TestLog();
  const other = site.fork();
  site.apply(recovery());
  other.execute(openShift(0));
  const sell = (count: number, kind: string) => other.sell(count, { shift: 1, payment: { kind } })!;
  const findValues = async () => {
    const report = await site.enter(await other.handIn());
    return report.ok && report.shiftNotes?.filter(({ code }) => code === 'late_shift_unknown').map(({ values }) => values);
  };
  other.execute({ op: 'void', sale: sell(3, 'cash'), shift: 1 });
  const kept = sell(1, 'cash');
  expect(await findValues()).toEqual([[1, '$12.00', '$12.00']]);
  other.refund(sell(2, 'card'), other.shop.sale(kept)!.items[0]!.tickets[0]! + 1, { shift: 1 });
  other.sell(4, { shift: 1, requestId: 'unpaid' });
  expect(await findValues()).toEqual([[1, '$72.00', '$60.00']]);
  expect(other.execute({ op: 'cancel', target: 'unpaid' })).toMatchObject({ ok: true });
  // Another drawer pays this refund.
  expect(site.execute({ op: 'void', sale: kept, kiosk: 2, manager: true })).toMatchObject({ ok: true });
  expect(await findValues()).toEqual([[1, '$24.00', '$12.00']]);
});

it('the money of a lost shift leaves out a sale that its kiosk has reported and then cancelled', async () => {
  const evening = new OfflineEvening();
  const { log, records, sales } = evening;
  const site = log.fork();
  site.apply(recovery());
  log.execute(openShift(0));
  evening.sell(1, 'cash');
  evening.sell(4, 'card');
  evening.reconnect(site);
  expect(await enterLedgers(site, [records])).toEqual([expect.stringMatching(/sales of \$60.00 .* lacks their shift/)]);
  const { requestId: target } = site.shop.sale(sales.at(-1)!.sale)!;
  expect(site.execute({ op: 'cancel', target, incarnation: 'incarnation1' })).toMatchObject({ ok: true });
  expect(await enterLedgers(site, [records])).toEqual([expect.stringMatching(/sales of \$12.00 .* lacks their shift/)]);
});

it.for(['cancellation', 'failed payment'])('a %s that comes after the Z report corrects it, and is no late refund', async (kind) => {
  const site = new TestLog();
  site.execute(openShift(0));
  site.sell(2, { shift: 1, requestId: 'unpaid' });
  const other = site.fork();
  site.apply(recovery());
  closeShift(site, 1);
  const { sale } = other.shop.findSaleByRequest('unpaid')!;
  other.execute(kind === 'cancellation' ? { op: 'cancel', target: 'unpaid' } : { op: 'void', sale, unpaid: true, kiosk: 2 });
  const report = await site.enter(await other.handIn());
  expect(report.ok && report.shiftNotes).toBeUndefined();
  expect(site.shop.shifts.view(1)?.closed).toMatchObject({ cancelledSince: { cash: { cents: 2_400 } } });
});

it("the sales of an unknown log go into a shift only if that log comes along, and shows that the shift is the site's", async () => {
  const other = new TestLog();
  other.execute(openShift(1_000));
  const site = other.fork();
  other.apply(recovery());
  other.sell(2, { shift: 1 });
  const handIn = await other.handIn();
  const bare = site.fork();
  const ledger: LedgerRecord[] = [
    { t: 'begun', uid: UID },
    { t: 'sale', sale: { ...handIn.log!.sales[0]!.sale, sale: '3.1001.k3f' } },
  ];
  expect(await enterLedgers(bare, [ledger])).toEqual([expect.stringMatching(/sales of \$24.00 .* lacks their shift/)]);
  // A restore, and a kiosk that has set its data aside, read the ledger beside the log that it goes into.
  const restored = site.fork();
  const ledgers = [{ file: 'ledger.db', records: ledger, missingRecords: [], missingSales: [] }];
  const { stages, shifts } = planLedgers(restored.shop, { ledgers, kiosk: 1, uid: UID, isOwnLog: true });
  for (const entry of buildEntries(stages, restored.shop, 1)) restored.apply(entry);
  expect(describeMoneyWithoutShift(restored.shop, shifts)).toMatchObject([{ code: 'late_shift_unknown', values: [1, '$24.00', '$24.00'] }]);
  await site.enter(handIn);
  expect([bare, restored, site].map(listExpected)).toEqual([[1_000], [1_000], [3_400]]);
});

it.each([true, false])(
  'a late refund is in the Z report of its shift, or else a message names it (closed before: %s)',
  async (isClosed) => {
    const site = new TestLog();
    site.execute(openShift(5_000));
    const [known, counted] = [site.sell(2, { shift: 1 })!, site.sell(1, { shift: 1 })!];
    site.execute({ op: 'void', sale: counted, shift: 1 });
    const other = site.fork();
    site.apply(recovery());
    other.sell(5, { shift: 1 });
    const sales = [known, other.sell(1, { shift: 1 })!, other.sell(4, { shift: 1, payment: { kind: 'card' } })!];
    for (const sale of sales) expect(other.execute({ op: 'void', sale, shift: 1 })).toMatchObject({ ok: true });
    if (isClosed) closeShift(site, 1);
    const report = await site.enter(await other.handIn());
    expect(report.ok && report.shiftNotes?.map(toEnglish)).toEqual(
      isClosed ? [expect.stringMatching(/shift 1 .* refunds of \$84.00 .* \$36.00 in cash/)] : undefined,
    );
    expect(listExpected(site)).toEqual([isClosed ? 7_400 : 11_000]);
  },
);
