import { randomUUID } from 'node:crypto';
import { mkdir, readdir, rename } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, describe, expect, it, type TestContext } from 'vitest';
import { bundleCli } from '../../main/app/kiosk/testing/bundle';
import { runOfficeDay } from '../../main/app/kiosk/testing/officeDay';
import { buildCommit, findReleaseCommit, RELEASES } from '../../main/app/kiosk/testing/releases';
import { APP_VERSION } from '../../main/lib/version';
import type { Request } from '../../shared/api/requests';
import type { Response, ShowResponse } from '../../shared/api/responses';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import type { TraceResponse } from '../../shared/commands/site/trace';
import { COMMANDS_VERSION, OLDEST_RELEASE, PERMISSIONS } from '../../shared/constants';
import { findNeededRelease, LINKED_COMMANDS_VERSION } from '../../shared/domain/site/versions';
import { skipBecause } from '../../shared/testing/skip';
import { removeAfterTest } from '../harness/liveSite';
import { FORK_PATTERN } from '../harness/lyingDisk';
import { Site } from '../harness/site';

/** Updates a selling site from the last release, built from its commit, to the current sources as the next release. */

const KIOSKS = [1, 2, 3];
/** The last release before this version. A release would learn nothing from selling beside itself. */
const LAST_RELEASE = RELEASES.findLast((version) => version !== APP_VERSION)!;
/** The command version is that of the current sources, unless they have not raised it yet. */
const NEXT_VERSIONS = { app: '99.0.0', commands: LINKED_COMMANDS_VERSION + 1 };
/** The pause between sales, which keeps them from starving the rest of the test. */
const PAUSE_MS = 150;
/** The next release takes a snapshot after so many slots, so that the test needs few sales for one. */
const SNAPSHOT_SLOTS = 100;
/** A backup has a low priority, so on a busy machine it can outlast the usual timeouts. */
const BACKUP_TIMEOUT_MS = 300_000;
const UPDATE_MESSAGE = /update this kiosk/;

let site: Site;

beforeEach(() => {
  site = new Site();
  removeAfterTest(site);
});

/** Returns the folder with the program of the last release. */
async function buildLastRelease(folder: string, context: TestContext): Promise<string> {
  const commit = await findReleaseCommit(LAST_RELEASE);
  return commit === null ? skipBecause(context, `this checkout lacks the commit of release ${LAST_RELEASE}`) : buildCommit(commit, folder);
}

