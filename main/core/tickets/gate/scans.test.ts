// @slow: it runs for seconds.

import { expect, it } from 'vitest';
import type { AdmitCommand, GateAction } from '../../../../shared/commands/gate/admit.format';
import { byDepth } from '../../../../shared/testing/depth';
import { Random } from '../../../simulator/random';
import { applyOne, bootstrapSite, buy, event } from '../fixtures';
import { Ledger } from '../ledger';
import { ShopState } from '../shopState';
import { fakeDigests, fakeList } from '../testing/lists';
import { Model } from '../testing/model';
import { identifyTicket, listArrivals } from './scans';

const SEEDS = Array.from({ length: byDepth({ quick: 40, all: 100, nightly: 5_000 }) }, (_, index) => index + 1);
const LIST = fakeList('a');
const TICKETS = [
  { sale: '2.1', number: 1 },
  { list: LIST.list, number: 1 },
] as const;
const CUT_OFF_GATES = [2, 3];

/**
 * Lets people come and go at one online gate and two cut-off ones, which report in any order at the end.
 * @param copyCount how many people have each ticket
 * @param skewMs how wrong the clock of a cut-off gate may be
 */
function playEvening(seed: number, copyCount: number, skewMs: number) {
  const random = new Random(seed);
  const match = { ...event('match', 10), reentry: true };
  const shop = bootstrapSite(match);
  const model = new Model([match]);
  const apply = (command: Parameters<typeof applyOne>[1]) => {
    const full = { requestId: `r${shop.applied}`, kiosk: 1, clerk: 'ann', issued: 0, at: 0, ...command };
    const result = applyOne(shop, full);
    model.check(shop.applied, { kind: 'batch', at: full.at, commands: [full] }, [result]);
    return result;
  };
  apply(buy('sale', '1 match'));
  const settings = { events: ['match'], takesPlaces: false };
  apply({ ...LIST, action: { kind: 'create', ...settings } });
  apply({ ...LIST, action: { kind: 'stage', draft: 'one', isFirst: true, digests: fakeDigests([1]) } });
  apply({ ...LIST, action: { kind: 'change', ...settings, draft: { id: 'one', count: 1 } } });

  const cutOff = (kiosk: number) => {
    const known = new ShopState(shop.snapshot());
    return { kiosk, known, ledger: new Ledger(() => known, []), skewMs: random.int(-skewMs, skewMs), reports: [] as AdmitCommand[] };
  };
  const gates = new Map<number, ReturnType<typeof cutOff>>();
  const people = TICKETS.flatMap((ticket) => Array.from({ length: copyCount }, () => ({ ticket, isInside: false, hasCome: false })));
  let now = 1_000_000;
  const scan = (kiosk: number, action: GateAction, ticket: (typeof TICKETS)[number]) => {
    now += 1_000;
    const command = { op: 'admit', action, ...ticket, event: 'match', gate: 'match', kiosk, clerk: 'ann', requestId: `s${now}` } as const;
    const gate = gates.get(kiosk);
    if (gate === undefined) return apply({ ...command, at: now }).ok;
    const record = gate.ledger.planCommand({ ...command, issued: gate.known.applied, at: 0 }, now + gate.skewMs, []);
    if ('ok' in record) return false;
    gate.ledger.add(record);
    gate.reports.push(record.command as AdmitCommand);
    return true;
  };
  for (let step = 0; step < 14; step += 1) {
    for (const kiosk of CUT_OFF_GATES) if (!gates.has(kiosk) && random.chance(0.3)) gates.set(kiosk, cutOff(kiosk));
    const [person, kiosk] = [random.pick(people), random.int(1, 3)];
    if (person.isInside) {
      expect(scan(kiosk, 'out', person.ticket), `seed ${seed}: an exit is always recorded`).toBe(true);
      person.isInside = false;
    } else if (scan(kiosk, 'in', person.ticket)) {
      const isSentBack = random.chance(0.2) && scan(kiosk, 'undo', person.ticket);
      if (!isSentBack) Object.assign(person, { isInside: true, hasCome: true });
    }
  }
  apply({ op: 'event', action: { kind: 'open', event: 'match' }, at: now + skewMs });
  for (let waiting = [...gates.values()]; ;) {
    waiting = waiting.filter(({ reports }) => reports.length > 0);
    if (waiting.length === 0) return { shop, people, pool: shop.inventory.get('match')! };
    apply(random.pick(waiting).reports.shift()!);
  }
}

it('once all gates have reported, the count is the people inside, with copies and whatever the clocks show', () => {
  for (const seed of SEEDS) {
    const { pool, people } = playEvening(seed, 3, 30_000);
    expect(pool.insideCount, `seed ${seed}`).toBe(people.filter(({ isInside }) => isInside).length);
  }
});

it('honest guests raise no alarm, are counted once, and may return only if they have left', () => {
  for (const seed of SEEDS) {
    const { shop, pool, people } = playEvening(seed, 1, 0);
    expect(shop.reserves.alarms, `seed ${seed}`).toEqual([]);
    for (const { ticket, isInside, hasCome } of people) {
      const arrivals = listArrivals(shop.scans.list(identifyTicket(pool, ticket)));
      expect([arrivals.holder !== null, arrivals.others], `seed ${seed}`).toEqual([hasCome, []]);
      const { ok } = applyOne(shop, { op: 'admit', action: 'in', ...ticket, event: 'match', gate: 'match' });
      expect(ok, `seed ${seed}`).toBe(!isInside);
    }
  }
});

it('an exit of somebody who never came in counts for nothing', () => {
  const shop = bootstrapSite({ ...event('match', 10), reentry: true });
  applyOne(shop, buy('sale', '1 match'));
  const scan = (action: GateAction) => applyOne(shop, { op: 'admit', action, ...TICKETS[0], event: 'match', gate: 'match' });
  expect([scan('out'), scan('out'), scan('in'), scan('in')]).toMatchObject([
    { ok: true, unmatched: true, inside: 0 },
    { ok: true, unmatched: true, inside: 0 },
    { ok: true, inside: 1 },
    { reason: 'already_used' },
  ]);
});
