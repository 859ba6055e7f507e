import { describe, expect, it } from 'vitest';
import type { KioskView } from '../../shared/api/service';
import { MAX_ITEMS_PER_BUY, MAX_TICKETS_PER_BUY } from '../../shared/constants';
import type { ClerkView } from '../../shared/domain/clerks/clerks';
import type { EventState } from '../../shared/domain/events/events';
import type { ShiftView } from '../../shared/domain/money/shifts';
import { getEventsWithLocalStock } from '../features/stock/offline';
import { makeSession, makeView } from '../testing/fixtures';
import { createCheckout } from './checkout/reducer';
import type { Checkout, Draft } from './checkout/state';
import type { SaleState } from './saleState';
import { findDisabledReason } from './sellCheck';
import { EXACT_CASH } from './tender';
import { HOLD } from './testing/fixtures';

interface SellContext extends Draft, Pick<Checkout, 'events' | 'sale'> {
  readonly view: Partial<KioskView>;
  readonly session: Partial<KioskView['session']>;
  readonly event: EventState | null;
}

const event: EventState = { id: 'demo', name: 'Demo', capacity: 100, categories: [], sold: 0, remaining: 100, open: true };
const SET_UP_SESSION: SellContext['session'] = { state: 'set_up', clerk: null, shift: null };
const SELLING_VIEW: SellContext['view'] = { role: 'follower', connection: 'selling', notSellingCause: null, reserve: null };
const idle: SaleState = { kind: 'idle' };
const pending = {
  id: 'w1-x',
  order: { items: [{ event: 'demo', category: 'adult', n: 1, price: 100 }], payment: { kind: 'cash' as const }, expects: 100 },
};

