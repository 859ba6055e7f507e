import { beforeEach, describe, expect, it } from 'vitest';
import type { Command } from '../../shared/commands';
import type { HoldAction } from '../../shared/commands/hold';
import { bootstrap, buy, event } from './fixtures';
import { Tickets } from './tickets';

const on = (time: string) => Date.parse(`2026-12-18T${time}:00-08:00`);
const MATCH = { ...event('match', 10), starts: '2026-12-18T19:00:00-08:00' };
const UNTIL = '2026-12-18T18:30:00-08:00';

let tickets: Tickets;
let hold: string;
beforeEach(() => {
  tickets = new Tickets();
  tickets.apply(1, bootstrap(MATCH, event('other', 10)));
  const made = ask(on('17:00'), { kind: 'make', event: 'match', n: 4, for: 'Smith', until: UNTIL });
  expect(made).toMatchObject({ ok: true, op: 'hold', hold: '2.1', n: 4, remaining: 6 });
  hold = '2.1';
});

function at(now: number, command: Command) {
  return tickets.apply(tickets.applied + 1, { kind: 'batch', at: now, commands: [command] })[0]!;
}

function ask(now: number, action: HoldAction) {
  return at(now, { op: 'hold', requestId: `hold-${tickets.applied}`, kiosk: 1, clerk: 'ann', issued: 0, at: 0, action });
}

function buys(now: number, items: string, from?: string) {
  const command = buy(`buy-${tickets.applied}`, items);
  return at(now, from === undefined ? command : { ...command, hold: from });
}

describe('held tickets', () => {
  it('are sold to nobody else', () => {
    expect(buys(on('17:01'), '7 match')).toMatchObject({ reason: 'not_enough', remaining: 6 });
    expect(buys(on('17:01'), '6 match')).toMatchObject({ ok: true, remaining: 0 });
    expect(buys(on('17:01'), '1 match')).toMatchObject({ reason: 'sold_out' });
    expect(buys(on('17:02'), '4 match', hold)).toMatchObject({ ok: true, remaining: 0 });
    expect(tickets.events()[0]).toMatchObject({ sold: 10, remaining: 0 });
    expect(tickets.events()[0]!.holds).toBeUndefined();
  });

  it('return to the pool by themselves, except those that were sold', () => {
    expect(buys(on('18:29'), '1 match', hold)).toMatchObject({ ok: true });
    expect(tickets.events()[0]).toMatchObject({ sold: 1, remaining: 6, holds: [{ id: hold, n: 3, for: 'Smith', until: UNTIL }] });
    expect(tickets.deadline).toBe(Date.parse(UNTIL));
    tickets.apply(tickets.applied + 1, { kind: 'batch', at: Date.parse(UNTIL), commands: [] });
    expect(tickets.events()[0]).toMatchObject({ sold: 1, remaining: 9 });
    expect(tickets.deadline).toBe(on('22:00'));
    expect(buys(on('18:31'), '1 match', hold)).toMatchObject({ reason: 'unknown_hold' });
  });

  it('can be fewer than are bought', () => {
    expect(buys(on('17:01'), '3 match + 2 match/child', hold)).toMatchObject({ ok: true, remaining: 5 });
    expect(buys(on('17:01'), '1 match', hold)).toMatchObject({ reason: 'unknown_hold' });
  });

  it('are for their event only', () => {
    expect(buys(on('17:01'), '1 other', hold)).toMatchObject({ reason: 'unknown_hold' });
    expect(tickets.events()[0]!.holds).toHaveLength(1);
  });

  it('are freed by a clerk, or if the event is cancelled', () => {
    expect(ask(on('17:01'), { kind: 'release', hold })).toMatchObject({ ok: true, n: 4, remaining: 10 });
    expect(ask(on('17:01'), { kind: 'release', hold })).toMatchObject({ reason: 'unknown_hold' });
    ask(on('17:01'), { kind: 'make', event: 'match', n: 1, for: 'Jones', until: UNTIL });
    at(on('17:02'), {
      op: 'event',
      requestId: 'cancel',
      kiosk: 1,
      clerk: 'ann',
      issued: 0,
      at: 0,
      action: { kind: 'cancel', event: 'match' },
    });
    expect(tickets.events()[0]!.holds).toBeUndefined();
  });

  it('keep their places when the event gets smaller', () => {
    const shrink = (requestId: string, capacity: number) =>
      at(on('17:01'), {
        op: 'event',
        requestId,
        kiosk: 1,
        clerk: 'ann',
        issued: 0,
        at: 0,
        action: { kind: 'change', event: 'match', capacity },
      });
    expect(shrink('a', 3)).toMatchObject({ reason: 'not_allowed' });
    expect(shrink('b', 4)).toMatchObject({ ok: true });
    expect(buys(on('17:02'), '4 match', hold)).toMatchObject({ ok: true });
  });

  it('are refused if there are too few, or for a time that has passed', () => {
    expect(ask(on('17:01'), { kind: 'make', event: 'match', n: 7, for: 'Jones', until: UNTIL })).toMatchObject({ reason: 'not_enough' });
    expect(ask(on('18:29'), { kind: 'make', event: 'match', n: 1, for: 'Jones', until: UNTIL })).toMatchObject({ ok: true });
    const night = { kind: 'make', event: 'match', n: 1, for: 'Jones', until: '2026-12-18T22:01:00-08:00' } as const;
    expect(ask(on('18:29'), night)).toMatchObject({ reason: 'too_late' });
    expect(ask(on('18:30'), { kind: 'make', event: 'match', n: 1, for: 'Jones', until: UNTIL })).toMatchObject({ reason: 'too_late' });
  });

  it('are the first to be missing after a recovery', () => {
    const member = { kiosk: 1, incarnation: 'incarnation1', name: 'One', host: '127.0.0.1', port: 7401, priority: 0 };
    const heldBack = [{ event: 'match', upTo: 7 }];
    tickets.apply(tickets.applied + 1, { kind: 'recovery', generation: 2, members: [member], heldBack, at: on('17:01') });
    expect(tickets.events()[0]).toMatchObject({ remaining: 0 });
    expect(buys(on('17:02'), '4 match', hold)).toMatchObject({ reason: 'not_enough', remaining: 3 });
    expect(buys(on('17:02'), '3 match', hold)).toMatchObject({ ok: true, remaining: 0 });
  });

  it('survive a snapshot', () => {
    const again = new Tickets(tickets.snapshot());
    expect([again.events(), again.deadline]).toEqual([tickets.events(), tickets.deadline]);
  });
});
