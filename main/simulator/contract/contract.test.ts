import { expect, it } from 'vitest';
import { byDepth } from '../../../shared/testing/depth';
import { runContract } from './run';
import { deliverLatePing, sendLongPromise } from './scenarios';

const SEED_COUNT = byDepth({ quick: 2, all: 10, nightly: 300 });

it('a ping from before a restart does not keep a majority from electing a leader', deliverLatePing);

it.each([1, 3])('a long promise is collected with one Prepare for each page, which arrives %i times', sendLongPromise);

it(`the library keeps its contract in ${SEED_COUNT} random runs`, () => {
  let slots = 0;
  for (let seed = 1; seed <= SEED_COUNT; seed += 1) {
    try {
      slots += runContract(seed);
    } catch (cause) {
      throw new Error(`replay: npm run simulate -- --contract --seed ${seed}`, { cause });
    }
  }
  expect(slots).toBeGreaterThan(20 * SEED_COUNT);
});
