import { beforeEach, describe, expect, it } from 'vitest';
import type { Command } from '../../shared/commands';
import { bootstrapSite, buy, event, recovery } from './fixtures';
import type { Tickets } from './tickets';

const toTime = (time: string) => Date.parse(`2026-12-18T${time}:00-08:00`);
const MATCH = { ...event('match', 10), starts: '2026-12-18T19:00:00-08:00' };
const UNTIL = '2026-12-18T18:30:00-08:00';

let tickets: Tickets;
const holdId = '2.1';
beforeEach(() => {
  tickets = bootstrapSite(MATCH);
  const action = { kind: 'make', event: 'match', n: 4, for: 'Smith', until: UNTIL } as const;
  applyAt(toTime('17:00'), { op: 'hold', requestId: 'hold', kiosk: 1, clerk: 'ann', issued: 0, at: 0, action });
});

function applyAt(now: number, command: Command) {
  return tickets.apply(tickets.applied + 1, { kind: 'batch', at: now, commands: [command] })[0]!;
}

function buyHeld(now: number, items: string) {
  return applyAt(now, { ...buy(`buy-${tickets.applied}`, items), hold: holdId });
}

describe('held tickets', () => {
  it('return to the pool by themselves, except those that were sold', () => {
    expect(buyHeld(toTime('18:29'), '1 match')).toMatchObject({ ok: true });
    expect(tickets.events()[0]).toMatchObject({ sold: 1, remaining: 6, holds: [{ id: holdId, n: 3, for: 'Smith', until: UNTIL }] });
    expect(tickets.deadline).toBe(Date.parse(UNTIL));
    tickets.apply(tickets.applied + 1, { kind: 'batch', at: Date.parse(UNTIL), commands: [] });
    expect(tickets.events()[0]).toMatchObject({ sold: 1, remaining: 9 });
    expect(tickets.deadline).toBe(toTime('22:00'));
    expect(buyHeld(toTime('18:31'), '1 match')).toMatchObject({ reason: 'unknown_hold' });
  });

  it('are the first to be missing after a recovery', () => {
    const heldBack = [{ event: 'match', upTo: 7 }];
    tickets.apply(tickets.applied + 1, { ...recovery(heldBack), at: toTime('17:01') });
    expect(tickets.events()[0]).toMatchObject({ remaining: 0 });
    expect(buyHeld(toTime('17:02'), '4 match')).toMatchObject({ reason: 'not_enough', remaining: 3 });
    expect(buyHeld(toTime('17:02'), '3 match')).toMatchObject({ ok: true, remaining: 0 });
  });
});
