import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { z } from 'zod';
import { parseLine } from '../../../shared/api/commandLine';
import { isMutating, type Request } from '../../../shared/api/requests';
import type { Approval } from '../../../shared/api/session';
import { COMMANDS, type Command } from '../../../shared/commands';
import { PERMISSIONS, type Permission } from '../../../shared/constants';
import { OPERATOR } from '../../../shared/domain/clerks/clerks';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { ShopState } from '../../core/tickets';
import { applyOne, bootstrapSite, buy, event, PIN } from '../../core/tickets/fixtures';
import { createSession } from './testing/session';

/** The requests of a row, typed or as the page sends them, and what is special about the kiosk at that moment. */
interface Case {
  readonly requests: readonly (string | Request)[];
  /** What the clerk has asked for before. */
  readonly after?: readonly string[];
  /** Who has opened this kiosk's shift, or null if it has none. By default, that is Ann. */
  readonly shiftOf?: string | null;
  readonly isCardAnswer?: true;
  readonly isTimeInDoubt?: true;
  readonly isOffline?: true;
}

const [CASH_SALE, CARD_SALE, FREE_SALE, PAST_SALE] = ['2.1', '3.1', '4.1', '5.1'];
const PENDING: Readonly<Record<string, object>> = {
  mine: { op: 'buy', clerk: 'ann' },
  bobs: { op: 'buy', clerk: 'bob' },
  addition: { op: 'change', clerk: 'ann' },
};
const TICKET_CODE = 'QK3'.repeat(40);
const FIRST_TICKET = { sale: CASH_SALE, tickets: [{ event: 'match', number: 1 }] };
const UNDO: Request = { op: 'void', sale: CASH_SALE, undo: true };
/** The drawer of shift 1 holds 100.00. */
const [PAY_OUT, PAY_OUT_ALL, PAY_OUT_TOO_MUCH] = [
  'shift out 1 --reason ice',
  'shift out 100 --reason safe',
  'shift out 100.01 --reason safe',
];
const [DROP, DROP_TOO_MUCH] = ['shift drop 1', 'shift drop 100.01'];
const TWO_TRIES = [PAY_OUT_TOO_MUCH, `${PAY_OUT_TOO_MUCH} --shift 1`];
const LIST_FILE = { name: 'Students', codes: ['1234567'] };

const of = (...requests: Case['requests']): Case => ({ requests });

