import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import type { SaleView } from '../../shared/api/service';
import { PAYMENT_KINDS } from '../../shared/domain/money/money';
import { localized } from '../../shared/i18n/messages';
import { slowIt } from '../../shared/testing/slow';
import { VENUE_SETTINGS } from '../../shared/testing/venue';
import { ShopState } from '../core/tickets';
import { Rows } from '../core/tickets/collections/rows';
import { applyOne, batch, bootstrapSite, buy, event, PIN } from '../core/tickets/fixtures';
import { handleRefunds } from '../service/requests/sales/dueRefunds';
import { Reports, type ReportsDeps } from './reports';

const HOUR_MS = 3_600_000;
const CLERKS = ['ann', 'bob', 'çelik'];

const saleSpec = fc.record({
  n: fc.integer({ min: 1, max: 3 }),
  /** Whether the sale has a second item, which is one child's ticket for the match. */
  hasSecondItem: fc.boolean(),
  event: fc.constantFrom('match', 'gala'),
  category: fc.constantFrom('adult', 'child'),
  kiosk: fc.integer({ min: 1, max: 3 }),
  clerk: fc.constantFrom(...CLERKS),
  at: fc.integer({ min: 0, max: 6 * HOUR_MS }),
  payment: fc.constantFrom('cash', 'card'),
  end: fc.constantFrom('live', 'live', 'void', 'cancel'),
});
type SaleSpec = Partial<typeof saleSpec extends fc.Arbitrary<infer Spec> ? Spec : never>;

function applySales(specs: readonly SaleSpec[], shop = createShop()): ShopState {
  for (const spec of specs) {
    const { n = 1, hasSecondItem, event = 'match', category = 'adult', at = 0, payment = 'cash', end, ...origin } = spec;
    const items = [{ event, category, n }, ...(hasSecondItem ? [{ event: 'match', category: 'child', n: 1 }] : [])];
    applyOne(shop, { op: 'buy', ...origin, at, items, payment: { kind: payment } });
    // The sale is voided or cancelled an hour later, by another clerk at another kiosk.
    const reversalFields = { kiosk: 9, clerk: 'max', at: at + HOUR_MS };
    if (end === 'void') applyOne(shop, { op: 'void', ...reversalFields, sale: `${shop.applied}.1` });
    if (end === 'cancel') applyOne(shop, { op: 'cancel', ...reversalFields, target: `r${shop.applied}` });
  }
  return shop;
}

function createShop(capacity = 1_000): ShopState {
  return bootstrapSite(event('match', capacity), event('gala', capacity));
}

/** Returns the reports of a site in UTC. The text `code 2.1 7` counts as a code of ticket 1 of sale 2.1, with the secret 7. */
function createReports(shop: ShopState, overrides: Partial<ReportsDeps> = {}): Reports {
  return new Reports({
    site: 'ucsb',
    shop: () => shop,
    now: () => shop.now,
    history: { range: async () => [] },
    kioskName: (kiosk) => `Gate ${kiosk}`,
    ...inTimeZone('UTC'),
    readCode(text) {
      const [word, sale = '', secret = 0] = text.split(' ');
      if (word !== 'code') return { ok: false, why: localized('code_unreadable') };
      return { ok: true, event: 'match', number: 1, sale, secret: Number(secret) };
    },
    ...overrides,
  });
}

function inTimeZone(timeZone: string) {
  return { venueSettings: () => ({ ...VENUE_SETTINGS, timeZone }) };
}

function listSales(shop: ShopState): SaleView[] {
  const sales: SaleView[] = [];
  for (let slot = 2; slot <= shop.applied; slot += 1) {
    const sale = shop.sale(`${slot}.1`);
    if (sale !== null) sales.push(sale);
  }
  return sales;
}

