import { expect, it } from 'vitest';
import { formatPlainAmount, parseMoney } from './money';

it('an amount has the decimal places of its currency', () => {
  for (const [currency, text, cents] of [
    ['USD', '12.50', 1_250],
    ['EUR', '0.05', 5],
    ['JPY', '1500', 1_500],
    ['KWD', '1.250', 1_250],
  ] as const) {
    expect(formatPlainAmount(cents, currency)).toBe(text);
    expect(parseMoney(text, currency)).toBe(cents);
  }
  expect(formatPlainAmount(-5, 'USD')).toBe('-0.05');
  expect(['12', '12.5', ' 12,50 '].map((text) => parseMoney(text, 'EUR'))).toEqual([1_200, 1_250, 1_250]);
});

it('an amount with more decimal places is refused', () => {
  expect(['12.505', '12.', '.5', '1e3', '-1', ''].map((text) => parseMoney(text, 'USD'))).toEqual([null, null, null, null, null, null]);
  expect(parseMoney('12.5', 'JPY')).toBeNull();
  expect(parseMoney('1.2505', 'KWD')).toBeNull();
});
