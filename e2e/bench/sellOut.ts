import { randomBytes } from 'node:crypto';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { unwrap } from '../../main/app/cli/command';
import { readSaleSecret } from '../../main/app/kiosk/testing/codes';
import { readKeys } from '../../main/io/site/keyFiles';
import { signTicketCode } from '../../main/io/site/ticketCode';
import { isFinal, type Response, type ShowResponse } from '../../shared/api/responses';
import type { AttendanceResponse } from '../../shared/commands/gate/attendance';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { Connections } from '../harness/connections';
import { Hosts } from '../harness/hosts';
import { Site } from '../harness/site';
import { ROOT } from './app';
import { watchPauses } from './load';
import { readMemoryMb } from './processes';
import { median, quantile, type Row } from './report';
import { logProgress, waitFor } from './system';

const VOTERS = [1, 2, 3];
const GATES = [4, 5, 6, 7, 8, 9, 10, 11, 12];
const [CUT_OFF_GATE, RESTARTED_GATE] = GATES;
const GUEST_COUNT = 17_000;
const STUDENT_COUNT = 25_000;
const IMPORT_MS_MAX = 10_000;
const GAMES = Array.from({ length: 20 }, (_, index) => `game${index + 1}`);
const TONIGHT = GAMES[0]!;
const KINDS = ['ticket', 'presale code', 'card'] as const;
/** Afterwards, one in so many codes is tried again. */
const COPY_INTERVAL = 100;

const STUDENTS = Array.from({ length: STUDENT_COUNT }, (_, index) => String(900_000_000 + 37 * index));
const swipe = (number: string) => `%B6397${number}012^CARDHOLDER/UNIVERSITY^2806120?;6397${number}012=28061208303?`;

interface Guest {
  readonly kind: (typeof KINDS)[number];
  readonly code: string;
}

/** A sold-out game: three voters and nine gates without windows, each on a host of its own. One gate is cut off, and one is killed. */
export async function measureSellOut(folder: string): Promise<Row[]> {
  const kiosks = [...VOTERS, ...GATES];
  const site = await createSite(path.join(folder, 'site'), kiosks.length);
  const hosts = await Hosts.open(kiosks);
  if (typeof hosts === 'string') throw new Error(hosts);
  await site.placeOn(hosts);
  await site.startAll(kiosks);
  await waitFor('the site to open', async () => (await Promise.all(kiosks.map((kiosk) => site.status(kiosk)))).every(isSelling));

  logProgress('  selling the tickets, and importing the lists');
  const share = Math.ceil(GUEST_COUNT / KINDS.length);
  const presale = Array.from({ length: share }, () => randomBytes(16).toString('hex'));
  const codes = [await sellTickets(site, share), presale, STUDENTS.map(swipe)];
  await site.askUntilOk(1, {
    op: 'list',
    action: { kind: 'import', name: 'Presale', events: [TONIGHT], takesPlaces: true, codes: presale },
  });
  const importMs = await importStudents(site, kiosks, GAMES);
  await site.askUntilOk(1, {
    op: 'list',
    action: { kind: 'card', name: 'Students', number: STUDENTS[0]!, readings: [swipe(STUDENTS[0]!)] },
  });
  await site.waitForConvergence(kiosks);

  logProgress('  admitting the guests');
  const guests = Array.from({ length: GUEST_COUNT }, (_, index) => ({
    kind: KINDS[index % 3]!,
    code: codes[index % 3]![Math.floor(index / 3)]!,
  }));
  const startedAt = performance.now();
  const queueLength = Math.ceil(GUEST_COUNT / GATES.length);
  const queues = GATES.map((gate, index) => workQueue(site, hosts, gate, guests.slice(index * queueLength, (index + 1) * queueLength)));
  const scans = (await Promise.all(queues)).flat();
  const seconds = (performance.now() - startedAt) / 1_000;
  await waitFor('the cut-off gate to report', async () => (await site.status(CUT_OFF_GATE!)).reserve?.scans === 0, 200);
  await site.waitForConvergence(kiosks);
  const copies = guests.filter((_, index) => index % COPY_INTERVAL === 0);
  const copyResponses = await Promise.all(copies.map(({ code }) => site.ask(GATES.at(-1)!, { op: 'admit', code, gate: TONIGHT })));
  const { state } = await site.askUntilOk<ShowResponse>(1, { op: 'show', last: 1 });
  const { attendance } = await site.askUntilOk<AttendanceResponse>(1, { op: 'attendance', event: TONIGHT });
  await site.killAll();
  await hosts.close();

  const isOffline = ({ response }: (typeof scans)[number]) => 'offline' in response && response.offline === true;
  const timesOf = (kind: Guest['kind']) => scans.filter((scan) => scan.kind === kind && !isOffline(scan)).map(({ ms }) => ms);
  const count = (what: string, n: number, expected: number): Row => ({
    what,
    unit: 'guests',
    samples: [Math.abs(n - expected)],
    atMost: 0,
  });
  return [
    {
      what: `import of ${STUDENT_COUNT} codes, until all ${kiosks.length} kiosks have them`,
      unit: 'ms',
      samples: [importMs],
      atMost: IMPORT_MS_MAX,
    },
    ...KINDS.slice(1).map((kind) => ({
      what: `verdict for a ${kind}, p50`,
      unit: 'ms',
      samples: [median(timesOf(kind))],
      reference: { name: 'ticket', samples: [median(timesOf('ticket'))] },
      atMost: 1,
    })),
    { what: 'any verdict, p99', unit: 'ms', samples: [quantile(KINDS.flatMap(timesOf), 0.99)] },
    { what: 'guests per second', unit: '/s', samples: [GUEST_COUNT / seconds] },
    { what: 'admitted offline', unit: 'guests', samples: [scans.filter(isOffline).length], atLeast: 1 },
    count('refused', scans.filter(({ response }) => response.ok).length, GUEST_COUNT),
    ...KINDS.map((kind, index) =>
      count(`miscounted with a ${kind}`, attendance[0]!.kinds[index]!.admitted, scans.filter((scan) => scan.kind === kind).length),
    ),
    count('miscounted as inside', state.events[0]!.inside ?? 0, GUEST_COUNT),
    count(`admitted again, of ${copies.length} copies`, copyResponses.filter(({ ok }) => ok).length, 0),
    { what: 'alarms', unit: 'alarms', samples: [state.alarms?.length ?? 0], atMost: 0 },
  ];
}

