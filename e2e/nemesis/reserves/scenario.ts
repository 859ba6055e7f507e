import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../../../main/simulator/random';
import type { KioskId } from '../../../shared/ballot';
import { MAX_TICKETS_PER_BUY } from '../../../shared/constants';
import { type Client, createClients } from '../clients';
import { collectFinalLogs } from '../finalLogs';
import { formatViolations } from '../findings';
import type { ShowAttempt } from '../history';
import { type Capabilities, describePlannedFault, generatePlan, type PlannedFault } from '../plan';
import { now } from '../requester';
import { type Scenario, type TestSite, waitUntil } from '../scenario';
import { checkReserveHistory, listOfflineSaleTimes } from './checker';
import { buy, buyAndPrint, makeBuyCall, RESERVE_EVENT, RETRY_CHANCES } from './clients';
import { GateCheck } from './gates';

/**
 * The minimum and maximum number of sales that a kiosk must make while it is cut off, and again after a restart. Together these can exceed
 * `MAX_SALES_PER_SETTLE`, so that some kiosks need two log entries to report their offline sales.
 */
const SALE_COUNT_RANGE = [3, 20] as const;
const KILL_CHANCE = 0.5;
const DRAIN_CHANCE = 0.3;
const DRAIN_MS = 300;
const EXTRA_FAULTS_CHANCE = 0.5;
/** Extra faults begin within this time after a cut ends, so they can hit a kiosk while it reports its offline sales. */
const EXTRA_FAULTS_MS = 3_000;
/**
 * After a cut, the links may fail again up to twice. This is the minimum and maximum time that they stay up in between. The shortest times
 * interrupt a kiosk while it refills its reserve or reports its sales.
 */
const FLAP_MS = [50, 700] as const;
/**
 * How many tickets are left when the last phase of selling out the event begins. They are few enough to be bought in one request, but
 * enough for every kiosk to hold a reserve.
 */
const LAST_TICKET_COUNT = 90;
/** How many recent slots are searched for a recall. Selling all the reserves takes fewer slots than this. */
const RECENT_SLOT_COUNT = 100;

interface Round {
  /** The kiosks to cut off. Each is isolated from all others. */
  readonly cut: readonly KioskId[];
  readonly killed: readonly KioskId[];
  readonly sales: number;
  readonly drained: boolean;
  /** After the main outage the links flap. Each entry is how long they stay up, in ms, before the next brief outage. */
  readonly flaps: readonly number[];
  readonly afterwards: readonly PlannedFault[];
}

/**
 * Cuts off every kiosk in turn, then all at once, and sells the event out. Each step waits for a condition rather than for a fixed time, so
 * a busy machine only slows the scenario down.
 */
export function reservesScenario(random: Random, kiosks: readonly KioskId[], capabilities: Capabilities): Scenario {
  const firstIndex = random.int(0, kiosks.length - 1);
  const singleCuts = [...kiosks.slice(firstIndex), ...kiosks.slice(0, firstIndex)].map((kiosk) => [kiosk]);
  // Leave out `isolate` faults, because the checker expects a sale during every isolation and a random one may be too short. Short cuts are
  // still tested by `split` faults.
  const drawExtraFaults = () => generatePlan(random, kiosks, capabilities, EXTRA_FAULTS_MS).filter(({ fault }) => fault.kind !== 'isolate');
  const rounds = [...singleCuts, kiosks].map((cut) => ({
    cut,
    killed: cut.filter(() => random.chance(KILL_CHANCE)),
    sales: random.int(...SALE_COUNT_RANGE),
    drained: random.chance(DRAIN_CHANCE),
    flaps: Array.from({ length: random.int(0, 2) }, () => random.int(...FLAP_MS)),
    afterwards: random.chance(EXTRA_FAULTS_CHANCE) ? drawExtraFaults() : [],
  }));
  return {
    plan: rounds.flatMap(({ cut, killed, sales, drained, flaps, afterwards }) => [
      `cut off ${cut.join('+')} for ${sales} sales, kill ${killed.join('+') || 'none'}${drained ? ', drain' : ''}, then up for ${flaps.join('+') || 0} ms`,
      ...afterwards.map((planned) => `  ${describePlannedFault(planned)}`),
    ]),
    async run(site) {
      const clients = createClients(site, random, RETRY_CHANCES);
      await runRounds(site, clients, rounds);
      await sellOut(site, clients);
      const dumps = await collectFinalLogs(site);
      await showAll(site);
      const { violations, figures } = checkReserveHistory(site.history, dumps, (await site.kiosks.site.readSite()).events);
      return { problems: formatViolations(violations), figures };
    },
  };
}

async function runRounds(site: TestSite, clients: readonly Client[], rounds: readonly Round[]): Promise<void> {
  const stop = new AbortController();
  const clientRuns = Promise.all(clients.map((client) => buyAndPrint(client, stop.signal)));
  try {
    for (const [index, round] of rounds.entries()) {
      await waitForReserves(site, round.cut, RESERVE_EVENT.keep);
      const gate = await GateCheck.prepare(site, round.cut[0]!, `gate-${index}`);
      let mayFlap = false;
      await whileCutOff(site, round.cut, async () => {
        await gate.admit();
        await Promise.all(round.cut.map((kiosk) => sellOffline(site, kiosk, round)));
        await gate.checkRescanRefused();
        mayFlap = await haveTicketsLeft(site, round.cut);
      });
      for (const upMs of round.flaps) {
        if (!mayFlap) break;
        await sleep(upMs);
        await whileCutOff(site, round.cut, async () => {
          await Promise.all(round.cut.map((kiosk) => sellOffline(site, kiosk, { ...round, killed: [], sales: 1 })));
          mayFlap = await haveTicketsLeft(site, round.cut);
        });
      }
      await site.nemesis.run(round.afterwards);
      await gate.checkReported();
    }
  } finally {
    stop.abort();
    await clientRuns;
  }
}

