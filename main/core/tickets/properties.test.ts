import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { type Command, commandSchema } from '../../../shared/commands';
import type { CommandResult } from '../../../shared/commands/results.format';
import { byDepth } from '../../../shared/testing/depth';
import { slowIt } from '../../../shared/testing/slow';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { NO_OP } from '../../paxos';
import { Random } from '../../simulator/random';
import { commandsIn, type Value, valueSchema } from '../formats/values';
import { batch, bootstrap, event, fakeEnrolment, fakeKey, PIN, setTime } from './fixtures';
import { ShopState } from './index';
import { drawListCommand } from './testing/lists';
import { listTickets, Model } from './testing/model';
import { drawPackageCommand } from './testing/packages';

const SEEDS = Array.from({ length: byDepth({ quick: 5, all: 200, nightly: 200 }) }, (_, seed) => seed);
const SLOT_COUNT = 60;
const EVENTS = [event('match', 30), { ...event('gala', 7), reentry: true }, event('solo', 1)];

/** The outcomes that the random logs must reach, so that the comparison with the model covers them. Refusals are named by message code. */
const OUTCOMES = {
  buy: `ok sold_out not_enough category_sold_out category_not_enough closed sales_ended event_cancelled unknown_event unknown_category
    event_postponed unknown_hold price_changed not_paid not_free part_unfit shift_closed unknown_shift cancelled id_reused
    unknown_package package_not_for_event package_changed packages_too_many`,
  package: 'ok package_exists unknown_package unknown_event package_too_large package_fits_no_event package_price_missing',
  hold: 'ok sold_out not_enough closed unknown_event unknown_hold hold_past hold_after_sales',
  cancel: 'ok not_cancellable printed already_void refunded_in_part refund_short',
  void: 'ok unknown_sale not_all_of_sale already_void sale_cancelled ticket_refunded used_refund shift_closed refund_short',
  replace: 'ok unknown_sale not_all_of_sale already_void ticket_refunded event_cancelled used_replace not_picked_up',
  payment: 'ok unknown_sale already_void ticket_refunded shift_closed drawer_short',
  print: 'ok unknown_sale already_void sale_cancelled ticket_refunded picked_up',
  confirm: 'ok unknown_sale not_claimed',
  admit: `ok unknown_sale not_of_sale already_void ticket_refunded event_cancelled wrong_event used_before no_reentry not_inside undo_late
    group_too_small undo_other ticket_replaced event_postponed code_removed code_not_listed`,
  list: 'ok list_exists unknown_list unknown_event list_interrupted list_places_short',
  event: 'ok event_exists unknown_event unknown_category event_cancelled below_sold',
  clerk: 'ok first_is_manager clerk_exists unknown_clerk last_manager',
  recount: 'ok recount_open recount_unknown',
  bank: 'ok deposit_not_closed deposit_has_shift deposit_differs deposit_unknown deposit_taken_back deposit_empty',
  paid: 'ok unknown_sale',
  shift: 'ok shift_open_already shift_closed drawer_short float_spent no_such_drop',
  change: 'ok change_pending no_such_kiosk withdrawn',
  enrol: 'ok number_taken enrolment_of_other',
  stolen: 'ok stolen_self no_such_kiosk',
};

