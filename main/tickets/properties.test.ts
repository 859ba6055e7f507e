import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Command, commandSchema } from '../../shared/commands';
import type { CommandResult } from '../../shared/commands/results';
import type { Gate } from '../../shared/domain/eventTimes';
import { type Value, valueSchema } from '../log/values';
import { NO_OP } from '../paxos';
import { batch, bootstrap, event } from './fixtures';
import { Tickets } from './index';
import { Model } from './testing/model';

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
  readonly results: readonly { readonly command: Command; readonly result: CommandResult; readonly sale: string }[];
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
      results.push({ command, result: given[index]!, sale: `${slot}.${index + 1}` });
    });
  }
  return { tickets, results, hashes };
}

describe('any log', () => {
  it('gives the results and the ticket counts that the model predicts', () => {
    fc.assert(
      fc.property(log, (values) => {
        const [tickets, model] = [new Tickets(), new Model()];
        for (const [index, entry] of [bootstrap(...POOLS), ...values].entries())
          model.check(index + 1, entry, tickets.apply(index + 1, entry));
        expect(tickets.events()).toMatchObject(
          [...model.events].map(([id, event]) => ({ id, capacity: event.capacity, sold: event.sold.size, remaining: event.available() })),
        );
      }),
      { numRuns: 2 * RUNS },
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
