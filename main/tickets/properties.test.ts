import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Command, commandSchema } from '../../shared/commands';
import type { BuyCommand } from '../../shared/commands/buy';
import type { ClerkAction } from '../../shared/commands/clerk';
import type { EventAction } from '../../shared/commands/event';
import type { CommandResult } from '../../shared/commands/results';
import type { ShiftCommand } from '../../shared/commands/shift';
import type { Gate } from '../../shared/domain/gate';
import type { SoldItem } from '../../shared/domain/sales';
import type { EventSpec } from '../../shared/domain/site';
import { type Value, valueSchema } from '../log/values';
import { NO_OP } from '../paxos';
import { batch, bootstrap, event } from './fixtures';
import { Tickets } from './index';

const POOLS = [event('match', 30), { ...event('gala', 7), reentry: true }, event('solo', 1)];
const RUNS = 150;

const item = fc.record({
  event: fc.constantFrom('match', 'match', 'gala', 'solo', 'opera'),
  category: fc.constantFrom('adult', 'adult', 'child', 'vip'),
  n: fc.integer({ min: 1, max: 6 }),
});
/** Few ids, so that repeated and reused ids are common. */
const base = {
  requestId: fc.integer({ min: 1, max: 25 }).map((n) => `r${n}`),
  kiosk: fc.integer({ min: 1, max: 3 }),
  clerk: fc.constantFrom('operator', 'ann'),
  issued: fc.constant(0),
  at: fc.nat(),
};
const saleName = fc.tuple(fc.integer({ min: 2, max: 13 }), fc.integer({ min: 1, max: 6 })).map(([slot, index]) => `${slot}.${index}`);
const buyCommand: fc.Arbitrary<Command> = fc
  .record({
    op: fc.constant('buy' as const),
    ...base,
    items: fc.array(item, { minLength: 1, maxLength: 3 }),
    payment: fc.constantFrom(
      undefined,
      undefined,
      { kind: 'cash' as const, given: 3_000 },
      { kind: 'card' as const },
      { kind: 'free' as const },
      { kind: 'split' as const, cash: 700 },
    ),
    expects: fc.constantFrom(undefined, undefined, undefined, 1_200),
    hold: fc.option(saleName, { nil: undefined }),
    shift: fc.constantFrom(undefined, 1, 2),
  })
  .map((command) => commandSchema.parse(JSON.parse(JSON.stringify(command))));
const changeCommand: fc.Arbitrary<Command> = fc
  .record({
    op: fc.constant('change' as const),
    ...base,
    change: fc.record({ kind: fc.constantFrom('add' as const, 'remove' as const), kiosk: fc.integer({ min: 1, max: 5 }) }),
    outcome: fc.constantFrom('already' as const, 'change_pending' as const, 'unknown_kiosk' as const, 'not_allowed' as const),
  })
  .map((command) => commandSchema.parse(command));
