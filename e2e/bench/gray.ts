import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type GrayFaults, GrayHosts } from '../harness/grayHosts';
import { HANGS } from '../harness/slowDisk';
import { ROOT } from './app';
import { EtcdOnHosts, KioskSite, NODES, type SaleKind, type Subject } from './graySubjects';
import type { Options } from './options';
import type { Row } from './report';
import { logProgress } from './system';

/**
 * The rule: from `GRACE_MS` after a fault began, a sale at a healthy kiosk takes at most `BOUND_MS`. It must be online if a majority can
 * still vote at once.
 */
const BOUND_MS = 1_500;
const GRACE_MS = 3_000;
/** A customer who has waited this long leaves without a ticket. */
const GIVE_UP_MS = 10_000;
const BETWEEN_SALES_MS = 200;
const RETRY_MS = 50;
const NEVER = Number.POSITIVE_INFINITY;
/** The sites are mostly idle, so several are measured at once. They are all started before the first fault begins. */
const SITES_AT_ONCE = 4;
const SLOTS_BEHIND = 550;
const YEAR_S = 365 * 24 * 3_600;

interface FaultRow {
  readonly name: string;
  readonly faults: GrayFaults;
  /** Whether etcd is measured too, with the fault at its leader. */
  readonly withEtcd?: true;
}

const FAULT_ROWS: Readonly<Record<string, FaultRow>> = {
  hung: { name: 'fsync hangs', faults: { syncMs: HANGS }, withEtcd: true },
  slow: { name: 'fsync takes 3 s', faults: { syncMs: 3_000 } },
  sluggish: { name: 'fsync takes 0.7 s', faults: { syncMs: 700 } },
  loss: { name: '30 % loss', faults: { link: { lost: 0.3 } }, withEtcd: true },
  narrow: { name: '56 kbit/s', faults: { link: { kbitPerSecond: 56 } } },
  clock: { name: 'clock ten years behind', faults: { clockOffsetS: -10 * YEAR_S } },
};

/** The state of the leader, and of the two followers. */
type Placement = readonly [NodeState, NodeState, NodeState];
type NodeState = 'healthy' | 'sick' | 'dead';

const AT_LEADER = 'at the leader';
const AT_FOLLOWER = 'at a follower';
/** A cell shows the worst of its column's placements. */
const COLUMNS: Readonly<Record<string, readonly Placement[]>> = {
  [AT_LEADER]: [['sick', 'healthy', 'healthy']],
  [AT_FOLLOWER]: [['healthy', 'sick', 'healthy']],
  'at one, another is dead': [
    ['sick', 'healthy', 'dead'],
    ['dead', 'sick', 'healthy'],
    ['healthy', 'sick', 'dead'],
  ],
  'at two': [
    ['sick', 'sick', 'healthy'],
    ['healthy', 'sick', 'sick'],
  ],
};

interface Sale {
  readonly ms: number;
  /** Null if the customer gave up. */
  readonly kind: SaleKind | null;
  readonly mustBeOnline: boolean;
}

/** One site with one fault. */
interface Trial {
  readonly what: string;
  /** Starts the site, and returns the function that begins the fault and measures the sales. */
  prepare(folder: string, hosts: GrayHosts): Promise<{ readonly subject: Subject; measure(): Promise<readonly Sale[]> }>;
}

/** The parts of the bench, one for each row of its table. */
export const GRAY_PARTS = {
  ...Object.fromEntries(
    Object.entries(FAULT_ROWS).map(([part, row]) => [part, (folder: string, options: Options) => measureFault(row, folder, options)]),
  ),
  behind: measureBehind,
};

