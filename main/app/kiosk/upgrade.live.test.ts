import { mkdtempSync } from 'node:fs';
import { mkdir, readdir, rename, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeEach, describe, expect, it, type TestContext } from 'vitest';
import { removeAfterTest } from '../../../e2e/harness/liveSite';
import { FORK_PATTERN } from '../../../e2e/harness/lyingDisk';
import { BUILD_FOLDER } from '../../../e2e/harness/process';
import { Site } from '../../../e2e/harness/site';
import type { Request } from '../../../shared/api/requests';
import type { Response, ShowResponse } from '../../../shared/api/responses';
import { type Command, findLoggedDefinition } from '../../../shared/commands';
import type { BuyResponse } from '../../../shared/commands/buy';
import { COMMANDS_VERSION, MAX_EVENTS, PERMISSIONS } from '../../../shared/constants';
import { isPossibleSale } from '../../../shared/domain/reserves';
import { byDepth, sample } from '../../../shared/testing/depth';
import { skipBecause } from '../../../shared/testing/skip';
import { nightlyIt } from '../../../shared/testing/slow';
import { checkAtDoor } from '../../core/engine';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { commandsIn } from '../../core/formats/values';
import { ShopState } from '../../core/tickets';
import { event, offlineSale } from '../../core/tickets/fixtures';
import { LogGenerator } from '../../core/tickets/testing/generate';
import { readArchive } from '../../io/storage/archive';
import { APP_VERSION } from '../../lib/version';
import { audit } from '../../office/operator/audit';
import { writeBackupFile } from '../../office/operator/backupFile';
import { type HistorySource, openSource } from '../../office/operator/source';
import { NO_TRUST_ANCHOR } from '../../office/operator/trustAnchor';
import { Random } from '../../simulator/random';
import { unwrap } from '../cli/command';
import { FATAL_STATUS } from './failStop';
import { bundleCli } from './testing/bundle';
import { runOfficeDay } from './testing/officeDay';
import { buildCommit, findReleaseCommit, RELEASES } from './testing/releases';

/** Updates a selling site from the last release, built from its commit, to the current sources as the next release. */

const KIOSKS = [1, 2, 3];
/** The last release before this version. A release would learn nothing from selling beside itself. */
const LAST_RELEASE = RELEASES.findLast((version) => version !== APP_VERSION)!;
const NEXT_VERSIONS = { app: '99.0.0', commands: COMMANDS_VERSION + 1 };
/** The pause between sales, which keeps them from starving the rest of the test. */
const PAUSE_MS = 20;
/** A backup has a low priority, so on a busy machine it can outlast the usual timeouts. */
const BACKUP_TIMEOUT_MS = 300_000;
const UPDATE_MESSAGE = /update this kiosk/;

let site: Site;
/** The programs of the releases that have been built, by version. They are null in a checkout that lacks the commit. */
const builds = new Map<string, Promise<string | null>>();
const buildsFolder = mkdtempSync(path.join(os.tmpdir(), 'qk-releases-'));

beforeEach(() => {
  site = new Site();
  removeAfterTest(site);
});
afterAll(() => rm(buildsFolder, { recursive: true }));

/** Returns the folder with the program of a release, and with its `sources`. */
async function buildRelease(version: string, context: TestContext): Promise<string> {
  const build = async () => {
    const commit = await findReleaseCommit(version);
    return commit && buildCommit(commit, path.join(buildsFolder, version));
  };
  if (!builds.has(version)) builds.set(version, build());
  return (await builds.get(version)) ?? skipBecause(context, `this checkout lacks the commit of release ${version}`);
}

