/** What the books say about sales that were never paid. */
import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../../shared/constants';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { ShopState } from '../../core/tickets';
import { applyOne, bootstrapSite, buy, event, type PartialCommand } from '../../core/tickets/fixtures';
import { Reports, type ReportsDeps } from '../reports';

/** Ann sells three tickets of 12.00 in shift 1 at kiosk 1, as sale 4.1. Shift 2 is open at kiosk 2. Both began with 100.00. */
function openSite(kind: 'cash' | 'card') {
  const site = {
    shop: bootstrapSite(event('match', 9)),
    run(command: PartialCommand, at = HOUR_MS) {
      const result = applyOne(site.shop, { ...command, at });
      expect(result).toMatchObject({ ok: true });
      return result;
    },
    async sumColumns(...columns: string[]) {
      const text = (await reports.exportCsv({ what: 'sales', query: {} }, 'en')).bytes.toString();
      const [header, ...rows] = text
        .trim()
        .split(/\r?\n/)
        .map((line) => line.replaceAll('"', '').split(','));
      return columns.map((column) => rows.reduce((sum, row) => sum + Number(row[header!.indexOf(column)]), 0));
    },
  };
  const reports = new Reports({
    site: 'ucsb',
    shop: () => site.shop,
    now: () => site.shop.now,
    history: { range: async () => [] },
    venueSettings: () => ({ ...VENUE_SETTINGS, timeZone: 'UTC' }),
    kioskName: String,
  } as unknown as ReportsDeps);
  for (const kiosk of [1, 2]) site.run({ op: 'shift', action: { kind: 'open', float: 10_000 }, kiosk });
  site.run({ ...buy('sale', '3 match', { clerk: 'ann' }), payment: { kind }, shift: 1 });
  return { site, reports };
}

const CASES = (['cash', 'card'] as const).flatMap((kind) =>
  [false, true].flatMap((isClosed) => [0, 1].flatMap((day) => [1, 3].map((n) => ({ kind, isClosed, day, n })))),
);

it.for(CASES)('books $n unpaid $kind tickets to their own shift, closed: $isClosed, on day $day', async ({ kind, isClosed, day, n }) => {
  const { site, reports } = openSite(kind);
  const [cents, at] = [n * 1_200, day * DAY_MS + 2 * HOUR_MS];
  const cash = kind === 'cash' ? cents : 0;
  const counted = kind === 'cash' ? 13_600 - cents : 10_000;
  const close = (time: number) => site.run({ op: 'shift', action: { kind: 'close', shift: 1, counted } }, time);
  if (isClosed) close(HOUR_MS);
  await reports.report({});
  const tickets = [1, 2, 3].slice(0, n).map((number) => ({ event: 'match', number }));
  const result = site.run({ op: 'void', sale: '4.1', tickets, unpaid: true, kiosk: 2, clerk: 'bob' }, at);
  expect(result).toMatchObject({ unpaid: true, total: cents, refund: { cash: 0, card: 0 } });
  if (!isClosed) close(at);
  site.run({ op: 'shift', action: { kind: 'close', shift: 2, counted: 10_000 }, kiosk: 2 }, at);

  for (const shop of [site.shop, new ShopState(site.shop.snapshot())]) {
    site.shop = shop;
    const [own, other] = await Promise.all([1, 2].map((shift) => reports.shiftReport(shop.shifts.view(shift)!)));
    expect(other).toMatchObject({ expected: 10_000, refunds: [], totals: { back: { card: { cents: 0 } } } });
    // The Z report keeps its shortage.
    if (isClosed) expect(own).toMatchObject({ refunds: [], closed: { difference: 0 - cash, cancelledSince: { [kind]: { cents } } } });
    else expect(own).toMatchObject({ refunds: [{ unpaid: true, isUndo: false, cents }], closed: { difference: 0 } });
    for (const query of [{}, { from: 0, to: DAY_MS }, { from: DAY_MS, to: 2 * DAY_MS }]) {
      const { statement, totals, shifts } = (await reports.report(query)).drawers!;
      expect(statement.lines).toMatchObject({ unexplained: 0, noDrawer: 0, over: 0 });
      if (shifts.some(({ shift }) => shift === 1)) expect(totals.reductions.refund).toEqual({ count: 1, cents });
    }
    expect(await site.sumColumns('refund shift', 'amount refunded')).toEqual([1, cents / 100]);
  }
  expect([1, 2].map((kiosk) => reports.listUnpaidElsewhere(kiosk))).toEqual([['4.1'], []]);
});

it.for(['cash', 'card'] as const)('has a cancelled %s sale in no total of the export, as in Reports', async (kind) => {
  const { site, reports } = openSite(kind);
  site.run({ op: 'cancel', target: 'sale' });
  const columns = ['tickets', 'net revenue', 'tickets refunded', 'amount refunded', `${kind} taken`, `${kind} refunded`];
  expect(await site.sumColumns(...columns)).toEqual(columns.map(() => 0));
  expect((await reports.report({})).totals).toMatchObject({ cents: 0, refundedCents: 0 });
});