describe('a search', () => {
  slowIt('finds the same as a check of every sale, newest first, in pages', async () => {
    const query = fc.record(
      {
        event: fc.constantFrom('match', 'gala', 'opera'),
        kiosk: fc.integer({ min: 1, max: 4 }),
        clerk: fc.constantFrom(...CLERKS, 'an'),
        payment: fc.constantFrom(...PAYMENT_KINDS),
        status: fc.constantFrom('live' as const, 'void' as const, 'cancelled' as const),
        from: fc.integer({ min: 0, max: 3 * HOUR_MS }),
        to: fc.integer({ min: 0, max: 6 * HOUR_MS }),
        text: fc.integer({ min: 1, max: 20 }).map(String),
      },
      { requiredKeys: [] },
    );
    await fc.assert(
      fc.property(fc.array(saleSpec, { maxLength: 15 }), query, fc.integer({ min: 1, max: 4 }), async (specs, terms, limit) => {
        const shop = applySales(specs);
        const number = terms.text === undefined ? null : Number(terms.text);
        const expected = listSales(shop)
          .filter(
            (sale) =>
              (terms.kiosk === undefined || sale.kiosk === terms.kiosk) &&
              (terms.clerk === undefined || sale.clerk === terms.clerk) &&
              (terms.payment === undefined || sale.payment.kind === terms.payment) &&
              (terms.status === undefined || sale.status === terms.status) &&
              (terms.from === undefined || sale.at >= terms.from) &&
              (terms.to === undefined || sale.at < terms.to) &&
              sale.items.some(
                (item) => (terms.event === undefined || item.event === terms.event) && (number === null || item.tickets.includes(number)),
              ),
          )
          .reverse();
        const matches: SaleView[] = [];
        for (let before: number | undefined; ;) {
          const page = await createReports(shop).search({ ...terms, limit, before });
          matches.push(...page.sales);
          expect(page.sales.length).toBeLessThanOrEqual(limit);
          if (page.next === null) break;
          before = page.next;
        }
        expect(matches).toEqual(expected);
      }),
      { numRuns: 60 },
    );
  });

  it('finds the sale with a given id or code', async () => {
    const shop = applySales([{ n: 2, event: 'gala', at: 5, payment: 'card' }]);
    const find = async (text: string, filters = {}) =>
      (await createReports(shop).search({ text, limit: 9, ...filters })).sales.map(({ sale }) => sale);
    for (const text of ['2.1', 'r2', 'code 2.1', '1', '2']) expect(await find(text)).toEqual(['2.1']);
    // A code with a wrong secret is forged, and must not lead to a sale.
    for (const text of ['3.1', 'r3', 'code 3.1', 'code 2.1 7', '3', '0', 'x']) expect(await find(text)).toEqual([]);
    expect(await find('2.1', { kiosk: 2 })).toEqual([]);
    expect(await find('2.1', { event: 'gala', clerk: 'ann' })).toEqual(['2.1']);
  });

  it('finds the sale with a given id only if it also matches the other criteria', async () => {
    const shop = createShop();
    applyOne(shop, { op: 'shift', action: { kind: 'open', float: 0 } });
    const items = [{ event: 'gala', category: 'adult', n: 1 }];
    applyOne(shop, { op: 'buy', at: 5, items, payment: { kind: 'card' }, shift: 1 });
    // The filters must work the same way for every kind of search text, including a ticket number, which is found by scanning all sales.
    for (const text of ['3.1', 'r3', 'code 3.1', '1', '']) {
      const countMatches = async (filters: object) => (await createReports(shop).search({ text, limit: 9, ...filters })).sales.length;
      for (const [matching, mismatching] of [
        [{ event: 'gala' }, { event: 'match' }],
        [{ kiosk: 1 }, { kiosk: 2 }],
        [{ clerk: 'ann' }, { clerk: 'bob' }],
        [{ payment: 'card' }, { payment: 'cash' }],
        [{ status: 'live' }, { status: 'void' }],
        [{ shift: 1 }, { shift: 2 }],
        [{ from: 5 }, { from: 6 }],
        [{ to: 6 }, { to: 5 }],
      ]) {
        expect(await countMatches(matching!), `${text} ${JSON.stringify(matching)}`).toBe(1);
        expect(await countMatches(mismatching!), `${text} ${JSON.stringify(mismatching)}`).toBe(0);
      }
    }
  });

  slowIt('reads a bounded number of rows per turn of the event loop, and decodes only the matches', async () => {
    const SALE_COUNT = 20_000;
    const ROWS_PER_TURN = 5_000;
    /** The extra row reads that a query is allowed: enough for a binary search and for decoding the sale that it finds. */
    const LOOKUP_ROWS = 30;
    const shop = createShop(1_000_000);
    for (let slot = 2; slot < 2 + SALE_COUNT / 100; slot += 1) {
      const sender = (index: number) => ({ kiosk: 1 + (index % 5), clerk: CLERKS[index % 2]!, at: slot * 1_000 });
      const commands = Array.from({ length: 100 }, (_, index) => buy(`k1-9f3a77cc01:${slot}-${index}`, '2 match', sender(index)));
      shop.apply(slot, batch(...commands));
    }
    // Count the row reads. A sale that matches is read twice: once to match it, and once to decode it.
    const readSpy = vi.spyOn(Rows.prototype, 'read');
    // A search ends its turn by the clock. On this one, a row takes 2 µs on every machine.
    let earlierReads = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => (earlierReads + readSpy.mock.calls.length) * 0.002);
    for (const [name, query, count, scannedRows] of [
      ['the newest page', {}, 50, 100],
      ['the oldest ticket', { text: '1' }, 1, SALE_COUNT],
      ['a ticket that nobody has', { text: '999999' }, 0, SALE_COUNT],
      ['a clerk who sold nothing', { clerk: 'çelik' }, 0, SALE_COUNT],
      ['an event of which nothing was sold', { event: 'gala' }, 0, SALE_COUNT],
      ['a sale', { text: '50.50' }, 1, 0],
      ['a request', { text: 'k1-9f3a77cc01:70-3' }, 1, 0],
    ] as const) {
      let totalReads = 0;
      let maxReadsPerTurn = 0;
      const endTurn = () => {
        totalReads += readSpy.mock.calls.length;
        earlierReads += readSpy.mock.calls.length;
        maxReadsPerTurn = Math.max(maxReadsPerTurn, readSpy.mock.calls.length);
        readSpy.mockClear();
      };
      let turn = setImmediate(function onTurn() {
        endTurn();
        turn = setImmediate(onTurn);
      });
      const { sales } = await createReports(shop)
        .search({ limit: 50, ...query })
        .finally(() => clearImmediate(turn));
      endTurn();
      expect(sales, name).toHaveLength(count);
      expect(totalReads, name).toBeGreaterThan(0);
      expect(totalReads, name).toBeLessThanOrEqual(scannedRows + LOOKUP_ROWS);
      expect(maxReadsPerTurn, name).toBeLessThanOrEqual(ROWS_PER_TURN + LOOKUP_ROWS);
    }
  });
});

