import { act } from '@testing-library/react/pure';
import { expect, it, vi } from 'vitest';
import { DAY_MS } from '../../shared/constants';
import { EventsScreen } from '../events/EventsScreen';
import { ReportsScreen } from '../reports/ReportsScreen';
import { ShiftScreen } from '../shift/ShiftScreen';
import { fill, findAll, kiosk, makeEvent, makeSession, makeShift, makeView, render, tap, texts } from '../testing';

const events = Array.from({ length: 70 }, (_, index) =>
  makeEvent({ id: `game${index}`, name: `Game ${index}`, starts: new Date(Date.now() + (index - 67.5) * DAY_MS).toISOString() }),
);

/** Returns a function that brings the last row of a long list into sight. */
function watchLastRow() {
  let notify: ((entries: object[]) => void) | undefined;
  class Observer {
    constructor(private readonly callback: typeof notify) {}
    observe() {
      notify = this.callback;
    }
    disconnect() {
      notify = undefined;
    }
  }
  vi.stubGlobal('IntersectionObserver', Observer);
  return () => act(async () => notify?.([{ isIntersecting: true }]));
}

it('past events are drawn as they come into sight', async () => {
  const scroll = watchLastRow();
  await render(<EventsScreen view={makeView({ events })} onNavigate={() => {}} />);
  expect(findAll('.list-row')).toHaveLength(2);
  await tap('Past events (68)');
  expect(findAll('.fold .list-row')).toHaveLength(6);
  for (let turn = 0; turn < 5; turn += 1) await scroll();
  expect(findAll('.fold .list-row')).toHaveLength(68);
});

it('among many events, a filter has a search that also finds the past ones', async () => {
  await render(<ReportsScreen view={makeView({ events })} />);
  await tap(/All events/);
  expect(texts('dialog .search-results > button')).toEqual(['All events', expect.stringMatching(/68$/), expect.stringMatching(/69$/)]);
  await fill('Search', 'game 41');
  await tap(/Game 41/);
  expect(kiosk.calls('report').at(-1)).toMatchObject({ event: 'game41' });
});

it('every shift is on one of the pages', async () => {
  const scroll = watchLastRow();
  const all = Array.from({ length: 101 }, (_, index) => makeShift({ shift: 101 - index }));
  const view = makeView({ session: makeSession({ shift: null }) });
  await render(<ShiftScreen view={view} />, {
    view,
    shifts: ({ before, limit }) => all.filter(({ shift }) => shift < (before ?? Number.POSITIVE_INFINITY)).slice(0, limit),
  });
  const listed: string[] = [];
  for (const page of ['0', '1', '2']) {
    await fill('Page', page);
    for (let turn = 0; turn < 4; turn += 1) await scroll();
    listed.push(...texts('.shift-list .list-row strong'));
  }
  expect(listed.map((title) => Number(/\d+/.exec(title)))).toEqual(all.map(({ shift }) => shift));
});
