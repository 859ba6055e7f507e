import { type Model, type ModelSale, matches } from '../../../main/core/tickets/testing/model';
import type { KioskId } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import type { EventSpec } from '../../../shared/domain/site/site';
import { Findings } from '../findings';
import { type BuyAttempt, type HistoryLine, listAttempts } from '../history';
import { compareDumps, type LogDump, type LoggedCommand } from '../logs';
import { Replay } from '../replay';
import { checkPrints, checkShows } from '../responses';

/**
 * Checks a run with reserves, at the end of which the first event was sold out. The log must agree with the reference model, and every
 * response must agree with the log. Together, these ensure that no two valid tickets have the same number. Offline sales enter the log
 * late, so their order is not checked.
 */
export function checkReserveHistory(history: readonly HistoryLine[], dumps: readonly LogDump[], events: readonly EventSpec[]) {
  const findings = new Findings();
  const { id, capacity, categories } = events[0]!;
  const entries = compareDumps(dumps, findings);
  const replay = new Replay(events, entries, (logged) => toCommand(logged, categories[0]!.price), findings);
  const { model, executed } = replay;
  const listRefused = (...reasons: unknown[]) =>
    new Set(executed.flatMap(({ command, result }) => (reasons.includes(result.reason) ? [command.requestId] : [])));

  const buys = listAttempts(history, 'buy');
  const refusedIds = listRefused('sold_out', 'not_enough');
  for (const buy of buys) checkBuy(buy, model, refusedIds, findings);
  checkRequests(buys, model, findings);
  const originalCount = checkPrints(listAttempts(history, 'print'), replay, findings);
  checkShows(listAttempts(history, 'show'), entries, replay, findings);
  const firstSaleDelaysMs = checkCuts(history, findings);
  const { sold } = model.events.get(id)!;
  if (sold.size !== capacity) findings.add('unsold', `${sold.size} of ${capacity} tickets are sold at the end`);
  const recallIds = listRefused('lent');
  const recallsMs = buys.filter(({ call }) => recallIds.has(call.requestId)).map(({ start, end }) => end - start);
  if (recallsMs.length === 0) findings.add('no-recall', 'no buy recalled a reserve');

  const kiosks = [...new Set(dumps.map(({ kiosk }) => kiosk))].sort();
  const liveSales = [...model.sales.values()].filter(({ status }) => status === 'live');
  const figures = {
    sales: liveSales.length,
    ...Object.fromEntries(kiosks.map((kiosk) => [`offlineAt${kiosk}`, listOfflineSaleTimes(history, kiosk, 0).length])),
    replaced: model.sales.size - liveSales.length,
    soldElsewhereToo: liveSales.length - new Set(liveSales.map(({ requestId }) => requestId)).size,
    originals: originalCount,
    firstSaleMinMs: Math.min(...firstSaleDelaysMs),
    firstSaleMaxMs: Math.max(...firstSaleDelaysMs),
    recalls: recallsMs.length,
    recallMaxMs: Math.max(0, ...recallsMs),
  };
  return { violations: findings.violations, figures };
}

/**
 * Rebuilds the full command for the model from the form that `show` displays. That form omits the tickets of a print command, so this
 * returns null for prints, which `checkPrints` checks instead.
 * @param price the price of a ticket, in cents
 */
function toCommand(logged: LoggedCommand, price: number): Command | null {
  if (logged.op !== 'buy' && logged.op !== 'lend' && logged.op !== 'settle') return null;
  const sales = logged.result.sales?.map(({ sale, requestId, items, total }) => ({
    sale,
    requestId,
    kiosk: logged.kiosk,
    items: items.map((item) => ({ ...item, price })),
    payment: { kind: 'cash', given: total, change: 0, rounding: 0 },
  }));
  return { ...logged, sales } as unknown as Command;
}

/** Returns the times after `since` at which the kiosk `at` responded with a new sale from its reserve. */
export function listOfflineSaleTimes(history: readonly HistoryLine[], at: KioskId, since: number): readonly number[] {
  const times = new Map<string, number>();
  for (const { kiosk, outcome, end } of listAttempts(history, 'buy'))
    if (kiosk === at && outcome.kind === 'ok' && outcome.answer.unreported && !times.has(outcome.answer.sale))
      times.set(outcome.answer.sale, end);
  return [...times.values()].filter((time) => time > since);
}

/** @param refusedIds the requests that the log refused for lack of tickets */
function checkBuy(attempt: BuyAttempt, model: Model, refusedIds: ReadonlySet<string>, findings: Findings): void {
  const { kiosk, call, outcome } = attempt;
  if (outcome.kind === 'refused' && !(refusedIds.has(call.requestId) && ['sold_out', 'not_enough'].includes(outcome.reason)))
    findings.add('wrong-response', `${call.requestId} was refused as ${outcome.reason}, but not by the log`, attempt);
  if (outcome.kind !== 'ok') return;
  const { sale: id, items, total, unreported } = outcome.answer;
  const sale = model.sales.get(id);
  if (sale === undefined) findings.add('lost-ack', `sale ${id} is not in the log`, attempt);
  else if (
    !matches(sale, { requestId: call.requestId, ...(unreported && { offline: true, kiosk }) }) ||
    !matches(sale.results[0]!.result, { items, total })
  )
    findings.add('wrong-response', `sale ${id} is different in the log`, attempt, sale);
}

/** Checks that a client requested each sale at the kiosk that made it, and that no kiosk made two offline sales for one request. */
function checkRequests(buys: readonly BuyAttempt[], model: Model, findings: Findings): void {
  const requestKeys = new Set(buys.map(({ kiosk, call }) => `${kiosk} ${call.requestId} ${call.items[0]?.n}`));
  const offlineSales = new Map<string, ModelSale>();
  for (const sale of model.sales.values()) {
    const key = `${sale.kiosk} ${sale.requestId} ${sale.tickets.length}`;
    if (!requestKeys.has(key)) findings.add('phantom', `nobody requested sale ${sale.id}`, sale);
    if (!sale.offline) continue;
    if (offlineSales.has(key))
      findings.add('sold-offline-twice', `kiosk ${sale.kiosk} sold ${sale.requestId} twice`, offlineSales.get(key), sale);
    offlineSales.set(key, sale);
  }
}

/** Checks that every kiosk sold each time it was cut off. Returns the times in ms from each cut to the first sale. */
function checkCuts(history: readonly HistoryLine[], findings: Findings): readonly number[] {
  const cuts = history.filter((line) => line.type === 'isolation');
  return cuts.flatMap(({ kiosks, start, end }) =>
    kiosks.map((kiosk) => {
      const firstSaleAt = Math.min(end, ...listOfflineSaleTimes(history, kiosk, start));
      if (firstSaleAt === end) findings.add('idle-offline', `kiosk ${kiosk} sold nothing while it was cut off`, { start, end });
      return firstSaleAt - start;
    }),
  );
}
