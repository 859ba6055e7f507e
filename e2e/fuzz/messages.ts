import { type Message, messageSchema } from '../../main/core/formats/messages';
import type { Random } from '../../main/simulator/random';
import type { Command } from '../../shared/commands';
import { GOOD_REPORT } from '../../shared/testing/kioskReport';
import { VENUE_SETTINGS } from '../../shared/testing/venue';

const BALLOT = { round: 3, priority: 0, node: 2, incarnation: '0123456789abcdef' };
const STATUS = {
  promised: BALLOT,
  claims: false,
  serves: false,
  reachesMajority: true,
  hasFitLeader: true,
  commitIndex: 4,
  behind: false,
  majorityMs: 0,
  quietMs: 0,
};
const SHOP_STATUS = { applied: 4, version: 1, supports: 1, firstSlot: 1, clock: 0, reaches: [] };
const MEMBER = { node: 2, incarnation: '0123456789abcdef', name: 'Two', host: '127.0.0.1', port: 7402, priority: 0 };
const EVENT = { id: 'match', name: 'Match', capacity: 10, categories: [{ id: 'adult', name: 'Adult', price: 1 }] };
const COMMAND: Command = {
  op: 'buy',
  requestId: 'r',
  kiosk: 1,
  clerk: 'x',
  issued: 0,
  at: 0,
  items: [{ event: 'match', category: 'adult', n: 1 }],
};
const NO_OP = { kind: 'no-op' } as const;

/** One valid message of each type. The fuzzer makes malformed messages by mutating these. */
export const SAMPLES: readonly Message[] = [
  { t: 'ping', heartbeatRound: 1, status: STATUS, shop: SHOP_STATUS },
  { t: 'pong', heartbeatRound: 1, status: STATUS, shop: SHOP_STATUS },
  { t: 'prepare', ballot: BALLOT, fromSlot: 1 },
  { t: 'promise', ballot: BALLOT, fromSlot: 1, commitIndex: 4, entries: [{ slot: 5, ballot: BALLOT, value: NO_OP }] },
  { t: 'accept', ballot: BALLOT, commitIndex: 4, entries: [{ slot: 5, value: { kind: 'batch', at: 0, commands: [COMMAND] } }] },
  { t: 'accepted', ballot: BALLOT, slots: [5] },
  { t: 'reject', ballot: BALLOT, promised: BALLOT },
  { t: 'commit', ballot: BALLOT, commitIndex: 4 },
  { t: 'barrier', ballot: BALLOT, slot: 4 },
  { t: 'barrier-ack', ballot: BALLOT, slot: 4 },
  { t: 'log-request', fromSlot: 1, bytes: 1_000 },
  { t: 'log-page', entries: [{ slot: 5, ballot: BALLOT, value: NO_OP }], commitIndex: 5 },
  { t: 'snapshot-request', digest: '', part: 0, at: 0, bytes: 1_000 },
  {
    t: 'snapshot-page',
    digest: 'b'.repeat(64),
    slot: 4,
    hash: 'a'.repeat(64),
    part: 0,
    parts: 1,
    kind: 'head',
    size: 4,
    at: 0,
    bytes: new Uint8Array(4),
  },
  { t: 'read', id: 'r', hops: 0 },
  { t: 'read-index', id: 'r', index: 4 },
  {
    t: 'sign',
    bootstrap: {
      kind: 'bootstrap',
      uid: 'uid00000',
      locality: VENUE_SETTINGS,
      members: [MEMBER],
      enrolments: [],
      events: [EVENT],
      version: 1,
    },
  },
  { t: 'hand-over', ballot: BALLOT, commitIndex: 4 },
  { t: 'forward', commands: [COMMAND], applied: 1 },
  { t: 'epochs', applied: 4, epochs: [{ slot: 2, hash: 'a' }], savedKeyCount: 3, hasLeader: true, wantsResponse: true },
  { t: 'history-request', to: 4, bytes: 1_000, offset: 0 },
  { t: 'history-page', to: 4, before: 'a'.repeat(64), entries: [], slice: { offset: 0, size: 8, bytes: new Uint8Array(4) } },
  { t: 'report', report: GOOD_REPORT },
  { t: 'list-key-request', list: '0'.repeat(16) },
  { t: 'list-key', key: '0'.repeat(64) },
  { t: 'addresses', addresses: [{ kiosk: 2, host: '127.0.0.1', port: 1 }] },
];

