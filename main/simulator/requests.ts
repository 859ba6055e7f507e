import type { CommandBody } from '../core/engine';
import { PIN } from '../core/tickets/fixtures';
import { deriveSecret } from '../core/tickets/sales/commands/replace';
import { drawListCommand } from '../core/tickets/testing/lists';
import { EPOCH_MS } from './kiosk';
import type { Random } from './random';
import type { ClientRequest, Site } from './site';

/** How many recent requests are searched when picking a sale (SALE_LOOKBACK), or a shift or a hold (SHIFT_HOLD_LOOKBACK). */
const SALE_LOOKBACK = 20;
const SHIFT_HOLD_LOOKBACK = 100;
/** Randomly chosen deadlines, such as the end of sales or the expiry of a hold, lie at most this far in the future. */
const DEADLINE_MAX_MS = 10_000;
const LIST_CODE_COUNT = 60;
const CAPACITY = { min: 1, max: 2_000 };
/** An event that is created and cancelled during a run. */
const SHORT_LIVED_EVENT = { id: 'short', name: 'Short', capacity: 50, categories: [{ id: 'adult', name: 'Adult', price: 500 }] };

/** Sends a random buy, sometimes in a shift that was opened earlier and may have been closed since. */
export function randomBuy(site: Site, random: Random, ids: readonly number[], requests: readonly ClientRequest[]): ClientRequest {
  const [kiosk, n, shift] = [random.pick(ids), random.int(1, 4), pickShift(random, requests)];
  if (random.chance(0.1)) return site.submit(kiosk, { op: 'buy', items: [{ event: SHORT_LIVED_EVENT.id, category: 'adult', n }] });
  const hold = random.chance(0.2) ? pickRecent(random, requests, findHoldId) : undefined;
  if (hold !== undefined) return site.submit(kiosk, { op: 'buy', items: [{ event: 'demo', category: 'adult', n }], hold });
  if (shift === undefined || random.chance(0.5)) return site.buy(kiosk, n);
  const payment = random.pick([{ kind: 'cash' }, { kind: 'card' }, { kind: 'split', cash: 500 }] as const);
  return site.submit(kiosk, { op: 'buy', items: [{ event: 'demo', category: 'adult', n }], payment, shift });
}

/** Sends a random request other than a buy. It usually refers to an earlier sale, and sometimes to a shift, an event, a list or a clerk. */
export function randomRequest(site: Site, random: Random, ids: readonly number[], requests: readonly ClientRequest[]): ClientRequest {
  const kiosk = random.pick(ids);
  const shift = pickShift(random, requests);
  if (random.chance(0.2))
    return site.submit(kiosk, random.chance(0.6) ? randomShiftAction(random, shift) : randomManagerAction(random, site.now));
  if (random.chance(0.1)) return site.submit(kiosk, randomHoldAction(random, site.now, requests));
  const known = site.kiosk(kiosk).engine?.shop;
  if (known !== undefined && random.chance(0.15))
    return site.submit(kiosk, drawListCommand(random, known, ['demo', 'demo', 'demo', SHORT_LIVED_EVENT.id], LIST_CODE_COUNT));
  const earlierRequest = random.pick(requests.slice(-SALE_LOOKBACK));
  const { command, result } = earlierRequest;
  if (result?.ok && result.op === 'buy' && random.chance(0.8)) {
    const { sale } = result;
    const { event } = result.items[0]!;
    const numbers = result.items.flatMap(({ tickets }) => tickets);
    const someNumbers = numbers.slice(0, random.int(1, 2));
    const choice = random.int(0, 6);
    switch (choice) {
      case 5: {
        const seed = String(requests.length).padStart(32, '0');
        return site.submit(kiosk, { op: 'replace', sale, tickets: someNumbers.map((number) => ({ event, number })), seed });
      }
      case 6:
        return site.submit(kiosk, { op: 'payment', sale, payment: { kind: random.pick(['cash', 'card'] as const) } });
      case 0:
        return site.void(kiosk, sale, {
          ...(shift === undefined ? {} : { shift }),
          ...(random.chance(0.5) ? { tickets: someNumbers.map((number) => ({ event, number })) } : {}),
          ...(random.chance(0.5) ? { manager: true } : {}),
        });
      case 1:
      case 2:
        return site.submit(kiosk, {
          op: 'admit',
          action: random.pick(['in', 'in', 'in', 'out', 'undo']),
          sale,
          event,
          number: numbers[0]!,
          gate: random.chance(0.9) ? event : 'other',
          ...drawManual(numbers[0]!),
          ...(choice === 2 && findNewSecret(requests, sale, event, numbers[0]!)),
        });
      case 3:
        return site.submit(kiosk, {
          op: 'confirm',
          sale,
          tickets: someNumbers.map((number) => ({ event, number })),
          ...(random.chance(0.3) ? { missing: someNumbers.map(() => random.int(0, 1)) } : {}),
        });
      default:
        return site.submit(kiosk, { op: 'print', sale, tickets: someNumbers.map((number) => ({ event, number })) });
    }
  }
  if (random.chance(0.1)) return site.cancel(kiosk, 'itself', 'itself');
  // Simulate a clerk whose request times out and who then cancels it.
  site.withdraw(command.kiosk, earlierRequest);
  return site.cancel(kiosk, command.requestId);
}

