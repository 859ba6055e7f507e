import { expect, it } from 'vitest';
import { findVenues, matchesWords } from './games';

function listVenues(sitePlace: string, ...games: string[]): string {
  const entries = games.map((game) => ({ uid: game, starts: '', name: game.split('|')[0]!, place: game.split('|')[1] ?? '' }));
  return findVenues(entries, sitePlace).join(' ');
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

it('understands feeds that name the visitor first', () => {
  expect(listVenues('', '(Soccer) A at Us', '(Tennis) B at Us', '(Soccer) Us at C', '(Soccer) Us vs. D|Boston')).toBe(
    'home home away elsewhere',
  );
});

it('finds words by their beginning, whatever their accents and apostrophes', () => {
  expect(["Men's Soccer vs San José", "Women's Soccer vs San José"].map((name) => matchesWords(name, 'jose MEN’S'))).toEqual([true, false]);
});
