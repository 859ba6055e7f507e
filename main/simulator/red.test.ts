import { writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadPatched, type Scenarios } from './red/patch';
import savedSeeds from './red/seeds.json';
import type { RedVariant } from './red/variant';
import { RED_VARIANTS } from './red/variants';

/** The maximum number of seeds that are tried for each red variant. */
const MAX_SEEDS = 400;
const SITE_SIZES = [3, 5, 5, 4];

/** The seed that last caught each variant. It is tried first, purely to save time. With QK_SAVE_SEEDS=1, the test rewrites the file. */
const seeds = new Map(Object.entries(savedSeeds));

function saveSeed(name: string, seed: number): void {
  seeds.set(name, seed);
  const entries = RED_VARIANTS.flatMap(({ name, scenario }) => (scenario || !seeds.has(name) ? [] : [[name, seeds.get(name)]]));
  writeFileSync(new URL('red/seeds.json', import.meta.url), `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}

function runSeed(code: Scenarios, seed: number, { faults = {}, reserves = false }: RedVariant): void {
  code.runRandomSimulation({ seed, kiosks: SITE_SIZES[seed % SITE_SIZES.length]!, faults, reserves });
}

/** Returns the first seed with which the variant breaks the expected rule. Throws if there is none. */
function findSeed(code: Scenarios, variant: RedVariant): number {
  const otherErrors = new Set<string>();
  for (const seed of new Set([seeds.get(variant.name) ?? 1, ...Array.from({ length: MAX_SEEDS }, (_, index) => index + 1)])) {
    try {
      runSeed(code, seed, variant);
    } catch (error) {
      // The compiler does not see the patches, so one of them may use a name that no longer exists.
      if (error instanceof ReferenceError) throw error;
      const { message } = error as Error;
      if (!message.startsWith('liveness:') && variant.caughtBy.test(message)) {
        console.log(`caught with seed ${seed}: ${message.slice(0, 140)}`);
        return seed;
      }
      otherErrors.add(message.slice(0, 140));
    }
  }
  throw new Error([`not caught in ${MAX_SEEDS} seeds; other errors:`, ...[...otherErrors].slice(0, 5)].join('\n'));
}

describe('a red variant is caught:', () => {
  /** A violation proves nothing unless the same run passes on this code, which has no patches. */
  let control: Scenarios;
  /** Many variants are caught by the same seed, and share its control run. */
  const passedControls = new Set<string>();

  beforeAll(async () => {
    control = await loadPatched([]);
  });

  it.each(RED_VARIANTS.map((variant) => [variant.name, variant] as const))('%s', { timeout: 600_000 }, async (name, variant) => {
    const { patches, scenario, caughtBy, faults, reserves } = variant;
    const broken = await loadPatched(patches);
    if (scenario !== undefined) {
      scenario(control);
      expect(() => scenario(broken)).toThrow(caughtBy);
      return;
    }
    const seed = findSeed(broken, variant);
    const key = JSON.stringify([seed, faults, reserves]);
    if (!passedControls.has(key)) runSeed(control, seed, variant);
    passedControls.add(key);
    if (process.env.QK_SAVE_SEEDS === '1') saveSeed(name, seed);
  });
});
