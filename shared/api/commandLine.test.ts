import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { changesState } from '../commands/index';
import { SYNONYMS } from '../terminal/suggestions';
import { LINE_WIDTH } from '../terminal/typedText';
import { DEPTH } from '../testing/depth';
import { VENUE_SETTINGS } from '../testing/venue';
import { COMMAND_NAMES, COMMAND_OPTIONS, HELP_TEXT, parseLine, respondToHelp } from './commandLine';
import { type Request, requestSchema } from './requests';

function parseRequest(line: string): unknown {
  const parsed = parseLine(line, VENUE_SETTINGS);
  if (parsed?.ok !== true) throw new Error(`${line}: ${parsed?.message ?? 'empty'}`);
  return parsed.request;
}

function parseErrorMessage(line: string): string {
  const parsed = parseLine(line, VENUE_SETTINGS);
  if (parsed === null || parsed.ok) throw new Error(`${line} is taken as ${JSON.stringify(parsed)}`);
  return parsed.message;
}

describe('a correct line', () => {
  it.each<[string, Request]>([
    ['buy 2', { op: 'buy', items: [{ n: 2 }] }],
    ['  buy\t100   match ', { op: 'buy', items: [{ n: 100, event: 'match' }] }],
    ['buy 2 2026-11-28-ucla/adult', { op: 'buy', items: [{ n: 2, event: '2026-11-28-ucla', category: 'adult' }] }],
    [
      'buy 2 match/adult + 1 match/child + 3 gala --id k1-9f3a:1 --timeout 250 --clerk ann',
      {
        op: 'buy',
        items: [
          { n: 2, event: 'match', category: 'adult' },
          { n: 1, event: 'match', category: 'child' },
          { n: 3, event: 'gala' },
        ],
        id: 'k1-9f3a:1',
        timeoutMs: 250,
        clerk: 'ann',
      },
    ],
    ['buy --id=a 1', { op: 'buy', items: [{ n: 1 }], id: 'a' }],
    ['buy 1 + 1 gala', { op: 'buy', items: [{ n: 1 }, { n: 1, event: 'gala' }] }],
    ['show', { op: 'show' }],
    ['show match --from 7 --last 3', { op: 'show', event: 'match', from: 7, last: 3 }],
    ['show --last 10000', { op: 'show', last: 10_000 }],
    ['status', { op: 'status' }],
    ['status --watch', { op: 'status', watch: true }],
    ['help', { op: 'help' }],
    ['stop', { op: 'stop' }],
    ['exit', { op: 'exit' }],
    ['add_kiosk 4', { op: 'add_kiosk', kiosk: 4 }],
    [
      'add_kiosk 255 gate.example:7404 --timeout 60000',
      { op: 'add_kiosk', kiosk: 255, host: 'gate.example', port: 7404, timeoutMs: 60_000 },
    ],
    ['change add 4 [fe80::1]:65535 --id c', { op: 'change', change: 'add', kiosk: 4, host: 'fe80::1', port: 65_535, id: 'c' }],
    ['change remove 1', { op: 'change', change: 'remove', kiosk: 1 }],
    ['retire 2 --id r', { op: 'retire', kiosk: 2, id: 'r' }],
    ['invite --no-vote', { op: 'invite', noVote: true }],
    ['invite --no-vote --name North gate', { op: 'invite', noVote: true, name: 'North gate' }],
    ['change leader 2 --timeout 9', { op: 'change', change: 'leader', kiosk: 2, timeoutMs: 9 }],
    ['change address 2 10.0.0.2:7402', { op: 'change', change: 'address', kiosk: 2, host: '10.0.0.2', port: 7_402 }],
    ['cancel k1-9f3a:1 --id x', { op: 'cancel', target: 'k1-9f3a:1', id: 'x' }],
    ['void 12.1', { op: 'void', sale: '12.1' }],
    [
      'event create cup --capacity 100 --price adult=12,child=5 --quota child=20',
      {
        op: 'event',
        action: {
          kind: 'create',
          event: {
            id: 'cup',
            name: 'Cup',
            capacity: 100,
            categories: [
              { id: 'adult', name: 'Adult', price: 1_200 },
              { id: 'child', name: 'Child', price: 500, quota: 20 },
            ],
          },
        },
      },
    ],
    [
      'event create cup --capacity 9 --price student=5,adult=12 --check-id student',
      {
        op: 'event',
        action: {
          kind: 'create',
          event: {
            id: 'cup',
            name: 'Cup',
            capacity: 9,
            categories: [
              { id: 'student', name: 'Student', price: 500, checkId: true },
              { id: 'adult', name: 'Adult', price: 1_200 },
            ],
          },
        },
      },
    ],
    ['event change cup --check-id none', { op: 'event', action: { kind: 'change', event: 'cup', idChecks: [] } }],
    [
      'event change cup --quota child=none',
      { op: 'event', action: { kind: 'change', event: 'cup', quotas: [{ category: 'child', quota: null }] } },
    ],
    ['event postpone match', { op: 'event', action: { kind: 'postpone', event: 'match' } }],
    ['event revalidate match', { op: 'event', action: { kind: 'revalidate', event: 'match' } }],
    ['event cancel match', { op: 'event', action: { kind: 'cancel', event: 'match' } }],
    ['clock machine', { op: 'clock', right: 'machine' }],
    ['backups', { op: 'backups' }],
    ['backups /media/Stick', { op: 'backups', target: '/media/Stick' }],
    ['backups /media/USB DISK', { op: 'backups', target: '/media/USB DISK' }],
    ['shifts 3', { op: 'shifts', shift: 3 }],
    [
      'event change gala --price adult=28,6,child=1,200',
      {
        op: 'event',
        action: {
          kind: 'change',
          event: 'gala',
          prices: [
            { category: 'adult', price: 2_860 },
            { category: 'child', price: 120_000 },
          ],
        },
      },
    ],
    ['attendance', { op: 'attendance' }],
    ['attendance match', { op: 'attendance', event: 'match' }],
    ['refunds', { op: 'refunds' }],
    ['refunds match', { op: 'refunds', event: 'match' }],
    [
      'void 12.1 --ticket 2,match/3 --manager --reason "used --manager"',
      { op: 'void', sale: '12.1', tickets: [{ number: 2 }, { event: 'match', number: 3 }], manager: true, reason: 'used --manager' },
    ],
    [
      'void 12.1 --id v --reason "wrong day, --id is part of it"',
      { op: 'void', sale: '12.1', id: 'v', reason: 'wrong day, --id is part of it' },
    ],
    ['recover ucsb-soccer', { op: 'recover', site: 'ucsb-soccer' }],
    ['recover ucsb-soccer nothing-since', { op: 'recover', site: 'ucsb-soccer', nothingSince: true }],
    [
      'recover one a=57 b=1',
      {
        op: 'recover',
        site: 'one',
        unseen: [
          { event: 'a', n: 57 },
          { event: 'b', n: 1 },
        ],
      },
    ],
    ['buy 2 --pay card', { op: 'buy', items: [{ n: 2 }], payment: { kind: 'card' } }],
    ['buy 2 --pay free --id a', { op: 'buy', items: [{ n: 2 }], payment: { kind: 'free' }, id: 'a' }],
    ['buy 2 --pay cash=10,card', { op: 'buy', items: [{ n: 2 }], payment: { kind: 'split', cash: 1_000 } }],
    ['payment 12.1 card', { op: 'payment', sale: '12.1', payment: { kind: 'card' } }],
    ['buy 2 --hold 12.1', { op: 'buy', items: [{ n: 2 }], hold: '12.1' }],
    [
      'hold 4 match --until 18:30 --id a --for Ann Smith',
      { op: 'hold', action: { kind: 'make', event: 'match', n: 4, for: 'Ann Smith', until: '18:30' }, id: 'a' },
    ],
    ['hold release 12.1', { op: 'hold', action: { kind: 'release', hold: '12.1' } }],
    ['buy 2 --given 50', { op: 'buy', items: [{ n: 2 }], payment: { kind: 'cash', given: 5_000 } }],
    [
      'buy 2 --pay cash --given 0.05 --expects 24.00',
      { op: 'buy', items: [{ n: 2 }], payment: { kind: 'cash', given: 5 }, expects: 2_400 },
    ],
    ['replace 12.1 --ticket 3,gala/4', { op: 'replace', sale: '12.1', tickets: [{ number: 3 }, { event: 'gala', number: 4 }] }],
    ['reprint 12.1 --id r', { op: 'reprint', sale: '12.1', id: 'r' }],
    ['admit QK1:a:b:1:2.1', { op: 'admit', code: 'QK1:a:b:1:2.1' }],
    ['admit QK1:a:b:1:2.1 --event gala', { op: 'admit', code: 'QK1:a:b:1:2.1', gate: 'gala' }],
    ['admit --ticket 12', { op: 'admit', ticket: { number: 12 } }],
    ['admit --sale 2.1 --ticket gala/3 --undo', { op: 'admit', ticket: { sale: '2.1', event: 'gala', number: 3 }, action: 'undo' }],
    ['admit QK1 --out', { op: 'admit', code: 'QK1', action: 'out' }],
    ['admit QK1 --undo --manager --id a', { op: 'admit', code: 'QK1', action: 'undo', manager: true, id: 'a' }],
    ['event change gala --reentry yes', { op: 'event', action: { kind: 'change', event: 'gala', reentry: true } }],
    ['verify QK1:a:b:1:2.1', { op: 'verify', code: 'QK1:a:b:1:2.1' }],
    ['event open match', { op: 'event', action: { kind: 'open', event: 'match' } }],
    ['event close match --clerk ann', { op: 'event', action: { kind: 'close', event: 'match' }, clerk: 'ann' }],
    [
      'event create winter-gala --capacity 50',
      {
        op: 'event',
        action: {
          kind: 'create',
          event: { id: 'winter-gala', name: 'Winter gala', capacity: 50, categories: [{ id: 'adult', name: 'Adult', price: 0 }] },
        },
      },
    ],
    [
      'event create gala --price adult=30,child=7.50 --starts 2026-11-28T19:00:00-08:00 --capacity 9 --name "The Gala, --id is part of it"',
      {
        op: 'event',
        action: {
          kind: 'create',
          event: {
            id: 'gala',
            name: 'The Gala, --id is part of it',
            starts: '2026-11-28T19:00:00-08:00',
            capacity: 9,
            categories: [
              { id: 'adult', name: 'Adult', price: 3_000 },
              { id: 'child', name: 'Child', price: 750 },
            ],
          },
        },
      },
    ],
    [
      'event change gala --capacity 12 --price child=8 --starts none',
      {
        op: 'event',
        action: { kind: 'change', event: 'gala', capacity: 12, prices: [{ category: 'child', price: 800 }], starts: null },
      },
    ],
    [
      'clerk add ann --pin 4711 --may all --name Ann of the north gate',
      {
        op: 'clerk',
        action: {
          kind: 'add',
          target: 'ann',
          name: 'Ann of the north gate',
          permissions: ['sell', 'void', 'reprint', 'admit', 'manual', 'reports', 'events', 'kiosks', 'clerks'],
          pin: '4711',
        },
      },
    ],
    [
      'clerk add bob --pin 12345',
      {
        op: 'clerk',
        action: { kind: 'add', target: 'bob', name: 'Bob', permissions: ['sell', 'reprint', 'admit', 'manual'], pin: '12345' },
      },
    ],
    [
      'clerk change ann --may sell,void --pin 0000',
      { op: 'clerk', action: { kind: 'change', target: 'ann', permissions: ['sell', 'void'], pin: '0000' } },
    ],
    ['clerk disable ann', { op: 'clerk', action: { kind: 'change', target: 'ann', active: false } }],
    ['clerk enable ann', { op: 'clerk', action: { kind: 'change', target: 'ann', active: true } }],
    ['site --ticket-line No refunds after kick-off', { op: 'site', ticketLine: 'No refunds after kick-off' }],
    ['site --no-ticket-line', { op: 'site', ticketLine: '' }],
    ['site --time-zone Asia/Tokyo --name Town Hall', { op: 'site', timeZone: 'Asia/Tokyo', place: 'Town Hall' }],
    ['shift open 100', { op: 'shift', action: { kind: 'open', float: 10_000 } }],
    ['shift take-back 100', { op: 'shift', action: { kind: 'take-back', cents: 10_000 } }],
    ['void 12-1 --payment-failed --cash-taken', { op: 'void', sale: '12.1', unpaid: true, cashTaken: true }],
    ['shift drop 100', { op: 'shift', action: { kind: 'drop', cents: 10_000 } }],
    ['shift close 350.25 --shift 3', { op: 'shift', action: { kind: 'close', shift: 3, counted: 35_025 } }],
    [
      'shift out 20 --reason stamps for the office',
      { op: 'shift', action: { kind: 'out', cents: 2_000, reason: 'stamps for the office' } },
    ],
  ])('%s', (line, expected) => {
    expect(parseRequest(line)).toEqual(expected);
    expect(requestSchema.parse(expected)).toEqual(expected);
  });

  it('an empty line has no request', () => {
    for (const line of ['', ' ', '\t \r']) expect(parseLine(line, VENUE_SETTINGS)).toBeNull();
  });
});

