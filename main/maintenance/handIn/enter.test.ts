// @slow: it runs for seconds.

import { readFile } from 'node:fs/promises';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SaleView } from '../../../shared/api/service';
import type { Enrolment } from '../../../shared/domain/site/enrolment';
import type { CategorySpec } from '../../../shared/domain/site/site';
import { byDepth } from '../../../shared/testing/depth';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { ShopState } from '../../core/tickets';
import { bootstrap, event, PIN, recovery } from '../../core/tickets/fixtures';
import { Model } from '../../core/tickets/testing/model';
import { Keyring } from '../../io/site/keyring';
import { derivePublicKeys, enrolRoot, generateKeys, signEnrolment } from '../../io/site/keys';
import { signTicketCode } from '../../io/site/ticketCode';
import { member } from '../../paxos/fixtures';
import { SalesTotals } from '../../reports/sales/salesTotals';
import { readCode } from '../../service/requests/gate/codes';
import { listReserveAlarms } from '../../service/status/reserveViews';
import { HistoryVerifier } from '../operator/historyVerifier';
import { countNews, summarizeHandIn } from '.';
import { TestLog, UID } from './testing/log';

function listSales({ shop }: TestLog): SaleView[] {
  const rows = Array.from({ length: shop.sales.count }, (_, row) => shop.sales.read(row));
  return rows.filter(({ status }) => status !== 'never').map((sale) => shop.view(sale));
}

function listTickets(log: TestLog) {
  const { sales, admissions } = log.shop;
  return listSales(log).flatMap(({ sale, items }) =>
    items[0]!.tickets.map((number, ticketIndex) => ({
      key: `${sale} ${number}`,
      sale,
      number,
      isRefunded: items[0]!.states[ticketIndex] === 'void',
      isUsed: admissions.find({ sale: sales.find(sale)!.row, ticketIndex }) !== null,
    })),
  );
}

function audit({ entries }: TestLog) {
  const verifier = new HistoryVerifier();
  for (const entry of entries) expect(verifier.verify(JSON.parse(JSON.stringify(entry)))).toBeNull();
  return verifier.computeTotals();
}

const listRepeated = (numbers: readonly number[]) => new Set(numbers.filter((number, index) => numbers.indexOf(number) !== index));

const stepsArbitrary = fc.array(
  fc.record({ kind: fc.constantFrom('sell', 'sell', 'refund', 'refund', 'admit', 'cancel'), pick: fc.nat(99), byCard: fc.boolean() }),
  { maxLength: 25, size: 'max' },
);

function run(log: TestLog, steps: typeof stepsArbitrary extends fc.Arbitrary<infer Steps> ? Steps : never): void {
  for (const { kind, pick, byCard } of steps) {
    const tickets = listTickets(log);
    const ticket = tickets[pick % tickets.length];
    if (kind === 'sell' || ticket === undefined) log.sell(1 + (pick % 3), { shift: 1, payment: { kind: byCard ? 'card' : 'cash' } });
    else if (kind === 'refund') log.refund(ticket.sale, ticket.number, { shift: 1 });
    else if (kind === 'admit') log.admit(ticket.sale, ticket.number);
    else log.execute({ op: 'cancel', target: log.shop.sale(ticket.sale)!.requestId });
  }
}

it('a sale that is handed in keeps the name, the price and the comp flag that the other log sold it with', async () => {
  const site = new TestLog();
  const other = site.fork();
  const setPrices = (log: TestLog, ...categories: CategorySpec[]) =>
    log.execute({ op: 'event', action: { kind: 'change', event: 'match', categories } });
  setPrices(other, { id: 'adult', name: 'Student', price: 700, comp: true }, { id: 'vip', name: 'Box', price: 9_000 });
  const sale = other.sell(1, { items: ['adult', 'vip'].map((category) => ({ event: 'match', category, n: 1 })), guest: 'Lee' })!;
  for (const log of [site, other]) setPrices(log, { id: 'adult', name: 'Senior', price: 900 });
  await site.enter(await other.handIn());
  expect(site.shop.sales.find(sale)!.items.map(({ categoryName, price, isComp }) => [categoryName, price, isComp])).toEqual([
    ['Student', 700, true],
    ['Box', 9_000, false],
  ]);
});