/** Generates a random command. It usually refers to existing sales, holds and shifts, and often uses boundary values as amounts. */
function drawCommand(random: Random, shop: ShopState, earlierCommands: readonly Command[], now: number): Command {
  const pick = <const T extends unknown[]>(...values: T): T[number] => random.pick(values);
  const sometimes = <T>(chance: number, value: T) => (random.chance(chance) ? value : undefined);
  const pickEvent = () => pick('match', 'match', 'match', 'gala', 'gala', 'solo', 'opera');
  const pickTime = () => new Date(now + 30_000 * random.int(0, 12)).toISOString();

  const recentSales = earlierCommands
    .slice(-25)
    .flatMap(({ requestId }) => shop.findSaleByRequest(requestId) ?? [])
    .slice(-3);
  const target = recentSales.length > 0 && random.chance(0.95) ? random.pick(recentSales) : null;
  const sale = target?.sale ?? '1.1';
  const pickTicket = () =>
    target !== null && random.chance(0.95) ? random.pick(listTickets(target.items)) : { event: 'match', number: 9 };
  const someTickets = Array.from({ length: random.int(1, 2) }, pickTicket);
  const pages = random.chance(0.25) ? { tickets: [], receipt: true } : { tickets: someTickets };
  const hold = pick('1.1', ...shop.events().flatMap(({ holds = [], lostHolds = [] }) => [...holds, ...lostHolds].map(({ id }) => id)));
  const shift = Math.max(1, shop.shifts.lastShiftNumber + pick(-1, 0, 0, 0, 0, 0, 1));
  const cash = shop.shifts.view(shift)?.expected ?? 0;
  const items = Array.from({ length: pick(1, 1, 2, 3) }, () => ({
    event: random.chance(0.7) ? pick('match', 'gala') : pickEvent(),
    category: random.chance(0.03) ? 'vip' : pick('adult', 'adult', 'child'),
    n: pick(1, 1, 1, 2, 4),
  }));
  const noCash = [{ kind: 'card' }, { kind: 'check', reference: '1042' }, { kind: 'invoice', reference: 'Art' }][
    earlierCommands.length % 3
  ];
  const payments = [
    noCash,
    { kind: 'free' },
    { kind: 'cash', given: pick(1_199, 1_200, 9_000) },
    { kind: 'split', cash: pick(700, 701, 1_200) },
  ];
  const options = { payment: sometimes(0.5, pick(...payments)), expects: sometimes(0.1, 1_200), hold: sometimes(0.15, hold) };
  const pickUp = earlierCommands.length % 4 === 0 ? 'Elm School' : undefined;
  const buy = { op: 'buy', items, pickUp, ...options, shift: sometimes(shop.shifts.lastShiftNumber > 0 ? 0.6 : 0.05, shift) };
  const manager = sometimes(0.3, true);
  const ticket = pickTicket();
  const gate = random.chance(0.8) ? ticket.event : pick('solo', { from: 0, to: 1 });
  // Sales have no secret here, so the first code of a ticket has none either.
  const secret = random.pick([undefined, ...shop.ticketSecrets({ sale, ...ticket }).slice(1)]);
  const manual = ticket.number % 2 === 0 || undefined;
  const admit = { op: 'admit', action: pick('in', 'in', 'out', 'undo'), sale, ...ticket, secret, gate, manager, manual };
  const members = listTickets(target?.items ?? [])
    .filter((other) => other.event === ticket.event)
    .map((other) => ({
      number: other.number,
      secret: shop
        .ticketSecrets({ sale, ...other })
        .slice(1)
        .at(-1),
    }));
  const count = earlierCommands.length % 3 || undefined;
  const group = {
    tickets: members.slice(0, count),
    spares: members.slice(count ?? members.length),
    count,
    byCount: earlierCommands.length % 5 > 0 || undefined,
  };
  const admitGroup = members.length > 1 && admit.action !== 'out' ? { ...admit, manual: true, group } : admit;
  const category = pick('adult', 'child', 'child', 'vip');
  const eventChange = pick(
    { capacity: random.int(1, 12) },
    { capacity: 40 },
    { prices: [{ category, price: pick(0, 703) }] },
    { quotas: [{ category, quota: pick(null, 1, 4) }], idChecks: category === 'adult' ? [category] : [] },
    // The prices are renamed and repriced, and one is removed or added again.
    {
      categories: ['adult', 'child'].slice(0, pick(1, 2, 2, 2)).map((id) => ({
        id,
        name: pick('Student', 'Senior', 'Ermäßigt'),
        price: pick(1_200, 1_200, 500),
        checkId: random.chance(0.5),
      })),
    },
    { salesEnd: pick(null, pickTime()) },
    { reentry: random.chance(0.5) },
  );
  const eventAction = pick(
    { kind: pick('open', 'open', 'open', 'close', 'cancel', 'postpone', 'revalidate'), event: pickEvent() },
    { kind: 'change', event: pickEvent(), ...eventChange },
    { kind: 'change', event: pick('match', 'gala'), ...eventChange },
    random.chance(0.3) ? { kind: 'create', event: event('opera', 5) } : { kind: 'open', event: 'match' },
  );
  const resetCodeHash = pick('a', 'a', 'b').repeat(64);
  const clerk = { target: pick('ann', 'bob'), permissions: [pick('clerks', 'clerks', 'sell')] };
  const shiftAction = pick(
    { kind: 'open', float: pick(0, 1_000) },
    {
      ...pick({ kind: 'in', reason: 'bank' }, { kind: 'out', reason: 'bank' }, { kind: 'drop' }),
      shift,
      cents: Math.max(1, cash + pick(0, 0, 1)),
    },
    random.chance(0.5) ? { kind: 'close', shift, counted: 0, checks: [sale] } : { kind: 'open', float: 0 },
    { kind: 'float', shift, float: pick(0, 0, 2_000) },
  );
  const toRequestId = (index: number) => `r${index}`;
  const nearbyId = toRequestId(Math.max(0, earlierCommands.length + random.int(-4, 2)));
  // A sale whose cash has left its drawer is rare, so it is cancelled or corrected more often than others.
  const uncovered = recentSales.filter((other) => other.shift !== null && !shop.shifts.hasCash(other.shift, other.total));
  // So is a sale from a hold.
  const collected = recentSales.filter(({ heldFor, status }) => heldFor !== undefined && status === 'live');
  const restoresHold = earlierCommands.length % 4 > 0 || undefined;
  // So is a change of members whose request was cancelled before it arrived.
  const isCancelled = shop.sales.findByRequest(toRequestId(earlierCommands.length))?.status === 'never';
  const contents = pick(
    ...uncovered.map(({ requestId }) => ({ op: 'cancel', target: requestId })),
    ...recentSales.flatMap((other) =>
      shop.shifts.isClosed(other.shift)
        ? { op: 'void', sale: other.sale, unpaid: true, cashTaken: earlierCommands.length % 2 === 0 || undefined }
        : [],
    ),
    ...collected.map(({ requestId }) => ({ op: 'cancel', target: requestId, restoresHold })),
    ...collected.map((other) => ({ op: 'void', sale: other.sale, tickets: listTickets(other.items).slice(-2), restoresHold, manager })),
    ...uncovered.map((other) => ({ op: 'payment', sale: other.sale, payment: { kind: 'card' } })),
    ...(isCancelled ? Array(3).fill({ op: 'change', change: { kind: 'add', kiosk: 4 }, outcome: 'already' }) : []),
    ...[buy, buy, buy, buy, admit, admit, admitGroup],
    {
      op: 'hold',
      action: random.chance(0.7)
        ? {
            kind: 'make',
            event: pickEvent(),
            n: pick(1, 4),
            for: 'Smith',
            until: sometimes(0.2, '2000-01-01T00:00:00Z') ?? pickTime(),
            replaces: sometimes(0.3, hold),
          }
        : { kind: 'release', hold },
    },
    { op: 'cancel', target: pick(nearbyId, target?.requestId ?? nearbyId) },
    {
      op: 'void',
      sale,
      tickets: sometimes(0.6, someTickets),
      shift: sometimes(0.4, shift),
      manager,
      unpaid: earlierCommands.length % 3 === 0 || undefined,
      cashTaken: earlierCommands.length % 2 === 0 || undefined,
    },
    { op: 'replace', sale, tickets: sometimes(0.6, someTickets), seed: String(earlierCommands.length).padStart(32, '0') },
    { op: 'payment', sale, payment: pick({ kind: 'cash' }, noCash) },
    { op: 'print', sale, ...pages, handOver: (target?.pickUp !== undefined && earlierCommands.length % 4 > 0) || undefined },
    ...(target?.rest ? Array(4).fill({ op: 'print', sale, tickets: someTickets, handOver: true, after: pick(1, target.rest.after) }) : []),
    { op: 'confirm', sale, ...pages, missing: sometimes(0.7, Array(pages.tickets.length || 1).fill(pick(0, 0, 1))) },
    { op: 'event', action: eventAction },
    { op: 'shift', action: shiftAction },
    pick(
      { op: 'clerk', action: { kind: 'add', ...clerk, name: 'Somebody', pin: PIN } },
      { op: 'reset-code', hash: resetCodeHash },
      { op: 'site', ...pick({ place: 'Arena' }, { timeZone: 'Asia/Tokyo' }, { region: 'JP' }) },
      { op: 'clerk', action: { kind: 'change', target: clerk.target, pin: PIN }, resetCodeHash },
      {
        op: 'clerk',
        action: { kind: 'change', target: clerk.target, ...pick({ permissions: clerk.permissions }, { active: random.chance(0.5) }) },
      },
      {
        op: 'change',
        change: { kind: pick('add', 'remove'), kiosk: pick(4, 5) },
        outcome: pick('already', 'change_pending', 'unknown_kiosk'),
      },
    ),
  );
  const drawPackage = () => {
    const drawn = drawPackageCommand(random, shop, pickEvent);
    return drawn.op === 'buy' ? { ...buy, ...drawn } : drawn;
  };
  const body = random.chance(0.15)
    ? drawListCommand(random, shop, ['match', 'match', 'gala', pickEvent()], 5)
    : random.chance(0.15)
      ? drawPackage()
      : contents;
  // Some commands are retries, and some reuse the id of another request.
  const request =
    earlierCommands.length > 0 && random.chance(0.1)
      ? random.pick(earlierCommands)
      : { ...body, requestId: sometimes(0.05, nearbyId) ?? toRequestId(earlierCommands.length) };
  return commandSchema.parse(
    throughJson({ ...request, kiosk: pick(1, 1, 2), clerk: pick('ann', 'ann', 'bob'), issued: 0, at: random.int(0, 1e9) }),
  );
}

