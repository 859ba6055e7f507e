/** Tests for what the reference model (see properties.test.ts) does not cover: reports, views, dates and secrets. */
import { describe, expect, it } from 'vitest';
import type { ClerkAction } from '../../../shared/commands/clerks/clerk.format';
import type { EventAction } from '../../../shared/commands/events/event.format';
import type { ShiftAction } from '../../../shared/commands/money/shift.format';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { BuyCommand } from '../../../shared/commands/sales/buy.format';
import type { DayRange } from '../../../shared/domain/day';
import type { GateScope } from '../../../shared/domain/events/eventTimes';
import type { Payment } from '../../../shared/domain/money/payment';
import { applyOne, batch, bootstrap, bootstrapSite, buy, event, PIN } from './fixtures';
import type { Scan } from './gate/commands/admit';
import { ShopState } from './index';
import { Ledger } from './ledger';

const openOffice = () => bootstrapSite(event('match', 10), event('gala', 3));

const shift = (action: ShiftAction, clerk = 'ann', kiosk = 1) => ({ op: 'shift', clerk, kiosk, action }) as const;
const change = (action: EventAction) => ({ op: 'event', action }) as const;
const clerk = (action: ClerkAction) => ({ op: 'clerk', action }) as const;
const voidSale = (sale: string, overrides: object = {}) => ({ op: 'void', sale, ...overrides }) as const;
const admit = (sale: string, id: string, number: number, overrides: object = {}) =>
  ({ op: 'admit', action: 'in', sale, event: id, number, gate: id, ...overrides }) as const;

function sell(shop: ShopState, items: string, overrides: Partial<BuyCommand> = {}): CommandResult {
  return applyOne(shop, { ...buy(`r${shop.applied + 1}`, items), ...overrides });
}

function changeMatch(shop: ShopState, changes: Omit<Extract<EventAction, { kind: 'change' }>, 'kind' | 'event'>): CommandResult {
  return applyOne(shop, change({ kind: 'change', event: 'match', ...changes }));
}

/** Returns a copy of the state that has gone through a snapshot. */
function restore(shop: ShopState): ShopState {
  const restored = new ShopState(shop.snapshot());
  expect(restored.hash).toBe(shop.hash);
  return restored;
}

describe('a refund', () => {
  it('refunds nothing if the customer would get something else than was shown', () => {
    const shop = openOffice();
    sell(shop, '2 match');
    const refund = (expects: object) => applyOne(shop, voidSale('2.1', { expects }));
    expect(refund({ cash: 1_200, card: 0 })).toMatchObject({ ok: false, reason: 'price_changed' });
    applyOne(shop, { op: 'payment', sale: '2.1', payment: { kind: 'card' } });
    expect(refund({ cash: 2_400, card: 0 })).toMatchObject({ ok: false, reason: 'price_changed' });
    expect(shop.sale('2.1')).toMatchObject({ status: 'live' });
    expect(refund({ cash: 0, card: 2_400 })).toMatchObject({ ok: true });
  });
});

