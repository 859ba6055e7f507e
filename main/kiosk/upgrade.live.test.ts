import { mkdir, readdir, rename } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Site } from '../../e2e/harness/site';
import type { Request } from '../../shared/api/requests';
import type { Response, ShowResponse } from '../../shared/api/responses';
import type { BuyResponse } from '../../shared/commands/buy';
import { COMMANDS_VERSION, PERMISSIONS } from '../../shared/constants';
import { skipBecause } from '../../shared/testing/skip';
import { unwrap } from '../cli/command';
import { audit } from '../operator/audit';
import { openSource } from '../operator/source';
import { NO_TRUST_ANCHOR } from '../operator/trustAnchor';
import { APP_VERSION } from '../version';
import { bundleCli } from './testing/bundle';
import { runOfficeDay } from './testing/officeDay';
import { buildCommit, findReleaseCommit, RELEASES } from './testing/releases';

/** Updates a selling site from the last release, built from its commit, to the current sources as the next release. */

const KIOSKS = [1, 2, 3];
const NEXT_VERSIONS = { app: '99.0.0', commands: COMMANDS_VERSION + 1 };
/** The longest acceptable gap between sales while a kiosk restarts. It is generous because elections are slow on a busy machine. */
const GAP_MAX_MS = 10_000;
/**
 * How many sales are timed before the upgrade, as a baseline. During the upgrade, a gap between sales is also acceptable if it is at most
 * `GAP_MAX_FACTOR` times the longest gap in the baseline.
 */
const BASELINE_SALES = 10;
const GAP_MAX_FACTOR = 10;
/** The pause between sales, which keeps them from starving the rest of the test. */
const PAUSE_MS = 20;
const UPDATE_MESSAGE = /update this kiosk/;

let site: Site;

/** Builds the next release: the current sources with a newer version of commands, in which a payment may have a note. */
async function buildNextRelease(folder: string): Promise<string> {
  await bundleCli(folder, [
    ['main/version.ts', `'${APP_VERSION}'`, `'${NEXT_VERSIONS.app}'`],
    ['shared/constants.ts', `COMMANDS_VERSION = ${COMMANDS_VERSION};`, `COMMANDS_VERSION = ${NEXT_VERSIONS.commands};`],
    ['main/kiosk/timing.ts', 'SNAPSHOT_INTERVAL_SLOTS = 4_096', 'SNAPSHOT_INTERVAL_SLOTS = 100'],
    ['main/kiosk/timing.ts', 'KEPT_SLOTS = 512', 'KEPT_SLOTS = 64'],
    ['shared/commands/payment.ts', "{ op: z.literal('payment'),", "{ op: z.literal('payment'), note: z.string().optional(),"],
    [
      'shared/commands/payment.ts',
      "  op: 'payment',",
      `  op: 'payment', getMinVersion: ({ note }) => note === undefined ? 1 : ${NEXT_VERSIONS.commands},`,
    ],
  ]);
  return folder;
}

/** A clerk who sells tickets at any running kiosk, and repeats unanswered requests with the same id. */
class Clerk {
  private isStopped = false;
  private readonly loop: Promise<void>;
  private kioskIndex = 0;
  sold = 0;
  longestGapMs = 0;
  readonly refusals: string[] = [];

  constructor(private readonly kiosks: readonly number[]) {
    this.loop = this.work();
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.loop;
  }

  private async work(): Promise<void> {
    let lastSaleAt = performance.now();
    for (let number = 1; !this.isStopped; number += 1) {
      const id = `sale-${number}`;
      for (;;) {
        const kiosk = this.kiosks[this.kioskIndex % this.kiosks.length]!;
        const response: Response | null = await site
          .ask(kiosk, { op: 'buy', items: [{ n: 1, event: 'match' }], id, timeoutMs: 2_000 })
          .catch(() => null);
        if (response?.ok) break;
        if (response !== null && !response.ok && !['no_majority', 'timeout', 'unreachable', 'faulty'].includes(response.reason))
          this.refusals.push(`${response.reason}: ${response.message}`);
        this.kioskIndex += 1;
        if (this.isStopped) return;
      }
      this.sold += 1;
      this.longestGapMs = Math.max(this.longestGapMs, performance.now() - lastSaleAt);
      lastSaleAt = performance.now();
      await sleep(PAUSE_MS);
    }
  }
}

async function start(programs: string, kiosks: readonly number[] = KIOSKS): Promise<void> {
  site.programs = programs;
  await site.startAll(kiosks);
}

function soldCount({ state }: ShowResponse): number {
  return state.events.find(({ id }) => id === 'match')!.sold;
}

/** Returns the command-set versions that `version` entries in a kiosk's log have enabled. */
async function enabledVersions(kiosk: number) {
  return (await site.askUntilOk<ShowResponse>(kiosk, { op: 'show' })).log
    .filter(({ kind }) => kind === 'version')
    .map(({ version }) => version);
}

