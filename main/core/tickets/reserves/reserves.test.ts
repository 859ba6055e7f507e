import { describe, expect, it } from 'vitest';
import type { LedgerRecord } from '../../formats/ledger';
import { buy, event, PIN, recovery } from '../fixtures';
import { EXPIRY_SLOTS } from '../shopState';
import { RESERVE_ID, TestBoxOffice } from '../testing/office';

describe('a reserve', () => {
  it('counts as left, and is sold by nobody else', () => {
    const office = new TestBoxOffice();
    expect(office.execute(buy('a', '1 match'))).toMatchObject({ items: [{ tickets: [11] }], remaining: 99 });
  });

  it('is recalled for a lower capacity, which limits how many are sold, whatever their numbers', () => {
    const office = new TestBoxOffice();
    const shrink = (capacity: number, without: string[] = []) =>
      office.execute({ op: 'event', action: { kind: 'change', event: 'match', capacity }, without });
    office.execute(buy('a', '2 match'));
    expect(shrink(5)).toMatchObject({ reason: 'lent' });
    expect(shrink(5, [RESERVE_ID])).toMatchObject({ said: { code: 'below_lent', values: [12, expect.anything()] } });
    office.settle();
    expect(shrink(1)).toMatchObject({ said: { code: 'below_sold' } });
    expect(shrink(5)).toMatchObject({ ok: true });
    expect(office.execute(buy('b', '3 match'))).toMatchObject({ items: [{ tickets: [1, 2, 3] }], remaining: 0 });
    office.changeEvent({ capacity: 14 });
    expect(office.execute(buy('c', '9 match'))).toMatchObject({ items: [{ tickets: [4, 5, 6, 7, 8, 9, 10, 13, 14] }], remaining: 0 });
  });

  it('is lent once, and only after the one before it', () => {
    const office = new TestBoxOffice();
    expect(office.lend(null)).toMatchObject({ reserve: null });
    office.settle();
    expect(office.lend(null)).toMatchObject({ reserve: null });
    expect(office.lend(RESERVE_ID)).toMatchObject({ reserve: '7.1' });
    expect(office.settle()).toMatchObject({ freed: [] });
  });

  it('is recalled by a buy or a hold, but not by one that fails anyway', () => {
    const office = new TestBoxOffice();
    expect(office.execute({ ...buy('poor', '95 match'), payment: { kind: 'free' } })).toMatchObject({ reason: 'not_paid' });
    const action = { kind: 'make', event: 'match', n: 95, for: 'Smith', until: '2030-01-01T00:00:00Z' };
    expect(office.execute({ op: 'hold', action })).toMatchObject({ reason: 'lent', reserves: [RESERVE_ID] });
    expect(office.execute(buy('a', '95 match'))).toMatchObject({ reason: 'lent' });
    office.settle();
    expect(office.lend(RESERVE_ID)).toMatchObject({ reserve: null });
    expect(office.execute(buy('a', '95 match'))).toMatchObject({ ok: true });
    office.changeEvent({ capacity: 300 });
    expect(office.lend(RESERVE_ID)).toMatchObject({ lent: [{ event: 'match' }] });
  });

  it('is lent again ten seconds after a recall', () => {
    const office = new TestBoxOffice();
    office.execute(buy('a', '95 match'));
    office.settle();
    expect(office.shop.deadline).toBe(10_000);
    office.execute(buy('b', '1 match', { at: 10_000 }));
    expect(office.lend(RESERVE_ID)).toMatchObject({ lent: [{ event: 'match' }] });
  });

  it('does not sell what needs the log, or is not on sale', () => {
    const office = new TestBoxOffice();
    office.changeEvent({ quotas: [{ category: 'child', quota: 5 }] });
    expect(office.planSale('a', '1 match/child')).toMatchObject({ said: { code: 'needs_network' } });
    expect(office.planSale('a', '1 match', { hold: '1.1' })).toMatchObject({ said: { code: 'needs_network' } });
    expect(office.planSale('a', '6 match + 5 match')).toMatchObject({ reason: 'not_enough', remaining: 10 });
    expect(office.planSale('a', '1 match', { expects: 1 })).toMatchObject({ reason: 'price_changed' });
    office.execute({ op: 'event', action: { kind: 'create', event: event('cup', 2) } });
    expect(office.planSale('a', '1 cup')).toMatchObject({ said: { code: 'no_reserve_here' } });
    office.changeEvent({ salesEnd: '1970-01-01T00:00:05Z' });
    expect(office.planSale('a', '1 match')).toMatchObject({ reason: 'closed' });
  });
});