describe('a sale that is paid in parts', () => {
  const splitPayment = { payment: { kind: 'split' as const, cash: 1_000 }, shift: 1 };

  it('has both parts in the report, and is refunded in both', () => {
    const shop = openOffice();
    applyOne(shop, shift({ kind: 'open', float: 0 }));
    expect(sell(shop, '2 match', splitPayment)).toMatchObject({
      sale: '3.1',
      total: 2_400,
      payment: { kind: 'split', given: 1_000, change: 0 },
    });
    const report = () => restore(shop).shifts.view(1)!;
    expect(report()).toMatchObject({ expected: 1_000, totals: { sold: { cash: { tickets: 2, cents: 1_000 }, card: { cents: 1_400 } } } });
    const refund = (number: number) => applyOne(shop, voidSale('3.1', { shift: 1, tickets: [{ event: 'match', number }] }));
    expect(refund(1)).toMatchObject({ refund: { cash: 0, card: 1_200 } });
    expect(refund(2)).toMatchObject({ refund: { cash: 1_000, card: 200 } });
    expect(report()).toMatchObject({ expected: 0, totals: { back: { cash: { cents: 1_000 }, card: { cents: 1_400 } } } });
  });

  it('can be corrected until the shift closes', () => {
    const shop = openOffice();
    applyOne(shop, shift({ kind: 'open', float: 0 }));
    sell(shop, '2 match', splitPayment);
    const correct = (payment: Payment) => applyOne(shop, { op: 'payment', sale: '3.1', payment });
    const report = () => restore(shop).shifts.view(1)!;
    expect(correct({ kind: 'card' })).toMatchObject({ ok: true, payment: { kind: 'card', given: 2_400 } });
    expect(report()).toMatchObject({ expected: 0, totals: { sold: { cash: { sales: 0 }, card: { sales: 1, tickets: 2, cents: 2_400 } } } });
    expect(correct({ kind: 'cash' })).toMatchObject({ ok: true });
    expect(report()).toMatchObject({ expected: 2_400 });
    expect(restore(shop).sale('3.1')).toMatchObject({ payment: { kind: 'cash', given: 2_400, change: 0 } });
    applyOne(shop, shift({ kind: 'out', shift: 1, cents: 100, reason: 'bank' }));
    expect(correct({ kind: 'card' })).toMatchObject({ ok: false, reason: 'not_allowed' });
    applyOne(shop, shift({ kind: 'close', shift: 1, counted: 2_300 }));
    expect(correct({ kind: 'card' })).toMatchObject({ ok: false, reason: 'no_shift' });
  });
});

describe('cash in francs', () => {
  /** Returns a site that sells tickets at CHF 12.53, with an open shift whose drawer has CHF 100. */
  function openSwissOffice(): ShopState {
    const shop = new ShopState();
    const match = { ...event('match', 10), categories: [{ id: 'adult', name: 'Adult', price: 1_253 }] };
    shop.apply(1, { ...bootstrap(match), locality: { currency: 'CHF', timeZone: 'Europe/Zurich', region: 'CH', place: '' } });
    applyOne(shop, shift({ kind: 'open', float: 10_000 }));
    return shop;
  }
  const drawer = (shop: ShopState) => restore(shop).shifts.view(1)!;

  it('is rounded to 5 rappen: for 12.53, 20 given, 7.45 are returned', () => {
    const shop = openSwissOffice();
    const saleResult = sell(shop, '1 match', { shift: 1, payment: { kind: 'cash', given: 2_000 } });
    expect(saleResult).toMatchObject({ total: 1_253, payment: { given: 2_000, change: 745, rounding: 2 } });
    expect(sell(shop, '1 match', { payment: { kind: 'cash', given: 1_254 } })).toMatchObject({ ok: false, reason: 'not_paid' });
    expect(sell(shop, '1 match', { shift: 1, payment: { kind: 'card' } })).toMatchObject({ payment: { given: 1_253, rounding: 0 } });
    expect(drawer(shop)).toMatchObject({ expected: 11_255, totals: { sold: { cash: { cents: 1_253 } }, rounding: 2 } });
  });

  it('is refunded as it was taken, also ticket by ticket', () => {
    const shop = openSwissOffice();
    // The total of 37.59 is rounded to 37.60 in cash.
    expect(sell(shop, '3 match', { shift: 1 })).toMatchObject({ sale: '3.1', payment: { given: 3_760, rounding: 1 } });
    const refunds = [1, 2, 3].map((number) => applyOne(shop, voidSale('3.1', { shift: 1, tickets: [{ event: 'match', number }] })));
    expect(refunds).toMatchObject([1_255, 1_250, 1_255].map((cash) => ({ ok: true, total: 1_253, refund: { cash, card: 0 } })));
    expect(drawer(shop)).toMatchObject({ expected: 10_000, totals: { rounding: 0 } });
  });

  it('leaves the drawer when the sale is cancelled', () => {
    const shop = openSwissOffice();
    applyOne(shop, { ...buy('wrong', '1 match'), shift: 1 });
    applyOne(shop, { op: 'cancel', target: 'wrong' });
    expect(drawer(shop)).toMatchObject({ expected: 10_000, totals: { sold: { cash: { sales: 0, cents: 0 } }, rounding: 0 } });
  });
});

