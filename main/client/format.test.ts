import { describe, expect, it } from 'vitest';
import { HELP_TEXT } from '../../shared/api/commandLine';
import type { LogEntryView, LoggedCommand } from '../../shared/api/log';
import type { Response, ShowResponse } from '../../shared/api/responses';
import { show } from '../../shared/commands/show';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { makeBuyResult } from '../../shared/testing/sale';
import { formatLogEntry, formatResponse, LogTable } from './format';
import { STATUS } from './testing/service';

const eventFields = { id: 'match', name: 'Match', capacity: 100, categories: [{ id: 'adult', name: 'Adult', price: 1_200 }], open: true };

function buyCommand(overrides: Partial<LoggedCommand<'buy'>> = {}): LoggedCommand<'buy'> {
  return {
    requestId: 'k1-9f3a:1',
    kiosk: 1,
    op: 'buy',
    n: 4,
    event: 'match',
    items: [{ event: 'match', category: 'adult', n: 4 }],
    clerk: 'operator',
    at: 0,
    result: makeBuyResult('2.1', [1, 2, 3, 4]),
    ...overrides,
  };
}

function batch(...commands: LoggedCommand[]): LogEntryView {
  return { slot: 2, ballot: '1.0.2', kind: 'batch', commands };
}

const BOOTSTRAP: LogEntryView = {
  slot: 1,
  ballot: '1.0.2',
  kind: 'founding',
  commands: [],
  members: [1, 2, 3],
  events: [{ id: 'match', capacity: 100 }],
  inForce: 1,
};

const SHOW: ShowResponse = {
  ok: true,
  op: 'show',
  confirmed: true,
  state: { events: [{ ...eventFields, sold: 4, remaining: 96 }], members: [1, 2, 3], leader: 2, applied: 2, hash: 'abc' },
  log: [BOOTSTRAP, batch(buyCommand())],
  firstSlot: 1,
};

