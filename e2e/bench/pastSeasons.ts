import type { ShopState } from '../../main/core/tickets';
import { listUndeposited, toDepositAmounts } from '../../main/core/tickets';
import type { Command } from '../../shared/commands';
import type { CommandResult } from '../../shared/commands/results.format';
import { DAY_MS, HOUR_MS, MINUTE_MS, PERMISSIONS } from '../../shared/constants';
import type { PinHash } from '../../shared/domain/clerks/clerks';
import { sumAmounts } from '../../shared/domain/money/deposit';
import type { ClosedShift } from '../../shared/domain/money/shifts';
import { supports } from '../../shared/domain/site/features';
import type { EventSpec } from '../../shared/domain/site/site';
import type { Story } from '../harness/season';
import { PRICES } from './site';

export const MANAGER = 'mia';
const TODAYS_SALES = 9;
const GAMES_PER_SEASON = 30;
const CLERKS_PER_SEASON = 15;
const SHIFTS_PER_GAME = 3;
const SALES_PER_GAME = 500;
const SALES_PER_REFUND = 50;
const SALES_PER_COMP = 25;
/** A kiosk believes no clock before 2025, so the seasons are short. */
const FIRST_GAME = Date.UTC(2025, 0, 3, 19);
const SECRET = 7;
const COMP = { id: 'guest', name: 'Guest', price: 0, comp: true };

function toGame(id: string, starts: number): EventSpec {
  return { id, name: `Home ${id}`, starts: new Date(starts).toISOString(), capacity: 5_000, categories: [...PRICES, COMP] };
}

/** A site file needs an event, so it has the first of these. */
export function listComingGames(now: number): EventSpec[] {
  return Array.from({ length: GAMES_PER_SEASON }, (_, index) => toGame(`next-${index}`, now + (1 + 7 * index) * DAY_MS));
}

/**
 * Tells the log of kiosk 1: past seasons, then a season of 30 coming games, and a shift with nine sales. In a past season, a third of the
 * sales are made in advance. Each ticket is printed, and then scanned or refunded. All its clerks have left.
 * @param now in ms since 1970
 */
export function* tellSeasons(shop: ShopState, seasonCount: number, pin: PinHash, now: number): Story {
  let at = FIRST_GAME - DAY_MS;
  let clerk = MANAGER;
  /** Gives each command a slot of its own, as at a counter, and returns their results. */
  function* run(...commands: readonly object[]) {
    const results: CommandResult[] = [];
    for (const fields of commands) {
      const command = { requestId: `past-${shop.applied}`, kiosk: 1, clerk, at, issued: shop.applied, ...fields } as Command;
      const [result]: readonly CommandResult[] = yield { kind: 'batch' as const, at, commands: [command] };
      if (!result!.ok) throw new Error(`the seasons can't be told: ${result!.message}`);
      results.push(result!);
    }
    return results;
  }
  const addClerk = (target: string) => ({
    op: 'clerk',
    action: { kind: 'add', target, name: `Clerk ${target}`, permissions: [...PERMISSIONS], pin },
  });
  const create = (event: EventSpec) => ({ op: 'event', action: { kind: 'create', event } });
  function* openShift() {
    yield* run({ op: 'shift', action: { kind: 'open', float: 20_000 } });
    return shop.shifts.lastShiftNumber;
  }
  /** Sells and prints a ticket for each of the events. */
  function* sell(events: readonly string[], shift: number) {
    const order = (event: string, index: number) =>
      (index + 1) % SALES_PER_COMP === 0
        ? { items: [{ event, category: COMP.id, n: 1 }], guest: `Guest ${index}`, approver: MANAGER }
        : { items: [{ event, category: PRICES[index % PRICES.length]!.id, n: 1 }] };
    const results = yield* run(...events.map((event, index) => ({ op: 'buy', ...order(event, index), secret: SECRET, shift })));
    const sold = results.flatMap((result) =>
      result.ok && result.op === 'buy' ? { sale: result.sale, event: result.items[0]!.event, number: result.items[0]!.tickets[0]! } : [],
    );
    for (const op of ['print', 'confirm']) yield* run(...sold.map(({ sale, ...ticket }) => ({ op, sale, tickets: [ticket] })));
    return sold;
  }

  yield* run(addClerk(MANAGER));
  const gameIntervalMs = Math.floor((now - 3 * DAY_MS - FIRST_GAME) / (seasonCount * GAMES_PER_SEASON) / HOUR_MS) * HOUR_MS;
  for (let season = 0; season < seasonCount; season += 1) {
    const clerks = Array.from({ length: CLERKS_PER_SEASON }, (_, index) => `s${season}c${index}`);
    const games = Array.from({ length: GAMES_PER_SEASON }, (_, index) => ({
      id: `game-${season}-${index}`,
      starts: FIRST_GAME + (season * GAMES_PER_SEASON + index) * gameIntervalMs,
    }));
    yield* run(...clerks.map(addClerk), ...games.map(({ id, starts }) => create(toGame(id, starts))));
    let unused: { sale: string; event: string; number: number }[] = [];
    for (const [index, { id, starts }] of games.entries()) {
      const coming = games.slice(index);
      for (let turn = 0; turn < SHIFTS_PER_GAME; turn += 1) {
        [at, clerk] = [starts + (turn - 2) * 30 * MINUTE_MS, clerks[(SHIFTS_PER_GAME * index + turn) % clerks.length]!];
        const shift = yield* openShift();
        const saleCount = Math.floor((SALES_PER_GAME + turn) / SHIFTS_PER_GAME);
        const events = Array.from({ length: saleCount }, (_, n) => (turn === 0 ? coming[n % coming.length]!.id : id));
        const sold = yield* sell(events, shift);
        yield* run(...sold.splice(0, saleCount / SALES_PER_REFUND).map(({ sale }) => ({ op: 'void', sale, shift, reason: 'Ill' })));
        unused.push(...sold);
        yield* run({ op: 'shift', action: { kind: 'close', shift, counted: shop.shifts.view(shift)!.expected } });
      }
      const { total } = sumAmounts(listUndeposited(shop).map((shift) => toDepositAmounts(shop.shifts.view(shift) as ClosedShift)));
      // A baseline's log may be too old for deposits.
      if (supports(shop, 'deposits')) yield* run({ op: 'bank', action: { kind: 'make', total, bag: id, covers: shop.applied } });
      const guests = unused.filter(({ event }) => event === id);
      yield* run(...guests.map((ticket) => ({ op: 'admit', action: 'in', ...ticket, secret: SECRET, gate: id })));
      unused = unused.filter(({ event }) => event !== id);
    }
    clerk = MANAGER;
    yield* run(...clerks.map((target) => ({ op: 'clerk', action: { kind: 'change', target, active: false } })));
  }
  at = now;
  yield* run(...listComingGames(now).slice(1).map(create));
  yield* sell(Array(TODAYS_SALES).fill('next-0'), yield* openShift());
}