describe('events', () => {
  it('default to the first open one; a repeat means the same event as the first request', () => {
    const shop = openOffice();
    applyOne(shop, buy('early', '1 match'));
    applyOne(shop, change({ kind: 'close', event: 'match' }));
    const originalItems = shop.findItems('early');
    expect(shop.resolveItems([{ n: 1 }], 0)).toEqual({ ok: true, items: [{ n: 1, event: 'gala', category: 'adult' }] });
    expect(shop.resolveItems([{ n: 1 }], 0, originalItems)).toEqual({ ok: true, items: [{ n: 1, event: 'match', category: 'adult' }] });
    expect(shop.resolveItems([{ n: 2 }], 0, originalItems)).toEqual({ ok: true, items: [{ n: 2, event: 'gala', category: 'adult' }] });
    applyOne(shop, change({ kind: 'close', event: 'gala' }));
    expect(shop.resolveItems([{ n: 1 }], 0)).toMatchObject({ items: [{ event: 'match' }] });
  });

  it('are changed completely or not at all', () => {
    const shop = openOffice();
    sell(shop, '4 match');
    const before = shop.events();
    const senior = { id: 'senior', name: 'Senior', price: 800 };
    const update = { kind: 'change' as const, event: 'match', name: 'Derby', starts: '2026-12-01T19:00:00-08:00', categories: [senior] };
    for (const invalidFields of [{ capacity: 3 }, { categories: [senior, senior] }, { prices: [{ category: 'child', price: 1 }] }]) {
      expect(applyOne(shop, change({ ...update, ...invalidFields }))).toMatchObject({ ok: false });
      expect(shop.events()).toEqual(before);
    }
    expect(applyOne(shop, change({ ...update, capacity: 4, prices: [{ category: 'senior', price: 900 }] }))).toMatchObject({ ok: true });
    const { starts } = update;
    expect(shop.events()[0]).toMatchObject({
      name: 'Derby',
      starts,
      capacity: 4,
      remaining: 0,
      categories: [{ id: 'senior', price: 900 }],
    });
    expect(changeMatch(shop, { name: 'Final' })).toMatchObject({ ok: true });
    expect(shop.events()[0]).toMatchObject({ name: 'Final', starts });
    expect(changeMatch(shop, { starts: null })).toMatchObject({ ok: true });
    expect(shop.events()[0]).not.toHaveProperty('starts');
  });

  it('keep the name of a category that is no longer sold', () => {
    const shop = openOffice();
    sell(shop, '1 match/child + 1 match');
    changeMatch(shop, { categories: [{ id: 'senior', name: 'Senior', price: 800 }] });
    expect(sell(shop, '1 match/child')).toMatchObject({ ok: false, reason: 'unknown_category' });
    expect(sell(shop, '1 match/senior')).toMatchObject({ ok: true, total: 800 });
    expect(shop.events()[0]!.categories.map(({ id }) => id)).toEqual(['senior']);
    const oldItems = [
      { categoryName: 'Child', price: 500 },
      { categoryName: 'Adult', price: 1_200 },
    ];
    for (const state of [shop, restore(shop)]) expect(state.sale('2.1')).toMatchObject({ total: 1_700, items: oldItems });
    changeMatch(shop, { categories: [{ id: 'child', name: 'Kid', price: 600 }] });
    expect(sell(shop, '1 match/child')).toMatchObject({ ok: true, total: 600 });
    expect(shop.sale('2.1')).toMatchObject({ total: 1_700, items: [{ categoryName: 'Child', price: 500 }, {}] });
    expect(changeMatch(shop, { prices: [{ category: 'senior', price: 1 }] })).toMatchObject({ reason: 'unknown_category' });
  });
});