/** Generates an enrolment or a theft. Numbers, keys and request ids often clash. roster.test.ts has logs with all that can happen to a key. */
function drawRosterCommand(random: Random): Command {
  const contents = random.chance(0.8)
    ? { op: 'enrol', ...fakeEnrolment(random.pick([1, 4, 4, 5]), random.pick(['one', 'two']), random.pick([1, 1, 1, 2, null])) }
    : { op: 'stolen', kiosks: [random.pick([1, 2, 4])] };
  const fields = { requestId: `e${random.int(1, 20)}`, kiosk: random.pick([1, 1, 2]), clerk: 'ann', issued: 0, at: 0 };
  return commandSchema.parse({ ...contents, ...fields });
}

function drawRecount(random: Random): Command {
  const fields = { requestId: `c${random.int(1, 20)}`, kiosk: 1, clerk: 'ann', issued: 0, at: 0 };
  return { op: 'recount', ...fields, shift: random.int(1, 2), counted: random.pick([0, 1_700]), reason: 'Mistyped' };
}

/** Generates the commands that only record what has become of the money. */
function drawRecord(random: Random, shop: ShopState): Command {
  const fields = { requestId: `d${shop.applied}`, kiosk: 1, clerk: 'ann', issued: 0, at: 0 };
  const shifts = random.pick([undefined, [{ shift: random.int(1, 2) }]]);
  const make = { op: 'bank', action: { kind: 'make', total: random.pick([0, 0, 1_700]), ...(shifts && { shifts }) } } as const;
  const takeBack = { op: 'bank', action: { kind: 'take-back', deposit: 1, reason: 'Wrong' } } as const;
  return { ...random.pick([make, make, takeBack, { op: 'paid', sale: `${random.int(1, shop.applied)}.1` } as const]), ...fields };
}

