import { describe, expect, it } from 'vitest';
import type { LossQuery } from '../../../../shared/api/loss';
import type { BuyResponse } from '../../../../shared/commands/sales/buy.format';
import type { ReserveView } from '../../../../shared/domain/reserves/reserves';
import { computeMargin, countFrozen } from '../../../../shared/domain/reserves/unseen';
import { member } from '../../../paxos/fixtures';
import { Random } from '../../../simulator/random';
import { applyOne, bootstrap, buy, event, fakeKey, offlineSale, recovery } from '../fixtures';
import { ShopState } from '../shopState';
import { RESERVE_ID, TestBoxOffice } from '../testing/office';
import { planLoss } from './loss';
import { listEventNumbers, listReserveNumbers } from './reserves';

const CAPACITY = 200;
const copy = (shop: ShopState) => new ShopState(shop.snapshot());

function recover(shop: ShopState, n: number, survivor = 4): ShopState {
  const generation = shop.memberships.at(-1)!.generation + 1;
  shop.apply(shop.applied + 1, { ...recovery([{ event: 'match', n }]), members: [member(survivor)], generation, tag: `k${generation}f` });
  return shop;
}

type Answer = 'none' | 'some';

function plan(shop: ShopState, given: Answer, query: Partial<LossQuery> = {}, handedIn: readonly string[] = []) {
  const mark = (id: string) => (handedIn.includes(id) ? { isHandedIn: true as const } : {});
  const reserves = shop.reserves.all.map((reserve): ReserveView => {
    const state = reserve.state === 'open' && !shop.isMember(reserve.incarnation) ? 'lost' : reserve.state;
    return { ...reserve, state, items: listReserveNumbers(reserve), ...mark(reserve.id) };
  });
  const frozen = shop.reserves.frozen.view().map((view) => ({ ...view, ...mark(view.id) }));
  const noneSold = given === 'none' ? ['match'] : [];
  return planLoss(shop, { reserves, frozen }, { reserve: '99.1', isCorrection: false, noneSold, ...query });
}

/** Carries out an answer, and checks that the plan has told the truth and changed nothing. Returns the numbers that came free. */
function answer(shop: ShopState, given: Answer, query: Partial<LossQuery> = {}): number[] {
  const [before, snapshot] = [listFree(shop), shop.snapshot()];
  const { requests, events } = plan(shop, given, query);
  expect(shop.snapshot()).toEqual(snapshot);
  for (const request of requests) expect(applyOne(shop, request)).toMatchObject({ ok: true });
  const freed = listFree(shop).filter((number) => !before.includes(number));
  expect(events[0]?.freed ?? 0).toBe(freed.length);
  return freed;
}

function listFree(shop: ShopState): number[] {
  return Array.from({ length: CAPACITY }, (_, index) => index + 1).filter((number) => shop.inventory.get('match')!.isFree(number));
}

const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, index) => first + index);

/** Three voters that sell, refund, borrow and return reserves at random. */
class Site {
  readonly shop: ShopState;
  readonly keep: number;

  constructor(private readonly random: Random) {
    this.keep = random.pick([0, 3, 8]);
    this.shop = new ShopState();
    const [members, enrolments] = [[1, 2, 3].map((kiosk) => member(kiosk)), [1, 2, 3, 4].map((kiosk) => fakeKey(kiosk).enrolment)];
    this.shop.apply(1, { ...bootstrap({ ...event('match', CAPACITY), keep: this.keep }), members, enrolments });
    // A recovery turns the selling order round.
    if (random.chance(0.5)) this.shop.inventory.get('match')!.recover(undefined, 0);
  }

  /** Returns the numbers that it has sold online, and not refunded. `keep` is the size of the reserves, which a manager may change. */
  work(steps: number, keep = this.keep): number[] {
    const { shop, random } = this;
    applyOne(shop, { op: 'event', action: { kind: 'change', event: 'match', keep } });
    const toRefund: string[] = [];
    const numbers = range(1, steps).flatMap(() => {
      const { node: kiosk, incarnation } = random.pick(shop.members);
      const [oldest, newer] = shop.reserves.listLentTo(incarnation);
      if (keep > 0 && random.chance(0.5)) {
        const [after, wanted] = [shop.reserves.findNewestId(kiosk), [{ event: 'match', n: keep }]];
        if (newer === undefined) applyOne(shop, { op: 'lend', kiosk, incarnation, after, wanted });
        else applyOne(shop, { op: 'settle', kiosk, incarnation, reserve: oldest!.id, sales: [], last: true });
        return [];
      }
      const sold = applyOne(shop, buy(`buy${shop.applied}`, `${random.int(1, 3)} match`)) as BuyResponse;
      if (random.chance(0.3)) toRefund.push(sold.sale);
      return toRefund.includes(sold.sale) ? [] : sold.items[0]!.tickets;
    });
    for (const sale of toRefund) expect(applyOne(shop, { op: 'void', sale, manager: true })).toMatchObject({ ok: true });
    return numbers;
  }
}

