import { expect, it } from 'vitest';
import { parseLine } from '../../../../shared/api/commandLine';
import { commandSchema } from '../../../../shared/commands';
import { DAY_MS } from '../../../../shared/constants';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { applyOne, bootstrapSite, event, setTime } from '../fixtures';
import { toReserveItem } from '../sales/sales';
import type { ShopState } from '../shopState';
import { RESERVE_ID, TestBoxOffice } from '../testing/office';

/** Twenty games, one each day. */
const GAMES = Array.from({ length: 20 }, (_, day) => ({ ...event(`g${day}`, 50), starts: new Date((day + 1) * DAY_MS).toISOString() }));
const ALL_GAMES = GAMES.map(({ id }) => id).join();
const FAMILY = 'package create family --price 30.01 --tickets adult=2,child=2';

/** Returns the fields of the command that a line of the client stands for. */
function parse(line: string) {
  const parsed = parseLine(line, VENUE_SETTINGS)!;
  if (!parsed.ok) throw new Error(parsed.message);
  const { id, ...fields } = parsed.request as { id?: string };
  return { ...fields, ...(id && { requestId: id }) };
}

function type(shop: ShopState, line: string, fields: object = {}) {
  const base = { requestId: `typed${shop.applied}`, kiosk: 1, clerk: 'ann', issued: 0, at: shop.now };
  return applyOne(shop, commandSchema.parse({ ...base, ...parse(line), ...fields }));
}

function listShares(shop: ShopState, requestId: string): string[] {
  const { items } = shop.findSaleByRequest(requestId)!;
  return items.flatMap((item) => item.tickets.map(() => `${item.event} ${item.category} ${item.price}`));
}

const refused = (code: string) => ({ ok: false, said: { code } });

/** Returns a site that has sold the largest package, with the longest names, as sale 3.1. */
function sellLargestPackage(secret?: number) {
  const category = { id: 'c'.repeat(64), name: '券'.repeat(80), price: 1 };
  const games = Array.from({ length: 100 }, (_, index) => ({ ...event(String(index).padStart(64, 'g'), 1), categories: [category] }));
  const events = games.map(({ id }) => id);
  const shop = bootstrapSite(...games);
  const action = { kind: 'create', id: 'all', name: 'All', price: 100, events } as const;
  applyOne(shop, { op: 'package', action: { ...action, tickets: [{ category: category.id, n: 1 }] } });
  applyOne(shop, { op: 'buy', items: [], packages: [{ package: 'all', n: 1 }], secret });
  return { shop, events };
}

it('the largest package is handed in, although each of its tickets needs several notes', () => {
  const { shop, events } = sellLargestPackage();
  for (const id of events) applyOne(shop, { op: 'event', action: { kind: 'close', event: id } });
  const { items, packages, payment, secret } = sellLargestPackage(2).shop.sales.find('3.1')!;
  const origin = { sale: '3.1.abc', requestId: 'elsewhere', kiosk: 1, clerk: 'ann', at: 0, shift: null, remaining: 0 };
  const handIn = {
    op: 'import' as const,
    requestId: 'hand-in',
    sale: { ...origin, secret, payment, packages, items: items.map(toReserveItem) },
  };
  expect(applyOne(shop, handIn)).toMatchObject({ sales: { length: 1 }, notes: { length: 200 } });
  expect(applyOne(shop, handIn)).toMatchObject({ sales: [] });
});

it('the largest package is refunded after it was used', () => {
  const { shop, events } = sellLargestPackage();
  for (const id of events) applyOne(shop, { op: 'admit', action: 'in', sale: '3.1', event: id, number: 1, gate: id });
  const refund = applyOne(shop, { op: 'void', sale: '3.1', tickets: events.map((id) => ({ event: id, number: 1 })), manager: true });
  expect(refund).toMatchObject({ total: 100, used: { length: 100 } });
});

it('a family ticket is made once, takes four places at any game, and is refunded by shares', () => {
  const shop = bootstrapSite(...GAMES);
  type(shop, FAMILY);
  expect(type(shop, 'buy 1 g3/package:family + 1 g3/adult --id a --expects 42.01')).toMatchObject({ sale: '3.1', remaining: 45 });
  expect(listShares(shop, 'a')).toEqual(['g3 adult 1059', 'g3 adult 1059', 'g3 child 442', 'g3 child 441', 'g3 adult 1200']);
  expect(type(shop, 'void 3.1 --ticket g3/3')).toMatchObject({ total: 442 });
  expect(type(shop, 'void 3.1')).toMatchObject({ total: 4_201 - 442 });
  expect(type(shop, 'buy 2 package:family')).toMatchObject({ total: 6_002, items: Array(6).fill({ event: 'g0' }) });
});

