import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Request } from '../../shared/api/requests';
import { Connections } from '../harness/connections';
import type { createTlsFloods, PACKET_FLOODS, PLAIN_FLOODS } from '../harness/floods';
import { Hosts } from '../harness/hosts';
import { BUILD_FOLDER, TestProcess } from '../harness/process';
import { Site } from '../harness/site';
import type { Options } from './options';
import { compareSamples, measureInterleaved, quantile, type Row } from './report';
import { logProgress, waitFor } from './system';

export const FLOOD_PER_SECOND = 200;
/** The /16 network from which the stranger can send. */
export const MANY_ADDRESSES = '10.78';
export const SIGNED_ANNOUNCEMENTS = 'announcements by somebody with the site file';
const RATIO_MAX = 2;
/**
 * Sales begin at a steady rate, whether or not earlier ones have ended, so a stall counts for all sales that it delays. At a higher rate,
 * three kiosks and the stranger would mostly measure how they compete for two processors.
 */
const SALES_PER_SECOND = 40;
/** A flood that falls below this share of its rate proves nothing. */
const SENT_SHARE_MIN = 0.9;
const WARM_UP_SALES = 1_500;
const SALE = { op: 'buy', items: [{ n: 1 }] } satisfies Request;
const KIOSKS = [1, 2, 3];
/** The stranger's host, and the stolen kiosk whose keys he has. */
export const STRANGER = 4;
const METRICS_PORT = 9_100;
const MDNS = { host: '224.0.0.251', port: 5_353 };

type TlsFloods = Awaited<ReturnType<typeof createTlsFloods>>;

interface Flood {
  readonly name:
    | keyof (typeof PACKET_FLOODS & typeof PLAIN_FLOODS & TlsFloods['link'] & TlsFloods['barred'] & TlsFloods['pairing'])
    | typeof SIGNED_ANNOUNCEMENTS;
  /** Whether each connection comes from a new address. */
  readonly isFromMany?: true;
  /** Whether the kiosk shows a pairing code. */
  readonly isInviting?: true;
  /** docs/performance.md gives the reason. */
  readonly isUnbounded?: true;
}

export interface FloodOrder extends Flood {
  readonly id: number;
  readonly host: string;
  readonly port: number;
  readonly ms: number;
}

const FLOODS = {
  mdns: [
    { name: 'queries with 10,000 questions' },
    { name: 'ordinary queries' },
    { name: 'responses of 60 KB with compression loops' },
    { name: 'forged announcements' },
    { name: SIGNED_ANNOUNCEMENTS },
  ],
  link: [
    { name: 'handshakes with an unknown key' },
    { name: 'handshakes with an unknown key', isFromMany: true },
    { name: 'idle connections', isFromMany: true },
    { name: '1 MB of noise', isFromMany: true },
    { name: 'handshakes with an 8192-bit key exchange', isFromMany: true },
    { name: 'handshakes in records of one byte', isFromMany: true, isUnbounded: true },
    { name: 'handshakes with 90 KB of costly certificates', isFromMany: true },
    { name: 'handshakes with 7 KB of costly certificates', isFromMany: true },
    { name: 'hellos of 1 MB with a stolen key', isFromMany: true },
  ],
  pairing: [
    { name: 'wrong codes', isFromMany: true },
    { name: 'wrong codes', isFromMany: true, isInviting: true },
    { name: '1 MB instead of a code', isFromMany: true, isInviting: true },
  ],
  metrics: [
    { name: '1 MB of HTTP requests' },
    { name: '1 MB of HTTP requests', isFromMany: true },
    { name: '1 MB of noise', isFromMany: true },
  ],
} satisfies Record<string, readonly Flood[]>;

type Listener = keyof typeof FLOODS;

/** The parts of the bench, one for each listener. */
export const FLOOD_PARTS = Object.fromEntries(
  (Object.keys(FLOODS) as Listener[]).map((listener) => [
    listener,
    (folder: string, options: Options) => measure(listener, folder, options),
  ]),
);

