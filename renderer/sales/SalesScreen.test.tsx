import { waitFor } from '@testing-library/react/pure';
import { expect, it, vi } from 'vitest';
import { messages } from '../messages';
import {
  type Answers,
  fill,
  findAll,
  isDisabled,
  kiosk,
  makeEvent,
  makeSale,
  makeSaleItem,
  makeView,
  press,
  render,
  tap,
  textOf,
  texts,
} from '../testing';
import { SalesScreen } from './SalesScreen';

const refund = { slot: 9, kiosk: 1, clerk: 'ann', approver: null, at: 0, shift: null, reason: 'Ill', total: 1_200 };
const SALES = [
  makeSale({ sale: '7.1', status: 'void', items: [makeSaleItem({ tickets: [9], states: ['void'] })] }),
  makeSale({
    sale: '6.1',
    items: [
      makeSaleItem({ tickets: [5, 6, 7], states: ['used', 'good', 'void'] }),
      makeSaleItem({ categoryName: 'Child', price: 500, tickets: [8] }),
    ],
    payment: { kind: 'split', given: 1_000, change: 0, rounding: 0 },
    reversals: [{ ...refund, items: [{ ...makeSaleItem({ tickets: [7] }), n: 1 }] }],
  }),
  makeSale({ payment: { kind: 'cash', given: 5_000, change: 2_600, rounding: 0 } }),
];

async function open(answers: Answers = {}, view = makeView()) {
  const onPrint = vi.fn();
  await render(<SalesScreen view={view} onPrint={onPrint} onSell={() => {}} />, {
    search: { sales: SALES, next: null },
    sale: (id) => SALES.find(({ sale }) => sale === id)!,
    ...answers,
  });
  return onPrint;
}

it('goes by the year of the site, not of this machine', async () => {
  await open({ view: makeView({ clockOffMs: Date.now() - Date.parse('1970-06-01') }) });
  await tap(/Sale.6-1/);
  expect(textOf()).toContain('Ill · Jan 1, 12:00 AM');
});

it('calls an undo an undo', async () => {
  const undone = {
    ...SALES[0]!,
    reversals: [{ ...refund, reason: null, isUndo: true as const, items: [{ ...SALES[0]!.items[0]!, n: 1 }] }],
  };
  await open({ search: { sales: [undone], next: null }, sale: undone });
  await tap(/Sale.7-1/);
  expect(texts('.sale-row .row-amount')).toEqual(['$12.00 Undone']);
  expect(texts('.details-card')[0]).not.toMatch(/refunded/i);
});

it('says what Messages says while a cancellation and a change to cash wait for the network', async () => {
  const card = { kind: 'card', given: 2_400, change: 0, rounding: 0 } as const;
  const sales = ['8.1', '9.1'].map((sale) => makeSale({ sale, requestId: `of ${sale}`, payment: card }));
  const actions = [
    { state: 'cancelling', command: { op: 'buy', requestId: 'of 8.1' } },
    { state: 'changing', command: { op: 'payment', sale: '9.1' }, card: { payment: { ...card, kind: 'cash' } } },
  ] as never;
  await open({ search: { sales, next: null }, sale: (id) => sales.find(({ sale }) => sale === id)!, actions: { version: 1, actions } });
  expect(texts('.sale-row .row-amount')).toEqual(['$24.00 Cancelling', '$24.00 Cash Changing to cash']);
  await tap(/Sale.8-1/);
  expect([texts('.details-card header .chip'), texts('.details-card button')]).toEqual([['Cancelling'], []]);
  await tap(/Sale.9-1/);
  expect([texts('.details-card header .chip'), texts('.details-payment')[0]]).toEqual([
    ['Changing to cash'],
    expect.stringMatching(/^\$24.00 · Cash/),
  ]);
});

it('shows the amounts and the state of each sale, and prints the selected one', async () => {
  const onPrint = await open();
  expect(texts('.sale-row .row-amount')).toEqual(['$12.00 Refunded', '$41.00 Cash and card 1 refunded', '$24.00 Cash']);
  await tap(/Sale.7-1/);
  expect(texts('.details-card button')).toEqual([messages.paper.refundReceipt]);
  await tap(messages.paper.refundReceipt);
  expect(kiosk.calls('print')).toMatchObject([{ sale: '7.1', receipt: true }]);
  await tap(/Sale.4-1/, 'Receipt');
  expect(kiosk.calls('print')[1]).toMatchObject({ sale: '4.1', receipt: true });
  expect(texts('.details-payment .row-text')).toEqual(['$24.00 · Cash $50.00 received · $26.00 change']);
  await tap(/Sale.6-1/, 'Print');
  expect(texts('.sale-row [aria-pressed=true]')).toEqual([expect.stringContaining('6-1')]);
  expect(texts('.details-card > header .chip, .details-card li')).toEqual([
    'Partly refunded',
    '$41.00 · Cash and card $10.00 in cash, $31.00 by card',
    '3 × Adult No. 5-6 · not printed No. 5 used No. 7 refunded $36.00',
    '1 × Child No. 8 · not printed $5.00',
    'Refunded: No. 7 Ill · Jan 1, 1970, 12:00 AM · Ann · Kiosk 1 -$12.00',
    'Net $29.00',
  ]);
  expect(onPrint.mock.calls).toEqual([['6.1']]);
});

it('names a game once above its sales, and gives the amount of a sale once', async () => {
  await open();
  expect([texts('.list-label'), texts('.sale-row').join()]).toEqual([['Match'], expect.not.stringContaining('Match')]);
  await tap(/Sale.4-1/);
  expect(texts('.details-card')[0]!.match(/\$24\.00/g)).toHaveLength(1);
});

