import { describe, expect, it } from 'vitest';
import { toLoggedCommand } from '../../shared/api/log';
import type { CommandResult } from '../../shared/commands/results.format';
import { checkHistory, type Evidence } from './checker';
import type { ViolationCode } from './findings';
import { type Attempt, type CommandCall, isAttempt, isCommand, listAttempts } from './history';
import type { LogEntryView } from './logs';
import { toCommand } from './replay';
import { HistoryBuilder, type SendOptions } from './testing/historyBuilder';

const NO_MINIMUMS = { sold: 0, confirmedShows: 0 };
const BOB = { client: 'bob', kiosk: 2 };
const CID = { client: 'cid', kiosk: 3 };

const buy = (requestId: string, n: number, event = 'match'): CommandCall => ({
  op: 'buy',
  requestId,
  items: [{ event, category: 'adult', n }],
});
const cancel = (requestId: string, target: string): CommandCall => ({ op: 'cancel', requestId, target });
const print = (requestId: string): CommandCall => ({
  op: 'print',
  requestId,
  sale: '2.1',
  tickets: [1, 2].map((number) => ({ event: 'match', number })),
});
const findCodes = (evidence: Evidence) => checkHistory(evidence, NO_MINIMUMS).violations.map(({ code }) => code);

/** A correct history with an example of everything that can happen to a request. */
function buildSample(): Evidence {
  return new HistoryBuilder()
    .send(buy('r1', 2))
    .send(buy('r2', 3), BOB)
    .send(buy('r3', 1, 'final'))
    .send(cancel('c1', 'r2'), BOB)
    .send(buy('r4', 2), CID)
    .show('ann', 1)
    .show('cid', 3)
    .send({ op: 'void', requestId: 'v1', sale: '4.1' })
    .send(buy('r5', 2, 'final'), CID)
    .send(buy('r2', 3), { ...BOB, kiosk: 3 })
    .send(buy('r3', 1, 'final'), { kiosk: 2 })
    .send(buy('r1', 2), { ...CID, throughLog: true })
    .send(buy('r6', 2, 'final'))
    .send(buy('r7', 1), { ...BOB, fate: 'response-lost' })
    .send(buy('r8', 1), { fate: 'lost' })
    .send(buy('r9', 1), { fate: 'not-sent' })
    .send(cancel('c3', 'r8'))
    .send(buy('r8', 1), { ...BOB, throughLog: true })
    .send(print('p1'))
    .send(cancel('c2', 'r1'), CID)
    .send(print('p2'), CID)
    .addKiosk('m1')
    .show('bob', 2, false, 4)
    .show('ann', 1)
    .build();
}

/** The sample history, with methods that corrupt it. Where a request occurs more than once, `nth` selects the occurrence, from 0. */
class Sample {
  readonly evidence = buildSample();
  readonly logs = this.evidence.dumps.map(({ entries }) => entries as LogEntryView[]);

  attempt(id: string, nth = 0) {
    return this.evidence.history
      .filter(isAttempt)
      .filter(isCommand)
      .filter(({ call }) => call.requestId === id)[nth]!;
  }

  show(nth: number) {
    return listAttempts(this.evidence.history, 'show').at(nth)!;
  }

  setResponse({ outcome }: Attempt, fields: object): void {
    if (outcome.kind === 'ok') Object.assign(outcome.answer, fields);
  }

  refuse(attempt: Attempt, reason: string, remaining?: number): void {
    Object.assign(attempt, { outcome: { kind: 'refused', reason, remaining } });
  }

  setEntry(id: string, fields: object): void {
    for (const log of this.logs) Object.assign(log.find(({ commands }) => commands[0]?.requestId === id)!, fields);
  }

  setCommand(id: string, fields: object): void {
    for (const command of this.commands(id, 0)) Object.assign(command, fields);
  }

  setResult(id: string, fields: object, nth = 0): void {
    for (const { result } of this.commands(id, nth)) Object.assign(result, fields);
  }

  /** Gives request r4 other tickets, both in the logs and in its response. */
  setTickets(...tickets: number[]): void {
    this.setResult('r4', makeItems(tickets));
    this.setResponse(this.attempt('r4'), makeItems(tickets));
  }