/** Returns a drop, and three attempts to take it back: with too much, as it was, and once more. */
function listTakingBack(shift: number, slot: number): Command[] {
  const takeBack = (cents: number) => ({ kind: 'take-back', shift, cents, drop: `d${slot}` }) as const;
  const actions = [{ kind: 'drop', shift, cents: 1 } as const, takeBack(1_000_000), takeBack(1), takeBack(1)];
  const fields = { op: 'shift', kiosk: 1, clerk: 'ann', issued: 0, at: 0 } as const;
  return actions.map((action, index) => ({ ...fields, requestId: `t${slot}-${shift}-${index}`, action }));
}

function throughJson(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value));
}

/**
 * Generates a random log and applies it. About half of the sites use Swiss francs, for which cash amounts are rounded.
 */
function drawLog(seed: number) {
  const random = new Random(seed);
  const rosterRandom = new Random(seed + SEEDS.length);
  const recountRandom = new Random(seed + 2 * SEEDS.length);
  const shop = new ShopState();
  const commands: Command[] = [];
  const entries: { slot: number; value: Value; results: readonly CommandResult[]; hash: string }[] = [];
  const enrolments = [1, 2].map((kiosk) => fakeKey(kiosk).enrolment);
  let value: Value = { ...bootstrap(...EVENTS), enrolments, locality: { ...VENUE_SETTINGS, currency: random.pick(['USD', 'CHF']) } };
  for (let slot = 1; slot <= SLOT_COUNT; slot += 1) {
    entries.push({ slot, value, results: shop.apply(slot, value), hash: shop.hash });
    // The time jumps ahead now and then, and is set back by a little or by a lot.
    const stepMs = random.chance(0.2) ? random.pick([600_000, -600_000, -90_000]) : random.pick([-1, 0, 0, 0, 1, 30_000, 60_000]);
    const at = Math.max(0, shop.now + stepMs);
    const setsTimeBack = stepMs < -1 ? { setsTimeBack: true as const } : {};
    const count = random.int(0, 4);
    for (let drawn = 0; drawn < count; drawn += 1) commands.push(drawCommand(random, shop, commands, at));
    const rareCommands = rosterRandom.chance(0.2) ? [drawRosterCommand(rosterRandom)] : [];
    if (recountRandom.chance(0.1)) rareCommands.push(drawRecount(recountRandom));
    if (recountRandom.chance(shop.shifts.closedCount > 0 ? 0.5 : 0.05)) rareCommands.push(drawRecord(recountRandom, shop));
    if (slot % 10 === 0) rareCommands.push(...shop.shifts.openShifts.flatMap(({ shift }) => listTakingBack(shift, slot)));
    value = count === 0 ? NO_OP : { kind: 'batch', at, ...setsTimeBack, commands: [...commands.slice(-count), ...rareCommands] };
  }
  return { seed, shop, entries };
}