const undoing: fc.Arbitrary<Command> = fc.oneof(
  fc.record({ op: fc.constant('cancel' as const), ...base, target: fc.integer({ min: 1, max: 25 }).map((n) => `r${n}`) }),
  fc
    .record({
      op: fc.constant('void' as const),
      ...base,
      sale: saleName,
      shift: fc.constantFrom(undefined, undefined, 1, 2),
      manager: fc.constantFrom(undefined, true as const),
      tickets: fc.option(
        fc.array(fc.record({ event: fc.constantFrom('match', 'gala'), number: fc.integer({ min: 1, max: 4 }) }), {
          minLength: 1,
          maxLength: 2,
        }),
        { nil: undefined },
      ),
    })
    .map((command) => commandSchema.parse(JSON.parse(JSON.stringify(command)))),
  fc.record({
    op: fc.constant('payment' as const),
    ...base,
    sale: saleName,
    payment: fc.constantFrom({ kind: 'cash' as const }, { kind: 'card' as const }),
  }),
  fc.record({
    op: fc.constant('print' as const),
    ...base,
    sale: saleName,
    tickets: fc.array(fc.record({ event: fc.constantFrom('match', 'gala'), number: fc.integer({ min: 1, max: 4 }) }), {
      minLength: 1,
      maxLength: 2,
    }),
  }),
  fc.record({
    op: fc.constant('print' as const),
    ...base,
    sale: saleName,
    tickets: fc.constant<{ event: string; number: number }[]>([]),
    receipt: fc.constant(true as const),
  }),
  fc.record({
    op: fc.constant('confirm' as const),
    ...base,
    sale: saleName,
    missing: fc.constantFrom<number[][]>([0], [1]),
    tickets: fc.tuple(fc.record({ event: fc.constantFrom('match', 'gala'), number: fc.integer({ min: 1, max: 4 }) })),
  }),
  fc.record({
    op: fc.constant('confirm' as const),
    ...base,
    sale: saleName,
    missing: fc.constantFrom<number[][]>([0], [1]),
    tickets: fc.constant<{ event: string; number: number }[]>([]),
    receipt: fc.constant(true as const),
  }),
  fc.record({
    op: fc.constant('confirm' as const),
    ...base,
    sale: saleName,
    tickets: fc.tuple(fc.record({ event: fc.constantFrom('match', 'gala'), number: fc.integer({ min: 1, max: 4 }) })),
  }),
);
const holding: fc.Arbitrary<Command> = fc.record({
  op: fc.constant('hold' as const),
  ...base,
  action: fc.oneof(
    {
      weight: 3,
      arbitrary: fc.record({
        kind: fc.constant('make' as const),
        event: fc.constantFrom('match', 'match', 'gala', 'opera'),
        n: fc.integer({ min: 1, max: 6 }),
        for: fc.constant('Smith'),
        until: fc.nat().map((at) => new Date(at).toISOString()),
      }),
    },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('release' as const), hold: saleName }) },
  ),
});
/** Box office commands besides sales. */
const PIN = { cost: 14, salt: '0'.repeat(32), key: '0'.repeat(64) };
const clerkName = fc.constantFrom('ann', 'bob');
const office: fc.Arbitrary<Command> = fc.oneof(
  fc.record({
    op: fc.constant('admit' as const),
    ...base,
    action: fc.constantFrom('in', 'in', 'out', 'undo'),
    manager: fc.constant(true as const),
    sale: saleName,
    event: fc.constantFrom('match', 'gala'),
    number: fc.integer({ min: 1, max: 4 }),
    gate: fc.constantFrom<Gate>('match', 'gala', { from: 0, to: 1 }),
  }),
  fc.record({
    op: fc.constant('event' as const),
    ...base,
    action: fc.oneof(
      fc.record({ kind: fc.constantFrom('open' as const, 'close' as const), event: fc.constantFrom('match', 'solo', 'opera') }),
      fc.record({
        kind: fc.constant('change' as const),
        event: fc.constantFrom('match', 'gala'),
        capacity: fc.integer({ min: 1, max: 40 }),
      }),
      fc.record({
        kind: fc.constant('change' as const),
        event: fc.constantFrom('gala'),
        prices: fc.tuple(fc.record({ category: fc.constantFrom('adult', 'adult', 'vip'), price: fc.constantFrom(0, 700) })),
      }),
      fc.record({
        kind: fc.constant('change' as const),
        event: fc.constant('match'),
        quotas: fc.tuple(fc.record({ category: fc.constantFrom('adult', 'child'), quota: fc.constantFrom(null, 1, 4) })),
      }),
      fc.record({ kind: fc.constant('cancel' as const), event: fc.constantFrom('gala', 'solo') }),
      fc.constant({ kind: 'create' as const, event: event('matinee', 5) }),
    ),
  }),
  fc.record({
    op: fc.constant('clerk' as const),
    ...base,
    action: fc.oneof(
      fc.record({
        kind: fc.constant('add' as const),
        target: clerkName,
        name: fc.constant('Somebody'),
        permissions: fc.tuple(fc.constantFrom('clerks' as const, 'sell' as const)),
        pin: fc.constant(PIN),
      }),
      fc.record({ kind: fc.constant('change' as const), target: clerkName, active: fc.boolean() }),
    ),
  }),
  fc.record({
    op: fc.constant('shift' as const),
    ...base,
    action: fc.oneof(
      fc.record({ kind: fc.constant('open' as const), float: fc.constantFrom(0, 10_000) }),
      fc.record({ kind: fc.constant('close' as const), shift: fc.integer({ min: 1, max: 4 }), counted: fc.constant(10_000) }),
      fc.record({
        kind: fc.constantFrom('in' as const, 'out' as const),
        shift: fc.integer({ min: 1, max: 4 }),
        cents: fc.constantFrom(100, 20_000),
        reason: fc.constant('change'),
      }),
    ),
  }),
);
const value: fc.Arbitrary<Value> = fc.oneof(
  {
    weight: 8,
    arbitrary: fc
      .array(
        fc.oneof(
          { weight: 6, arbitrary: buyCommand },
          changeCommand,
          { weight: 3, arbitrary: undoing },
          { weight: 4, arbitrary: office },
          { weight: 2, arbitrary: holding },
        ),
        {
          minLength: 1,
          maxLength: 6,
        },
      )
      .map((commands) => batch(...commands)),
  },
  { weight: 1, arbitrary: fc.constant(NO_OP) },
);
const log = fc.array(value, { maxLength: 12 });

