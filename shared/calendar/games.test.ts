import { expect, it } from 'vitest';
import { findSchoolPrefix, guessMatchups, matchesWords } from './games';

function listVenues(sitePlace: string, ...games: string[]): string {
  const entries = games.map((game) => ({ uid: game, starts: '', name: game.split('|')[0]!, place: game.split('|')[1] ?? '' }));
  return guessMatchups(entries, sitePlace)
    .map(({ venue }) => venue)
    .join(' ');
}

it('takes "vs" for home only at the site’s place, or else in the usual town', () => {
  const games = [
    'Soccer vs A - Night at the Zoo|Reno, Nev., Field',
    'Tennis vs. B|Reno, Nev. , Courts',
    'Soccer vs C|Tahoe',
    'Soccer at D|Elko, Field',
    'Soccer @E',
  ];
  expect(listVenues('Box office', ...games)).toBe('home home elsewhere away away');
  expect(listVenues('Field', ...games)).toBe('home elsewhere elsewhere away away');
  expect(listVenues('', 'Soccer vs A|Reno', 'Soccer vs B|Tahoe', 'Soccer at C', 'Tennis at C')).toBe('elsewhere elsewhere away away');
});

it('takes no game for a home game without evidence', () => {
  expect(listVenues('Field', 'Us vs A', 'B vs Us', 'Us vs C')).toBe('elsewhere elsewhere elsewhere');
  expect(listVenues('Field', 'Us / A', 'B / Us')).toBe('elsewhere elsewhere');
  expect(listVenues('Field', 'Us vs A', 'Us at B')).toBe('home away');
});

it('understands feeds that name the visitor first', () => {
  expect(listVenues('', '(Soccer) A at Us', '(Tennis) B at Us', '(Soccer) Us at C', '(Soccer) Us vs. D|Boston')).toBe(
    'home home away elsewhere',
  );
});

it('understands "Home - Away", but not a dash before a subtitle', () => {
  expect(listVenues('', 'Us - A', 'B - Us', 'Us – C - Senior Night', 'D - Us')).toBe('home away home away');
  expect(listVenues('', 'Choir - Bach|Reno', 'Choir - Verdi|Reno', 'Choir - Orff|Elko')).toBe('home home elsewhere');
});

it.each([
  ['UC Santa Barbara ', ["UC Santa Barbara Men's Soccer vs Cal Poly", "UC Santa Barbara Men's Soccer vs UCLA", 'Parking']],
  ['University of Akron ', ['University of Akron Football vs Kent State', 'University of Akron Women’s Water Polo vs Toledo']],
  ['', ["UCSB Men's Soccer vs Cal Poly", "UCSB Men's Soccer vs UCLA"]],
  ['', ["Men's Swimming and Diving vs Cal Poly", "Men's Swimming and Diving vs Stanford"]],
  ['', ["(Men's Basketball) Salve Regina vs. Wheaton", "(Men's Basketball) Pine Manor vs. Wheaton"]],
  ['', ['Santa Barbara Symphony plays Mahler', 'Santa Barbara Symphony plays Brahms']],
])('finds the school %j in long names of games', (school, names) => {
  expect(findSchoolPrefix(names)).toBe(school);
});

it('finds words by their beginning, whatever their accents and apostrophes', () => {
  expect(["Men's Soccer vs San José", "Women's Soccer vs San José"].map((name) => matchesWords(name, 'jose MEN’S'))).toEqual([true, false]);
});