describe('clerks', () => {
  const addAnn: ClerkAction = { kind: 'add', target: 'ann', name: 'Ann', permissions: ['sell', 'clerks'], pin: PIN, first: true };

  it('start with a manager, once', () => {
    const shop = openOffice();
    expect(applyOne(shop, clerk({ ...addAnn, permissions: ['sell'] }))).toMatchObject({ ok: false, reason: 'not_allowed' });
    expect(applyOne(shop, clerk(addAnn))).toMatchObject({ ok: true, clerk: 'ann' });
    expect(applyOne(shop, clerk({ ...addAnn, target: 'eve' }))).toMatchObject({
      ok: false,
      message: expect.stringContaining('sign in'),
    });
    expect([...restore(shop).clerks.values()]).toEqual([...shop.clerks.values()]);
  });
});

describe('shifts', () => {
  it('count the money in the drawer, and get Z numbers without gaps', () => {
    const shop = openOffice();
    expect(applyOne(shop, shift({ kind: 'open', float: 10_000 }))).toMatchObject({ ok: true, shift: 1, expected: 10_000 });
    expect(applyOne(shop, shift({ kind: 'open', float: 0 }, 'bob'))).toMatchObject({ ok: false, reason: 'not_allowed' });
    expect(applyOne(shop, shift({ kind: 'open', float: 2_000 }, 'bob', 2))).toMatchObject({ ok: true, shift: 2 });
    sell(shop, '2 match', { shift: 1, payment: { kind: 'cash', given: 3_000 } });
    sell(shop, '1 match', { shift: 1, payment: { kind: 'card' } });
    sell(shop, '1 match', { shift: 1 });
    applyOne(shop, voidSale('7.1', { shift: 2, clerk: 'bob', reason: 'rain', approver: 'eve' }));
    applyOne(shop, shift({ kind: 'in', shift: 1, cents: 500, reason: 'change' }));
    expect(applyOne(shop, shift({ kind: 'out', shift: 1, cents: 100_000, reason: 'bank' }))).toMatchObject({ ok: false });
    expect(applyOne(shop, shift({ kind: 'out', shift: 1, cents: 1_000, reason: 'bank' }))).toMatchObject({ expected: 13_100 });
    for (const state of [shop, restore(shop)]) {
      expect(state.shifts.view(1)).toMatchObject({
        expected: 13_100,
        totals: {
          sold: { cash: { sales: 2, tickets: 3, cents: 3_600 }, card: { sales: 1, tickets: 1, cents: 1_200 }, free: { sales: 0 } },
          back: { cash: { sales: 0 } },
        },
      });
      expect(state.shifts.view(2)).toMatchObject({ expected: 800, totals: { back: { cash: { sales: 1, tickets: 1, cents: 1_200 } } } });
      expect(state.sale('7.1')).toMatchObject({ status: 'void', reversals: [{ clerk: 'bob', approver: 'eve', reason: 'rain', slot: 8 }] });
      expect(applyOne(state, shift({ kind: 'close', shift: 2, counted: 0 }))).toMatchObject({
        closed: { z: 1, expected: 800, counted: 0, difference: -800 },
      });
      expect(applyOne(state, shift({ kind: 'close', shift: 1, counted: 13_000 }))).toMatchObject({ closed: { z: 2, difference: -100 } });
      expect(applyOne(state, shift({ kind: 'close', shift: 1, counted: 13_000 }))).toMatchObject({ ok: false, reason: 'no_shift' });
      expect(restore(state).shifts.list(null, 9)).toEqual(state.shifts.list(null, 9));
      expect(state.shifts.list(2, 9).map((view) => view.closed?.z)).toEqual([2]);
    }
  });

  it('undo a sale for its own clerk, at the same kiosk, within a minute of the log', () => {
    const shop = openOffice();
    const undoAt = (ms: number, overrides: object = {}) => voidSale(`${shop.applied}.1`, { undo: true, at: ms, ...overrides });
    const tooLate = { ok: false, op: 'void', reason: 'too_late' };
    for (const [command, result] of [
      [() => undoAt(60_000), { ok: true }],
      [() => undoAt(120_001), tooLate],
      [() => undoAt(120_001, { clerk: 'bob' }), tooLate],
      [() => undoAt(120_001, { kiosk: 2 }), tooLate],
    ] as const) {
      sell(shop, '1 match', { clerk: 'ann', at: shop.now });
      expect(applyOne(shop, command())).toMatchObject(result);
    }
    expect(applyOne(shop, voidSale('4.1'))).toMatchObject({ ok: true });
  });

  it("are numbered in the order of closing, whatever the kiosks' clocks say, and while others are open", () => {
    const shop = openOffice();
    const midnight = Date.parse('2026-11-29T00:00:00-08:00');
    const shiftCommand = (kiosk: number, at: number, action: ShiftAction) => ({ ...shift(action, 'ann', kiosk), at });
    for (const kiosk of [1, 2, 3]) applyOne(shop, shiftCommand(kiosk, midnight - 60_000, { kind: 'open', float: kiosk }));
    const close = (kiosk: number, at: number) => applyOne(shop, shiftCommand(kiosk, at, { kind: 'close', shift: kiosk, counted: kiosk }));
    expect(close(2, midnight + 60_000)).toMatchObject({ closed: { z: 1 } });
    // Kiosk 3's clock is behind, and still shows the previous day.
    expect(close(3, midnight - 1)).toMatchObject({ closed: { z: 2 } });
    expect(close(3, midnight)).toMatchObject({ ok: false, reason: 'no_shift' });
    applyOne(shop, shiftCommand(2, midnight, { kind: 'open', float: 0 }));
    for (const state of [shop, restore(shop)]) {
      expect(state.shifts.list(null, 9).map(({ shift, closed }) => [shift, closed?.z ?? null])).toEqual([
        [4, null],
        [3, 2],
        [2, 1],
        [1, null],
      ]);
      expect(state.shifts.view(1)).toMatchObject({ expected: 1, closed: null });
    }
    expect(close(1, midnight)).toMatchObject({ closed: { z: 3, difference: 0 } });
  });

  it('keep their report once closed, and list later cancellations separately', () => {
    const shop = openOffice();
    const cancel = (target: string) => applyOne(shop, { op: 'cancel', target });
    applyOne(shop, shift({ kind: 'open', float: 1_000 }));
    applyOne(shop, shift({ kind: 'open', float: 0 }, 'bob', 2));
    applyOne(shop, { ...buy('before', '1 match'), shift: 1 });
    applyOne(shop, { ...buy('cash', '2 match'), shift: 1 });
    applyOne(shop, { ...buy('more', '1 gala'), shift: 1 });
    applyOne(shop, { ...buy('card', '1 match'), shift: 1, payment: { kind: 'card' } });
    applyOne(shop, { ...buy('none', '1 match'), shift: 2 });
    cancel('before');
    // Close the shift and cancel a sale in the same batch. The Z report must include only the commands that precede the closing.
    const origin = { kiosk: 1, clerk: 'ann', issued: 0, at: 0 };
    const close = { ...origin, op: 'shift', requestId: 'close', action: { kind: 'close', shift: 1, counted: 1_000 } } as const;
    shop.apply(shop.applied + 1, batch(close, { ...origin, op: 'cancel', requestId: 'cancel', target: 'cash' }));
    const zReport = shop.shifts.view(1);
    for (const target of ['card', 'more', 'more']) cancel(target);
    expect(applyOne(shop, voidSale('8.1', { shift: 2 }))).toMatchObject({ ok: true });
    applyOne(shop, shift({ kind: 'close', shift: 2, counted: 0 }, 'bob'));
    const sum = (sales: number, count: number, cents: number) => ({ sales, tickets: count, cents });
    for (const state of [shop, restore(shop), restore(restore(shop))]) {
      expect(state.shifts.view(1)).toEqual({
        ...zReport,
        closed: { ...zReport?.closed, cancelledSince: { cash: sum(2, 3, 3_600), card: sum(1, 1, 1_200), free: sum(0, 0, 0) } },
      });
      expect(state.shifts.view(1)).toMatchObject({
        expected: 4_600,
        totals: { sold: { cash: sum(2, 3, 3_600), card: sum(1, 1, 1_200) } },
        closed: { z: 1, counted: 1_000, difference: -3_600 },
      });
      expect(state.shifts.view(2)?.closed).toMatchObject({ z: 2, cancelledSince: null });
    }
  });
});

