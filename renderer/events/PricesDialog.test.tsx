import { expect, it } from 'vitest';
import type { EventState } from '../../shared/domain/events/events';
import { APPLIED, fill, isDisabled, kiosk, makeEvent, makeRefusal, makeView, render, tap, texts } from '../testing';
import { EventsScreen } from './EventsScreen';

const adult = (price: number, id = 'adult') => ({ id, name: 'Adult', price });
const child = (price: number, id = 'child') => ({ id, name: 'Child', price });
const game = (id: string, ...categories: EventState['categories']) => makeEvent({ id, name: `Game ${id}`, categories });
const screen = (...others: EventState[]) => (
  <EventsScreen view={makeView({ events: [game('a', adult(500), child(200)), ...others] })} onNavigate={() => {}} />
);
const DONE = { ...APPLIED, op: 'event', event: 'a' } as const;
const sent = () =>
  kiosk
    .calls('execute')
    .slice(1)
    .map((request) => request.op === 'event' && request.action);
const change = (event: string, category = 'adult', price = 600) => ({ kind: 'change', event, prices: [{ category, price }] });

async function raise(others: EventState[], childAmount = '2') {
  const rendered = await render(screen(...others), { execute: DONE });
  await tap('Edit Game a');
  await fill('Amount of price 1', '6');
  await fill('Amount of price 2', childAmount);
  await tap('Save');
  return rendered;
}

it('offers the coming events that have the price, and changes only that price of those ticked', async () => {
  await raise([
    game('b', adult(500), child(100)),
    game('c', adult(900)),
    game('d', child(100, 'adult'), adult(400, 'adult-2')),
    game('e', adult(600)),
    game('f', child(200), { ...adult(300), name: 'Student' }),
    { ...game('g', adult(500)), cancelled: true },
    { ...game('h', adult(500)), open: false, starts: '2001-01-01T12:00:00Z' },
  ]);
  expect(texts('dialog .row-amount')).toEqual(['Adult $5.00', 'Adult $9.00', 'Adult $4.00', 'Adult $6.00']);
  expect(isDisabled('Save')).toBe(true);
  await tap('Select all 3', /^Game c.*\$9/, 'Save');
  expect(sent()).toEqual([change('b'), change('d', 'adult-2')]);
  expect(texts('dialog')).toEqual([]);
});

it('sends each event only the amounts that it lacks', async () => {
  await raise([game('b', adult(600), child(200)), game('c', adult(500))], '3');
  await tap('Select all 2', 'Save');
  expect(sent()).toEqual([change('b', 'child', 300), change('c')]);
});

it('does not ask if no other event would change', async () => {
  await raise([game('b', adult(600), child(100))]);
  expect(texts('dialog')).toEqual([]);
});

it('sends the rest after an interruption', async () => {
  const rest = [game('c', adult(500)), game('d', adult(500))];
  const { rerender } = await raise([game('b', adult(500)), ...rest]);
  let count = 0;
  kiosk.answer({ execute: () => (++count === 2 ? makeRefusal('event', 'no_majority') : DONE) });
  await tap('Select all 3', 'Save');
  rerender(screen(game('b', adult(600)), ...rest));
  expect(texts('dialog [role=status]').join()).toContain('Stopped after 1 of 3');
  await tap('Save');
  expect(sent()).toEqual(['b', 'c', 'c', 'd'].map((id) => change(id)));
});

it('asks before it overwrites an amount that a colleague has entered meanwhile', async () => {
  const { rerender } = await raise([game('b', adult(500))]);
  await tap('Select all');
  rerender(screen(game('b', adult(700))));
  await tap('Save');
  expect(sent()).toEqual([]);
  await tap('Overwrite');
  expect(sent()).toEqual([change('b')]);
});

it('gives the amount of an ordinary price to no comp of that name', async () => {
  await raise([game('b', adult(500)), game('c', { ...adult(0), comp: true })]);
  expect(texts('dialog .row-text strong')).toEqual(['Game b']);
});