describe('a reported sale', () => {
  it('keeps its name, time, clerk and price, whatever has happened since', () => {
    const office = new TestBoxOffice();
    office.execute({ op: 'shift', action: { kind: 'open', float: 0 }, clerk: 'ann' });
    const offlineSale = office.sellOffline('a', '1 match + 2 match/child', { clerk: 'ann', shift: 1 });
    office.changeEvent({ prices: [{ category: 'adult', price: 9_900 }] });
    office.execute(buy('b', '1 match'));
    office.execute({ op: 'shift', action: { kind: 'close', shift: 1, counted: 2_200 } });
    office.execute({ op: 'event', action: { kind: 'cancel', event: 'match' } });
    while (office.shop.applied <= EXPIRY_SLOTS) office.shop.apply(office.shop.applied + 1, { kind: 'no-op' });
    expect(office.settle([offlineSale])).toMatchObject({
      notes: [{ kind: 'event_cancelled' }, { kind: 'price_changed' }, { kind: 'shift_closed' }],
      freed: [{ tickets: [4, 5, 6, 7, 8, 9, 10] }],
    });
    expect(office.settle([offlineSale])).toMatchObject({ sales: [], freed: [] });
    const items = [{ printed: [0], confirmed: [false] }, { printed: [0, 0] }];
    expect(office.shop.sale('3.1001')).toMatchObject({ at: 5_000, clerk: 'ann', shift: 1, total: 2_200, receipts: 0, items });
    expect(office.shop.sale('6.1')).toMatchObject({ requestId: 'b' });
    expect(office.shop.sale(`${office.shop.applied - 1}.1`)).toBeNull();
    expect(office.shop.shifts.view(1)).toMatchObject({ expected: 0, closed: { reportedSince: { cash: { cents: 2_200 } } } });
  });

  it('gets a note if its event was closed, a quota was set or its clerk was disabled', () => {
    const office = new TestBoxOffice();
    for (const target of ['ann', 'ben'])
      office.execute({ op: 'clerk', action: { kind: 'add', target, name: target, permissions: ['clerks'], pin: PIN } });
    office.sellOffline('a', '2 match', { clerk: 'ann' });
    office.sellOffline('b', '1 match', { clerk: 'ben' });
    office.changeEvent({ quotas: [{ category: 'adult', quota: 2 }] });
    office.execute({ op: 'event', action: { kind: 'close', event: 'match' } });
    office.execute({ op: 'clerk', action: { kind: 'change', target: 'ann', active: false } });
    const notes = ['event_closed', 'clerk_disabled', 'event_closed', 'quota_exceeded'].map((kind) => ({ kind }));
    expect(office.settle()).toMatchObject({ notes });
  });

  it.each([
    ['sold elsewhere', [buy('a', '1 match', { kiosk: 2 })], 'repeated', 2],
    ['cancelled elsewhere', [{ op: 'cancel', target: 'a' }], 'request_cancelled', 1],
    ['chosen after it was given up', [buy('a', '1 match')], 'replaced', 1],
    [
      'chosen, and printed elsewhere',
      [buy('a', '1 match'), { op: 'print', sale: '4.1', tickets: [{ event: 'match', number: 11 }] }],
      'repeated',
      2,
    ],
  ])('is valid although its request was %s', (_, interveningCommands, kind, soldCount) => {
    const office = new TestBoxOffice();
    const offlineSale = office.sellOffline('a', '1 match');
    for (const command of interveningCommands) office.execute(command);
    expect(office.settle([{ ...offlineSale, gaveUp: true }])).toMatchObject({ notes: [{ kind }] });
    expect(office.matchEvent.sold).toBe(soldCount);
    expect(office.admit('3.1001', 1)).toMatchObject({ ok: true });
  });

  it('cancels no sale that its kiosk did not give up', () => {
    const office = new TestBoxOffice();
    office.sellOffline('a', '1 match');
    office.execute(buy('a', '1 match'));
    expect(office.settle()).toMatchObject({ notes: [{ kind: 'repeated' }] });
  });

  it('has let one person in before it was reported, and lets in no other', () => {
    const office = new TestBoxOffice();
    office.sellOffline('a', '2 match');
    expect(office.admit('3.1001', 2)).toMatchObject({ ok: true, unreported: true, inside: 1 });
    expect(office.admit('3.1002', 2)).toMatchObject({ reason: 'already_used' });
    expect(office.admit('3.1001', 11)).toMatchObject({ reason: 'unknown_sale' });
    expect(office.admit('3.2001', 1)).toMatchObject({ reason: 'unknown_sale' });
    office.settle();
    expect(office.admit('3.1001', 2)).toMatchObject({ reason: 'already_used' });
    expect(office.admit('3.1002', 3)).toMatchObject({ reason: 'unknown_sale' });
  });

  it('that is missing from its report keeps its number out of sale if a gate has admitted it', () => {
    const office = new TestBoxOffice();
    office.admit('3.1001', 2);
    expect(office.settle([])).toMatchObject({ freed: [{ tickets: [1, 3, 4, 5, 6, 7, 8, 9, 10] }] });
    expect(office.execute(buy('a', '2 match'))).toMatchObject({ items: [{ tickets: [1, 3] }] });
  });

  it('gets another name and an alarm if a restored disk has sold it again', () => {
    const office = new TestBoxOffice();
    const duplicate = { ...office.sellOffline('a', '1 match'), requestId: 'b', secret: 8 };
    office.settle();
    expect(office.settle([duplicate])).toMatchObject({ notes: [{ kind: 'sold_twice', other: '3.1001' }] });
    expect(office.settle([duplicate])).toMatchObject({ sales: [] });
    expect(office.admit('3.1001', 1, 8)).toMatchObject({ ok: true });
    expect(office.admit('3.1001', 1)).toMatchObject({ reason: 'already_used' });
  });
});

