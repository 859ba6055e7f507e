import { expect, it } from 'vitest';
import { MAX_ITEMS_PER_BUY, MAX_PRICE_CENTS, MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { makeEvent, makeView } from '../testing/fixtures';
import { readContents, toPackageForm, toPackageRequest } from './PackageDialog';

type Edits = Parameters<typeof toPackageRequest>[1];

const NOW = Date.parse('2030-05-01T10:00:00Z');
const DUO = { id: 'duo', name: 'Duo', price: 2_000, events: ['match'], tickets: [{ category: 'adult', n: 2 }] };
const category = (id: string, price: number) => ({ id, name: id, price });
const VIEW = makeView({
  packages: [DUO],
  events: [
    makeEvent({ id: 'past', starts: '2030-04-01T19:00:00Z', open: false, categories: [category('senior', 900)] }),
    makeEvent({
      id: 'gala',
      starts: '2030-05-02T19:00:00Z',
      categories: [category('adult', 5_000), { ...category('guest', 0), comp: true }],
    }),
    makeEvent({ id: 'match', starts: '2030-05-03T19:00:00Z' }),
    makeEvent({ id: 'cup', starts: '2030-05-04T19:00:00Z' }),
  ],
});
const counts = (byCategory: Record<string, string>) => new Map(Object.entries(byCategory));
const read = (edits: Edits) => readContents({ ...toPackageForm(null, 'USD'), ...edits }, VIEW, NOW);
const change = (edits: Edits) => toPackageRequest(DUO, edits, VIEW, NOW);
const mistakeIn = (field: string) => ({ mistake: { [field]: expect.any(String) } });

it('offers the prices of coming events that are not complimentary, and keeps those that the package has', () => {
  const { prices, tickets } = read({ counts: counts({ student: '2', child: ' ' }) });
  expect(prices.map(({ id }) => id)).toEqual(['adult', 'child', 'student']);
  expect(tickets).toEqual([{ category: 'student', n: 2 }]);
});

it('adds up the single prices at the chosen events, or else at the next one that has them all', () => {
  const family = { counts: counts({ adult: '2', child: '3' }) };
  expect(read(family)).toMatchObject({ size: 5, singly: 3_900 });
  expect(read({ ...family, scope: 'chosen', events: ['gala', 'cup'] })).toMatchObject({ size: 10, singly: 13_900 });
});

it('gives a new package a free id and what was entered', () => {
  const edits: Edits = { name: 'Duo', price: '9', scope: 'chosen', events: ['match'], counts: counts({ child: '3' }) };
  expect(toPackageRequest(null, edits, VIEW, NOW)).toEqual({
    op: 'package',
    action: {
      kind: 'create',
      id: 'duo-2',
      name: 'Duo',
      price: 900,
      events: ['match'],
      tickets: [{ category: 'child', n: 3, name: 'Child' }],
    },
  });
});

it('sends only what was edited', () => {
  const changed = (fields: object) => ({ op: 'package', action: { kind: 'change', id: 'duo', ...fields } });
  expect(change({})).toBe('unchanged');
  expect(change({ price: '9' })).toEqual(changed({ price: 900 }));
  expect(change({ events: ['cup'] })).toEqual(changed({ events: ['cup'] }));
  expect(change({ scope: 'any' })).toEqual(changed({ events: null }));
});

it('needs a name and an event', () => {
  expect([change({ name: ' ' }), change({ events: [] })]).toEqual([mistakeIn('name'), mistakeIn('events')]);
});

it.each<[number, string, string, (n: number) => Edits]>([
  [MAX_PRICE_CENTS, 'cents', 'price', (n) => ({ price: String(n / 100) })],
  [MAX_TICKETS_PER_BUY, 'tickets', 'counts', (n) => ({ counts: counts({ adult: String(n) }) })],
  [MAX_ITEMS_PER_BUY, 'prices', 'counts', (length) => ({ counts: new Map(Array.from({ length }, (_, row) => [`row-${row}`, '1'])) })],
])('takes at most %i %s', (max, _unit, field, enter) => {
  expect([change(enter(max)), change(enter(max + 1))]).toMatchObject([{ op: 'package' }, mistakeIn(field)]);
});