async function measureFault({ name, faults, withEtcd }: FaultRow, folder: string, options: Options): Promise<Row[]> {
  const plan = (what: string, placement: Placement, start: (folder: string, hosts: GrayHosts) => Promise<Subject>): Trial => ({
    what: `${what}, leader and followers ${placement.join(', ')}`,
    async prepare(siteFolder, hosts) {
      const subject = await start(siteFolder, hosts);
      return { subject, measure: () => sellDuringFault(subject, hosts, placement, faults, options) };
    },
  });
  const planCells = (checkout: string) =>
    Object.values(COLUMNS).map((placements) =>
      placements.map((placement) => plan(describe(checkout), placement, (...args) => KioskSite.start(checkout, ...args))),
    );
  const etcd = withEtcd ? [plan('etcd', COLUMNS[AT_LEADER]![0]!, EtcdOnHosts.start)] : [];
  const [ours, baseline] = [planCells(ROOT), options.baseline === undefined ? [] : planCells(options.baseline)];
  const listSales = await runTrials(folder, [...ours.flat(), ...etcd, ...baseline.flat()]);
  return Object.keys(COLUMNS).flatMap((column, index) =>
    toRows({ row: name, column }, listSales(ours[index]), {
      etcd: listSales(column === AT_LEADER ? etcd : []),
      baseline: listSales(baseline[index]),
    }),
  );
}

async function sellDuringFault(subject: Subject, hosts: GrayHosts, placement: Placement, faults: GrayFaults, { seconds }: Options) {
  const leader = await subject.waitForLeader();
  const nodes = [leader, ...NODES.filter((node) => node !== leader)];
  const select = (state: NodeState) => nodes.filter((_, index) => placement[index] === state);
  await Promise.all([...select('sick').map((node) => hosts.setFaults(node, faults)), ...select('dead').map((node) => subject.kill(node))]);
  // These customers don't count, but a fault of a disk shows only when something is written.
  const earlySales = serveCustomers(subject, select('healthy'), GRACE_MS, NEVER);
  const slowCount = select('dead').length + (faults.syncMs === undefined && faults.link === undefined ? 0 : select('sick').length);
  await sleep(GRACE_MS);
  const sales = await serveCustomers(subject, select('healthy'), 3_000 * seconds, slowCount < NODES.length / 2 ? 0 : NEVER);
  await earlySales;
  return sales;
}

/** A kiosk is catching up over a slow link when the leader dies. This fault passes, so the sales count from its first moment. */
async function measureBehind(folder: string, options: Options): Promise<Row[]> {
  const plan = (checkout: string, kiosk: number): Trial => ({
    what: `${describe(checkout)}, kiosk ${kiosk} is behind`,
    async prepare(siteFolder, hosts) {
      const site = await KioskSite.start(checkout, siteFolder, hosts);
      await site.kill(kiosk);
      const others = NODES.filter((node) => node !== kiosk);
      await site.fillSlots(await site.waitForLeader(others), SLOTS_BEHIND);
      await hosts.setFaults(kiosk, { link: { kbitPerSecond: 1_000 } });
      const measure = async () => {
        const leader = await site.waitForLeader(others);
        const healthy = others.find((node) => node !== leader)!;
        const slotsBehind = await site.restart(kiosk, healthy);
        await site.kill(leader);
        logProgress(`  kiosk ${kiosk} was ${slotsBehind} slots behind when the leader died`);
        return serveCustomers(site, [healthy], 3_000 * options.seconds, GRACE_MS);
      };
      return { subject: site, measure };
    },
  });
  const kiosks = [1, 3];
  const [ours, baseline] = [ROOT, options.baseline].map((checkout) => (checkout ? kiosks.map((kiosk) => plan(checkout, kiosk)) : []));
  const listSales = await runTrials(folder, [...ours!, ...baseline!]);
  return kiosks.flatMap((kiosk, index) => {
    const row = `kiosk ${kiosk} is ${SLOTS_BEHIND} slots behind, 1 Mbit/s, then the leader dies`;
    return toRows({ row, column: AT_FOLLOWER }, listSales([ours![index]!]), { baseline: listSales(baseline!.slice(index, index + 1)) });
  });
}

function describe(checkout: string): string {
  return checkout === ROOT ? 'kiosks' : 'baseline';
}

