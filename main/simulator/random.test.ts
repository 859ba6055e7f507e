import { describe, expect, it } from 'vitest';
import { DEPTH } from '../../shared/testing/depth';
import { slowIt } from '../../shared/testing/slow';
import { messageSchema } from '../core/formats/messages';
import { BranchCoverage } from './coverage';
import type { CrashPoint } from './kiosk';
import { Random } from './random';

const { QK_SEEDS, QK_FIRST_SEED } = process.env;
const SEED_COUNT = Number(QK_SEEDS ?? (DEPTH === 'nightly' ? 100 : 12));
const listSeeds = (length: number) => Array.from({ length }, (_, index) => Number(QK_FIRST_SEED ?? 1_008) + index);
const IS_CONSECUTIVE = DEPTH === 'nightly' || QK_SEEDS !== undefined || QK_FIRST_SEED !== undefined;
/**
 * By day, a few seeds with many crashes and snapshots reach all that a dozen consecutive ones do. If they no longer do, because the runs
 * draw other numbers, take others: `npm run simulate -- --seed N --runs 1 --kiosks K` prints what a seed reaches.
 */
const SEEDS = IS_CONSECUTIVE ? listSeeds(SEED_COUNT) : [3_280, 14_488, 5_180];
/** Most runs have hardly any recall, so fewer than five consecutive seeds may not cover it. */
const RESERVE_SEEDS = IS_CONSECUTIVE ? listSeeds(Math.max(5, Math.ceil(SEED_COUNT / 4))) : [168, 363];
/** The number of message types, except the six for the history, the reports, the addresses and the lists' keys, which only real kiosks have. */
const MESSAGE_TYPE_COUNT = messageSchema.options.length - 6;
const SITE_SIZES = [3, 5, 4, 3, 5, 2, 1, 7];

/** Runs the seeds. An error says how to replay the seed that failed. */
async function runSeeds(seeds: readonly number[], reserves: boolean) {
  const { runRandomSimulation } = await import('./run');
  const results = seeds.map((seed) => {
    const kiosks = SITE_SIZES[seed % SITE_SIZES.length]!;
    try {
      return runRandomSimulation({ seed, kiosks, reserves });
    } catch (cause) {
      throw new Error(`replay: npm run simulate -- --seed ${seed} --kiosks ${kiosks}${reserves ? ' --reserves' : ''}`, { cause });
    }
  });
  const sum = (pick: (result: (typeof results)[number]) => number) => results.reduce((total, result) => total + pick(result), 0);
  return { results, sum, countCrashes: (point: CrashPoint) => sum(({ crashPoints }) => crashPoints.get(point)!.crashed) };
}

describe('random runs', () => {
  // Too few seeds to cover everything.
  if (DEPTH === 'quick')
    it('keep every rule', async () => {
      await runSeeds(RESERVE_SEEDS.slice(0, 1), true);
    });

  slowIt(`keep every rule in ${SEEDS.length} seeds from ${SEEDS[0]}, and cover the protocol`, async () => {
    // Start before importing the code under test. For code that is already loaded, V8 counts only whole functions, not branches.
    const coverage = new BranchCoverage();
    await coverage.start();
    const { CRASH_POINTS } = await import('./kiosk');
    const { results, sum, countCrashes } = await runSeeds(SEEDS, false);
    const slots = sum((result) => result.slots);
    const seenTypes = new Set(results.flatMap(({ messages }) => [...messages.keys()]));
    const branches = await coverage.take('/main/paxos/');
    for (const point of CRASH_POINTS) expect(countCrashes(point), `no crash at "${point}"`).toBeGreaterThan(0);
    expect(branches.total).toBeGreaterThan(250);
    expect(branches.run / branches.total, `never run: ${branches.uncalledFunctions.join(', ')}`).toBeGreaterThan(0.75);
    expect(slots).toBeGreaterThan(SEEDS.length * 10);
    expect(sum(({ laggingRecoveries }) => laggingRecoveries)).toBeGreaterThan(SEEDS.length / 2);
    expect(sum(({ acceptedSales }) => acceptedSales)).toBeGreaterThan(0);
    expect(seenTypes.size).toBe(MESSAGE_TYPE_COUNT);
  });

  slowIt(`keep every rule with reserves in ${RESERVE_SEEDS.length} seeds from ${RESERVE_SEEDS[0]}, and sell offline`, async () => {
    const { LEDGER_CRASH_POINTS } = await import('./kiosk');
    const { results, sum, countCrashes } = await runSeeds(RESERVE_SEEDS, true);
    expect(sum(({ soldOffline }) => soldOffline)).toBeGreaterThan(2 * results.length);
    expect(sum(({ recalls }) => recalls)).toBeGreaterThan(results.length);
    for (const point of LEDGER_CRASH_POINTS) expect(countCrashes(point), point).toBeGreaterThan(0);
  });

  slowIt('repeat exactly with the same seed', async () => {
    const { runRandomSimulation } = await import('./run');
    const traces = [0, 1].map(() => {
      const lines: string[] = [];
      runRandomSimulation({ seed: 42, kiosks: 3, trace: (line) => lines.push(line) });
      return lines.join('\n');
    });
    expect(traces[0]).toBe(traces[1]);
    expect(traces[0]!.length).toBeGreaterThan(1_000);
  });

  it('draw evenly', () => {
    const random = new Random(7);
    const counts = new Array<number>(10).fill(0);
    for (let draw = 0; draw < 20_000; draw += 1) counts[random.int(0, 9)]! += 1;
    for (const count of counts) expect(Math.abs(count - 2_000)).toBeLessThan(250);
  });
});
