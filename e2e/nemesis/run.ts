import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Random } from '../../main/simulator/random';
import type { KioskId } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { FakeClock, findClockLibrary } from '../harness/clock';
import { Connections } from '../harness/connections';
import { Hosts } from '../harness/hosts';
import { Site } from '../harness/site';
import { SlowDisk } from '../harness/slowDisk';
import { checkHistory } from './checker';
import { LARGE_EVENT, runClients, SCARCE_EVENT, type TestEvent } from './clients';
import { computeStats, hasMajoritySold } from './figures';
import { collectFinalLogs, DATED_EVENT, waitUntilSelling } from './finalLogs';
import { formatViolations } from './findings';
import { Kiosks } from './kiosks';
import { Nemesis } from './nemesis';
import { Operator } from './operator';
import {
  type Capabilities,
  computeDuration,
  describePlannedFault,
  type FaultKind,
  GAP_AFTER_CUT_MS,
  generatePlan,
  type PlannedFault,
  planCuts,
} from './plan';
import { now, Requester } from './requester';
import { RESERVE_EVENT } from './reserves/clients';
import { reservesScenario } from './reserves/scenario';
import { SmallDisk, summarizeError } from './sandbox';
import { type Scenario, type ScenarioResult, type TestSite, waitUntil } from './scenario';

const SECOND_MS = 1_000;
/** The minimum number of sales for each second of the fault plan. A run with fewer sales proves nothing. */
const MIN_SOLD_PER_S = 3;
const MIN_SHOWS_PER_S = 1;
const MIN_FAULTS_PER_S = 0.3;
/** How many times the fault plan may run. On a slow machine, the plan is repeated until the run has reached the minimum activity. */
const ROUNDS_MAX = 8;

export type RunMode =
  /** Random faults of all kinds are injected for `seconds`. The site has five kiosks, three of which start as members. */
  | { readonly kind: 'random'; readonly seconds: number }
  /** All kiosks are members, and up to `most` minorities are cut off in turn, in one or both directions. */
  | { readonly kind: 'cuts'; readonly kiosks: number; readonly most: number }
  /** Three kiosks with reserves are cut off in turn, then all at once, and go on selling. */
  | { readonly kind: 'reserves' };

export interface RunOptions {
  readonly seed: number;
  readonly mode: RunMode;
  readonly folder: string;
  readonly programs: string;
  /** The reason why this run has no namespaces of its own, or null if it has them. */
  readonly whyNoSandbox: string | null;
}

export interface RunResult {
  readonly seed: number;
  readonly ok: boolean;
  /** What went wrong. It is empty if the run was clean. */
  readonly report: string;
  /** Faults that are not possible on this machine, and why. */
  readonly missing: readonly string[];
  readonly faults: Readonly<Partial<Record<FaultKind, number>>>;
  readonly figures: ScenarioResult['figures'];
}

/** Runs one site with clients and faults, from its bootstrap to the final check. */
export async function run(options: RunOptions): Promise<RunResult> {
  const { folder, programs, seed, mode } = options;
  const random = new Random(seed);
  const { size, members, events } = planSite(mode);
  const ids = Array.from({ length: size }, (_, index) => index + 1);
  const { hosts, disk, slowDisks, clockLibrary, missing } = await prepareEnvironment(options, random, ids);
  const capabilities: Capabilities = {
    network: hosts !== null,
    clock: clockLibrary !== null,
    smallDisk: disk !== null,
    slowDisk: slowDisks.size > 0,
  };
  const scenario = mode.kind === 'reserves' ? reservesScenario(random, ids, capabilities) : timedScenario(mode, random, ids, capabilities);
  await writeFile(path.join(folder, 'plan.txt'), `${scenario.plan.join('\n')}\n`);
  const specs = events.map(({ event, capacity, priceCents }) => `${event}=${capacity}:${priceCents}`);
  const baseSite = await new Site(folder, programs).createFiles({ name: 'nemesis', kiosks: size, members, events: specs });
  await baseSite.editSite((file) => {
    const undated = file.events.map((event, index) => ({ ...event, keep: events[index]!.keep }));
    const starts = new Date(Date.now() + DATED_EVENT.startsInMs).toISOString();
    return { ...file, events: [...undated, { ...file.events[0]!, id: DATED_EVENT.id, starts }] };
  });
  if (hosts !== null) await baseSite.placeOn(hosts);
  const clocks = new Map<KioskId, FakeClock>();
  if (clockLibrary !== null) for (const id of ids) clocks.set(id, await FakeClock.create(clockLibrary, path.join(folder, `clock-${id}`)));
  const kiosks = new Kiosks(baseSite, ids, clocks, slowDisks);
  const connections = new Connections(baseSite);
  const requester = new Requester(connections, path.join(folder, 'history.jsonl'));
  const operator = new Operator(ids, connections, requester, new Random(random.int(0, 2 ** 31)));
  const nemesis = new Nemesis({ kiosks, operator, requester, hosts, disk });
  try {
    const site: TestSite = { kiosks, operator, requester, connections, nemesis, history: requester.history };
    await kiosks.startAll();
    const { problems, figures } = await waitUntilSelling(site)
      .then(() => scenario.run(site))
      .catch((error: Error) => ({ problems: [error.message], figures: null }));
    const report = [...problems, ...nemesis.problems, ...requester.problems, ...kiosks.problems].join('\n');
    return { seed, ok: report === '', report, missing, faults: Object.fromEntries(nemesis.faultCounts), figures };
  } finally {
    connections.close();
    await kiosks.killAll();
    await requester.close();
  }
}

