/** Generated evenings of card sales on real kiosks. To repeat one: SEED=7 npx vitest run e2e/cards */
import { expect, it } from 'vitest';
import { bundleWorker, type SourcePatch } from '../../main/kiosk/testing/bundle';
import { Random } from '../../main/simulator/random';
import { byDepth } from '../../shared/testing/depth';
import { tempPath } from '../../shared/testing/folder';
import { type Customer, ENDINGS, Evening, FAULTS, MOMENTS, ORDERS } from './evening';

const SEEDS =
  process.env.SEED?.split(',').map(Number) ?? byDepth({ quick: [], all: [1], nightly: Array.from({ length: 20 }, (_, n) => n + 1) });

/** Every fault comes once at every moment, in a random order, and some customers have a second one. */
function generateCustomers(random: Random): readonly Customer[] {
  return MOMENTS.flatMap((moment) => FAULTS.map((fault) => ({ moment, fault, rank: random.next() })))
    .sort((a, b) => a.rank - b.rank)
    .map(({ moment, fault }) => {
      const faults: Customer['faults'] = random.chance(0.5) ? { [random.pick(MOMENTS)]: [random.pick(FAULTS)] } : {};
      faults[moment] = [fault, ...(faults[moment] ?? [])];
      return { order: random.pick(ORDERS), ending: random.pick(['approved', ...ENDINGS]), faults, reconnects: random.chance(0.6) };
    });
}

it.for(SEEDS)('every approved card has its tickets, no cancelled sale has any, and the Z report agrees: seed %i', async (seed) => {
  const random = new Random(seed);
  const customers = generateCustomers(random);
  const evening = await Evening.open(random);
  for (const customer of customers) await evening.serve(customer);
  const counts = await evening.close();
  expect(counts.paid).toBeGreaterThan(0);
  if (process.env.SEED) console.log(`SEED=${seed}`, counts);
});

const REQUESTS = 'main/requests/requests.ts';
const OUTBOX = 'main/requests/outbox.ts';
const RED_VARIANTS: readonly [string, SourcePatch, Pick<Customer, 'ending' | 'faults'>, RegExp][] = [
  [
    'prints before the answer',
    [REQUESTS, 'sale !== null && this.actions.isUnpaid(sale)', 'false'],
    { ending: 'approved', faults: {} },
    /can be printed/,
  ],
  [
    'does not let a cancellation wait for the report',
    [REQUESTS, 'return mustWait ?', 'return false ?'],
    { ending: 'cancel', faults: { 'during the sale': ['outage'] } },
    /cancellation was refused/,
  ],
  [
    'does not save an approval',
    [
      OUTBOX,
      'action.isLeaving = true;\n    const errorCode = await this.write();',
      'action.isLeaving = true;\n    const errorCode = null;',
    ],
    { ending: 'approved', faults: { 'after the answer': ['kill'] } },
    /asked about again/,
  ],
];

it.for(RED_VARIANTS)('a red variant is caught: it %s', async ([, patch, customer, caughtBy]) => {
  const folder = tempPath('red');
  await bundleWorker(folder, [patch]);
  const evening = await Evening.open(new Random(1), folder);
  await expect(evening.serve({ order: 'card', reconnects: false, ...customer }).then(() => evening.close())).rejects.toThrow(caughtBy);
});
