import { expect, it, vi } from 'vitest';
import type { ReportQuery } from '../../shared/api/reports';
import type { Command } from '../../shared/commands';
import { DAY_MS, HOUR_MS } from '../../shared/constants';
import { byDepth } from '../../shared/testing/depth';
import { VENUE_SETTINGS } from '../../shared/testing/venue';
import { ShopState } from '../core/tickets';
import { Rows } from '../core/tickets/collections/rows';
import { batch, buy, event, type PartialCommand } from '../core/tickets/fixtures';
import { TestBoxOffice } from '../core/tickets/testing/office';
import { Random } from '../simulator/random';
import { Reports, type ReportsDeps } from './reports';

const DAY_COUNT = 8;
const SEEDS = Array.from({ length: byDepth({ quick: 1, all: 3, nightly: 30 }) }, (_, seed) => seed);

function createReports(shop: () => ShopState): Reports {
  const venueSettings = () => ({ ...VENUE_SETTINGS, timeZone: 'UTC' });
  return new Reports({ shop, now: () => shop().now, venueSettings, kioskName: String } as unknown as ReportsDeps);
}

/** Applies commands in one slot, and sets the log's time forward or back to `at`. */
function run({ shop }: { shop: ShopState }, at: number, commands: readonly PartialCommand[]) {
  const slot = shop.applied + 1;
  const origin = { kiosk: 1, clerk: 'ann', issued: slot - 1, at };
  const value = batch(...commands.map((command, index) => ({ requestId: `r${slot}-${index}`, ...command, ...origin }) as Command));
  shop.apply(slot, { ...value, at, ...(at < shop.now && { setsTimeBack: true }) } as typeof value);
}

/** Sells a ticket to each of `count` guests, and returns the commands that would admit them. */
function sell(site: { shop: ShopState }, at: number, game: string, count: number) {
  const first = site.shop.sales.count;
  const orders = Array.from({ length: count }, (_, index) => ({ ...buy(`s${first + index}`, `1 ${game}`), secret: 7 }));
  run(site, at, orders);
  return orders.map(({ requestId }) => {
    const { sale, items } = site.shop.findSaleByRequest(requestId)!;
    return { op: 'admit', action: 'in', sale, event: game, gate: game, number: items[0]!.tickets[0]!, secret: 7 } as const;
  });
}

function createGame(site: { shop: ShopState }, at: number, id: string): void {
  run(site, at, [{ op: 'event', action: { kind: 'create', event: event(id, 5_000) } }]);
}

/** Reads every row, without an index. */
function countAllRows(shop: ShopState, { event: game, from = 0, to = Number.POSITIVE_INFINITY }: ReportQuery) {
  const isIn = ({ at }: { at: number }) => at >= from && at < to;
  const sales = Array.from({ length: shop.sales.count }, (_, row) => shop.view(shop.sales.read(row))).filter(
    ({ status, items }) => status !== 'cancelled' && items[0]!.event === (game ?? items[0]!.event),
  );
  const scans = Array.from({ length: shop.scans.count }, (_, row) => shop.scans.read(row));
  return {
    sold: sales.filter(isIn).length,
    refunded: sales.flatMap(({ reversals }) => reversals).filter(isIn).length,
    admitted: scans.filter(({ ticket, scan }) => ticket.event === (game ?? ticket.event) && isIn(scan)).length,
  };
}