const CASES: Readonly<Record<string, Case>> = {
  sell: of('buy 1', 'buy 1 --pay card'),
  'sell, with the time in doubt and no majority': { ...of('buy 1'), isTimeInDoubt: true, isOffline: true },
  'sell by check': of('buy 1 --pay check --reference 1042'),
  'sell on invoice, also from a hold': of('buy 1 --pay invoice --reference Music', 'buy 1 --hold 9-1 --pay invoice --reference Music'),
  'sell a comp': of('buy 1 --guest Smith'),
  'see what a pass list would change': of({ op: 'pass-list-preview', passes: [{ guest: 'Rosa', n: 2 }] }),
  'import a pass list, also without a shift': { ...of({ op: 'pass-list', passes: [{ guest: 'Rosa', n: 2 }] }), shiftOf: null },
  'sell, also a comp, without a shift': { ...of('buy 1', 'buy 1 --pay card', 'buy 1 --guest Smith'), shiftOf: null },
  'hold tickets, or release them': of('hold 1 --until 18:30 --for Smith', 'hold release 9-1'),
  'cancel my pending request': of('cancel mine'),
  "cancel a colleague's pending request": of('cancel bobs'),
  'cancel a pending change of the kiosks': of('cancel addition'),
  'cancel a completed request': of('cancel completed'),

  'Cancel the sale': { ...of('cancel completed'), isCardAnswer: true },
  "Cancel the sale, while a colleague's is pending": { ...of('cancel bobs'), isCardAnswer: true },
  'Cash instead': { ...of(`payment ${CARD_SALE} cash`), isCardAnswer: true },

  'undo a sale': of(UNDO, { ...UNDO, sale: PAST_SALE }),
  refund: of(`void ${CASH_SALE}`, `void ${CARD_SALE} --ticket 2`, { op: 'void', sale: CASH_SALE, restoresHold: true }),
  'refund a used ticket': of(`void ${CASH_SALE} --manager`, { ...UNDO, manager: true }),
  'refund a past game': of(`void ${PAST_SALE}`, `void ${PAST_SALE} --ticket 1`),
  'refund, while the time is in doubt': { ...of(`void ${CASH_SALE}`), isTimeInDoubt: true },
  'refund, in doubt and without a majority': { ...of(`void ${CASH_SALE}`), isTimeInDoubt: true, isOffline: true },
  'undo a sale, in doubt and without a majority': { ...of(UNDO), isTimeInDoubt: true, isOffline: true },
  'refund or undo cash without a shift': { ...of(`void ${CASH_SALE}`, UNDO), shiftOf: null },
  'refund a card sale or a free one without a shift': { ...of(`void ${CARD_SALE}`, `void ${FREE_SALE}`), shiftOf: null },
  'edit a payment': of(`payment ${CARD_SALE} cash`, `payment ${CASH_SALE} card`, `payment ${CASH_SALE} check --reference 1042`),
  'edit a payment to an invoice': of(`payment ${CASH_SALE} invoice --reference Music`),
  'search will-call, or hand a sale over': of('will-call elm', `pick-up ${CASH_SALE}`),
  'list the refunds that are due': of('refunds'),
  'reprint or replace tickets': of(`reprint ${CASH_SALE}`, `replace ${CASH_SALE}`),
  'claim or confirm a print, as the queue does': of({ op: 'print', ...FIRST_TICKET }, { op: 'confirm', ...FIRST_TICKET }),
  'record an approved card, as the outbox does': of({ op: 'paid', sale: CASH_SALE }),

  'open a shift': { ...of('shift open 100'), shiftOf: null },
  'pay out': of(PAY_OUT, `${PAY_OUT} --shift 1`),
  'drop cash in the safe': of(DROP, `${DROP} --shift 1`),
  'take back a safe drop': of('shift take-back 1', 'shift take-back 1 --shift 1'),
  'pay in or close at this kiosk': {
    ...of('shift in 1 --reason coins', 'shift close 0', 'shift close 0 --shift 1'),
    shiftOf: 'bob',
  },
  'raise or keep my starting cash': of('shift float 100', 'shift float 100.01'),
  'lower my starting cash': of('shift float 99.99'),
  "change a colleague's starting cash": { ...of('shift float 100.01'), shiftOf: 'bob' },
  "change or close another kiosk's shift": of(
    'shift float 200 --shift 2',
    `${PAY_OUT} --shift 2`,
    `${DROP} --shift 2`,
    'shift close 0 --shift 2',
  ),
  'pay out, after one try at too much': { ...of(PAY_OUT, PAY_OUT_TOO_MUCH), after: [PAY_OUT_TOO_MUCH] },
  'pay out, after two pay-outs of all the cash': { ...of(PAY_OUT), after: [PAY_OUT_ALL, PAY_OUT_ALL] },
  'pay out, after two tries at too much': { ...of(PAY_OUT, PAY_OUT_TOO_MUCH), after: TWO_TRIES },
  'drop or pay out, after a try at too much of each': { ...of(DROP, DROP_TOO_MUCH, PAY_OUT), after: [DROP_TOO_MUCH, PAY_OUT_TOO_MUCH] },
  'pay in or close, after two tries at too much': { ...of('shift in 1 --reason coins', 'shift close 0'), after: TWO_TRIES },
  'pay out elsewhere, after two tries at too much': { ...of(`${PAY_OUT} --shift 2`), after: TWO_TRIES },
  recount: of('recount 100 --shift 1 --reason mistyped'),
  bank: of('bank 100', 'bank earlier none', 'bank take-back 1 --reason wrong'),
  'report shifts or attendance': of('shifts', 'attendance', 'deposit', 'deposits'),

  'check in, check out or undo by a scan': of(
    { op: 'admit', code: '1234567', action: 'in' },
    'admit 1234567 --out',
    'admit 1234567 --undo',
  ),
  'check in by a typed number': of('admit --ticket 1', 'admit --sale 4-1 --count 2', 'admit --name Elm School', {
    op: 'admit',
    code: '1234567',
    manual: true,
  }),
  "undo an old scan, or a colleague's": of('admit 1234567 --undo --manager', 'admit --ticket 1 --undo --manager'),
  'verify one of our tickets': of(`verify ${TICKET_CODE}`),
  'verify any other code': of(
    'verify 1234567',
    { op: 'verify', code: `${TICKET_CODE};1234567?` },
    { op: 'verify', code: TICKET_CODE, otherLayout: '1234567' },
  ),
  'verify by a typed number': of('verify --ticket 1'),
  'say which day it is': of('clock machine', 'clock site'),

  'create or change an event': of(
    { op: 'event', action: { kind: 'create', event: event('cup', 9) } },
    { op: 'event', action: { kind: 'change', event: 'match', capacity: 8 } },
    ...['open', 'close', 'postpone', 'cancel'].map((kind) => `event ${kind} match`),
  ),
  'make used tickets valid again': of('event revalidate match'),
  'create or change a package': of(
    'package create duo --price 20 --tickets adult=2',
    'package change duo --price 9',
    'package withdraw duo',
  ),
  'read or change the guest lists': of(
    'lists',
    { op: 'list-preview', ...LIST_FILE },
    { op: 'list', action: { kind: 'import', ...LIST_FILE } },
    'list change Students --places no',
    'list card Students --number 1234567 --swipe 001234567',
    'list admit Students --events match',
    'list decline Students --all-coming',
    'list forget-cards Students',
    'list erase Students',
  ),

  'change my PIN': of('clerk change ann --pin 6037'),
  'change my PIN and more': of('clerk change ann --pin 6037 --name Anna', 'clerk change ann --pin 6037 --may all', {
    op: 'clerk',
    action: { kind: 'change', target: 'ann', pin: '6037', active: true },
  }),
  'change my name or permissions': of('clerk change ann --name Anna', 'clerk change ann --may void', 'clerk disable ann'),
  'add or change a clerk who is no manager': of(
    'clerk add eve --pin 6037',
    'clerk change has-sell --pin 6037 --may void',
    'clerk enable has-sell',
  ),
  'rename, demote or disable a manager': of(
    'clerk change has-kiosks --name Kim',
    'clerk change has-kiosks --may sell',
    'clerk disable has-kiosks',
  ),
  'add a manager, or make a clerk one': of(
    ...['clerks', 'kiosks'].flatMap((may) => [`clerk add eve --pin 6037 --may ${may}`, `clerk change has-sell --may ${may}`]),
    'clerk change ann --may all',
  ),
  "enable a manager, or set a manager's PIN": of(
    ...['has-clerks', 'has-kiosks'].flatMap((id) => [`clerk enable ${id}`, `clerk change ${id} --pin 6037`]),
  ),
  'make a new reset code': of({ op: 'reset-code', code: '7QK2M-0DX9T-ZB41H-RW6NE' }),

  help: of('help'),
  'read the log, the status or the trace': of('show', 'status', 'trace'),
  'leave the prompt': of({ op: 'exit' }),
  'stop the kiosk': of({ op: 'stop' }),
  'see the backups': of('backups'),
  'choose where the backups go': of('backups /media/stick'),
  'invite a machine, or decide on its hand-in': of('invite', 'invite show', 'invite accept', 'invite decline'),
  'cancel an invitation': of('invite cancel'),
  'choose the leader': of('change leader 2'),
  'add, remove or retire a kiosk': of('add_kiosk 4', 'change add 4', 'change remove 2', 'retire 2'),
  "recover, or change a kiosk's address": of('recover arena nothing-since', 'change address 2 10.0.0.2:7401'),
  'mark as stolen, write off or import': of('stolen 2', 'write-off 3-1 stolen', { op: 'import', file: '/media/stick/ledger.db' }),
  'confirm or release withheld numbers': of('withhold confirm 3-1', 'withhold release 3-1'),
  'change the name, time zone or region': of({ op: 'site', timeZone: 'Europe/Berlin' }),
  'unplug or plug in': of('unplug', 'plug'),
  'finish an update': of('update finish'),
  'take or end a turn, as the updater does': of(
    { op: 'update', action: { kind: 'take-turn', package: '1.0.0' } },
    { op: 'update', action: { kind: 'end-turn', turn: 9 } },
  ),
};

