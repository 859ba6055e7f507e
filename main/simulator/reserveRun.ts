import { MAX_RESERVE_PER_EVENT, MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { commandsIn } from '../core/formats/values';
import { Ledger, listEventNumbers } from '../core/tickets';
import { checkIdle } from './idle';
import type { Random } from './random';
import { drawManual } from './requests';
import type { ClientRequest, Site } from './site';
import { assertRule } from './violation';

// The additional faults and checks of a random run with reserves.

/** The probability of each disturbance in one step of the run. */
const CHANCE = { isolation: 0.015, flapping: 0.003, lateCopy: 0.05, largeBuy: 0.004, newKeep: 0.008, writeOff: 0.02 };
const OFFLINE_MS = { min: 1_500, max: 5_000 };
/** A flapping link is up for this long, which may be too short to report offline sales. */
const FLAP_MS = { min: 20, max: 600 };
const LIVENESS_MS = 60_000;
/** A recall takes at most this long on a good network. If a kiosk does not answer, it may take twice as long. */
const RECALL_MS = 1_000;
/** A recall takes at most this long if a kiosk seems reachable, but does not return its reserve. */
const STUCK_RECALL_MS = 12_000;

const MAX_EVENTS = 40;

export const RESERVE_SIZES = [1, 3, 10, 10, 60];

/** Injects one step's reserve-related faults and requests. `mayLoseData` reports whether the site can afford to lose a member's data. */
export function injectReserveFaults(site: Site, random: Random, ids: readonly number[], mayLoseData: () => boolean): void {
  const id = random.pick(ids);
  if (random.chance(CHANCE.isolation)) {
    const ms = random.int(OFFLINE_MS.min, OFFLINE_MS.max);
    for (const kiosk of random.chance(0.3) ? ids : [id]) site.isolate(kiosk, random.chance(0.5));
    site.runLater(ms, () => site.heal());
    if (site.faults.wipeRate > 0) site.runLater(ms / 3, () => restoreCopyLater(site, random, id, ms / 3, mayLoseData));
  }
  if (random.chance(CHANCE.flapping)) {
    for (let flaps = 5, delayMs = 0; flaps > 0; flaps -= 1) {
      site.runLater(delayMs, () => site.isolate(id));
      delayMs += random.int(FLAP_MS.min, 3 * FLAP_MS.max);
      site.runLater(delayMs, () => site.heal());
      delayMs += random.int(FLAP_MS.min, FLAP_MS.max);
    }
  }
  const { commands } = site.checker.reserves;
  if (commands.length > 0 && random.chance(CHANCE.lateCopy)) {
    const command = random.pick(commands);
    site.kiosk(command.kiosk).input({ type: 'propose', command: { ...command, at: Math.round(site.now) } });
  }
  if (random.chance(CHANCE.largeBuy)) site.buy(id, Math.max(1, Math.min(MAX_TICKETS_PER_BUY, ticketsLeft(site, id) - random.int(0, 20))));
  if (commands.length > 0 && random.chance(CHANCE.newKeep))
    site.submit(id, {
      op: 'event',
      action: { kind: 'change', event: random.pick(['demo', 'short']), keep: random.pick([0, ...RESERVE_SIZES]) },
    });
  if (random.chance(CHANCE.writeOff)) writeOffLost(site, random, id);
}

/** Sometimes crashes a kiosk just after it applies its own `settle`. The kiosk restarts offline, and its log may then lack that command. */
export function cutPowerAfterSettles(site: Site, random: Random, untilMs: number): void {
  site.onApplied = (id, { value }) => {
    const isOwnSettle = commandsIn(value).some(({ op, kiosk }) => op === 'settle' && kiosk === id);
    if (!isOwnSettle || site.now >= untilMs || !random.chance(site.faults.crashRate / 2)) return;
    site.runLater(0, () => {
      site.crash(id);
      site.isolate(id, true);
      site.runLater(1, () => site.start(id));
    });
    site.runLater(OFFLINE_MS.min, () => site.heal());
  };
}

/**
 * Sends an extra customer to an offline kiosk, to make a new purchase or repeat an earlier one. The ticket may then be printed, scanned or
 * cancelled.
 */
export function addOfflineCustomer(site: Site, random: Random, ids: readonly number[], requests: ClientRequest[]): void {
  const id = random.pick(ids);
  if (site.kiosk(id).engine?.canPropose !== false || random.chance(0.5)) return;
  if (random.chance(0.03)) site.submit(id, { op: 'shift', action: { kind: 'open', float: 1_000 } });
  const earlierSales = requests.slice(-60).filter(({ command, result }) => command.op === 'buy' && result?.ok && !('unreported' in result));
  const purchase = earlierSales.length > 0 && random.chance(0.4) ? random.pick(earlierSales) : site.buy(id, 1);
  requests.push(purchase);
  site.runLater(random.int(1, OFFLINE_MS.min), () => {
    const { command, result } = purchase;
    if (!result?.ok || result.op !== 'buy') return;
    const { sale, items } = result;
    const [event, number] = [items[0]!.event, items[0]!.tickets[0]!];
    const pickKiosk = () => (random.chance(0.6) ? id : random.pick(ids));
    const maybeSchedule = (chance: number, act: () => unknown) => {
      for (const ms of [0, random.int(0, OFFLINE_MS.max)]) if (random.chance(chance)) site.runLater(ms, act);
    };
    maybeSchedule(0.5, () => site.submit(pickKiosk(), { op: 'print', sale, tickets: [{ event, number }] }));
    maybeSchedule(0.3, () =>
      site.submit(pickKiosk(), { op: 'admit', action: 'in', sale, event, number, gate: event, ...drawManual(number) }),
    );
    maybeSchedule(0.1, () => site.cancel(pickKiosk(), command.requestId));
  });
}

/** Copies a kiosk's data folder while it sells offline. Later restarts the kiosk from the copy, on the same machine or on another. */
function restoreCopyLater(site: Site, random: Random, id: number, ms: number, mayLoseData: () => boolean): void {
  const kiosk = site.kiosk(id);
  if (kiosk.disk.ledger.length === 0) return;
  const restoreCopy = site.backUpDisk(id);
  site.runLater(ms, () => {
    if (!mayLoseData()) return;
    site.crash(id);
    restoreCopy();
    if (random.chance(0.5)) kiosk.moveFolder();
    site.start(id);
  });
}

/** Acts as the operator: writes off the reserves of kiosks that lost their data folders, and imports some of their offline sales. */
function writeOffLost(site: Site, random: Random, operatorKiosk: number): void {
  for (const { id, kiosk, incarnation, items } of site.kiosk(operatorKiosk).shop.reserves.all) {
    const holder = site.kiosk(kiosk);
    if (holder.member.incarnation === incarnation) continue;
    const sales = new Ledger(() => site.kiosk(operatorKiosk).shop, holder.ledgers.get(incarnation)!).unreportedSales();
    for (const sale of sales) if (random.chance(0.3)) site.submit(operatorKiosk, { op: 'import', sale });
    const soldItems = sales.flatMap((sale) => sale.items);
    const soldUpTo = items.map(({ event }) => ({
      event,
      upTo: Math.max(0, ...soldItems.flatMap((item) => (item.event === event ? item.tickets : []))),
    }));
    site.submit(operatorKiosk, { op: 'write-off', reserve: id, soldUpTo });
  }
}

/**
 * Checks that, once the faults have ended, every surviving kiosk reports its offline sales, the reserves stop changing, and every
 * ticket that is not held by a lost kiosk can be bought in time.
 * @param runningIds the kiosks that are still running
 */
export function checkReserves(site: Site, random: Random, runningIds: readonly number[]): void {
  // Let the site come to rest first, because a removal may still be waiting for a recall.
  checkIdle(site);
  const ids = runningIds.filter((id) => !site.checker.isRevoked(id));
  const liveIncarnations = new Set(ids.map((id) => site.kiosk(id).member.incarnation));
  const { answered, reported, commands } = site.checker.reserves;
  const isReported = () => ids.every((id) => site.kiosk(id).engine!.ledger.unreportedCommands().length === 0);
  assertRule(site.runUntil(isReported, LIVENESS_MS), 'reported once', 'a print claim, scan or shift never reaches the log');
  const findUnreportedSale = () =>
    [...answered].find(([sale, { incarnation }]) => liveIncarnations.has(incarnation) && !reported.has(sale))?.[0];
  assertRule(
    site.runUntil(() => findUnreportedSale() === undefined, LIVENESS_MS),
    'reported once',
    `sale ${findUnreportedSale()} never reaches the log`,
  );

  const kioskId = ids[0]!;
  site.faults = { ...site.faults, bandwidth: 0 };
  const quotas = [{ category: 'adult', quota: null }];
  const keep = commands.length === 0 ? {} : { keep: random.pick(RESERVE_SIZES) };
  awaitResults(
    site,
    [site.submit(kioskId, { op: 'event', action: { kind: 'change', event: 'demo', salesEnd: null, quotas, ...keep } })],
    LIVENESS_MS,
  );
  awaitResults(site, [site.submit(kioskId, { op: 'event', action: { kind: 'open', event: 'demo' } })], LIVENESS_MS);
  checkIdle(site);

  const listLostReserves = () => site.kiosk(kioskId).shop.reserves.open.filter(({ incarnation }) => !liveIncarnations.has(incarnation));
  const countUnreachable = () => listLostReserves().flatMap((reserve) => listEventNumbers(reserve, 'demo')).length;
  // Peers report only the ids that they reach. A buyer that has no direct link to a lost kiosk's replacement therefore mistakes it for the
  // holder of the reserve, and waits for it.
  const getLostHolderWaitMs = (buyers: readonly number[]) =>
    listLostReserves().some(({ kiosk }) => ids.includes(kiosk) && buyers.some((buyer) => site.isCut(buyer, kiosk)))
      ? STUCK_RECALL_MS
      : 2 * RECALL_MS;
  for (
    let remaining = ticketsLeft(site, kioskId) - countUnreachable();
    remaining > 0;
    remaining = ticketsLeft(site, kioskId) - countUnreachable()
  ) {
    const buyers = remaining >= ids.length && random.chance(0.5) ? ids : [random.pick(ids)];
    const requests = buyers.map((id) => site.buy(id, Math.min(MAX_TICKETS_PER_BUY, Math.floor(remaining / buyers.length))));
    awaitResults(site, requests, countUnreachable() > 0 ? getLostHolderWaitMs(buyers) : RECALL_MS);
    for (const { result } of requests)
      assertRule(result!.ok, 'recall', `connected kiosks have ${remaining} tickets, but a buy got ${JSON.stringify(result)}`);
  }
  // A hold may end meanwhile, so this buy may succeed or be refused. Either way, its wait for lost kiosks must end in time.
  awaitResults(site, [site.buy(kioskId, 1)], getLostHolderWaitMs([kioskId]));
}

/** Adds up to 40 events. Then cuts off some kiosks, and sells or closes some events. The site must go idle after each phase. */
export function checkManyEvents(site: Site, random: Random): void {
  const runningIds = [...site.kiosks.keys()].filter((id) => site.kiosk(id).isAlive);
  const kioskId = random.pick(runningIds);
  const events = Array.from({ length: random.int(1, MAX_EVENTS) }, (_, index) => `event${index}`);
  const maxCapacity = random.pick([20, 120, 1_000]);
  const keep = random.pick([...RESERVE_SIZES, 100, MAX_RESERVE_PER_EVENT]);
  for (const event of events) createEvent(site, kioskId, event, random.int(maxCapacity / 4, maxCapacity), keep);
  checkIdle(site);

  const isolatedIds = runningIds.filter((id) => id !== kioskId && random.chance(0.3));
  site.partition(
    isolatedIds,
    runningIds.filter((id) => !isolatedIds.includes(id)),
  );
  for (const event of events) {
    const n = random.int(1, Math.min(maxCapacity, MAX_TICKETS_PER_BUY));
    if (random.chance(0.3)) site.submit(kioskId, { op: 'buy', items: [{ event, category: 'adult', n }] });
    if (random.chance(0.1)) site.submit(kioskId, { op: 'event', action: { kind: 'close', event } });
  }
  checkIdle(site);
}

export function createEvent(site: Site, kiosk: number, id: string, capacity: number, keep: number): void {
  const event = { id, name: id, capacity, keep, categories: [{ id: 'adult', name: 'Adult', price: 1_200 }] };
  site.submit(kiosk, { op: 'event', action: { kind: 'create', event } });
}

function awaitResults(site: Site, requests: readonly ClientRequest[], withinMs: number): void {
  const isDone = site.runUntil(() => requests.every(({ result }) => result !== null), withinMs);
  assertRule(isDone, 'recall', `${requests.find(({ result }) => result === null)?.command.requestId} has no answer within ${withinMs} ms`);
  assertRule(
    site.runUntil(() => site.hasConverged(), LIVENESS_MS),
    'liveness',
    'the kiosks have not converged',
  );
}

function ticketsLeft(site: Site, id: number): number {
  return site.kiosk(id).shop.inventory.get('demo')?.remaining ?? 0;
}
