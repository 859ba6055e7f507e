import { describe, expect, it } from 'vitest';
import type { BuyResponse } from '../../../../shared/commands/sales/buy.format';
import { member } from '../../../paxos/fixtures';
import { applyOne, batch, bootstrapSite, buy, event, recovery } from '../fixtures';
import { ShopState } from '../shopState';
import { RESERVE_ID, TestBoxOffice } from '../testing/office';

/** Returns a state with two sales of five tickets each, the first of which was cancelled. */
function makeSales(): ShopState {
  const shop = bootstrapSite(event('a', 20), event('b', 20));
  shop.apply(2, batch(buy('one', '5 a'), buy('two', '5 a')));
  applyOne(shop, { op: 'cancel', target: 'one' });
  return shop;
}

function take(shop: ShopState, n: number): readonly number[] {
  const result = applyOne(shop, buy(`buy${shop.applied}`, `${n} a`));
  return result.ok ? (result as BuyResponse).items.flatMap((item) => item.tickets) : [];
}

describe('tickets that a lost part of the log may have sold', () => {
  it('are the next free numbers, returned or never sold', () => {
    const shop = makeSales();
    shop.apply(4, recovery([{ event: 'a', n: 3 }]));
    expect(shop.events()[0]).toMatchObject({ sold: 5, remaining: 12, heldBack: 3 });
    expect(shop.events()[1]).not.toHaveProperty('heldBack');
    expect(take(shop, 4)).toEqual([17, 18, 19, 20]);
  });

  it('skip the numbers that are sold', () => {
    const shop = makeSales();
    const unseen = [
      { event: 'a', n: 8 },
      { event: 'gone', n: 5 },
    ];
    shop.apply(4, recovery(unseen));
    expect(shop.events()[0]).toMatchObject({ sold: 5, remaining: 7, heldBack: 8 });
    expect(take(shop, 2)).toEqual([19, 20]);
    expect(take(shop, 6)).toEqual([]);
  });

  it('are part of the state, in snapshots and in the hash', () => {
    const shop = makeSales();
    shop.apply(4, recovery([{ event: 'a', n: 99 }]));
    expect(shop.events()[0]).toMatchObject({ sold: 5, remaining: 0, heldBack: 15 });
    const restored = new ShopState(shop.snapshot());
    expect(restored.events()).toEqual(shop.events());
    // An earlier sale can still be voided, and its numbers are sold again.
    expect(applyOne(restored, { op: 'void', sale: '2.2' })).toMatchObject({ ok: true });
    expect(take(restored, 5)).toEqual([6, 7, 8, 9, 10]);
    const withoutFrozen = makeSales();
    withoutFrozen.apply(4, recovery());
    expect(withoutFrozen.hash).not.toBe(shop.hash);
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
    let shop = bootstrapSite(event('a', 100));
    const sold: number[] = [];
    for (const [index, tag] of ['k3f', 'x7b', 'm2m'].entries()) {
      sold.push(...take(shop, 4));
      const survivor = new ShopState(shop.snapshot());
      sold.push(...take(shop, 3));
      survivor.apply(survivor.applied + 1, { ...recovery([{ event: 'a', n: 3 }]), generation: index + 2, tag });
      shop = survivor;
    }
    sold.push(...take(shop, shop.events()[0]!.remaining));
    expect(sold.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 100 }, (_, index) => index + 1));
  });
});

