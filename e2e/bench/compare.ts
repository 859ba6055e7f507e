import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SettingsFile } from '../../main/app/routes/settings';
import { DEFAULT_SETTINGS } from '../../shared/api/defaults';
import type { Placement } from '../harness/hosts';
import { SlowNetwork } from '../harness/slowNetwork';
import { ROOT } from './app';
import { Etcd } from './etcd';
import { assertDelayed, type Cluster, MANY_CLIENTS, measureOutage, sell } from './load';
import type { Options } from './options';
import { Page } from './page';
import { PROCESS_TYPES, type ProcessorTime } from './processes';
import { compareSamples, measureInterleaved, median, quantile, type Row, sum } from './report';
import { Site } from './site';
import { staffSite } from './staff';
import { logProgress } from './system';

const KIOSK_COUNT = 3;
const ROUND_TRIP_MS = 10;
const PROBE_ROUND_TRIP_MS = 100;
const SETTLE_MS = 500;
const BETWEEN_TAPS_MS = 200;
/**
 * How many sales each kiosk makes before the `evening` bench starts measuring. They keep V8's initial compilation out of the result,
 * because it does not matter in a real evening of several hours.
 */
const WARM_UP_SALES = 20;
const PRINT_DRAIN_MS = 2_000;
/** An evening may cost no more processor time than with the last release, apart from the noise. */
const EVENING_RATIO_MAX = 1.2;

/** Starts this checkout's kiosks, etcd, and the baseline's kiosks if there is one. Without `hosts`, they run on loopback. */
export async function startClusters(
  folder: string,
  baseline: string | undefined,
  hosts?: Placement,
  size = KIOSK_COUNT,
): Promise<readonly Cluster[]> {
  const clusters: Cluster[] = [await Site.create(folder, size), await Etcd.create(folder, hosts, size)];
  if (baseline !== undefined) clusters.push(await Site.create(path.join(folder, 'baseline'), size, baseline));
  for (const cluster of clusters) if (hosts !== undefined && cluster instanceof Site) await cluster.files.placeOn(hosts);
  await Promise.all(clusters.flatMap((cluster) => cluster.nodes.map((node) => cluster.start(node))));
  return clusters;
}

/** Returns a function that makes a figure's row next to etcd, and a second one next to the baseline if that was measured. */
export function compareClusters<R>([ours, etcd, baseline]: readonly R[][]) {
  return (row: Omit<Row, 'samples'>, pick: (result: R) => number): Row[] => [
    { ...row, ...compareSamples('etcd', [ours!, etcd!])(pick) },
    ...(baseline === undefined ? [] : [{ what: row.what, unit: row.unit, ...compareSamples('baseline', [ours!, baseline])(pick) }]),
  ];
}

function measureNodes(cluster: Cluster): () => ProcessorTime[] {
  const meters = cluster.nodes.map((node) => cluster.program(node).measureProcessorTime());
  return () => meters.map((read) => read());
}

/** Lets clients sell at each cluster in turn. Throws if a sale is faster than `roundTripMs`. */
export async function measureClients(
  clusters: readonly Cluster[],
  { passes, seconds }: Options,
  clientCount: number,
  role: 'leader' | 'follower',
  roundTripMs = 0,
  { connectionCount = clientCount, pauseMs = 0 } = {},
) {
  const passMs = 1_000 * seconds;
  logProgress(`  ${clientCount} at the ${role}, connections: ${connectionCount}`);
  const runPass = async (cluster: Cluster, durationMs: number) => {
    const leader = await cluster.waitForLeader();
    const node = role === 'leader' ? leader : cluster.nodes.find((other) => other !== leader)!;
    await sell(cluster, node, clientCount, { ms: passMs / 3, connectionCount });
    let readUsage!: () => ProcessorTime[];
    let ownUsage!: NodeJS.CpuUsage;
    // Connecting is left out, because it costs etcd a write.
    const onStart = () => {
      readUsage = measureNodes(cluster);
      ownUsage = process.cpuUsage();
    };
    const { latencies, perSecond } = await sell(cluster, node, clientCount, { ms: durationMs, connectionCount, pauseMs, onStart });
    const { user, system } = process.cpuUsage(ownUsage);
    const clientMs = (user + system) / 1_000 / latencies.length;
    assertDelayed(latencies, roundTripMs);
    const processorMs = sum(readUsage().map(({ total }) => total)) / latencies.length;
    return { p50: median(latencies), p99: quantile(latencies, 0.99), perSecond, processorMs, clientMs };
  };
  // The first pass does not count, because V8 compiles a kiosk's code while it runs.
  for (const cluster of clusters) await runPass(cluster, 3 * passMs);
  return compareClusters(await measureInterleaved(clusters, passes, (cluster) => runPass(cluster, passMs)));
}

/**
 * Measures many clients with a connection each, and all on one, because that can decide who is ahead. The clients share the processors
 * with the nodes, so their time is shown too. Only the leader's rate with a connection each has a bound.
 */
