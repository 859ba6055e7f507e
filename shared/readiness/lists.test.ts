import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '../constants';
import type { EventState } from '../domain/events/events';
import type { ListView } from '../domain/gate/lists';
import * as texts from '../i18n/en';
import { checkTodaysLists } from './lists';

const NOW = Date.parse('2027-10-09T15:00:00Z');

/**
 * Checks a site with the list Students. `games` are in the order of their creation. Each is its day, counted from today, or `none` if it
 * has no date. A star marks those of the list, `~` those that it has declined, `^` those that were taken off it, and `!` those that are
 * cancelled.
 */
function check(games: string, fields: Partial<ListView> = {}, now = NOW) {
  const words = games.split(' ');
  const events = words.map((word, index) => {
    const day = Number.parseFloat(word);
    const starts = Number.isNaN(day) ? undefined : new Date(NOW + day * DAY_MS + 3 * HOUR_MS).toISOString();
    return { id: `e${index}`, name: `Game ${index}`, starts, cancelled: word.includes('!') } as EventState;
  });
  const marked = (mark: string) => events.filter((_, index) => words[index]!.includes(mark)).map(({ id }) => id);
  const listed = [...marked('*').map((event) => ({ event })), ...marked('^').map((event) => ({ event, removed: true }))];
  const list = {
    id: 'a',
    name: 'Students',
    events: listed,
    declined: marked('~'),
    takesPlaces: false,
    count: 9,
    isExpired: false,
    ...fields,
  } as ListView;
  return checkTodaysLists({ lists: [list], events, site: { timeZone: 'UTC' } }, now, texts);
}

it.each([
  ['a playoff after the season', '-14* -7* 0', ['warning']],
  ['a game between those of the list', '-7* 7* 0', ['warning']],
  ['a game that was added before the first one', '7* 14* 0', ['warning']],
  ['two new games today, and one next week', '-14* -7* 0 0.1 7', ['warning', 'warning']],
  ['the second half of a doubleheader', '0* 7* 0.1', ['good', 'warning']],
  ['games before the first of the list, and a cancelled one', '-21 -14* -10! -7* 0', ['warning']],
  ['a new game among those without a date', 'none* none* none', ['good', 'good', 'warning']],
  ['a game of the list', '-7* 0*', ['good']],
  ['a list that has left out a game before', '-14* -10 -7* 0', ['warning']],
  ['a list that has not begun, and was never asked', '-7 0 70* 77*', ['warning']],
  ['a game that was declined', '-14* -7* 0~', ['good']],
  ['a game after one that was declined', '-14* -10~ -7* 0', ['warning']],
  ['a game that was taken off the list', '-14* -7* 0^', ['good']],
  ['a list for one game', '-7* 0', ['good']],
  ['a permit without a date that was declined', '-7* 7* none~', ['good']],
  ['a day without a game', '-7* 7* 0! 1', []],
])('judges %s', (_, games, states) => {
  expect(check(games).map(({ state }) => state)).toEqual(states);
});

it.each([{ takesPlaces: true }, { isExpired: true }])('does not miss a game on a list with %j', (fields) => {
  expect(check('-14* -7* 0', fields)).toMatchObject([{ state: 'good', what: 'Game 2: none' }]);
});

it('names the lists that admit somebody, until the game is over', () => {
  expect(check('0* 7* 0.1').map(({ what }) => what)).toEqual([
    'Game 0: Students',
    'Game 2: none. The gate will refuse everybody on Students',
  ]);
  expect(check('0* 7*', { count: 0 })).toMatchObject([{ what: 'Game 0: none' }]);
  expect(check('-7* 7* 0', {}, NOW + 6 * HOUR_MS)).toEqual([]);
});