describe('show', () => {
  it('has exactly this text', () => {
    const text = [
      'match: 96 of 100 left | members 1 2 3, leader 2, applied 2, confirmed',
      'slot  ballot  origin    entry',
      '1     1.0.2   founding  members 1 2 3, event match (100)',
      '2     1.0.2   kiosk 1   buy 4 match -> sale 2.1, tickets 1-4 (k1-9f3a:1)',
    ];
    expect(formatResponse(SHOW, 'USD')).toBe(text.join('\n'));
  });

  it('folds the no-ops of a ballot that follow each other', () => {
    const noOps = [3, 4, 5, 6].map((slot): LogEntryView => ({ slot, ballot: slot < 6 ? '1.0.2' : '2.0.1', kind: 'no-op', commands: [] }));
    expect([...new LogTable(6, 'USD').formatRows(noOps)].slice(1)).toEqual([
      '3     1.0.2   3 no-ops, up to slot 5',
      '-     2.0.1   leader    kiosk 1 proposed the entries that follow',
      '6     2.0.1   no-op',
    ]);
  });

  it('names the leader wherever the ballot changes, also between two pages, and keeps its columns in line', () => {
    const table = new LogTable(10_001, 'USD');
    const noOp = (slot: number, ballot: string): LogEntryView => ({ slot, ballot, kind: 'no-op', commands: [] });
    const pages = [[], [noOp(9_998, '1.0.2'), noOp(9_999, '10.0.3')], [noOp(10_000, '11.0.3')], [noOp(10_001, '11.0.3')]];
    expect(pages.flatMap((page) => [...table.formatRows(page)])).toEqual([
      'slot   ballot  origin    entry',
      '9998   1.0.2   no-op',
      '-      10.0.3  leader    kiosk 3 proposed the entries that follow',
      '9999   10.0.3  no-op',
      '-      11.0.3  leader    kiosk 3 proposed the entries that follow',
      '10000  11.0.3  no-op',
      '10001  11.0.3  no-op',
    ]);
  });

  it('says if the state is unconfirmed, and how old it is', () => {
    expect(show.formatResponse({ ...SHOW, confirmed: false, ageSeconds: 12 })).toBe(
      'match: 96 of 100 left | members 1 2 3, leader 2, applied 2, last known, not confirmed, 12 seconds old',
    );
    const noEvents: ShowResponse = {
      ...SHOW,
      confirmed: false,
      state: { events: [], members: [], leader: null, applied: 0, hash: '' },
    };
    expect(show.formatResponse(noEvents)).toBe(
      'no events yet | members none, leader none, applied 0, last known, not confirmed, 0 seconds old',
    );
    const twoEvents = { ...SHOW.state, events: [...SHOW.state.events, { ...eventFields, id: 'gala', capacity: 5, sold: 5, remaining: 0 }] };
    expect(show.formatResponse({ ...SHOW, state: twoEvents })).toMatch(/^match: 96 of 100 left; gala: 0 of 5 left \| /);
  });

  it.each<[string, LogEntryView]>([
    ['2  1.0.2  no-op', { slot: 2, ballot: '1.0.2', kind: 'no-op', commands: [] }],
    [
      '1  1.0.2  founding  members 1 2 3, events match (100), gala (5)',
      { ...BOOTSTRAP, events: [...BOOTSTRAP.events!, { id: 'gala', capacity: 5 }] },
    ],
    ['2  1.0.2  kiosk 12  buy 4 match -> sale 2.1, tickets 1-4 (k1-9f3a:1)', batch(buyCommand({ kiosk: 12 }))],
    ['2  1.0.2  kiosk 255  buy 4 match -> sale 2.1, tickets 1-4 (k1-9f3a:1)', batch(buyCommand({ kiosk: 255 }))],
    ['2  1.0.2  kiosk 1   buy 4 match -> sold_out (r)', batch(buyCommand({ requestId: 'r', result: { ok: false, reason: 'sold_out' } }))],
    [
      '2  1.0.2  kiosk 1   buy 4 match -> sale 2.1, tickets 1-4 (k1-9f3a:1, duplicate)',
      batch(buyCommand({ result: { ...buyCommand().result, duplicate: true } })),
    ],
    [
      '2  1.0.2  kiosk 1   buy 1 match -> sale 2.1, ticket 7 (a); kiosk 2  buy 4 match -> not_enough (b)',
      batch(
        buyCommand({ requestId: 'a', items: [{ event: 'match', category: 'adult', n: 1 }], result: makeBuyResult('2.1', [7]) }),
        buyCommand({ requestId: 'b', kiosk: 2, result: { ok: false, reason: 'not_enough' } }),
      ),
    ],
    [
      '2  1.0.2  kiosk 1   buy 2 match + 1 gala -> sale 2.1, match tickets 3-4, gala ticket 1 (a)',
      batch(
        buyCommand({
          requestId: 'a',
          n: 3,
          items: [
            { event: 'match', category: 'adult', n: 2 },
            { event: 'gala', category: 'adult', n: 1 },
          ],
          result: {
            ...makeBuyResult('2.1', [3, 4, 1]),
            items: [
              { event: 'match', category: 'adult', n: 2, tickets: [3, 4] },
              { event: 'gala', category: 'adult', n: 1, tickets: [1] },
            ],
          },
        }),
      ),
    ],
    [
      '5  2.0.1  kiosk 3   change add 4 -> ok (c), members 1 2 3 4, in force from slot 21',
      {
        slot: 5,
        ballot: '2.0.1',
        kind: 'configuration',
        commands: [{ requestId: 'c', kiosk: 3, op: 'change', change: 'add 4', clerk: 'operator', at: 0, result: { ok: true } }],
        members: [1, 2, 3, 4],
        inForce: 21,
      },
    ],
    [
      '2  1.0.2  kiosk 3   change remove 9 -> unknown_kiosk (c)',
      batch({
        requestId: 'c',
        kiosk: 3,
        op: 'change',
        change: 'remove 9',
        clerk: 'operator',
        at: 0,
        result: { ok: false, reason: 'unknown_kiosk' },
      }),
    ],
  ])('%s', (line, entry) => {
    expect(formatLogEntry(entry, 'USD')).toBe(line);
  });
});

