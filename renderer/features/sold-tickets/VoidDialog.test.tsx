import { act, waitFor } from '@testing-library/react/pure';
import * as fc from 'fast-check';
import type { ComponentProps } from 'react';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Amounts } from '../../../shared/api/actions';
import type { SaleView } from '../../../shared/api/service';
import type { VoidRequest } from '../../../shared/commands/sales/void.format';
import { interceptScans } from '../../input/useScan';
import { messages } from '../../messages';
import {
  cleanUp,
  fill,
  isDisabled,
  kiosk,
  makeEvent,
  makeRefund,
  makeRefundFacts,
  makeRefusal,
  makeSale,
  makeSaleItem,
  makeView,
  render,
  tap,
  textOf,
  texts,
} from '../../testing';
import { typeAsScanner } from '../../testing/scanner';
import { Toast } from '../feedback/Toast';
import { VoidDialog } from './VoidDialog';

/** Two tickets share a number, and each selection has a total of its own. */
const TICKETS = [
  { event: 'match', number: 1, categoryName: 'Adult', price: 1_200 },
  { event: 'match', number: 2, categoryName: 'Child', price: 500 },
  { event: 'cup', number: 1, categoryName: 'Senior', price: 900 },
];
const ITEMS = TICKETS.map(({ number, ...fields }) => makeSaleItem({ ...fields, tickets: [number] }));
const SALE = makeSale({ items: ITEMS });
const ROWS = TICKETS.map(({ number, categoryName }) => `No. ${number} · ${categoryName}`);
const ALL = ['All 3 tickets', ...ROWS];
const SCANS_OF_ALL = TICKETS.map(({ event, number }) => ({ sale: '4.1', event, number, secretIndex: 0 }));
const CONFIRM = /^Refund (the sale|\d tickets?)$/;

const dialog = (props: Partial<ComponentProps<typeof VoidDialog>> = {}) => (
  <>
    <VoidDialog sale={SALE} view={makeView()} reason="Rain " scans={SCANS_OF_ALL} onClose={() => {}} {...props} />
    <Toast />
  </>
);
const due = () => texts('.refund-due')[0];
const ticked = () => texts('.ticket-choices [aria-pressed=true] strong');

it('shows and refunds exactly the ticked tickets, after any taps', async () => {
  const property = fc.property(fc.array(fc.constantFrom<'all' | number>('all', 0, 1, 2), { maxLength: 8 }), async (taps) => {
    await render(dialog(), { execute: makeRefund(0, 0) });
    const ticks = new Set([0, 1, 2]);
    for (const target of taps) {
      await tap(target === 'all' ? 'All 3 tickets $26.00' : new RegExp(TICKETS[target]!.categoryName));
      if (target === 'all' && ticks.size === 3) ticks.clear();
      else if (target === 'all') ticks.add(0).add(1).add(2);
      else if (!ticks.delete(target)) ticks.add(target);
    }
    const chosen = TICKETS.filter((_, index) => ticks.has(index));
    expect(ticked()).toEqual(ticks.size === 3 ? ALL : ROWS.filter((_, index) => ticks.has(index)));
    if (chosen.length === 0) return void expect(isDisabled('Choose tickets')).toBe(true);
    const cash = chosen.reduce((sum, { price }) => sum + price, 0);
    expect(due()).toBe(`Refund amount (cash) $${cash / 100}.00`);
    await tap(['Refund 1 ticket', 'Refund 2 tickets', 'Refund the sale'][chosen.length - 1]!);
    const tickets = chosen.map(({ event, number }) => ({ event, number }));
    expect(kiosk.calls('execute')).toEqual([
      { op: 'void', id: expect.any(String), sale: '4.1', reason: 'Rain', tickets, expects: { cash, card: 0 } },
    ]);
  });
  await fc.assert(property, { plugins: [fc.afterEach(cleanUp)], numRuns: 12, examples: [[[]], [['all']], [[0, 1, 0]], [[0, 1, 2, 1]]] });
});

