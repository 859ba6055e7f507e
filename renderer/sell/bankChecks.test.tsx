import { act } from '@testing-library/react/pure';
import { expect, it, onTestFinished } from 'vitest';
import type { KioskView } from '../../shared/api/service';
import { fill, findAll, isDisabled, kiosk, render, tap, textOf, texts } from '../testing';
import { dispatch, startCheckout } from './checkout/store';
import { SellScreen } from './SellScreen';
import { MATCH, makeRefusal, makeSellingView, OFFLINE } from './testing/fixtures';

async function open(fields: Partial<KioskView> = {}) {
  onTestFinished(startCheckout({ showsSell: () => true, show() {} }));
  const execute = makeRefusal('not_permitted', { needs: 'clerks' });
  await render([<SellScreen key="a" onNavigate={() => {}} onPrint={() => {}} />], { view: makeSellingView(fields), execute });
  await act(async () => dispatch({ type: 'add_one', price: { event: MATCH.id, category: MATCH.categories[0]!.id } }));
}

it.each([
  ['Check', 'Check number', 'check', 'Check 1042'],
  ['Invoice', 'Who is billed', 'invoice', 'Invoice to 1042'],
])('%s is behind one button beside Cash and Card, and needs its reference', async (choice, label, kind, shown) => {
  await open();
  expect(texts('.payment-kinds button')).toEqual(['Cash', 'Card', 'Check or invoice']);
  await tap('Check or invoice', choice);
  expect(isDisabled('Apply')).toBe(true);
  await fill(label, ' 1042 ');
  await tap('Apply');
  expect(textOf()).toContain(shown);
  await tap('Sell');
  expect(kiosk.calls('execute')).toMatchObject([{ op: 'buy', payment: { kind, reference: '1042' } }]);
});

it('a check’s number has the keypad, and who is billed has none', async () => {
  await open();
  await tap('Check or invoice');
  const key = (index: number) => findAll('.keys-pad button')[index]!;
  await tap(key(0), key(9), key(4), key(10), key(3), 'Invoice');
  expect(findAll('.keys-pad')).toEqual([]);
  await tap('Check', 'Apply');
  expect(texts('.payment [aria-pressed=true]')).toEqual(['Check or invoice', 'Check 104']);
});

it('a check’s number does not become who is billed', async () => {
  await open();
  await tap('Check or invoice');
  await fill('Check number', '1042');
  await tap('Invoice');
  expect(isDisabled('Apply')).toBe(true);
});

it('a check is not sold while the kiosk is cut off', async () => {
  await open(OFFLINE);
  await act(async () => dispatch({ type: 'set_tender', tender: { kind: 'check', reference: '1042' } }));
  expect(textOf()).toContain('checks and invoices need the network');
  expect(isDisabled('Sell')).toBe(true);
});