describe('the reserve of a recovery', () => {
  const ID = '4.1.k3f';
  /** Kiosk 1, whose reserve has 1-10, is left behind. Five tickets and a margin of 20 are frozen: 11-35. */
  function recoverOffice(): TestBoxOffice {
    const office = new TestBoxOffice();
    office.apply({ ...recovery([{ event: 'match', n: 5 }]), members: [member(2)] });
    return office;
  }
  const writeOff = (office: TestBoxOffice, upTo: number, reserve = ID) =>
    office.execute({ op: 'write-off', reserve, soldUpTo: [{ event: 'match', upTo }] });
  const handIn = (office: TestBoxOffice, sale: string, number: number) => {
    const items = [{ event: 'match', category: 'adult', categoryName: 'Adult', price: 1_200, tickets: [number] }];
    return office.execute({ op: 'import', sale: { ...new TestBoxOffice().sellOffline(sale, '1 match'), sale, items } });
  };

  it.each([
    ['frozen', 12],
    ['in a reserve that the lost entries may have taken back', 3],
  ])('admits a number that is %s once, also after its sale is handed in', (_, number) => {
    const office = recoverOffice();
    expect(office.admit('9.1', number)).toMatchObject({ ok: true, unreported: true });
    expect(office.admit('9.2', number)).toMatchObject({ reason: 'already_used' });
    expect(handIn(office, '9.1', number)).toMatchObject({ sales: [{ sale: '9.1' }], notes: [] });
    expect(office.shop.sale('9.1')!.items[0]!.states).toEqual(['used']);
    expect(office.admit('9.1', number)).toMatchObject({ reason: 'already_used' });
    expect(office.admit('9.2', number)).toMatchObject({ reason: 'unknown_sale' });
    expect(office.matchEvent).toMatchObject({ sold: 1, inside: 1 });
  });

  it('does not make a refunded ticket valid again', () => {
    const office = new TestBoxOffice();
    office.execute({ ...buy('a', '1 match'), secret: 7 });
    office.execute({ op: 'void', sale: '4.1' });
    office.apply(recovery([{ event: 'match', n: 5 }]));
    expect(office.admit('4.1', 11)).toMatchObject({ reason: 'already_void' });
    expect(office.admit('9.1', 11)).toMatchObject({ ok: true });
  });

  it('is written off after the last number sold or admitted, as often as needed', () => {
    const office = recoverOffice();
    expect(office.shop.reserves.frozen.view()).toMatchObject([{ id: ID, state: 'open', items: [{ n: 25, first: 11, last: 35 }] }]);
    // A count is no ticket number.
    expect(writeOff(office, 5)).toMatchObject({ said: { code: 'write_off_asks', values: ['match', 11, 35, 'highest'] } });
    expect(writeOff(office, 20)).toMatchObject({ counts: { freed: 15, heldBack: 10 } });
    expect(writeOff(office, 21)).toMatchObject({ said: { code: 'write_off_only_frees', values: ['match', 21] } });
    expect(writeOff(office, 20)).toMatchObject({ counts: { freed: 0, heldBack: 10 } });
    expect(office.admit('9.1', 21)).toMatchObject({ ok: false });
    expect(office.admit('9.1', 13)).toMatchObject({ ok: true });
    handIn(office, '8.1', 11);
    expect(writeOff(office, 0)).toMatchObject({ counts: { freed: 7, heldBack: 2 } });
    expect(office.shop.reserves.frozen.view()).toMatchObject([{ state: 'written_off', items: [{ n: 2, first: 12, last: 13 }] }]);
    expect(office.matchEvent).toMatchObject({ sold: 1, heldBack: 2, lent: 10, remaining: 97 });
  });

  it('is written off from the other end after a second recovery', () => {
    const office = recoverOffice();
    office.apply({ ...recovery([{ event: 'match', n: 0 }]), generation: 3, tag: 'x7b' });
    expect(writeOff(office, 5, '5.1.x7b')).toMatchObject({ said: { code: 'write_off_asks', values: ['match', 81, 100, 'lowest'] } });
    expect(writeOff(office, 95, '5.1.x7b')).toMatchObject({ counts: { freed: 14, heldBack: 6 } });
    expect(writeOff(office, 94, '5.1.x7b')).toMatchObject({ said: { code: 'write_off_only_frees' } });
    office.admit('9.1.k3f', 98);
    expect(writeOff(office, 0, '5.1.x7b')).toMatchObject({ counts: { freed: 3, heldBack: 3 } });
    expect(office.shop.reserves.frozen.view()).toMatchObject([{ items: [{ n: 25 }] }, { items: [{ first: 98, last: 100 }] }]);
  });

  it.each([
    [RESERVE_ID, ID],
    [ID, RESERVE_ID],
  ])('shares the numbers of a lent reserve, which are on sale again once both %s and %s are written off', (first, second) => {
    const office = recoverOffice();
    writeOff(office, 0, first);
    expect(office.shop.inventory.get('match')!.state().free[0]![0]).toBeGreaterThan(10);
    writeOff(office, 0, second);
    expect(office.shop.inventory.get('match')!.state().free).toEqual([[1, 100]]);
    expect(office.matchEvent).toMatchObject({ sold: 0, remaining: 100 });
    expect(office.shop.reserves.frozen.view()).toEqual([]);
    for (const id of [first, second]) expect(writeOff(office, 3, id)).toMatchObject({ said: { code: 'write_off_only_frees' } });
  });

  it('takes no more room for a million numbers than for a few', () => {
    const shop = bootstrapSite(event('a', 1_000_000));
    shop.apply(2, recovery([{ event: 'a', n: 999_999 }]));
    const result = applyOne(shop, { op: 'write-off', reserve: '2.1.k3f', soldUpTo: [{ event: 'a', upTo: 500_000 }] });
    expect(result).toMatchObject({ counts: { freed: 499_999, heldBack: 500_000 } });
    expect(JSON.stringify([result, shop.reserves.state(), shop.reserves.frozen.view()]).length).toBeLessThan(1_000);
  });
});
