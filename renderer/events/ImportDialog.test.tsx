import { act } from '@testing-library/react/pure';
import { expect, it, vi } from 'vitest';
import { APPLIED, fill, findAll, isDisabled, kiosk, makeEvent, makeView, press, render, tap, texts } from '../testing';
import { ImportSteps } from './ImportDialog';

const game = (day: number) => ({ uid: `209803${day}-Riverton`, name: 'Us vs Riverton', starts: `2098-03-${day}T19:00:00Z` });
const toEvent = (day: number) => makeEvent({ id: `e${day}`, ...game(day) });
const move = (from: number, to: number) => ({ kind: 'change', event: `e${from}`, uid: game(to).uid, starts: game(to).starts });
const create = (day: number) => ({ kind: 'create', event: game(day) });
const sent = () => kiosk.calls('execute').map((request) => request.op === 'event' && request.action);
const ANSWERS = { execute: { ...APPLIED, op: 'event', event: 'e' } } as const;

function dialog(days: number[], events = [toEvent(10)], name = game(10).name) {
  const entries = days.map((day) => ({ ...game(day), name, place: 'Harder Stadium' }));
  return (
    <ImportSteps
      calendar={{ entries, unreadable: [] }}
      fileName="a.ics"
      view={makeView({ events })}
      onImported={() => {}}
      onClose={() => {}}
    />
  );
}

it('selects no game that resembles an event which has left the file', async () => {
  await render(dialog([13]));
  expect([isDisabled('Continue'), isDisabled('Select all')]).toEqual([true, true]);
  expect(texts('.segment')).toEqual(['Moved', 'New']);
});

it.each([
  ['Us vs Riverton', 'Us vs Riverton Hawks', true],
  ['Us vs Riverton', 'Us vs Riverton RESCHEDULED', true],
  ['Us vs University of Riverton', 'Us vs #5 Riverton Hawks', true],
  ['Us vs St. Marys', 'Us vs Saint Mary’s *NEW DATE*', true],
  ['Us vs Riverton State', 'Us vs Lakeside State', false],
  ['Men’s Soccer vs Riverton', 'Women’s Soccer vs Riverton', false],
])('asks whether %s is %s, and the reverse: %s', async (a, b, isAsked) => {
  const { rerender } = await render(dialog([13], [{ ...toEvent(10), name: a }], b));
  expect(texts('.segment').includes('Moved')).toBe(isAsked);
  rerender(dialog([13], [{ ...toEvent(10), name: b }], a));
  expect(texts('.segment').includes('Moved')).toBe(isAsked);
});

// An answer is the position of its button among all on the screen.
it.each([
  ['a moved game', [10], [13], [0], [move(10, 13)]],
  ['a new game, on second thoughts', [10], [13], [0, 1], [create(13)]],
  ['a second game against the same team', [10], [10, 20], [], [create(20)]],
  ['a moved game and a second one', [10], [13, 20], [2], [move(10, 20), create(13)]],
  ['two moved games, the later one first', [10, 11], [17, 18], [0, 3], [move(11, 18), move(10, 17)]],
])('imports %s', async (_name, before, days, answers, actions) => {
  await render(dialog(days, before.map(toEvent)), ANSWERS);
  for (const answer of answers) await tap(findAll('.segment input')[answer]!);
  await tap('Continue', 'Import');
  expect(sent()).toMatchObject(actions);
});

it('says before the import how many games are unanswered', async () => {
  await render(dialog([17, 18], [10, 11].map(toEvent)));
  await tap(findAll('.segment input')[0]!, 'Continue');
  expect(texts('.dialog-warning').join()).toContain('1 game is still unanswered and will be skipped');
  await tap('Back');
  await tap(findAll('.segment input').at(-1)!, 'Continue');
  expect(texts('.dialog-warning').join()).not.toContain('unanswered');
});

it('says how many tickets of a rained-out game become valid again', async () => {
  vi.setSystemTime('2098-03-15T12:00:00Z');
  await render(dialog([10, 20], [toEvent(10), { ...toEvent(12), sold: 6 }]), ANSWERS);
  expect(isDisabled('Continue')).toBe(true);
  expect(texts('.game-warning').join()).toContain('makes 6 tickets valid again');
  await tap('Moved');
  expect(texts('.game-warning').join()).toContain('makes 6 tickets valid again');
  await tap('Continue', 'Import');
  expect(sent()).toEqual([move(12, 20)]);
});

it('asks before it overwrites a date that a colleague has entered meanwhile', async () => {
  const { rerender } = await render(dialog([13]), ANSWERS);
  await tap('Moved', 'Continue');
  rerender(dialog([13], [{ ...toEvent(10), starts: game(15).starts }]));
  await tap('Import');
  expect(sent()).toEqual([]);
  await tap('Overwrite');
  expect(sent()).toEqual([move(10, 13)]);
});

it('does not create a moved game whose event a colleague has called off meanwhile', async () => {
  const { rerender } = await render(dialog([13]), ANSWERS);
  await tap('Moved', 'Continue');
  rerender(dialog([13], [{ ...toEvent(10), cancelled: true }]));
  expect(isDisabled('Import')).toBe(true);
});

it('selects a game that looks like an away game once its place is chosen', async () => {
  await render(dialog([13], [], 'Soccer at Riverton'));
  expect(isDisabled('Continue')).toBe(true);
  await fill('Place', 'Harder Stadium');
  expect(isDisabled('Continue')).toBe(false);
});

it('can’t be closed while it runs, and names the games that a refusal has left out', async () => {
  const onClose = vi.fn();
  let answer = (_: object) => {};
  const execute = () => new Promise<never>((resolve) => (answer = resolve as typeof answer));
  const entries = [13, 20, 27].map((day) => ({ ...game(day), name: `Us vs Team ${day}`, place: 'Harder Stadium' }));
  const view = makeView({ events: [toEvent(10)].map((event) => ({ ...event, uid: undefined, name: 'Gala' })) });
  await render(
    <ImportSteps calendar={{ entries, unreadable: [] }} fileName="a.ics" view={view} onImported={() => {}} onClose={onClose} />,
    {
      execute,
    },
  );
  await tap('Continue', 'Import');
  await press('Escape');
  expect([texts('.dialog-actions button'), onClose.mock.calls]).toEqual([[], []]);
  await act(async () => answer(ANSWERS.execute));
  await act(async () => answer({ ok: false, op: 'event', reason: 'no_majority', message: 'no majority' }));
  expect(texts('[role=status]').join()).toContain('stopped after 1 of 3. These are left out');
  expect(texts('.row-text strong')).toEqual(['Us vs Team 20', 'Us vs Team 27']);
  await tap('Close');
  expect(onClose).toHaveBeenCalledOnce();
});

it('gives new games no quota of the next one', async () => {
  await render(dialog([10, 20], [{ ...toEvent(10), categories: [{ id: 'kid', name: 'Kid', price: 500, quota: 20 }] }]), ANSWERS);
  await tap('Continue', 'Import');
  expect(sent()).toEqual([{ kind: 'create', event: expect.objectContaining({ categories: [{ id: 'kid', name: 'Kid', price: 500 }] }) }]);
});

it('asks before the new games get a comp that costs money', async () => {
  await render(dialog([10, 20], [{ ...toEvent(10), categories: [{ id: 'guest', name: 'Guest', price: 0, comp: true }] }]), ANSWERS);
  await tap('Continue');
  await fill('Amount of price 1', '10');
  await tap('Import');
  expect(sent()).toEqual([]);
  await tap('Save as a comp');
  expect(sent()).toMatchObject([create(20)]);
});