describe('a wrong line is refused, and the message says what would be right', () => {
  it.each<(string | RegExp)[]>([
    ['buy', 'say how many tickets, from 1 to 100, for example: buy 2'],
    ['buy match', 'the number of tickets is a whole number from 1 to 100, not "match"'],
    ...['0', '-1', '1.5', '1e9', 'two', '+1', '0x10', '１', '∞'].map((n) => [
      `buy ${n}`,
      `the number of tickets is a whole number from 1 to 100, not "${n}"`,
    ]),
    ['buy 101', 'one buy takes at most 100 tickets, not 101'],
    ['buy 999999999', 'one buy takes at most 100 tickets, not 999999999'],
    ['buy 60 match + 41 gala', 'one buy takes at most 100 tickets, not 101'],
    [`buy 1${' + 1 match'.repeat(20)}`, 'one buy takes at most 20 lines, not 21'],
    ['buy 1 match 2', 'buy takes a number and event/category; what is "2"?'],
    ['buy 1 match +', 'after + comes a number and event/category, for example + 2 match/child'],
    ['buy 1 + 3', 'after + comes a number and event/category, for example + 3 match/child'],
    ['buy 1 a/b/c', 'say event/category, not "a/b/c"'],
    ['buy 1 /adult', '"" is not a valid event id: 1 to 64 letters, digits, dots, dashes and underscores'],
    ['buy 1 match/', '"" is not a valid category id: 1 to 64 letters, digits, dots, dashes and underscores'],
    ['buy 1 mätch', '"mätch" is not a valid event id: 1 to 64 letters, digits, dots, dashes and underscores'],
    ['buy 1 --id', '--id needs a value'],
    ['buy 1 --id=', '--id needs a value'],
    ['buy 1 --id a/b', '--id must be 1 to 64 of A-Z a-z 0-9 . _ : -, not "a/b"'],
    ['buy 1 --id a --id b', '--id is given twice'],
    ['buy 1 --reason x', 'there is no option "--reason" here; try help buy'],
    ['buy 1 --timeout 0', '--timeout is a whole number from 1 to 3600000 milliseconds, not "0"'],
    ['buy 1 --timeout 5s', '--timeout is a whole number from 1 to 3600000 milliseconds, not "5s"'],
    ['show match gala', 'show takes one event; what is "gala"?'],
    ['show --from 0', '--from is a whole number from 1 on, not "0"'],
    ['show --last 10001', '--last is a whole number from 1 to 10000, not "10001"'],
    ['show --id a', 'there is no option "--id" here; try help show'],
    ['status now', 'status stands alone, or with --watch; what is "now"?'],
    ['add_kiosk', 'say which kiosk, for example: add_kiosk 4'],
    ['add_kiosk 0', 'a kiosk id is a whole number from 1 to 255, not "0"'],
    ['add_kiosk 256', 'a kiosk id is a whole number from 1 to 255, not "256"'],
    ['add_kiosk four', 'a kiosk id is a whole number from 1 to 255, not "four"'],
    ...['here', ':7404', 'host:', 'host:0', 'host:65536', 'host:7404:1', '::1:7404', '[host]:7404', '[::1]', '-host:1'].map((address) => [
      `add_kiosk 4 ${address}`,
      `an address is host:port with a port from 1 to 65535, for example 127.0.0.1:7404 or [::1]:7404, not "${address}"`,
    ]),
    ['add_kiosk 4 host:1 more', 'add_kiosk takes a kiosk id and host:port; what is "more"?'],
    ['change', 'say which change: change add|remove|leader|address <kiosk_id>'],
    ['change drop 4', 'say which change: change add|remove|leader|address <kiosk_id>, not "drop"; did you mean change remove 4?'],
    ['add_kiosk 4 5 --id a', '--id names one request, so add one kiosk at a time with it'],
    ['add_kiosk 4 256', 'a kiosk id is a whole number from 1 to 255, not "256"'],
    ['retire', 'say which kiosk, for example: retire 4'],
    ['retire 4 5', 'retire takes a kiosk id alone; what is "5"?'],
    ['change remove', 'say which kiosk, for example: change remove 4'],
    ['change remove 4 host:1', 'change remove takes a kiosk id alone; what is "host:1"?'],
    ['sell 2', 'there is no command "sell"; did you mean buy?'],
    ['byu 2', 'there is no command "byu"; did you mean buy?'],
    ['bu 2', 'there is no command "bu"; did you mean buy?'],
    ['shwo', 'there is no command "shwo"; did you mean show?'],
    ['stpo', 'there is no command "stpo"; did you mean stop?'],
    ['cancel', 'say which request: cancel <requestId>, the id that its answer had'],
    ['cancel a/b', '"a/b" is not a valid request id: 1 to 64 of A-Z a-z 0-9 . _ : -'],
    ['cancel r1 r2', 'cancel takes one request id; what is "r2"?'],
    ['cancel r1 --id r1', 'a request cannot cancel itself: leave out --id, or use another id'],
    ['void', 'say which sale: void <sale>, for example void 12-1'],
    ['void 12', '"12" is not a valid sale: it has a slot and a number, for example 12-1'],
    ['void 12.1 --reason', '--reason needs a text'],
    ['void 12.1 --ticket a/b/1', '--ticket is a number or event/number, not "a/b/1"'],
    ['void 12.1 --ticket 0', '--ticket is a whole number from 1 to 1000000, not "0"'],
    ['void 12.1 13.1', 'void takes one sale; what is "13.1"?'],
    [`void 12.1 --reason ${'x'.repeat(201)}`, '--reason takes at most 200 letters'],
    ['change leader 2 host:1', 'change leader takes a kiosk id alone; what is "host:1"?'],
    ['change address 2', 'say where: change address <kiosk_id> <host:port>'],
    ['recover', 'say which site, to show that it is meant: recover <site>'],
    ['buy 1 --pay cheque', 'a payment is cash, card, free, check, invoice or cash=MONEY,card, not "cheque"'],
    ['buy 1 --pay card --given 5', '--given is for cash; leave it out, or --pay card'],
    ['event change match --price adult=200000', 'the price of adult is an amount up to 100000.00, for example 12.50, not "200000"'],
    ['package change family --price 200000', '--price is an amount up to 100000.00, for example 12.50, not "200000"'],
    ['buy 1 --given 5.555', '--given is an amount up to 20000000.00, for example 12.50, not "5.555"'],
    ['reprint', 'say which sale: reprint <sale>, for example reprint 12-1'],
    ['reprint 12', '"12" is not a valid sale: it has a slot and a number, for example 12-1'],
    ['admit', 'say which code: admit <code>, as it is printed on the ticket'],
    ['admit a --out --undo', '--out lets somebody out, and --undo undoes a scan; give one of them'],
    ['admit a --ticket 1', '--ticket, --sale and --replacement stand in for the code; give either them or the code'],
    ['admit a --replacement 1', '--ticket, --sale and --replacement stand in for the code; give either them or the code'],
    ['admit a b', 'say which code: admit <code>, as it is printed on the ticket; what is "b"?'],
    ['event', 'say what to do with which event: event create|open|close|postpone|revalidate|cancel|change <id>'],
    ['event burn match', 'say what to do with which event: event create|open|close|postpone|revalidate|cancel|change <id>, not "burn"'],
    ['event open', 'say which event: event open <id>'],
    ['event create gala', 'say how many tickets there are: --capacity N'],
    ['event create gala --capacity 0', '--capacity is a whole number from 1 to 1000000, not "0"'],
    ['event create gala --capacity 9 --price 12', '--price is CATEGORY=MONEY, for example adult=12,child=5, not "12"'],
    [
      'event change gala',
      'say what is to be changed: --capacity, --price, --quota, --check-id, --starts, --ends, --sales-end, --reentry, --keep or --name',
    ],
    [
      'event change gala --starts tomorrow',
      '--starts is a date and a time, such as "11/28/2027, 7:00 PM" or 2027-11-28T19:00, not "tomorrow"',
    ],
    ['clerk add', 'say which clerk: clerk add <id>'],
    ['clerk add ann', 'say a PIN of 4 to 12 digits: --pin PIN'],
    ['clerk add ann --pin 12', '--pin is 4 to 12 digits'],
    ['clerk add ann --pin 1234 --may fly', /^there is no permission "fly"; permissions: all, or some of sell,/],
    ['clerk add operator --pin 1234', /^"operator" is not a valid clerk id/],
    ['clerk disable ann --pin 1234', 'clerk disable takes a clerk alone; change the rest with: clerk change ann'],
    ['shift', 'say what to do with the drawer: shift open|float|close|in|out|drop|take-back <money>'],
    ['shift open', 'say how much cash is in the drawer: shift open <money>'],
    ['shift in 5', 'say why: --reason TEXT'],
    ['shift in 0 --reason x', 'the amount must not be 0'],
  ])('%s', (line, message) => {
    expect(parseErrorMessage(line as string)).toEqual(message instanceof RegExp ? expect.stringMatching(message) : message);
  });

  it('shortens long text and replaces control characters in messages', () => {
    expect(parseErrorMessage('x'.repeat(100_000))).toBe(`there is no command "${'x'.repeat(60)}…"; try help`);
    expect(parseErrorMessage('buy 1 \u001b[31mred')).toMatch(/^"\uFFFD\[31mred" is not a valid event id/);
  });

  it('keeps the request id of a wrong line, if the id is valid', () => {
    expect(parseLine('buy 0 --id mine', VENUE_SETTINGS)).toMatchObject({ ok: false, op: 'buy', id: 'mine' });
    expect(parseLine('add_kiosk x --id=mine', VENUE_SETTINGS)).toMatchObject({ ok: false, op: 'add_kiosk', id: 'mine' });
    expect(parseLine('cancel x/y --id mine', VENUE_SETTINGS)).toMatchObject({ ok: false, op: 'cancel', id: 'mine' });
    for (const line of ['buy 0', 'buy 0 --id', 'buy 0 --id a/b', 'show x y --id mine', 'verify x --id mine'])
      expect(parseLine(line, VENUE_SETTINGS)).not.toHaveProperty('id');
  });
});

