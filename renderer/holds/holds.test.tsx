import { expect, it, vi } from 'vitest';
import { APPLIED, fill, isDisabled, kiosk, makeEvent, makeView, render, tap, textOf, texts } from '../testing';
import { WillCallScreen } from './WillCallScreen';

const until = '2030-05-01T18:30:00+00:00';
const [KIM, ABE, LEE] = [
  { id: '5.1', for: 'Kim', n: 4, until },
  { id: '6.1', for: 'Abe', n: 2, until },
  { id: '7.1', for: 'Lee', n: 3, until },
];
const MATCH = makeEvent({ starts: '2030-05-01T19:00:00Z', holds: [KIM, ABE] });
const CUP = makeEvent({ id: 'cup', name: 'Cup', starts: '2030-05-08T15:00:00Z', holds: [LEE] });
const sent = () => kiosk.calls('execute').map((request) => request.op === 'hold' && request.action);

async function open(events = [CUP, MATCH]) {
  vi.setSystemTime('2030-05-01T10:00:00Z');
  const onSell = vi.fn();
  kiosk.answer({ execute: { ...APPLIED, op: 'hold', hold: KIM.id, event: 'match', n: KIM.n, until, remaining: 9 } });
  await render(<WillCallScreen view={makeView({ events })} onSell={onSell} onPrint={vi.fn()} />);
  return onSell;
}

it('lists what is held for whom, and sells the hold that is tapped', async () => {
  const onSell = await open();
  expect(texts('.hold :is(strong, .row-amount)')).toEqual(['Abe', '2 tickets', 'Kim', '4 tickets', 'Lee', '3 tickets']);
  expect(textOf()).toMatch(/Match .* 6 tickets held .* Cup .* 3 tickets held/);
  await tap('Sell to Kim');
  await fill('Search by name', 'le');
  await tap(/^Sell to/);
  expect(onSell.mock.calls).toEqual([
    [MATCH, KIM],
    [CUP, LEE],
  ]);
});

it('sells neither a lost hold nor one of a closed event', async () => {
  await open([{ ...CUP, open: false }, makeEvent({ lostHolds: [KIM] })]);
  expect(isDisabled(/^Sell to/)).toBe(true);
});

it('releases a hold, and restores it as it was', async () => {
  await open();
  await tap(/^Kim/, 'Release hold for Kim', 'Undo the release for Kim');
  expect(sent()).toEqual([
    { kind: 'release', hold: KIM.id },
    { kind: 'make', event: 'match', for: 'Kim', n: 4, until },
  ]);
});

it('holds a valid quantity for the chosen event, until shortly before it starts', async () => {
  await open();
  await tap('New hold');
  expect(texts('.field-hint').join()).toContain('kept for good');
  await fill('Name', ' Joe ');
  await fill('Event', 'cup');
  for (const quantity of ['0', '1.5', '9999', '5']) {
    await fill('Quantity', quantity);
    await tap('Hold');
  }
  expect(sent()).toEqual([{ kind: 'make', event: 'cup', for: 'Joe', n: 5, until: '2030-05-08T14:30:00+00:00' }]);
});

it('offers a new hold only for events on sale, and begins with the next one', async () => {
  await open([CUP, MATCH, makeEvent({ id: 'gala', name: 'Gala', open: false })]);
  await tap('New hold');
  expect(texts('option')).toEqual([expect.stringContaining('Match'), expect.stringContaining('Cup')]);
  await fill('Name', 'Joe');
  await tap('Hold');
  expect(sent()).toEqual([{ kind: 'make', event: 'match', for: 'Joe', n: 2, until }]);
});

it('replaces the hold that is edited, and keeps its other terms', async () => {
  await open();
  await tap(/^Lee/, 'Edit hold for Lee');
  expect(texts('option')).toEqual([expect.stringContaining('Cup')]);
  await fill('Name', 'Leo');
  await tap('Save');
  expect(sent()).toEqual([{ kind: 'make', event: 'cup', for: 'Leo', n: 3, until, replaces: LEE.id }]);
});