describe('the gate', () => {
  it('admits one person per ticket, and says where and when that was', () => {
    const shop = openOffice();
    sell(shop, '2 gala + 2 match', { secret: 0xffff_ffff });
    const scan = (id: string, overrides: object = {}) => admit('2.1', id, 2, { clerk: 'dora', at: 77, secret: 0xffff_ffff, ...overrides });
    expect(applyOne(restore(shop), scan('match', { secret: 7 }))).toMatchObject({ ok: false, reason: 'bad_code' });
    for (const id of ['match', 'gala']) expect(applyOne(shop, scan(id))).toMatchObject({ ok: true, inside: 1 });
    const firstAdmission = { kiosk: 1, clerk: 'dora', at: 77, slot: 3 };
    for (const state of [shop, restore(shop)])
      expect(applyOne(state, scan('match', { kiosk: 2 }))).toMatchObject({ reason: 'already_used', first: firstAdmission });
  });

  it.each<[string, GateScope, boolean]>([
    ['its event', 'match', true],
    ['another event', 'gala', false],
    ['its day', day('2026-11-28'), true],
    ['the night after it', day('2026-11-29'), true],
    ['the day before', day('2026-11-27'), false],
  ])('lets in tickets at a gate for %s: %j', (_, gate, isLetIn) => {
    const shop = openOffice();
    const starts = '2026-11-28T22:00:00-08:00';
    changeMatch(shop, { starts });
    sell(shop, '1 match');
    const scan = (at: string) => admit('3.1', 'match', 1, { at: Date.parse(at), gate });
    // Three weeks later the ticket is refused, and not used up.
    const lateScan = { ...scan('2026-12-19T22:00:00-08:00'), gate: day('2026-12-19') };
    const laterState = restore(shop);
    expect(applyOne(laterState, lateScan)).toMatchObject({ ok: false, reason: 'wrong_event', event: 'match' });
    expect(laterState.events()[0]!.inside).toBeUndefined();
    expect(applyOne(shop, scan('2026-11-29T00:30:00-08:00'))).toMatchObject(isLetIn ? { ok: true } : { reason: 'wrong_event' });
  });

  it('keeps the evening’s ticket valid while the noon game is on, online and offline', () => {
    const shop = openOffice();
    changeMatch(shop, { starts: '2026-11-28T19:00:00-08:00' });
    sell(shop, '1 match');
    applyOne(shop, { op: 'event', action: { kind: 'change', event: 'gala', starts: '2026-11-28T12:00:00-08:00' } });
    const scan = (time: string, gate: GateScope = day('2026-11-28')) => ({
      ...admit('3.1', 'match', 1),
      at: Date.parse(`2026-11-28T${time}:00-08:00`),
      clerk: 'dora',
      gate,
    });
    const offlineGate = new Ledger(() => shop, []);
    for (const decide of [
      (command: Scan) => offlineGate.checkScan(command),
      (command: Scan) => applyOne(restore(shop), { op: 'admit', ...command }),
    ]) {
      expect(decide(scan('12:00'))).toMatchObject({ reason: 'wrong_event', event: 'match' });
      expect(decide(scan('12:00', 'match'))).toMatchObject({ ok: true });
      expect(decide(scan('18:00'))).toMatchObject({ ok: true });
    }
    applyOne(shop, { op: 'event', action: { kind: 'cancel', event: 'gala' } });
    expect(applyOne(shop, scan('12:00'))).toMatchObject({ ok: true });
  });

  it('lets people leave and come back while the event allows it', () => {
    const shop = openOffice();
    sell(shop, '1 match');
    const scan = (action: string) => applyOne(shop, admit('2.1', 'match', 1, { action }));
    changeMatch(shop, { reentry: true });
    expect(['in', 'out', 'in', 'undo'].map(scan)).toMatchObject([1, 0, 1, 0].map((inside) => ({ ok: true, inside })));
    // After the undone re-entry, the customer is outside, with a used ticket.
    expect(applyOne(shop, voidSale('2.1'))).toMatchObject({ ok: false, reason: 'already_used' });
    expect(applyOne(restore(shop), admit('2.1', 'match', 1))).toMatchObject({ ok: true, inside: 1 });
    changeMatch(shop, { reentry: false });
    expect(scan('in')).toMatchObject({ ok: false, reason: 'already_used' });
  });

  it('says how many are inside', () => {
    const shop = openOffice();
    sell(shop, '2 match');
    expect([1, 2].map((number) => applyOne(shop, admit('2.1', 'match', number)))).toMatchObject([{ inside: 1 }, { inside: 2 }]);
    expect(restore(shop).events()).toMatchObject([{ inside: 2 }, { id: 'gala' }]);
  });

  it('checks IDs for the categories that are set to it', () => {
    const shop = openOffice();
    changeMatch(shop, { idChecks: ['child'] });
    sell(shop, '1 match + 1 match/child');
    const checks = (sale: string, id: string) => [1, 2].map((number) => applyOne(restore(shop), admit(sale, id, number)));
    expect(checks('3.1', 'match')).toMatchObject([{ check: null }, { check: 'Child' }]);
    changeMatch(shop, { idChecks: ['adult'] });
    expect(checks('3.1', 'match')).toMatchObject([{ check: 'Adult' }, { check: null }]);
    // The tickets of a removed category are still checked.
    changeMatch(shop, { categories: [{ id: 'child', name: 'Child', price: 500 }] });
    expect(checks('3.1', 'match')).toMatchObject([{ check: 'Adult' }, { check: null }]);

    applyOne(shop, change({ kind: 'create', event: event('cup', 5) }));
    sell(shop, '1 cup + 1 cup/child');
    expect(checks('7.1', 'cup')).toMatchObject([{ check: null }, { check: null }]);
  });
});