interface Played {
  readonly tickets: Tickets;
  readonly results: readonly { readonly command: Command; readonly result: CommandResult; readonly sale: string; readonly now: number }[];
  readonly hashes: readonly string[];
}

function play(values: readonly Value[]): Played {
  const tickets = new Tickets();
  tickets.apply(1, bootstrap(...POOLS));
  const results: Played['results'][number][] = [];
  const hashes: string[] = [];
  for (const entry of values) {
    const slot = tickets.applied + 1;
    const given = tickets.apply(slot, entry);
    hashes.push(tickets.hash);
    const commands = entry.kind === 'batch' ? entry.commands : [];
    expect(given).toHaveLength(commands.length);
    commands.forEach((command, index) => {
      results.push({ command, result: given[index]!, sale: `${slot}.${index + 1}`, now: tickets.now });
    });
  }
  return { tickets, results, hashes };
}

interface ModelSale {
  state: 'live' | 'cancelled' | 'void' | 'never';
  readonly asked: string;
  readonly name: string;
  readonly lines: readonly {
    readonly event: string;
    readonly category: string;
    readonly numbers: readonly number[];
    readonly price: number;
  }[];
  readonly claims: Map<string, number>;
  /** Refunded tickets: "event number". */
  readonly returned: Set<string>;
  kind: string;
  /** What of it is in the drawer. */
  cash: number;
  readonly shift: number | undefined;
}

interface ModelPool {
  capacity: number;
  open: boolean;
  cancelled: boolean;
  readonly out: Set<number>;
  readonly prices: Map<string, number>;
  readonly quotas: Map<string, number | null>;
  /** Number of sold tickets of each category. */
  readonly taken: Map<string, number>;
  holds: { readonly id: string; n: number; readonly until: number }[];
}

interface ModelShift {
  readonly whose: string;
  open: boolean;
  cash: number;
}

/** A simple model to compare with: a list of all free numbers, and all requests ever made. */
class Model {
  private readonly pools = new Map(POOLS.map((pool) => [pool.id, modelPool(pool)]));
  /** Tickets that let somebody in: whether that person is out now, and had been in before. */
  private readonly used = new Map<string, { readonly out: boolean; readonly again: boolean }>();
  private readonly clerks = new Map<string, { manager: boolean; active: boolean }>();
  private readonly shifts: ModelShift[] = [];
  private closed = 0;
  private readonly settled = new Map<string, { asked: string; outcome: string }>();
  private readonly sales = new Map<string, ModelSale>();

  outcome(command: Command, name: string, now: number): string {
    for (const pool of this.pools.values()) pool.holds = pool.holds.filter(({ n, until }) => n > 0 && until > now);
    const { requestId, kiosk: _kiosk, clerk: _clerk, issued: _issued, at: _at, ...fingerprint } = command;
    const held = command.op === 'hold' && command.action.kind === 'make' ? { action: { ...command.action, until: undefined } } : {};
    const asked = JSON.stringify({
      ...fingerprint,
      ...held,
      reason: undefined,
      outcome: undefined,
      payment: undefined,
      expects: undefined,
      hold: undefined,
      shift: undefined,
      manager: undefined,
    });
    const sale = this.sales.get(requestId);
    if (sale !== undefined) {
      if (sale.state === 'never') return command.op === 'change' ? 'withdrawn' : 'cancelled';
      if (sale.asked !== asked) return 'id_reused';
      return sale.state === 'cancelled' ? 'cancelled' : linesText(sale.lines);
    }
    const known = this.settled.get(requestId);
    if (known !== undefined) return known.asked === asked ? known.outcome : 'id_reused';
    const outcome = this.execute(command, asked, name, now);
    if (!this.sales.has(requestId)) this.settled.set(requestId, { asked, outcome });
    return outcome;
  }

