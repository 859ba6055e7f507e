import { expect, it } from 'vitest';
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
