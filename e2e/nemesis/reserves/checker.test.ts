import { describe, expect, it } from 'vitest';
import type { ReserveCode, ViolationCode } from '../findings';
import type { HistoryLine } from '../history';
import type { LoggedCommand } from '../logs';
import { checkReserveHistory } from './checker';

const event = 'match';
const EVENTS = [{ id: event, name: 'Match', capacity: 6, categories: [{ id: 'adult', name: 'Adult', price: 100 }] }];

const items = (...tickets: number[]) => [{ event, category: 'adult', categoryName: 'Adult', n: tickets.length, tickets }];
const sale = (name: string, requestId: string, ...tickets: number[]) => ({
  sale: name,
  requestId,
  items: items(...tickets),
  total: 100 * tickets.length,
});
type Sale = ReturnType<typeof sale>;

const ABANDONED_SALE = sale('2.1', 'a', 4);
const OFFLINE_SALE = sale('1.1001', 'a', 1);
const FINAL_SALE = sale('5.1', 'b', 2, 3, 4, 5, 6);

const command = (op: string, kiosk: number, fields: object, result: object) => ({ op, kiosk, ...fields, result }) as LoggedCommand;
const lend = (kiosk: number, ...tickets: number[]) =>
  command('lend', kiosk, {}, { ok: true, reserve: `${kiosk}.1`, lent: items(...tickets) });
const buy = (kiosk: number, record: Sale) => {
  const payment = { kind: 'cash', given: record.total, change: 0, rounding: 0 };
  return command('buy', kiosk, record, { ok: true, ...record, tickets: record.items[0]!.tickets, payment, shift: null });
};
const refuse = (requestId: string, n: number, reason: string) =>
  command('buy', 2, { requestId, items: [{ event, category: 'adult', n }] }, { ok: false, reason });
const settle = (sales: Sale[], ...freed: number[]) =>
  command(
    'settle',
    1,
    { reserve: '1.1' },
    { ok: true, sales, freed: items(...freed), notes: [{ kind: 'replaced', sale: OFFLINE_SALE.sale, other: ABANDONED_SALE.sale }] },
  );

const attempt = (kiosk: number, call: object, outcome: object) =>
  ({ type: 'attempt', client: 'c', kiosk, start: 20, end: 30, call, outcome }) as HistoryLine;
const ok = (answer: object) => ({ kind: 'ok', answer });
const saleAttempt = (kiosk: number, record: Sale, unreported = false) =>
  attempt(kiosk, { op: 'buy', ...record }, ok({ ...record, unreported }));
const refusedAttempt = (requestId: string, reason: string) =>
  attempt(2, { op: 'buy', requestId, items: items(1) }, { kind: 'refused', reason });
const printAttempt = (requestId: string, record: Sale, copy: number) =>
  attempt(
    1,
    { op: 'print', requestId, sale: record.sale, tickets: [{ event, number: record.items[0]!.tickets[0] }] },
    ok({ copies: [copy] }),
  );
const showAttempt = (hash: string, counts: object = {}) =>
  attempt(
    1,
    { op: 'show' },
    ok({ applied: 2, hash, log: [], events: [{ id: event, capacity: 6, sold: 1, lent: 3, remaining: 5, ...counts }] }),
  );
const cut = (kiosk: number, start: number, end: number): HistoryLine => ({ type: 'isolation', kiosks: [kiosk], hears: false, start, end });

/** A correct log: kiosk 1 is cut off during a buy and completes it offline. Then kiosk 2 recalls the reserve and sells the rest. */
const LOG = {
  lend: lend(1, 1, 2, 3),
  givenUp: buy(1, ABANDONED_SALE),
  recall: refuse('b', 5, 'lent'),
  settle: settle([OFFLINE_SALE], 2, 3),
  rest: buy(2, FINAL_SALE),
  last: refuse('c', 1, 'sold_out'),
};
const HISTORY = [
  cut(1, 10, 40),
  saleAttempt(1, OFFLINE_SALE, true),
  saleAttempt(2, ABANDONED_SALE),
  printAttempt('p', OFFLINE_SALE, 0),
  printAttempt('p', OFFLINE_SALE, 0),
  printAttempt('q', OFFLINE_SALE, 1),
  saleAttempt(2, FINAL_SALE),
  refusedAttempt('c', 'sold_out'),
  showAttempt('h'),
];

/** A change to the correct run. It replaces commands in all logs, or only in kiosk 2's log (`atKiosk2`), or adds a history `line`. */
type Change = Partial<typeof LOG> & { readonly atKiosk2?: Partial<typeof LOG>; readonly line?: HistoryLine };

function checkChanged({ atKiosk2, line, ...atAllKiosks }: Change) {
  const dumps = [atAllKiosks, { ...atAllKiosks, ...atKiosk2 }].map((overrides, index) => ({
    kiosk: index + 1,
    sequence: 1,
    complete: true,
    entries: Object.values({ ...LOG, ...overrides }).map((logged, at) => ({
      slot: at + 1,
      ballot: '1.1',
      kind: 'batch' as const,
      commands: [logged],
    })),
  }));
  return checkReserveHistory(line === undefined ? HISTORY : [...HISTORY, line], dumps, EVENTS);
}