const LOGS = SEEDS.map(drawLog);
/** For the tests that apply a log many times. */
const SOME_LOGS = LOGS.slice(0, byDepth({ quick: 5, all: 8, nightly: 50 }));

function readState(shop: ShopState) {
  return [
    shop.hash,
    shop.events(),
    shop.deadline,
    shop.memberships,
    shop.roster.state(),
    shop.sales.replacements,
    shop.lists.all,
    [...shop.packages.values()],
    [...shop.clerks.values()],
    shop.shifts.list(null, 99),
    shop.deposits,
  ];
}

slowIt('random logs reach every outcome', () => {
  const results = LOGS.flatMap(({ entries }) => entries.flatMap((entry) => entry.results));
  const reachedOutcomes = new Set(results.map((result) => `${result.op} ${result.ok ? 'ok' : result.said.code}`));
  const expectedOutcomes = Object.entries(OUTCOMES).flatMap(([op, codes]) => codes.split(/\s+/).map((code) => `${op} ${code}`));
  expect(expectedOutcomes.filter((outcome) => !reachedOutcomes.has(outcome))).toEqual([]);
  for (const op of ['cancel', 'void'])
    expect(
      results.some((result) => result.op === op && 'restored' in result),
      op,
    ).toBe(true);
  expect(LOGS.some(({ shop }) => shop.reversals.unpaid.some(({ afterClose }) => afterClose))).toBe(true);
  expect(LOGS.some(({ shop }) => shop.reversals.unpaid.some(({ cashTaken }) => cashTaken))).toBe(true);
  expect(LOGS.some(({ shop }) => shop.shifts.takenBack.length > 0)).toBe(true);
  expect(LOGS.some(({ shop }) => shop.events().some(({ lostHolds }) => lostHolds))).toBe(true);
});

it('a log gives the results, the sales and the ticket counts that the model predicts', () => {
  for (const { seed, shop, entries } of LOGS) {
    const model = new Model();
    for (const { slot, value, results } of entries) {
      expect(() => model.check(slot, value, results), `seed ${seed}`).not.toThrow();
      for (const id of results.map((_, index) => `${slot}.${index + 1}`))
        expect(shop.sale(id)?.requestId).toBe(model.sales.get(id)?.requestId);
    }
    for (const [id, { status, payment, receipt, tickets: sold }] of model.sales) {
      expect(shop.sale(id), `seed ${seed}`).toMatchObject({ status, payment, receipts: receipt.claims });
      const prices = shop.sale(id)!.items.flatMap((item) => item.tickets.map(() => [item.categoryName, item.price]));
      expect(prices, `seed ${seed}`).toEqual(sold.map(({ categoryName, price }) => [categoryName, price]));
    }
    const paid = [...model.sales.values()].flatMap((sale) => sale.tickets).filter(({ price, returned }) => price > 0 && !returned);
    for (const [id, { status }] of model.events) {
      const due = paid.filter((ticket) => ticket.event === id && status === 'cancelled');
      const expected = due.length === 0 ? null : { tickets: due.length, cents: due.reduce((sum, { price }) => sum + price, 0) };
      expect(shop.inventory.get(id)!.refundsDue, `seed ${seed}`).toEqual(expected);
    }
    expect(shop.packages, `seed ${seed}`).toEqual(model.packages.all);
    const counts = [...model.events].map(([id, pool]) => ({
      id,
      capacity: pool.capacity,
      sold: pool.sold.size,
      remaining: pool.available(),
      open: pool.isOnSale(shop.now),
    }));
    expect(shop.events(), `seed ${seed}`).toMatchObject(counts);
  }
});