it.each([
  ['cash', 5_000, ['Wrong tickets'], 'Give back in cash $26.00', 2_600, 0],
  ['card', 2_600, ['Wrong tickets'], 'Refund at the card terminal $26.00', 0, 2_600],
  ['split', 1_000, ['Wrong tickets'], 'Give back in cash $10.00 and $16.00 at the card terminal', 1_000, 1_600],
  ['split', 1_000, ['Wrong tickets', /Adult/, /Senior/], 'Refund at the card terminal $5.00', 0, 500],
  ['card', 2_600, ['Payment failed'], 'Nothing to give back $0.00', 0, 2_600],
  ['cash', 2_600, ['Payment failed', 'No, not taken'], 'Nothing to give back $0.00', 2_600, 0],
] as const)('refunds %s of %i after %s with “%s”', async (kind, given, taps, order, cash, card) => {
  const sale = { ...SALE, payment: { ...SALE.payment, kind, given } };
  await render(dialog({ sale, reason: ' ' }), { execute: order.startsWith('Nothing') ? makeRefund(0, 0) : makeRefund(cash, card) });
  expect(isDisabled('Choose a reason')).toBe(true);
  await tap(...taps);
  expect(due()).toBe(
    order.replace('Give back in cash', 'Refund amount (cash)').replace('Refund at the card terminal', 'Refund amount (card)'),
  );
  await tap(CONFIRM);
  expect(kiosk.calls('execute')).toMatchObject([{ reason: taps[0], expects: { cash, card } }]);
  expect('unpaid' in kiosk.calls('execute')[0]!).toBe(taps[0] === 'Payment failed');
  expect(texts('.refund-toast', document.body)).toEqual([`Refund recorded. ${order}`]);
});

it.each([
  ['split', 5, 'Yes, taken', /\(cash\) \$10.00 .* payment of \$16.00 failed/, { unpaid: true, cashTaken: true }],
  ['split', 5, 'No, not taken', /Nothing to give back .* payment of \$26.00 failed/, { unpaid: true }],
  ['cash', 4, 'Yes, taken', /\(cash\) \$26.00/, {}],
  ['split', 4, 'Yes, taken', /\(cash\) \$10.00 .* booked as an ordinary refund/, {}],
  ['split', 3, 'No, not taken', /booked as an ordinary refund/, {}],
] as const)(
  'asks whether the cash of a failed payment was taken: %s, version %i, %s',
  async (kind, commandsVersion, answer, shown, fields) => {
    const sale = { ...SALE, payment: { ...SALE.payment, kind, given: kind === 'split' ? 1_000 : 2_600 } };
    await render(dialog({ sale }), { execute: makeRefund(0, 0), refundFacts: makeRefundFacts({ commandsVersion }) });
    await tap('Payment failed');
    expect([isDisabled('Was the cash taken?'), texts('.refund-summary [aria-pressed=true]')]).toEqual([true, []]);
    await tap(answer);
    expect(textOf()).toMatch(shown);
    await tap(CONFIRM);
    const { unpaid, cashTaken } = kiosk.calls('execute')[0] as VoidRequest;
    expect({ unpaid, cashTaken }).toEqual(fields);
  },
);

it.each([
  [[], 'Payment failed', undefined],
  [['Payment failed'], 'Payment failed twice', true],
  [['Payment failed'], 'Rain', undefined],
])('goes by the button %j, and not by the words “%s”', async (taps, reason, unpaid) => {
  await render(dialog({ sale: { ...SALE, payment: { ...SALE.payment, kind: 'card' } } }), { execute: makeRefund(0, 0) });
  await tap(...taps);
  await fill('Other reason', reason);
  await tap(CONFIRM);
  expect((kiosk.calls('execute')[0] as VoidRequest).unpaid).toBe(unpaid);
});

const scans = (secretIndex: number) => [{ sale: '4.1', event: 'match', number: 2, secretIndex }];
const BOTH_CANCELLED = makeView({ events: ['match', 'cup'].map((id) => makeEvent({ id, cancelled: true })) });
const REPLACED = { ...SALE, replacements: [{ event: 'match', number: 2, copy: 1, kiosk: 1, clerk: 'ann', at: 0, slot: 5 }] };

it.each([
  ['a sale of several', {}, [], /^$/],
  ['a sale of one', { sale: makeSale({ items: [ITEMS[1]!] }) }, ['No. 2 · Child'], /^$/],
  ['a cancelled event', { view: makeView({ events: [makeEvent({ id: 'cup', cancelled: true })] }) }, ['No. 1 · Senior'], /^$/],
  ['an event', { event: 'cup' }, ['No. 1 · Senior'], /^$/],
  ['two cancelled events', { view: BOTH_CANCELLED }, ALL, /^$/],
  ['one of two cancelled events', { view: BOTH_CANCELLED, event: 'cup' }, ['No. 1 · Senior'], /^$/],
  ['a scan', { scans: scans(0) }, ['No. 2 · Child'], /^$/],
  ['the scan of a replacement', { sale: REPLACED, scans: scans(1) }, ['No. 2 · Child'], /^$/],
  ['the scan of a replaced code', { sale: REPLACED, scans: scans(0) }, [], /no longer valid/],
  ['a sale with a replaced ticket', { sale: REPLACED, view: BOTH_CANCELLED }, ALL, /^Ticket 2 was replaced/],
])('begins with the tickets of %s', async (_name, props, expected, warning) => {
  await render(dialog({ scans: [], ...props }));
  expect(ticked()).toEqual(expected);
  expect(texts('.dialog-warning').join()).toMatch(warning);
});

