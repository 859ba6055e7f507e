import { expect, it } from 'vitest';
import { findZoneRegion, guessRegion, isRegion, listKnown } from './region';

it.each([
  ['America/Vancouver', 'USD', 'CA'],
  ['Europe/London', 'EUR', 'GB'],
  ['Europe/Berlin', 'EUR', 'DE'],
  ['Europe/Belgrade', 'EUR', 'RS'],
  ['Asia/Kolkata', 'USD', 'IN'],
  ['Asia/Calcutta', 'USD', 'IN'],
  ['Europe/Kyiv', 'USD', 'UA'],
  ['Europe/Kiev', 'USD', 'UA'],
  ['Canada/Eastern', 'USD', 'CA'],
  ['europe/oslo', 'USD', 'NO'],
  ['Etc/GMT+5', 'CAD', 'CA'],
  ['UTC', 'EUR', 'DE'],
  ['UTC', 'XOF', 'US'],
])('guesses that a site in %s that charges %s is in %s', (timeZone, currency, region) => {
  expect(guessRegion({ timeZone, currency })).toBe(region);
});

it('finds the region of every time zone that can be chosen', () => {
  expect(listKnown('timeZone').filter((zone) => !/^(Etc\/|UTC)/.test(zone) && findZoneRegion(zone) === null)).toEqual([]);
});

it('knows only the current codes of countries', () => {
  expect(['GB', 'UK', 'DD', 'EU', 'ZZ', 'gb', 'GBR', ''].filter(isRegion)).toEqual(['GB']);
});