  removeFromLogs(id: string): void {
    this.setEntry(id, { kind: 'no-op', commands: [] });
  }

  appendSale(id: string, kiosk: number, ...tickets: number[]): void {
    const slot = this.logs[0]!.length + 1;
    const result = {
      ...this.commands('r7', 0)[0]!.result,
      op: 'buy',
      sale: `${slot}.1`,
      ...makeItems(tickets),
    } as unknown as CommandResult;
    const commands = [toLoggedCommand(toCommand(buy(id, tickets.length), kiosk), result)];
    for (const log of this.logs) log.push({ slot, ballot: '1.0.1', kind: 'batch', commands });
  }

  isolate({ kiosk, start, end }: Attempt): void {
    (this.evidence.history as object[]).push({ type: 'isolation', kiosks: [kiosk], hears: true, start: start - 1, end: end + 1 });
  }

  private commands(id: string, nth: number) {
    return this.logs.map((log) => log.flatMap(({ commands }) => commands).filter(({ requestId }) => requestId === id)[nth]!);
  }
}

function makeItems(tickets: number[]) {
  return { tickets, items: [{ event: 'match', category: 'adult', categoryName: 'Adult', n: tickets.length, tickets }] };
}

const makeCounts = (sold: number, remaining: number) => ({
  events: [
    { id: 'match', capacity: 12, sold, remaining, lent: 0 },
    { id: 'final', capacity: 3, sold: 1, remaining: 2, lent: 0 },
  ],
});

