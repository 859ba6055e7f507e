import { describe, expect, it } from 'vitest';
import type { BuyResponse } from '../../shared/commands/buy';
import { applyOne, batch, bootstrapSite, buy, event, recovery } from './fixtures';
import { Tickets } from './tickets';

/** Returns a state with two sales of five tickets each, the first of which was cancelled. */
function makeSales(): Tickets {
  const tickets = bootstrapSite(event('a', 20), event('b', 20));
  tickets.apply(2, batch(buy('one', '5 a'), buy('two', '5 a')));
  applyOne(tickets, { op: 'cancel', target: 'one' });
  return tickets;
}

function take(tickets: Tickets, n: number): readonly number[] {
  const result = applyOne(tickets, buy(`buy${tickets.applied}`, `${n} a`));
  return result.ok ? (result as BuyResponse).items.flatMap((item) => item.tickets) : [];
}

describe('tickets that a lost part of the log may have sold', () => {
  it('are the next free numbers, returned or never sold', () => {
    const tickets = makeSales();
    tickets.apply(4, recovery([{ event: 'a', n: 3 }]));
    expect(tickets.events()[0]).toMatchObject({ sold: 5, remaining: 12, heldBack: 3 });
    expect(tickets.events()[1]).not.toHaveProperty('heldBack');
    expect(take(tickets, 4)).toEqual([17, 18, 19, 20]);
  });

  it('skip the numbers that are sold', () => {
    const tickets = makeSales();
    const unseen = [
      { event: 'a', n: 8 },
      { event: 'gone', n: 5 },
    ];
    tickets.apply(4, recovery(unseen));
    expect(tickets.events()[0]).toMatchObject({ sold: 5, remaining: 7, heldBack: 8 });
    expect(take(tickets, 2)).toEqual([19, 20]);
    expect(take(tickets, 6)).toEqual([]);
  });

  it('are part of the state, in snapshots and in the hash', () => {
    const tickets = makeSales();
    tickets.apply(4, recovery([{ event: 'a', n: 99 }]));
    expect(tickets.events()[0]).toMatchObject({ sold: 5, remaining: 0, heldBack: 15 });
    const restored = new Tickets(tickets.snapshot());
    expect(restored.events()).toEqual(tickets.events());
    // An earlier sale can still be voided, and its numbers are sold again.
    expect(applyOne(restored, { op: 'void', sale: '2.2' })).toMatchObject({ ok: true });
    expect(take(restored, 5)).toEqual([6, 7, 8, 9, 10]);
    const withoutHeldBack = makeSales();
    withoutHeldBack.apply(4, recovery());
    expect(withoutHeldBack.hash).not.toBe(tickets.hash);
  });

  it('come last: tickets are now sold from the other end, to collide as late as possible with a majority that still sells', () => {
    const [majority, recovered] = [makeSales(), makeSales()];
    recovered.apply(4, recovery());
    majority.apply(4, batch());
    expect(recovered.events()[0]).toMatchObject({ remaining: 15, downward: true });
    const numbers = [7, 8].flatMap((n) => take(n === 7 ? majority : recovered, n));
    expect(numbers).toEqual([1, 2, 3, 4, 5, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20]);
  });

  it('are never sold again, and cost no other ticket, however often the site is recovered', () => {
    let tickets = bootstrapSite(event('a', 100));
    const sold: number[] = [];
    for (const [index, tag] of ['k3f', 'x7b', 'm2m'].entries()) {
      sold.push(...take(tickets, 4));
      const survivor = new Tickets(tickets.snapshot());
      sold.push(...take(tickets, 3));
      survivor.apply(survivor.applied + 1, { ...recovery([{ event: 'a', n: 3 }]), generation: index + 2, tag });
      tickets = survivor;
    }
    sold.push(...take(tickets, tickets.events()[0]!.remaining));
    expect(sold.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 100 }, (_, index) => index + 1));
  });
});