describe('Sell', () => {
  const category = { id: 'adult', name: 'Adult', price: 100 };
  const demo: EventState = { ...event, categories: [category, { ...category, id: 'child' }] };
  const cup: EventState = { ...demo, id: 'cup' };
  const line = (n: number, eventId = 'demo', category = 'adult') => ({ event: eventId, category, n, price: 100 });
  const reasonFor = (overrides: Partial<SellContext>) => {
    const { events = [demo, cup], event: selected = demo, cart = [line(1)], hold = null, tender = EXACT_CASH, sale = idle } = overrides;
    const view = makeView({ ...overrides.view, events, session: makeSession(overrides.session ?? SET_UP_SESSION) });
    const selection = selected && { event: selected.id };
    return findDisabledReason({ ...createCheckout(view), events, calendar: events, selection, draft: { cart, hold, tender }, sale });
  };

  it('accepts from 1 ticket to the maximum, and explains other numbers', () => {
    expect(reasonFor({ cart: [] })).toBe('no_quantity');
    expect(reasonFor({})).toBeNull();
    expect(reasonFor({ cart: [line(60), line(MAX_TICKETS_PER_BUY - 60, 'demo', 'child')] })).toBeNull();
    expect(reasonFor({ cart: [line(60), line(MAX_TICKETS_PER_BUY - 59, 'cup')] })).toBe('too_many');
  });

  it('accepts more tickets than seem to be left: the log decides', () => {
    const lowStockEvent = { ...demo, remaining: 2 };
    expect(reasonFor({ events: [lowStockEvent], event: lowStockEvent, cart: [line(5)] })).toBeNull();
  });

  it('limits the number of lines, and refuses retired categories', () => {
    const largeEvent = { ...demo, categories: Array.from({ length: MAX_ITEMS_PER_BUY + 1 }, (_, n) => ({ ...category, id: `c${n}` })) };
    const cart = largeEvent.categories.map(({ id }) => line(1, 'demo', id));
    expect(reasonFor({ events: [largeEvent], event: largeEvent, cart })).toBe('too_many_lines');
    expect(reasonFor({ events: [largeEvent], event: largeEvent, cart: cart.slice(1) })).toBeNull();
    expect(reasonFor({ cart: [line(1, 'demo', 'senior')] })).toBe('not_for_sale');
  });

  it('waits until the clerk has confirmed a new price', () => {
    for (const price of [90, 110]) expect(reasonFor({ cart: [{ ...line(2), price }] })).toBe('new_price');
  });

  it('needs a majority, an open event, and an answer to the last sale', () => {
    for (const connection of ['starting', 'waiting', 'cut_off'] as const)
      expect(reasonFor({ view: { ...SELLING_VIEW, connection } })).toBe(connection);
    expect(reasonFor({ view: { ...SELLING_VIEW, role: 'removed', connection: 'waiting' } })).toBe('removed');
    expect(reasonFor({ view: { ...SELLING_VIEW, role: 'faulty', connection: 'cut_off' } })).toBe('faulty');
    expect(reasonFor({ view: { ...SELLING_VIEW, role: 'learner' } })).toBeNull();
    // Selling stays enabled during a leader election, because the sale just waits for the new leader.
    expect(
      reasonFor({ view: { ...SELLING_VIEW, connection: 'waiting', notSellingCause: { kind: 'electing', reached: 2, members: 3 } } }),
    ).toBeNull();
    const soldOutEvent = { ...cup, remaining: 0 };
    expect(reasonFor({ events: [demo, soldOutEvent], event: soldOutEvent, cart: [] })).toBe('sold_out');
    // The selected event is available, but the cart also contains an event that is sold out.
    expect(reasonFor({ events: [demo, soldOutEvent], cart: [line(1), line(1, 'cup')] })).toBe('sold_out');
    expect(reasonFor({ events: [{ ...demo, open: false }] })).toBe('closed');
    expect(reasonFor({ sale: { kind: 'selling', pending } })).toBe('selling');
    expect(reasonFor({ event: null, cart: [] })).toBe('no_event');
    expect(reasonFor({ view: { ...SELLING_VIEW, connection: 'cut_off' }, sale: { kind: 'checking', pending } })).toBe('checking');
  });

  it('needs a clerk with permission and an open shift', () => {
    const clerk: ClerkView = { id: 'ann', name: 'Ann', permissions: ['sell'], active: true };
    const signedInSession = { state: 'signed_in', clerk, shift: null } as const;
    expect(reasonFor({ session: signedInSession })).toBe('no_shift');
    expect(reasonFor({ session: { ...signedInSession, shift: {} as ShiftView } })).toBeNull();
    expect(reasonFor({ session: { ...signedInSession, clerk: { ...clerk, permissions: ['admit'] } } })).toBe('not_permitted');
    expect(reasonFor({ session: { state: 'signed_out', clerk: null, shift: null } })).toBe('not_permitted');
  });

  it('needs enough cash', () => {
    expect(reasonFor({ cart: [line(3)], tender: { kind: 'cash', given: 299 } })).toBe('short_cash');
    expect(reasonFor({ cart: [line(3)], tender: { kind: 'cash', given: 300 } })).toBeNull();
    expect(reasonFor({ cart: [line(3)], tender: { kind: 'card', cash: 0 } })).toBeNull();
  });

  it('is blocked at a kiosk that sells alone only for what its reserve can’t sell', () => {
    const reserve = { alone: true, left: [{ event: 'demo', n: 3 }], unreported: [], scans: 0, inside: [], reported: null };
    const view = { ...SELLING_VIEW, connection: 'cut_off', reserve } as const;
    const checkOffline = (overrides: Partial<SellContext>, change: Partial<EventState> = {}) =>
      reasonFor({
        view,
        events: getEventsWithLocalStock({ ...view, events: [{ ...demo, ...change }, cup] }),
        cart: [line(3)],
        ...overrides,
      });
    expect(checkOffline({})).toBeNull();
    expect(checkOffline({ cart: [line(2), line(2, 'demo', 'child')] })).toBe('few_here');
    expect(checkOffline({ cart: [line(1, 'cup')] })).toBe('no_reserve');
    expect(checkOffline({ events: [{ ...demo, remaining: 0 }] })).toBe('none_here');
    expect(checkOffline({ cart: [line(1, 'cup'), line(1)] })).toBe('no_reserve');
    expect(checkOffline({ hold: HOLD.id }, { holds: [HOLD] })).toBe('hold_offline');
    expect(checkOffline({}, { categories: [{ ...category, quota: 9, left: 9 }] })).toBe('quota_offline');
    expect(checkOffline({}, { ends: '2020-01-01T00:00:00Z' })).toBe('closed');
    expect(checkOffline({}, { ends: '2020-01-01T00:00:00Z', reopened: true })).toBeNull();
  });
});