it('a log that takes the hand-in of a fork has every sale once, and an alarm for just the numbers that were sold twice', async () => {
  const property = fc.property(stepsArbitrary, stepsArbitrary, stepsArbitrary, fc.boolean(), fc.nat(5), async (...inputs) => {
    const [commonSteps, siteSteps, otherSteps, isSiteRecovered, commandsBeforeCrash] = inputs;
    const site = new TestLog([bootstrap(event('match', 24))]);
    site.execute({ op: 'shift', action: { kind: 'open', float: 100_000 } });
    run(site, commonSteps);
    const other = site.fork();
    (isSiteRecovered ? site : other).apply(recovery());
    site.skip(30);
    run(site, siteSteps);
    run(other, otherSteps);
    const [salesBefore, ticketsBefore] = [listSales(site), new Map(listTickets(site).map((ticket) => [ticket.key, ticket]))];
    const newSales = listSales(other).filter(({ sale, status }) => status !== 'cancelled' && site.shop.sale(sale) === null);

    const handIn = await other.handIn();
    const validCount = listTickets(other).filter(({ sale, isRefunded }) => !isRefunded && site.shop.sale(sale) === null).length;
    expect(await summarizeHandIn(handIn, site)).toMatchObject({ sales: newSales.length, tickets: validCount, cents: 1_200 * validCount });
    await site.enter(handIn, commandsBeforeCrash);
    expect(await site.enter(handIn)).toMatchObject({ ok: true });
    site.shop = new ShopState(site.shop.snapshot());
    const { applied } = site.shop;
    expect(await site.enter(handIn)).toMatchObject({ ok: true, sales: [], refunded: 0, used: 0 });
    expect(site.shop.applied).toBe(applied);

    const describeSales = (sales: readonly SaleView[]) =>
      sales.map(({ sale, requestId, clerk, kiosk, at, payment, total }) =>
        JSON.stringify([sale, requestId, clerk, kiosk, at, payment, total]),
      );
    expect(describeSales(listSales(site)).sort()).toEqual(describeSales([...salesBefore, ...newSales]).sort());
    const tickets = listTickets(site);
    const otherTickets = new Map(listTickets(other).map((ticket) => [ticket.key, ticket]));
    for (const { key, sale, isRefunded, isUsed } of tickets) {
      const [here, there] = [ticketsBefore.get(key), otherTickets.get(key)];
      const wasTouchedHere = [...ticketsBefore.values()].some((ticket) => ticket.sale === sale && (ticket.isUsed || ticket.isRefunded));
      const isCancelledTooLate = other.shop.sale(sale)?.status === 'cancelled' && wasTouchedHere;
      expect(isRefunded, key).toBe(Boolean(here?.isRefunded || (there?.isRefunded && !isCancelledTooLate)));
      expect(isUsed, key).toBe(Boolean(here?.isUsed || (there?.isUsed && !here?.isRefunded)));
    }

    const valid = tickets.filter(({ isRefunded }) => !isRefunded);
    const doubled = listRepeated(valid.map(({ number }) => number));
    const alarms = listReserveAlarms(site.shop, []);
    expect(new Set(alarms.flatMap(({ code, values }) => (code === 'note_sold_twice' ? [values[0]] : [])))).toEqual(doubled);
    const taken = tickets.filter(({ isRefunded, isUsed }) => !isRefunded || isUsed).map(({ number }) => number);
    for (const { note } of site.shop.reserves.alarms) {
      if (note.kind === 'sold_twice') expect(listRepeated(taken)).toContain(note.number);
    }

    const totals = new SalesTotals({ shop: () => site.shop, venueSettings: () => VENUE_SETTINGS, kioskName: String });
    const { cash, card } = (await totals.report({})).totals;
    const paid = tickets.filter(({ sale }) => site.shop.sale(sale)!.status !== 'cancelled');
    expect(await audit(site)).toMatchObject({
      sales: new Set(paid.map(({ sale }) => sale)).size,
      taken: 1_200 * paid.length,
      returned: paid.length - valid.length,
      givenBack: 1_200 * (paid.length - valid.length),
    });
    expect(cash + card).toBe(1_200 * valid.length);
    expect(site.shop.shifts.view(1)!.expected).toBe(100_000 + cash);
    expect(site.shop.events()[0]!.sold).toBe(new Set(taken).size);

    for (const { sale, number, isUsed } of valid.filter((ticket) => !doubled.has(ticket.number))) {
      expect(site.admit(sale, number)).toMatchObject(isUsed ? { reason: 'already_used' } : { ok: true });
      expect(site.refund(sale, number)).toMatchObject({ ok: true });
    }
    for (let sale = site.sell(1); sale !== null; sale = site.sell(1))
      expect(taken).not.toContain(site.shop.sale(sale)!.items[0]!.tickets[0]);
    site.execute({ op: 'shift', action: { kind: 'close', shift: 1, counted: 0 } });
    const model = new Model();
    for (const { slot, value, results } of site.entries) model.check(slot, value, results);
  });
  const sellMost = Array(5).fill({ kind: 'sell', pick: 2, byCard: false });
  const numRuns = byDepth({ quick: 20, all: 40, nightly: 2_000 });
  await fc.assert(property, { numRuns, examples: [[[], sellMost, sellMost, true, 2]] });
});

