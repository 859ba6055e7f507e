import { expect, it } from 'vitest';
import { Toast } from '../features/feedback/Toast';
import { VoidDialog } from '../features/sold-tickets/VoidDialog';
import { APPLIED, fill, kiosk, makeRefundFacts, makeSale, makeSaleItem, makeView, render, tap, textOf, texts } from '../testing';
import { CorrectPaymentDialog } from './CorrectPaymentDialog';

const makePaidSale = (kind: 'check' | 'invoice') =>
  makeSale({
    shift: 7,
    kiosk: 2,
    items: [makeSaleItem({ tickets: [1, 2] })],
    payment: { kind, given: 2_400, change: 0, rounding: 0, reference: '1042' },
  });

it.each([
  ['check', false, 'Check to hand back $24.00 The check is in the drawer of kiosk 2.'],
  ['check', true, 'Owed by the business office $24.00 Pay nothing from the drawer.'],
  ['invoice', false, 'Owed by the business office $24.00 Pay nothing from the drawer.'],
] as const)('the refund of a whole %s promises no cash (shift closed: %s)', async (kind, isShiftClosed, expected) => {
  await render(<VoidDialog sale={makePaidSale(kind)} view={makeView()} event="match" onClose={() => {}} />, {
    refundFacts: makeRefundFacts({ isShiftOpen: !isShiftClosed }),
  });
  expect(textOf()).toContain(expected);
});

it('says to keep the check if its shift was closed just before the refund', async () => {
  const execute = { ...APPLIED, op: 'void', refund: { cash: 0, card: 0, rounding: 0, owed: 2_400 } } as never;
  const dialog = <VoidDialog key="a" sale={makePaidSale('check')} view={makeView()} event="match" reason="Ill" onClose={() => {}} />;
  await render([dialog, <Toast key="b" />], { execute });
  await tap(/^Refund/);
  expect(texts('[data-testid=toast]', document.body).join()).toContain('Owed by the business office $24.00');
});

it('Edit payment corrects a check’s number', async () => {
  const sale = makePaidSale('check');
  await render(<CorrectPaymentDialog sale={sale} view={makeView()} onClose={() => {}} />, {
    execute: { ...APPLIED, op: 'payment' } as never,
  });
  await tap('Check or invoice');
  await fill('Check number', '1043');
  await tap('Save');
  expect(kiosk.calls('execute')).toMatchObject([{ op: 'payment', sale: sale.sale, payment: { kind: 'check', reference: '1043' } }]);
});
