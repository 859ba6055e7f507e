import { describe, expect, it } from 'vitest';
import type { EventState } from '../../shared/domain/events/events';
import { messages } from '../messages';
import { APPLIED, fill, findAll, kiosk, makeEvent, makeView, render, tap, texts } from '../testing';
import { EventDialog } from './EventDialog';

const [ADULT, CHILD] = makeEvent().categories;
const dialog = (isNewDate = false) => (
  <EventDialog
    event={makeEvent()}
    view={makeView()}
    isNewDate={isNewDate}
    onAsk={() => {}}
    onCreated={() => {}}
    onNewPrices={() => {}}
    onClose={() => {}}
  />
);
const open = () => render(dialog(), { execute: { ...APPLIED, op: 'event', event: 'match' } });
const sent = () => kiosk.calls('execute').map((request) => request.op === 'event' && request.action);
const tick = (label: string) => tap(findAll(`input[aria-label^="${label}"]`)[0]!);

async function addSenior(): Promise<void> {
  await tap('Add a price');
  await fill('Name of price 3', 'Senior');
  await fill('Amount of price 3', '9');
}

it('moves the focus to the row of a new price', async () => {
  await open();
  await tap('Add a price');
  expect(document.activeElement?.getAttribute('aria-label')).toBe('Name of price 3');
});

it.each([
  ['an amount', () => fill('Amount of price 2', '6.5'), { categories: [ADULT, { ...CHILD, price: 650 }] }],
  ['a quota', () => fill('Quota of price 1', '30'), { categories: [{ ...ADULT, quota: 30 }, CHILD] }],
  ['an ID check', () => tick('Check ID for price 2'), { categories: [ADULT, { ...CHILD, checkId: true }] }],
  ['a removed price', () => tap('Remove price 1'), { categories: [CHILD] }],
  ['a new price', addSenior, { categories: [ADULT, CHILD, { id: 'senior', name: 'Senior', price: 900 }] }],
  ['the capacity', () => fill('Total tickets', '50'), { capacity: 50 }],
])('saves %s, and nothing else', async (_name, edit, change) => {
  await open();
  await edit();
  await tap('Save');
  expect(sent()).toEqual([{ kind: 'change', event: 'match', ...change }]);
});

it('marks an amount that it can’t read', async () => {
  await open();
  await fill('Amount of price 2', '5.5.5');
  await tap('Save');
  expect(findAll('[aria-invalid=true]').map((field) => field.getAttribute('aria-label'))).toEqual(['Amount of price 2']);
  expect(sent()).toEqual([]);
});

it('takes a new date only if it is new, and an unlikely one only when it is saved again', async () => {
  await render(dialog(true));
  await tap('Save');
  expect(texts('.field-error')).toEqual([messages.events.inputErrors.same_date]);
  await fill(/^Starts/, '03/08/2098 7:00 PM');
  await tap('Save');
  expect(texts('.field-error')).toEqual([expect.stringContaining(messages.events.saveAgain)]);
  expect(sent()).toEqual([]);
  await tap('Save');
  expect(sent()).toEqual([{ kind: 'change', event: 'match', starts: '2098-03-08T19:00:00+00:00' }]);
});

const ANSWERS = { execute: { ...APPLIED, op: 'event', event: 'match' } } as const;
const IGNORED = { isNewDate: false, onAsk() {}, onCreated() {}, onNewPrices() {}, onClose() {} };
const openNew = (other: Partial<EventState>) =>
  render(<EventDialog {...IGNORED} event={null} view={makeView({ events: [makeEvent(other)] })} />, ANSWERS);
const asked = () => texts('.question-fact p');

it('shows the ticks of a copied price in its row, and asks before it saves a comp that costs money', async () => {
  await openNew({ categories: [ADULT!, { id: 'guest', name: 'Guest', price: 0, comp: true, checkId: true }] });
  expect(findAll('.price-row [type=checkbox]').map((tick) => tick.matches(':checked'))).toEqual([false, false, true, true]);
  await fill('Name', 'Gala');
  await fill('Name of price 2', 'Senior');
  await fill('Amount of price 2', '10');
  await tap('Save');
  expect([asked(), sent()]).toEqual([['Senior costs $10.00, but is ticked as Comp.'], []]);
  await tap('Back', 'Save', 'Save as a comp');
  expect(sent()).toMatchObject([{ event: { categories: [ADULT, { name: 'Senior', comp: true }] } }]);
});