/** Floods the leader of three kiosks, and sells there. Multicast reaches all three. */
async function measure(listener: Listener, folder: string, { passes, seconds }: Options): Promise<Row[]> {
  const hosts = await Hosts.open([...KIOSKS, STRANGER]);
  if (typeof hosts === 'string') throw new Error(hosts);
  await hosts.run(STRANGER, `ip route add local ${MANY_ADDRESSES}.0.0/16 dev lo`);
  for (const kiosk of KIOSKS) await hosts.run(kiosk, `ip route add ${MANY_ADDRESSES}.0.0/16 via ${hosts.address(STRANGER)}`);
  const site = await new Site(folder).createFiles({ name: 'bench', kiosks: STRANGER, events: ['cup=1000000:1200'] });
  await site.placeOn(hosts);
  const { uid, kiosks } = await site.readSite();
  // A real stranger has a processor of its own, so this one gets only the time that the kiosks leave.
  const program = ['chrt', '--idle', '0', process.execPath, path.join(BUILD_FOLDER, 'flooder.js')];
  const stranger = new TestProcess([...hosts.on(STRANGER), ...program, hosts.address(STRANGER), uid, site.siteFolder], { input: null });
  const end = () => Promise.all([site.killAll(), stranger.end()]);
  process.prependListener('exit', end);
  await site.startAll(KIOSKS, { args: ['--metrics', `0.0.0.0:${METRICS_PORT}`] });
  await waitForLine(stranger, /^ready/);
  await site.askUntilOk(KIOSKS[0]!, { op: 'stolen', kiosks: [STRANGER], id: 'theft' });
  await site.waitForConvergence(KIOSKS);
  const connections = new Connections(site);
  // V8 compiles the kiosks' code during the first sales.
  for (let count = 0; count < WARM_UP_SALES; count += 1) await connections.ask(KIOSKS[0]!, SALE);

  const rows: Row[] = [];
  const rates: number[] = [];
  for (const flood of FLOODS[listener] as readonly Flood[]) {
    const leader = await waitFor('a leader', async () => (await site.status(KIOSKS[0]!)).leader);
    if (flood.isInviting) await site.askUntilOk(leader, { op: 'invite' });
    const port = listener === 'metrics' ? METRICS_PORT : kiosks[leader - 1]!.port;
    const target = listener === 'mdns' ? MDNS : { host: hosts.address(leader), port };
    const results = await measureInterleaved([true, false], passes, async (isFlooded) => {
      if (!isFlooded) return sellSteadily(connections, leader, seconds);
      const id = rates.length;
      stranger.type(JSON.stringify({ id, ...flood, ...target, ms: 1_000 * seconds } satisfies FloodOrder));
      const latencies = await sellSteadily(connections, leader, seconds);
      const sent = Number((await waitForLine(stranger, new RegExp(`^sent ${id} `))).split(' ')[2]);
      rates.push(sent / seconds);
      return latencies;
    });
    const what = `${listener}: ${flood.name}${flood.isFromMany ? ', from many addresses' : ''}${flood.isInviting ? ', code open' : ''}`;
    logProgress(`  ${what}`);
    // All passes count as one, so that a stall at the start of a flood is not dropped as an outlier.
    const compare = compareSamples(
      'quiet',
      results.map((latencies) => [latencies.flat()]),
    );
    const bound = flood.isUnbounded ? {} : { atMost: RATIO_MAX };
    rows.push({ what: `${what}: p99`, unit: 'ms', ...compare((latencies) => quantile(latencies, 0.99)), ...bound });
  }
  rows.push({ what: `${listener}: the rate of the floods`, unit: '1/s', samples: rates, atLeast: SENT_SHARE_MIN * FLOOD_PER_SECOND });
  connections.close();
  await end();
  process.off('exit', end);
  await hosts.close();
  return rows;
}

async function waitForLine(stranger: TestProcess, pattern: RegExp): Promise<string> {
  const line = await stranger.waitForLine(pattern);
  if (line === null) throw new Error(`the stranger has ended: ${stranger.stderr}`);
  return line;
}

/** Returns the sales' latencies, in ms. A refused sale counts as endless. */
function sellSteadily(connections: Connections, kiosk: number, seconds: number): Promise<number[]> {
  const sellLater = async (_: unknown, index: number) => {
    await sleep((1_000 * index) / SALES_PER_SECOND);
    const start = performance.now();
    const { ok } = await connections.ask(kiosk, SALE);
    return ok ? performance.now() - start : Number.MAX_SAFE_INTEGER;
  };
  return Promise.all(Array.from({ length: SALES_PER_SECOND * seconds }, sellLater));
}
