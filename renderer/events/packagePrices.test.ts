/** A package finds its prices by name: in its form, under Sell, and in the log. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { listFacts, ShopState } from '../../main/core/tickets';
import { applyOne, bootstrap } from '../../main/core/tickets/fixtures';
import { createTypedKiosk } from '../../main/service/requests/testing/typedKiosk';
import { ticketPackage } from '../../shared/commands/events/package.format';
import { merge } from '../../shared/commands/handIn/merge.format';
import { buy } from '../../shared/commands/sales/buy.format';
import { COMMANDS_VERSION } from '../../shared/constants';
import { factSchema, getFactVersion } from '../../shared/domain/handIn/facts';
import { FEATURES } from '../../shared/domain/site/features';
import type { CategorySpec } from '../../shared/domain/site/site';
import { describeContents, withPackages } from '../features/stock/packages';
import { listShortages, toPrice } from '../sell/cart';
import { makeView } from '../testing/fixtures';
import { readContents, toPackageForm, toPackageRequest } from './PackageDialog';

function open(prices: readonly CategorySpec[][], commandsVersion = COMMANDS_VERSION) {
  const shop = new ShopState();
  const events = prices.map((categories, index) => ({ id: `e${index}`, name: `Game ${index}`, capacity: 50, categories }));
  shop.apply(1, { ...bootstrap(...events), version: commandsVersion });
  const getView = () =>
    makeView({ events: shop.events(), packages: [...shop.packages.values()], update: { ...makeView().update, commandsVersion } });
  const listOffers = () => withPackages(shop.events(), getView(), 0).map(({ categories }) => categories.find((offer) => offer.package));
  return { shop, getView, listOffers, ...createTypedKiosk(shop) };
}

const RENAMED = [[{ id: 'standard', name: 'Adult', price: 1_000 }], [{ id: 'adult', name: 'Adult', price: 1_200, quota: 3 }]];

it('whatever ids its prices have, a package has one field for each name, and sells at every game that has the names', async () => {
  const anyPrice = (names: string[], ids: string[]) =>
    fc.record({ id: fc.constantFrom(...ids), name: fc.constantFrom(...names), price: fc.integer({ min: 0, max: 2_000 }) });
  const anyPrices = fc.tuple(
    anyPrice(['Adult', 'ADULT', 'adult'], ['adult', 'standard', 'a2']),
    anyPrice(['Kind', 'kind'], ['child', 'kind']),
  );
  const property = fc.property(fc.array(anyPrices, { minLength: 1, maxLength: 9 }), fc.boolean(), async (games, isSeason) => {
    const { getView, listOffers, send, type } = open(games);
    const { prices } = readContents(toPackageForm(null, 'USD'), getView(), 0);
    expect(prices.map(({ name }) => name.toLowerCase())).toEqual(['adult', 'kind']);
    const events = games.map((_, index) => `e${index}`);
    const edits = { name: 'Family', price: '30', counts: new Map(prices.map(({ id }) => [id, '2'])), events };
    expect(await send(toPackageRequest(null, { ...edits, scope: isSeason ? 'chosen' : 'any' }, getView(), 0))).toMatchObject({ ok: true });
    expect(listOffers().map((offer) => offer?.package?.obstacle)).toEqual(events.map(() => null));
    for (const [index, event] of events.entries()) {
      const response = await type(`buy 1 ${event}/package:family`);
      expect(response).toMatchObject({ ok: true, total: 3_000 });
      const sold = 'items' in response ? response.items.filter((item) => item.event === event) : [];
      expect(sold.flatMap(({ category, tickets }) => tickets.map(() => category))).toEqual(games[index]!.flatMap(({ id }) => [id, id]));
    }
  });
  await fc.assert(property, { numRuns: 25 });
});

it('a package that is already sold follows a price that gets its name, and counts against that price’s quota', async () => {
  const { shop, getView, listOffers, send, type } = open([[{ ...RENAMED[0]![0]!, name: 'Standard ticket' }], RENAMED[1]!]);
  await type('package create duo --price 18 --tickets standard=2');
  expect([await type('buy 1 package:duo'), await type('buy 1 e1/package:duo')]).toMatchObject([
    { ok: true },
    { reason: 'unknown_category' },
  ]);
  await send({ op: 'event', action: { kind: 'change', event: 'e0', categories: RENAMED[0] } });
  const offer = listOffers()[1]!;
  expect(describeContents(offer.package!.spec, shop.events().slice(1), offer.package!.namesakes)).toBe('2 × Adult');
  const line = { ...toPrice('e1', offer), n: 2 };
  expect(listShortages(line, [line], withPackages(shop.events(), getView(), 0))).toMatchObject([{ price: 'Adult', left: 3, needed: 4 }]);
  expect([await type('buy 1 e1/package:duo'), await type('buy 1 e1/package:duo')]).toMatchObject([{ ok: true }, { reason: 'not_enough' }]);
  expect(listOffers()[1]!.package!.obstacle).toMatchObject({ kind: 'sold_out' });
});

it('in a package without names, an id comes before a name, and a complimentary price is no match', async () => {
  const both = [RENAMED[1]![0]!, { id: 'standard', name: 'Late', price: 1 }];
  const { type, listOffers } = open([RENAMED[0]!, both, [{ id: 'guest', name: 'Adult', price: 0, comp: true }]], FEATURES.namesakes);
  await type('package create duo --price 18 --tickets standard=2');
  expect(await type('buy 1 e1/package:duo')).toMatchObject({ items: [{ category: 'standard' }] });
  expect(await type('buy 1 e2/package:duo')).toMatchObject({ reason: 'unknown_category' });
  expect(listOffers().map(Boolean)).toEqual([true, true, false]);
});

it('until the update is finished, only the id counts, in the window as in the log', async () => {
  const { type, listOffers, commands } = open(RENAMED, FEATURES.namesakes - 1);
  expect(await type('package create all --price 18 --tickets standard=1 --events e0,e1')).toMatchObject({ reason: 'unknown_category' });
  await type('package create duo --price 18 --tickets standard=2');
  expect([await type('buy 1 e0/package:duo'), await type('buy 1 e1/package:duo')]).toMatchObject([
    { ok: true },
    { reason: 'unknown_category' },
  ]);
  expect(listOffers().map(Boolean)).toEqual([true, false]);
  expect(commands.filter((command) => 'namesakes' in command)).toEqual([]);
});

describe('Adult is renamed to Senior, and a new Adult is added', () => {
  const ADULT = { id: 'adult', name: 'Étudiant', price: 1_200 };
  const SENIOR = { ...ADULT, name: 'Senior' };
  async function rename(commandsVersion: number, name = ADULT.name) {
    const kiosk = open([[ADULT], [ADULT], [{ ...SENIOR, id: 'senior' }]], commandsVersion);
    await kiosk.type('package create duo --price 18 --tickets adult=2 --id make');
    const categories = [SENIOR, { id: 'adult-2', name, price: 1_500, quota: 3 }];
    await kiosk.send({ op: 'event', action: { kind: 'change', event: 'e0', categories } });
    return kiosk;
  }

  it.each([ADULT.name, 'éTUDIANT'])('the package sells the price with its name, also as %s, and after a snapshot', async (name) => {
    const { shop, getView, listOffers, type } = await rename(COMMANDS_VERSION, name);
    const offer = listOffers()[0]!;
    expect(describeContents(offer.package!.spec, shop.events(), offer.package!.namesakes)).toBe(`2 × ${name}`);
    const line = { ...toPrice('e0', offer), n: 2 };
    expect(listShortages(line, [line], withPackages(shop.events(), getView(), 0))).toMatchObject([{ price: name, left: 3 }]);
    expect(await type('buy 1 e0/package:duo')).toMatchObject({ items: [{ category: 'adult-2' }] });
    expect(await type('buy 1 e1/package:duo')).toMatchObject({ items: [{ category: 'adult' }] });
    expect(await type('buy 1 e2/package:duo')).toMatchObject({ reason: 'unknown_category' });
    expect(await type('package create duo --price 18 --tickets adult=2 --id make')).toMatchObject({ ok: true });
    await type('package change duo --tickets adult=1');
    const restored = createTypedKiosk(new ShopState(shop.snapshot()));
    expect(await restored.type('buy 1 e0/package:duo')).toMatchObject({ items: [{ category: 'adult-2' }] });
  });

  it('a hand-in passes the names on, and needs their version', async () => {
    const { shop } = await rename(COMMANDS_VERSION);
    const facts = [...listFacts(shop)].flatMap((fact) => (fact.kind === 'package' ? factSchema.parse(fact) : []));
    const site = open([[ADULT]]).shop;
    expect(applyOne(site, { op: 'merge', from: null, facts })).toMatchObject({ skipped: [] });
    expect(site.packages.get('duo')!.tickets).toEqual([{ category: 'adult', n: 2, name: ADULT.name }]);
    expect(merge.getMinVersion({ facts } as never)).toBe(FEATURES.priceNames);
  });

  it('two packages with one id and two names are sold together', async () => {
    const { send, type } = await rename(COMMANDS_VERSION, 'éTUDIANT');
    await send({
      op: 'package',
      action: { kind: 'create', id: 'old', name: 'Old', price: 5, tickets: [{ category: 'adult', n: 1, name: 'SENIOR' }] },
    });
    expect(await type('buy 1 e0/package:duo + 1 e0/package:old')).toMatchObject({
      items: [{ category: 'adult-2' }, { category: 'adult' }],
    });
  });

  it('the form shows the count under the name, and saves each field with its own', async () => {
    const { shop, getView, send, type } = await rename(COMMANDS_VERSION);
    const saved = shop.packages.get('duo')!;
    const form = toPackageForm(saved, 'USD');
    const { prices } = readContents(form, getView(), 0, saved.tickets);
    expect(prices.map(({ id, name }) => [name, form.counts.get(id)])).toEqual([
      ['Senior', undefined],
      [ADULT.name, '2'],
    ]);
    await send(toPackageRequest(saved, { counts: new Map([[prices[0]!.id, '1']]) }, getView(), 0));
    const sold = await Promise.all(['e0', 'e1', 'e2'].map((event) => type(`buy 1 ${event}/package:duo`)));
    expect(sold).toMatchObject([{ items: [{ category: 'adult' }] }, { ok: false }, { items: [{ category: 'senior' }] }]);
  });

  it('until the update is finished, no name is saved or taken', async () => {
    const { shop, type } = await rename(FEATURES.priceNames - 1);
    expect(shop.packages.get('duo')!.tickets).toEqual([{ category: 'adult', n: 2 }]);
    expect(await type('buy 1 e0/package:duo')).toMatchObject({ items: [{ category: 'adult' }] });
    const tickets = [{ category: 'adult', n: 1, name: 'Senior' }];
    const namesakes = [{ event: 'e0', category: 'adult', name: 'Senior', instead: 'adult' }];
    expect(ticketPackage.getMinVersion({ action: { tickets } } as never)).toBe(FEATURES.priceNames);
    expect(buy.getMinVersion({ namesakes } as never)).toBe(FEATURES.priceNames);
    expect(getFactVersion({ kind: 'package', package: 'duo', value: { name: 'Duo', price: 1, tickets } })).toBe(FEATURES.priceNames);
  });
});
