import { beforeEach, describe, expect, it } from 'vitest';
import type { EventAction } from '../../../../shared/commands/events/event.format';
import { applyOne, bootstrapSite, buy, event, recovery, setTime } from '../fixtures';
import { ShopState } from '../shopState';

const MATCH = { ...event('match', 100), starts: '2026-12-18T19:00:00-08:00' };
const NEXT_EVENT = { ...event('next', 100), starts: '2026-12-30T19:00:00-08:00' };
const toTime = (time: string) => Date.parse(`2026-12-${time}-08:00`);
const DURING_MATCH = toTime('18T21:59:59');
const MATCH_END = toTime('18T22:00:00');

let shop: ShopState;
beforeEach(() => {
  shop = bootstrapSite(NEXT_EVENT, MATCH, event('parking', 100));
});

const change = (at: number, action: EventAction) => applyOne(shop, { op: 'event', at, action });
const sell = (at: number, items: string, fields = {}) => applyOne(shop, { ...buy(`r${shop.applied + 1}`, items, { at }), ...fields });
const canSell = (at: number, id = 'match') => sell(at, `1 ${id}`).ok;

describe('sales end by themselves', () => {
  it('when the event is over', () => {
    expect(canSell(DURING_MATCH)).toBe(true);
    expect(sell(MATCH_END, '1 match')).toMatchObject({ ok: false, reason: 'closed' });
    expect(shop.events()[1]).toMatchObject({ open: false, ended: true, sold: 1 });
    expect(canSell(MATCH_END, 'parking')).toBe(true);
  });

  it('without a sale, by an entry that only tells the time', () => {
    expect(shop.deadline).toBe(MATCH_END);
    setTime(shop, MATCH_END);
    expect(shop.events()[1]).toMatchObject({ open: false, ended: true });
    expect(shop.deadline).toBe(toTime('30T22:00:00'));
    const copy = new ShopState(shop.snapshot());
    expect([copy.hash, copy.now, copy.deadline, copy.events()]).toEqual([shop.hash, MATCH_END, shop.deadline, shop.events()]);
  });

  it('not again after a manager has reopened them', () => {
    setTime(shop, MATCH_END);
    expect(change(MATCH_END + 1, { kind: 'open', event: 'match' })).toMatchObject({ ok: true });
    expect(canSell(toTime('19T12:00:00'))).toBe(true);
    change(toTime('19T12:00:00'), { kind: 'change', event: 'match', ends: '2026-12-18T23:00:00-08:00' });
    expect(canSell(toTime('19T12:00:00'))).toBe(true);
    change(toTime('19T12:00:00'), { kind: 'close', event: 'match' });
    expect(canSell(toTime('19T12:00:00'))).toBe(false);
  });

  it('in their own last minute, and again when the event is over if they were reopened before that', () => {
    change(DURING_MATCH - 1, { kind: 'change', event: 'match', salesEnd: '2026-12-18T19:15:00-08:00' });
    expect(canSell(DURING_MATCH)).toBe(false);
    change(DURING_MATCH, { kind: 'open', event: 'match' });
    expect(canSell(DURING_MATCH)).toBe(true);
    expect(canSell(MATCH_END)).toBe(false);
  });

  it('never before the event starts', () => {
    change(DURING_MATCH, { kind: 'change', event: 'match', ends: '2026-12-18T22:00:00-08:00' });
    const postponement = { kind: 'change', event: 'match', starts: '2026-12-20T19:00:00-08:00' } as const;
    expect(change(MATCH_END, { ...postponement, ends: '2026-12-18T22:00:00-08:00' })).toMatchObject({ ok: false, reason: 'not_allowed' });
    expect(change(MATCH_END, { ...postponement, ends: '2026-12-20T22:00:00-08:00' })).toMatchObject({ ok: true });
    expect(canSell(MATCH_END)).toBe(true);
  });

  it('later if the event is moved', () => {
    setTime(shop, MATCH_END);
    change(MATCH_END, { kind: 'change', event: 'match', starts: '2026-12-20T19:00:00-08:00' });
    expect(canSell(MATCH_END)).toBe(true);
    expect(canSell(toTime('20T22:00:00'))).toBe(false);
  });
});

describe('held tickets', () => {
  const UNTIL = '2026-12-18T18:30:00-08:00';
  const sellHeld = (time: string, items: string) => sell(toTime(`18T${time}:00`), items, { hold: '2.1' });
  beforeEach(() => {
    shop = bootstrapSite({ ...MATCH, capacity: 10 });
    applyOne(shop, {
      op: 'hold',
      at: toTime('18T17:00:00'),
      action: { kind: 'make', event: 'match', n: 4, for: 'Smith', until: UNTIL },
    });
  });

  it('return to the pool by themselves, except those that were sold', () => {
    expect(sellHeld('18:29', '1 match')).toMatchObject({ ok: true });
    expect(shop.events()[0]).toMatchObject({ sold: 1, remaining: 6, holds: [{ id: '2.1', n: 3, for: 'Smith', until: UNTIL }] });
    expect(shop.deadline).toBe(Date.parse(UNTIL));
    setTime(shop, Date.parse(UNTIL));
    expect(shop.events()[0]).toMatchObject({ sold: 1, remaining: 9 });
    expect(shop.deadline).toBe(MATCH_END);
    expect(sellHeld('18:31', '1 match')).toMatchObject({ reason: 'unknown_hold' });
  });

  it('are the first to be missing after a recovery', () => {
    shop.apply(3, { ...recovery([{ event: 'match', n: 7 }]), at: toTime('18T17:01:00') });
    expect(shop.events()[0]).toMatchObject({ remaining: 0 });
    expect(sellHeld('17:02', '4 match')).toMatchObject({ reason: 'not_enough', remaining: 3 });
    expect(sellHeld('17:02', '3 match')).toMatchObject({ ok: true, remaining: 0 });
  });
});

