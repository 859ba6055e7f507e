import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { toDateTimeInput } from '../domain/day';
import { REGIONS } from '../domain/site/region';
import { sample } from '../testing/depth';
import {
  DATE_STYLES,
  type DateStyle,
  formatClockTime,
  formatDateTime,
  formatMoney,
  formatNumber,
  formatTypedAmount,
  formatTypedDate,
  getCsvSeparator,
  getDecimalMark,
  parseMoney,
  parseTypedDate,
} from './formatters';
import { LANGUAGES } from './languages';

const AT = '2027-02-03T19:45:30Z';
const inUtc = (region: string) => ({ timeZone: 'UTC', region });

/** What people there expect. Each row has an amount, a date field, and a ticket in English and in German. */
const EXPECTED = `
US USD | $1,234.50     | 02/03/2027, 7:45 PM   | Wed, Feb 3, 2027, 7:45 PM   | Mi., 3. Feb. 2027, 7:45 PM
CA CAD | $1,234.50     | 2027-02-03, 7:45 p.m. | Wed, Feb 3, 2027, 7:45 p.m. | Mi., 3. Feb. 2027, 7:45 PM
CA USD | US$1,234.50   | 2027-02-03, 7:45 p.m. | Wed, Feb 3, 2027, 7:45 p.m. | Mi., 3. Feb. 2027, 7:45 PM
GB GBP | £1,234.50     | 03/02/2027, 19:45     | Wed, 3 Feb 2027, 19:45      | Mi., 3. Feb. 2027, 19:45
AU AUD | $1,234.50     | 03/02/2027, 7:45 pm   | Wed, 3 Feb 2027, 7:45 pm    | Mi., 3. Feb. 2027, 7:45 PM
DE EUR | 1.234,50 €    | 03.02.2027, 19:45     | Wed, 3 Feb 2027, 19:45      | Mi., 3. Feb. 2027, 19:45
BR BRL | R$ 1.234,50   | 03/02/2027, 19:45     | Wed, 3 Feb 2027, 19:45      | Mi., 3. Feb. 2027, 19:45
SE SEK | 1 234,50 kr   | 2027-02-03, 19:45     | Wed, 3 Feb 2027, 19:45      | Mi., 3. Feb. 2027, 19:45
IS ISK | 123.450 kr    | 03.02.2027, 19:45     | Wed, 3 Feb 2027, 19:45      | Mi., 3. Feb. 2027, 19:45
JP JPY | ¥123,450      | 2027/02/03, 19:45     | Wed, Feb 3, 2027, 19:45     | Mi., 3. Feb. 2027, 19:45
TH THB | ฿1,234.50     | 03/02/2027, 19:45     | Wed, 3 Feb 2027, 19:45      | Mi., 3. Feb. 2027, 19:45
EG EGP | 1,234.50 E£   | 03/02/2027, 7:45 pm   | Wed, 3 Feb 2027, 7:45 pm    | Mi., 3. Feb. 2027, 7:45 PM
ZZ GBP | £1,234.50     | 02/03/2027, 7:45 PM   | Wed, Feb 3, 2027, 7:45 PM   | Mi., 3. Feb. 2027, 7:45 PM`
  .trim()
  .split('\n')
  .map((row) => row.split(/ +\| /));

it.each(EXPECTED)('writes as they do in %s', (settings, ...expected) => {
  const [region = '', currency = ''] = settings.split(' ');
  const tickets = LANGUAGES.map((language) => formatDateTime(AT, 'dateAndTime', inUtc(region), language));
  const money = formatMoney(123_450, { region, currency }).replaceAll('\u00a0', ' ');
  expect([money, formatClockTime(AT, inUtc(region)), ...tickets]).toEqual(expected);
});

it('writes a German date in the German order at a site in the US', () => {
  expect(formatDateTime(AT, 'fullDateAndTime', inUtc('US'), 'de')).toBe('Mittwoch, 3. Februar 2027 um 7:45 PM');
});

it('separates the cells of a CSV file as the region’s spreadsheets expect', () => {
  expect(['US', 'GB', 'MX', 'JP', 'DE', 'BR', 'CH'].map(getCsvSeparator).join('')).toBe(',,,,;;;');
});

