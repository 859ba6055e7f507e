import { expect, it } from 'vitest';
import type { Request } from '../../../../shared/api/requests';
import type { Response } from '../../../../shared/api/responses';
import type { PaymentKind } from '../../../../shared/domain/money/money';
import type { Payment } from '../../../../shared/domain/money/payment';
import { needsCashDrawer } from './cashDrawer';

type Exchange = readonly [Request, Response];

const OWN_SALE = '4.1';
const DONE = { ok: true, requestId: 'w1-1', slot: 9, sale: OWN_SALE, items: [], tickets: [], total: 1_200, shift: 1 } as const;
const paid = (kind: PaymentKind) => ({ kind, given: kind === 'split' ? 500 : 1_200, change: 0, rounding: 0 });

const buy = (kind: PaymentKind, fields: { total?: number; voided?: true } = {}): Exchange => [
  { op: 'buy', items: [{ n: 1 }] },
  { ...DONE, op: 'buy', event: 'match', remaining: 9, payment: paid(kind), ...fields },
];
const refund = (cash: number, card: number): Exchange => [
  { op: 'void', sale: OWN_SALE },
  { ...DONE, op: 'void', used: [], refund: { cash, card, rounding: 0 } },
];
const correct = (payment: Payment, sale = OWN_SALE): Exchange => [
  { op: 'payment', sale, payment },
  { ...DONE, op: 'payment', sale, payment: paid(payment.kind) },
];
const shift = (action: Extract<Request, { op: 'shift' }>['action'], number = 1): Exchange => [
  { op: 'shift', action },
  { ...DONE, op: 'shift', shift: number, expected: 0 },
];
const refused = ([request]: Exchange): Exchange => [request, { ok: false, op: request.op, reason: 'not_permitted', message: '' }];

it.each([
  ['opens', 'a cash sale', buy('cash')],
  ['opens', 'a split payment', buy('split')],
  ['stays shut', 'a card sale', buy('card')],
  ['opens', 'a check', buy('check')],
  ['stays shut', 'an invoice', buy('invoice')],
  ['stays shut', 'free tickets', buy('free', { total: 0 })],
  ['stays shut', 'a sale that is already refunded', buy('cash', { voided: true })],
  ['opens', 'a cash refund', refund(1_200, 0)],
  ['opens', 'a split refund', refund(500, 700)],
  ['stays shut', 'a card refund', refund(0, 1_200)],
  ['opens', 'a correction to cash', correct({ kind: 'cash' })],
  ['stays shut', 'a correction to card', correct({ kind: 'card' })],
  ['stays shut', 'a correction of another kiosk’s sale', correct({ kind: 'cash' }, '5.1')],
  ['opens', 'a new shift', shift({ kind: 'open', float: 100 })],
  ['opens', 'a pay-in', shift({ kind: 'in', cents: 100, reason: 'Change' })],
  ['opens', 'a pay-out', shift({ kind: 'out', cents: 100, reason: 'Safe' })],
  ['stays shut', 'a pay-out of another kiosk’s shift', shift({ kind: 'out', shift: 2, cents: 100, reason: 'Ice' }, 2)],
  ['stays shut', 'a refused pay-out', refused(shift({ kind: 'out', cents: 100, reason: 'Safe' }))],
  ['stays shut', 'a correction of the starting cash', shift({ kind: 'float', float: 100 })],
  ['stays shut', 'the close of a shift', shift({ kind: 'close', counted: 100 })],
])('the drawer %s for %s', (outcome, _name, [request, response]) => {
  expect(
    needsCashDrawer(
      request,
      response,
      'USD',
      (sale) => sale === OWN_SALE,
      (number) => number === 1,
    ),
  ).toBe(outcome === 'opens');
});