async function measureLoad(clusters: readonly Cluster[], options: Options, role: 'leader' | 'follower', roundTripMs = 0): Promise<Row[]> {
  const rows: Row[] = [];
  for (const connectionCount of [MANY_CLIENTS, 1]) {
    const makeRows = await measureClients(clusters, options, MANY_CLIENTS, role, roundTripMs, { connectionCount });
    const connections = connectionCount === 1 ? '1 connection' : `${connectionCount} connections`;
    const what = `${roundTripMs === 0 ? '' : `${roundTripMs} ms, `}${MANY_CLIENTS} clients, ${connections}, ${role}`;
    rows.push(
      ...makeRows({ what, unit: 'sales/s', ...(role === 'leader' && connectionCount > 1 && { atLeast: 1 }) }, (pass) => pass.perSecond),
      ...makeRows({ what: `${what}, p99`, unit: 'ms' }, (pass) => pass.p99),
      ...makeRows({ what: `${what}, processor time`, unit: 'ms/sale', isInChart: roundTripMs === 0 }, (pass) => pass.processorMs),
      ...makeRows({ what: `${what}, clients' processor time`, unit: 'ms/sale' }, (pass) => pass.clientMs),
    );
  }
  return rows;
}

/** Measures the latency and the rate of sales with one client and with many, compared with etcd. */
export async function measureLatency(folder: string, options: Options): Promise<Row[]> {
  const clusters = await startClusters(folder, options.baseline);
  const manyClients = await measureLoad(clusters, options, 'leader');
  const manyAtFollower = await measureLoad(clusters, options, 'follower');
  const follower = await measureClients(clusters, options, 1, 'follower');
  const oneClient = await measureClients(clusters, options, 1, 'leader');
  for (const cluster of clusters) await cluster.kill();
  return [
    ...oneClient({ what: '1 client at the leader, p50', unit: 'ms', isInChart: true }, (pass) => pass.p50),
    ...oneClient({ what: '1 client at the leader, p99', unit: 'ms', atMost: 3 }, (pass) => pass.p99),
    ...follower({ what: '1 client at a follower, p50', unit: 'ms', isInChart: true }, (pass) => pass.p50),
    ...follower({ what: '1 client at a follower, p99', unit: 'ms', atMost: 3 }, (pass) => pass.p99),
    ...oneClient({ what: '1 client at the leader, processor time', unit: 'ms/sale' }, (pass) => pass.processorMs),
    ...manyClients,
    ...manyAtFollower,
  ];
}

/** Measures one client and many while the nodes are a round trip apart. All clusters share the same hosts and links. */
export async function measureNetwork(folder: string, options: Options): Promise<Row[]> {
  const network = await SlowNetwork.open(Array.from({ length: KIOSK_COUNT }, (_, index) => index + 1));
  if (typeof network === 'string') throw new Error(network);
  const clusters = await startClusters(folder, options.baseline, network);
  // With the delay, one client makes too few sales for V8 to compile a kiosk's code.
  for (const cluster of clusters) await sell(cluster, await cluster.waitForLeader(), MANY_CLIENTS, { ms: 3_000 * options.seconds });
  network.setRoundTrip(ROUND_TRIP_MS);
  const rows: Row[] = [];
  for (const role of ['leader', 'follower'] as const) {
    const makeRows = await measureClients(clusters, options, 1, role, ROUND_TRIP_MS);
    const what = `${ROUND_TRIP_MS} ms round trip, ${role}`;
    rows.push(...makeRows({ what: `${what}, p50`, unit: 'ms', atMost: 2 }, (pass) => pass.p50));
    rows.push(...makeRows({ what: `${what}, p99`, unit: 'ms', atMost: 3 }, (pass) => pass.p99));
    rows.push(...(await measureLoad(clusters, options, role, ROUND_TRIP_MS)));
  }
  // On a slow machine a sale takes a round trip's time anyway, so check each node with a delay that can't be missed.
  network.setRoundTrip(PROBE_ROUND_TRIP_MS);
  for (const cluster of clusters) {
    for (const node of cluster.nodes) assertDelayed((await sell(cluster, node, 1, { sales: 3 })).latencies, PROBE_ROUND_TRIP_MS);
    await cluster.kill();
  }
  await network.close();
  return rows;
}