/** Returns the `secret` field for a scan of a replaced ticket's new code, or nothing if the ticket was not replaced. */
function findNewSecret(requests: readonly ClientRequest[], sale: string, event: string, number: number): { secret?: number } {
  const { command } = requests.findLast(({ result }) => result?.ok && result.op === 'replace' && result.sale === sale) ?? {};
  return command?.op === 'replace' ? { secret: deriveSecret(command.seed, event, number) } : {};
}

function randomHoldAction(random: Random, now: number, requests: readonly ClientRequest[]): CommandBody {
  const hold = random.chance(0.3) ? pickRecent(random, requests, findHoldId) : undefined;
  if (hold !== undefined) return { op: 'hold', action: { kind: 'release', hold } };
  return { op: 'hold', action: { kind: 'make', event: 'demo', n: random.int(1, 50), for: 'Smith', until: randomTimeSoon(random, now) } };
}

function randomTimeSoon(random: Random, now: number): string {
  return new Date(EPOCH_MS + now + random.int(0, DEADLINE_MAX_MS)).toISOString();
}

function randomShiftAction(random: Random, shift: number | undefined): CommandBody {
  if (shift === undefined || random.chance(0.3)) return { op: 'shift', action: { kind: 'open', float: 1_000 } };
  if (random.chance(0.3)) return { op: 'shift', action: { kind: 'close', shift, counted: 0 } };
  const kind = random.pick(['in', 'out'] as const);
  return { op: 'shift', action: { kind, shift, cents: random.int(1, 3_000), reason: 'change' } };
}

/** Returns a random event or clerk command. Some of them reopen the event, so that the site can go on selling after a close. */
function randomManagerAction(random: Random, now: number): CommandBody {
  switch (random.int(0, 11)) {
    case 0:
      return { op: 'event', action: { kind: random.pick(['close', 'postpone'] as const), event: 'demo' } };
    case 11:
      return { op: 'event', action: { kind: 'revalidate', event: 'demo' } };
    case 6:
    case 7:
      return { op: 'event', action: { kind: 'create', event: SHORT_LIVED_EVENT } };
    case 9: {
      const quota = random.chance(0.5) ? null : random.int(1, CAPACITY.max);
      return { op: 'event', action: { kind: 'change', event: 'demo', quotas: [{ category: 'adult', quota }] } };
    }
    case 8:
      return { op: 'event', action: { kind: 'cancel', event: SHORT_LIVED_EVENT.id } };
    case 1:
      return { op: 'event', action: { kind: 'change', event: 'demo', capacity: random.int(CAPACITY.min, CAPACITY.max) } };
    case 2: {
      const target = random.pick(['ann', 'ben', 'eve']);
      return { op: 'clerk', action: { kind: 'add', target, name: target, permissions: ['clerks'], pin: PIN } };
    }
    case 3:
      return { op: 'clerk', action: { kind: 'change', target: random.pick(['ann', 'ben', 'eve']), active: random.chance(0.5) } };
    case 4: {
      const salesEnd = random.chance(0.3) ? null : randomTimeSoon(random, now);
      return { op: 'event', action: { kind: 'change', event: 'demo', salesEnd } };
    }
    case 5:
      return { op: 'event', action: { kind: 'change', event: 'demo', reentry: random.chance(0.7) } };
    default:
      return { op: 'event', action: { kind: 'open', event: 'demo' } };
  }
}

/** Picks a recent shift, which may have been closed since. */
function pickShift(random: Random, requests: readonly ClientRequest[]): number | undefined {
  return pickRecent(random, requests, ({ result }) =>
    result?.ok && result.op === 'shift' && result.closed === undefined && !result.offline ? result.shift : undefined,
  );
}

function findHoldId({ result }: ClientRequest): string | undefined {
  return result?.ok && result.op === 'hold' ? result.hold : undefined;
}

function pickRecent<T>(random: Random, requests: readonly ClientRequest[], find: (request: ClientRequest) => T | undefined): T | undefined {
  const matches = requests.slice(-SHIFT_HOLD_LOOKBACK).flatMap((request) => find(request) ?? []);
  return matches.length === 0 ? undefined : random.pick(matches as T[]);
}

/** Makes the admission of every third ticket number manual. */
export function drawManual(number: number): { manual?: true } {
  return number % 3 === 0 ? { manual: true } : {};
}