describe('ticket numbers', () => {
  it.each<[string, number[]]>([
    ['', []],
    ['7', [7]],
    ['1-4', [1, 2, 3, 4]],
    ['1, 3-4', [3, 1, 4]],
    ['1-2, 4, 9-11', [9, 10, 11, 1, 2, 4]],
  ])('%s', (text, numbers) => {
    expect(formatTicketRanges(numbers)).toBe(text);
  });
});

describe('answers', () => {
  it.each<[string, Response]>([
    [
      'sold tickets 1-2 match/adult + ticket 3 match/child -> sale 7.1, total 29.05, 97 of match left (a)',
      {
        ok: true,
        op: 'buy',
        requestId: 'a',
        sale: '7.1',
        event: 'match',
        tickets: [1, 2, 3],
        items: [
          { event: 'match', category: 'adult', n: 2, tickets: [1, 2] },
          { event: 'match', category: 'child', n: 1, tickets: [3] },
        ],
        total: 2_905,
        payment: { kind: 'cash', given: 2_905, change: 0, rounding: 0 },
        shift: null,
        remaining: 97,
        slot: 7,
      },
    ],
    [
      'buy: not_enough: only 1 of Match left, 2 asked for (a)',
      { ok: false, op: 'buy', requestId: 'a', reason: 'not_enough', message: 'only 1 of Match left, 2 asked for', remaining: 1 },
    ],
    ['bu: bad_request: there is no command', { ok: false, op: 'bu', reason: 'bad_request', message: 'there is no command' }],
    [
      'kiosk 4: done, members 1 2 3 4, in force from slot 21 (c)',
      { ok: true, op: 'add_kiosk', requestId: 'c', kiosk: 4, members: [1, 2, 3, 4], inForce: 21 },
    ],
    ['kiosk 4: done, members 1 2 3 (c)', { ok: true, op: 'change', requestId: 'c', kiosk: 4, members: [1, 2, 3] }],
    ['stopping: leadership is handed over, then this kiosk leaves', { ok: true, op: 'stop' }],
    ['killed, as by a power cut', { ok: true, op: 'exit' }],
    [HELP_TEXT, { ok: true, op: 'help', text: HELP_TEXT }],
  ])('%s', (text, response) => {
    expect(formatResponse(response, 'USD')).toBe(text);
  });

  it('status has role, log, links and problems', () => {
    const problem = 'the disk is full';
    const status: Response = {
      ...STATUS,
      kiosk: 3,
      role: 'candidate',
      leader: null,
      members: [1, 2, 3],
      majority: false,
      problem,
      notSelling: problem,
    };
    expect(formatResponse(status, 'USD').split('\n')).toEqual([
      'kiosk 3 is candidate, without a majority; leader none, ballot 1.0.1',
      'applied 40, committed 41; members 1 2 3; connected to nobody',
      'pid 4711, node 20.20.2, version 1.2.3, incarnation incarnation1',
      'problem: the disk is full',
    ]);
    expect(formatResponse({ ...status, problem: null, notSelling: 'waiting for kiosk 2' }, 'USD')).toMatch(
      /\nnot selling: waiting for kiosk 2$/,
    );
    expect(formatResponse({ ...status, lost: [2] }, 'USD')).toMatch(
      /\nkiosk 2 has lost its data, and has no vote until: change readmit 2$/,
    );
    const leaderFields = { role: 'leader', leader: 3, majority: true, connected: [1, 2], problem: null, notSelling: null } as const;
    expect(formatResponse({ ...status, ...leaderFields }, 'USD')).toMatch(
      /^kiosk 3 is leader; leader 3, ballot 1.0.1\n.*connected to 1 2\n[^\n]*$/,
    );
  });
});
