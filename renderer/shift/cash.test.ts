import { expect, it } from 'vitest';
import { countedCents, denominations } from './cash';

it('counts notes and coins in the smallest unit of the currency', () => {
  expect(denominations('USD').slice(0, 2)).toEqual([10_000, 5_000]);
  expect(denominations('KWD').at(-1)).toBe(5);
  expect(denominations('JPY')[0]).toBe(10_000);
  expect(denominations('MXN')[0]).toBe(100_000);
  // One 100 note, three 20 notes, and 1.23 entered as "other amount".
  expect(countedCents([10_000, 2_000], [1, 3, 123])).toBe(16_123);
});
