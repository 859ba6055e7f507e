import { expect, it } from 'vitest';
import { applyAmountKey, parseTypedAmount } from './amount';

it.each([
  ['28', 2_800],
  ['28.6', 2_860],
  ['28,6', 2_860],
  ['28..6', 2_860],
  ['.5', 50],
  ['0028', 2_800],
  ['2x8', 2_800],
  ['28.65<<<', 2_800],
  ['28.6<<5', 28_500],
  ['1,200', 120_000],
  ['1.200,50', 120_050],
  ['5<<', 0],
  ['28.605', null],
  ['28.6.5', null],
  ['99999999', null],
])('the keys %s, where < is Backspace, give %s cents', (keys, cents) => {
  const text = [...keys].reduce((typed, key) => applyAmountKey(typed, key === '<' ? 'Backspace' : key) ?? typed, '');
  expect(parseTypedAmount(text, 'USD')).toBe(cents);
});