describe('an open screen', () => {
  /** Builds a sales history: one sale for the gala, followed by `saleCount` sales for the match, one per hour. */
  const createSeason = (saleCount: number) =>
    applySales([{ event: 'gala' }, ...Array.from({ length: saleCount }, (_, hour) => ({ at: hour * HOUR_MS }))], createShop(10_000));

  slowIt('repeats its queries after a sale with work that does not depend on the history', async () => {
    const read = vi.spyOn(Rows.prototype, 'read');
    const measure = async (saleCount: number) => {
      const shop = createSeason(saleCount);
      shop.inventory.pools[1]!.isCancelled = true;
      const history = { range: vi.fn(async (slot: number) => [{ slot, commands: [] }]) };
      const reports = createReports(shop, { history } as never);
      const runQueries = () =>
        Promise.all([
          reports.search({ event: 'gala', limit: 60 }),
          reports.report({}),
          handleRefunds({ op: 'refunds' }, shop),
          reports.membershipChanges(),
        ]);
      await runQueries();
      applySales([{}], shop);
      vi.clearAllMocks();
      expect(await runQueries()).toMatchObject([
        { sales: [{ sale: '2.1' }] },
        { totals: { sales: saleCount + 2 } },
        { sales: 1 },
        [{ slot: 1 }],
      ]);
      return [read, history.range].map(({ mock }) => mock.calls.length);
    };
    expect(await measure(3_000)).toEqual(await measure(300));
  });

  it.each([
    [{ status: 'void' }, { op: 'void', sale: '150.1' }],
    [{ payment: 'card' }, { op: 'payment', sale: '150.1', payment: { kind: 'card' } }],
  ] as const)('finds an old sale that has come to match %o', async (filter, change) => {
    const shop = createSeason(300);
    const search = async () => (await createReports(shop).search({ ...filter, limit: 60 })).sales;
    expect(await search()).toEqual([]);
    applyOne(shop, change);
    expect(await search()).toMatchObject([{ sale: '150.1' }]);
  });
});