/** For each kind of violation, the changes to the sample history that must cause it. The compiler checks that no kind is missing. */
const CORRUPTIONS: Record<ViolationCode, Record<string, (s: Sample) => unknown>> = {
  malformed: {
    'a response before its request': (s) => Object.assign(s.attempt('r1'), { end: 0 }),
    'two attempts of a client at once': (s) => Object.assign(s.attempt('r2'), { end: s.attempt('c1').start + 1 }),
  },
  'two-originals': { 'a second original from a ledger': (s) => s.setResponse(s.attempt('p2'), { copies: [0, 0], offline: true }) },
  'printed-and-cancelled': {
    'a claim in a ledger': (s) =>
      s.setResponse(Object.assign(s.attempt('p2'), { call: { ...print('p2'), sale: '3.1' } }), { offline: true }),
  },
  'log-gap': { 'a missing slot': (s) => s.logs.map((log) => log.splice(8, 1)) },
  'log-diverged': {
    'another entry at one kiosk': (s) => Object.assign(s.logs[2]![6]!, { kind: 'no-op', commands: [] }),
    'another result at one kiosk': (s) => Object.assign(s.logs[1]![5]!.commands[0]!.result, { tickets: [5, 6] }),
    'another entry in a show': (s) => s.setResponse(s.show(-1), { log: [{ ...s.logs[0]!.at(-1), kind: 'version' }] }),
  },
  'log-shrank': {
    'after a restart': (s) => (s.evidence.dumps as object[]).push({ kiosk: 3, sequence: 2, entries: s.logs[2]!.slice(0, 8) }),
  },
  'log-behind': { 'at the end': (s) => s.logs[2]!.splice(8) },
  'state-diverged': { 'two hashes for one slot': (s) => s.setResponse(s.show(1), { hash: 'f'.repeat(64) }) },
  'wrong-result': {
    'a retry that sells again': (s) => s.setResult('r1', { duplicate: undefined }, 1),
    'a sale of a request that was cancelled in advance': (s) => s.appendSale('r8', 1, 6),
    'a cancelled sale that is made again': (s) => s.appendSale('r2', 2, 6, 7, 8),
    'a retry with other tickets': (s) => s.setResult('r1', { tickets: [8, 9] }, 1),
    'a first attempt that is marked as a duplicate': (s) => s.setResult('r4', { duplicate: true }),
    'a successful retry of a cancelled request': (s) => s.setResult('r8', { ok: true }),
    'a ticket that is sold twice': (s) => s.setTickets(1, 3),
    'more tickets than there are': (s) => Object.assign(s.evidence.events[0]!, { capacity: 4 }),
    'a refusal although there are enough tickets': (s) => Object.assign(s.evidence.events[1]!, { capacity: 5 }),
    'a number above the capacity': (s) => s.setTickets(3, 13),
    'a number below 1': (s) => s.setTickets(0, 3),
    'fewer tickets than requested': (s) => s.setTickets(3),
    'two lists of tickets that differ': (s) => s.setResult('r4', { tickets: [3, 5] }),
    'a returned number that is skipped': (s) => s.setTickets(6, 7),
    'numbers in descending order': (s) => s.setTickets(4, 3),
    'a wrong total': (s) => s.setResult('r4', { total: 1 }),
    'the sale id of another slot': (s) => s.setResult('r4', { sale: '3.1' }),
    'a cancellation that keeps a ticket': (s) => s.setResult('c1', makeItems([3, 4])),
    'a refund that is too high': (s) => s.setResult('v1', { total: 2_400 }),
    'a cancellation that returns what was never sold': (s) => s.setResult('c3', { sale: '2.1' }),
    'a sale that is refused without cause': (s) => s.setResult('r4', { ok: false, reason: 'sold_out' }),
    'a cancellation that is refused without cause': (s) => s.setResult('c1', { ok: false, reason: 'printed' }),
    'a refund that is refused without cause': (s) => s.setResult('v1', { ok: false, reason: 'already_void' }),
    'a cancellation of printed tickets': (s) => s.setResult('c2', { ok: true }),
    'the wrong reason': (s) => s.setResult('r6', { reason: 'sold_out' }),
    'two originals': (s) => s.setResult('p2', { copies: [0, 0] }),
  },
  'wrong-members': {
    'a missing member': (s) => s.setEntry('m1', { members: [1, 2, 4] }),
    'a change that is in force too early': (s) => s.setEntry('m1', { inForce: 19 }),
    'two changes at once': (s) => {
      const commands = [{ requestId: 'm2', op: 'change', change: 'remove 4', result: { ok: true } }];
      for (const log of s.logs)
        Object.assign(log.at(-1)!, { kind: 'configuration', members: [1, 2, 3], inForce: log.length + 16, commands });
    },
  },
  phantom: {
    'a command that nobody sent': (s) => s.appendSale('rx', 1, 6),
    'a command that was sent to another kiosk': (s) => s.setCommand('r4', { kiosk: 1 }),
    'a sale of other tickets': (s) => s.setCommand('r7', { items: [{ event: 'match', category: 'child', n: 1 }] }),
    'a claim of fewer tickets': (s) => s.setCommand('p1', { n: 1 }),
  },
  'not-sent-but-committed': { 'a sale': (s) => s.appendSale('r9', 1, 6) },
  'lost-ack': {
    ...Object.fromEntries(['r4', 'c1', 'v1', 'p2', 'm1'].map((id) => [`request ${id} is gone`, (s: Sample) => s.removeFromLogs(id)])),
    'a refusal without an entry': (s) => s.refuse(s.attempt('r9'), 'sold_out', 0),
  },
  'wrong-response': {
    'other tickets': (s) => s.setResponse(s.attempt('r4'), { tickets: [9, 10] }),
    'another slot': (s) => s.setResponse(s.attempt('r4'), { slot: 3 }),
    'a live sale that is reported as voided': (s) => s.setResponse(s.attempt('r4'), { voided: true }),
    'a live sale that is reported as cancelled': (s) => s.refuse(s.attempt('r1', 1), 'cancelled'),
    'a sale that is reported as refused': (s) => s.refuse(s.attempt('r4'), 'sold_out', 0),
    'a cancellation that returns fewer tickets': (s) => s.setResponse(s.attempt('c1'), { tickets: [3] }),
    'a copy that is reported as the original': (s) => s.setResponse(s.attempt('p2'), { copies: [0, 0] }),
    'the result of another request with the same id': (s) => Object.assign(s.attempt('r1', 1), { call: buy('r1', 1) }),
    'another reason': (s) => s.refuse(s.attempt('r6'), 'closed'),
    'another number of remaining tickets': (s) => s.refuse(s.attempt('r6'), 'not_enough', 0),
    'a cancelled request that is reported as sold out': (s) => s.refuse(s.attempt('r8', 1), 'sold_out', 0),
  },
  'wrong-counts': {
    'counts that do not add up to the capacity': (s) => s.setResponse(s.show(0), makeCounts(4, 9)),
    'a state that the log never had': (s) => s.setResponse(s.show(0), makeCounts(5, 7)),
    'such a state in an unconfirmed show': (s) => s.setResponse(s.show(2), makeCounts(6, 6)),
  },
  'realtime-order': { 'a write that is answered first, but logged second': (s) => Object.assign(s.attempt('r2'), { start: 1, end: 2 }) },
  'stale-read': {
    'a show of an old state': (s) => s.setResponse(s.show(2), { confirmed: true }),
    'a cancelled sale that is reported as live': (s) => Object.assign(s.attempt('r2', 1), { outcome: s.attempt('r2').outcome }),
    'a voided sale that is reported as live': (s) => s.setResponse(s.attempt('r3', 1), { voided: undefined }),
  },
  'future-read': {
    'a show of sales that were not requested yet': (s) => Object.assign(s.show(0), { start: 1, end: 2 }),
    'the same in an unconfirmed show': (s) => Object.assign(s.show(2), { start: 1, end: 2 }),
  },
  'read-went-back': {
    'a show that misses a slow write which an earlier show saw': (s) => {
      Object.assign(
        s.evidence,
        new HistoryBuilder().send(buy('r1', 1)).send(buy('slow', 1), BOB).show('cid', 3).show('ann', 2, true, 2).build(),
      );
      Object.assign(s.attempt('slow'), { end: s.show(-1).end + 1 });
    },
  },
  'impossible-read': { 'a state beyond the end of the log': (s) => s.setResponse(s.show(-1), { applied: 999 }) },
  'minority-sold': { 'a sale': (s) => s.isolate(s.attempt('r2')), 'a refusal for lack of tickets': (s) => s.isolate(s.attempt('r6')) },
  'minority-read': { 'a confirmed show': (s) => s.isolate(s.show(0)) },
};

