import { expect, it } from 'vitest';
import { roundToCoins } from '../../../shared/domain/money/money';
import { DENOMINATIONS, findDenominations } from './denominations';

it('gives notes and coins in the smallest unit of the currency', () => {
  expect(findDenominations('USD')).toMatchObject({ coins: [50, 25, 10, 5, 1] });
  expect(findDenominations('KWD')?.coins.at(-1)).toBe(5);
  expect(findDenominations('JPY')?.notes[0]).toBe(10_000);
  expect(findDenominations('XTS')).toBeNull();
});

it.each(Object.keys(DENOMINATIONS))('lists %s in descending order, in amounts that need no rounding', (currency) => {
  const { notes, coins } = findDenominations(currency)!;
  const values = [...notes, ...coins];
  expect(values.map((cents) => roundToCoins(cents, currency)).sort((a, b) => b - a)).toEqual(values);
});
