/** Generates the work of a box office, with every command that a person can send, and reads back what a hand-in must preserve. */

import type { Command } from '../../../../shared/commands';
import { HOUR_MS, MINUTE_MS } from '../../../../shared/constants';
import { REFERENCED_KINDS } from '../../../../shared/domain/money/bankChecks';
import { sumAmounts } from '../../../../shared/domain/money/deposit';
import type { ClosedShift } from '../../../../shared/domain/money/shifts';
import {
  formatSaleId,
  listChecks,
  listUndeposited,
  type Sale,
  ShopState,
  toDepositAmounts,
  toSoldItems,
  toTicketSaleId,
} from '../../../core/tickets';
import { batch, bootstrap, event, fakeKey, type PartialCommand, PIN } from '../../../core/tickets/fixtures';
import { member } from '../../../paxos/fixtures';
import type { Random } from '../../../simulator/random';
import { TestLog } from './log';

const START = Date.UTC(2027, 0, 1);
export const LIST = '0123456789abcdef';
const DIGESTS = [...'abcdefgh'].map((letter) => letter.repeat(12));
const CLERKS = ['mia', 'ann', 'bob', 'cy'];
const EVENTS = ['match', 'gala', 'derby', 'cup'];

/** The commands that only change who the kiosks are, or what they hold. A hand-in never takes that. */
export const KIOSK_OPS = ['change', 'enrol', 'stolen', 'update', 'import', 'merge', 'write-off', 'withhold'] as const;
type Op = Exclude<Command['op'], (typeof KIOSK_OPS)[number]>;

/** Returns a site of three kiosks, each with an open shift, and with two events, a manager and a guest list. */
export function openOffice(): TestLog {
  const kiosks = [1, 2, 3];
  const founding = bootstrap(...EVENTS.slice(0, 2).map((id) => ({ ...event(id, 200), keep: 3, reentry: id === 'gala' })));
  const enrolments = kiosks.map((kiosk) => fakeKey(kiosk).enrolment);
  const log = new TestLog([
    { ...founding, members: kiosks.map((kiosk) => member(kiosk)), enrolments, manager: { id: 'mia', name: 'Mia', pin: PIN } },
  ]);
  for (const kiosk of kiosks) log.execute({ op: 'shift', kiosk, at: START + kiosk, action: { kind: 'open', float: 50_000 } });
  log.execute({ op: 'list', list: LIST, name: 'Presale', action: { kind: 'create', events: ['match', 'gala'], takesPlaces: true } });
  importCodes(log, DIGESTS.slice(0, 4));
  return log;
}

export function importCodes(log: TestLog, digests: readonly string[], takesPlaces = true, events = ['match', 'gala']): void {
  const fields = { op: 'list', list: LIST, name: 'Presale' } as const;
  log.execute({ ...fields, action: { kind: 'stage', draft: 'd', isFirst: true, digests: digests.join('') } });
  log.execute({ ...fields, action: { kind: 'change', events, takesPlaces, draft: { id: 'd', count: digests.length } } });
}

/** Applies so many random commands, and returns those that have succeeded. */
export function work(log: TestLog, random: Random, count: number): Op[] {
  return Array.from({ length: count }, () => {
    const steps = listSteps(log, random);
    const op = random.pick([
      ...(Object.keys(steps) as Op[]),
      'buy',
      'buy',
      'admit',
      'admit',
      'admit',
      'event',
      'event',
      'shift',
      'list',
    ] as const);
    const command = steps[op]();
    if (command === null) return [];
    return log.execute({ kiosk: 2, at: Math.max(START, log.shop.now) + MINUTE_MS, ...command }).ok ? [op] : [];
  }).flat();
}