describe('in every region', () => {
  const regions = sample(REGIONS, { quick: 8 });
  const WORDS = { en: /^(wed(nesday)?|mar(ch)?|at|[ap]\.?m|utc)$/i, de: /^(Mi(ttwoch)?|Mär(z)?|um|[AP]M|UTC)$/ };

  it('each style has the words of the language and the clock of the date field, and in English its order', () => {
    const at = '2027-03-17T19:45:30Z';
    for (const region of regions) {
      const field = formatClockTime(at, inUtc(region));
      for (const language of LANGUAGES)
        for (const [style, options] of Object.entries(DATE_STYLES)) {
          const text = formatDateTime(at, style as DateStyle, inUtc(region), language);
          const label = `${region} ${language} ${style}: ${text} beside ${field}`;
          const words = text.match(/[ap]\.m|[^\d ,.:]+/g) ?? [];
          expect(words.filter((word) => !WORDS[language].test(word)).join(), label).toBe('');
          if ('hour' in options) expect(text.includes('19'), label).toBe(field.includes('19'));
          if (!('day' in options && 'month' in options)) continue;
          if (language === 'de') expect(text, label).toContain('17. Mär');
          else if (!field.startsWith('2027')) expect(text.indexOf('17') < text.indexOf('Mar'), label).toBe(field.startsWith('17'));
        }
    }
  });

  it.each([
    ['America/Los_Angeles', '2027-01-01T08:00:00Z'],
    ['Pacific/Auckland', '2026-12-31T11:00:00Z'],
  ])('a date has its year if that is not the current one in %s', async (timeZone, newYear) => {
    const moments = Object.entries({ 2026: Date.parse(newYear) - 1, 2027: Date.parse(newYear) });
    const styles = fc.constantFrom(...(Object.keys(DATE_STYLES) as DateStyle[]));
    const property = fc.property(fc.constantFrom(...regions), fc.constantFrom(...LANGUAGES), styles, (region, language, style) => {
      for (const [year, at] of moments)
        for (const [, now] of moments) {
          const hasYear = 'year' in DATE_STYLES[style] || ('month' in DATE_STYLES[style] && at !== now);
          expect(formatDateTime(at, style, { timeZone, region }, language, now).match(/\d{4}/g)).toEqual(hasYear ? [year] : null);
        }
    });
    await fc.assert(property);
  });

  it('an amount is in Latin script, has the decimal mark of the keypad, and is read back', async () => {
    const currencies = fc.constantFrom('USD', 'EUR', 'JPY', 'KWD', 'CHF', 'DKK', 'INR', 'RSD', 'AED', 'CVE');
    const property = fc.property(fc.constantFrom(...REGIONS), currencies, fc.nat(999_999_999), (region, currency, cents) => {
      const site = { region, currency };
      const text = formatMoney(cents, site);
      expect(text).toMatch(/^[\p{Script=Latin}\p{Sc}\d.,'’/\u00a0]+$/u);
      expect(formatNumber(0.5, region)).toBe(`0${getDecimalMark(region)}5`);
      expect(getCsvSeparator(region)).not.toBe(getDecimalMark(region));
      expect(parseMoney(formatTypedAmount(cents, site), site)).toBe(cents);
      expect(parseMoney(text, site), text).toBe(cents);
    });
    await fc.assert(property, { numRuns: 300 });
  });

  it('a date field reads back what it shows, and ISO 8601', async () => {
    const times = fc.integer({ min: 0, max: Date.UTC(2200, 0) }).map((at) => toDateTimeInput(new Date(at).toISOString(), 'UTC'));
    const property = fc.property(fc.constantFrom(...REGIONS), times, fc.boolean(), (region, time, hasTime) => {
      const value = hasTime ? time : time.slice(0, 10);
      for (const text of [value, formatTypedDate(value, region)]) expect(parseTypedDate(text, hasTime, region), text).toBe(value);
    });
    await fc.assert(property, { numRuns: 300 });
  });

  it('a negative amount is the positive one after a minus sign, and zero has no sign', () => {
    for (const region of regions)
      for (const currency of ['CHF', 'EUR', 'USD']) {
        const format = (cents: number) => formatMoney(cents, { currency, region });
        expect([format(-123_450), format(-0)], region).toEqual([`-${format(123_450)}`, format(0)]);
      }
  });

  it.each(LANGUAGES)('the year follows the day and the month, and precedes the time, in %s', (language) => {
    const styles = (Object.keys(DATE_STYLES) as DateStyle[]).filter((style) => 'year' in DATE_STYLES[style]);
    for (const region of regions)
      for (const style of styles)
        expect(formatDateTime(AT, style, inUtc(region), language), `${region} ${style}`).toMatch(/^[^:]*Feb[^:]*2027(?!.*\b0?3\b)/);
  });
});

it.each([
  ['GB', { '3/2/27 19:45': '2027-02-03T19:45', '030220271945': '2027-02-03T19:45', '3 2 2027 7pm': '2027-02-03T19:00' }],
  ['DE', { '3.2.2027, 7.45': '2027-02-03T07:45', '3.2.2027': null, '3.2.2027 19': null, '3.2. 19:45': null, '3.2.2027 24:00': null }],
  ['GB', { '30/02/2027 19:45': null, '02/13/2027 19:45': null, '3/2/2027 19:60': null, '3/2/202 19:45': null, tomorrow: null }],
  ['US', { '2/3/2027 7:45p': '2027-02-03T19:45', '020320270745P': '2027-02-03T19:45', '2/3/27 19:45': '2027-02-03T19:45' }],
  ['US', { '2/3/2027 12 am': '2027-02-03T00:00', '2/3/2027 12:30 PM': '2027-02-03T12:30', '2/3/2027 7:45': null, '2/3/2027 13pm': null }],
  ['CA', { '2027-2-3 7:45 p.m.': '2027-02-03T19:45', '2027-02-03 7:45': null, '03/02/2027 19:45': null }],
])('reads a time as people in %s type it, and refuses what is unclear', (region, cases) => {
  for (const [text, value] of Object.entries(cases)) expect(parseTypedDate(text, true, region), text).toBe(value);
});