function day(date: string): DayRange {
  const from = Date.parse(`${date}T00:00:00-08:00`);
  return { from, to: from + 86_400_000 };
}

describe('a quota', () => {
  const setQuota = (quota: number | null) => change({ kind: 'change', event: 'match', quotas: [{ category: 'child', quota }] });

  it('limits the tickets of a category', () => {
    const shop = openOffice();
    applyOne(shop, setQuota(3));
    sell(shop, '2 match/child');
    expect(sell(shop, '1 match/child + 1 match + 1 match/child')).toMatchObject({
      ok: false,
      reason: 'not_enough',
      message: 'only 1 Child ticket left for Event match, but 2 requested; choose fewer',
    });
    sell(shop, '1 match/child + 1 match');
    for (const state of [shop, restore(shop)]) {
      expect(state.events()[0]!.categories).toMatchObject([{ id: 'adult' }, { id: 'child', quota: 3, left: 0 }]);
      expect(sell(state, '1 match/child')).toMatchObject({ ok: false, reason: 'sold_out', said: { code: 'category_sold_out' } });
      applyOne(state, voidSale('3.1', { tickets: [{ event: 'match', number: 1 }] }));
      expect(sell(state, '1 match/child')).toMatchObject({ ok: true, items: [{ tickets: [1] }] });
      expect(sell(state, '1 match/child')).toMatchObject({ ok: false });
      applyOne(state, setQuota(null));
      expect(sell(state, '1 match/child')).toMatchObject({ ok: true });
    }
  });
});