function planSite(mode: RunMode): { size: number; members: number; events: readonly TestEvent[] } {
  if (mode.kind === 'reserves') return { size: 3, members: 3, events: [RESERVE_EVENT, LARGE_EVENT] };
  const events = [SCARCE_EVENT, LARGE_EVENT];
  return mode.kind === 'cuts' ? { size: mode.kiosks, members: mode.kiosks, events } : { size: 5, members: 3, events };
}

/** Returns a scenario that injects faults at planned times, and then checks that the history is linearizable. */
function timedScenario(
  mode: Exclude<RunMode, { kind: 'reserves' }>,
  random: Random,
  ids: readonly KioskId[],
  capabilities: Capabilities,
): Scenario {
  const plan =
    mode.kind === 'random' ? generatePlan(random, ids, capabilities, mode.seconds * SECOND_MS) : planCuts(random, ids, mode.most);
  const seconds = mode.kind === 'random' ? mode.seconds : computeDuration(plan) / SECOND_MS;
  return {
    plan: plan.map(describePlannedFault),
    async run(site) {
      const { kiosks, nemesis, history } = site;
      const minimums = { sold: seconds * MIN_SOLD_PER_S, confirmedShows: seconds * MIN_SHOWS_PER_S };
      const isEnough = () => {
        const { sold, confirmedShows } = computeStats(history);
        return sold >= minimums.sold && confirmedShows >= minimums.confirmedShows && checkFaultCount(plan, nemesis, seconds).length === 0;
      };
      const injectFaults = async () => {
        for (let round = 0; round < ROUNDS_MAX; round += 1) {
          await (mode.kind === 'cuts' ? runCuts(site, plan) : nemesis.run(plan));
          if (isEnough() || nemesis.problems.length > 0) return;
        }
      };
      const stopClients = new AbortController();
      await Promise.all([runClients(site, random, stopClients.signal), injectFaults().finally(() => stopClients.abort())]);
      const dumps = await collectFinalLogs(site);
      const problems = [...checkFaultCount(plan, nemesis, seconds)];
      const verdict = checkHistory({ history, dumps, events: (await kiosks.site.readSite()).events }, minimums);
      problems.push(...formatViolations(verdict.violations), ...verdict.shortfalls.map((reason) => `TOO LITTLE ${reason}`));
      return { problems, figures: verdict.figures };
    },
  };
}

/** Sets up the network namespaces, the disks and the fake clocks, as far as this machine allows. `missing` lists the rest. */
async function prepareEnvironment({ mode, folder, whyNoSandbox }: RunOptions, random: Random, kiosks: readonly KioskId[]) {
  const clockLibrary = mode.kind !== 'cuts' ? findClockLibrary() : null;
  const missing = mode.kind !== 'cuts' && clockLibrary === null ? ['clock jumps: libfaketime is not installed'] : [];
  const created = mode.kind === 'cuts' ? new Map<KioskId, SlowDisk>() : await SlowDisk.createAll(folder, kiosks);
  if (typeof created === 'string') missing.push(`hung and slow disks: ${created}`);
  const slowDisks = typeof created === 'string' ? new Map<KioskId, SlowDisk>() : created;
  if (whyNoSandbox !== null) {
    return {
      hosts: null,
      disk: null,
      slowDisks,
      clockLibrary,
      missing: [...missing, `faults of the network, and a full disk: ${whyNoSandbox}`],
    };
  }
  // Mount the disk before creating the hosts, because a host sees only the mounts that existed when it was created.
  let disk: SmallDisk | null = null;
  if (mode.kind !== 'cuts') {
    const kiosk = random.pick(kiosks);
    disk = await SmallDisk.mount(kiosk, path.join(folder, `k${kiosk}`)).catch((error: unknown) => {
      missing.push(`a full disk: ${summarizeError(error)}`);
      return null;
    });
  }
  const hosts = await openHosts(kiosks).catch((error: unknown) => {
    if (mode.kind !== 'random') throw error;
    missing.push(`faults of the network: ${summarizeError(error)}`);
    return null;
  });
  return { hosts, disk, slowDisks, clockLibrary, missing };
}

/** @throws Error if there are no network namespaces or no iptables */
async function openHosts(kiosks: readonly KioskId[]): Promise<Hosts> {
  const hosts = await Hosts.open(kiosks);
  if (typeof hosts === 'string') throw new Error(hosts);
  await hosts.run(kiosks[0]!, 'iptables -w -L -n');
  return hosts;
}

/** Returns a message if too few faults were injected, and otherwise an empty list. */
function checkFaultCount(plan: readonly PlannedFault[], { faultCounts }: Nemesis, seconds: number): readonly string[] {
  const count = [...faultCounts.values()].reduce((sum, times) => sum + times, 0);
  const minimum = Math.min(plan.length / 2, seconds * MIN_FAULTS_PER_S);
  return count < minimum ? [`TOO LITTLE only ${count} faults were injected, but there must be ${minimum.toFixed(0)}`] : [];
}

/**
 * Injects the planned network cuts one after another. Each lasts for at least its planned time, and until the majority has made a sale.
 * That sale can take seconds: TCP doubles its retransmission timeout during a cut, so links within the majority may still be stalled by
 * earlier cuts.
 */
async function runCuts(site: TestSite, plan: readonly PlannedFault[]): Promise<void> {
  for (const { fault, lastsMs } of plan) {
    invariant(fault.kind === 'cut-off', 'a plan of cuts has another fault');
    await sleep(GAP_AFTER_CUT_MS);
    await site.nemesis.withFault(fault, async () => {
      const start = now();
      await sleep(lastsMs);
      await waitUntil(site, 'the majority has sold', () => hasMajoritySold(site.history, fault.side, start));
    });
    if (site.nemesis.problems.length > 0) return;
  }
}
