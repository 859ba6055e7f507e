import { describe, expect, it } from 'vitest';
import { checkoutStateSchema, type PendingSale } from '../../shared/api/checkout';
import { EMPTY_CHECKOUT } from '../../shared/api/defaults';
import type { RefusalReason, Response } from '../../shared/api/responses';
import type { SaleView } from '../../shared/api/service';
import {
  canBeginSale,
  reduceCartToAvailable,
  type SaleState,
  stateAfterResponse,
  stateAfterSaleUpdate,
  toCompletedSale,
  toPendingSale,
} from './useSale';

const items = [{ event: 'demo', category: 'adult', n: 5, price: 1200 }];
const pending: PendingSale = { id: 'w1-x', order: { items, payment: { kind: 'cash' }, expects: 6000 } };
const sellingState: SaleState = { kind: 'selling', pending };
const checkingState: SaleState = { kind: 'checking', pending };
const soldResponse: Response = {
  ok: true,
  op: 'buy',
  requestId: 'w1-x',
  sale: '2.1',
  event: 'demo',
  tickets: [1],
  items: [],
  total: 0,
  payment: { kind: 'free', given: 0, change: 0, rounding: 0 },
  shift: null,
  remaining: 9,
  slot: 2,
};

function refusal(reason: RefusalReason, remaining?: number): Response {
  return { ok: false, op: 'buy', requestId: 'w1-x', reason, message: '', ...(remaining === undefined ? {} : { remaining }) };
}

describe('a sale', () => {
  it('ends as sold, refused or cancelled', () => {
    expect(stateAfterResponse(pending, soldResponse)).toEqual({ kind: 'sold', sold: soldResponse, fresh: true, printed: false });
    expect(stateAfterResponse(pending, refusal('sold_out')).kind).toBe('refused');
    expect(stateAfterResponse(pending, refusal('cancelled'))).toEqual({ kind: 'cancelled', pending });
  });

  it('only blocks the next one while its outcome is unknown', () => {
    expect([sellingState, checkingState].map(canBeginSale)).toEqual([false, false]);
    const finalStates: SaleState[] = [
      { kind: 'idle' },
      stateAfterResponse(pending, soldResponse),
      stateAfterResponse(pending, refusal('sold_out')),
    ];
    expect(finalStates.map(canBeginSale)).toEqual([true, true, true]);
  });

  it('offers the rest only if too few tickets are left', () => {
    const offerFor = (reason: RefusalReason, remaining: number) =>
      reduceCartToAvailable(stateAfterResponse(pending, refusal(reason, remaining)), []);
    expect(offerFor('not_enough', 3)).toEqual([{ ...items[0], n: 3 }]);
    expect(offerFor('not_enough', 0)).toBeNull();
    expect(offerFor('no_majority', 3)).toBeNull();
    expect(reduceCartToAvailable(sellingState, [])).toBeNull();
  });

  it('offers an order of several events, reduced where too few are left', () => {
    const order = {
      ...pending.order,
      items: [...items, { event: 'demo', category: 'child', n: 2, price: 0 }, { event: 'final', category: 'adult', n: 1, price: 0 }],
    };
    const refusedState: SaleState = { kind: 'refused', refusal: refusal('not_enough', 6) as never, pending: { id: 'w1-x', order } };
    const stock = (demo: number) => [
      { id: 'demo', remaining: demo },
      { id: 'final', remaining: 9 },
    ];
    expect(reduceCartToAvailable(refusedState, stock(6))).toEqual([
      ...items,
      { event: 'demo', category: 'child', n: 1, price: 0 },
      order.items[2],
    ]);
    // Another kiosk has refunded tickets meanwhile, so the original order fits again and there is no smaller one to offer.
    expect(reduceCartToAvailable(refusedState, stock(7))).toBeNull();
  });
});

describe('after a reload', () => {
  const roundTrip = (state: SaleState) =>
    checkoutStateSchema.parse(JSON.parse(JSON.stringify({ ...EMPTY_CHECKOUT, pending: toPendingSale(state) }))).pending;

  it('a sale in progress continues with the same request id', () => {
    expect(roundTrip(sellingState)).toEqual(pending);
  });

  it('a finished sale is not continued', () => {
    expect(roundTrip(stateAfterResponse(pending, soldResponse))).toBeNull();
  });

  it('the last sale is loaded from the log', () => {
    const line = { event: 'demo', eventName: 'Demo', starts: null, category: 'adult', categoryName: 'Adult', price: 1200, printed: [0, 0] };
    const payment = { kind: 'cash', given: 3000, change: 600, rounding: 0 };
    const view = { sale: '2.1', total: 2400, payment, items: [{ ...line, tickets: [4, 5], states: ['good', 'good'] }] };
    expect(toCompletedSale(view as unknown as SaleView)).toEqual({
      sale: '2.1',
      total: 2400,
      payment,
      tickets: [4, 5],
      items: [{ event: 'demo', category: 'adult', categoryName: 'Adult', n: 2, tickets: [4, 5] }],
    });
  });
});

describe('the last sale', () => {
  const twoTicketSale = { ...soldResponse, tickets: [1, 2] };
  const state: SaleState = { kind: 'sold', sold: twoTicketSale, fresh: true, printed: false };
  const view = (status: string, confirmed: boolean[], states = ['good', 'good']) =>
    ({
      sale: '2.1',
      status,
      payment: soldResponse.payment,
      items: [{ states, confirmed, tickets: [1, 2], price: 500 }],
    }) as unknown as SaleView;

  it('is printed once each ticket that counts is confirmed, and undone once the log says so', () => {
    expect(stateAfterSaleUpdate(state, view('live', [true, false]))).toBe(state);
    expect(stateAfterSaleUpdate(state, view('live', [true, true]))).toEqual({ ...state, printed: true });
    expect(stateAfterSaleUpdate(state, view('live', [true, false], ['good', 'void']))).toMatchObject({ printed: true });
    expect(stateAfterSaleUpdate(state, view('void', [true, true]))).toEqual({ kind: 'undone', sold: twoTicketSale });
  });

  it('is shown without the tickets that were refunded', () => {
    expect(stateAfterSaleUpdate(state, view('live', [true, true], ['void', 'good']))).toMatchObject({ sold: { tickets: [2], total: 500 } });
  });

  it('does not change a newer one', () => {
    for (const newerState of [sellingState, { ...state, sold: { ...soldResponse, sale: '3.1' } }] as const)
      expect(stateAfterSaleUpdate(newerState, view('void', [true, true]))).toBe(newerState);
  });
});