/** Scans one guest after another. Like the window, it repeats a scan with the same id until it has a verdict. */
async function workQueue(site: Site, hosts: Hosts, gate: number, guests: readonly Guest[]) {
  const connections = new Connections(site);
  const scans: (Guest & { ms: number; response: Response })[] = [];
  const isAt = (share: number) => scans.length === Math.round(share * guests.length);
  for (const guest of guests) {
    if (gate === CUT_OFF_GATE && isAt(0.3)) await hosts.unplug(gate);
    if (gate === CUT_OFF_GATE && isAt(0.7)) await hosts.plugIn(gate);
    const request = { op: 'admit', code: guest.code, gate: TONIGHT, id: `scan-${gate}-${scans.length}` } as const;
    const startedAt = performance.now();
    const isKilled = gate === RESTARTED_GATE && isAt(0.5);
    if (isKilled) await Promise.all([connections.ask(gate, request), sleep(3).then(() => site.kill(gate).then(() => site.start(gate)))]);
    const response = await waitFor('a verdict', async () => {
      const attempt = await connections.ask(gate, request);
      return isFinal(attempt) && attempt;
    });
    scans.push({ ...guest, response, ms: performance.now() - startedAt });
  }
  connections.close();
  return scans;
}

/** Sells tickets for tonight, and returns their codes. */
async function sellTickets(site: Site, count: number): Promise<string[]> {
  const signer = { uid: (await site.readSite()).uid, kiosk: 1, key: unwrap(readKeys(site.siteFolder, 1)).signing };
  const codes: string[] = [];
  while (codes.length < count) {
    const [id, n] = [`sale-${codes.length}`, Math.min(MAX_TICKETS_PER_BUY, count - codes.length)];
    const { sale, tickets } = await site.askUntilOk<BuyResponse>(1, { op: 'buy', items: [{ event: TONIGHT, n }], id });
    const secret = await readSaleSecret(site, 1, id);
    codes.push(...tickets.map((number) => signTicketCode({ sale, event: TONIGHT, number, secret }, signer)));
  }
  return codes;
}

/**
 * Imports the students at a site of three, once for all games and once for one. With more kiosks on one machine, a pause would only show
 * how long a process waits for a core.
 */
export async function measureImport(folder: string): Promise<Row[]> {
  const measure = async (events: string[]) => {
    const site = await createSite(path.join(folder, String(events.length)), VOTERS.length);
    await site.startAll(VOTERS);
    await site.waitForConvergence(VOTERS);
    const { result: ms, pauseMs } = await watchPauses(site, VOTERS, () => importStudents(site, VOTERS, events));
    const memoryMb = readMemoryMb(site.process(2).pid);
    await site.killAll();
    return { ms, pauseMs, memoryMb };
  };
  const [season, game] = [await measure(GAMES), await measure([TONIGHT])];
  const reference = { name: 'one game', samples: [game.memoryMb] };
  return [
    {
      what: `import of ${STUDENT_COUNT} codes, until three kiosks have them`,
      unit: 'ms',
      samples: [season.ms, game.ms],
      atMost: IMPORT_MS_MAX,
    },
    { what: '  longest pause of any kiosk', unit: 'ms', samples: [Math.max(season.pauseMs, game.pauseMs)], atMost: 100 },
    { what: `memory of a kiosk with that list for ${GAMES.length} games`, unit: 'MB', samples: [season.memoryMb], reference, atMost: 1.1 },
  ];
}

async function createSite(folder: string, kiosks: number): Promise<Site> {
  const site = new Site(folder, path.join(ROOT, 'out/main'));
  process.prependListener('exit', () => void site.killAll());
  return site.createFiles({ name: 'bench', kiosks, events: GAMES.map((game) => `${game}=${GUEST_COUNT}:1200`) });
}

/** Returns how many ms it takes until each of the kiosks can check the codes. */
async function importStudents(site: Site, kiosks: readonly number[], events: string[]): Promise<number> {
  const startedAt = performance.now();
  await site.askUntilOk(1, { op: 'list', action: { kind: 'import', name: 'Students', events, codes: STUDENTS } });
  for (const kiosk of kiosks)
    await waitFor('the list to reach every kiosk', async () => {
      const response = await site.ask(kiosk, { op: 'lists' });
      return response.ok && response.op === 'lists' && response.lists.some(({ count, hasKey }) => count === STUDENT_COUNT && hasKey);
    });
  return performance.now() - startedAt;
}

function isSelling({ notSelling }: { readonly notSelling: string | null }): boolean {
  return notSelling === null;
}