describe('the checker', () => {
  it('accepts a correct history', () => {
    const { violations, figures } = checkHistory(buildSample(), NO_MINIMUMS);
    expect(violations).toEqual([]);
    expect(figures).toMatchObject({ sold: 5, cancelled: 2, voided: 1, printed: 2, changed: 1, unknown: 2 });
  });

  const cases = Object.entries(CORRUPTIONS).flatMap(([code, corruptions]) =>
    Object.entries(corruptions).map(([name, corrupt]) => ({ code, name, corrupt })),
  );
  it.each(cases)('reports $code for $name', ({ code, corrupt }) => {
    const sample = new Sample();
    corrupt(sample);
    expect(findCodes(sample.evidence)).toContain(code);
  });

  it('reports a history in which too little happened', () => {
    const evidence = buildSample();
    const dumps = evidence.dumps.map((dump) => ({ ...dump, complete: false }));
    expect(checkHistory({ ...evidence, dumps }, { sold: 6, confirmedShows: 4 }).shortfalls).toEqual([
      'sold is 5, but must be at least 6',
      'confirmedShows is 3, but must be at least 4',
      'no log was read to its end',
      'no two attempts overlapped',
    ]);
    expect(findCodes({ history: [], dumps: [], events: [] })).toEqual([]);
  });

  it('lets a kiosk without a majority respond only if it hears others that may have decided the request', () => {
    const checkIsolated = (kiosks: number[], hears: boolean, options: SendOptions = {}) => {
      const builder = new HistoryBuilder().send(buy('r1', 2), options).send(buy('r1', 2), { kiosk: 2 });
      builder.history.push({ type: 'isolation', kiosks, hears, start: 0, end: 100 });
      return findCodes(builder.build());
    };
    expect(checkIsolated([2], true)).toEqual([]);
    expect(checkIsolated([2], false)).toContain('minority-sold');
    expect(checkIsolated([1, 2], true)).toContain('minority-sold');
    expect(checkIsolated([2], true, { fate: 'not-sent' })).toContain('minority-sold');
    expect(checkIsolated([2], true, { fate: 'response-lost' })).toEqual([]);
  });
});