/**
 * Reports whether these kiosks have enough tickets in reserve to sell through another cut. The links may not stay up long enough for a
 * refill.
 */
async function haveTicketsLeft(site: TestSite, kiosks: readonly KioskId[]): Promise<boolean> {
  const statuses = await Promise.all(kiosks.map((kiosk) => site.operator.status(kiosk)));
  return statuses.every((status) => (status?.reserve?.left[0]?.n ?? 0) >= RESERVE_EVENT.keep / 4);
}

function whileCutOff(site: TestSite, [kiosk, ...others]: readonly KioskId[], action: () => Promise<unknown>): Promise<unknown> {
  if (kiosk === undefined) return action();
  return site.nemesis.withFault({ kind: 'isolate', target: kiosk }, () => whileCutOff(site, others, action));
}

async function sellOffline(site: TestSite, kiosk: KioskId, { killed, sales, drained }: Round): Promise<void> {
  const waitForSales = (when: string) => {
    const since = now();
    return waitUntil(site, `kiosk ${kiosk} sells offline ${when}`, () => listOfflineSaleTimes(site.history, kiosk, since).length >= sales);
  };
  await waitForSales('after the cut');
  if (killed.includes(kiosk)) {
    await site.nemesis.withFault({ kind: 'kill', target: kiosk }, async () => {});
    await waitForSales('after its restart');
  }
  if (drained) await drain(site, kiosk);
}

/** Buys all tickets that are left in a kiosk's reserve, and then tries to buy one more. */
async function drain(site: TestSite, kiosk: KioskId): Promise<void> {
  await waitUntil(site, `kiosk ${kiosk} has sold its whole reserve`, async () => {
    const remaining = (await site.operator.status(kiosk))?.reserve?.left[0]?.n;
    const call = makeBuyCall(`group-${kiosk}:${now()}`, Math.min(remaining || 1, MAX_TICKETS_PER_BUY));
    await site.requester.ask(`group-${kiosk}`, kiosk, call, DRAIN_MS);
    return remaining === 0;
  });
}

async function sellOut(site: TestSite, clients: readonly Client[]): Promise<void> {
  await waitForReserves(site, site.kiosks.all, RESERVE_EVENT.keep);
  let surplus = (await showAll(site)) - LAST_TICKET_COUNT;
  await Promise.all(
    clients.map(async (client) => {
      while (surplus > 0) {
        const n = Math.min(surplus, MAX_TICKETS_PER_BUY);
        surplus -= n;
        await buy(client, n);
      }
    }),
  );
  // Wait until every kiosk holds a reserve again. Skip this if the reserves were recalled, because no more tickets are lent after a recall.
  if (!(await wasRecalled(site))) await waitForReserves(site, site.kiosks.all, 1);
  // Force a recall: every client asks for more tickets than are left outside the reserves. Smaller buys might never need one.
  const recallQuantity = (await showAll(site)) - (site.kiosks.all.length - 1);
  await Promise.all(
    clients.map(async (client) => {
      await buy(client, recallQuantity);
      while (await buy(client, 1));
    }),
  );
}

async function wasRecalled({ kiosks, connections }: TestSite): Promise<boolean> {
  const response = await connections.ask(kiosks.all[0]!, { op: 'show', last: RECENT_SLOT_COUNT });
  return (
    response.ok &&
    response.op === 'show' &&
    response.log.some(({ commands }) => commands.some(({ result }) => !result.ok && result.reason === 'lent'))
  );
}

/** Waits until these kiosks are connected, have reported all their sales, and hold at least n tickets each. */
async function waitForReserves(site: TestSite, kiosks: readonly KioskId[], n: number): Promise<void> {
  await waitUntil(site, `kiosks ${kiosks.join(', ')} have reported and hold ${n} tickets`, async () => {
    const statuses = await Promise.all(kiosks.map((kiosk) => site.operator.status(kiosk)));
    return statuses.every((status) => status?.majority && status.reserve?.unreported.length === 0 && (status.reserve.left[0]?.n ?? 0) >= n);
  });
}

/** Records the state of all kiosks at the same slot, and returns the number of remaining tickets. */
async function showAll(site: TestSite): Promise<number> {
  const shown = await waitUntil(site, 'all kiosks show the same slot', async () => {
    const attempts = site.kiosks.all.map((kiosk) => site.requester.ask(`site-${kiosk}`, kiosk, { op: 'show' }, 0));
    const states = ((await Promise.all(attempts)) as ShowAttempt[]).map(({ outcome }) => (outcome.kind === 'ok' ? outcome.answer : null));
    return states.every((state) => state?.confirmed && state.applied === states[0]?.applied) && states[0]!;
  });
  return shown.events.find(({ id }) => id === RESERVE_EVENT.event)!.remaining;
}