const EDGE_CASE_STRINGS = [
  '',
  '__proto__',
  'constructor',
  '\u0000',
  '\u2028',
  '\ud800',
  '%s%n',
  '../../etc/passwd',
  '9'.repeat(400),
  'x'.repeat(5_000),
];
const TEXT_LENGTH_MAX = 100_000;
const NESTING_MAX = 2_000;
const PATH_DEPTH_MAX = 6;

function randomJson(random: Random, depth = 3): unknown {
  switch (random.int(0, depth > 0 ? 9 : 6)) {
    case 0:
      return null;
    case 1:
      return random.chance(0.5);
    case 2:
      return random.pick([-1, 0.5, 2 ** 53, -(2 ** 53), 1e308, 256, 2 ** 31, 2 ** 32]);
    case 3:
      return random.int(-10, 1_000_000);
    case 4:
      return random.pick(EDGE_CASE_STRINGS);
    case 5:
      return String.fromCodePoint(...Array.from({ length: random.int(1, 20) }, () => random.int(1, 0xd7ff)));
    case 6:
      return random.chance(0.02) ? 'x'.repeat(random.int(1, TEXT_LENGTH_MAX)) : random.pick(SAMPLES).t;
    case 7:
      return Array.from({ length: random.int(0, 5) }, () => randomJson(random, depth - 1));
    case 8:
      return Object.fromEntries(
        Array.from({ length: random.int(0, 4) }, () => [
          random.pick([...EDGE_CASE_STRINGS, 't', 'ballot', 'slot']),
          randomJson(random, depth - 1),
        ]),
      );
    default:
      return nestValue(random.chance(0.05) ? NESTING_MAX : random.int(1, 40));
  }
}

function nestValue(levels: number): unknown {
  let value: unknown = 1;
  for (let level = 0; level < levels; level += 1) value = level % 2 === 0 ? [value] : { a: value };
  return value;
}

/** Returns the paths of a value and of everything nested in it, down to `PATH_DEPTH_MAX` levels. */
function listPaths(value: unknown, path: readonly (string | number)[] = []): (readonly (string | number)[])[] {
  if (typeof value !== 'object' || value === null || path.length >= PATH_DEPTH_MAX) return [path];
  const keys = Array.isArray(value) ? value.map((_, index) => index) : Object.keys(value);
  return [path, ...keys.flatMap((key) => listPaths((value as Record<string | number, unknown>)[key], [...path, key]))];
}

/** Returns a copy of `value` with the element at the given path replaced. `undefined` removes it. */
function replaceAt(value: unknown, [step, ...rest]: readonly (string | number)[], replacement: unknown): unknown {
  if (step === undefined) return replacement;
  if (Array.isArray(value)) return value.map((item, index) => (index === step ? replaceAt(item, rest, replacement) : item));
  const object = value as Record<string, unknown>;
  return { ...object, [step]: replaceAt(object[step], rest, replacement) };
}

/** Returns a value that the message schema rejects. Most are valid messages with up to three fields changed or removed. */
export function randomMalformed(random: Random): unknown {
  for (;;) {
    const value = random.chance(0.15) ? randomJson(random) : mutateSample(random);
    if (!messageSchema.safeParse(value).success) return value;
  }
}

function mutateSample(random: Random): unknown {
  let value: unknown = random.pick(SAMPLES);
  for (let count = random.int(1, 3); count > 0; count -= 1) {
    const path = random.pick(listPaths(value).slice(1));
    if (path === undefined) break;
    value = replaceAt(value, path, random.chance(0.3) ? undefined : randomJson(random));
  }
  return value;
}
