import { expect, it } from 'vitest';
import { compareFitness, type Fitness } from './fitness';
import { Health } from './health';
import { SLOW_MEMORY_MS } from './timing';

const FAST: Fitness = { behind: false, majorityMs: 0 };
const withDisk = (ms: number): Fitness => ({ ...FAST, delay: { cause: 'disk', ms }, wasSlow: true });

it('a slow node yields to a fast one, but to one that was slow a moment ago only if it is far slower', () => {
  expect(compareFitness(withDisk(600), FAST)).toBe(1);
  expect(compareFitness(withDisk(600), { ...FAST, wasSlow: true })).toBe(0);
  expect(compareFitness({ ...FAST, wasSlow: true }, withDisk(3_000))).toBe(-1);
});

it('a slow write is remembered for a while after the disk has become fast again', () => {
  const health = new Health();
  let now = 0;
  const run = (ms: number) => {
    for (const end = now + ms; now < end; now += 10) health.onStep(now + 10, 10, true);
  };
  for (const ms of [600, 10]) {
    expect(health.wasSlow).toBe(ms === 10);
    health.onWriteStarted();
    run(ms);
    health.onWriteEnded();
  }
  run(SLOW_MEMORY_MS - 100);
  expect(health.wasSlow).toBe(true);
  run(200);
  expect(health.wasSlow).toBe(false);
});