/** Builds the next release: the current sources with the command version after the last release's, in which a payment may have a note. */
async function buildNextRelease(folder: string): Promise<string> {
  await bundleCli(folder, [
    ['main/lib/version.ts', `'${APP_VERSION}'`, `'${NEXT_VERSIONS.app}'`],
    ['shared/constants.ts', `COMMANDS_VERSION = ${COMMANDS_VERSION};`, `COMMANDS_VERSION = ${NEXT_VERSIONS.commands};`],
    ['main/app/kiosk/timing.ts', 'SNAPSHOT_INTERVAL_SLOTS = 4_096', `SNAPSHOT_INTERVAL_SLOTS = ${SNAPSHOT_SLOTS}`],
    ['main/app/kiosk/timing.ts', 'KEPT_SLOTS = 512', 'KEPT_SLOTS = 64'],
    ['shared/commands/money/payment.format.ts', "{ op: z.literal('payment'),", "{ op: z.literal('payment'), note: z.string().optional(),"],
    [
      'shared/commands/money/payment.format.ts',
      'getPaymentVersion(command.payment)',
      `command.note === undefined ? $& : ${NEXT_VERSIONS.commands}`,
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
  readonly refusals: string[] = [];

  constructor(private readonly kiosks: readonly number[]) {
    this.loop = this.work();
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.loop;
  }

  private async work(): Promise<void> {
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
      await sleep(PAUSE_MS);
    }
  }
}

async function start(programs: string, kiosks: readonly number[] = KIOSKS): Promise<void> {
  site.programs = programs;
  await site.startAll(kiosks);
}

/** Checks the version of kiosk 1. If the wrong commit were built, the tests would pass by running new code against new. */
async function expectToRun(version: string): Promise<void> {
  expect((await site.status(1)).version).toBe(version);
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

/** Sells a ticket for an event that the clerk leaves alone. Returns what the kiosk's trace says about that slot. */
async function traceSale(kiosk: number) {
  const { slot } = await site.askUntilOk<BuyResponse>(kiosk, { op: 'buy', items: [{ n: 1, event: 'traced' }], id: randomUUID() });
  const { events } = await site.askUntilOk<TraceResponse>(kiosk, { op: 'trace' });
  const about = events.filter((event) => 'slots' in event && event.slots !== undefined && event.slots[0] <= slot && slot <= event.slots[1]);
  const received = about.flatMap((event) => (event.kind === 'message' && event.to === kiosk ? event : []));
  return {
    voters: received.flatMap(({ type, from }) => (type === 'accepted' ? from : [])),
    isCounted: about.some((event) => event.kind === 'chosen' && event.isCounted),
  };
}

describe('the last release', () => {
  it('is the oldest that may run beside this one', () => {
    expect(OLDEST_RELEASE).toBe(LAST_RELEASE);
  });

  it('sells together with the next one, kiosk by kiosk, until all have that', { timeout: 400_000 }, async (context) => {
    const [oldProgram, nextProgram] = await Promise.all([
      buildLastRelease(path.join(site.folder, 'last'), context),
      buildNextRelease(path.join(site.folder, 'next')),
    ]);
    site.programs = oldProgram;
    await site.createFiles({ events: ['match=100000:1200', 'traced=100000:1200'] });
    await start(oldProgram);
    await expectToRun(LAST_RELEASE);
    const owner = { target: 'owner', name: 'Owner', permissions: [...PERMISSIONS], pin: '7294' };
    await site.askUntilOk(1, { op: 'clerk', action: { kind: 'add', ...owner, first: true }, id: 'owner' });
    const soldBefore = soldCount(await site.waitForConvergence(KIOSKS));
    const paymentWithNote = { op: 'payment', sale: '1.1', payment: { kind: 'card' }, note: 'by phone' } as Request;
    const clerk = new Clerk(KIOSKS);
    // After a failure, the clerk would sell at the sites of the next tests.
    context.onTestFinished(() => clerk.stop());
    await expect.poll(() => clerk.sold).toBeGreaterThan(0);

    const finish = () => site.ask(1, { op: 'update', action: { kind: 'finish' }, timeoutMs: BACKUP_TIMEOUT_MS });
    // On a busy machine, an election may undo a hand-over at once.
    const makeLeader = (kiosk: number) =>
      expect
        .poll(async () => {
          await site.askUntilOk(kiosk, { op: 'change', change: 'leader', kiosk, id: randomUUID() });
          return (await site.status(1)).leader;
        })
        .toBe(kiosk);
    // On a busy machine, the Commit is sometimes first, or an election has made the follower the leader.
    const expectToCountVote = (follower: number, leader: number) =>
      expect.poll(() => makeLeader(leader).then(() => traceSale(follower))).toEqual({ voters: [leader], isCounted: true });
    for (const kiosk of KIOSKS) {
      const soldBeforeStop = clerk.sold;
      expect(await site.kill(kiosk, 'SIGTERM')).toBe(0);
      // The others continue without it.
      await expect.poll(() => clerk.sold).toBeGreaterThan(soldBeforeStop + 3);
      expect(await enabledVersions(KIOSKS.find((other) => other !== kiosk)!)).not.toContain(NEXT_VERSIONS.commands);
      if (kiosk === 3) {
        // An old kiosk that is far behind learns the state from a snapshot of the next program.
        while ((await site.status(1)).applied < 2 * SNAPSHOT_SLOTS) await traceSale(1);
        await start(oldProgram, [5]);
        await expect.poll(() => site.stderr(5)).toContain('continues from the state of slot');
      }
      await start(nextProgram, [kiosk]);
      await expect.poll(() => site.status(kiosk)).toMatchObject({ version: NEXT_VERSIONS.app, majority: true });
      const { committed } = await site.status(KIOSKS.find((other) => other !== kiosk)!);
      await expect.poll(async () => (await site.status(kiosk)).applied).toBeGreaterThanOrEqual(committed);
      // A new follower learns by itself beside an old one.
      if (kiosk === 2) await expectToCountVote(2, 1);
      if (kiosk !== 1) continue;
      // Now kiosk 1 has the next program, and the others have the old one.
      await makeLeader(1);
      await runOfficeDay(site, 2, 'next-leads');
      // A follower counts the leader's vote and learns by itself, whichever of the two is the old one.
      await expectToCountVote(2, 1);
      await makeLeader(3);
      await runOfficeDay(site, 1, 'old-leads');
      await expectToCountVote(1, 3);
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
    await expect
      .poll(() => site.ask(1, { op: 'backups' }), { timeout: BACKUP_TIMEOUT_MS })
      .toMatchObject({ isRunning: false, error: null });
    await rename(target, `${target}-pulled`);
    expect(await finish()).toMatchObject({ ok: false, said: { code: 'backup_target_missing' } });
    expect(await enabledVersions(1)).not.toContain(NEXT_VERSIONS.commands);
    // Every kiosk knows the note by now, but the last release does not, and the site may still go back to that.
    expect(await site.ask(1, paymentWithNote)).toMatchObject({ ok: false, said: { code: 'not_yet' } });
    await rename(`${target}-pulled`, target);
    const finished = await finish();
    expect(finished.ok, JSON.stringify(finished)).toBe(true);
    await expect.poll(() => enabledVersions(1)).toEqual([NEXT_VERSIONS.commands]);
    expect(await finish()).toMatchObject({ ok: false, said: { code: 'nothing_to_finish' } });
    const soldAfterUpgrade = clerk.sold;
    await expect.poll(() => clerk.sold).toBeGreaterThan(soldAfterUpgrade + 3);
    await clerk.stop();
    expect(clerk.refusals).toEqual([]);
    for (const kiosk of KIOSKS) expect(site.stderr(kiosk)).not.toMatch(FORK_PATTERN);
    const finalShow = await site.waitForConvergence(KIOSKS);
    expect(soldCount(finalShow)).toBeGreaterThanOrEqual(soldBefore + clerk.sold);
    expect(soldCount(finalShow)).toBeLessThanOrEqual(soldBefore + clerk.sold + 1);

    // Replaying each entry must give the result that the log records, whichever version was the leader at the time.
    expect(await site.runProgram('audit', [site.dataFolder(1), '--site', site.siteFile])).toMatchObject({ status: 0 });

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
    await expect
      .poll(async () => (await site.status(1)).warnings)
      .toContainEqual(expect.stringContaining(`kiosk 5 needs version ${findNeededRelease(NEXT_VERSIONS.commands) ?? NEXT_VERSIONS.app}`));
  });
});