describe('any line', () => {
  const wordArbitrary = fc.oneof(
    fc.constantFrom(
      'buy',
      'show',
      'status',
      'help',
      'stop',
      'exit',
      'invite',
      'add_kiosk',
      'change',
      'add',
      'remove',
      '+',
      'match',
      'match/adult',
      '4',
    ),
    fc.constantFrom('--id', '--timeout', '--from', '--last', '--clerk', '--', '--id=a', '127.0.0.1:7404', '[::1]:1', '1e9', '-1', '0'),
    fc.string({ unit: 'binary', maxLength: 12 }),
  );

  it('gives null, a valid request or an error message, and never throws', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.string({ unit: 'binary' }),
          fc.array(wordArbitrary, { maxLength: 8 }).map((words) => words.join(' ')),
        ),
        (line) => {
          const parsed = parseLine(line, VENUE_SETTINGS);
          if (parsed === null) expect(line.trim()).toBe('');
          else if (parsed.ok) expect(requestSchema.parse(parsed.request)).toEqual(parsed.request);
          else {
            expect(parsed.message.length).toBeGreaterThan(0);
            expect(line.includes(parsed.op) || COMMAND_NAMES.includes(parsed.op)).toBe(true);
            if (parsed.id !== undefined) expect(changesState(parsed.op)).toBe(true);
          }
        },
      ),
      { numRuns: DEPTH === 'quick' ? 200 : 2_000 },
    );
  });
});