const BAD_HISTORIES: readonly (readonly [ViolationCode | ReserveCode, string, Change])[] = [
  ['wrong-result', 'a number sold offline is sold again', { rest: buy(2, sale('5.1', 'b', 1, 2, 3, 4, 5)) }],
  ['wrong-result', 'the log sells a lent number', { givenUp: buy(1, sale('2.1', 'a', 3)) }],
  ['wrong-result', 'a sold number is lent', { last: lend(2, 6) }],
  ['wrong-result', 'a number above the capacity is lent', { last: lend(2, 7) }],
  ['wrong-result', 'a kiosk sells from the reserve of another', { lend: lend(2, 1, 2, 3) }],
  ['wrong-result', 'a sold number is freed', { settle: settle([OFFLINE_SALE], 1, 2, 3) }],
  ['wrong-result', 'two sales have one name', { rest: buy(2, { ...FINAL_SALE, sale: OFFLINE_SALE.sale }) }],
  ['wrong-result', 'the log sells a request twice', { rest: buy(2, { ...FINAL_SALE, requestId: 'a' }) }],
  ['sold-offline-twice', 'a kiosk sells a request offline twice', { settle: settle([OFFLINE_SALE, sale('1.1002', 'a', 2)], 3) }],
  ['wrong-result', 'a report has another price', { settle: settle([{ ...OFFLINE_SALE, total: 1 }], 2, 3) }],
  ['phantom', 'nobody asked for a reported sale', { settle: settle([OFFLINE_SALE, sale('1.1002', 'x', 2)], 3) }],
  ['lost-ack', 'a sale made offline is not reported', { line: saleAttempt(1, sale('1.1002', 'x', 2), true) }],
  ['lost-ack', 'a sale through the log is missing', { line: saleAttempt(2, sale('9.1', 'x', 2)) }],
  ['wrong-response', 'other numbers', { line: saleAttempt(1, { ...OFFLINE_SALE, items: items(2) }, true) }],
  ['wrong-response', 'another total', { line: saleAttempt(1, { ...OFFLINE_SALE, total: 1 }, true) }],
  ['wrong-response', 'another request', { line: saleAttempt(1, { ...OFFLINE_SALE, requestId: 'x' }, true) }],
  ['wrong-response', 'another kiosk', { line: saleAttempt(2, OFFLINE_SALE, true) }],
  ['wrong-result', 'a report replaces a sale of another kiosk', { givenUp: buy(2, ABANDONED_SALE) }],
  ['wrong-result', 'a report replaces a sale of another request', { givenUp: buy(1, { ...ABANDONED_SALE, requestId: 'x' }) }],
  ['printed-and-cancelled', 'a printed sale', { line: printAttempt('r', ABANDONED_SALE, 0) }],
  ['two-originals', 'a claim is forgotten', { line: printAttempt('r', OFFLINE_SALE, 0) }],
  ['wrong-result', 'not enough, although the reserves have enough', { recall: refuse('b', 5, 'not_enough') }],
  ['wrong-result', 'sold out, although some tickets are left', { recall: refuse('b', 6, 'sold_out') }],
  ['wrong-response', 'a kiosk says sold out by itself', { line: refusedAttempt('x', 'sold_out') }],
  ['wrong-response', 'a client hears of a recall', { line: refusedAttempt('c', 'lent') }],
  ['wrong-counts', 'too few are lent', { line: showAttempt('h', { lent: 2 }) }],
  ['wrong-counts', 'too many are sold', { line: showAttempt('h', { sold: 2, remaining: 4 }) }],
  ['wrong-counts', 'too few are left', { line: showAttempt('h', { remaining: 2 }) }],
  ['unsold', 'a number is lost', { rest: buy(2, sale('5.1', 'b', 2, 3, 4, 5)), last: lend(2) }],
  ['state-diverged', 'hashes differ', { line: showAttempt('other') }],
  ['log-diverged', 'reports differ', { atKiosk2: { settle: settle([], 1, 2, 3) } }],
  ['idle-offline', 'a kiosk sells only through the log', { line: cut(2, 10, 40) }],
  ['idle-offline', 'a kiosk sells only before its cut', { line: cut(1, 50, 60) }],
  ['idle-offline', 'a kiosk sells only after its cut', { line: cut(1, 0, 5) }],
  ['no-recall', 'no buy needs a reserve', { recall: lend(2) }],
];

describe('a history with reserves', () => {
  it('passes if it is correct', () => {
    const { violations, figures } = checkChanged({});
    expect(violations).toEqual([]);
    expect(figures).toMatchObject({
      sales: 2,
      offlineAt1: 1,
      offlineAt2: 0,
      replaced: 1,
      originals: 1,
      firstSaleMaxMs: 20,
      recallMaxMs: 10,
    });
  });

  it.each(BAD_HISTORIES)('fails with %s: %s', (code, _, change) => {
    expect(checkChanged(change).violations.map((violation) => violation.code)).toContain(code);
  });
});
