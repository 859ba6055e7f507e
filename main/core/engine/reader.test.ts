import { expect, it } from 'vitest';
import { applyOne, bootstrapSite, buy, event } from '../tickets/fixtures';
import type { EngineReader } from './reader';

/** The compiler makes this check: it fails if a line that is marked as an error is none. The members all exist at run time. */
it('code outside the core reaches no mutator, at any depth', () => {
  const state = bootstrapSite(event('match', 10));
  applyOne(state, buy('a', '1 match'));
  const shop: EngineReader['shop'] = state;
  const pool = shop.inventory.get('match')!;
  const mutators = [
    // @ts-expect-error
    shop.apply,
    // @ts-expect-error
    shop.adoptHash,
    // @ts-expect-error
    shop.site,
    // @ts-expect-error
    shop.staff,
    // @ts-expect-error
    shop.clerks.set,
    // @ts-expect-error
    shop.packages.delete,
    // @ts-expect-error
    shop.inventory.add,
    // @ts-expect-error
    shop.inventory.edit,
    // @ts-expect-error
    shop.inventory.pools.push,
    // @ts-expect-error
    shop.inventory.pools[0]!.cancel,
    // @ts-expect-error
    shop.inventory.findDefaultPool(0)!.close,
    // @ts-expect-error
    pool.take,
    // @ts-expect-error
    pool.holds.add,
    // @ts-expect-error
    pool.withheld.add,
    // @ts-expect-error
    pool.impossibleNumbers.add,
    // @ts-expect-error
    shop.sales.read(0).items[0]!.pool.restock,
    // @ts-expect-error
    shop.sales.add,
    // @ts-expect-error
    shop.sales.rowIndex.add,
    // @ts-expect-error
    shop.sales.replacements.push,
    // @ts-expect-error
    shop.sales.references.set,
    // @ts-expect-error
    shop.reversals.add,
    // @ts-expect-error
    shop.reversals.unpaid.push,
    // @ts-expect-error
    shop.shifts.apply,
    // @ts-expect-error
    shop.shifts.addSale,
    // @ts-expect-error
    shop.shifts.corrections.push,
    // @ts-expect-error
    shop.admissions.set,
    // @ts-expect-error
    shop.scans.add,
    // @ts-expect-error
    shop.scans.rowIndex.add,
    // @ts-expect-error
    shop.lists.set,
    // @ts-expect-error
    shop.lists.ensureNumber,
    // @ts-expect-error
    shop.codeDigests.add,
    // @ts-expect-error
    shop.reserves.lend,
    // @ts-expect-error
    shop.reserves.alarms.push,
    // @ts-expect-error
    shop.reserves.frozen.free,
    // @ts-expect-error
    shop.reserves.frozen.all.push,
    // @ts-expect-error
    shop.roster.revoke,
    // @ts-expect-error
    shop.logTags.add,
  ];
  expect(mutators).not.toContain(undefined);
});

it('code outside the core assigns no field', () => {
  const shop: EngineReader['shop'] = bootstrapSite(event('match', 10));
  // @ts-expect-error
  shop.inventory.get('match')!.isCancelled = true;
  // @ts-expect-error
  shop.sales.corrections = 1;
  // @ts-expect-error
  shop.shifts.recounts = [];
  expect(() => {
    // @ts-expect-error
    shop.venueSettings = null;
  }).toThrow(TypeError);
});
