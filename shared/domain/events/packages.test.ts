import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MAX_PRICE_CENTS, MAX_TICKETS_PER_BUY } from '../../constants';
import { splitPrice } from './packages';

it('the shares of a price add up, and each is less than a cent away from its exact part', async () => {
  const price = fc.oneof(fc.constantFrom(0, 0, 1, MAX_PRICE_CENTS), fc.nat(MAX_PRICE_CENTS));
  const prices = fc.array(price, { minLength: 1, maxLength: MAX_TICKETS_PER_BUY, size: 'max' });
  const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
  await fc.assert(
    fc.property(price, prices, fc.boolean(), (cents, drawn, areFree) => {
      const weights = areFree ? drawn.map(() => 0) : drawn;
      const shares = splitPrice(cents, weights);
      const exact = weights.map((weight) => (sum(weights) === 0 ? cents / weights.length : (cents * weight) / sum(weights)));
      expect(sum(shares)).toBe(cents);
      expect(shares.filter((share, index) => !Number.isInteger(share) || Math.abs(share - exact[index]!) >= 1)).toEqual([]);
    }),
  );
});