const ticket = (number: number) => ({ event: 'match', number });
const { voiding, replacing, sales, payment } = messages;

it.each([
  ['refunds', ['Refund', /^All 2/, voiding.reasons.wrong, voiding.confirm], { op: 'void', tickets: [ticket(1), ticket(2)] }],
  [
    'replaces a ticket of',
    [replacing.replace, /^No\. 1/, /^No\. 2/, /^No\. 1/, replacing.confirm(1)],
    { op: 'replace', tickets: [ticket(2)] },
  ],
  ['corrects the payment of', [sales.editPayment, /card/i], { op: 'payment', payment: { kind: 'card' } }],
])('%s the sale that was selected last', async (_, taps, request) => {
  await open();
  await tap(/Sale.6-1/, /Sale.4-1/, ...taps);
  expect(kiosk.calls('execute')).toMatchObject([{ sale: '4.1', ...request }]);
});

it.each([true, false])('offers to edit a payment unless its shift is closed: %s', async (isShiftClosed) => {
  const sale = makeSale({ shift: 77 });
  await open({ search: { sales: [sale], next: null }, sale, isShiftClosed });
  await tap(/Sale.4-1/);
  expect(texts('.details-payment button')).toEqual(isShiftClosed ? [] : [sales.editPayment]);
});

it('corrects a payment to a part in cash, which is less than the total', async () => {
  await open();
  await tap(/Sale.4-1/, sales.editPayment, payment.partInCash, '2', '4');
  expect(isDisabled('Save')).toBe(true);
  await press('{Backspace}');
  expect(textOf()).toContain(payment.parts('$2.00', '$22.00'));
  await tap('Save');
  expect(kiosk.calls('execute')).toMatchObject([{ op: 'payment', sale: '4.1', payment: { kind: 'split', cash: 200 } }]);
});

it('selects the sale of a scanned ticket, and refunds only that ticket', async () => {
  await open();
  await tap(/Sale.6-1/);
  const scanned = { sale: '4.1', ...ticket(2), secretIndex: 0 };
  kiosk.answer({ search: ({ text }) => ({ sales: [SALES[2]!], next: null, ...(text === 'code' && { scanned }) }) });
  await fill(sales.searchLabel, 'code');
  await waitFor(() => expect(findAll('[data-sale="4.1"]')).toHaveLength(1));
  await tap('Refund', voiding.reasons.wrong, voiding.confirmPartial(1));
  expect(kiosk.calls('execute')).toMatchObject([{ op: 'void', sale: '4.1', tickets: [ticket(2)] }]);
});

it('lists what is due for a cancelled event, and refunds the sale that is tapped', async () => {
  const due = [
    { sale: '6.1', event: 'match', tickets: [8], used: false, total: 500, payment: 'card' },
    { sale: '4.1', event: 'match', tickets: [1, 2], used: false, total: 2_400, payment: 'cash' },
  ] as const;
  const view = makeView({ events: [makeEvent({ cancelled: true })] });
  await open({ refunds: { ok: true, op: 'refunds', due, sales: 2, tickets: 3, total: 2_900, cash: 2_400 } }, view);
  await tap('Refund');
  expect(texts('p, .row-amount')).toEqual([
    'Cancelled events: 2 sales with 3 tickets left to refund, $29.00. $24.00 of it in cash.',
    '$5.00 Card',
    '$24.00 Cash',
  ]);
  await tap(messages.commands.refund('4.1'), voiding.confirm);
  expect(kiosk.calls('execute')).toMatchObject([{ op: 'void', sale: '4.1' }]);
});

it('refunds only the event that is tapped, if a sale has two cancelled ones', async () => {
  const sale = makeSale({ items: [makeSaleItem({ tickets: [1] }), makeSaleItem({ event: 'cup', price: 900, tickets: [7] })] });
  const due = [{ sale: '4.1', event: 'cup', tickets: [7], used: false, total: 900, payment: 'cash' }] as const;
  const view = makeView({ events: ['match', 'cup'].map((id) => makeEvent({ id, cancelled: true })) });
  await open({ sale, refunds: { ok: true, op: 'refunds', due, sales: 1, tickets: 1, total: 900, cash: 900 } }, view);
  await tap('Refund', messages.commands.refund('4.1'), voiding.confirmPartial(1));
  expect(kiosk.calls('execute')).toMatchObject([{ tickets: [{ event: 'cup', number: 7 }], expects: { cash: 900, card: 0 } }]);
});

it('asks before it overwrites a payment that a colleague has corrected meanwhile', async () => {
  await open();
  await tap(/Sale.4-1/, 'Edit payment');
  const sale = makeSale({ payment: SALES[1]!.payment });
  kiosk.answer({ sale, search: { sales: [sale], next: null } });
  await kiosk.push('view', makeView({ applied: 1_001 }));
  await tap('Card');
  expect(texts('.conflict')).toEqual([expect.stringMatching(/Before Cash Now \$10.00.*Yours Card/)]);
  await tap('Overwrite');
  expect(kiosk.calls('execute')).toMatchObject([{ op: 'payment', payment: { kind: 'card' } }]);
});

it('says what a ticket of a lost sale is, and how to pay it back', async () => {
  await open({ search: { sales: [], next: null, missing: 'frozen' } });
  expect(textOf()).toMatch(/lost in a recovery.*genuine.*Pay out/);
});