/** Runs each trial on new hosts. Returns a function that lists the sales of some of the trials. */
async function runTrials(folder: string, trials: readonly Trial[]) {
  const salesByTrial = new Map<Trial, readonly Sale[]>();
  for (let first = 0; first < trials.length; first += SITES_AT_ONCE) {
    const sites = await Promise.all(
      trials.slice(first, first + SITES_AT_ONCE).map(async (trial, index) => {
        const siteFolder = path.join(folder, `${first + index}`);
        mkdirSync(siteFolder);
        const hosts = await GrayHosts.open(siteFolder, NODES);
        if (typeof hosts === 'string') throw new Error(hosts);
        return { trial, hosts, ...(await trial.prepare(siteFolder, hosts)) };
      }),
    );
    await Promise.all(
      sites.map(async ({ trial, measure }) => {
        const sales = await measure();
        salesByTrial.set(trial, sales);
        logProgress(`  ${trial.what}: ${summarize(sales)} (customers: ${sales.length})`);
      }),
    );
    for (const { subject, hosts } of sites) await subject.close().then(() => hosts.close());
  }
  return (some: readonly Trial[] = []) => some.flatMap((trial) => salesByTrial.get(trial)!);
}

/** Serves one customer after another at each of these nodes. No customer arrives after `ms`. Sales must be online from `onlineFromMs` on. */
async function serveCustomers(subject: Subject, nodes: readonly number[], ms: number, onlineFromMs: number): Promise<Sale[]> {
  const start = performance.now();
  const sales: Sale[] = [];
  await Promise.all(
    nodes.map(async (node) => {
      for (; performance.now() < start + ms; await sleep(BETWEEN_SALES_MS)) {
        const mustBeOnline = performance.now() >= start + onlineFromMs;
        sales.push({ ...(await serveCustomer(subject, node)), mustBeOnline });
      }
    }),
  );
  return sales;
}

let customerCount = 0;

/** Repeats a request until it sells a ticket. A refusal serves nobody, because there is a reserve. */
async function serveCustomer(subject: Subject, node: number): Promise<Omit<Sale, 'mustBeOnline'>> {
  customerCount += 1;
  const [id, start] = [`customer:${customerCount}`, performance.now()];
  const gaveUp = sleep(GIVE_UP_MS, 'gave up' as const, { ref: false });
  for (;;) {
    const kind = await Promise.race([gaveUp, subject.sell(node, id)]);
    if (kind !== null) return { ms: performance.now() - start, kind: kind === 'gave up' ? null : kind };
    await sleep(RETRY_MS);
  }
}

function findSlowestMs(sales: readonly Sale[]): number {
  return Math.max(...sales.map(({ ms }) => ms));
}

/** Returns, for example, `0.12 online` or `1.30 online and reserve`. */
function summarize(sales: readonly Sale[]): string {
  if (sales.some(({ kind }) => kind === null)) return `no sale in ${GIVE_UP_MS / 1_000} s`;
  return `${(findSlowestMs(sales) / 1_000).toFixed(2)} s ${[...new Set(sales.map(({ kind }) => kind))].sort().join(' and ')}`;
}

/** Returns the rows of a cell, and one for each reference that has sales. The bound is on the time itself, not on a ratio. */
function toRows(place: { row: string; column: string }, sales: readonly Sale[], references: Record<string, readonly Sale[]>): Row[] {
  const figure = { unit: 'ms', samples: [findSlowestMs(sales)] };
  const measured = Object.entries(references).filter(([, theirs]) => theirs.length > 0);
  const text = [summarize(sales), ...measured.map(([name, theirs]) => `${name}: ${summarize(theirs)}`)].join('; ');
  const dueOnline = sales.filter(({ mustBeOnline }) => mustBeOnline);
  const offlineCount = dueOnline.filter(({ kind }) => kind !== 'online').length;
  const what = `  not online, of ${dueOnline.length} that must be`;
  return [
    { what: `${place.row}, ${place.column}: slowest sale`, ...figure, atMost: BOUND_MS, cell: { ...place, text } },
    ...measured.map(([name, theirs]) => ({ what: '  the same', ...figure, reference: { name, samples: [findSlowestMs(theirs)] } })),
    ...(dueOnline.length === 0 ? [] : [{ what, unit: 'sales', samples: [offlineCount], atMost: 0 }]),
  ];
}