function listSteps(log: TestLog, random: Random): Record<Op, () => PartialCommand | null> {
  const { shop } = log;
  const { inventory, shifts, lists, reserves } = shop;
  const pickAny = <T>(items: readonly T[]) => (items.length === 0 ? undefined : random.pick(items));
  const pool = random.pick(inventory.pools);
  const { id } = pool.spec;
  const inHours = (hours: number) => new Date(START + hours * HOUR_MS).toISOString();
  const drawer = pickAny(shifts.openShifts);
  const till = drawer === undefined ? {} : { kiosk: drawer.kiosk, shift: drawer.shift };
  const sale = pickAny(listSales(shop).slice(-4));
  const ticket = sale && random.pick(listTickets(sale));
  const hold = pickAny(pool.holds.all)?.id;
  const money = random.int(1, 30) * 100;
  const withTicket = (build: (sale: string, tickets: { event: string; number: number }[]) => PartialCommand) =>
    ticket === undefined ? null : build(ticket.sale, [{ event: ticket.event, number: ticket.number }]);
  const referenced = REFERENCED_KINDS.map((kind) => ({ kind, reference: String(money) }));
  const tickSome = (shift: number) => {
    const view = shop.shifts.view(shift);
    return (view === null ? [] : listChecks(shop, view)).filter((_, index) => (index + money / 100) % 3 > 0).map((check) => check.sale);
  };
  const listFields = { op: 'list', list: LIST, name: 'Presale' } as const;
  const reserve = reserves.open.find(({ kiosk }) => kiosk === 3);
  return {
    buy: () => ({
      op: 'buy',
      ...till,
      items: [{ event: id, category: random.pick(pool.categories).id, n: random.int(1, 3) }],
      secret: random.int(1, 2 ** 31),
      payment: random.pick([{ kind: 'cash' }, { kind: 'card' }, ...referenced] as const),
      ...(hold !== undefined && random.chance(0.5) && { hold }),
      ...(money % 300 === 0 && { pickUp: `Guest ${money}`, unapproved: true as const }),
    }),
    cancel: () => (sale === undefined ? null : { op: 'cancel', target: sale.requestId, restoresHold: true }),
    void: () =>
      withTicket((sold, tickets) => ({
        op: 'void',
        sale: sold,
        tickets,
        manager: true,
        ...(random.chance(0.2) ? { unpaid: true } : till),
      })),
    payment: () =>
      withTicket((sold) => ({
        op: 'payment',
        sale: sold,
        payment: random.pick([{ kind: 'cash' }, { kind: 'card' }, { kind: 'split', cash: 100 }, ...referenced] as const),
      })),
    print: () => withTicket((sold, tickets) => ({ op: 'print', sale: sold, tickets })),
    confirm: () => withTicket((sold, tickets) => ({ op: 'confirm', sale: sold, tickets })),
    replace: () =>
      withTicket((sold, tickets) => ({ op: 'replace', sale: sold, tickets, seed: String(random.int(1, 2 ** 31)).padStart(32, '0') })),
    admit: () => {
      const fields = { op: 'admit', action: random.pick(['in', 'in', 'in', 'out', 'undo'] as const), manager: true } as const;
      const number = lists.get(LIST)!.erased ? null : lists.findNumber(LIST, random.pick(DIGESTS.slice(2, 6)));
      if (number !== null && random.chance(0.4)) return { ...fields, list: LIST, event: id, gate: id, number };
      if (ticket === undefined) return null;
      const numbers = shop.sale(ticket.sale)!.items.flatMap((item) => (item.event === ticket.event ? item.tickets : []));
      const tickets = numbers.map((other) => ({ number: other, secret: shop.ticketSecrets({ ...ticket, number: other }).at(-1)! }));
      const group = fields.action !== 'out' && ticket.number % 3 === 0 && { manual: true as const, group: { tickets, spares: [] } };
      return { ...fields, ...ticket, gate: ticket.event, secret: shop.ticketSecrets(ticket).at(-1), ...group };
    },
    hold: () => ({
      op: 'hold',
      action:
        hold !== undefined && random.chance(0.3)
          ? { kind: 'release', hold }
          : {
              kind: 'make',
              event: id,
              n: random.int(1, 9),
              for: 'Lee',
              until: inHours(random.pick([1, 40, 41])),
              ...(random.chance(0.3) && hold && { replaces: hold }),
            },
    }),
    event: () => {
      const change = { kind: 'change', event: id } as const;
      const categories = [{ id: random.pick(['adult', 'vip']), name: 'Seat', price: money }];
      const actions = [
        { kind: 'create', event: event(random.pick(EVENTS), 50) },
        { kind: random.pick(['open', 'close', 'open', 'postpone', 'revalidate'] as const), event: id },
        { kind: random.chance(0.3) ? 'cancel' : 'open', event: id },
        { ...change, name: `Game ${money}`, keep: random.int(0, 3), uid: `uid${money}` },
        { ...change, starts: inHours(random.int(48, 99)), reentry: true },
        { ...change, capacity: random.int(100, 300) },
        { ...change, categories: random.chance(0.5) ? categories : [...categories, { id: 'child', name: 'Child', price: 500, quota: 90 }] },
      ] as const;
      return { op: 'event', action: random.pick(actions) } as PartialCommand;
    },
    package: () => {
      const terms = { name: 'Family', price: money, tickets: [{ category: pool.categories[0]!.id, n: 2 }], events: [id] };
      const kind = shop.packages.has('family') ? random.pick(['change', 'withdraw'] as const) : 'create';
      return { op: 'package', action: kind === 'withdraw' ? { kind, id: 'family' } : { kind, id: 'family', ...terms } };
    },
    clerk: () => {
      const target = random.pick(CLERKS);
      const fields = {
        name: `${target} ${money}`,
        permissions: [random.pick(['sell', 'clerks'] as const)],
        pin: { ...PIN, cost: random.int(10, 20) },
      };
      const patch = random.pick([
        { active: random.chance(0.4) },
        { pin: fields.pin },
        { permissions: fields.permissions },
        { name: fields.name },
      ]);
      return { op: 'clerk', action: shop.clerks.has(target) ? { kind: 'change', target, ...patch } : { kind: 'add', target, ...fields } };
    },
    list: () => {
      if (random.chance(0.5)) {
        importCodes(
          log,
          DIGESTS.filter((_, index) => index === 0 || random.chance(0.6)),
          random.chance(0.7),
          [...new Set(['match', id])],
        );
        return null;
      }
      const cards = { kind: 'cards', rules: [{ prefix: ';', field: random.int(0, 2) }] } as const;
      return {
        ...listFields,
        action: random.chance(0.1) ? { kind: 'erase' } : random.chance(0.5) ? cards : { kind: 'decline', events: [id] },
      } as PartialCommand;
    },
    shift: () => {
      if (drawer === undefined) return null;
      const { shift, kiosk } = drawer;
      const moves = (['in', 'out', 'drop'] as const).map((kind) =>
        kind === 'drop' ? { kind, shift, cents: money } : { kind, shift, cents: money, reason: 'Ice' },
      );
      const last = random.chance(0.5) ? ({ kind: 'close', shift, counted: money, checks: tickSome(shift) } as const) : moves[0]!;
      return { op: 'shift', kiosk, action: random.pick([...moves, { kind: 'float', shift, float: 50_000 + money } as const, last]) };
    },
    recount: () => {
      const shift = random.int(1, 3);
      return { op: 'recount', shift, counted: money, reason: 'Miscounted', ...(money % 200 === 0 && { checks: tickSome(shift) }) };
    },
    bank: () => {
      if (money % 300 === 0) return { op: 'bank', action: { kind: 'take-back', deposit: 1, reason: 'Wrong bag' } };
      const parts = listUndeposited(shop).map((shift) => toDepositAmounts(shifts.view(shift) as ClosedShift));
      // The added amount covers the starting cash, which few of these counts reach.
      const added = { cents: 1_000_000, reason: 'Found' };
      return { op: 'bank', action: { kind: 'make', total: sumAmounts(parts, added.cents).total, added, bag: String(money) } };
    },
    paid: () => withTicket((sold) => ({ op: 'paid', sale: sold })),
    site: () => ({ op: 'site', place: `Hall ${money}` }),
    'reset-code': () => ({ op: 'reset-code', hash: String(money).padStart(64, '0') }),
    lend: () => ({ op: 'lend', kiosk: 3, incarnation: 'incarnation3', after: reserves.findNewestId(3), wanted: [{ event: id, n: 2 }] }),
    settle: () =>
      reserve === undefined ? null : { op: 'settle', kiosk: 3, incarnation: 'incarnation3', reserve: reserve.id, sales: [], last: true },
  };
}