describe('after a clock was a year ahead', () => {
  const [NOW, WRONG] = [toTime('18T17:00:00'), toTime('18T17:00:00') + 365 * 86_400_000];
  const hold = (n: number, name: string) =>
    applyOne(shop, {
      op: 'hold',
      at: NOW,
      action: { kind: 'make', event: 'parking', n, for: name, until: '2026-12-18T18:30:00-08:00' },
    });

  it('sales resume, also of an event created meanwhile, but not if a manager closed or cancelled the event', () => {
    change(NOW, { kind: 'close', event: 'parking' });
    change(WRONG, { kind: 'create', event: { ...NEXT_EVENT, id: 'new' } });
    change(WRONG, { kind: 'cancel', event: 'next' });
    expect(shop.events().map(({ open }) => open)).toEqual([false, false, false, false]);
    setTime(shop, NOW);
    expect(['next', 'match', 'parking', 'new'].map((id) => canSell(NOW, id))).toEqual([false, true, false, true]);
    expect(shop.deadline).toBe(MATCH_END);
  });

  it('an event that a manager reopened meanwhile still ends on time', () => {
    change(WRONG, { kind: 'open', event: 'match' });
    setTime(shop, NOW);
    expect([shop.deadline, canSell(DURING_MATCH), canSell(MATCH_END)]).toEqual([MATCH_END, true, false]);
  });

  it('such an event also ends if the time is corrected only after its end', () => {
    change(WRONG, { kind: 'open', event: 'match' });
    setTime(shop, MATCH_END + 1);
    expect(canSell(MATCH_END + 1)).toBe(false);
  });

  it('a hold returns if its tickets are free, and is otherwise listed until it is released or would have expired', () => {
    for (const [n, name] of [
      [50, 'Smith'],
      [30, 'Jones'],
      [10, 'Brown'],
      [10, 'Miller'],
    ] as const)
      hold(n, name);
    expect(sell(WRONG, '35 parking')).toMatchObject({ ok: true });
    setTime(shop, NOW);
    const holds = [{ for: 'Smith' }, { for: 'Brown' }];
    expect(shop.events()[2]).toMatchObject({ remaining: 5, holds, lostHolds: [{ for: 'Jones' }, { for: 'Miller' }] });
    expect(sell(NOW, '1 parking', { hold: '3.1' })).toMatchObject({ reason: 'unknown_hold' });
    expect(applyOne(shop, { op: 'hold', at: NOW, action: { kind: 'release', hold: '3.1' } })).toMatchObject({ ok: true, remaining: 5 });
    expect(shop.events()[2]).toMatchObject({ holds, lostHolds: [{ for: 'Miller' }] });
    setTime(shop, shop.deadline!);
    expect(shop.events()[2]).not.toHaveProperty('lostHolds');
  });

  it("a sale from that time can't be undone without a manager", () => {
    sell(WRONG, '1 parking');
    setTime(shop, NOW);
    expect(applyOne(shop, { op: 'void', at: NOW, clerk: 'operator', sale: '2.1', undo: true })).toMatchObject({ reason: 'too_late' });
  });
});

it("the log's time goes back only if a leader sets it back, and a sale gets that time instead of its kiosk's", () => {
  setTime(shop, DURING_MATCH);
  sell(DURING_MATCH - 60_000, '1 match');
  expect(shop.sale('3.1')?.at).toBe(DURING_MATCH);
});

it('sells the next event by default, even if it is sold out', () => {
  const resolveDefault = (now: number) => shop.resolveItems([{ n: 1 }], now);
  expect(resolveDefault(DURING_MATCH)).toMatchObject({ items: [{ event: 'match' }] });
  expect(resolveDefault(MATCH_END)).toMatchObject({ items: [{ event: 'next' }] });
  sell(DURING_MATCH, '100 match');
  expect(resolveDefault(DURING_MATCH)).toMatchObject({ items: [{ event: 'match' }] });
});

it('sells the latest event by default if all are past', () => {
  const pastEvents = bootstrapSite(MATCH, NEXT_EVENT);
  expect(pastEvents.resolveItems([{ n: 1 }], toTime('31T12:00:00'))).toMatchObject({ items: [{ event: 'next' }] });
});
