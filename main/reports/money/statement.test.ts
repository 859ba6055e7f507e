import { expect, it, vi } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../../shared/constants';
import { slowIt } from '../../../shared/testing/slow';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { toTransaction } from '../../core/tickets';
import { Rows } from '../../core/tickets/collections/rows';
import { applyOne, bootstrapSite, buy, event, offlineSale, type PartialCommand, recovery, setTime } from '../../core/tickets/fixtures';
import { Reports, type ReportsDeps } from '../reports';

const toDay = (day: number) => ({ from: day * DAY_MS, to: (day + 1) * DAY_MS });

/** A site in UTC, whose tickets cost 12.00. Ann works at kiosk 1, in the newest shift, at the time `now`. */
class Site {
  readonly shop = bootstrapSite(event('match', 5_000));
  readonly reports = new Reports({
    shop: () => this.shop,
    now: () => this.now,
    venueSettings: () => ({ ...VENUE_SETTINGS, timeZone: 'UTC' }),
    kioskName: String,
    history: { range: async () => [] },
  } as unknown as ReportsDeps);
  now = HOUR_MS;

  run(command: PartialCommand): string {
    expect(applyOne(this.shop, { at: this.now, ...command })).toMatchObject({ ok: true });
    return this.shop.logTags.formatId(this.shop.applied, 1);
  }

  get shift(): number {
    return this.shop.shifts.lastShiftNumber;
  }

  open(float: number): void {
    this.run({ op: 'shift', action: { kind: 'open', float } });
  }

  close(counted: number): void {
    this.run({ op: 'shift', action: { kind: 'close', shift: this.shift, counted } });
  }

  sell(n: number): string {
    return this.run({ ...buy(`r${this.shop.applied + 1}`, `${n} match`, { clerk: 'ann', at: this.now }), shift: this.shift });
  }

  /** Imports a cash sale of five tickets that was made offline. */
  importSale(shift: number | null, at: number, reversals: object[] = []): void {
    const payment = { kind: 'cash', given: 6_000, change: 0, rounding: 0 } as const;
    const sale = { ...offlineSale('1.1001', [4_001, 4_002, 4_003, 4_004, 4_005]), payment, shift, at };
    this.run({ op: 'import', sale, history: { reversals, admissions: [] } } as PartialCommand);
  }

  async read(day = 0) {
    return (await this.reports.report(toDay(day))).drawers!;
  }
}

it("shows payments that were edited to card under the editor's name, while the shift is open and after it has balanced", async () => {
  const site = new Site();
  site.open(10_000);
  const sales = [1, 2, 3, 4, 5].map(() => site.sell(4));
  for (const sale of sales.slice(2)) site.run({ op: 'payment', sale, payment: { kind: 'card' }, clerk: 'tom' });
  const shown = { clerk: 'tom', reductions: { edit: { count: 3, cents: 14_400 } } };
  expect((await site.read()).clerks).toMatchObject([shown]);
  site.close(19_600);
  expect((await site.read()).clerks).toMatchObject([{ clerk: 'ann', short: 0 }, shown]);
});

it("shows an edit after midnight also in its sale's day, and says if it was taken back", async () => {
  const site = new Site();
  site.open(0);
  const sale = site.sell(1);
  site.now = DAY_MS;
  for (const kind of ['card', 'cash', 'card'] as const) site.run({ op: 'payment', sale, payment: { kind } });
  for (const day of [0, 1]) expect((await site.read(day)).corrections.map(({ isTakenBack }) => isTakenBack)).toEqual([true, false]);
});

it('shows what was entered with the clock set back in the period of its drawer', async () => {
  const site = new Site();
  site.now = 400 * DAY_MS;
  site.open(10_000);
  const [edited, refunded] = [site.sell(4), site.sell(3)];
  site.now = 0;
  setTime(site.shop, site.now);
  site.sell(2);
  site.run({ op: 'cancel', target: `r${site.shop.applied}`, clerk: 'tom' });
  site.run({ op: 'payment', sale: edited, payment: { kind: 'card' }, clerk: 'tom' });
  site.run({ op: 'void', sale: refunded, shift: 1, clerk: 'tom' });
  site.run({ op: 'shift', action: { kind: 'float', shift: 1, float: 9_000 }, clerk: 'tom' });
  site.now = 400 * DAY_MS;
  site.close(9_000);
  const reductions = { edit: { cents: 4_800 }, refund: { cents: 3_600 }, cancellation: { cents: 2_400 }, float: { cents: 1_000 } };
  expect(await site.read(400)).toMatchObject({
    statement: { lines: { unexplained: 0 } },
    clerks: [{ short: 0 }, { clerk: 'tom', reductions }],
  });
});

it('names a drawer that was closed after midnight in the statements of both days', async () => {
  const site = new Site();
  site.open(10_000);
  site.run({ op: 'void', sale: site.sell(5), tickets: [{ event: 'match', number: 1 }], shift: 1 });
  site.now = DAY_MS;
  site.sell(1);
  site.close(16_000);
  expect((await site.read(0)).statement).toMatchObject({
    lines: { cash: 4_800, countedElsewhere: -4_800, unexplained: 0, counted: 0 },
    countedElsewhere: [{ shift: 1, closedAt: DAY_MS }],
  });
  expect((await site.read(1)).statement).toMatchObject({
    lines: { cash: 1_200, takenElsewhere: 4_800, unexplained: 0, counted: 6_000 },
    takenElsewhere: [{ shift: 1, openedAt: HOUR_MS }],
  });
});