describe('reports', () => {
  it('count a sale under each of its events, and as refunded only with its last ticket', async () => {
    const shop = applySales([{ n: 2, hasSecondItem: true, event: 'gala', payment: 'card' }]);
    const openReports = createReports(shop);
    const netSales = async (reports: Reports, event?: string) => {
      const { sales, refundedSales } = (await reports.report({ event })).totals;
      return sales - refundedSales;
    };
    for (const [event, number, expected] of [
      ['gala', 1, [1, 1, 1]],
      ['match', 1, [1, 1, 0]],
      ['gala', 2, [0, 0, 0]],
    ] as const) {
      applyOne(shop, { op: 'void', sale: '2.1', tickets: [{ event, number }] });
      for (const reports of [openReports, createReports(shop)])
        expect([await netSales(reports), await netSales(reports, 'gala'), await netSales(reports, 'match')]).toEqual(expected);
    }
  });

  slowIt('have the same sums as a count of every sale, at any time', async () => {
    await fc.assert(
      fc.property(
        fc.array(saleSpec, { maxLength: 12 }),
        fc.array(saleSpec, { maxLength: 6 }),
        fc.boolean(),
        async (earlierSales, laterSales, usesSnapshot) => {
          let shop = applySales(earlierSales);
          const reports = createReports(shop, { shop: () => shop });
          await reports.report({});
          // Sometimes a snapshot replaces the state.
          if (usesSnapshot) shop = new ShopState(shop.snapshot());
          applySales(laterSales, shop);
          const report = await reports.report({});
          const sales = listSales(shop).filter(({ status }) => status !== 'cancelled');
          const voidedSales = sales.filter(({ status }) => status === 'void');
          const countTickets = (list: readonly SaleView[]) => list.flatMap(({ items }) => items.flatMap((item) => item.tickets)).length;
          const sumCents = (list: readonly SaleView[]) => list.reduce((sum, { total }) => sum + total, 0);
          const figures = (isSold: (sale: SaleView) => boolean, isRefunded = isSold) => {
            const [sold, back] = [sales.filter(isSold), voidedSales.filter(isRefunded)];
            const refundedFigures = { refundedSales: back.length, refundedTickets: countTickets(back), refundedCents: sumCents(back) };
            const isCash = ({ payment }: SaleView) => payment.kind === 'cash';
            const cash = sumCents(sold.filter(isCash)) - sumCents(back.filter(isCash));
            const netFigures = { cash, card: sumCents(sold) - sumCents(back) - cash, check: 0, invoice: 0, rounding: 0, freeTickets: 0 };
            return { sales: sold.length, tickets: countTickets(sold), cents: sumCents(sold), ...refundedFigures, ...netFigures };
          };
          expect(report.totals).toEqual(figures(() => true));
          const kiosks = [1, 2, 3, 9].map((kiosk) => ({
            kiosk,
            name: `Gate ${kiosk}`,
            ...figures(
              (sale) => sale.kiosk === kiosk,
              (sale) => sale.reversals[0]?.kiosk === kiosk,
            ),
          }));
          expect(report.kiosks).toEqual(kiosks.filter((row) => row.sales + row.refundedSales > 0));
          for (const clerk of [...CLERKS, 'max'])
            expect(report.clerks.find((row) => row.clerk === clerk)?.cents ?? 0).toBe(figures((sale) => sale.clerk === clerk).cents);
          for (const { from, sales: count } of report.hours)
            expect(count).toBe(sales.filter(({ at }) => Math.floor(at / HOUR_MS) * HOUR_MS === from).length);
          const ticketCount = report.events.reduce((sum, { tickets: n, categories }) => {
            expect(categories.reduce((subtotal, category) => subtotal + category.tickets, 0)).toBe(n);
            return sum + n;
          }, 0);
          expect(ticketCount).toBe(report.totals.tickets);
        },
      ),
      { numRuns: 40 },
    );
  });

  it('start again if a snapshot has replaced the state', async () => {
    let shop = applySales([{ n: 3 }, { n: 2, end: 'void' }]);
    const reports = createReports(shop, { shop: () => shop });
    expect((await reports.report({})).totals).toMatchObject({ sales: 2, tickets: 5, refundedTickets: 2 });
    // Replace the state with one that lacks the earlier sales, as happens when the site is recovered from another kiosk's log.
    shop = applySales([{ n: 1 }]);
    expect((await reports.report({})).totals).toMatchObject({ sales: 1, tickets: 1, cents: 1_200, refundedSales: 0 });
  });

  it('show the tickets left, and the names of kiosks and clerks', async () => {
    const shop = createShop(50);
    applyOne(shop, {
      op: 'clerk',
      action: { kind: 'add', target: 'ann', name: 'Ann Bell', permissions: ['clerks', 'sell'], pin: PIN },
    });
    applySales(
      [
        { kiosk: 2, n: 3 },
        { clerk: 'zoe', category: 'child', n: 2 },
      ],
      shop,
    );
    const report = await createReports(shop).report({});
    expect(report.events.map(({ event, capacity, remaining, tickets: sold }) => [event, capacity, remaining, sold])).toEqual([
      ['match', 50, 45, 5],
    ]);
    expect(report.events[0]!.categories.map(({ category, name, tickets: sold, cents }) => [category, name, sold, cents])).toEqual([
      ['adult', 'Adult', 3, 3_600],
      ['child', 'Child', 2, 1_000],
    ]);
    expect(report.kiosks.map(({ kiosk, name }) => [kiosk, name])).toEqual([
      [1, 'Gate 1'],
      [2, 'Gate 2'],
    ]);
    expect(report.clerks.map(({ clerk, name }) => [clerk, name])).toEqual([
      ['ann', 'Ann Bell'],
      ['zoe', 'zoe'],
    ]);
    expect(report.applied).toBe(shop.applied);
  });

  it('can be limited to some hours and to one event', async () => {
    const shop = applySales([{ at: 10 }, { event: 'gala', at: HOUR_MS + 10 }, { at: 2 * HOUR_MS }]);
    applyOne(shop, { op: 'cancel', at: 2 * HOUR_MS, target: 'never-sold' });
    const reports = createReports(shop);
    expect(await reports.report({ from: HOUR_MS })).toMatchObject({ totals: { sales: 2 }, attendance: [{ sold: 2 }, { sold: 1 }] });
    expect((await reports.report({ to: HOUR_MS })).totals.sales).toBe(1);
    const gala = await reports.report({ event: 'gala' });
    expect(gala.totals.sales).toBe(1);
    expect(gala.events.map((row) => row.event)).toEqual(['gala']);
    expect((await reports.report({ event: 'opera' })).events).toEqual([]);
  });

  it.each([
    ['America/Los_Angeles', '2026-11-28T19:50:00Z', '2026-11-28T19:00:00Z'],
    ['Asia/Kolkata', '2026-11-28T19:50:00Z', '2026-11-28T19:30:00Z'],
    ['Asia/Kathmandu', '2026-11-28T19:50:00Z', '2026-11-28T19:15:00Z'],
    // Summer time ends between these two.
    ['America/Los_Angeles', '2026-11-01T08:59:59Z', '2026-11-01T08:00:00Z'],
    ['America/Los_Angeles', '2026-11-01T09:00:00Z', '2026-11-01T09:00:00Z'],
  ])('of a site in %s count a sale at %s in the hour from %s', async (timeZone, at, from) => {
    const { hours } = await createReports(applySales([{ at: Date.parse(at) }]), inTimeZone(timeZone)).report({});
    expect(hours).toMatchObject([{ from: Date.parse(from) }]);
  });

  it('count the repeated hour at the end of summer time separately', async () => {
    const saleSpecs = ['2026-11-01T08:30:00Z', '2026-11-01T09:30:00Z', '2026-11-01T10:30:00Z'].map((utc) => ({ at: Date.parse(utc) }));
    const shop = applySales(saleSpecs);
    const reports = createReports(shop, inTimeZone('America/Los_Angeles'));
    const report = await reports.report({});
    expect(report.hours.map(({ from, sales }) => [from, sales])).toEqual(saleSpecs.map((sale) => [sale.at - HOUR_MS / 2, 1]));
    // That day has 25 hours and all three sales.
    const day = { from: Date.parse('2026-11-01T07:00:00Z'), to: Date.parse('2026-11-02T08:00:00Z') };
    expect((await reports.report(day)).totals.sales).toBe(3);
    // In a time zone with a half-hour offset, each local hour begins at half past the hour in UTC.
    const kolkata = createReports(shop, inTimeZone('Asia/Kolkata'));
    const midnight = Date.parse('2026-11-01T00:00:00+05:30');
    expect((await kolkata.report({ from: midnight, to: midnight + 24 * HOUR_MS })).hours.map(({ from }) => from % HOUR_MS)).toEqual(
      saleSpecs.map(() => HOUR_MS / 2),
    );
  });

  it('contain the shift, and who voided a sale, who approved it, and why', async () => {
    const shop = createShop();
    const items = [{ event: 'match', category: 'adult', n: 2 }];
    applyOne(shop, { op: 'shift', at: 1_000, action: { kind: 'open', float: 10_000 } });
    applyOne(shop, { op: 'buy', at: 2_000, items, payment: { kind: 'cash', given: 5_000 }, shift: 1 });
    applyOne(shop, { op: 'buy', at: 3_000, items, payment: { kind: 'card' }, shift: 1 });
    applyOne(shop, { op: 'void', at: 4_000, sale: '4.1', shift: 1, reason: '=late, "rain"', approver: 'eve' });
    applyOne(shop, { op: 'shift', at: 5_000, action: { kind: 'out', shift: 1, cents: 500, reason: 'bank' } });
    applyOne(shop, { op: 'shift', at: 6_000, action: { kind: 'close', shift: 1, counted: 11_800 } });
    applyOne(shop, { op: 'cancel', at: 7_000, target: 'r3' });
    const reports = createReports(shop);
    expect(reports.lastCount(1)).toBe(11_800);
    expect((await reports.exportCsv({ what: 'shifts' }, 'en')).bytes.toString().split('\r\n')[1]).toBe(
      '1,1,1,1970-01-01 00:00:01,ann,1970-01-01 00:00:06,ann,ann,4,2,0,100.00,24.00,24.00,0.00,24.00,0.00,0.00,5.00,119.00,118.00,-1.00,,,,0.00,24.00,0.00,0.00,0.00,0,0.00,1,24.00,,,,,,,0.00,0.00,0.00,,0.00,0.00,0.00,0.00,0.00,0.00,0.00,0.00',
    );
    expect((await reports.exportCsv({ what: 'sales', query: {} }, 'en')).bytes.toString().split('\r\n')[1]).toBe(
      `\t4-1,1970-01-01 00:00:03,1,ann,1,refunded,card,Event match,,Adult,12.00,\t3-4,0,0.00,0.00,0.00,2,24.00,,0.00,24.00,0.00,24.00,1,1970-01-01 00:00:04,ann,eve,"'=late, ""rain""",,,,,,match,r4,,,0.00,0.00,,0.00,0.00`,
    );
  });

  it('say who edited a payment', async () => {
    const shop = applySales([{ payment: 'card' }]);
    applyOne(shop, { op: 'payment', sale: '2.1', payment: { kind: 'cash' }, clerk: 'bob', approver: 'eve' });
    expect((await createReports(shop).exportCsv({ what: 'sales', query: {} }, 'en')).bytes.toString()).toMatch(
      /,sold,cash,.*,card,bob,eve,/,
    );
  });

  slowIt('contain all sales that match the search, however many pages these are', async () => {
    const reports = createReports(applySales(Array.from({ length: 450 }, (_, at) => ({ at }))));
    expect((await reports.exportCsv({ what: 'sales', query: {} }, 'en')).rows).toBe(450);
    expect((await reports.exportCsv({ what: 'sales', query: { from: 100, to: 110 } }, 'en')).rows).toBe(10);
  });

  it('contain each offline sale that matches the search once, before the sales of the log', async () => {
    const shop = applySales(Array.from({ length: 250 }, (_, at) => ({ at })));
    const unreported = () => [{ ...shop.sale('2.1')!, requestId: 'offline', at: 999, unreported: true as const }];
    const reports = createReports(shop, { listUnreportedSales: unreported });
    const { bytes, rows } = await reports.exportCsv({ what: 'sales', query: {} }, 'en');
    const text = bytes.toString();
    expect(rows).toBe(251);
    expect(text.split('\r\n')[1]).toContain('offline');
    expect((await reports.exportCsv({ what: 'sales', query: { to: 999 } }, 'en')).bytes.toString()).not.toContain('offline');
  });

  it('are CSV tables', async () => {
    const sale = { n: 2, hasSecondItem: true, event: 'gala', payment: 'card' } as const;
    const shop = applySales([sale, { ...sale, end: 'void' }]);
    const settings = { ...VENUE_SETTINGS, timeZone: 'UTC' };
    const reports = createReports(shop, { venueSettings: () => settings });
    const sales = await reports.exportCsv({ what: 'sales', query: {} }, 'en');
    expect(sales).toMatchObject({ name: 'ucsb-sales-until-1970-01-01.csv', rows: 4 });
    const lines = sales.bytes.toString().split('\r\n');
    expect(lines[1]).toBe(
      '\t3-1,1970-01-01 00:00:00,1,ann,,refunded,card,Event gala,,Adult,12.00,\t3-4,0,0.00,0.00,0.00,2,24.00,,0.00,24.00,0.00,24.00,,1970-01-01 01:00:00,max,,,,,,,,gala,r3,,,0.00,0.00,,0.00,0.00',
    );
    expect(lines[4]).toBe(
      '\t2-1,1970-01-01 00:00:00,1,ann,,sold,card,Event match,,Child,5.00,\t1,1,5.00,0.00,5.00,0,0.00,,0.00,5.00,0.00,0.00,,,,,,,,,,,match,r2,,,0.00,0.00,,0.00,0.00',
    );
    const report = await reports.exportCsv({ what: 'report', query: {} }, 'en');
    // The later columns, and the rows from the statement on, are for other tables, and for checks and invoices.
    const [, ...rows] = report.bytes
      .toString()
      .split(',,statement,')[0]!
      .split('\r\n')
      .map((line) => line.split(','));
    expect(new Set(rows.flatMap((cells) => cells.slice(30)))).toEqual(new Set(['', '0.00']));
    expect(rows.map((cells) => cells.slice(0, 30).join(','))).toEqual([
      ',,total,,,,,1,3,0,29.00,0.00,29.00,0.00,29.00,3,58.00,6,,,,,,,,,,,2,1',
      ',,attendance,Event match,,,,,,,,,,,,,,,1,0,0,,,match,0,0,,,,',
      ',,attendance by price or list,Event match,,,Child,,,,,,,,,,,,1,0,0,,,match,,,,,,',
      ',,attendance,Event gala,,,,,,,,,,,,,,,2,0,0,,,gala,0,0,,,,',
      ',,attendance by price or list,Event gala,,,Adult,,,,,,,,,,,,2,0,0,,,gala,,,,,,',
      ',,event,Event match,,,,1,1,0,5.00,0.00,5.00,0.00,5.00,1,10.00,2,,,,,,match,,,,,2,1',
      ',,event,Event gala,,,,1,2,0,24.00,0.00,24.00,0.00,24.00,2,48.00,4,,,,,,gala,,,,,2,1',
      ',,event and price,Event match,,Child,,1,1,0,5.00,0.00,5.00,0.00,5.00,1,10.00,2,,,,,,match/child,,,,,2,1',
      ',,event and price,Event gala,,Adult,,1,2,0,24.00,0.00,24.00,0.00,24.00,2,48.00,4,,,,,,gala/adult,,,,,2,1',
      ',,price,,,Child,,1,1,0,5.00,0.00,5.00,0.00,5.00,1,10.00,2,,,,,,,,,,,2,1',
      ',,price,,,Adult,,1,2,0,24.00,0.00,24.00,0.00,24.00,2,48.00,4,,,,,,,,,,,2,1',
      ',,clerk,,,,ann,2,6,0,58.00,0.00,58.00,0.00,0.00,0,58.00,6,,,,,,ann,,,,,2,0',
      ',,clerk,,,,max,-1,-3,0,-29.00,0.00,-29.00,0.00,29.00,3,0.00,0,,,,,,max,,,,,0,1',
      ',,kiosk,,,,Gate 1,2,6,0,58.00,0.00,58.00,0.00,0.00,0,58.00,6,,,,,,1,,,,,2,0',
      ',,kiosk,,,,Gate 9,-1,-3,0,-29.00,0.00,-29.00,0.00,29.00,3,0.00,0,,,,,,9,,,,,0,1',
      ',,day,,,,1970-01-01,1,3,0,29.00,0.00,29.00,0.00,29.00,3,58.00,6,,,,,,,,,,,2,1',
      ',,hour,,,,1970-01-01 00:00:00,2,6,0,58.00,0.00,58.00,0.00,0.00,0,58.00,6,,,,,,,,,,,2,0',
      ',,hour,,,,1970-01-01 01:00:00,-1,-3,0,-29.00,0.00,-29.00,0.00,29.00,3,0.00,0,,,,,,,,,,,0,1',
      '',
    ]);
    const gala = await reports.exportCsv({ what: 'report', query: { event: 'gala' } }, 'en');
    expect(gala.name).toBe('ucsb-report-gala-until-1970-01-01.csv');
    expect(gala.bytes.toString()).toContain(',,total,Event gala,,,,1,2,0,24.00,');
    expect(await reports.exportCsv({ what: 'shifts' }, 'en')).toMatchObject({ rows: 0 });
    expect((await reports.exportCsv({ what: 'sales', query: {} }, 'de')).bytes.toString()).toMatch(/^\uFEFFVerkauf,Zeit,.*,Adult,12\.00,/s);
    settings.region = 'DE';
    expect((await reports.exportCsv({ what: 'sales', query: {} }, 'en')).bytes.toString()).toMatch(/^\uFEFFsale;.*;Adult;12,00;/is);
    const germanLines = (await reports.exportCsv({ what: 'sales', query: {} }, 'de')).bytes.toString().split('\r\n');
    expect(germanLines[0]).toMatch(/^\uFEFFVerkauf;Zeit;Kiosk;.*;Grund;.*;manuell eingelassen;.*;Anfragekennung;Paket;Storno;.*Scheck/);
    expect(germanLines[1]).toContain(';erstattet;Karte;Event gala;;Adult;12,00;\t3-4;0;0,00;0,00;0,00;2;24,00;;');
    const germanReport = await reports.exportCsv({ what: 'report', query: { from: 0, to: 31 * 24 * HOUR_MS } }, 'de');
    expect(germanReport.name).toBe('ucsb-report-1970-01-01-1970-01-31.csv');
    expect(germanReport.bytes.toString()).toContain(
      `\r\n1970-01-01;1970-01-31;Summe;;;;;1;3;0;29,00;0,00;29,00;0,00;29,00;3;58,00;6;;;;;;;;;;;2;1;`,
    );
    expect((await reports.exportCsv({ what: 'shifts' }, 'de')).bytes.toString()).toMatch(
      /^\uFEFFSchicht;Z-Bericht;Kiosk;.*;Differenz;.*\r\n$/,
    );
  });
});