describe('a hand-in', () => {
  /** Returns two logs that share the sale 2.1, of the tickets 1 and 2. */
  function fork(spec = event('match', 100)) {
    const site = new TestLog([bootstrap(spec)]);
    site.sell(2);
    const other = site.fork();
    site.apply(recovery());
    return { site, other };
  }

  it('frees no number, and raises no alarm for one that was refunded and sold again', async () => {
    const { site, other } = fork();
    for (const number of [1, 2]) other.refund('2.1', number);
    other.refund(other.sell(1)!, 1);
    other.sell(1);
    const report = await site.enter(await other.handIn());
    expect(report).toMatchObject({ sales: { length: 2 }, notes: [], refunded: 3 });
    expect(await readFile(report.ok ? report.differences! : '', 'utf8')).toMatch(
      /remain.\n\nrefunded seats of match that stay off sale.*: 1;.*\n$/,
    );
    expect(site.shop.events()[0]).toMatchObject({ sold: 1, heldBack: 1, remaining: 98 });
  });

  it.each<[string, (site: TestLog) => unknown, string]>([
    ['untouched', () => ({ ok: true }), 'cancelled'],
    ['printed', (site) => site.execute({ op: 'print', sale: '2.1', tickets: [{ event: 'match', number: 2 }] }), 'live'],
    ['given a receipt', (site) => site.execute({ op: 'print', sale: '2.1', tickets: [], receipt: true }), 'live'],
    ['used', (site) => site.admit('2.1', 1), 'live'],
    ['partly refunded', (site) => site.refund('2.1', 1), 'live'],
  ])('that has cancelled a sale which is %s here cancels it only if nobody got anything', async (_what, prepare, status) => {
    const { site, other } = fork();
    expect(other.execute({ op: 'cancel', target: other.shop.sale('2.1')!.requestId })).toMatchObject({ sale: '2.1' });
    expect(prepare(site)).toMatchObject({ ok: true });
    const handIn = await other.handIn();
    const { differences } = (await site.enter(handIn)) as { differences: string | null };
    expect(site.shop.sale('2.1')!.status).toBe(status);
    if (status === 'live') expect(await readFile(differences!, 'utf8')).toContain('cancelled there, but printed');
    // The log keeps the rule by itself, because the ticket may be printed while the command is on its way.
    const { sale, history } = handIn.log!.sales[0]!;
    site.execute({ op: 'import', sale, history });
    expect(site.shop.sale('2.1')!.status).toBe(status);
  });

  it('leaves one sale and no refund in the audit, if a request was sent and then served from the reserve', async () => {
    const site = new TestLog();
    site.sell(2);
    const { sale } = (await site.handIn()).log!.sales[0]!;
    const items = [{ ...sale.items[0]!, tickets: [7, 8] }];
    expect(site.execute({ op: 'import', sale: { ...sale, sale: '1.1001', items, gaveUp: true } })).toMatchObject({
      notes: [{ kind: 'replaced' }],
    });
    expect(await audit(site)).toMatchObject({ sales: 1, taken: 2_400, returned: 0, givenBack: 0 });
  });

  it('takes its numbers from those that a recovery has frozen, and learns of their admissions', async () => {
    const old = new TestLog();
    old.sell(1);
    const recovered = old.fork();
    recovered.apply(recovery([{ event: 'match', n: 5 }]));
    const sale = old.sell(2)!;
    old.refund('2.1', 1);
    const scan = { op: 'admit', action: 'in', sale, event: 'match', number: 2, gate: 'match' } as const;
    expect(recovered.execute({ ...scan, secret: old.shop.ticketSecrets(scan)[0] })).toMatchObject({ ok: true, unreported: true });
    const [ofOld, ofRecovered] = [await old.handIn(), await recovered.handIn()];
    for (const [site, handIn] of [
      [old, ofRecovered],
      [recovered, ofOld],
    ] as const) {
      expect(await site.enter(handIn)).toMatchObject({ ok: true, notes: [] });
      expect([site.admit(sale, 2), site.admit(sale, 3)]).toMatchObject([{ reason: 'already_used' }, { ok: true }]);
    }
    const reserve = recovered.shop.reserves.frozen.all[0]!.id;
    recovered.execute({ op: 'write-off', reserve, soldUpTo: [{ event: 'match', upTo: 0 }] });
    expect(recovered.shop.events()[0]).toMatchObject({ sold: 2, remaining: 98 });
  });

  it('keeps apart two sales with one id, also when the result is handed in', async () => {
    const site = new TestLog();
    const [other, third] = [site.fork(), site.fork()];
    expect([site.sell(1), other.sell(2)]).toEqual(['2.1', '2.1']);
    other.refund('2.1', 1);
    await site.enter(await other.handIn());
    expect(listSales(site).map(({ items }) => items[0]!.states)).toEqual([['good'], ['void', 'good']]);
    third.skip(9);
    await third.enter(await other.handIn());
    expect(await third.enter(await site.handIn())).toMatchObject({ sales: [{ total: 1_200 }] });
  });

  it('does not use a ticket again whose scan was undone, or that was made valid again', async () => {
    const site = new TestLog();
    site.sell(2);
    site.admit('2.1', 1);
    const other = site.fork();
    site.admit('2.1', 1, 'undo');
    expect(await site.enter(await other.handIn())).toMatchObject({ used: 0 });
    other.admit('2.1', 2);
    site.execute({ op: 'event', action: { kind: 'revalidate', event: 'match' } });
    expect(await site.enter(await other.handIn())).toMatchObject({ used: 0 });
  });

  it('raises an alarm for a ticket that admitted somebody on each side, or was refunded here', async () => {
    const { site, other } = fork();
    for (const number of [1, 2]) other.admit('2.1', number);
    site.admit('2.1', 1);
    site.refund('2.1', 2);
    expect(await site.enter(await other.handIn())).toMatchObject({ notes: [{ kind: 'admitted_twice' }, { kind: 'admitted_invalid' }] });
  });

  it('counts and lists a ticket that was refunded on each side, but no refund that both have', async () => {
    const site = new TestLog([bootstrap(event('match', 24))]);
    site.sell(3);
    site.refund('2.1', 1);
    const other = site.fork();
    site.refund('2.1', 2);
    site.apply({ kind: 'batch', at: 9_000, commands: [] });
    for (const number of [2, 3]) other.refund('2.1', number, { at: 5_000 });
    const refundedTwice = { tickets: 1, cents: 1_200 };
    expect(await site.enter(await other.handIn())).toMatchObject({ refunded: 1, refundedTwice });
    // The manager is asked even if there is nothing else.
    const question = await summarizeHandIn(await other.handIn(), site);
    expect([question.refundedTwice, countNews(question)]).toEqual([refundedTwice, 1]);
    const { differences } = (await site.enter(await other.handIn())) as { differences: string };
    expect((await readFile(differences, 'utf8')).match(/ticket .* refunded twice/g)).toEqual(['ticket match 2 was refunded twice']);
  });

  it('enters comps and sales from holds, and lists what is declined', async () => {
    const match = event('match', 100);
    const comp = { id: 'guest', name: 'Guest', price: 0, comp: true as const };
    const { site, other } = fork({ ...match, reentry: true, categories: [...match.categories, comp] });
    const hold = (name: string) => {
      other.execute({ op: 'hold', action: { kind: 'make', event: 'match', n: 1, for: name, until: '2030-01-01T00:00:00Z' } });
      return `${other.shop.applied}.1`;
    };
    const fromHold = other.sell(1, { hold: hold('Kim') })!;
    const free = other.sell(1, { items: [{ event: 'match', category: 'guest', n: 1 }], guest: 'Lee', host: 'Ben' })!;
    hold('Max');
    other.execute({ op: 'shift', action: { kind: 'open', float: 5_000 } });
    const inShift = other.sell(1, { shift: 1 })!;
    site.execute({ op: 'shift', action: { kind: 'open', float: 0 } });
    other.execute({ op: 'event', action: { kind: 'create', event: event('gala', 5) } });
    other.sell(1, { items: [{ event: 'gala', category: 'adult', n: 2 }] });
    other.execute({ op: 'clerk', action: { kind: 'add', target: 'mia', name: 'Mia', pin: PIN, permissions: ['clerks'] } });
    other.execute({ op: 'replace', sale: '2.1', tickets: [{ event: 'match', number: 2 }], seed: '0'.repeat(32) });
    other.admit('2.1', 1);
    await site.enter(await other.handIn(), undefined, 'declined');
    other.admit('2.1', 1, 'out');

    const report = await site.enter(await other.handIn(), undefined, 'declined');
    expect([fromHold, free, inShift].map((sale) => site.shop.sale(sale))).toMatchObject([
      { heldFor: 'Kim' },
      { comp: { guest: 'Lee', host: 'Ben' } },
      { shift: null },
    ]);
    const text = await readFile(report.ok ? report.differences! : '', 'utf8');
    const lines = [
      'ticket match 1 left',
      'gala 1-2, $24.00 cash',
      'held for Max',
      'new event: Event gala',
      'new clerk: Mia',
      'starting cash of $50.00',
      '1 ticket replaced',
    ];
    for (const line of lines) expect(text).toContain(line);
    expect(text).not.toContain('new event: Event match');
    expect(report).toMatchObject({ notes: [], lost: { sales: 1, cents: 2_400, events: ['gala'] } });
    expect(listReserveAlarms(site.shop, [])).toMatchObject([{ code: 'note_event_lost' }]);
    site.execute({ op: 'event', action: { kind: 'create', event: event('gala', 5) } });
    expect(await site.enter(await other.handIn())).toMatchObject({ sales: [{ total: 2_400 }], lost: { sales: 0 } });
    expect(listReserveAlarms(site.shop, [])).toEqual([]);
  });

  it("takes nothing of another site's log", async () => {
    const { site, other } = fork();
    other.sell(1);
    const handIn = await other.handIn();
    const report = await site.enter({ ...handIn, log: { ...handIn.log!, uid: 'elsewhere' } });
    expect(report).toMatchObject({ sales: [], warnings: [{ code: 'hand_in_of_other_site' }] });
  });

  it('makes the codes valid that any kiosk of its log has printed, unless that one is stolen', async () => {
    const [first, second, third, missed, reused, thief] = Array.from({ length: 6 }, generateKeys);
    const enrol = (kiosk: number, keys = first!) => signEnrolment(UID, { kiosk, ...derivePublicKeys(keys), by: 1 }, first!.signing);
    const pins = [enrolRoot(UID, 1, first!), enrol(2, second), enrol(3, third)];
    const site = new TestLog([{ ...bootstrap(event('match', 100)), members: [1, 2, 3].map((kiosk) => member(kiosk)), enrolments: pins }]);
    const common = site.sell(1)!;
    const other = site.fork();
    site.apply({ ...recovery(), keys: [{ enrolment: pins[2]!, state: 'stolen' }] });
    site.skip(10);
    const own = site.sell(1)!;
    const pair = (log: TestLog, enrolment: Enrolment) =>
      log.execute({ op: 'enrol', enrolment, name: 'x', host: 'x', port: 1, votes: true });
    pair(site, enrol(4, reused));
    for (const enrolment of [enrol(4, missed), enrol(5, thief)]) pair(other, enrolment);
    other.execute({ op: 'stolen', kiosks: [5] });
    const handedIn = other.sell(1)!;
    other.execute({ op: 'print', kiosk: 4, sale: common, tickets: [{ event: 'match', number: 1 }] });
    const check = (sale: string, kiosk: number, keys = first!) => {
      const { shop } = sale === own ? site : other;
      const ticket = { sale, event: 'match', number: shop.sale(sale)!.items[0]!.tickets[0]! };
      const code = signTicketCode({ ...ticket, secret: shop.ticketSecrets(ticket)[0]! }, { uid: UID, kiosk, key: keys.signing });
      const result = readCode(code, new Keyring(UID, [], { keys: site.shop.roster.keys, log: null }), site.shop);
      if (!result.ok) return false;
      const { ok: _, ...scan } = result;
      return site.fork().execute({ op: 'admit', action: 'in', gate: 'match', ...scan }).ok;
    };
    expect([check(handedIn, 2, second), check(handedIn, 4, missed), check(common, 4, missed)]).toEqual([false, false, false]);

    await site.enter(await other.handIn());
    site.shop = new ShopState(site.shop.snapshot());
    expect([check(handedIn, 2, second), check(handedIn, 4, missed), check(common, 4, missed)]).toEqual([true, true, true]);
    expect([check(own, 4, reused), check(own, 4, missed)]).toEqual([true, false]);
    expect([check(handedIn, 3, third), check(handedIn, 5, thief)]).toEqual([false, false]);
  });
});