it('a time that is wrong for a while, in either direction, leaves the state as it was', () => {
  for (const { seed, entries } of SOME_LOGS) {
    const shop = new ShopState();
    for (const { slot, value } of entries) {
      shop.apply(slot, value);
      // What an earlier wrong time has left behind gets another chance: a lost hold may return, and a needless reopening may end.
      const hasTraces = shop.inventory.pools.some((pool) => pool.view().lostHolds || (pool.state().reopening?.at ?? 0) > shop.now);
      if ((slot + seed) % 5 !== 0 || hasTraces) continue;
      for (const errorMs of [365 * 86_400_000, 120_000, -120_000, -shop.now]) {
        const copy = new ShopState(shop.snapshot());
        for (const at of [Math.max(0, shop.now + errorMs), shop.now]) setTime(copy, at);
        expect([copy.events(), copy.deadline], `seed ${seed}, slot ${slot}`).toEqual([shop.events(), shop.deadline]);
      }
    }
  }
});

it('another kiosk computes the same from a log that was sent as JSON, even if it continues from snapshots', () => {
  for (const { seed, shop, entries } of SOME_LOGS) {
    let otherKiosk = new ShopState();
    let snapshot = otherKiosk.snapshot();
    const hashParts = () => snapshot.parts.map(({ bytes }) => createHash('sha1').update(bytes).digest('hex'));
    let partHashes = hashParts();
    for (const { slot, value, results, hash } of entries) {
      expect([otherKiosk.apply(slot, valueSchema.parse(throughJson(value))), otherKiosk.hash], `seed ${seed}`).toEqual([results, hash]);
      if ((slot + seed) % 15 !== 0) continue;
      // The snapshot's bytes must stay unchanged, although both the original state and the restored one have applied more entries since.
      expect(hashParts()).toEqual(partHashes);
      const original = otherKiosk;
      snapshot = original.snapshot();
      partHashes = hashParts();
      otherKiosk = new ShopState(snapshot);
      for (const laterEntry of entries.slice(slot, slot + 5)) original.apply(laterEntry.slot, laterEntry.value);
    }
    expect(readState(otherKiosk), `seed ${seed}`).toEqual(readState(shop));
  }
});

it('a kiosk knows the result of exactly those commands that would be duplicates, and repeating them changes nothing', () => {
  for (const { seed, entries } of SOME_LOGS) {
    const shop = new ShopState();
    for (const { slot, value } of entries) {
      const [first] = commandsIn(value);
      const knownResult = first && shop.findKnownResult(first);
      const [result] = shop.apply(slot, value);
      if (knownResult) expect(result, `seed ${seed}`).toEqual({ ...knownResult, duplicate: true });
      else expect(result?.duplicate, `seed ${seed}`).toBeUndefined();
      if (first && !knownResult && commandsIn(value).length === 1) expect(shop.findKnownResult(first), `seed ${seed}`).toEqual(result);
    }
    const before = readState(shop).slice(1);
    for (const command of entries.flatMap(({ value }) => commandsIn(value))) {
      const results = shop.apply(shop.applied + 1, batch({ ...command, kiosk: 9, clerk: 'eve', at: 0 }));
      expect(results, `seed ${seed}`).toEqual([{ ...shop.findKnownResult(command), duplicate: true }]);
    }
    expect(readState(shop).slice(1), `seed ${seed}`).toEqual(before);
  }
});
