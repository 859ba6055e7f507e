import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { PassListPreview, PassListRequest } from '../../../../shared/commands/sales/passList';
import type { Pass } from '../../../../shared/domain/sales/passList';
import { byDepth } from '../../../../shared/testing/depth';
import type { Outcome } from '../../../core/engine';
import { ShopState } from '../../../core/tickets';
import { applyOne, bootstrapSite, buy, event } from '../../../core/tickets/fixtures';
import { Random } from '../../../simulator/random';
import { COMP_PRICE, createPassKiosk, createPassSite } from '../testing/passKiosk';
import { importPassList } from './passList';
import { previewPassList } from './passPlan';

const ROSA = { guest: 'Rosa Díaz', host: 'Mateo', n: 2 };
const SAM = { guest: 'Sam', n: 3 };
const SEEDS = Array.from({ length: byDepth({ quick: 8, all: 20, nightly: 500 }) }, (_, seed) => seed + 1);

const preview = (shop: ShopState, passes: Pass[], deps = createPassKiosk(shop)) =>
  previewPassList({ op: 'pass-list-preview', event: 'match', passes }, deps) as Promise<PassListPreview>;
const run = (shop: ShopState, passes: Pass[], fields: Partial<PassListRequest> = {}, deps = createPassKiosk(shop)) =>
  importPassList({ op: 'pass-list', event: 'match', passes, ...fields }, deps);
const tickAll = ({ reductions }: PassListPreview) => ({ refunds: reductions.flatMap(({ surplus }) => surplus) });
const listSales = (shop: ShopState) => Array.from({ length: shop.sales.count }, (_, row) => shop.view(shop.sales.read(row)));

/** Returns how many valid tickets each guest has, as "guest/host". */
function countByGuest(shop: ShopState, eventId = 'match'): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { comp, items } of listSales(shop))
    for (const state of items.flatMap((item) => (item.event === eventId && item.isComp ? item.states : []))) {
      const name = `${comp!.guest}/${comp!.host ?? ''}`;
      if (state !== 'void') counts[name] = (counts[name] ?? 0) + 1;
    }
  return counts;
}

function admit(shop: ShopState, row: number, number: number) {
  const { sale } = listSales(shop)[row]!;
  const { secret } = shop.sales.read(row);
  expect(applyOne(shop, { op: 'admit', action: 'in', sale, event: 'match', number, secret, gate: { from: 0, to: 1 } })).toMatchObject({
    ok: true,
  });
}

