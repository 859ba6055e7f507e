import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Hello } from '../../main/core/formats/messages';
import { readKeys } from '../../main/io/site/keyFiles';
import { joinSite } from '../../main/maintenance/pairing/joiner';
import { Stranger } from '../../main/maintenance/pairing/testing/stranger';
import { Random } from '../../main/simulator/random';
import type { Response } from '../../shared/api/responses';
import type { InviteResponse } from '../../shared/commands/site/invite';
import { OLDEST_RELEASE, PROTOCOL_VERSION } from '../../shared/constants';
import { Site } from '../harness/site';
import { ATTACKS, type Target } from './attacks';
import { KioskLink } from './link';
import { randomMalformed } from './messages';

/** The attacker uses the keys of kiosk 1, which is not running. The other kiosks are the site's members. */
const ROGUE_KIOSK = 1;
const MEMBERS = [2, 3, 4] as const;
/** At most one in this many attacks opens a new connection, because TLS handshakes slow down the fuzzer too. */
const ATTACKS_PER_HANDSHAKE = 100;
const BATCH_SIZE = 500;
const BASELINE_MS = 3_000;
/**
 * The time limit for a sale or a response. On a slow machine, the limit is raised to `STALL_FACTOR` times the duration of the slowest sale
 * before the attacks.
 */
const STALL_MS = 5_000;
const STALL_FACTOR = 3;
const GROWTH_BYTES_MAX = 200 * 1024 * 1024;
const KIB = 1024;

export interface Latencies {
  readonly sales: number;
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly worstMs: number;
}

export interface FuzzResult {
  readonly seed: number;
  readonly sent: number;
  readonly handshakes: number;
  readonly seconds: number;
  readonly attacks: Readonly<Record<string, number>>;
  readonly baseline: Latencies;
  readonly underAttack: Latencies;
  readonly worstResponseMs: number;
  readonly memoryBefore: number;
  readonly memoryAfter: number;
  readonly failures: readonly string[];
}

/** Starts a site of three kiosks that sell. The caller must remove it. `programs` is the folder of the build. */
export async function openSite(programs?: string): Promise<Site> {
  const site = await new Site(undefined, programs).createFiles({ events: ['match=1000000:0'], kiosks: MEMBERS.length + 1 });
  try {
    await site.editSite((file) => ({ ...file, members: [...MEMBERS] }));
    await site.startAll(MEMBERS);
    for (const kiosk of MEMBERS) await site.askUntilOk(kiosk, { op: 'buy', items: [{ n: 1 }], id: `open-${kiosk}` });
    return site;
  } catch (error) {
    await site.remove();
    throw error;
  }
}

/** Sends malformed frames and messages to the leader while all three kiosks sell. The seed decides what is sent, but not the timing. */
export async function fuzz(site: Site, count: number, seed: number, onProgress: (sent: number) => void = () => {}): Promise<FuzzResult> {
  const random = new Random(seed);
  const status = await site.status(MEMBERS[0]);
  const victim = status.leader ?? MEMBERS[0];
  const target = await makeTarget(site, victim);
  const { pid } = await site.status(victim);
  const memoryBefore = await readMemory(pid);
  const failures: string[] = [];

  const baseline = await measureSales(site, failures, () => sleep(BASELINE_MS));
  const startedAt = performance.now();
  const sender = new Sender(target, random, site, victim);
  const underAttack = await measureSales(site, failures, async () => {
    while (sender.sent < count) {
      await sender.sendBatch(Math.min(BATCH_SIZE, count - sender.sent));
      onProgress(sender.sent);
    }
    sender.close();
  });
  const seconds = (performance.now() - startedAt) / 1_000;

  const statusAfter = await site.status(victim);
  if (statusAfter.pid !== pid || statusAfter.problem !== null)
    failures.push(`kiosk ${victim} is not well: process ${pid}, then ${statusAfter.pid}, ${statusAfter.problem}`);
  // Check only that no member is missing, because the attacker's last link may still be listed as well.
  const lostPeers = MEMBERS.filter((kiosk) => kiosk !== victim && !statusAfter.connected.includes(kiosk));
  if (lostPeers.length > 0) failures.push(`kiosk ${victim} has lost its links with ${lostPeers.join(' ')}`);
  const memoryAfter = await readMemory(pid);
  if (memoryAfter - memoryBefore > GROWTH_BYTES_MAX) failures.push(`its memory grew from ${memoryBefore} to ${memoryAfter} bytes`);
  // Check that a machine with a valid invitation code can still join. It must get the first free kiosk id: a higher one would mean that an
  // attacker has been enrolled.
  const joined = await joinSite({ code: await invite(site, victim), address: `127.0.0.1:${target.port}`, name: null, expectedSite: null });
  if (!joined.ok) failures.push(`a machine with the code could not join: ${joined.message}`);
  else if (joined.value.kiosk !== Math.max(...MEMBERS) + 1) failures.push('an attacker was enrolled');
  if (underAttack.sales === 0) failures.push('nothing was sold meanwhile');
  const { sent, handshakes, attacks, worstResponseMs } = sender;
  return { seed, sent, handshakes, seconds, attacks, baseline, underAttack, worstResponseMs, memoryBefore, memoryAfter, failures };
}

/** Returns the waits that were too long. They mean something only on a machine that runs nothing else. */
export function findStalls({ baseline, underAttack, worstResponseMs }: FuzzResult): readonly string[] {
  const limitMs = Math.max(STALL_MS, STALL_FACTOR * baseline.worstMs);
  const waits = Object.entries({ 'a sale': underAttack.worstMs, 'a response': worstResponseMs });
  return waits.flatMap(([what, ms]) => (ms > limitMs ? `${what} took ${ms.toFixed(0)} ms` : []));
}

