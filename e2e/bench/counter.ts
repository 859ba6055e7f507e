/** Sales as counters make them: after a pause, so that caches and processors have gone cold, and at a site with clerks and open shifts. */
import { once } from 'node:events';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ROOT } from './app';
import { compareClusters, measureClients } from './compare';
import { Etcd } from './etcd';
import { type Cluster, sell } from './load';
import type { Options } from './options';
import { Page } from './page';
import { Program } from './processes';
import { measureInterleaved, type Row, sum } from './report';
import { Site } from './site';
import { staffSite } from './staff';

const KIOSK_COUNT = 3;
const PAUSE_MS = 200;
const LEADER_PAUSE_MS = 100;
/** By this time after a sale, every kiosk has saved it and shown it. */
const AFTER_SALE_MS = 1_500;

/** The ways to run the kiosks. The one that clerks use has an aim relative to etcd. */
const WAYS = [
  { name: 'no windows', bound: {}, start: startWithoutWindows },
  { name: 'windows open', bound: { atMost: 2.5 }, start: startWithWindows },
];

/** Measures a sale at a follower and at the leader on loopback, and the work between two sales, next to etcd. */
export async function measureCounter(folder: string, options: Options): Promise<Row[]> {
  const etcd = await Etcd.create(folder);
  await Promise.all(etcd.nodes.map((node) => etcd.start(node)));
  const rows: Row[] = [];
  for (const { name, bound, start } of WAYS) {
    const open = async (checkout: string, label: string) =>
      start(await Site.createWithGames(path.join(folder, `${label}, ${name}`), KIOSK_COUNT, checkout));
    const ours = await open(ROOT, 'ours');
    const baselines = options.baseline === undefined ? [] : [await open(options.baseline, 'baseline')];
    const clusters = [ours, etcd, ...baselines];
    const makeRows = await measureClients(clusters, options, 1, 'follower', 0, { pauseMs: PAUSE_MS });
    const atLeader = await measureClients(clusters, options, 1, 'leader', 0, { pauseMs: LEADER_PAUSE_MS });
    const between = compareClusters(await measureInterleaved(clusters, options.passes, (cluster) => measureBetweenSales(cluster, options)));
    rows.push(
      ...makeRows({ what: `a counter's sale, ${name}, p50`, unit: 'ms', ...bound }, (pass) => pass.p50),
      ...makeRows({ what: `a counter's sale, ${name}, processor time`, unit: 'ms/sale' }, (pass) => pass.processorMs),
      ...atLeader({ what: `a sale at the leader after a pause, ${name}, p50`, unit: 'ms' }, (pass) => pass.p50),
      ...between({ what: `between sales, ${name}, processor time of a node`, unit: 'ms/s' }, (msPerSecond) => msPerSecond),
    );
    for (const cluster of [ours, ...baselines]) await cluster.kill();
  }
  await etcd.kill();
  return rows;
}

/** Returns the processor time that a node takes after a sale, in ms per second. The sale keeps the site from going idle. */
async function measureBetweenSales(cluster: Cluster, { seconds }: Options): Promise<number> {
  await sell(cluster, await cluster.waitForLeader(), 1, { sales: 1 });
  await sleep(AFTER_SALE_MS);
  const meters = cluster.nodes.map((node) => cluster.program(node).measureShortTime());
  await sleep(1_000 * seconds);
  return sum(meters.map((read) => read())) / meters.length / seconds;
}

async function startWithWindows(site: Site): Promise<Cluster> {
  await staffSite(site, await Promise.all(site.nodes.map((kiosk) => Page.open(site, kiosk))));
  return site;
}

async function startWithoutWindows(site: Site): Promise<Cluster> {
  const programs = new Map<number, Program>();
  const start = async (kiosk: number) => {
    const args = [path.join(site.checkout, 'out/main/cli.js'), 'kiosk', ...site.files.kioskArgs(kiosk), '--headless'];
    const program = new Program([process.execPath, ...args], { stdio: ['ignore', 'pipe', 'ignore'] });
    programs.set(kiosk, program);
    // Its first line says that it is ready.
    await once(program.child.stdout!, 'data');
  };
  await Promise.all(site.nodes.map(start));
  await staffSite(site);
  return {
    nodes: site.nodes,
    start,
    program: (kiosk) => programs.get(kiosk)!,
    waitForLeader: () => site.waitForLeader(),
    openClient: (kiosk) => site.openClient(kiosk),
    kill: async () => {
      for (const program of programs.values()) await program.kill();
    },
  };
}