describe('a lost reserve', () => {
  it('is freed above the last number that the operator or a gate has seen', () => {
    const office = new TestBoxOffice();
    office.admit('3.1004', 7);
    expect(office.execute({ op: 'write-off', reserve: RESERVE_ID, soldUpTo: [] })).toMatchObject({ said: { code: 'write_off_asks' } });
    expect(office.writeOff(300)).toMatchObject({ freed: [] });
    expect(office.writeOff(3)).toMatchObject({ freed: [{ tickets: [8, 9, 10] }] });
    expect(office.writeOff(8)).toMatchObject({ said: { code: 'write_off_only_frees', values: ['match', 8] } });
    expect(office.matchEvent).toMatchObject({ sold: 0, heldBack: 7, remaining: 93 });
    expect(office.admit('3.1001', 1)).toMatchObject({ ok: true });
    expect(office.admit('3.1005', 8)).toMatchObject({ ok: false });
    office.execute({ op: 'write-off', reserve: RESERVE_ID, soldUpTo: 'stolen' });
    expect(office.admit('3.1002', 2)).toMatchObject({ said: { code: 'ticket_of_thief' } });
  });

  it('is still settled after a wrong write-off, and a number that was sold twice is not sold a third time', () => {
    const office = new TestBoxOffice();
    office.sellOffline('a', '3 match');
    office.writeOff(1);
    office.execute(buy('b', '1 match'));
    expect(office.settle()).toMatchObject({ notes: [{ kind: 'sold_twice', sale: '3.1001', other: '5.1', number: 2 }] });
    office.execute({ op: 'void', sale: '5.1' });
    expect(office.matchEvent).toMatchObject({ sold: 3, remaining: 97 });
    office.execute({ op: 'void', sale: '3.1001' });
    expect(office.matchEvent).toMatchObject({ sold: 0, remaining: 100 });
  });

  it('does not take the admission of a ticket that got its number later', () => {
    const office = new TestBoxOffice();
    const offlineSale = office.sellOffline('a', '1 match');
    office.settle([]);
    office.lend(RESERVE_ID);
    expect(office.admit('5.1001', 1)).toMatchObject({ ok: true });
    office.settle([offlineSale]);
    office.execute({ op: 'import', sale: { ...offlineSale, sale: '5.1001', requestId: 'b' } });
    expect(['3.1001', '5.1001'].map((id) => office.shop.sale(id)!.items[0]!.states)).toEqual([['good'], ['used']]);
  });

  it('stays lent after an import, whose tickets count as printed', () => {
    const office = new TestBoxOffice();
    office.execute({ op: 'import', sale: office.sellOffline('a', '3 match') });
    expect(office.matchEvent).toMatchObject({ sold: 3, lent: 7 });
    expect(office.execute({ op: 'cancel', target: 'a' })).toMatchObject({ reason: 'printed' });
  });

  it('stays lent after a recovery, and frees no number that the lost log may have sold', () => {
    const office = new TestBoxOffice();
    office.apply(recovery([{ event: 'match', n: 5 }]));
    expect(office.matchEvent).toMatchObject({ lent: 10, heldBack: 25 });
    office.sellOffline('a', '3 match');
    expect(office.settle()).toMatchObject({ freed: [] });
    expect(office.matchEvent).toMatchObject({ sold: 3, heldBack: 32, remaining: 65 });
  });

  it('is frozen after a recovery that has lost it, even if it was borrowed on top of another', () => {
    const [lostOffice, recoveredOffice] = [new TestBoxOffice(), new TestBoxOffice()];
    lostOffice.sellOffline('a', '1 match');
    lostOffice.execute({
      op: 'lend',
      incarnation: 'incarnation1',
      after: RESERVE_ID,
      wanted: [{ event: 'match', n: 10 }],
    });
    lostOffice.settle();
    recoveredOffice.apply(recovery([{ event: 'match', n: 0 }]));
    const highest = lostOffice.shop.reserves.open[0]!.items[0]!.tickets.at(-1)!;
    expect(recoveredOffice.shop.inventory.get('match')!.takeIfFree(highest)).toBe(false);
  });
});

