import { act, fireEvent } from '@testing-library/react/pure';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Response } from '../../shared/api/responses';
import type { TicketState } from '../../shared/api/service';
import type { AdmitRequest } from '../../shared/commands/gate/admit.format';
import { Toast } from '../features/feedback/Toast';
import { ANN, BEN, control, fill, isDisabled, kiosk, makeEvent, makeSale, makeSaleItem, render, tap, texts } from '../testing';
import { CheckIn } from './CheckIn';
import { startCheckout } from './checkout/store';
import { toCompletedSale } from './saleState';
import { makeRefusal, makeSellingView } from './testing/fixtures';

const NOW = Date.now();
const startingIn = (minutes: number) => ({ starts: new Date(NOW + minutes * 60_000).toISOString() });
const read = () => texts('.result-note, button').map((text) => text.replace(/\d+:\d\d\s[AP]M/, 'TIME'));

/** Shows a sale with tickets 1 to 4 for the match, and one for the cup. Returns what the kiosk does with an accepted request. */
async function open(match: object, cup: object, clerk = ANN, states: TicketState[] = ['good', 'good', 'good', 'void']) {
  vi.spyOn(Date, 'now').mockReturnValue(NOW);
  onTestFinished(startCheckout({ showsSell: () => true, show() {} }));
  const student = makeSaleItem({ tickets: [1, 2, 3, 4], states, categoryName: 'Student', checkId: true });
  const sale = makeSale({
    requestId: crypto.randomUUID(),
    items: [student, makeSaleItem({ event: 'cup', tickets: [1] })],
  });
  const execute = (request: object) => {
    const { action, ticket } = request as AdmitRequest;
    if (action === 'in' && states[ticket!.number! - 1] === 'used') return makeRefusal('already_used');
    states[ticket!.number! - 1] = action === 'in' ? 'used' : 'good';
    return { ok: true } as Response;
  };
  const view = makeSellingView({ events: [makeEvent(match), makeEvent({ id: 'cup', name: 'Cup', ...cup })] }, clerk);
  await render([<CheckIn key="a" sold={toCompletedSale(sale)} />, <Toast key="b" />], { view, sale: () => structuredClone(sale), execute });
  return execute;
}

it.each([
  [startingIn(59), startingIn(61), ANN, ['Student: check ID · for TIME', 'Check in · for TIME']],
  [startingIn(-90), startingIn(-90), ANN, ['Student: check ID · for Match', 'Check in · for Match', 'Check in · for Cup']],
  [startingIn(-181), { ...startingIn(0), postponed: true }, ANN, []],
  [{}, { ...startingIn(1), allDay: true }, ANN, []],
  [{}, { ...startingIn(-1), allDay: true }, ANN, ['Check in · for Cup']],
  [{ ...startingIn(-1), allDay: true, cancelled: true }, { ...startingIn(-23 * 60), allDay: true }, ANN, ['Check in · for Cup']],
  [startingIn(0), startingIn(0), BEN, []],
])('is offered for the games with open doors, to whoever may admit by number (%#)', async (match, cup, clerk, shown) => {
  await open(match, cup, clerk);
  expect(read()).toEqual(shown);
});

it('leaves out a refunded ticket, names a refused one, and undoes only its own entries, but not at a double tap', async () => {
  const states: TicketState[] = ['good', 'used', 'good', 'void'];
  await open(startingIn(0), {}, ANN, states);
  await tap(/^Check in/);
  await act(async () => fireEvent.click(control(/^Undo/), { detail: 2 }));
  expect([states.join(), ...read()]).toEqual([
    'used,used,used,void',
    'No. 2 not checked in: Already used · for TIME',
    'Undo check-in',
    'Check in · for TIME',
  ]);
  expect(isDisabled(/^Check in/)).toBe(true);
  await tap(/^Undo/);
  expect(states.join()).toBe('good,used,good,void');
});

it('says a refusal that comes when the button is gone', async () => {
  await open(startingIn(0), {});
  const waiting: ((response: Response) => void)[] = [];
  kiosk.answer({ execute: () => new Promise((resolve) => waiting.push(resolve)) });
  await tap(/^Check in/);
  await kiosk.push('view', makeSellingView());
  await act(async () => waiting.map((resolve) => resolve(makeRefusal('postponed'))));
  expect(texts('[data-testid=toast]')).toEqual(['Sale 4-1 · No. 1-3 not checked in: Postponed']);
});

it('asks for one PIN to undo after a minute, and tries a wrong one once', async () => {
  const accept = await open(startingIn(0), {}, { ...BEN, permissions: ['sell', 'manual'] });
  await tap(/^Check in/);
  kiosk.answer({
    execute: (request) => ((request as AdmitRequest).manager ? makeRefusal('not_permitted', { needs: 'clerks' }) : makeRefusal('too_late')),
    approve: ({ request, approval }) => (approval.pin === '4711' ? accept(request) : makeRefusal('wrong_pin')),
  });
  await tap(/^Undo/);
  for (const pin of ['9999', '4711']) await fill('PIN', pin).then(() => tap('Approve'));
  expect([kiosk.calls('approve').length, ...read()]).toEqual([4, 'Student: check ID · for TIME', 'Check in · for TIME']);
});
