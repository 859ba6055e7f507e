import { expect, it } from 'vitest';
import { parseCount, parseMoney } from '../../i18n/formatters';
import { formatPlainAmount } from './money';

it('an amount has the decimal places of its currency', () => {
  for (const [currency, text, cents] of [
    ['USD', '12.50', 1_250],
    ['EUR', '0.05', 5],
    ['JPY', '1500', 1_500],
    ['KWD', '1.250', 1_250],
  ] as const) {
    expect(formatPlainAmount(cents, currency)).toBe(text);
    expect(parseMoney(text, { currency, region: 'US' })).toBe(cents);
  }
  expect(formatPlainAmount(-5, 'USD')).toBe('-0.05');
  expect(['12', '12.5', ' 12,50 '].map((text) => parseMoney(text, { currency: 'EUR', region: 'IE' }))).toEqual([1_200, 1_250, 1_250]);
});

it.each([
  ['USD', 'US', { '28,6': 2_860, '28.': 2_800, '.5': 50, '1,200': 120_000, '1.200,50': 120_050, '1,200.5': 120_050, '$28.60': 2_860 }],
  ['EUR', 'DE', { '28.6': 2_860, '1.200': 120_000, '1 200,50 €': 120_050, '1,200.50': 120_050, '1,200': null }],
  ['CHF', 'CH', { 'CHF 1’200.50': 120_050, 'USD 5': null }],
  ['EUR', 'DE', { '12,-': 1_200, '12,– €': 1_200, ',-': null, $12: null }],
  ['USD', 'US', { '50¢': null, '€28': null, 'usd 5': 500, $5$: null }],
  ['BRL', 'BR', { 'R$ 28,60': 2_860 }],
  ['PLN', 'PL', { '28 zł': 2_800 }],
  ['JPY', 'JP', { '￥１，５００': 1_500 }],
  ['INR', 'IN', { '1,20,000': 12_000_000 }],
  ['JPY', 'JP', { '1,200': 1_200, '1.200': 1_200, '1,200,000': 1_200_000, '12.5': null, '12.50': null }],
  ['KWD', 'KW', { '28,6': 28_600, '1.200': 1_200, '1,200': null, '1,200.500': 1_200_500, '1.2505': null }],
  ['IQD', 'IQ', { '25,000 IQD': null, '25000': 25_000_000 }],
])('reads an amount as people write it: %s', (currency, region, cases) => {
  for (const [text, cents] of Object.entries(cases)) expect(parseMoney(text, { currency, region }), text).toBe(cents);
});

it.each(['12.505', '0,500', '1,2,3', '1,200,50', '1.200,500', '28 60', '12,3456', '1e3', '-1', '.', '$', '', '1\n2'])(
  'refuses %j',
  (text) => {
    expect(parseMoney(text, { currency: 'USD', region: 'US' })).toBeNull();
  },
);

it('reads a count with grouped digits, but no fraction', () => {
  for (const text of ['1200', '1,200', '1.200', ' 1 200 ']) expect(parseCount(text)).toBe(1200);
  for (const text of ['', '1.5', '12,00', '0.200', '1,200.000', '-1']) expect(parseCount(text)).toBeNull();
});