describe('a pass list', () => {
  it('becomes comps that wait for pick-up, with their host, clerk and approver, also after a snapshot', async () => {
    const shop = createPassSite();
    const request: PassListRequest = { op: 'pass-list', event: 'match', passes: [ROSA, SAM, { guest: 'Kim', n: 0 }], clerk: 'ann' };
    expect(await importPassList(request, createPassKiosk(shop), 'mia')).toMatchObject({ ok: true, added: 5, refunded: 0 });
    const sales = listSales(new ShopState(shop.snapshot()));
    expect(sales.map(({ comp }) => comp)).toStrictEqual([
      { guest: 'Rosa Díaz', host: 'Mateo', approver: 'mia' },
      { guest: 'Sam', approver: 'mia' },
    ]);
    expect(sales).toMatchObject(['Rosa Díaz', 'Sam'].map((pickUp) => ({ pickUp, clerk: 'ann', total: 0, shift: null })));
    expect(new Set([0, 1].map((row) => shop.sales.read(row).secret)).size).toBe(2);
  });

  const parse = (text: string, n = 2): Pass[] =>
    text.split('; ').map((names) => {
      const [guest = '', host] = names.split('/');
      return { guest, ...(host && { host }), n };
    });

  it.each([
    ['Nora Quill', 'Quill, Nora'],
    ['Quill, Nora/Quill, Theo', 'Nora Quill/Theo Quill'],
    ['Nora Quill', 'QUILL Nora'],
    ['Jörg Müller', 'Mueller, Joerg'],
    ['Ana De La Roca', 'Delaroca, Ana'],
    ['Al Venn Jr.', 'Venn, Al, Jr.'],
    ['Nora Quill/Theo', 'Quill, Nora'],
    ['Nora Quill', 'Nora Quill/Theo'],
    ['Ann Lee/Theo; Ann Lee/Ivo', 'Lee, Ann/Ivo; Lee, Ann/Theo'],
  ])('takes %s for %s, says so, and adds further comps under the first names', async (first, second) => {
    const shop = createPassSite();
    await run(shop, parse(first));
    const { length } = parse(first);
    expect(await preview(shop, parse(second))).toMatchObject({ additions: [], reductions: [], respellings: { length } });
    expect(await run(shop, parse(second, 3))).toMatchObject({ added: length });
    expect(countByGuest(shop)).toEqual(Object.fromEntries(parse(first).map(({ guest, host = '' }) => [`${guest}/${host}`, 3])));
    expect(await run(shop, parse(first, 3))).toMatchObject({ added: 0 });
  });

  it.each([
    ['Ann Lee/Theo', 'Ann Lee/Ivo', 1, 1],
    ['Ann Lee/Theo; Ann Lee/Ivo', 'Ann Lee', 1, 2],
    ['Ann Lee', 'Ann Lee/Theo; Ann Lee/Ivo', 2, 1],
    ['Ann Lee/Theo', 'Ann Lee/Theo; Ann Lee', 1, 0],
    ['Lee Martin', 'Lee Martin; Martin Lee', 1, 0],
    ['Lee Martin; Martin Lee', 'Lee Martin', 0, 1],
  ])('tells two guests of one name apart: %s, and then %s', async (first, second, added, missing) => {
    const shop = createPassSite();
    await run(shop, parse(first));
    const plan = await preview(shop, parse(second));
    expect(plan).toMatchObject({ additions: Array(added).fill({ has: 0 }), reductions: Array(missing).fill({ isMissing: true }) });
    expect(plan).not.toHaveProperty('respellings');
  });

  it('offers to refund a second set that a guest has under another spelling', async () => {
    const shop = createPassSite();
    for (const guest of ['Nora Quill', 'Quill, Nora'])
      applyOne(shop, { ...buy(guest, '2 match'), items: [{ event: 'match', category: COMP_PRICE.id, n: 2 }], guest, pickUp: guest });
    expect(await preview(shop, parse('Nora Quill', 3))).toMatchObject({ additions: [], reductions: [{ n: 3, has: 4, isMissing: false }] });
  });

  it('adds only what is new, by game, guest and host', async () => {
    const shop = createPassSite();
    await run(shop, [ROSA, SAM]);
    const { applied } = shop;
    expect(await run(shop, [SAM, { guest: 'rosa diaz', host: 'MATEO', n: 2 }])).toMatchObject({ added: 0 });
    expect(shop.applied).toBe(applied);
    const next = [ROSA, { ...ROSA, host: 'Ben' }, { ...SAM, n: 4 }];
    expect(await preview(shop, next)).toMatchObject({
      additions: [
        { host: 'Ben', has: 0 },
        { guest: 'Sam', has: 3 },
      ],
      unchanged: 1,
    });
    expect(await run(shop, next)).toMatchObject({ added: 3 });
    expect(await run(shop, [ROSA], { event: 'gala' })).toMatchObject({ added: 2 });
    expect(countByGuest(shop)).toEqual({ 'Rosa Díaz/Mateo': 2, 'Rosa Díaz/Ben': 2, 'Sam/': 4 });
  });

  it('counts the comps that were kept for pick-up at the counter, but no paid ticket, and no comp that was handed out there', async () => {
    const shop = createPassSite();
    applyOne(shop, { ...buy('a', '1 match/guest + 2 match/adult + 1 gala/guest'), guest: 'Sam', pickUp: 'Sam' });
    applyOne(shop, { ...buy('b', '1 match/guest'), guest: 'Kim' });
    applyOne(shop, { ...buy('c', '1 match'), pickUp: 'Lee' });
    expect(await preview(shop, [SAM])).toMatchObject({ additions: [{ has: 1 }], reductions: [] });
    await run(shop, [ROSA], tickAll(await preview(shop, [ROSA])));
    expect(listSales(shop)[0]!.items.map(({ states }) => states)).toEqual([['void'], ['good', 'good'], ['good']]);
  });

  it('shows lower counts and missing names, and refunds only those that are ticked', async () => {
    const shop = createPassSite();
    await run(shop, [ROSA, SAM]);
    const next = [{ ...SAM, n: 1 }];
    const { reductions } = await preview(shop, next);
    expect(reductions).toMatchObject([
      { guest: 'Sam', n: 1, has: 3, isMissing: false, surplus: [{ tickets: [4, 5] }] },
      { ...ROSA, n: 0, has: 2, isMissing: true, surplus: [{ tickets: [1, 2] }] },
    ]);
    expect(await run(shop, next)).toMatchObject({ ok: true, refunded: 0 });
    for (const refunded of [2, 0]) expect(await run(shop, next, { refunds: [...reductions[0]!.surplus] })).toMatchObject({ refunded });
    expect(countByGuest(shop)).toEqual({ 'Rosa Díaz/Mateo': 2, 'Sam/': 1 });
    expect(listSales(shop).flatMap(({ reversals }) => reversals.map(({ isUndo }) => isUndo))).toEqual([undefined]);
  });

  it('refunds no ticket that was used, or that the list still wants, whatever is ticked', async () => {
    const shop = createPassSite();
    await run(shop, [ROSA, SAM]);
    applyOne(shop, buy('paid', '1 match'));
    admit(shop, 0, 2);
    expect(await preview(shop, [SAM])).toMatchObject({ reductions: [{ isPickedUp: true, surplus: [{ tickets: [1] }] }] });
    const refunds = listSales(shop).map(({ sale, items }) => ({ sale, tickets: items[0]!.tickets }));
    expect(await run(shop, [SAM], { refunds })).toMatchObject({ refunded: 1 });
    expect(shop.events()[0]!.sold).toBe(5);
  });

  it('may use the seats and the quota that its refunds free, but only if they are ticked', async () => {
    for (const shop of [createPassSite(3), bootstrapSite({ ...event('match', 100), categories: [{ ...COMP_PRICE, quota: 3 }] })]) {
      await run(shop, [SAM]);
      const ticks = tickAll(await preview(shop, [ROSA]));
      expect(await run(shop, [ROSA])).toMatchObject({ reason: 'not_enough' });
      expect(await run(shop, [ROSA], ticks)).toMatchObject({ added: 2, refunded: 3 });
    }
  });

  it('is not held up by a sale of a guest that the log has refused', async () => {
    const shop = createPassSite(5);
    let isFirst = true;
    const carry = async (apply: () => Outcome) => {
      if (isFirst) applyOne(shop, buy('counter', '1 match'));
      isFirst = false;
      return apply();
    };
    expect(await run(shop, [ROSA, SAM], {}, createPassKiosk(shop, 1, { carry }))).toMatchObject({
      reason: 'not_enough',
      said: { code: 'passes_stopped', values: [2, 0, { code: 'not_enough' }] },
    });
    applyOne(shop, { op: 'event', action: { kind: 'change', event: 'match', capacity: 6 } });
    expect(await run(shop, [ROSA, SAM])).toMatchObject({ ok: true, added: 3 });
  });
});