it.each([
  ['nothing', { scans: [] }, ['No. 2 · Child']],
  ['an event', { scans: [], event: 'cup' }, ROWS.slice(1)],
  ['all', {}, ALL],
])('adds a scanned ticket to %s, and no scan unticks', async (_name, props, expected) => {
  await render(dialog(props), { search: { sales: [SALE], next: null, scanned: scans(0)[0]! } });
  const listen = vi.spyOn(document, 'addEventListener');
  interceptScans();
  for (const listener of listen.mock.calls) onTestFinished(() => document.removeEventListener(...listener));
  for (const count of [1, 2]) {
    await act(async () => typeAsScanner(`QK3${'A'.repeat(140)}`));
    await waitFor(() => expect(kiosk.calls('search')).toHaveLength(count));
    expect(ticked()).toEqual(expected);
  }
});

it.each([
  ['nothing', [], true],
  ['its old code', scans(0), true],
  ['its new code', scans(1), false],
])('refunds a replaced ticket without a manager only against its new code: %s was scanned', async (_name, scans, needsManager) => {
  await render(dialog({ sale: REPLACED, scans }), { execute: makeRefund(500, 0) });
  if (ticked().length === 0) await tap(/^No\. 2 · /);
  await tap(CONFIRM);
  expect(kiosk.calls('execute').map((request) => 'manager' in (request as object))).toEqual([needsManager]);
});

it('leaves out a refunded ticket, and needs a manager for a used one', async () => {
  const sale = makeSale({ items: [makeSaleItem({ tickets: [1, 2, 3], states: ['void', 'used', 'good'] })] });
  await render(dialog({ sale, scans: [], event: 'match' }), { execute: makeRefund(2_400, 0) });
  expect(texts('.row-amount')).toEqual(['$24.00', '$12.00 used', '$12.00']);
  expect(texts('.dialog-warning')).toEqual([messages.voiding.used(1)]);
  await tap(CONFIRM);
  expect(kiosk.calls('execute')).toMatchObject([{ manager: true, tickets: [{ number: 2 }, { number: 3 }], expects: { cash: 2_400 } }]);
});

it.each<[string, Partial<SaleView>, string, Amounts]>([
  ['amount', { items: ITEMS.with(0, { ...ITEMS[0]!, states: ['void'] }) }, '(cash) $14.00', { cash: 1_400, card: 0 }],
  ['payment', { payment: { ...SALE.payment, kind: 'card' } }, '(card) $26.00', { cash: 0, card: 2_600 }],
])('warns once if the %s has changed while it was open', async (_name, change, shown, expects) => {
  const { rerender } = await render(dialog(), { execute: makeRefund(expects.cash, expects.card) });
  rerender(dialog({ sale: { ...SALE, ...change } }));
  await tap(CONFIRM);
  expect(textOf()).toMatch(/sale 4-1 .*changed/i);
  expect(due()).toBe(`Refund amount ${shown}`);
  await tap(CONFIRM);
  expect(kiosk.calls('execute')).toMatchObject([{ expects }]);
});

it('does not tell the clerk to pay if the refund is refused', async () => {
  const onClose = vi.fn();
  await render(dialog({ onClose }), { execute: makeRefusal('void', 'already_void') });
  await tap(CONFIRM);
  expect(texts('[role=alert]')).toEqual(['Refused as already_void']);
  expect(textOf(document.body)).not.toContain('Give back');
  expect(onClose).not.toHaveBeenCalled();
});

it('says that a game is over only while its ticket is ticked, and does not ask to refund used tickets', async () => {
  const starts = '1960-01-01T19:00:00Z';
  const view = makeView({ events: [makeEvent({ id: 'match', starts, cancelled: true }), makeEvent({ id: 'cup', name: 'Cup', starts })] });
  await render(dialog({ view }), { execute: makeRefund(0, 0) });
  await tap(/Senior/);
  expect(texts('.refund-summary > p')).toEqual(['The tickets become invalid.']);
  await tap(/Senior/);
  expect(texts('.refund-summary > p')).toEqual(['Cup is over, so this refund needs a manager.']);
  await tap(CONFIRM);
  expect(kiosk.calls('execute').map((request) => 'manager' in request)).toEqual([false]);
});
