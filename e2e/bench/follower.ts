import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { SlowNetwork } from '../harness/slowNetwork';
import { measureClients, startClusters } from './compare';
import { MANY_CLIENTS, sell } from './load';
import type { Options } from './options';
import type { Row } from './report';

/** The aims among three voters, relative to etcd. Half of its time is the limit. The rate depends on the cores, and has no aim. */
const AIMS = [
  { roundTripMs: 30, timeMax: 0.58 },
  { roundTripMs: 10, timeMax: 0.7 },
];
/** A clerk's sale finds the links idle, and no earlier Commit on its way. */
const PAUSE_MS = 100;

/** Measures sales at a follower, where most clerks stand, next to etcd. */
export async function measureFollower(folder: string, options: Options): Promise<Row[]> {
  return [...(await measureAmong(3, folder, options)), ...(await measureAmong(5, folder, options))];
}

async function measureAmong(voterCount: number, parent: string, options: Options): Promise<Row[]> {
  const folder = path.join(parent, `${voterCount}`);
  mkdirSync(folder);
  const network = await SlowNetwork.open(Array.from({ length: voterCount }, (_, index) => index + 1));
  if (typeof network === 'string') throw new Error(network);
  const clusters = await startClusters(folder, options.baseline, network, voterCount);
  // With the delay, one client makes too few sales for V8 to compile a kiosk's code.
  for (const cluster of clusters) await sell(cluster, await cluster.waitForLeader(), MANY_CLIENTS, { ms: 3_000 * options.seconds });
  const rows: Row[] = [];
  for (const { roundTripMs, timeMax } of AIMS) {
    network.setRoundTrip(roundTripMs);
    const [what, hasAims] = [`${voterCount} voters, ${roundTripMs} ms, follower`, voterCount === 3];
    const one = await measureClients(clusters, options, 1, 'follower', roundTripMs, { pauseMs: PAUSE_MS });
    const many = await measureClients(clusters, options, MANY_CLIENTS, 'follower', roundTripMs);
    rows.push(
      ...one({ what: `${what}, one sale, p50`, unit: 'ms', ...(hasAims && { atMost: timeMax }) }, (pass) => pass.p50),
      ...many({ what: `${what}, ${MANY_CLIENTS} clients`, unit: 'sales/s' }, (pass) => pass.perSecond),
    );
  }
  for (const cluster of clusters) await cluster.kill();
  await network.close();
  return rows;
}
