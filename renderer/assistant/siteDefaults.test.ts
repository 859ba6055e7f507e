import { expect, it } from 'vitest';
import { searchByName } from '../../shared/domain/sales/search';
import { siteIdSchema } from '../../shared/domain/site/site';
import { listTimeZones } from '../features/site-setup/timeZones';
import { guessCurrency, makeSiteId } from './siteDefaults';

it.each([
  ['Théâtre de l’Œuvre', 'theatre-de-l-uvre'],
  ['東京ドーム', 'site'],
  ['مسرح ٣', 'site'],
  ['../..', 'site'],
  ['Tools', 'tools-2'],
  ['CON', 'con-2'],
  ['x'.repeat(120), 'x'.repeat(40)],
])('the site %s gets a valid id', (name, id) => {
  expect(siteIdSchema.parse(makeSiteId(name))).toBe(id);
});

it.each([
  ['Europe/Zurich', 'en-US', 'CHF'],
  ['Europe/Berlin', 'en-US', 'EUR'],
  ['Europe/London', 'de', 'GBP'],
  ['America/Toronto', 'en-US', 'CAD'],
  ['UTC', 'en-US', 'USD'],
  ['UTC', 'de', 'EUR'],
])('a machine in %s with the language %s starts with %s', (timeZone, language, currency) => {
  expect(guessCurrency(timeZone, language)).toBe(currency);
});

it('finds a time zone by its city, and offers the machine’s own even if it is not listed', () => {
  const matches = searchByName(listTimeZones('UTC'), 'são p', ({ label }) => label);
  expect(matches.map(({ value }) => value)).toEqual(['America/Sao_Paulo']);
  expect(listTimeZones('UTC')[0]).toEqual({ value: 'UTC', label: 'UTC' });
});
