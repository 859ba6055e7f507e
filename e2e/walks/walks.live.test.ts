/**
 * Random walks through all that a manager and fate can do to real paired kiosks, with customers in between. Afterwards the remedies must
 * lead to one site that sells, and that honours every ticket that was handed in. To repeat walks: SEED=7,8 npx vitest run e2e/walks
 */
import { expect, it } from 'vitest';
import { Random } from '../../main/simulator/random';
import { byDepth } from '../../shared/testing/depth';
import { slowDescribe } from '../../shared/testing/slow';
import { openHosts } from '../harness/liveSite';
import { FORK_PATTERN } from '../harness/lyingDisk';
import { serveCustomers } from './customers';
import { forkLog } from './fork';
import { Manager } from './manager';
import { loseBusyLog, openSite, stealMajority, takeStep } from './steps';
import { MACHINES, Venue } from './venue';
import { Verdict } from './verdict';

const listSeeds = (first: number, length: number) => Array.from({ length }, (_, index) => first + index);

const STEP_COUNT = 10;
/** The one walk of `.ci/run` is short. With SEED, it goes on after these steps. */
const STEP_LIMIT = process.env.SEED === undefined ? byDepth({ quick: 0, all: 4, nightly: STEP_COUNT }) : STEP_COUNT;
const WALK_TIMEOUT_MS = 600_000;
/** From this seed on, a walk begins with the theft of three of five voters. It then takes no step, the next seed one, and so on. */
const FIRST_THEFT_SEED = 31;
/** From this seed on, a disk lies first: among three voters and five, with the liar on and off. Each next four take two more steps. */
const FIRST_FORK_SEED = 100;
/** From this seed on, a log is lost first that has refunded sales, and with an odd seed lent more. Each next two take two more steps. */
const FIRST_LOSS_SEED = 200;
/** `.ci/run` takes one walk. Together, 2, 13 and 14 take most kinds of steps, and sell numbers twice. */
const SEEDS =
  process.env.SEED?.split(',').map(Number) ??
  byDepth({ quick: [], all: [13], nightly: [...listSeeds(1, 33), ...listSeeds(FIRST_FORK_SEED, 8), ...listSeeds(FIRST_LOSS_SEED, 4)] });

function countSteps(seed: number): number {
  if (seed >= FIRST_LOSS_SEED) return (2 * Math.floor((seed - FIRST_LOSS_SEED) / 2)) % STEP_COUNT;
  if (seed >= FIRST_FORK_SEED) return (2 * Math.floor((seed - FIRST_FORK_SEED) / 4)) % STEP_COUNT;
  return seed >= FIRST_THEFT_SEED ? (seed - FIRST_THEFT_SEED) % STEP_COUNT : STEP_COUNT;
}

slowDescribe('after a random walk, the remedies lead to one site that honours its tickets', () => {
  it.for(SEEDS)('seed %i', { timeout: WALK_TIMEOUT_MS }, async (seed, context) => {
    const venue = new Venue(await openHosts(context, MACHINES));
    context.onTestFinished(() => venue.close());
    context.onTestFailed(() => console.error(`The walk with SEED=${seed} has failed. ${venue.report()}`));
    // Each part has its own generator, so that a response that depends on timing shifts no later choices.
    const seeds = new Random(seed);
    const newRandom = () => new Random(seeds.int(0, 2 ** 32));

    const hasLoss = seed >= FIRST_LOSS_SEED;
    const hasFork = seed >= FIRST_FORK_SEED && !hasLoss;
    const hasTheft = seed >= FIRST_THEFT_SEED && seed < FIRST_FORK_SEED;
    const stepCount = Math.min(countSteps(seed), STEP_LIMIT);
    await openSite(venue, hasTheft || (hasFork && seed % 2 === 1) ? 5 : 3);
    await serveCustomers(venue, newRandom(), 0);
    await venue.backUp(venue.running[0]!);
    if (hasTheft) await stealMajority(venue, newRandom());
    if (hasFork) await forkLog(venue, newRandom(), seed % 4 < 2);
    if (hasLoss) await loseBusyLog(venue, newRandom(), seed % 2 === 1);
    for (let round = 1; round <= stepCount; round += 1) {
      await takeStep(venue, newRandom());
      await serveCustomers(venue, newRandom(), round);
    }
    await new Verdict(venue, await new Manager(venue, newRandom()).putInOrder()).check();
    if (!hasFork) expect(venue.messages.filter((line) => FORK_PATTERN.test(line))).toEqual([]);
    if (process.env.SEED) console.log(`SEED=${seed} ${venue.report()}`);
  });
});
