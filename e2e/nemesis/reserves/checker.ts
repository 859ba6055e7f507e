import type { KioskId, Slot } from '../../../shared/ballot';
import { Findings } from '../findings';
import { type Attempt, type BuyAttempt, type HistoryLine, isAttempt, type PrintAttempt, type ShowAttempt } from '../history';
import { compareDumps, type Dump } from '../logs';
import { Book, type ReserveCode, type Stock } from './book';

type Found = Findings<ReserveCode>;

/**
 * Checks a run with reserves that ended sold out. The log must account for every number, and every answer must match the log. So no
 * number is on two valid tickets. Sales made alone enter the log late, so their order is not checked.
 */
export function check(history: readonly HistoryLine[], dumps: readonly Dump[], stock: Stock) {
  const findings: Found = new Findings();
  const book = new Book(stock, compareDumps(dumps, findings), findings);
  const buys = attemptsOf(history, 'buy').filter(({ call }) => call.items[0]?.event === stock.event);
  for (const buy of buys) checkBuy(buy, book, findings);
  checkRequests(buys, book, findings);
  const originals = checkPrints(attemptsOf(history, 'print'), book, findings);
  checkShows(attemptsOf(history, 'show'), book, stock, findings);
  const firstSales = checkCuts(history, findings);
  if (book.sold.size !== stock.capacity) findings.add('unsold', `${book.sold.size} of ${stock.capacity} tickets are sold at the end`);
  const recalls = buys.filter(({ call }) => book.recalling.has(call.requestId)).map(({ start, end }) => end - start);
  if (recalls.length === 0) findings.add('no-recall', 'no buy recalled a reserve');

  const kiosks = [...new Set(dumps.map(({ kiosk }) => kiosk))].sort();
  const requests = new Set([...book.sales.values()].map(({ requestId }) => requestId));
  const figures = {
    sales: book.sales.size - book.replaced.size,
    ...Object.fromEntries(kiosks.map((kiosk) => [`aloneAt${kiosk}`, soldOffline(history, kiosk, 0).length])),
    replaced: book.replaced.size,
    soldElsewhereToo: book.sales.size - book.replaced.size - requests.size,
    originals,
    firstSaleMinMs: Math.min(...firstSales),
    firstSaleMaxMs: Math.max(...firstSales),
    recalls: recalls.length,
    recallMaxMs: Math.max(0, ...recalls),
  };
  return { violations: findings.violations, figures };
}

/** The times after `since` at which a kiosk answered with a new sale from its reserve. */
export function soldOffline(history: readonly HistoryLine[], at: KioskId, since: number): readonly number[] {
  const times = new Map<string, number>();
  for (const { kiosk, outcome, end } of attemptsOf(history, 'buy'))
    if (kiosk === at && outcome.kind === 'ok' && outcome.answer.unreported && !times.has(outcome.answer.sale))
      times.set(outcome.answer.sale, end);
  return [...times.values()].filter((time) => time > since);
}

function attemptsOf<Op extends Attempt['call']['op']>(history: readonly HistoryLine[], op: Op) {
  return history.filter((line): line is Extract<Attempt, { call: { op: Op } }> => isAttempt(line) && line.call.op === op);
}

function checkBuy(attempt: BuyAttempt, book: Book, findings: Found): void {
  const { kiosk, call, outcome } = attempt;
  if (outcome.kind === 'refused' && !(book.refused.has(call.requestId) && ['sold_out', 'not_enough'].includes(outcome.reason)))
    findings.add('refusal-mismatch', `${call.requestId} heard ${outcome.reason}, for which the log has no cause`, attempt);
  if (outcome.kind !== 'ok') return;
  const { sale, items, total, unreported } = outcome.answer;
  const logged = book.sales.get(sale);
  if (logged === undefined) findings.add('lost-ack', `sale ${sale} is not in the log`, attempt);
  else if (
    logged.requestId !== call.requestId ||
    logged.numbers.join() !== book.numbersOf(items).join() ||
    logged.total !== total ||
    (unreported && !(logged.alone && logged.kiosk === kiosk))
  )
    findings.add('answer-mismatch', `sale ${sale} is different in the log`, attempt, logged);
}

/** Every sale was asked for at its kiosk, and no kiosk sold a request alone twice. */
function checkRequests(buys: readonly BuyAttempt[], book: Book, findings: Found): void {
  const asked = new Set(buys.map(({ kiosk, call }) => `${kiosk} ${call.requestId} ${call.items[0]?.n}`));
  const alone = new Set<string>();
  for (const [name, sale] of book.sales) {
    const key = `${sale.kiosk} ${sale.requestId} ${sale.numbers.length}`;
    if (!asked.has(key)) findings.add('phantom', `nobody asked for sale ${name}`, sale);
    if (!sale.alone) continue;
    if (alone.has(key)) findings.add('committed-twice', `kiosk ${sale.kiosk} sold request ${sale.requestId} alone twice`, sale);
    alone.add(key);
  }
}

/** A repeated request is the same claim. @returns the number of originals */
function checkPrints(prints: readonly PrintAttempt[], book: Book, findings: Found): number {
  const originals = new Map<number, PrintAttempt>();
  for (const attempt of prints) {
    const { call, outcome } = attempt;
    if (outcome.kind !== 'ok') continue;
    if (book.replaced.has(call.sale)) findings.add('wrong-replacement', `sale ${call.sale} is both printed and replaced`, attempt);
    for (const { number } of call.tickets.filter((_, place) => outcome.answer.copies[place] === 0)) {
      const first = originals.get(number) ?? attempt;
      if (first.call.requestId !== call.requestId) findings.add('two-originals', `ticket ${number} has two originals`, first, attempt);
      originals.set(number, first);
    }
  }
  return originals.size;
}

function checkShows(shows: readonly ShowAttempt[], book: Book, { event, capacity }: Stock, findings: Found): void {
  const hashes = new Map<Slot, string>();
  for (const { kiosk, outcome } of shows) {
    if (outcome.kind !== 'ok') continue;
    const { applied, hash, events } = outcome.answer;
    if ((hashes.get(applied) ?? hash) !== hash) findings.add('state-diverged', `kiosk ${kiosk} has another hash after slot ${applied}`);
    hashes.set(applied, hash);
    // An election may add slots after the logs were read.
    const counts = book.countsAfter.get(Math.min(applied, book.countsAfter.size));
    const shown = events.find(({ id }) => id === event);
    if (
      shown === undefined ||
      shown.sold !== counts?.sold ||
      (shown.lent ?? 0) !== counts.lent ||
      shown.sold + shown.remaining !== capacity
    )
      findings.add('show-sum', `the counts of kiosk ${kiosk} after slot ${applied} are not those of the log`, shown, counts);
  }
}

/** Every kiosk sold in each of its cuts. @returns the times in ms from a cut to the first sale */
function checkCuts(history: readonly HistoryLine[], findings: Found): readonly number[] {
  const cuts = history.filter((line) => line.type === 'isolation');
  return cuts.flatMap(({ kiosks, start, end }) =>
    kiosks.map((kiosk) => {
      const first = Math.min(end, ...soldOffline(history, kiosk, start));
      if (first === end) findings.add('idle-alone', `kiosk ${kiosk} sold nothing while it was cut off`, { start, end });
      return first - start;
    }),
  );
}
