import { expect, it } from 'vitest';
import type { ReportQuery } from '../../../shared/api/reports';
import { HOUR_MS } from '../../../shared/constants';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { ShopState } from '../../core/tickets';
import { applyOne, bootstrap, buy, event, type PartialCommand } from '../../core/tickets/fixtures';
import { SalesTotals } from './salesTotals';

const CATEGORIES = [
  { id: 'adult', name: 'Adult', price: 1_200 },
  { id: 'child', name: 'Child', price: 503 },
  { id: 'guest', name: 'Guest', price: 0, comp: true },
];

/** A site whose cash is rounded to 5 cents. */
function createSite() {
  const shop = new ShopState();
  const locality = { ...VENUE_SETTINGS, currency: 'CHF' };
  shop.apply(1, { ...bootstrap(...['match', 'gala'].map((id) => ({ ...event(id, 100), categories: CATEGORIES }))), locality });
  const totals = new SalesTotals({ shop: () => shop, venueSettings: () => locality, kioskName: String });
  const run = (command: PartialCommand) => expect(applyOne(shop, command)).toMatchObject({ ok: true });
  const refund = (sale: string, event: string, numbers: number[], at = 0) =>
    run({ op: 'void', sale, at, tickets: numbers.map((number) => ({ event, number })) });
  return { totals, run, refund };
}

it('rounds cash, leaves out a cancelled sale, and follows an edited payment', async () => {
  const { totals, run } = createSite();
  run(buy('kept', '2 match + 1 match/child'));
  run({ ...buy('cancelled', '4 gala', { kiosk: 2 }), payment: { kind: 'card' } });
  run({ op: 'cancel', kiosk: 2, target: 'cancelled' });
  expect(await totals.report({})).toMatchObject({
    totals: { sales: 1, tickets: 3, cents: 2_903, refundedTickets: 0, cash: 2_905, card: 0, rounding: 2 },
    events: [{ sales: 1, categories: [{ sales: 1 }, { sales: 1 }] }],
    kiosks: [{ kiosk: 1 }],
  });
  run({ op: 'payment', sale: '2.1', payment: { kind: 'card' } });
  expect((await totals.report({})).totals).toMatchObject({ cash: 0, card: 2_903, rounding: 0 });
});

it('lists the comps of a period or an event, without those that were refunded', async () => {
  const { totals, run, refund } = createSite();
  run({ ...buy('rosa', '5 match/guest + 1 gala/guest'), guest: 'Rosa' });
  run({ ...buy('sam', '4 gala/guest + 1 match', { at: HOUR_MS }), guest: 'Sam' });
  refund('2.1', 'match', [1, 2], 2 * HOUR_MS);
  refund('2.1', 'gala', [1], 2 * HOUR_MS);
  const list = async (query: ReportQuery) => (await totals.report(query)).comps.map(({ guest, tickets }) => `${guest} ${tickets}`);
  expect(await Promise.all([{ to: HOUR_MS }, { from: HOUR_MS }, { event: 'gala' }].map(list))).toEqual([['Rosa 3'], ['Sam 4'], ['Sam 4']]);
  expect((await totals.report({})).hours.map(({ freeTickets }) => freeTickets)).toEqual([6, 4, -3]);
});

it('says whose guests the comps were, and how many came, also after the report was first made', async () => {
  const { totals, run, refund } = createSite();
  run({ ...buy('rosa', '4 match/guest + 1 match'), guest: 'Rosa', host: 'Mateo', secret: 7 });
  run({ ...buy('sam', '1 match/guest'), guest: 'Sam' });
  await totals.report({});
  for (const number of [1, 2, 5]) run({ op: 'admit', action: 'in', sale: '2.1', event: 'match', number, secret: 7, gate: 'match' });
  refund('2.1', 'match', [4]);
  expect((await totals.report({})).comps.map(({ guest, host, tickets, admitted }) => [guest, host, tickets, admitted])).toEqual([
    ['Rosa', 'Mateo', 3, 2],
    ['Sam', undefined, 1, 0],
  ]);
});

it('counts a package as refunded with its last ticket, and for one event only its share', async () => {
  const { totals, run, refund } = createSite();
  const terms = { id: 'season', name: 'Season', price: 4_000, tickets: [{ category: 'adult', n: 2 }], events: ['match', 'gala'] };
  run({ op: 'package', action: { kind: 'create', ...terms } });
  run({ op: 'buy', items: [], packages: [{ package: 'season', n: 3 }] });
  refund('3.1', 'match', [1, 2], HOUR_MS);
  refund('3.1', 'gala', [1, 2], 2 * HOUR_MS);
  refund('3.1', 'gala', [3], 2 * HOUR_MS);
  run({ op: 'buy', requestId: 'cancelled', at: 3 * HOUR_MS, items: [], packages: [{ package: 'season', n: 1 }] });
  run({ op: 'cancel', at: 3 * HOUR_MS, target: 'cancelled' });
  const list = async (query: ReportQuery) =>
    (await totals.report(query)).packages.flatMap((row) => [
      row.sales,
      row.tickets,
      row.cents,
      row.refundedSales,
      row.refundedTickets,
      row.refundedCents,
    ]);
  expect(await list({})).toEqual([3, 12, 12_000, 1, 5, 5_000]);
  expect(await list({ event: 'match' })).toEqual([3, 6, 6_000, 1, 2, 2_000]);
  expect(await list({ to: HOUR_MS })).toEqual([3, 12, 12_000, 0, 0, 0]);
  expect(await list({ from: HOUR_MS, to: 2 * HOUR_MS })).toEqual([0, 0, 0, 0, 2, 2_000]);
  expect(await list({ from: 3 * HOUR_MS })).toEqual([]);
});

it('covers the whole of each hour that begins in the period', async () => {
  const { totals, run } = createSite();
  run(buy('late', '1 match', { at: HOUR_MS - 1 }));
  expect([(await totals.report({ to: 1 })).totals.sales, (await totals.report({ from: 1 })).totals.sales]).toEqual([1, 0]);
});