/** Returns a site with a sale of each kind. With `permissions`, it has Ann, who has those, and for each permission a clerk with only that. */
function createSite(permissions?: readonly Permission[]): ShopState {
  const gift = { ...event('gift', 9), categories: [{ id: 'adult', name: 'Adult', price: 0 }] };
  const shop = bootstrapSite(event('match', 9), gift, { ...event('past', 9), starts: '2020-01-01T19:00:00Z' });
  const staff = permissions && {
    'has-clerks': ['clerks' as const],
    ...Object.fromEntries(PERMISSIONS.map((one) => [`has-${one}`, [one]])),
    ann: permissions,
  };
  const results = [
    applyOne(shop, buy('cash', '1 match')),
    applyOne(shop, { ...buy('card', '1 match'), payment: { kind: 'card' } }),
    applyOne(shop, buy('free', '1 gift')),
    applyOne(shop, buy('past', '2 past')),
    applyOne(shop, { op: 'shift', action: { kind: 'open', float: 10_000 } }),
    ...Object.entries(staff ?? {}).map(([target, may]) =>
      applyOne(shop, { op: 'clerk', action: { kind: 'add', target, name: target, permissions: [...may], pin: PIN } }),
    ),
  ];
  expect(results.filter(({ ok }) => !ok)).toEqual([]);
  return shop;
}

