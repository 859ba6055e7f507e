import { expect, it } from 'vitest';
import type { ActionView } from '../../../shared/api/actions';
import type { PaymentKind } from '../../../shared/domain/money/money';
import { computePaymentDetails, computeRefund, toPaidBack } from '../../../shared/domain/money/takings';
import { findRefundDue } from './refundDue';

const UNPAID = { state: 'not_cancelled', command: { op: 'buy' }, response: { ok: true, op: 'buy', sale: '8.1' } } as ActionView;
const PAID_IN_CASH = { state: 'not_changed', command: { op: 'payment', sale: '8.1' }, card: {} } as ActionView;

it.each<[PaymentKind, string, ActionView[], number, number]>([
  ['card', 'Wrong tickets', [], 0, 3_000],
  ['card', 'Payment failed', [], 0, 0],
  ['card', 'payment failed ', [], 0, 0],
  ['split', 'Payment failed', [], 500, 0],
  ['cash', 'Payment failed', [], 0, 0],
  ['split', 'Wrong tickets', [UNPAID], 0, 0],
  ['split', 'Wrong tickets', [PAID_IN_CASH], 3_000, 0],
])('only what was paid goes back: %s, %s, case %#', (kind, reason, actions, cash, card) => {
  const payment = computePaymentDetails(kind, kind === 'split' ? 500 : 3_000, 3_000, 'USD');
  expect(findRefundDue({ sale: '8.1', payment }, toPaidBack(computeRefund(payment, 3_000, 0, 'USD')), reason, actions)).toMatchObject({
    cash,
    card,
  });
});

it('gives back the cash that was taken instead of a card that failed', () => {
  const sale = { sale: '8.1', payment: computePaymentDetails('cash', 900, 900, 'USD'), corrections: [{ from: 'card' } as never] };
  expect(findRefundDue(sale, { cash: 900, card: 0 }, 'Payment failed', [])).toEqual({ cash: 900, card: 0 });
});
