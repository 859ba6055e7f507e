import { expect, it } from 'vitest';
import { Toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { OFFLINE } from '../sell/testing/fixtures';
import { APPLIED, fill, findAll, kiosk, makeEvent, makeView, render, tap, texts } from '../testing';
import { EventsScreen } from './EventsScreen';

const ANSWER = { execute: { ...APPLIED, op: 'event', event: 'e' } } as const;
const KID = { id: 'kid', name: 'Kid', price: 500 };

it('a row shows its quotas, and only the copy of that event gets them, in plain sight', async () => {
  const view = makeView({ events: [makeEvent({ name: 'Semi', categories: [{ ...KID, quota: 20 }] })] });
  await render(<EventsScreen view={view} onNavigate={() => {}} />, { view, ...ANSWER });
  expect(texts('[data-testid=event-match]').join()).toContain('Quota: Kid 20');
  await tap('New event');
  await fill('Name', 'Gala');
  await tap('Save');
  await tap(/^Semi/, 'New event like this one: Semi');
  expect(texts('.dialog-warning').join()).toContain('Copied too: Quota: Kid 20');
  await tap('Save', 'Another game');
  const prices = kiosk
    .calls('execute')
    .map((request) => request.op === 'event' && request.action.kind === 'create' && request.action.event.categories);
  expect(prices).toEqual([[KID], [{ ...KID, quota: 20 }]]);
});

it('does not give the site’s stock as this kiosk’s while it is cut off', async () => {
  const view = makeView({ events: [makeEvent()], ...OFFLINE });
  await render(<EventsScreen view={view} onNavigate={() => {}} />, { view });
  expect(texts('[data-testid=event-match]').join()).toContain('100 of 100 left');
});

it.each([
  [0, 'Semi is cancelled.'],
  [1, 'Semi is cancelled. See Sales for what is left to refund.'],
])('names the lists’ places apart from the holds, and refunds only if there are any: %i sold', async (sold, toast) => {
  const others = {
    holds: [{ id: '2.1', n: 2, for: 'Lee', until: '2098-01-01T00:00:00Z' }],
    lists: [{ name: 'Presale', count: 14, places: 14 }],
  };
  const view = makeView({ events: [makeEvent({ name: 'Semi', sold, ...(others as object) })] });
  await render(
    <>
      <EventsScreen view={view} onNavigate={() => {}} />
      <Toast />
    </>,
    { view, refundable: 0, ...ANSWER },
  );
  await tap(/^Edit/);
  expect(texts('.hint').join()).toContain('sold, 2 held, 14 for lists');
  await tap('Cancel', /^Semi/, messages.events.cancelEvent, messages.events.cancelEvent);
  expect(texts('[data-testid=toast]', document.body)).toEqual([toast]);
});

it('lists what is to come, and folds the cancelled and the past events away', async () => {
  const lists = [{ id: 'students', name: 'Students', count: 40, places: 0 }];
  const events = [
    makeEvent({ id: 'rain', name: 'Rain', starts: '2098-01-01T19:00:00Z', cancelled: true, open: false }),
    makeEvent({ id: 'old', name: 'Old', starts: '2020-01-01T19:00:00Z', open: false }),
    makeEvent({ name: 'Semi', starts: '2099-01-01T19:00:00Z', sold: 93, inside: 106, lists }),
  ];
  const view = makeView({ events });
  await render(<EventsScreen view={view} onNavigate={() => {}} />, { view });
  expect(texts('.row-text strong')).toEqual(['Semi', 'Cancelled events (1)', 'Past events (1)']);
  expect(texts('.list-row').join()).toContain('93 sold + 40 on lists · 106 inside');
  await tap(findAll('summary')[0]!);
  expect(texts('details .list-row strong')).toEqual(['Rain']);
});

it('does not pass off the site’s stock as its own when it is cut off', async () => {
  const view = makeView({ ...OFFLINE, events: [makeEvent({ remaining: 87, capacity: 100 })] });
  await render(<EventsScreen view={view} onNavigate={() => {}} />, { view });
  expect(texts('.page').join()).toMatch(/as of its last contact.*87 of 100 left/);
});

it('says so after the last event', async () => {
  const view = makeView({ events: [makeEvent({ starts: '2020-01-01T19:00:00Z', open: false })] });
  await render(<EventsScreen view={view} onNavigate={() => {}} />, { view });
  expect(texts('.empty h3')).toEqual(['No event is still to come']);
});

it('says before sales are stopped which season packages stop with them', async () => {
  const packages = [{ id: 'all', name: 'Season', price: 1, tickets: [{ category: 'adult', n: 1 }], events: ['match'] }];
  const view = makeView({ events: [makeEvent({ name: 'Semi' })], packages });
  await render(<EventsScreen view={view} onNavigate={() => {}} />, { view });
  await tap(/^Semi/, 'Stop sales for Semi');
  expect(texts('dialog p')).toContain(messages.packages.stopped('Season'));
});