  private execute(command: Command, asked: string, name: string, now: number): string {
    switch (command.op) {
      case 'lend':
      case 'settle':
      case 'import':
      case 'write-off':
        throw new Error('reserves have their model in main/simulator/reserveChecker.ts');
      case 'hold': {
        const { action } = command;
        if (action.kind === 'release') {
          const hold = [...this.pools.values()].flatMap(({ holds }) => holds).find(({ id, n }) => id === action.hold && n > 0);
          if (hold === undefined) return 'unknown_hold';
          const { n } = hold;
          hold.n = 0;
          return `held ${n}`;
        }
        const pool = this.pools.get(action.event);
        if (pool === undefined) return 'unknown_event';
        if (!pool.open) return 'closed';
        const left = remainingIn(pool);
        if (action.n > left) return left === 0 ? 'sold_out' : 'not_enough';
        const until = Date.parse(action.until);
        if (until <= now) return 'too_late';
        pool.holds.push({ id: name, n: action.n, until });
        return `held ${action.n}`;
      }
      case 'buy':
        return this.sell(command, asked, name);
      case 'change':
        return command.outcome === 'already' ? 'ok' : command.outcome!;
      case 'cancel': {
        if (command.target === command.requestId) return 'not_allowed';
        const sale = this.sales.get(command.target);
        const settled = this.settled.get(command.target);
        if (sale === undefined && settled !== undefined)
          return /^(ok|undone|nothing|copies|confirmed|held)/.test(settled.outcome) ? 'not_allowed' : 'nothing';
        if (sale === undefined) this.sales.set(command.target, { ...NEVER, name, claims: new Map(), returned: new Set() });
        if (sale === undefined || sale.state === 'cancelled' || sale.state === 'never') return 'nothing';
        if (sale.state === 'void') return 'already_void';
        if (sale.returned.size > 0) return 'already_void';
        if (sale.claims.size > 0 || ticketsOf(sale.lines).some((ticket) => this.used.has(`${sale.name} ${ticket}`))) return 'printed';
        return this.pays(this.drawer(sale.shift), sale, sale.lines) ? this.takeBack(sale, 'cancelled', sale.lines) : 'not_allowed';
      }
      case 'void': {
        const sale = this.named(command.sale);
        if (sale === undefined) return 'unknown_sale';
        if (sale.state === 'cancelled') return 'cancelled';
        if (sale.state === 'void') return 'already_void';
        const named = command.tickets?.map((ticket) => `${ticket.event} ${ticket.number}`);
        if (named?.some((ticket) => !ticketsOf(sale.lines).includes(ticket))) return 'unknown_sale';
        if (named?.some((ticket) => sale.returned.has(ticket))) return 'already_void';
        const lines = sale.lines.flatMap((line) => {
          const numbers = line.numbers.filter((number) => {
            const ticket = `${line.event} ${number}`;
            return named === undefined ? !sale.returned.has(ticket) : named.includes(ticket);
          });
          return numbers.length === 0 ? [] : [{ ...line, numbers }];
        });
        if (!command.manager && ticketsOf(lines).some((ticket) => this.used.has(`${sale.name} ${ticket}`))) return 'already_used';
        const drawer = this.drawer(command.shift);
        if (command.shift !== undefined && !drawer?.open) return 'no_shift';
        return this.pays(drawer, sale, lines) ? this.takeBack(sale, 'void', lines) : 'not_allowed';
      }
      case 'payment': {
        const sale = this.named(command.sale);
        if (sale === undefined) return 'unknown_sale';
        if (sale.state !== 'live') return sale.state === 'void' ? 'already_void' : 'cancelled';
        if (sale.returned.size > 0) return 'already_void';
        const drawer = this.drawer(sale.shift);
        if (drawer?.open === false) return 'no_shift';
        const cash = command.payment.kind === 'card' ? 0 : sale.lines.reduce((sum, { numbers, price }) => sum + numbers.length * price, 0);
        if (drawer !== undefined && drawer.cash + cash - sale.cash < 0) return 'not_allowed';
        if (drawer !== undefined) drawer.cash += cash - sale.cash;
        sale.cash = cash;
        sale.kind = command.payment.kind;
        return 'ok payment';
      }
      case 'print': {
        const sale = this.named(command.sale);
        if (sale === undefined) return 'unknown_sale';
        if (command.receipt) {
          const before = sale.claims.get('receipt') ?? 0;
          sale.claims.set('receipt', before + 1);
          return `copies ${before}`;
        }
        if (sale.state !== 'live') return sale.state === 'void' ? 'already_void' : 'cancelled';
        const own = (ticket: { event: string; number: number }) =>
          sale.lines.some((line) => line.event === ticket.event && line.numbers.includes(ticket.number));
        if (!command.tickets.every(own)) return 'unknown_sale';
        if (command.tickets.some(({ event: of, number }) => sale.returned.has(`${of} ${number}`))) return 'already_void';
        const copies = command.tickets.map(({ event: of, number }) => {
          const before = sale.claims.get(`${of} ${number}`) ?? 0;
          sale.claims.set(`${of} ${number}`, before + 1);
          return before;
        });
        return `copies ${copies.join(',')}`;
      }
      case 'confirm': {
        const sale = this.named(command.sale);
        const own = (ticket: { event: string; number: number }) =>
          sale?.lines.some((line) => line.event === ticket.event && line.numbers.includes(ticket.number));
        if (sale === undefined || !command.tickets.every(own)) return 'unknown_sale';
        const pages = command.receipt ? ['receipt'] : command.tickets.map(({ event: of, number }) => `${of} ${number}`);
        if (!command.receipt && !pages.every((page) => sale.claims.has(page))) return 'not_allowed';
        for (const [index, page] of pages.entries()) {
          const copy = command.missing?.[index];
          if (copy === undefined || sale.claims.get(page) !== copy + 1) continue;
          if (copy === 0) sale.claims.delete(page);
          else sale.claims.set(page, copy);
        }
        return 'confirmed';
      }
      case 'admit': {
        const sale = this.named(command.sale);
        const ticket = `${command.sale} ${command.event} ${command.number}`;
        if (!sale?.lines.some((line) => line.event === command.event && line.numbers.includes(command.number))) return 'unknown_sale';
        const mayReturn = command.event === 'gala';
        const last = this.used.get(ticket);
        if (command.action !== 'in') {
          if (command.action === 'out' && !mayReturn) return 'not_allowed';
          if (last === undefined || last.out) return 'not_inside';
          if (command.action === 'undo' && sale.returned.has(`${command.event} ${command.number}`)) return 'already_void';
          if (command.action === 'out' || last.again) this.used.set(ticket, { ...last, out: true });
          else this.used.delete(ticket);
          return `ok ${command.action}, ${this.inside(command.event)} inside`;
        }
        if (sale.state !== 'live') return sale.state === 'void' ? 'already_void' : 'cancelled';
        if (sale.returned.has(`${command.event} ${command.number}`)) return 'already_void';
        if (this.pools.get(command.event)?.cancelled) return 'cancelled';
        if (typeof command.gate === 'string' && command.gate !== command.event) return 'wrong_event';
        if (last !== undefined && !(last.out && mayReturn)) return 'already_used';
        this.used.set(ticket, { out: false, again: last !== undefined });
        return `ok in, ${this.inside(command.event)} inside`;
      }
      case 'event':
        return this.inventory(command.action);
      case 'clerk':
        return this.staff(command.action);
      case 'shift':
        return this.till(command);
    }
  }