describe('a pass list is refused with its cause, and changes nothing,', () => {
  const withReserve = () => {
    const shop = createPassSite(20);
    applyOne(shop, { op: 'event', action: { kind: 'change', event: 'match', keep: 5 } });
    applyOne(shop, { op: 'lend', incarnation: 'incarnation1', after: null, wanted: [{ event: 'match', n: 5 }] });
    return shop;
  };
  const closed = () => {
    const shop = createPassSite();
    applyOne(shop, { op: 'event', action: { kind: 'close', event: 'match' } });
    return shop;
  };
  const withPrice = (fields: object) => () => bootstrapSite({ ...event('match', 100), categories: [{ ...COMP_PRICE, ...fields }] });
  it.each([
    ['with more guests than seats', () => createPassSite(4), {}, {}, ['passes_no_seats', 5, 'Event match', 4]],
    ['if a silent kiosk has the seats', withReserve, { passes: [{ ...SAM, n: 16 }] }, { reachesReserves: false }, ['passes_no_seats', 16]],
    ['beyond the quota', withPrice({ quota: 4 }), {}, {}, ['passes_over_quota', 5, 'Guest', 4]],
    ['without a price for comps', withPrice({ comp: false }), {}, {}, ['passes_no_price']],
    ['if its comps cost money', withPrice({ price: 300 }), {}, {}, ['passes_no_price']],
    ['with two such prices', () => createPassSite(100, { ...COMP_PRICE, id: 'press', name: 'Press' }), {}, {}, ['passes_choose_price']],
    ['at a paid price', createPassSite, { category: 'adult' }, {}, ['passes_choose_price']],
    ['for an unknown event', createPassSite, { event: 'cup' }, {}, ['unknown_event']],
    ['for a closed event', closed, {}, {}, ['closed']],
    ['with a guest twice', createPassSite, { passes: [SAM, ROSA, { guest: 'SAM', n: 1 }] }, {}, ['passes_guest_twice', 'Sam']],
    ['with a garbled host', createPassSite, { passes: [SAM, { ...ROSA, host: 'M\ufffdller' }] }, {}, ['name_not_utf8']],
    ['without a majority', createPassSite, {}, { hasMajority: false }, ['passes_need_majority']],
  ])('%s', async (_, createSite, fields, network, [code, ...values]) => {
    const shop = createSite();
    const { applied } = shop;
    const deps = createPassKiosk(shop, 1, network);
    const list = { event: 'match', passes: [ROSA, SAM], ...fields };
    const responses = [await previewPassList({ op: 'pass-list-preview', ...list }, deps), await run(shop, [], list, deps)];
    for (const response of responses) expect(response).toMatchObject({ ok: false, said: { code, values: expect.arrayContaining(values) } });
    expect(shop.applied).toBe(applied);
  });
});