it('asks before it saves a quota below what is sold', async () => {
  const event = makeEvent({ sold: 8 });
  await render(<EventDialog {...IGNORED} event={event} view={makeView({ events: [event] })} />, { ...ANSWERS, soldByPrice: { adult: 8 } });
  await fill('Quota of price 1', '5');
  await tap('Save');
  expect([asked(), sent()]).toEqual([['Adult: the quota is 5, with 8 sold already.'], []]);
  await tap('Save the quota');
  expect(sent()).toHaveLength(1);
});

describe('a game that may be there already', () => {
  const DAY = `${new Date().getUTCFullYear() + 1}-01-01`;
  const GAME = { name: 'UCSB Men’s Soccer vs Davis', starts: `${DAY}T00:05:00Z` };
  async function enter(other: Partial<EventState>, name: string, time: string | null): Promise<void> {
    await openNew({ ...GAME, ...other });
    await fill('Name', name);
    if (time !== null) await fill(/^Starts/, `01/01/${DAY.slice(0, 4)} ${time}`);
    await tap('Save');
    if (texts('.field-error').length > 0) await tap('Save');
  }

  it.each([
    [{}, 'UCSB v Davis', '12:05 AM', true],
    [{}, 'UCSB v Davis', '3:00 PM', true],
    [{}, GAME.name, null, true],
    [{ starts: undefined }, GAME.name, null, true],
    [{ allDay: true }, GAME.name, '3:00 PM', true],
    [{ starts: '2020-05-05T19:00:00Z', postponed: true }, 'UCSB v Davis', '3:00 PM', true],
    [{ starts: `${DAY.slice(0, 4)}-01-08T00:05:00Z` }, GAME.name, '12:05 AM', false],
    [{}, 'UCSB Women’s Soccer vs Davis', '3:00 PM', false],
    [{}, 'UCSB v Irvine', '3:00 PM', false],
    [{ cancelled: true }, GAME.name, '12:05 AM', false],
  ] as const)('beside %j, "%s" at %s is asked about: %s', async (other, name, time, isAsked) => {
    await enter(other as Partial<EventState>, name, time);
    expect([asked().length, sent().length]).toEqual(isAsked ? [1, 0] : [0, 1]);
    if (!isAsked) return;
    await tap('Another game');
    expect(kiosk.calls('execute')).toMatchObject([{ action: { kind: 'create' }, doubleheader: true }]);
  });

  it('is edited instead, with the new start and nothing else of the form', async () => {
    await enter({ allDay: true, starts: `${DAY}T00:00:00Z` }, 'UCSB v Davis', '3:00 PM');
    await tap(/^Same game/, 'Save');
    expect(sent()).toEqual([{ kind: 'change', event: 'match', starts: `${DAY}T15:00:00+00:00` }]);
  });

  it('is no other game if it has the very same name and start', async () => {
    await enter({}, GAME.name, '12:05 AM');
    expect([asked().length, texts('button').includes('Another game')]).toEqual([1, false]);
  });
});

it('names above the prices what a new event has copied into More settings', async () => {
  await openNew({ reentry: true, keep: 10 });
  expect(texts('.dialog-warning')).toEqual([messages.events.copied(`Allow re-entry · ${messages.reserve.kept(10)}`)]);
});

it('says what an edit of the prices does to a package, before it is saved', async () => {
  const packages = [{ id: 'duo', name: 'Duo', price: 1, tickets: [{ category: 'adult', n: 2, name: 'Adult' }] }];
  await render(<EventDialog {...IGNORED} event={makeEvent()} view={makeView({ events: [makeEvent()], packages })} />);
  await fill('Name of price 1', 'Senior');
  expect(texts('.dialog-warning')).toEqual(['The package Duo will have Senior in place of Adult here.']);
  await fill('Name of price 2', 'adult');
  expect(texts('.dialog-warning')).toEqual([]);
  await tap('Remove price 1');
  await tick('Comp: price 1');
  expect(texts('.dialog-warning')).toEqual(['Without the price Adult, the package Duo can’t be sold for this event.']);
});