function listSales({ sales }: ShopState): Sale[] {
  return Array.from({ length: sales.count }, (_, row) => sales.read(row)).filter(({ status }) => status !== 'never');
}

function listTickets(sale: Sale) {
  const id = toTicketSaleId(formatSaleId(sale), sale.secret);
  return toSoldItems(sale).flatMap(({ event, tickets }) => tickets.map((number) => ({ sale: id, event, number })));
}

/**
 * Reads a state as its users see it, without the code of hand-ins.
 * @param lost the log whose codes are tried at the gate
 */
export function observe(shop: ShopState, lost: ShopState) {
  const byId = <T extends { id: string }>(items: Iterable<T>) => [...items].sort((a, b) => a.id.localeCompare(b.id));
  const events = byId(shop.events()).map(
    ({ id, name, starts, ends, salesEnd, uid, reentry, keep, capacity, sold, open, cancelled, postponed, ...rest }) => ({
      ...{ id, name, starts, ends, salesEnd, uid, capacity, sold, open, cancelled, postponed },
      ...{ reentry: reentry ?? false, keep: keep ?? 0, prices: byId(rest.categories), holds: byId(rest.holds ?? []) },
    }),
  );
  const lists = shop.lists.all.map(({ id, erased, count, takesPlaces, cards, declined = [], events: its }) =>
    erased
      ? id
      : {
          count,
          takesPlaces,
          cards,
          declined: declined.toSorted(),
          events: byId(its.flatMap(({ event, removed }) => (removed ? [] : { id: event }))),
        },
  );
  const drawers = shop.shifts.list(null, Infinity).map(({ shift, float, totals: { cashIn, cashOut, drops }, expected, closed }) => {
    const late = (closed?.reportedSince?.cash.cents ?? 0) - (closed?.cancelledSince?.cash.cents ?? 0);
    return {
      shift,
      float,
      cashIn,
      cashOut,
      drops,
      expected: expected + late,
      counted: closed?.counted,
      recounted: closed?.recounts?.at(-1)?.counted,
    };
  });
  const gate = new ShopState(shop.snapshot());
  const scan = (code: object, event: string) => {
    const command = {
      op: 'admit',
      action: 'in',
      requestId: `scan${gate.applied}`,
      kiosk: 1,
      clerk: 'ann',
      issued: gate.applied,
      at: 0,
      gate: event,
      event,
      ...code,
    };
    const result = gate.apply(gate.applied + 1, batch(command as Command))[0]!;
    return result.ok ? 'admits' : result.reason === 'already_used' || result.reason === 'replaced' ? result.reason : 'refused';
  };
  const tickets = listSales(lost)
    .filter(({ status }) => status !== 'cancelled')
    .flatMap(listTickets)
    .flatMap((ticket) =>
      lost.ticketSecrets(ticket).map((secret) => `${Object.values(ticket)} ${secret}: ${scan({ ...ticket, secret }, ticket.event)}`),
    );
  const guests = events.flatMap(({ id }) =>
    DIGESTS.map((digest) => {
      const number = gate.lists.get(LIST)!.erased ? null : gate.lists.findNumber(LIST, digest);
      return `${id} ${digest}: ${number === null ? 'refused' : scan({ list: LIST, number }, id)}`;
    }),
  );
  const pickUps = listSales(shop).flatMap(({ status, pickUp, secret, handOver }) =>
    pickUp === undefined || status !== 'live' ? [] : `${pickUp} ${secret} ${JSON.stringify(handOver!.first)}`,
  );
  return {
    pickUps: pickUps.sort(),
    deposits: shop.deposits.all
      .map(({ requestId, shifts, added, takenBack }) => ({ requestId, sums: sumAmounts(shifts, added?.cents), takenBack }))
      .sort((a, b) => a.requestId.localeCompare(b.requestId)),
    venue: shop.venueSettings,
    events,
    packages: byId(shop.packages.values()),
    clerks: byId(shop.clerks.values()),
    lists,
    drawers,
    tickets,
    guests,
  };
}
