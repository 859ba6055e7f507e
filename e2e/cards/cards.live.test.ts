/** Generated evenings of card sales on real kiosks. To repeat one: SEED=7 npx vitest run e2e/cards */
import { expect, it } from 'vitest';
import { bundleWorker, type SourcePatch } from '../../main/app/kiosk/testing/bundle';
import { Random } from '../../main/simulator/random';
import { byDepth } from '../../shared/testing/depth';
import { tempPath } from '../../shared/testing/folder';
import { type Customer, ENDINGS, Evening, FAULTS, MOMENTS, ORDERS, SETTINGS } from './evening';

const SEEDS =
  process.env.SEED?.split(',').map(Number) ?? byDepth({ quick: [], all: [1], nightly: Array.from({ length: 20 }, (_, n) => n + 1) });

/** Every fault comes once at every moment, in a random order, and some customers have a second one. The setting changes twice. */
function generateCustomers(random: Random): readonly Customer[] {
  return MOMENTS.flatMap((moment) => FAULTS.map((fault) => ({ moment, fault, rank: random.next() })))
    .sort((a, b) => a.rank - b.rank)
    .map(({ moment, fault }, index, { length }) => {
      const faults: Customer['faults'] = random.chance(0.5) ? { [random.pick(MOMENTS)]: [random.pick(FAULTS)] } : {};
      faults[moment] = [fault, ...(faults[moment] ?? [])];
      const setting = SETTINGS[Math.floor((index * SETTINGS.length) / length)]!;
      return {
        setting,
        order: random.pick(ORDERS),
        ending: random.pick(['approved', 'cash', ...ENDINGS]),
        faults,
        reconnects: random.chance(0.6),
      };
    });
}

it.for(SEEDS)(
  'every customer has paid once and has tickets, or has paid nothing and has none, and the Z report agrees: seed %i',
  async (seed) => {
    const random = new Random(seed);
    const customers = generateCustomers(random);
    const evening = await Evening.open(random);
    await evening.cancelPrintedSale();
    for (const customer of customers) await evening.serve(customer);
    expect(await evening.close()).toBeGreaterThan(0);
  },
);

const CARDS = 'main/service/outbox/cardSales.ts';
const OUTBOX = 'main/service/outbox/outbox.ts';
const CARD_SALE = 'main/service/outbox/cardRules.ts';
const RED_VARIANTS: readonly [string, SourcePatch, Pick<Customer, 'ending' | 'faults'> & Partial<Customer>, RegExp][] = [
  [
    'does not let a cancellation wait for the report',
    ['main/service/requests/sales/soldTickets.ts', 'return mustWait ?', 'return false ?'],
    { ending: 'cancel', faults: { 'during the sale': ['outage'] } },
    /cancellation was refused/,
  ],
  ['prints before the answer', [CARDS, 'this.isUnpaid(sale)', 'false'], { ending: 'approved', faults: {} }, /can be printed/],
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
  [
    'asks for the card again after a restart, without a warning',
    [CARD_SALE, '(change ?? buy)?.isOld ?? false', 'false'],
    { ending: 'approved', faults: { 'after the money': ['kill'] } },
    /has not paid for just/,
  ],
  [
    'does not explain a refund elsewhere',
    [CARD_SALE, 'kiosk !== sale.kiosk || !usesDrawer(clerk, sale)', 'false'],
    { ending: 'approved', faults: { 'at the question': ['refund elsewhere'] } },
    /Z report differs/,
  ],
  [
    'does not print without a vote while cut off',
    ['main/core/engine/offline/offlineHandler.ts', "? 'copies' : null", '? null : null'],
    { setting: 'without a vote', ending: 'approved', faults: { 'at the question': ['outage'] } },
    /not printed while cut off/,
  ],
];

// Cheaper tests cover the rules that the others break.
it.for(RED_VARIANTS.slice(0, byDepth({ quick: 1, all: 1, nightly: RED_VARIANTS.length })))(
  'a red variant is caught: it %s',
  async ([, patch, customer, caughtBy]) => {
    const folder = tempPath('red');
    await bundleWorker(folder, [patch]);
    const evening = await Evening.open(new Random(1), folder);
    await expect(
      evening.serve({ setting: SETTINGS[0], order: 'card', reconnects: false, ...customer }).then(() => evening.close()),
    ).rejects.toThrow(caughtBy);
  },
);
