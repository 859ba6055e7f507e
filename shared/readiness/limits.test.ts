import { expect, it } from 'vitest';
import { LIST_EVENTS_MAX, MAX_EVENTS, MAX_LISTS } from '../constants';
import type { EventState } from '../domain/events/events';
import type { ListView } from '../domain/gate/lists';
import { CATALOGUES } from '../i18n';
import { createSite } from './fixtures';
import { assessReadiness } from './readiness';
import type { SiteFacts } from './readyChecks';

const createEvents = (length: number) =>
  Array.from({ length }, (_, n) => ({ id: `e${n}`, name: 'Game', categories: [] }) as unknown as EventState);
const createList = (length: number) =>
  ({
    id: 'a',
    name: 'Students',
    count: 1,
    events: createEvents(length).map(({ id }) => ({ event: id, count: 1, places: 0 })),
  }) as unknown as ListView;

it.each<[number, (count: number) => Partial<SiteFacts>, string]>([
  [MAX_EVENTS, (count) => ({ events: createEvents(count) }), 'This site has 900 of at most 1,000 events'],
  [MAX_LISTS, (count) => ({ lists: [createList(1)], erasedListCount: count - 1 }), 'This site has had 900 of at most 1,000 guest lists'],
  [LIST_EVENTS_MAX, (count) => ({ lists: [createList(count)] }), 'Students has 180 of at most 200 events'],
])('warns from nine tenths of a limit of %d on (%#)', (max, toFacts, what) => {
  const assess = (count: number) =>
    assessReadiness(createSite([{}], toFacts(count)), 0, CATALOGUES.en).site.filter(({ name }) => name === 'limits');
  expect(assess(0.9 * max - 1)).toEqual([]);
  expect(assess(0.9 * max)).toMatchObject([{ state: 'warning', what }]);
});