describe('a report', () => {
  const print = { op: 'print' as const, sale: '3.1001', tickets: [{ event: 'match', number: 1 }] };

  it('does not stop the state machine if it names itself as its request', () => {
    expect(new TestBoxOffice().execute({ ...print, requestId: 'same', offline: 'same' })).toMatchObject({ reason: 'unknown_sale' });
  });

  it('of a refused scan raises an alarm, which is deleted after a day unless it is among the newest 200', () => {
    const office = new TestBoxOffice();
    for (let number = 1; number <= 203; number += 1)
      office.execute({ op: 'admit', action: 'in', sale: '1.1', event: 'match', number, gate: 'match', offline: `scan${number}` });
    const countAlarmsAt = (at: number) => {
      office.apply({ kind: 'batch', at, commands: [] });
      return office.shop.reserves.alarms.length;
    };
    expect([86_399_999, 86_400_000].map(countAlarmsAt)).toEqual([203, 200]);
  });

  it('of a claim waits for its sale, also if the log has lost the event', () => {
    const office = new TestBoxOffice();
    const { ledger } = office;
    office.sellOffline('a', '1 match');
    ledger.add(ledger.planCommand({ ...print, requestId: 'p', kiosk: 1, clerk: 'ann', issued: 0, at: 0 }, 0, []) as LedgerRecord);
    ledger.skipReporting(print.sale);
    expect(ledger.listReportableCommands(1)).toEqual([]);
  });
});
