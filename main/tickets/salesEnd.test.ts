import { beforeEach, describe, expect, it } from 'vitest';
import type { Command } from '../../shared/commands';
import type { EventAction } from '../../shared/commands/event';
import { bootstrapSite, buy, event } from './fixtures';
import { Tickets } from './tickets';

const MATCH = { ...event('match', 100), starts: '2026-12-18T19:00:00-08:00' };
const NEXT_EVENT = { ...event('next', 100), starts: '2026-12-30T19:00:00-08:00' };
const toTime = (time: string) => Date.parse(`2026-12-${time}-08:00`);
const DURING_MATCH = toTime('18T21:59:59');
const MATCH_END = toTime('18T22:00:00');

let tickets: Tickets;
beforeEach(() => {
  tickets = bootstrapSite(NEXT_EVENT, MATCH, event('parking', 100));
});

/** Applies the commands as one batch with the log time `now`. The commands' own timestamps are 0. */
function applyAt(now: number, ...commands: Command[]) {
  return tickets.apply(tickets.applied + 1, { kind: 'batch', at: now, commands });
}

function change(now: number, action: EventAction) {
  const requestId = `change-${tickets.applied}`;
  return applyAt(now, { op: 'event', requestId, kiosk: 1, clerk: 'operator', issued: 0, at: 0, action })[0]!;
}

function canSell(now: number, id = 'match'): boolean {
  return applyAt(now, buy(`buy-${tickets.applied}`, `1 ${id}`))[0]!.ok;
}

describe('sales end by themselves', () => {
  it('when the event is over', () => {
    expect(canSell(DURING_MATCH)).toBe(true);
    expect(applyAt(MATCH_END, buy('late', '1 match'))).toMatchObject([{ ok: false, reason: 'closed' }]);
    expect(tickets.events()[1]).toMatchObject({ open: false, ended: true, sold: 1 });
    expect(canSell(MATCH_END, 'parking')).toBe(true);
  });

  it('without a sale, by an entry that only tells the time', () => {
    expect(tickets.deadline).toBe(MATCH_END);
    applyAt(MATCH_END);
    expect(tickets.events()[1]).toMatchObject({ open: false, ended: true });
    expect(tickets.deadline).toBe(toTime('30T22:00:00'));
    const copy = new Tickets(tickets.snapshot());
    expect([copy.hash, copy.now, copy.deadline, copy.events()]).toEqual([tickets.hash, MATCH_END, tickets.deadline, tickets.events()]);
  });

  it('not again after a manager has reopened them', () => {
    applyAt(MATCH_END);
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
    expect(change(MATCH_END, postponement)).toMatchObject({ ok: false, reason: 'not_allowed' });
    expect(change(MATCH_END, { ...postponement, ends: '2026-12-20T22:00:00-08:00' })).toMatchObject({ ok: true });
    expect(canSell(MATCH_END)).toBe(true);
  });

  it('later if the event is postponed', () => {
    applyAt(MATCH_END);
    change(MATCH_END, { kind: 'change', event: 'match', starts: '2026-12-20T19:00:00-08:00' });
    expect(canSell(MATCH_END)).toBe(true);
    expect(canSell(toTime('20T22:00:00'))).toBe(false);
  });
});

describe("the log's time", () => {
  it('never goes back, and counts for every table', () => {
    applyAt(DURING_MATCH, buy('first', '1 match'));
    applyAt(DURING_MATCH - 60_000, buy('second', '1 match'));
    expect(tickets.findSaleByRequest('second')?.at).toBe(DURING_MATCH);
  });
});

it('sells the next event with tickets left by default', () => {
  const resolveDefault = (now: number) => tickets.resolveItems([{ n: 1 }], now);
  expect(resolveDefault(DURING_MATCH)).toMatchObject({ items: [{ event: 'match' }] });
  expect(resolveDefault(MATCH_END)).toMatchObject({ items: [{ event: 'next' }] });
  applyAt(DURING_MATCH, buy('all', '100 match'));
  expect(resolveDefault(DURING_MATCH)).toMatchObject({ items: [{ event: 'next' }] });
});