/** Measures how long nothing can be sold after the leader is killed or paused, compared with etcd. */
export async function measureFailover(folder: string, { rounds, seconds, baseline }: Options): Promise<Row[]> {
  const clusters = await startClusters(folder, baseline);
  // Fill the log first, so that the failover does not happen in an empty cluster.
  for (const cluster of clusters) await sell(cluster, await cluster.waitForLeader(), MANY_CLIENTS, { ms: 1_000 * seconds });
  const measure = async (signal: NodeJS.Signals, count: number) => {
    const outages = await measureInterleaved(clusters, count, async (cluster) => {
      await sleep(SETTLE_MS);
      const leader = await cluster.waitForLeader();
      const ms = await measureOutage(cluster, leader, signal);
      logProgress(`  ${signal}, ${cluster instanceof Site ? 'kiosk' : 'etcd'} ${leader}: ${ms.toFixed(0)} ms`);
      await cluster.program(leader).kill();
      await cluster.start(leader);
      await cluster.waitForLeader();
      return ms;
    });
    const singlePass = outages.map((samplesMs) => [samplesMs]);
    return compareClusters(singlePass);
  };
  const afterKill = await measure('SIGKILL', rounds);
  const afterPause = await measure('SIGSTOP', Math.ceil(rounds / 2));
  for (const cluster of clusters) await cluster.kill();
  const worst = (samplesMs: number[]) => Math.max(...samplesMs);
  return [
    ...afterKill({ what: 'leader killed, median', unit: 'ms', atMost: 0.25 }, median),
    ...afterKill({ what: `leader killed, worst of ${rounds}`, unit: 'ms', atMost: 1 }, worst),
    ...afterPause({ what: 'leader paused, median', unit: 'ms', atMost: 0.8 }, median),
    ...afterPause({ what: 'leader paused, worst', unit: 'ms' }, worst),
  ];
}

/** Measures a kiosk's processor time while its site prints one sale per second, compared with the baseline checkout if there is one. */
export async function measureEvening(folder: string, options: Options): Promise<Row[]> {
  // Measure both ways of printing: by default an installed kiosk prints at once, whereas the demo shows the print dialog.
  return [
    ...(await measurePrintMode(path.join(folder, 'a'), options, true)),
    ...(await measurePrintMode(path.join(folder, 'b'), options, false)),
  ];
}

async function measurePrintMode(folder: string, { passes, seconds, baseline }: Options, printsAtOnce: boolean): Promise<Row[]> {
  const serve = (page: Page) => (printsAtOnce ? page.sell(BETWEEN_TAPS_MS) : page.sellAndPrint(BETWEEN_TAPS_MS));
  const sites: { site: Site; pages: Page[] }[] = [];
  for (const checkout of baseline === undefined ? [ROOT] : [ROOT, baseline]) {
    const site = await Site.create(path.join(folder, `${sites.length}`), KIOSK_COUNT, checkout);
    for (const kiosk of site.nodes) {
      const settings = await SettingsFile.open(site.files.dataFolder(kiosk), console.error);
      await settings.set({ ...DEFAULT_SETTINGS, printsAtOnce });
    }
    const pages = await Promise.all(site.nodes.map((kiosk) => Page.open(site, kiosk)));
    await staffSite(site, pages);
    sites.push({ site, pages });
  }
  await Promise.all(sites.map(({ pages }) => sellInTurns(pages, WARM_UP_SALES, serve)));
  const salesPerPass = KIOSK_COUNT * seconds;
  const results = await measureInterleaved(sites, passes, async ({ site, pages }) => {
    const [readUsage, start] = [measureNodes(site), performance.now()];
    await sellInTurns(pages, seconds, serve);
    return { perSecond: (1_000 * salesPerPass) / (performance.now() - start), used: readUsage() };
  });
  await sleep(PRINT_DRAIN_MS);
  for (const { site } of sites) {
    for (const kiosk of site.nodes) site.assertPrinted(kiosk, WARM_UP_SALES + passes * seconds);
    await site.kill();
  }
  const pickSamples = compareSamples('baseline', results);
  // The site makes one sale per second, so 10 ms per sale equals 1% of a core.
  const timePerSale = (type: keyof ProcessorTime) => ({
    unit: 'ms/sale',
    ...pickSamples(({ used: usage }) => sum(usage.map((kiosk) => kiosk[type])) / KIOSK_COUNT / salesPerPass),
  });
  return [
    {
      what: `evening, ${printsAtOnce ? 'printing at once' : 'with the print dialog'}: processor time of a kiosk`,
      ...timePerSale('total'),
      ...(baseline === undefined ? {} : { atMost: EVENING_RATIO_MAX }),
    },
    ...PROCESS_TYPES.map((type) => ({ what: `  of which ${type}`, ...timePerSale(type) })),
    { what: '  printed sales of the site', unit: '/s', ...pickSamples((pass) => pass.perSecond) },
  ];
}

/** Starts one sale every second, using the windows in turn. */
async function sellInTurns(pages: readonly Page[], salesPerPage: number, serve: (page: Page) => Promise<void>): Promise<void> {
  const start = performance.now();
  const untilSecond = (second: number) => sleep(Math.max(0, start + 1_000 * second - performance.now()));
  await Promise.all(
    pages.map(async (page, index) => {
      for (let sale = 0; sale < salesPerPage; sale += 1) {
        await untilSecond(sale * pages.length + index);
        await serve(page);
      }
    }),
  );
  await untilSecond(salesPerPage * pages.length);
}
