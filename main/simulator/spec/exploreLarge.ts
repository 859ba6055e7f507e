import { getHeapStatistics } from 'node:v8';
import { LARGE_LIFE_BOUNDS, LARGE_LOANS, LARGE_PAXOS_BOUNDS } from './bounds';
import { explore, type Model } from './explore';
import { createLifeModel } from './lifeModel';
import { createPaxosModel } from './paxosModel';
import { createReservesModel } from './reservesModel';
import type { AnyStep } from './specification';

/** The rest of the time is for Paxos, which can use any amount. */
const LIFE_MINUTES = 10;
const BYTES_PER_STATE = 800;
/** A search stops before it fills the heap, or the `Map` of its keys. Node's `--max-old-space-size` makes the heap larger. */
const STATES_MAX = Math.min(16_000_000, getHeapStatistics().heap_size_limit / BYTES_PER_STATE);

/**
 * Explores the specifications in the large bounds, and prints how far each search got. One that runs out of time or memory is no failure.
 * @returns the exit status: 1 if an invariant is broken
 */
export function exploreLargeBounds(minutes: number): number {
  const deadline = performance.now() + minutes * 60_000;
  const lifeDeadline = Math.min(deadline, performance.now() + LIFE_MINUTES * 60_000);
  const holds =
    exploreUntil(createReservesModel(LARGE_LOANS), deadline) &&
    LARGE_LIFE_BOUNDS.every((bounds) => exploreUntil(createLifeModel(bounds), lifeDeadline)) &&
    LARGE_PAXOS_BOUNDS.every((bounds) => exploreUntil(createPaxosModel(bounds), deadline));
  return holds ? 0 : 1;
}

/** Returns false if an invariant is broken. */
function exploreUntil<State, Step extends AnyStep>(model: Model<State, Step>, deadline: number): boolean {
  const startedAt = performance.now();
  const { states, depth, isComplete, counterExample } = explore(model, (count) => count >= STATES_MAX || performance.now() > deadline);
  if (counterExample !== null) {
    process.stderr.write(`${model.name}: "${counterExample.invariant}" is broken by\n  ${counterExample.steps.join('\n  ')}\n`);
    return false;
  }
  const extent = isComplete ? `all ${states} states` : `NOT COMPLETE, ${states} states, all runs of up to ${depth} steps`;
  process.stdout.write(`${model.name}: ${extent}, ${((performance.now() - startedAt) / 1_000).toFixed(0)} s\n`);
  return true;
}