  private inside(of: string): number {
    return [...this.used].filter(([ticket, { out }]) => !out && ticket.split(' ')[1] === of).length;
  }

  private inventory(action: EventAction): string {
    if (action.kind === 'create') {
      if (this.pools.has(action.event.id)) return 'not_allowed';
      this.pools.set(action.event.id, modelPool(action.event));
      return 'ok event';
    }
    const pool = this.pools.get(action.event);
    if (pool === undefined) return 'unknown_event';
    if (action.kind !== 'change') {
      if (action.kind === 'open' && pool.cancelled) return 'not_allowed';
      pool.open = action.kind === 'open';
      pool.cancelled ||= action.kind === 'cancel';
      if (action.kind === 'cancel') pool.holds = [];
    } else {
      if (action.capacity !== undefined && action.capacity < Math.max(0, ...pool.out, pool.capacity - remainingIn(pool)))
        return 'not_allowed';
      if (action.prices?.some(({ category }) => !pool.prices.has(category))) return 'unknown_category';
      pool.capacity = action.capacity ?? pool.capacity;
      for (const { category, price } of action.prices ?? []) pool.prices.set(category, price);
      for (const { category, quota } of action.quotas ?? []) pool.quotas.set(category, quota);
    }
    return 'ok event';
  }

  private staff(action: ClerkAction): string {
    const known = this.clerks.get(action.target);
    if (action.kind === 'add') {
      const manager = action.permissions.includes('clerks');
      if ((this.clerks.size === 0 && !manager) || known !== undefined) return 'not_allowed';
      this.clerks.set(action.target, { manager, active: true });
      return 'ok clerk';
    }
    if (known === undefined) return 'unknown_clerk';
    const others = [...this.clerks.values()].some((other) => other !== known && other.manager && other.active);
    if (!(known.manager && action.active) && !others) return 'not_allowed';
    known.active = action.active ?? known.active;
    return 'ok clerk';
  }