it.each(SEEDS)('a day has the same figures as a count of all rows, with late sales and wrong clocks: seed %i', async (seed) => {
  const random = new Random(seed);
  const office = new TestBoxOffice();
  const openReports = createReports(() => office.shop);
  const check = async (reports: Reports, query: ReportQuery) => {
    const { totals, attendance } = await reports.report(query);
    const { from = 0, to = Number.POSITIVE_INFINITY } = query;
    const quarters = attendance.flatMap((day) => day.quarters).filter((quarter) => quarter.from >= from && quarter.from < to);
    const admitted = quarters.reduce((sum, quarter) => sum + quarter.admitted, 0);
    const figures = { sold: totals.sales, refunded: totals.refundedSales, admitted };
    expect(figures, JSON.stringify(query)).toEqual(countAllRows(office.shop, query));
  };
  const toDay = (day: number) => ({ from: day * DAY_MS, to: (day + 1) * DAY_MS });
  const drawTime = (day: number) => day * DAY_MS + random.pick([0, 12 * HOUR_MS, DAY_MS - 1]);
  const unused: ReturnType<typeof sell> = [];
  const take = (count: number) => unused.splice(random.int(0, Math.max(0, unused.length - count)), count);
  for (let day = 0; day < DAY_COUNT; day += 1) {
    // The id of one game begins with that of another.
    const game = `game${'1'.repeat(day)}`;
    createGame(office, day * DAY_MS, game);
    unused.push(...sell(office, drawTime(day), game, 200));
    for (const [at, count] of [
      [drawTime(day), 50],
      [drawTime(random.int(0, DAY_COUNT)), 1],
    ] as const) {
      unused.push(...sell(office, at, `game${'1'.repeat(random.int(0, day))}`, count));
      run(office, at, take(2 * count));
      run(
        office,
        at,
        take(count).map(({ sale }) => ({ op: 'void', sale })),
      );
      const toTarget = ({ sale }: { sale: string }) => office.shop.sale(sale)!.requestId;
      run(
        office,
        at,
        take(count).map((guest) => ({ op: 'cancel', target: toTarget(guest), incarnation: 'incarnation1' })),
      );
    }
    const late = { ...office.sellOffline(`late${day}`, '1 match'), at: drawTime(random.int(0, day)) };
    run(office, (day + 1) * DAY_MS, [{ op: 'settle', incarnation: 'incarnation1', reserve: '3.1', sales: [late], last: false }]);
    await check(openReports, toDay(2));
  }
  expect(countAllRows(office.shop, { event: 'match' }).sold).toBe(DAY_COUNT);
  const restored = new ShopState(office.shop.snapshot());
  for (const reports of [openReports, createReports(() => restored)]) {
    for (let day = 0; day <= DAY_COUNT; day += 1) await check(reports, toDay(day));
    for (const query of [{ event: 'game1' }, { event: 'game1', ...toDay(2) }]) await check(reports, query);
  }
});

it("today's report reads about as few rows after many days as after one, also when a payment is edited", async () => {
  const read = vi.spyOn(Rows.prototype, 'read');
  const measure = async (dayCount: number) => {
    const site = new TestBoxOffice();
    for (let day = 0; day <= dayCount; day += 1) {
      createGame(site, day * DAY_MS, `game${day}`);
      const guests = sell(site, day * DAY_MS, `game${day}`, day < dayCount ? 256 : 9);
      run(site, day * DAY_MS, guests.slice(0, 128));
      run(
        site,
        day * DAY_MS,
        guests.slice(128).map(({ sale }) => ({ op: 'void', sale })),
      );
    }
    const reports = createReports(() => site.shop);
    const report = async () => {
      read.mockClear();
      const { totals, attendance } = await reports.report({ from: dayCount * DAY_MS });
      expect([totals.sales, attendance.map(({ admitted }) => admitted)]).toEqual([9, [9]]);
      return read.mock.calls.length;
    };
    const first = await report();
    const { sale } = site.shop.view(site.shop.sales.read(site.shop.sales.count - 1));
    run(site, dayCount * DAY_MS, [{ op: 'payment', sale, payment: { kind: 'card' } }]);
    return [first, await report()];
  };
  const [few, many] = [await measure(1), await measure(4)];
  // Looking up a scanned ticket's sale is a binary search, so its steps grow a little.
  expect(many[0]).toBeLessThan(1.3 * few[0]!);
  expect(many[1]).toBe(few[1]);
});
