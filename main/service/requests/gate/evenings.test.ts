import { expect, it } from 'vitest';
import { byDepth } from '../../../../shared/testing/depth';
import { Random } from '../../../simulator/random';
import { runEvening } from '../testing/evening';

const SEED_COUNT = byDepth({ quick: 30, all: 60, nightly: 3_000 });

it('refuses nobody with a valid ticket, and refuses a second entry or raises an alarm', async () => {
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= SEED_COUNT; seed += 1) {
    const seen = await runEvening(new Random(seed)).catch((cause: Error) => {
      throw new Error(`seed ${seed}: ${cause.message}`, { cause });
    });
    for (const outcome of seen) outcomes.add(outcome);
  }
  expect([...outcomes].sort()).toEqual([
    'alarm for a code',
    'alarm for a sale',
    'erased',
    'intruder refused',
    'list_at_missing_gate',
    'list_in_use',
    'replaced',
    'returned',
  ]);
});