describe('the last release', () => {
  beforeEach(() => {
    site = new Site();
  });
  afterEach(() => site.remove());

  it('sells together with the next one, kiosk by kiosk, until all have that', { timeout: 400_000 }, async (context) => {
    const commit = await findReleaseCommit(RELEASES.at(-1)!);
    if (commit === null) return skipBecause(context, 'this checkout lacks the commit of the last release');
    const [oldProgram, nextProgram] = await Promise.all([
      buildCommit(commit, path.join(site.folder, 'old')),
      buildNextRelease(path.join(site.folder, 'next')),
    ]);
    site.programs = oldProgram;
    await site.createFiles({ events: ['match=100000:1200'] });
    await start(oldProgram);
    const owner = { target: 'owner', name: 'Owner', permissions: [...PERMISSIONS], pin: '7294' };
    await site.askUntilOk(1, { op: 'clerk', action: { kind: 'add', ...owner, first: true }, id: 'owner' });
    const soldBefore = soldCount(await site.waitForConvergence(KIOSKS));
    const paymentWithNote = { op: 'payment', sale: '1.1', payment: { kind: 'card' }, note: 'by phone' } as Request;
    const clerk = new Clerk(KIOSKS);
    await expect.poll(() => clerk.sold).toBeGreaterThan(BASELINE_SALES);
    const baselineGapMs = clerk.longestGapMs;

    // It waits for a backup, which on a busy machine can outlast the client's usual timeout.
    const finish = () => site.ask(1, { op: 'update', action: { kind: 'finish' }, timeoutMs: 300_000 });
    const makeLeader = async (kiosk: number) => {
      await site.askUntilOk(kiosk, { op: 'change', change: 'leader', kiosk, id: `lead-${kiosk}` });
      return expect.poll(async () => (await site.status(1)).leader).toBe(kiosk);
    };
    for (const kiosk of KIOSKS) {
      const soldBeforeStop = clerk.sold;
      expect(await site.kill(kiosk, 'SIGTERM')).toBe(0);
      // The others continue without it.
      await expect.poll(() => clerk.sold).toBeGreaterThan(soldBeforeStop + 3);
      expect(await enabledVersions(KIOSKS.find((other) => other !== kiosk)!)).not.toContain(NEXT_VERSIONS.commands);
      if (kiosk === 3) {
        // An old kiosk that is far behind learns the state from a snapshot of the next program.
        await start(oldProgram, [5]);
        await expect.poll(() => site.stderr(5)).toContain('continues from the state of slot');
      }
      await start(nextProgram, [kiosk]);
      await expect.poll(() => site.status(kiosk)).toMatchObject({ version: NEXT_VERSIONS.app, majority: true });
      const { committed } = await site.status(KIOSKS.find((other) => other !== kiosk)!);
      await expect.poll(async () => (await site.status(kiosk)).applied).toBeGreaterThanOrEqual(committed);
      if (kiosk !== 1) continue;
      // Now kiosk 1 has the next program, and the others have the old one.
      await makeLeader(1);
      await runOfficeDay(site, 2, 'next-leads');
      await makeLeader(3);
      await runOfficeDay(site, 1, 'old-leads');
      expect(await site.ask(1, paymentWithNote)).toMatchObject({ ok: false, message: expect.stringContaining('update the others first') });
      expect(await finish()).toMatchObject({ ok: false, said: { code: 'not_updated' } });
    }
    // A kiosk without a vote holds the update up only while it runs.
    await expect.poll(finish).toMatchObject({ ok: false, said: { code: 'not_updated', values: [5] } });
    await site.kill(5, 'SIGTERM');
    // The version rises only when the update is finished, and that needs a backup.
    await expect.poll(finish).toMatchObject({ ok: false, said: { code: 'update_needs_backup' } });
    const target = path.join(site.folder, 'stick');
    await mkdir(target);
    await site.askUntilOk(1, { op: 'backups', target });
    await expect.poll(() => site.ask(1, { op: 'backups' })).toMatchObject({ isRunning: false, error: null });
    await rename(target, `${target}-pulled`);
    expect(await finish()).toMatchObject({ ok: false, said: { code: 'backup_target_missing' } });
    expect(await enabledVersions(1)).not.toContain(NEXT_VERSIONS.commands);
    await rename(`${target}-pulled`, target);
    const finished = await finish();
    expect(finished.ok, JSON.stringify(finished)).toBe(true);
    await expect.poll(() => enabledVersions(1)).toContain(NEXT_VERSIONS.commands);
    const soldAfterUpgrade = clerk.sold;
    await expect.poll(() => clerk.sold).toBeGreaterThan(soldAfterUpgrade + 3);
    await clerk.stop();
    expect(clerk.refusals).toEqual([]);
    process.stdout.write(`upgrade: ${clerk.sold} sold, longest gap ${clerk.longestGapMs.toFixed(0)} ms\n`);
    expect(clerk.longestGapMs).toBeLessThan(Math.max(GAP_MAX_MS, GAP_MAX_FACTOR * baselineGapMs));
    const finalShow = await site.waitForConvergence(KIOSKS);
    expect(soldCount(finalShow)).toBeGreaterThanOrEqual(soldBefore + clerk.sold);
    expect(soldCount(finalShow)).toBeLessThanOrEqual(soldBefore + clerk.sold + 1);

    // Replaying each entry must give the result that the log records, whichever version was the leader at the time.
    const history = unwrap(await openSource(site.dataFolder(1)));
    expect(await audit([history], NO_TRUST_ANCHOR)).toMatchObject([{ finding: null, problems: [] }]);

    // The kiosk that still has the old program asks to be updated, and does not disturb the others.
    await start(oldProgram, [5]);
    await expect.poll(() => site.status(5)).toMatchObject({ role: 'faulty', problem: expect.stringMatching(UPDATE_MESSAGE) });
    const { sale } = await site.askUntilOk<BuyResponse>(3, { op: 'buy', items: [{ n: 1, event: 'match' }], id: 'last' });
    await site.askUntilOk(3, { ...paymentWithNote, sale, id: 'noted' } as Request);
    await site.kill(3, 'SIGTERM');
    // The old program refuses to start on a journal that it can't read. If a slow disk kept the note out of the journal, it fails later.
    await start(oldProgram, [3]).then(
      () => expect.poll(async () => (await site.status(3)).problem).toMatch(UPDATE_MESSAGE),
      ({ message }: Error) => expect(message).toMatch(UPDATE_MESSAGE),
    );
    expect(await readdir(site.dataFolder(3))).not.toContain('aside');
  });
});