it('a season of twenty games fits for a family, and a package or an order that exceeds one sale is refused', () => {
  const shop = bootstrapSite(...GAMES);
  expect(type(shop, `package create s --price 500 --tickets adult=2,child=4 --events ${ALL_GAMES}`)).toMatchObject(
    refused('package_too_large'),
  );
  type(shop, `package create s --price 500 --tickets adult=2,child=3 --events ${ALL_GAMES}`);
  expect(type(shop, 'package change s --tickets adult=6')).toMatchObject(refused('package_too_large'));
  expect(type(shop, 'buy 1 package:s + 1 g0/adult')).toMatchObject(refused('packages_too_many'));
  expect(type(shop, 'buy 1 package:s')).toMatchObject({ total: 50_000 });
  expect(shop.events().map(({ sold }) => sold)).toEqual(GAMES.map(() => 5));
});

it('a late season ticket has the games that are left, including a postponed one, at the full price', () => {
  const shop = bootstrapSite(...GAMES);
  type(shop, 'package create s --price 10 --tickets adult=1 --events g0,g1,g2,g3,g4,g5');
  for (const line of ['event close g0', 'event postpone g1', 'event cancel g4', 'event close g5']) type(shop, line);
  setTime(shop, 3.5 * DAY_MS);
  expect(type(shop, 'buy 1 package:s')).toMatchObject(refused('closed'));
  type(shop, 'event open g5');
  expect(type(shop, 'buy 1 package:s', { expectsTickets: 4 })).toMatchObject(refused('package_changed'));
  type(shop, 'buy 1 package:s --id a', { expectsTickets: 3 });
  expect(listShares(shop, 'a')).toEqual(['g1 adult 334', 'g3 adult 333', 'g5 adult 333']);
  expect(shop.findSaleByRequest('a')!.items.map(({ postponed }) => postponed)).toEqual([true, undefined, undefined]);
  setTime(shop, 30 * DAY_MS);
  expect(type(shop, 'buy 1 package:s')).toMatchObject(refused('event_postponed'));
  type(shop, 'event cancel g1');
  expect(type(shop, 'buy 1 package:s')).toMatchObject(refused('package_over'));
});

it('a sale keeps its package, and a retry gets that sale, whatever becomes of the package', () => {
  const shop = bootstrapSite(...GAMES);
  type(shop, FAMILY);
  const line = 'buy 2 package:family + 1 g1/child --id a';
  const result = type(shop, line);
  const view = shop.findSaleByRequest('a');
  for (const change of ['event close g0', 'package change family --price 1 --tickets adult=1 --name Other', 'package withdraw family']) {
    expect(type(shop, change).ok).toBe(true);
    expect(type(shop, line)).toEqual({ ...result, duplicate: true });
    expect(shop.findSaleByRequest('a')).toEqual(view);
  }
  expect(shop.findItems('a')).toEqual([{ event: 'g1', category: 'child', n: 1 }]);
  for (const other of ['1 package:family + 1 g1/child', '2 g1/package:family + 1 g1/child', '2 package:family', '1 g1/child'])
    expect(type(shop, `buy ${other} --id a`)).toMatchObject({ reason: 'id_reused' });
});

it('a package has no comps, so it gives none away without a manager', () => {
  const shop = bootstrapSite(...GAMES.slice(0, 1));
  type(shop, FAMILY);
  const categories = GAMES[0]!.categories.map((category) => ({ ...category, comp: category.id === 'child' }));
  applyOne(shop, { op: 'event', action: { kind: 'change', event: 'g0', categories } });
  expect(type(shop, 'buy 1 package:family')).toMatchObject(refused('package_price_missing'));
  expect(type(shop, 'package create other --price 1 --tickets child=2')).toMatchObject(refused('package_fits_no_event'));
});

it('a package is never sold from a reserve, and recalls the reserves that have its tickets', () => {
  const office = new TestBoxOffice();
  office.execute(parse(FAMILY));
  const packages = [{ package: 'family', n: 1 }];
  expect(office.planSale('a', '1 match', { packages })).toMatchObject(refused('package_needs_network'));
  office.execute(parse('buy 87 match/adult'));
  expect(office.execute(parse('buy 1 package:family --id b'))).toMatchObject({ reason: 'lent', reserves: [RESERVE_ID] });
  expect(office.matchEvent.sold).toBe(87);
  office.settle();
  expect(office.execute(parse('buy 1 package:family --id b'))).toMatchObject({ total: 3_001, remaining: 9 });
});

it.each([
  'package',
  'package create family --price 30',
  'package create family --price 30 --tickets adult=1,adult=1',
  'package create family --price 30 --tickets adult=1 --events g0,g0',
  'package create family --price 100001 --tickets adult=1',
  'package change family',
  'package withdraw family --price 1',
  'buy 1 package:',
])('the client refuses: %s', (line) => {
  expect(parseLine(line, VENUE_SETTINGS)).toMatchObject({ ok: false });
});