describe('an answer about a recovery', () => {
  it.each(range(1, 60))('frees no number that a lost log may have sold, whatever it has refunded or lent (seed %i)', (seed) => {
    const random = new Random(seed);
    const site = new Site(random);
    site.work(random.int(0, 15));
    const survivor = copy(site.shop);
    const sold = site.work(random.int(0, 15), random.pick([site.keep, 10]));
    for (const reserve of site.shop.reserves.open) sold.push(...listEventNumbers(reserve, 'match').slice(0, random.int(0, 2)));

    const estimate = sold.length + random.pick([0, 5, CAPACITY]);
    const shop = recover(copy(survivor), estimate);
    const free = listFree(survivor).length;
    expect(shop.events()[0]!.heldBack ?? 0).toBe(countFrozen({ free, margin: computeMargin(site.keep, 3) }, estimate));
    // An earlier write-off passes lent numbers to the recovery's reserve. They must not count towards the answer.
    const [early] = shop.reserves.open;
    const isUnsold = early !== undefined && !listEventNumbers(early, 'match').some((number) => sold.includes(number));
    if (isUnsold) applyOne(shop, { op: 'write-off', reserve: early.id, soldUpTo: [{ event: 'match', upTo: 0 }] });

    const soldAndFree = () => listFree(shop).filter((number) => sold.includes(number));
    const beyondEstimate = soldAndFree();
    if (sold.length > 0) expect(answer(shop, 'some')).toEqual([]);
    else answer(shop, 'none');
    expect(soldAndFree()).toEqual(estimate >= CAPACITY ? [] : beyondEstimate);
    if (sold.length === 0) expect(listFree(shop)).toEqual(expect.arrayContaining(listFree(survivor)));
    expect(plan(shop, 'some').events).toEqual([]);
  });

  /** Kiosk 1, whose reserve has 1-10, is left behind. 30 tickets and a margin of 20 are frozen: 11-60. */
  const lose = (office = new TestBoxOffice()) => recover(office.shop, 30, 2);
  const RECOVERY_ID = '4.1.k2f';

  it('of "none" frees the lent numbers too, which first pass to the recovery', () => {
    const shop = lose();
    expect(plan(shop, 'some')).toMatchObject({ kiosks: [1], hasRecovery: true, events: [{ inDoubt: 60, freed: 0, isHandedIn: false }] });
    expect(answer(shop, 'none')).toEqual(range(1, 60));
  });

  it('frees nothing once a gate has seen a ticket, because that disproves "none"', () => {
    const shop = lose();
    applyOne(shop, { op: 'admit', action: 'in', sale: '9.1', event: 'match', number: 40, secret: 7, gate: 'match' });
    expect(plan(shop, 'some').events).toMatchObject([{ admitted: 1 }]);
    expect(answer(shop, 'none')).toEqual([]);
  });

  it('is possible again once that ticket is handed in as refunded, and frees the numbers above it', () => {
    const shop = lose();
    const sale = offlineSale('9.1', [11]);
    applyOne(shop, { op: 'admit', action: 'in', sale: '9.1', event: 'match', number: 11, secret: sale.secret, gate: 'match' });
    const stamp = { at: sale.at, kiosk: 1, clerk: sale.clerk, shift: null, approver: null, reason: null };
    applyOne(shop, { op: 'import', sale, history: { reversals: [{ ...stamp, status: 'void', ticketIndexes: [0] }], admissions: [] } });
    expect(answer(shop, 'none')).toEqual(range(12, 60));
  });

  it('does not promise the numbers that are withheld', () => {
    const shop = lose();
    const items = [{ event: 'match', ranges: [[10, 2] as const] }];
    applyOne(shop, { op: 'withhold', action: { kind: 'take', doubt: { kind: 'uncertain', kiosk: 1 }, items } });
    expect(answer(shop, 'none')).toEqual([...range(1, 9), ...range(12, 60)]);
  });

  it('of "some" keeps the rest off sale even if a part was handed in, and a higher total sells other numbers', () => {
    const shop = lose();
    applyOne(shop, { op: 'import', sale: offlineSale('9.1', range(11, 35)) });
    expect(answer(shop, 'some')).toEqual([]);
    applyOne(shop, { op: 'event', action: { kind: 'change', event: 'match', capacity: 110 } });
    expect(listFree(shop)).toEqual(range(61, 110));
  });

  it('is proposed only if everybody has handed in', () => {
    const isHandedIn = (...ids: string[]) => plan(lose(), 'some', {}, ids).events[0]!.isHandedIn;
    expect([isHandedIn(RESERVE_ID), isHandedIn(RECOVERY_ID), isHandedIn(RESERVE_ID, RECOVERY_ID)]).toEqual([false, false, true]);
  });

  it.each([RESERVE_ID, RECOVERY_ID])(
    'can be changed to "none" from the row of %s, and is not touched by that about a later loss',
    (reserve) => {
      const shop = lose();
      const correct = (given: Answer) => answer(shop, given, { reserve, isCorrection: true });
      expect([answer(shop, 'some'), correct('some')]).toEqual([[], []]);
      expect(answer(recover(shop, 1, 3), 'none')).toEqual(range(80, 100));
      expect(correct('none')).toEqual(range(1, 60));
    },
  );
});

describe('an answer about a lent reserve', () => {
  it('keeps all its numbers or none', () => {
    const office = new TestBoxOffice();
    office.setMembers(1, 2);
    office.retire(1);
    expect([answer(copy(office.shop), 'some'), answer(office.shop, 'none')]).toEqual([[], range(1, 10)]);
  });

  it('is about a kiosk that has only lost its vote if the manager has chosen that', () => {
    const office = new TestBoxOffice();
    office.setMembers(2);
    expect([plan(office.shop, 'none').kiosks, plan(office.shop, 'none', { reserve: RESERVE_ID }).kiosks]).toEqual([[], [1]]);
  });

  it('is never about a stolen one', () => {
    const office = new TestBoxOffice();
    office.steal();
    for (const isCorrection of [false, true]) expect(plan(office.shop, 'none', { reserve: RESERVE_ID, isCorrection }).requests).toEqual([]);
  });
});
