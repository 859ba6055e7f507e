import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { event } from '../fixtures';
import { Pool } from './pool';

const CAPACITY = 12;

const stepArbitrary = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('take' as const), n: fc.integer({ min: 1, max: 5 }) }) },
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('give back' as const), n: fc.nat(20) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('resize' as const), n: fc.integer({ min: 1, max: 2 * CAPACITY }) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('recover' as const), n: fc.nat(2 * CAPACITY) }) },
);

it('sells the same numbers as a plain list of free ones, after any returns, changes of capacity and recoveries', async () => {
  await fc.assert(
    fc.property(fc.array(stepArbitrary, { maxLength: 60 }), (steps) => {
      let pool = new Pool(event('a', CAPACITY));
      let capacity = CAPACITY;
      let free = Array.from({ length: CAPACITY }, (_, index) => index + 1);
      let downward = false;
      const sold: number[] = [];
      const listTaken = () => Array.from({ length: capacity }, (_, index) => index + 1).filter((number) => !free.includes(number));
      for (const { kind, n } of steps) {
        if (kind === 'take' && n <= free.length) {
          const taken = downward ? free.splice(-n) : free.splice(0, n);
          expect(pool.take(n, 0)).toEqual(taken);
          sold.push(...taken);
        } else if (kind === 'give back' && sold.length > 0) {
          const [number] = sold.splice(n % sold.length, 1);
          pool.restock([number!], 0);
          free = [...free, number!].sort((a, b) => a - b);
        } else if (kind === 'resize' && n >= Math.max(0, ...listTaken())) {
          pool.resize(n);
          free = [
            ...free.filter((number) => number <= n),
            ...Array.from({ length: Math.max(0, n - capacity) }, (_, i) => capacity + 1 + i),
          ];
          capacity = n;
        } else if (kind === 'recover') {
          pool.recover(n === 0 ? undefined : n, 3);
          if (n > 0) free = downward ? free.slice(0, -n) : free.slice(n);
          downward = !downward;
        }
        expect(pool.view()).toMatchObject({ capacity, remaining: free.length, sold: sold.length });
        pool = Pool.restore(JSON.parse(JSON.stringify(pool.state())));
      }
    }),
  );
});