it('a handed-in sale keeps its packages and their shares, although this log has lost the package', async () => {
  const games = Array.from({ length: 25 }, (_, index) => event(index === 0 ? 'match' : `game${index}`, 10));
  const site = new TestLog([bootstrap(...games)]);
  const other = site.fork();
  site.apply(recovery());
  const terms = { id: 'season', name: 'Season', price: 20_001, tickets: [{ category: 'adult', n: 1 }], events: games.map(({ id }) => id) };
  other.execute({ op: 'package', action: { kind: 'create', ...terms } });
  const sale = other.sell(1, { packages: [{ package: 'season', n: 2 }] })!;
  other.refund(sale, 1);
  const report = await site.enter(await other.handIn());
  expect(report).toMatchObject({ ok: true, notes: [], refunded: 1 });
  const read = ({ shop }: TestLog) => {
    const { packages, total, items } = shop.sale(sale)!;
    return { packages, total, items: items.map(({ price, states }) => ({ price, states })) };
  };
  expect(read(site)).toEqual(read(other));
  expect(read(site).packages).toHaveLength(2);
  expect(site.shop.packages).toEqual(other.shop.packages);
});

it('a hand-in warns of a sale that this log has with other numbers', async () => {
  const site = new TestLog();
  const other = site.fork();
  other.skip(1);
  site.sell(2);
  other.sell(1);
  site.apply(other.entries.at(-1)!.value);
  expect(await site.enter(await other.handIn())).toMatchObject({
    warnings: [{ code: 'sale_renumbered', values: ['3.1', 'match 1', 'match 3'] }],
  });
});
