import { writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { DEPTH } from '../../shared/testing/depth';
import { loadPatched, type Scenarios } from './red/patch';
import savedSeeds from './red/seeds.json';
import type { RedVariant } from './red/variant';
import { RED_VARIANTS } from './red/variants';

/** The maximum number of seeds that are tried for each red variant. */
const MAX_SEEDS = 400;
const SITE_SIZES = [3, 5, 5, 4];
/** How many steps of the phase with faults a control run goes beyond the violation. If that phase ends first, it runs to its end. */
const CONTROL_MARGIN_STEPS = DEPTH === 'nightly' ? Number.POSITIVE_INFINITY : 20;

/** The seed that last caught each variant. It is tried first, purely to save time. With QK_SAVE_SEEDS=1, the test rewrites the file. */
const seeds = new Map(Object.entries(savedSeeds));

function saveSeed(name: string, seed: number): void {
  seeds.set(name, seed);
  const entries = RED_VARIANTS.flatMap(({ name, scenario }) => (scenario || !seeds.has(name) ? [] : [[name, seeds.get(name)]]));
  writeFileSync(new URL('red/seeds.json', import.meta.url), `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}

function runSeed(code: Scenarios, seed: number, { faults = {}, reserves = false }: RedVariant, onStep: () => void): void {
  code.runRandomSimulation({ seed, kiosks: SITE_SIZES[seed % SITE_SIZES.length]!, faults, reserves, onStep });
}

/** Runs a seed for at least this many steps of its phase with faults. Returns how many have passed, which is infinite for a whole run. */
function runControl(code: Scenarios, seed: number, variant: RedVariant, steps: number): number {
  const enough = new Error('enough steps');
  let step = 0;
  try {
    runSeed(code, seed, variant, () => {
      if (++step > steps) throw enough;
    });
    return Number.POSITIVE_INFINITY;
  } catch (error) {
    if (error !== enough) throw error;
    return steps;
  }
}

/** Returns the first seed with which the variant breaks the expected rule, and the steps that it took. Throws if there is none. */
function findSeed(code: Scenarios, variant: RedVariant): { readonly seed: number; readonly steps: number } {
  const otherErrors = new Set<string>();
  for (const seed of new Set([seeds.get(variant.name) ?? 1, ...Array.from({ length: MAX_SEEDS }, (_, index) => index + 1)])) {
    let steps = 0;
    try {
      runSeed(code, seed, variant, () => ++steps);
    } catch (error) {
      // The compiler does not see the patches, so one of them may use a name that no longer exists.
      if (error instanceof ReferenceError) throw error;
      const { message } = error as Error;
      if (!message.startsWith('liveness:') && variant.caughtBy.test(message)) {
        console.log(`caught with seed ${seed} after ${steps} steps: ${message.slice(0, 140)}`);
        return { seed, steps };
      }
      otherErrors.add(message.slice(0, 140));
    }
  }
  throw new Error([`not caught in ${MAX_SEEDS} seeds; other errors:`, ...[...otherErrors].slice(0, 5)].join('\n'));
}

describe('a red variant is caught:', () => {
  /** A violation proves nothing unless the same run gets past it on this code, which has no patches. */
  let control: Scenarios;
  /** Many variants are caught by the same seed or scenario, and share its control run. */
  const passedSteps = new Map<string, number>();
  const passedScenarios = new Set<RedVariant['scenario']>();

  beforeAll(async () => {
    control = await loadPatched([]);
  });

  it.each(RED_VARIANTS.map((variant) => [variant.name, variant] as const))('%s', { timeout: 600_000 }, async (name, variant) => {
    const { patches, scenario, caughtBy, faults, reserves } = variant;
    const broken = await loadPatched(patches);
    if (scenario !== undefined) {
      if (!passedScenarios.has(scenario)) scenario(control);
      passedScenarios.add(scenario);
      expect(() => scenario(broken)).toThrow(caughtBy);
      return;
    }
    const { seed, steps } = findSeed(broken, variant);
    const key = JSON.stringify([seed, faults, reserves]);
    const controlSteps = steps + CONTROL_MARGIN_STEPS;
    if ((passedSteps.get(key) ?? 0) < controlSteps) passedSteps.set(key, runControl(control, seed, variant, controlSteps));
    if (process.env.QK_SAVE_SEEDS === '1') saveSeed(name, seed);
  });
});
