import { expect, it } from 'vitest';
import { type Filters, hasFoldedFilter, NO_FILTERS, toSearchFilter } from './filters';
import type { SearchFilter } from './useSearch';

const day = (date: number) => Date.UTC(2027, 0, date);

it.each<[Partial<Filters>, SearchFilter, unfoldsIn: string[]]>([
  [{ text: ' ' }, {}, []],
  [{ text: ' Müller ' }, { text: 'Müller' }, []],
  [{ event: 'match' }, { event: 'match' }, ['narrow']],
  [{ time: { kind: 'yesterday', first: '', last: '' } }, { from: day(8), to: day(9) }, ['narrow']],
  [{ time: { kind: 'dates', first: '2027-01-02', last: '2027-01-04' } }, { from: day(2), to: day(5) }, ['narrow', 'wide']],
  [
    {
      text: '7',
      event: 'cup',
      clerk: 'ann',
      kiosk: '2',
      payment: 'card',
      status: 'void',
      time: { kind: 'yesterday', first: '', last: '' },
    },
    { text: '7', event: 'cup', clerk: 'ann', kiosk: 2, payment: 'card', status: 'void', from: day(8), to: day(9) },
    ['narrow', 'wide'],
  ],
  [{ clerk: 'ann' }, { clerk: 'ann' }, ['narrow', 'wide']],
  [{ kiosk: '2' }, { kiosk: 2 }, ['narrow', 'wide']],
  [{ payment: 'card' }, { payment: 'card' }, ['narrow', 'wide']],
  [{ status: 'void' }, { status: 'void' }, ['narrow', 'wide']],
])('searches for %j, and keeps that filter in sight', (fields, query, unfoldsIn) => {
  const filters = { ...NO_FILTERS, ...fields };
  expect(toSearchFilter(filters, Date.UTC(2027, 0, 9, 12), 'UTC')).toEqual(query);
  expect(['narrow', 'wide'].filter((size) => hasFoldedFilter(filters, size === 'wide'))).toEqual(unfoldsIn);
});