  private till({ action, kiosk, clerk }: ShiftCommand): string {
    if (action.kind === 'open') {
      const whose = `${kiosk} ${clerk}`;
      if (this.shifts.some((shift) => shift.open && shift.whose === whose)) return 'not_allowed';
      this.shifts.push({ whose, open: true, cash: action.float });
      return `ok shift ${this.shifts.length} ${action.float}`;
    }
    const shift = this.drawer(action.shift);
    if (!shift?.open) return 'no_shift';
    if (action.kind === 'close') {
      shift.open = false;
      this.closed += 1;
      return `ok shift ${action.shift} ${shift.cash} z ${this.closed}`;
    }
    if (action.kind === 'out' && action.cents > shift.cash) return 'not_allowed';
    shift.cash += action.kind === 'in' ? action.cents : -action.cents;
    return `ok shift ${action.shift} ${shift.cash}`;
  }

  private drawer(shift: number | undefined): ModelShift | undefined {
    return shift === undefined ? undefined : this.shifts[shift - 1];
  }

  /** Pays tickets back, first by card, unless the open drawer does not hold the rest. */
  private pays(drawer: ModelShift | undefined, sale: ModelSale, lines: ModelSale['lines']): boolean {
    const costs = (some: ModelSale['lines']) => some.reduce((sum, { numbers, price }) => sum + numbers.length * price, 0);
    const back = sale.lines.map((line) => ({
      ...line,
      numbers: line.numbers.filter((number) => sale.returned.has(`${line.event} ${number}`)),
    }));
    const cash = Math.max(0, sale.cash - (costs(sale.lines) - costs(back) - costs(lines)));
    if (drawer?.open && drawer.cash < cash) return false;
    if (drawer?.open) drawer.cash -= cash;
    sale.cash -= cash;
    return true;
  }

  private named(name: string): ModelSale | undefined {
    return [...this.sales.values()].find((sale) => sale.name === name && sale.state !== 'never');
  }

  /** The places of used tickets stay taken. */
  private takeBack(sale: ModelSale, state: 'cancelled' | 'void', lines: ModelSale['lines']): string {
    for (const { event: of, category, numbers } of lines)
      for (const number of numbers) {
        sale.returned.add(`${of} ${number}`);
        if (this.used.has(`${sale.name} ${of} ${number}`)) continue;
        const pool = this.pools.get(of)!;
        pool.out.delete(number);
        pool.taken.set(category, pool.taken.get(category)! - 1);
      }
    if (sale.returned.size === ticketsOf(sale.lines).length) sale.state = state;
    return `undone ${linesText(lines)}`;
  }

  private sell({ items, requestId, payment, expects, hold: id, shift }: BuyCommand, asked: string, name: string): string {
    for (const { event: of, category } of items) {
      const pool = this.pools.get(of);
      if (pool === undefined) return 'unknown_event';
      if (!pool.open) return 'closed';
      if (!pool.prices.has(category)) return 'unknown_category';
    }
    const hold = items.flatMap(({ event: of }) => this.pools.get(of)!.holds).find((one) => one.id === id && one.n > 0);
    if (id !== undefined && hold === undefined) return 'unknown_hold';
    const wantedOf = (pool: ModelPool) => items.reduce((sum, { event: of, n }) => (this.pools.get(of) === pool ? sum + n : sum), 0);
    for (const { event: of } of items) {
      const pool = this.pools.get(of)!;
      const wanted = wantedOf(pool);
      const left = remainingIn(pool) + (hold !== undefined && pool.holds.includes(hold) ? hold.n : 0);
      if (wanted > left) return left === 0 ? 'sold_out' : 'not_enough';
    }
    for (const { event: of, category } of items) {
      const { quotas, taken } = this.pools.get(of)!;
      const wanted = items.filter((other) => other.event === of && other.category === category).reduce((sum, { n }) => sum + n, 0);
      const left = Math.max(0, (quotas.get(category) ?? Number.POSITIVE_INFINITY) - (taken.get(category) ?? 0));
      if (wanted > left) return left === 0 ? 'sold_out' : 'not_enough';
    }
    const total = items.reduce((sum, { event: of, category, n }) => sum + n * this.pools.get(of)!.prices.get(category)!, 0);
    if (expects !== undefined && expects !== total) return 'price_changed';
    const kind = payment?.kind ?? (total === 0 ? 'free' : 'cash');
    if (kind === 'free' && total > 0) return 'not_paid';
    if (payment?.kind === 'cash' && payment.given !== undefined && payment.given < total) return 'not_paid';
    if (payment?.kind === 'split' && payment.cash >= total) return 'not_paid';
    const cash = payment?.kind === 'split' ? payment.cash : kind === 'cash' ? total : 0;
    const drawer = this.drawer(shift);
    if (shift !== undefined && !drawer?.open) return 'no_shift';
    if (drawer !== undefined) drawer.cash += cash;
    for (const pool of this.pools.values()) if (hold !== undefined && pool.holds.includes(hold)) hold.n -= Math.min(hold.n, wantedOf(pool));
    const lines = items.map(({ event: of, category, n }) => {
      const pool = this.pools.get(of)!;
      pool.taken.set(category, (pool.taken.get(category) ?? 0) + n);
      return { event: of, category, numbers: lowestFree(pool, n), price: pool.prices.get(category)! };
    });
    this.sales.set(requestId, { state: 'live', asked, name, lines, claims: new Map(), returned: new Set(), kind, cash, shift });
    return linesText(lines);
  }
}