interface Column {
  readonly shop: ShopState;
  /** What Ann does after she has signed in. */
  readonly leave?: 'lock' | 'signOut';
  readonly isDemo?: true;
  readonly isOffline?: true;
}

const COLUMNS: Readonly<Record<string, Column>> = {
  none: { shop: createSite([]) },
  ...Object.fromEntries(PERMISSIONS.map((permission) => [permission, { shop: createSite([permission]) }])),
  all: { shop: createSite(PERMISSIONS) },
  demo: { shop: createSite(PERMISSIONS), isDemo: true },
  locked: { shop: createSite(PERMISSIONS), leave: 'lock' },
  out: { shop: createSite(PERMISSIONS), leave: 'signOut' },
  new: { shop: createSite() },
  alone: { shop: createSite(), isOffline: true },
  empty: { shop: new ShopState(), isOffline: true },
};

/** The headings and rows of the table. Two spaces end the first cell of each. */
const LINES = readFileSync(new URL('permissions.txt', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => line.includes('|'))
  .map((line) => {
    const [, name = '', rest = ''] = /^(.+?) {2,}(.+)$/.exec(line)!;
    const [pinOf = '', ...cells] = rest.replace('PIN of', '.').split(/[ |]+/);
    return { name, pinOf, cells };
  });
const ROWS = LINES.filter(({ name }) => !name.startsWith('#'));

function toRequest(request: string | Request): Request {
  if (typeof request !== 'string') return request;
  const parsed = parseLine(request, VENUE_SETTINGS)!;
  if (!parsed.ok) throw new Error(`${request}: ${parsed.message}`);
  return parsed.request;
}

const RIGHT_PIN = '4711';

/** Asks a new session, because a request may change how the next one is judged. */
async function authorize(request: Request, approval: Approval | null, row: Case, column: Column) {
  const { shiftOf = 'ann' } = row;
  const { shop, isDemo = false, leave } = column;
  const shift = shop.shifts.findOpen(1);
  const findOpenShift = () => (shift === null || shiftOf === null ? null : { ...shift, clerk: shiftOf });
  const session = createSession(shop, {
    isDemo,
    engine: { shop, siteTime: Date.parse('2025-01-01T00:00:00Z'), isTimeInDoubt: row.isTimeInDoubt ?? false, findOpenShift },
    driver: { confirm: async () => !(row.isOffline ?? column.isOffline) },
    pins: { check: async (_, pin) => ({ isRight: pin === RIGHT_PIN, waitMs: 0 }) },
    findPendingCommand: (id) => (PENDING[id] as Command | undefined) ?? null,
  });
  await session.signIn('ann', RIGHT_PIN);
  if (leave !== undefined) session[leave]();
  for (const earlier of row.after ?? []) await session.authorize(toRequest(earlier), null);
  return session.authorize(request, approval, row.isCardAnswer);
}

/** Tries a request without a PIN, and then with everybody's. Returns its cell, or says what has happened if no cell stands for that. */
async function findCell(request: Request, pinOf: string, row: Case, column: Column): Promise<string> {
  const clerks = [...column.shop.clerks.values()];
  // Whoever approves it, and whichever name the page has sent, a change is made in the name of the clerk at the screen.
  const isSigned = isMutating(request) || request.op === 'invite' || request.op === 'pass-list';
  const sent = isSigned ? { ...request, clerk: 'bob' } : request;
  const signed = isSigned ? { ...request, clerk: clerks.length === 0 ? OPERATOR : 'ann' } : request;
  const ask = (approval: Approval | null) => authorize(sent, approval, row, column);

  const first = await ask(null);
  if (!('ok' in first)) {
    expect(first).toEqual({ request: signed });
    return 'yes';
  }
  const approvers: string[] = [];
  for (const { id } of clerks) {
    const result = await ask({ clerk: id, pin: RIGHT_PIN });
    if ('ok' in result) continue;
    approvers.push(id);
    expect(result).toEqual({ request: signed, ...(first.needs !== 'own_pin' && { approver: id }) });
    expect(await ask({ clerk: id, pin: '9999' })).toMatchObject({ ok: false, reason: 'wrong_pin' });
  }
  if (approvers.length === 0) return '.';
  if (first.needs === 'own_pin' && approvers.join() === 'ann') return 'own';
  // The page asks for the PIN that `needs` names. While nobody is signed in, *Exit* asks by itself.
  const needs = column.leave === undefined ? first.needs : pinOf;
  const holders = clerks.filter(({ permissions }) => permissions.some((permission) => permission === needs)).map(({ id }) => id);
  if (approvers.join() !== holders.join()) return `asks for ${needs}, and takes the PIN of ${approvers.join(', ')}`;
  return needs === pinOf ? 'pin' : needs!;
}

it('the table has a row for each case, and a column for each permission', () => {
  expect(ROWS.map(({ name }) => name)).toEqual(Object.keys(CASES));
  for (const { cells } of LINES.filter((line) => !ROWS.includes(line))) expect(cells).toEqual(Object.keys(COLUMNS));
});

it('the table has every request, and every kind of its action', () => {
  const covered = Object.values(CASES)
    .flatMap(({ requests }) => requests.map(toRequest))
    .flatMap((request) => {
      const { op, change, action = change } = request as { op: string; action?: string | { kind: string }; change?: string };
      return [op, `${op} ${typeof action === 'object' ? action.kind : action}`];
    });
  const defined = COMMANDS.flatMap(({ op, requestSchema }) => {
    const { change, action = change } = requestSchema.shape as Record<string, z.ZodType | undefined>;
    const kinds = action?._zod.values ?? action?._zod.propValues?.kind ?? [];
    return [op, ...[...kinds].map((kind) => `${op} ${String(kind)}`)];
  });
  expect(defined).toEqual(expect.arrayContaining(['event revalidate', 'change leader', 'invite accept']));
  expect(defined.filter((name) => !covered.includes(name))).toEqual([]);
});

it.each(ROWS.map((row) => [row.name, row] as const))('who may: %s', async (name, { pinOf, cells }) => {
  const row = CASES[name]!;
  const expected = Object.fromEntries(Object.keys(COLUMNS).map((title, index) => [title, cells[index]]));
  for (const request of row.requests.map(toRequest)) {
    const actual: Record<string, string> = {};
    for (const [title, column] of Object.entries(COLUMNS)) actual[title] = await findCell(request, pinOf, row, column);
    expect(actual, JSON.stringify(request)).toEqual(expected);
  }
});