/** Builds the next release: the current sources with a newer version of commands, in which a payment may have a note. */
async function buildNextRelease(folder: string): Promise<string> {
  await bundleCli(folder, [
    ['main/lib/version.ts', `'${APP_VERSION}'`, `'${NEXT_VERSIONS.app}'`],
    ['shared/constants.ts', `COMMANDS_VERSION = ${COMMANDS_VERSION};`, `COMMANDS_VERSION = ${NEXT_VERSIONS.commands};`],
    ['main/app/kiosk/timing.ts', 'SNAPSHOT_INTERVAL_SLOTS = 4_096', 'SNAPSHOT_INTERVAL_SLOTS = 100'],
    ['main/app/kiosk/timing.ts', 'KEPT_SLOTS = 512', 'KEPT_SLOTS = 64'],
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

describe('the last release', () => {
  it('sells together with the next one, kiosk by kiosk, until all have that', { timeout: 400_000 }, async (context) => {
    const [oldProgram, nextProgram] = await Promise.all([
      buildRelease(LAST_RELEASE, context),
      buildNextRelease(path.join(site.folder, 'next')),
    ]);
    site.programs = oldProgram;
    await site.createFiles({ events: ['match=100000:1200'] });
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
    await expect.poll(() => enabledVersions(1)).toContain(NEXT_VERSIONS.commands);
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
    // These sources refuse the folder as a whole, but can replay its archive as far as the entry that turns on the next version.
    expect(await openSource(site.dataFolder(1))).toMatchObject({ ok: false, message: expect.stringContaining('newer version') });
    async function* readEntries(): HistorySource['entries'] {
      yield* readArchive(site.dataFolder(1));
      return { kind: 'broken', what: 'the archive has no entry of the next version' };
    }
    const history = { name: 'archive', uid: '', kiosk: 1, entries: readEntries(), header: null, snapshot: null, notes: [], gaps: [] };
    const [audited] = await audit([history], NO_TRUST_ANCHOR);
    expect(audited).toMatchObject({ finding: null, problems: [expect.stringContaining('newer version')] });
    expect(audited!.totals.slots).toBeGreaterThanOrEqual((finished as { readonly slot: number }).slot);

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
      .toContainEqual(expect.stringContaining(`kiosk 5 needs version ${NEXT_VERSIONS.app}`));
  });
});

const LONG_TIME = `2090-01-01T09:00:00.${'1'.repeat(70_000)}Z`;

/** Creates events with the longest ids, and returns the write-off of a reserve that kiosk 3 has of them. Kiosk 3 is then dead. */
async function loseLargeReserve(eventCount: number): Promise<Request> {
  const ids = Array.from({ length: eventCount }, (_, index) => String(index).padStart(64, 'e'));
  const create = (id: string) => site.askUntilOk(1, { op: 'event', action: { kind: 'create', event: { ...event(id, 100), keep: 1 } }, id });
  for (let first = 0; first < ids.length; first += 50) await Promise.all(ids.slice(first, first + 50).map(create));
  // A smaller one is about to be replaced, and its `settle` may still be committed after the kill.
  const findReserve = async () => (await site.status(1)).reserves?.find(({ kiosk, items }) => kiosk === 3 && items.length === eventCount);
  await expect.poll(findReserve).toBeDefined();
  await site.kill(3);
  const { id, items } = (await findReserve())!;
  return { op: 'write-off', reserve: id, soldUpTo: items.map((item) => ({ event: item.event, upTo: 0 })), id: 'fatal' };
}

/** Forges a backup with an offline sale of 10,000 tickets, and returns its import. */
async function handInLargeSale(): Promise<Request> {
  const sale = offlineSale(
    '900.1001',
    [...Array(10_000).keys()].map((index) => 50_000 + 2 * index),
  );
  const file = path.join(site.folder, 'forged.backup');
  const header = { site: 'test', uid: (await site.readSite()).uid, kiosk: 1, version: '0.4.0', at: 0, keys: [] };
  await writeBackupFile(file, header, readArchive(site.dataFolder(1)) as AsyncGenerator<AppliedEntry>, null, null, [sale]);
  return { op: 'import', file };
}

/** Requests whose entries stop every kiosk of 0.4.0. */
const FATAL_REQUESTS: readonly (readonly [name: string, prepare: () => Promise<Request>])[] = [
  ['a hold with a time of 70,000 digits', async () => ({ op: 'hold', action: { kind: 'make', n: 1, for: 'Smith', until: LONG_TIME } })],
  [
    'an event with such a time',
    async () => ({ op: 'event', action: { kind: 'create', event: { ...event('gala', 5), starts: LONG_TIME } } }),
  ],
  ['the write-off of a reserve of 400 events', () => loseLargeReserve(400)],
  ['the import of a sale of 10,000 tickets', handInLargeSale],
];

describe('release 0.4.0', () => {
  async function openOldSite(context: TestContext): Promise<void> {
    site.programs = await buildRelease('0.4.0', context);
    await site.createFiles({ kiosks: 3, events: ['match=100000:1200'] });
    await site.startAll(KIOSKS);
    await expectToRun('0.4.0');
    for (const kiosk of KIOSKS) await site.askUntilOk(kiosk, { op: 'buy', items: [{ n: 1, event: 'match' }], id: `sale-${kiosk}` });
  }

  async function expectToSellAgain(): Promise<void> {
    await site.killAll();
    await start(BUILD_FOLDER);
    for (const kiosk of KIOSKS) await site.askUntilOk(kiosk, { op: 'buy', items: [{ n: 1, event: 'match' }], id: `again-${kiosk}` });
    expect(soldCount(await site.waitForConvergence(KIOSKS))).toBe(2 * KIOSKS.length);
    expect(await audit([unwrap(await openSource(site.dataFolder(2)))], NO_TRUST_ANCHOR)).toMatchObject([{ finding: null, problems: [] }]);
  }

  it.for(sample(FATAL_REQUESTS, { all: 4 }))(
    'is stopped by %s, and the site sells again after the update',
    async ([, prepare], context) => {
      await openOldSite(context);
      const request = await prepare();
      const findDead = () => [1, 2].map((kiosk) => site.process(kiosk)).find(({ hasEnded }) => hasEnded);
      // A write-off is refused until the death of its kiosk is noticed.
      await expect.poll(() => site.ask(1, request).then(findDead, findDead)).toBeDefined();
      expect(await findDead()!.ended).toBe(FATAL_STATUS);
      await expectToSellAgain();
    },
  );

  nightlyIt('is spared that write-off by an updated kiosk, which makes it once the update is finished', async (context) => {
    await openOldSite(context);
    await site.kill(1, 'SIGTERM');
    await start(BUILD_FOLDER, [1]);
    const writeOff = await loseLargeReserve(MAX_EVENTS - 1);
    await expect.poll(() => site.ask(1, writeOff)).toMatchObject({ ok: false, said: { code: 'not_yet' } });
    await site.askUntilOk(2, { op: 'change', change: 'remove', kiosk: 3, id: 'remove' });
    await site.kill(2, 'SIGTERM');
    await start(BUILD_FOLDER, [2]);
    await mkdir(path.join(site.folder, 'stick'));
    await site.askUntilOk(1, { op: 'backups', target: path.join(site.folder, 'stick') });
    await expect
      .poll(() => site.ask(1, { op: 'update', action: { kind: 'finish' }, id: 'finish', timeoutMs: BACKUP_TIMEOUT_MS }))
      .toMatchObject({ ok: true });
    await expect.poll(() => site.ask(1, writeOff).then((response) => response.ok || response.message)).toBe(true);
    await site.waitForConvergence([1, 2]);
  });

  it('gives generated commands the same results, and fails at none that an updated kiosk makes before the update is finished', async (context) => {
    const sources = path.join(await buildRelease('0.4.0', context), 'sources');
    // This is the folder in 0.4.0, so it must not follow a move.
    const { Tickets: OldShopState }: { Tickets: typeof ShopState } = await import(path.join(sources, 'main/tickets/index.ts'));
    /** The generator also makes what the bounds of requests and imports keep out. An import's own id is random. */
    const isWithinBounds = (command: Command) =>
      !/[^"]{1000}/.test(JSON.stringify(command)) &&
      (command.op !== 'import' || (isPossibleSale(command.sale) && command.sale.requestId !== command.requestId));
    /** Such a command is never sent before the update is finished. If its id is known, it passes the door, but is answered at once. */
    const isNewer = (command: Command) => (findLoggedDefinition(command.op).getMinVersion?.(command as never) ?? 1) > 1;
    for (let seed = 1; seed <= byDepth({ quick: 1, all: 6, nightly: 20 }); seed += 1) {
      const [shop, old] = [new ShopState(), new OldShopState()];
      const generator = new LogGenerator(new Random(seed), shop);
      const recent: Command[] = [];
      for (let slot = 1; slot <= 80; slot += 1) {
        let value = generator.next();
        while (commandsIn(value).some(isNewer)) value = generator.next();
        const isMade = commandsIn(value).every((command) => isWithinBounds(command) && checkAtDoor(command, shop) === null);
        generator.learn(value, shop.apply(slot, value));
        try {
          old.apply(slot, value);
        } catch (cause) {
          if (isMade) throw new Error(`seed ${seed}: 0.4.0 fails in slot ${slot}`, { cause });
          break;
        }
        expect(shop.hash, `seed ${seed}: the hash of slot ${slot}`).toBe(old.hash);
        recent.push(...commandsIn(value));
        if (slot % 20 !== 0) continue;
        // The old program's rows, with its fingerprints, must answer a request that is repeated after the update.
        const updated = new ShopState(old.snapshot());
        for (const command of recent.splice(0))
          expect(updated.findKnownResult(command)?.ok, `seed ${seed}: ${command.requestId} again`).toBe(old.findKnownResult(command)?.ok);
      }
    }
  });
});