const NEVER = { state: 'never', asked: '', lines: [], kind: 'free', cash: 0, shift: undefined } as const;

function modelPool({ capacity, categories }: EventSpec): ModelPool {
  return {
    capacity,
    open: true,
    cancelled: false,
    out: new Set(),
    prices: new Map(categories.map(({ id, price }) => [id, price])),
    quotas: new Map(),
    taken: new Map(),
    holds: [],
  };
}

function remainingIn({ capacity, out, holds }: ModelPool): number {
  return capacity - out.size - holds.reduce((sum, { n }) => sum + n, 0);
}

function lowestFree({ out }: ModelPool, n: number): number[] {
  const numbers: number[] = [];
  for (let number = 1; numbers.length < n; number += 1) {
    if (out.has(number)) continue;
    numbers.push(number);
    out.add(number);
  }
  return numbers;
}

/** Each is "event number". */
function ticketsOf(lines: ModelSale['lines']): string[] {
  return lines.flatMap(({ event: of, numbers }) => numbers.map((number) => `${of} ${number}`));
}

function linesText(lines: ModelSale['lines']): string {
  return lines.map(({ event: of, numbers }) => `${of} ${numbers.join(',')}`).join(' + ');
}

function outcomeOf(result: CommandResult): string {
  if (!result.ok) return result.reason;
  switch (result.op) {
    case 'lend':
    case 'settle':
    case 'import':
    case 'write-off':
    case 'change':
      return 'ok';
    case 'confirm':
      return 'confirmed';
    case 'print':
      return `copies ${result.copies.join(',')}`;
    case 'cancel':
    case 'void':
      return result.items.length === 0 ? 'nothing' : `undone ${itemsText(result.items)}`;
    case 'buy':
      return itemsText(result.items);
    case 'hold':
      return `held ${result.n}`;
    case 'admit':
      return `ok ${result.action}, ${result.inside} inside`;
    case 'event':
    case 'clerk':
    case 'payment':
      return `ok ${result.op}`;
    case 'shift':
      return `ok shift ${result.shift} ${result.expected}${result.closed === undefined ? '' : ` z ${result.closed.z}`}`;
  }
}

function itemsText(items: readonly SoldItem[]): string {
  return items.map(({ event: name, tickets }) => `${name} ${tickets.join(',')}`).join(' + ');
}