it.each([
  ['without a shift', null, { noDrawer: -6_000, short: 0 }],
  ['into a closed shift', 1, { noDrawer: 0, short: -6_000 }],
])('explains a sale that was imported %s, and its refund that no Z report has', async (_, shift, lines) => {
  const site = new Site();
  site.open(10_000);
  site.sell(1);
  site.close(11_200);
  site.now = 2 * DAY_MS;
  site.open(0);
  const refund = { kiosk: 1, clerk: 'ben', at: DAY_MS, ticketIndexes: [0], status: 'void', shift, approver: null, reason: null };
  site.importSale(shift, HOUR_MS, [refund]);
  expect((await site.read(0)).statement.lines).toMatchObject({ ...lines, cash: 7_200, unexplained: 0, counted: 1_200 });
  expect((await site.read(1)).clerks).toMatchObject([{ clerk: 'ben', reductions: { refund: { cents: 1_200 } } }]);
  expect((await site.read(1)).statement).toMatchObject({
    lines: { cash: -1_200, noDrawer: 1_200, unexplained: 0 },
    noDrawer: [{ kiosk: 1, areRefunds: true, clerks: ['ben'] }],
  });
});

it('finds a sale whose time lies outside its shift', async () => {
  const site = new Site();
  site.now = DAY_MS;
  site.open(0);
  site.close(6_000);
  site.importSale(1, HOUR_MS);
  expect((await site.read(1)).statement.lines).toMatchObject({ takenElsewhere: 6_000, unexplained: 0 });
});

it('shows as not explained what a Z report has, and no sale', async () => {
  const site = new Site();
  site.open(0);
  site.sell(1);
  site.shop.shifts.addSale(1, toTransaction(site.shop.sales.read(0), 'USD'));
  site.close(2_400);
  expect((await site.read()).statement.lines).toMatchObject({ cash: 1_200, short: 0, unexplained: 1_200, counted: 2_400 });
});

it('adds up although a drawer gets a late sale while the report is being made', async () => {
  const site = new Site();
  for (let count = 0; count < 101; count += 1) {
    site.open(0);
    site.close(0);
  }
  // The report lets other work run after 100 shifts, by when it has added up the sales.
  setImmediate(() => site.importSale(101, HOUR_MS));
  expect((await site.read()).statement.lines).toMatchObject({ cash: 6_000, short: -6_000, unexplained: 0 });
});

it('compares the starting cash with the shift that was opened before, although an offline shift has a later number', async () => {
  const site = new Site();
  const work = (float: number, counted: number) => {
    site.now += HOUR_MS;
    site.open(float);
    site.close(counted);
  };
  work(0, 10_000);
  const openedOffline = site.now + 1;
  work(16_000, 20_000);
  site.run({ op: 'shift', action: { kind: 'open', float: 10_000 }, offline: 'opening', at: openedOffline });
  site.close(16_000);
  work(15_000, 0);
  expect((await site.read()).openings).toMatchObject([{ shift: 4, lastCount: 20_000, float: 15_000 }]);
});

it('marks only a shift that was open across a recovery', async () => {
  const site = new Site();
  for (const isRecovered of [false, true, false]) {
    site.open(0);
    if (isRecovered) site.shop.apply(site.shop.applied + 1, recovery());
    site.sell(1);
    expect((await site.read()).statement.countedElsewhere).toMatchObject([{ spansRecovery: isRecovered }]);
    expect(await site.reports.shiftReport(site.shop.shifts.view(site.shift)!)).toMatchObject({ spansRecovery: isRecovered });
    site.close(0);
  }
  expect((await site.read()).shifts.map(({ spansRecovery }) => spansRecovery)).toEqual([false, true, false]);
  for (const query of [{ what: 'shifts' }, { what: 'report', query: {} }] as const)
    expect((await site.reports.exportCsv(query, 'en')).bytes.toString().match(/across a recovery/g)).toHaveLength(1);
});

slowIt("reads about as few rows for today's statement after many days as after two", async () => {
  const read = vi.spyOn(Rows.prototype, 'read');
  const measure = async (dayCount: number) => {
    const site = new Site();
    for (let day = 0; day <= dayCount; day += 1) {
      site.now = day * DAY_MS;
      // Each shift is closed on the next day, and has a whole block of the index.
      if (day > 0) site.close(0);
      site.open(0);
      const sales = Array.from({ length: 128 }, () => site.sell(1));
      for (const sale of sales) site.run({ op: 'void', sale, shift: site.shift });
    }
    // The attendance reads all sales of the only event.
    vi.spyOn(site.reports.attendance, 'ofPeriod').mockResolvedValue([]);
    read.mockClear();
    expect((await site.read(dayCount)).statement.lines.unexplained).toBe(0);
    return read.mock.calls.length;
  };
  expect(await measure(6)).toBeLessThan(1.05 * (await measure(2)));
});