it.each(SEEDS)('imports that overlap, break off and arrive late give each guest what the list says (seed %i)', async (seed) => {
  const random = new Random(seed);
  const shop = createPassSite(2_000);
  const late: (() => Outcome)[] = [];
  const delay = async () => {
    for (let turns = random.int(0, 3); turns > 0; turns -= 1) await setImmediate();
    if (late.length > 0 && random.chance(0.2)) late.splice(random.int(0, late.length - 1), 1)[0]!();
  };
  const createKiosk = (id: number, lossRate: number) =>
    createPassKiosk(shop, id, {
      async carry(apply) {
        await delay();
        if (!random.chance(lossRate)) return apply();
        if (random.chance(0.7)) late.push(apply);
        return { kind: 'timeout' };
      },
    });
  // Some lists need more than one group of commands.
  const names = Array.from({ length: random.pick([3, 8, 70]) }, (_, index) => ({
    guest: `Guest ${index >> 1}`,
    host: `Host ${index % 2}`,
  }));
  for (let version = 0; version < 3; version += 1) {
    const passes = names.filter((_, index) => index === 0 || random.chance(0.8)).map((name) => ({ ...name, n: random.int(1, 5) }));
    const wanted = Object.fromEntries(passes.map(({ guest, host, n }) => [`${guest}/${host}`, n]));
    const before = countByGuest(shop);
    const missing = Object.entries(wanted).reduce((sum, [name, n]) => sum + Math.max(0, n - (before[name] ?? 0)), 0);
    const firstRow = shop.sales.count;
    const importAt = async (id: number, lossRate: number) => {
      await delay();
      return run(shop, passes, tickAll(await preview(shop, passes)), createKiosk(id, lossRate));
    };
    await Promise.all([1, 2, 3].map((id) => importAt(id, 0.1)));
    expect(await Promise.all([1, 2].map((id) => importAt(id, 0)))).toMatchObject([{ ok: true }, { ok: true }]);
    for (const apply of late.splice(0)) apply();
    expect(countByGuest(shop)).toEqual(wanted);
    // A later import would refund what was sold twice.
    expect(
      listSales(shop)
        .slice(firstRow)
        .flatMap(({ items }) => items[0]!.tickets),
    ).toHaveLength(missing);
  }
});