describe('help', () => {
  const explain = (line: string) => {
    const parsed = parseLine(line, VENUE_SETTINGS);
    const response = respondToHelp(parsed?.ok && parsed.request.op === 'help' ? parsed.request.command : '');
    return response.ok ? (response as { text: string }).text : response.message;
  };

  it('fits one screen, begins with the five commands, and names every other one', () => {
    const lines = HELP_TEXT.split('\n');
    expect(lines.length).toBeLessThan(24);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
    const first = lines.slice(0, 5).map((line) => line.split(' ')[0]);
    expect(first).toEqual(['buy', 'show', 'add_kiosk', 'change', 'exit']);
    const others = lines.flatMap((line) => /^ {2}\w+ +(.*)/.exec(line)?.[1]?.split(', ') ?? []);
    expect([...first, ...others, 'help'].sort()).toEqual([...COMMAND_NAMES].sort());
  });

  it.each(COMMAND_NAMES)('explains %s on one screen, with all its options', (name) => {
    const text = explain(`help ${name}`);
    expect(text.startsWith(name)).toBe(true);
    expect(explain(`${name} --help`)).toBe(text);
    expect(text.split('\n').length).toBeLessThan(24);
    expect(text.split('\n').filter((line) => line.length > LINE_WIDTH)).toEqual([]);
    for (const option of COMMAND_OPTIONS[name]!) expect(text).toContain(option);
  });

  it.each([
    ['by 3', 'did you mean buy?'],
    ['SHWO', 'did you mean show?'],
    ['add 4', 'did you mean add_kiosk?'],
    ['add-kisok 4', 'did you mean add_kiosk?'],
    ['show --al', 'did you mean --all?'],
    ['buy 1 --timout 5', 'did you mean --timeout?'],
    ['buy 1 --colour red', 'try help buy'],
    // Somebody who only wants to leave must know that exit kills the kiosk.
    ...['quit', 'q', 'qiut', 'QUIT'].map((line) => [line, 'exit kills this kiosk, stop shuts it down cleanly']),
    ...['remove_kiosk 3', 'remove kiosk 3', 'removeKiosk 3', 'remvoe_kiosk 3', 'rm-node 3', 'change_remove 3', 'change remvoe 3'].map(
      (line) => [line, 'did you mean change remove 3?'],
    ),
    ...['delete sale 5', 'remove_event 3', 'dropClerk 2', 'rm hold 7'].map((line) => [line, 'try help']),
    ...['kill 3', 'kill_kiosk 3', 'crash node 3', 'kill3'].map((line) => [line, 'type exit at the prompt of kiosk 3']),
    ['stop_kiosk 3', 'type stop at the prompt of kiosk 3'],
    ['change_leader 2', 'did you mean change leader 2?'],
    ['change retire 3', 'did you mean retire?'],
    ['retire_kiosk 3', 'did you mean retire?'],
    ...['start over', 'start_over', 'startOver'].map((line) => [line, 'stop this kiosk, and start it as before, adding --join']),
    ['restart 3', 'start a kiosk in a terminal'],
    ['--help', 'did you mean help?'],
    ['xyzzy', 'try help'],
    ['constructor', 'try help'],
  ])('%s: %s', (line, advice) => {
    expect(parseLine(line, VENUE_SETTINGS)).toMatchObject({ ok: false, message: expect.stringContaining(`; ${advice}`) });
  });

  it('suggests the command for each of its synonyms, also as a part of a word', () => {
    for (const [command, words] of Object.entries(SYNONYMS)) {
      expect(COMMAND_NAMES).toContain(command.split(' ')[0]);
      for (const line of words
        .flatMap((word) => [word, word.toUpperCase(), `${word}_node`, `${word}-kiosk`])
        .filter((it) => it !== 'add-kiosk'))
        expect(parseLine(line, VENUE_SETTINGS), line).toMatchObject({ message: expect.stringContaining(`; did you mean ${command}?`) });
    }
  });

  it.each(['add_kiosk', 'change add'])('%s takes several kiosks', (command) => {
    for (const list of ['4 5', '4,5', '4, 5', '4 and 5', '4 gate:7404 5', '4 5 gate:7405'])
      expect(parseLine(`${command} ${list} --timeout 9`, VENUE_SETTINGS), list).toMatchObject({
        request: { kiosk: 4, timeoutMs: 9, ...(list.includes('7404') && { port: 7404 }) },
        further: [{ kiosk: 5, timeoutMs: 9, ...(list.includes('7405') && { port: 7405 }) }],
      });
  });

  it('suggests a command that is near the one asked about', () => {
    expect(explain('help chnage')).toBe('there is no command "chnage"; did you mean help change?');
  });
});