async function makeTarget(site: Site, kiosk: number): Promise<Target> {
  const file = await site.readSite();
  const keys = readKeys(site.siteFolder, ROGUE_KIOSK);
  if (!keys.ok) throw new Error(keys.message);
  const hello: Hello = {
    site: file.site,
    uid: file.uid,
    protocol: PROTOCOL_VERSION,
    kiosk: ROGUE_KIOSK,
    incarnation: 'feedfeedfeedfeed',
    host: '127.0.0.1',
    port: 1,
    name: 'Rogue',
    priority: 0,
    version: OLDEST_RELEASE,
    log: null,
    remembers: [],
    applied: 0,
    epochs: [],
  };
  return {
    port: file.kiosks.find(({ id }) => id === kiosk)!.port,
    keys: keys.value,
    hello,
    stranger: await Stranger.create(),
    code: await invite(site, kiosk),
  };
}

async function invite(site: Site, kiosk: number): Promise<string> {
  const response = await site.askUntilOk<InviteResponse>(kiosk, { op: 'invite' });
  return 'code' in response ? response.code : '';
}

/** Sends the attacks. Malformed messages, which a kiosk just ignores, share one link. Every other attack opens its own connection. */
class Sender {
  sent = 0;
  handshakes = 0;
  worstResponseMs = 0;
  readonly attacks: Record<string, number> = {};
  private link: KioskLink | null = null;

  constructor(
    private readonly target: Target,
    private readonly random: Random,
    private readonly site: Site,
    private readonly victim: number,
  ) {}

  async sendBatch(count: number): Promise<void> {
    const targetCount = this.sent + count;
    // Attack the pairing listener both while an invitation is open and, less often, while none is.
    if (this.random.chance(0.05)) await this.site.ask(this.victim, { op: 'invite', cancel: true });
    else if (this.random.chance(0.2)) this.target.code = await invite(this.site, this.victim);
    while (this.sent < targetCount) {
      if ((this.handshakes + 2) * ATTACKS_PER_HANDSHAKE <= this.sent && this.random.chance(0.02)) {
        const [name, attack] = this.random.pick(Object.entries(ATTACKS));
        // Not awaited, so that attacks overlap.
        void attack(this.random, this.target).catch(() => undefined);
        this.handshakes += 1;
        this.recordAttack(name);
        continue;
      }
      const link = await this.ensureLink();
      // One time in ten, the socket.io event name is malformed too, not just the message.
      link.sendText(
        `42${JSON.stringify(this.random.chance(0.9) ? ['m', randomMalformed(this.random)] : [randomMalformed(this.random), randomMalformed(this.random)])}`,
      );
      this.recordAttack('a malformed message');
      await link.waitForDrain();
    }
    // Time a status request. By the time the kiosk responds, it has read all or nearly all of the messages that were just sent.
    const requestedAt = performance.now();
    await this.site.status(this.victim);
    this.worstResponseMs = Math.max(this.worstResponseMs, performance.now() - requestedAt);
  }

  close(): void {
    this.link?.close();
  }

  private recordAttack(name: string): void {
    this.sent += 1;
    this.attacks[name] = (this.attacks[name] ?? 0) + 1;
  }

  private async ensureLink(): Promise<KioskLink> {
    while (this.link === null || !this.link.isOpen) {
      this.handshakes += 1;
      this.link = await KioskLink.open(this.target).catch(() => null);
      // Wait before retrying, because the kiosk limits the rate of TLS handshakes from one address.
      if (this.link === null) await sleep(200);
    }
    return this.link;
  }
}

/** Sells one ticket after another at every member while `work` runs. Each refusal is added to `failures`. */
async function measureSales(site: Site, failures: string[], work: () => Promise<void>): Promise<Latencies> {
  const durationsMs: number[] = [];
  let isOver = false;
  const sellers = MEMBERS.map(async (kiosk) => {
    const connection = await site.connect(kiosk);
    while (!isOver) {
      const startedAt = performance.now();
      const id = randomUUID();
      let response: Response;
      // Retry after a transient failure, as a clerk would. The measured time includes all attempts.
      do response = await connection.execute({ op: 'buy', items: [{ n: 1 }], id, timeoutMs: STALL_MS });
      while (isTransient(response) && !isOver);
      durationsMs.push(performance.now() - startedAt);
      if (response.ok || isOver) continue;
      failures.push(`a sale at kiosk ${kiosk} was refused: ${response.reason}: ${response.message}`);
      break;
    }
    connection.close();
  });
  await work();
  isOver = true;
  await Promise.all(sellers);
  return summarizeLatencies(durationsMs);
}

/**
 * Reports whether a failed request may succeed if it is repeated. Such failures are tolerated, because a busy machine's disk can stall for
 * a second even without attacks.
 */
function isTransient(response: Response): boolean {
  return !response.ok && (response.reason === 'no_majority' || response.reason === 'timeout' || response.said?.code === 'disk_silent');
}

function summarizeLatencies(durationsMs: readonly number[]): Latencies {
  const sorted = [...durationsMs].sort((a, b) => a - b);
  const percentile = (share: number) => sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? 0;
  return { sales: sorted.length, medianMs: percentile(0.5), p99Ms: percentile(0.99), worstMs: sorted.at(-1) ?? 0 };
}

async function readMemory(pid: number): Promise<number> {
  if (process.platform !== 'linux') return 0;
  return Number(/VmRSS:\s+(\d+) kB/.exec(await readFile(`/proc/${pid}/status`, 'utf8'))![1]) * KIB;
}