describe('any log', () => {
  it('sells the same tickets as a simple model', () => {
    fc.assert(
      fc.property(log, (values) => {
        const model = new Model();
        const { results } = play(values);
        expect(results.map(({ result }) => outcomeOf(result))).toEqual(
          results.map(({ command, sale, now }) => model.outcome(command, sale, now)),
        );
      }),
      { numRuns: RUNS },
    );
  });

  it('never sells a number twice or above the capacity, always sells the lowest free ones, and sold plus left is the capacity', () => {
    fc.assert(
      fc.property(log, (values) => {
        const { tickets, results } = play(values);
        const live = new Map<string, Set<number>>(POOLS.map(({ id }) => [id, new Set()]));
        for (const { result } of results) {
          if (!result.ok || result.duplicate || (result.op !== 'buy' && result.op !== 'cancel' && result.op !== 'void')) continue;
          for (const line of result.items) {
            const numbers = live.get(line.event) ?? new Set<number>();
            live.set(line.event, numbers);
            expect(line.tickets).toHaveLength(line.n);
            for (const number of line.tickets) {
              const stays =
                result.op === 'void' && result.used.some(({ event: of, tickets: used }) => of === line.event && used.includes(number));
              if (stays) expect(numbers.has(number)).toBe(true);
              else if (result.op !== 'buy') expect(numbers.delete(number)).toBe(true);
              else {
                expect(numbers.has(number)).toBe(false);
                for (let lower = 1; lower < number; lower += 1) expect(numbers.has(lower)).toBe(true);
                numbers.add(number);
              }
            }
          }
        }
        for (const { id, capacity, sold: count, remaining, holds = [] } of tickets.events()) {
          const numbers = live.get(id) ?? new Set<number>();
          expect(numbers.size).toBe(count);
          expect(Math.max(0, ...numbers)).toBeLessThanOrEqual(capacity);
          expect(count + remaining + holds.reduce((sum, { n }) => sum + n, 0)).toBe(capacity);
        }
      }),
      { numRuns: RUNS },
    );
  });

  it('applies each request once: repeats change nothing and are marked', () => {
    fc.assert(
      fc.property(log, (values) => {
        const { results, tickets } = play(values);
        const first = new Map<string, CommandResult>();
        for (const { command, result, sale } of results) {
          if (first.has(command.requestId)) expect(result.duplicate).toBe(true);
          else first.set(command.requestId, result);
          const undone = !result.ok ? /id_reused|cancelled|withdrawn/.test(result.reason) : result.op === 'buy' && result.voided;
          // A repeated buy gets the corrected payment.
          const payment = result.ok && result.op === 'buy' ? { payment: result.payment } : {};
          if (result.duplicate && !undone) expect(result).toEqual({ ...first.get(command.requestId), ...payment, duplicate: true });
          const committed = result.ok && result.op === 'buy' && !result.duplicate;
          expect(tickets.sale(sale) !== null).toBe(committed);
          if (committed)
            expect(tickets.sale(sale)).toMatchObject({ sale, requestId: command.requestId, total: result.total, slot: result.slot });
        }
      }),
      { numRuns: RUNS },
    );
  });

  it('gives the same state, results and hashes at every kiosk, also from a log that was sent as JSON', () => {
    fc.assert(
      fc.property(log, (values) => {
        const here = play(values);
        const there = play(values.map((entry) => valueSchema.parse(JSON.parse(JSON.stringify(entry)))));
        expect(there.hashes).toEqual(here.hashes);
        expect(there.results).toEqual(here.results);
        expect(there.tickets.events()).toEqual(here.tickets.events());
      }),
      { numRuns: RUNS },
    );
  });

  it('does not change when all its commands are repeated from any kiosk', () => {
    fc.assert(
      fc.property(log, fc.integer({ min: 1, max: 9 }), (values, kiosk) => {
        const { tickets, results } = play(values);
        const before = tickets.events();
        for (const { command } of results) {
          const known = tickets.knownResult(command);
          const [again] = tickets.apply(tickets.applied + 1, batch({ ...command, kiosk, clerk: 'bob', at: 1 }));
          expect(again).toEqual({ ...known, duplicate: true });
        }
        expect(tickets.events()).toEqual(before);
      }),
      { numRuns: RUNS },
    );
  });

  it('agrees with the answers given without the log: null for a new request, else what the log will answer', () => {
    fc.assert(
      fc.property(log, buyCommand, (values, command) => {
        const { tickets } = play(values);
        const before = tickets.knownResult(command);
        const [result] = tickets.apply(tickets.applied + 1, batch(command));
        expect(result!.duplicate === true).toBe(before !== null);
        if (before !== null) expect(result).toEqual({ ...before, duplicate: true });
        else expect(tickets.knownResult(command)).toEqual(result);
      }),
      { numRuns: RUNS },
    );
  });

  it('continues the same from a snapshot as without one', () => {
    fc.assert(
      fc.property(log, log, (before, after) => {
        const { tickets } = play(before);
        const snapshot = tickets.snapshot();
        const bytes = JSON.stringify(snapshot.parts.map(({ kind, bytes: part }) => [kind, [...part]]));
        const restored = new Tickets(snapshot);
        const second = new Tickets(restored.snapshot());
        for (const entry of after) {
          const results = tickets.apply(tickets.applied + 1, entry);
          for (const other of [restored, second]) expect(other.apply(other.applied + 1, entry)).toEqual(results);
        }
        for (const other of [restored, second]) {
          expect(other.hash).toBe(tickets.hash);
          expect(other.events()).toEqual(tickets.events());
          expect(other.memberships).toEqual(tickets.memberships);
          expect(other.clerks.all()).toEqual(tickets.clerks.all());
          expect(other.shifts.list(null, 99)).toEqual(tickets.shifts.list(null, 99));
        }
        // Later changes must not change the snapshot.
        expect(JSON.stringify(snapshot.parts.map(({ kind, bytes: part }) => [kind, [...part]]))).toBe(bytes);
      }),
      { numRuns: RUNS },
    );
  });
});