describe('a print claim that kiosk 1 refuses without the log, because it is cancelling the sale', () => {
  /** Builds a history of a sale, an optional first print claim, a cancellation, and finally a print claim that is refused. */
  function build(cancelOptions: SendOptions, firstClaim?: SendOptions): HistoryBuilder {
    const builder = new HistoryBuilder().send(buy('r1', 2));
    if (firstClaim !== undefined) builder.send(print('p1'), firstClaim);
    builder.send(cancel('c1', 'r1'), cancelOptions);
    for (let attempt = 0; attempt < 2; attempt += 1)
      Object.assign(builder.send(print('p1'), { fate: 'lost' }).history.at(-1)!, { outcome: { kind: 'refused', reason: 'cancelled' } });
    return builder;
  }

  it.each<[string, ViolationCode[], SendOptions, SendOptions?]>([
    ['the cancellation is lost', [], { fate: 'lost' }],
    ['the response to the cancellation is lost', [], { fate: 'response-lost' }],
    ['the claim succeeded at another kiosk', [], { fate: 'lost' }, { kiosk: 2 }],
    ['the claim succeeded, but its response was lost', [], { fate: 'lost' }, { fate: 'response-lost' }],
    ['another kiosk is cancelling the sale', ['lost-ack'], { kiosk: 2, fate: 'lost' }],
    ['the cancellation was not sent', ['lost-ack'], { fate: 'not-sent' }],
    ['the kiosk knows that the cancellation succeeded', ['lost-ack'], {}],
    ['the kiosk knows that the cancellation was refused', ['wrong-response'], {}, { kiosk: 2 }],
    ['the kiosk knows that the claim succeeded', ['wrong-response'], { fate: 'lost' }, {}],
  ])('if %s, has the violations %j', (_, codes, cancelOptions, firstClaim = undefined) => {
    expect([...new Set(findCodes(build(cancelOptions, firstClaim).build()))]).toEqual(codes);
  });

  it('is correct if the log later refuses the same claim', () => {
    expect(findCodes(build({ fate: 'lost' }).send(buy('r2', 1)).send(cancel('c1', 'r1')).send(print('p1')).build())).toEqual([]);
  });
});

describe('a hand-over that kiosk 1 has asked for under an id of its own', () => {
  const call = { op: 'change', requestId: 'h1', change: 'leader 3' } as const;
  const REFUSED = { ok: false, reason: 'not_allowed' } as const;

  function check(repeatAt: number | null, results: readonly object[], outcome: object = { kind: 'unknown' }) {
    const builder = new HistoryBuilder().send({ ...call, outcome: 'done' } as CommandCall, { fate: 'response-lost' });
    if (repeatAt !== null) Object.assign(builder.send(call, { kiosk: repeatAt, fate: 'lost' }).history.at(-1)!, { outcome });
    const evidence = builder.build();
    for (const { entries } of evidence.dumps) {
      const commands = entries.at(-1)!.commands as object[];
      commands.push(...results.map((result, index) => ({ ...commands[0], requestId: `k1-60ea111dceb7:${index}`, result })));
    }
    return findCodes(evidence);
  }

  it('is explained by a repeat at that kiosk, which may get its refusal', () => {
    expect([check(1, [{ ok: true }]), check(1, [REFUSED], { kind: 'refused', reason: 'not_allowed' })]).toEqual([[], []]);
  });

  it('is a phantom without a repeat of its own at that kiosk', () => {
    const ok = { ok: true };
    for (const codes of [
      check(null, [ok]),
      check(2, [ok]),
      check(1, [ok, ok]),
      check(1, [ok], { kind: 'not-sent', reason: 'no_majority' }),
    ])
      expect(codes).toEqual(['phantom']);
  });

  it('explains no other refusal', () => {
    expect(check(1, [{ ok: true }], { kind: 'refused', reason: 'not_allowed' })).toEqual(['phantom', 'wrong-response']);
  });
});