it('finds a replaced ticket by its old and its new code, says which one it is, and lists it in the export', async () => {
  const shop = createShop();
  applyOne(shop, { ...buy('sale', '2 match'), secret: 7 });
  applyOne(shop, { op: 'replace', seed: '0'.repeat(32), sale: '2.1', tickets: [{ event: 'match', number: 1 }] });
  const secrets = [...shop.ticketSecrets({ sale: '2.1', event: 'match', number: 1 }), 8];
  const pages = await Promise.all(secrets.map((secret) => createReports(shop).search({ text: `code 2.1 ${secret}`, limit: 1 })));
  expect(pages.map(({ sales, scanned }) => [sales.length, scanned?.secretIndex])).toEqual([
    [1, 0],
    [1, 1],
    [0, undefined],
  ]);
  const [header, row] = (await createReports(shop).exportCsv({ what: 'sales', query: {} }, 'en')).bytes.toString().split('\r\n');
  expect(row!.split(',')[header!.split(',').indexOf('replaced numbers')]).toContain('1');
});

it('a report follows a corrected time zone', async () => {
  const shop = applySales([{ at: 5 * HOUR_MS }, { at: 12 * HOUR_MS }]);
  const createSiteReports = () => createReports(shop, { venueSettings: () => shop.venueSettings! });
  const reports = createSiteReports();
  const before = await reports.report({});
  applyOne(shop, { op: 'site', timeZone: 'Asia/Kolkata' });
  const after = await reports.report({});
  expect(after).toEqual(await createSiteReports().report({}));
  expect(after.hours).not.toEqual(before.hours);
});