describe('a cancelled event', () => {
  it('sells nothing, lets nobody in, and is never opened again', () => {
    const shop = openOffice();
    sell(shop, '1 gala + 1 match');
    expect(applyOne(shop, change({ kind: 'cancel', event: 'gala' }))).toMatchObject({ ok: true });
    for (const state of [shop, restore(shop)]) {
      expect(state.events()[1]).toMatchObject({ open: false, cancelled: true });
      expect(state.sale('2.1')!.items.map(({ cancelled }) => cancelled)).toEqual([true, undefined]);
      expect(sell(state, '1 gala')).toMatchObject({ ok: false, reason: 'closed', said: { code: 'event_cancelled' } });
      expect(applyOne(state, change({ kind: 'open', event: 'gala' }))).toMatchObject({ ok: false, reason: 'not_allowed' });
      expect(applyOne(state, admit('2.1', 'gala', 1))).toMatchObject({ ok: false, reason: 'cancelled' });
      expect(applyOne(state, admit('2.1', 'match', 1))).toMatchObject({ ok: true });
    }
  });
});

describe('refunds', () => {
  it('can be of single tickets; the rest of the sale stays good', () => {
    const shop = openOffice();
    applyOne(shop, shift({ kind: 'open', float: 0 }));
    sell(shop, '2 gala + 1 gala/child', { shift: 1 });
    const galaTickets = (numbers: number[]) => numbers.map((number) => ({ event: 'gala', number }));
    const refund = (...numbers: number[]) => voidSale('3.1', { shift: 1, tickets: galaTickets(numbers) });
    expect(applyOne(shop, refund(2))).toMatchObject({ ok: true, total: 1_200, items: [{ category: 'adult', tickets: [2] }], used: [] });
    expect(applyOne(shop, refund(2))).toMatchObject({ ok: false, reason: 'already_void', said: { code: 'ticket_refunded' } });
    expect(applyOne(shop, refund(3, 4))).toMatchObject({ ok: false, reason: 'unknown_sale' });
    const print = (...numbers: number[]) => ({ op: 'print', sale: '3.1', tickets: galaTickets(numbers) }) as const;
    for (const state of [shop, restore(shop)]) {
      expect(state.events()[1]).toMatchObject({ sold: 2, remaining: 1 });
      expect(state.sale('3.1')).toMatchObject({
        status: 'live',
        total: 2_900,
        reversals: [{ total: 1_200, items: [{ tickets: [2] }] }],
        items: [{ states: ['good', 'void'] }, { states: ['good'] }],
      });
      expect(state.shifts.view(1)).toMatchObject({ expected: 1_700, totals: { back: { cash: { sales: 1, tickets: 1, cents: 1_200 } } } });
      expect(applyOne(state, admit('3.1', 'gala', 2))).toMatchObject({ ok: false, reason: 'already_void' });
      expect(applyOne(state, print(1, 2))).toMatchObject({ ok: false, reason: 'already_void' });
      expect(applyOne(state, print(1, 3))).toMatchObject({ ok: true, copies: [0, 0] });
      // Number 2 is sold again. The old ticket stays void.
      expect(sell(state, '1 gala')).toMatchObject({ ok: true, items: [{ tickets: [2] }] });
      expect(applyOne(state, admit('3.1', 'gala', 2))).toMatchObject({ ok: false, reason: 'already_void' });
      expect(applyOne(state, admit('3.1', 'gala', 1))).toMatchObject({ ok: true });
      expect(applyOne(state, refund(3))).toMatchObject({ ok: true, total: 500 });
      const managerRefund = voidSale('3.1', { shift: 1, manager: true });
      expect(applyOne(state, managerRefund)).toMatchObject({ ok: true, total: 1_200, used: [{ tickets: [1] }] });
      expect(state.sale('3.1')).toMatchObject({ status: 'void' });
      expect(state.shifts.view(1)).toMatchObject({ expected: 0, totals: { back: { cash: { sales: 3, tickets: 3, cents: 2_900 } } } });
    }
  });
});
