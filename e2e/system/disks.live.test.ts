import { execFileSync } from 'node:child_process';
import { open, rename, rm } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it, type TestContext } from 'vitest';
import { readJournal } from '../../main/io/storage/journal';
import { readHandIn } from '../../main/maintenance/handIn';
import type { AuditResult } from '../../main/maintenance/operator/audit';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { moreAtNight } from '../../shared/testing/depth';
import { tempPath } from '../../shared/testing/folder';
import { skipBecause } from '../../shared/testing/skip';
import { nightlyIt } from '../../shared/testing/slow';
import { DiskSite } from '../harness/diskSite';
import type { DiskFailure } from '../harness/disks';
import { LiveSite, type Role, THREE_KIOSKS, valueOrSkip } from '../harness/liveSite';
import { Namespace } from '../harness/namespace';
import { whyNoStrace, withSlowFile } from '../harness/strace';

const HUNG_DISK_STATUS = { problem: expect.stringMatching(/the disk .* does not answer/) };
/** The pause between the sales that keep a disk busy while a test waits. */
const PAUSE_MS = 50;

/** Returns a site whose kiosks keep their data folders on disks into which `failure` can be injected. */
async function createMountedSite(failure: DiskFailure, context: TestContext, kiosks = 3): Promise<DiskSite> {
  const site = await DiskSite.make(kiosks, valueOrSkip(context, await Namespace.open()));
  for (let kiosk = 1; kiosk <= kiosks; kiosk += 1) valueOrSkip(context, await site.mount(kiosk, failure));
  return site;
}

async function startMountedSite(failure: DiskFailure, context: TestContext): Promise<DiskSite> {
  return (await createMountedSite(failure, context)).startSelling();
}

/** Makes the victim's disk fail, and sells at the given kiosks until the victim logs the failure. Returns that log line. */
async function sellIntoFailure(site: DiskSite, kiosks: readonly number[], victim: number, failure: DiskFailure): Promise<string> {
  // For EROFS, fail the disk before selling. If ext4 turns read-only during a sync, the kernel may report success though nothing was
  // written. A kiosk notices that only at its next start, when its peers remember votes that its disk lacks.
  if (failure === 'EROFS') await site.failDisk(victim, failure);
  const message = await site.whileSelling(kiosks, async () => {
    if (failure !== 'EROFS') await site.failDisk(victim, failure);
    return site.process(victim).waitForLine(/has stopped voting/);
  });
  expect(message).not.toBeNull();
  return message!;
}

/** Matches either error, because ext4 turns read-only at its first error: a sync in progress fails with EIO, and later calls with EROFS. */
const EXT4_ERROR =
  /\((EIO\); the disk reports an error: check or replace it|EROFS\); the disk has become read-only: check it), then restart this kiosk$/;
const FAILURE_MESSAGES: Readonly<Record<DiskFailure, RegExp>> = {
  ENOSPC: /\(ENOSPC\); the disk is full: free some space, then restart this kiosk$/,
  EIO: EXT4_ERROR,
  EROFS: EXT4_ERROR,
};
const READ_ONLY_MESSAGE = /\(EROFS\); the disk has become read-only: check it, then restart this kiosk$/;
const STARTUP_MESSAGES: Readonly<Record<DiskFailure, RegExp>> = {
  ENOSPC: FAILURE_MESSAGES.ENOSPC,
  EIO: READ_ONLY_MESSAGE,
  EROFS: READ_ONLY_MESSAGE,
};

type Case = readonly [DiskFailure, Role];

const CASES = moreAtNight<Case>(
  [['EIO', 'leader']],
  [
    ['ENOSPC', 'follower'],
    ['ENOSPC', 'leader'],
    ['EROFS', 'follower'],
  ],
);

it('a kiosk sells, and stop ends it, although a write to its log file and a read of its site file never return', async (context) => {
  if (process.platform === 'win32') skipBecause(context, 'needs mkfifo');
  const site = await LiveSite.create({ kiosks: 1 });
  await (await site.start(1)).end('SIGTERM');
  // Opening a FIFO that has no reader blocks forever, like opening a file on a network drive whose server is down.
  const logFile = path.join(site.dataFolder(1), 'logs', 'kiosk.log');
  await rm(logFile);
  execFileSync('mkfifo', [logFile]);
  const kiosk = await site.start(1);
  await site.sellWithRetry(1);
  execFileSync('mkfifo', [`${site.siteFile}.pipe`]);
  await rename(`${site.siteFile}.pipe`, site.siteFile);
  // Opening the FIFO for writing resolves once the kiosk has opened it for reading.
  const pipe = await open(site.siteFile, 'w');
  context.onTestFinished(() => pipe.close());
  expect(await site.buy(1, 'during')).toMatchObject({ tickets: [2] });
  expect(await site.ask(1, { op: 'stop' })).toMatchObject({ ok: true });
  await expect.poll(() => kiosk.hasEnded).toBe(true);
  expect(await kiosk.ended).toBe('SIGALRM');
});

it('a kiosk still answers if its disk hangs for so long that writes to the page cache wait, too', async (context) => {
  valueOrSkip(context, await whyNoStrace());
  const site = await LiveSite.create({ kiosks: 1 });
  await site.start(1, withSlowFile(path.join(site.dataFolder(1), 'archive/000000000001-open.db'), 5_000, '3'));
  await site.whileSelling([1], () => site.expectStatus(1, HUNG_DISK_STATUS), PAUSE_MS);
});

it.for(moreAtNight(['leader'], ['follower']))(
  'a %s whose disk is frozen says so soon, and sells again when the disk is back; the others continue',
  async (role, context) => {
    const site = await startMountedSite('EROFS', context);
    const [victim, ...others] = await site.orderByRole(role);
    await site.freezeDisk(victim);
    await site.whileSelling(
      [others[0]],
      async () => {
        await site.expectStatus(victim, HUNG_DISK_STATUS);
        expect(await site.buy(victim)).toMatchObject({ ok: false, reason: 'faulty' });
      },
      PAUSE_MS,
    );
    // The others may still be electing a leader.
    for (const kiosk of others) await site.sellWithRetry(kiosk);
    for (const kiosk of others) await site.sell(kiosk, 3);
    await site.thawDisk();
    await site.expectStatus(victim, { problem: null });
    await site.sellWithRetry(victim);
    await site.checkLogs();
  },
);

nightlyIt('a kiosk that starts on a frozen disk says what it waits for, and sells once the disk is back', async (context) => {
  const site = await startMountedSite('EROFS', context);
  await site.kill(3);
  await site.freezeDisk(3);
  const kioskProcess = site.launch(3);
  expect(await kioskProcess.waitForLine(/still waiting for the disk/)).not.toBeNull();
  await site.sell(1, 3);
  await site.thawDisk();
  expect(await kioskProcess.waitForLine(/^ready/)).not.toBeNull();
  await site.sellWithRetry(3);
  await site.checkLogs();
});

it('a disk hands in its last sale: as one that may have happened after a power cut, and for certain after a stop', async (context) => {
  const mounts = valueOrSkip(context, await Namespace.open());
  const site = await DiskSite.make(1, mounts);
  valueOrSkip(context, await site.mount(1, 'EROFS'));
  const sellAndEnd = async (name: string, end: () => Promise<unknown>) => {
    await site.start(1);
    const sale = await site.askUntilOk<BuyResponse>(1, { op: 'buy', items: [{ n: 1 }], id: name });
    await end();
    await mounts.run('cp -a $1 $2', site.dataFolder(1), tempPath(name));
    return { ...sale, disk: tempPath(name) };
  };
  const cut = await sellAndEnd('cut', () => site.cutPower(1));
  const { log } = await readHandIn(cut.disk);
  expect([...log!.sales, ...(log!.uncertain?.sales ?? [])].map(({ sale }) => sale.sale)).toEqual([cut.sale]);
  const stopped = await sellAndEnd('stopped', () => site.process(1).end('SIGTERM'));
  expect((await readJournal(stopped.disk)).commitIndex).toBeGreaterThanOrEqual(stopped.slot);
});

it('a power cut loses no acknowledged sale, and a restore from that disk has every sale, or names it and freezes its number', async (context) => {
  const mounts = valueOrSkip(context, await Namespace.open());
  const site = await DiskSite.make(1, mounts);
  valueOrSkip(context, await site.mount(1, 'EROFS'));
  await site.start(1);
  await site.whileSelling([1], async () => {
    await site.sellUpTo(1, 60, 8);
    await site.cutPower(1);
  });
  const disk = tempPath('disk');
  await mounts.run('cp -a $1 $2', site.dataFolder(1), disk);
  const { stdout } = await site.runProgram('audit', [disk, '--json']);
  const { totals, uncertain, problems } = JSON.parse(stdout) as AuditResult;
  const uncertainNumbers = uncertain?.changes.flatMap(({ items }) => items[0]!.tickets) ?? [];
  const last = Math.max(totals.sales, ...uncertainNumbers);
  expect([problems, totals.sales + uncertainNumbers.length]).toEqual([[], last]);
  expect(Math.max(...[...site.sold.values()].flat())).toBeLessThanOrEqual(last);
  await site.start(1);
  await site.checkLogs([1]);
  await site.kill(1);

  const restored = await site.restore(disk, 1);
  await site.expectStatus(restored, { notSelling: null });
  expect(await site.firstEvent(restored)).toMatchObject({ sold: totals.sales, remaining: totals.events[0]!.capacity - last });
});

describe('a disk that fails', () => {
  it.for(CASES)(
    '%s at the %s: it says so and stops voting, the others continue, and it has lost nothing after a restart',
    async ([failure, role], context) => {
      const site = await startMountedSite(failure, context);
      const [victim, ...others] = await site.orderByRole(role);

      const message = await sellIntoFailure(site, THREE_KIOSKS, victim, failure);
      expect(message).toMatch(FAILURE_MESSAGES[failure]);
      for (const kiosk of others) {
        await site.sellWithRetry(kiosk);
        await site.sell(kiosk, 10);
        await expect.poll(async () => (await site.status(kiosk)).connected).not.toContain(victim);
        const fault = `kiosk ${victim} has stopped because its disk ${failure === 'ENOSPC' ? 'is full' : 'reports an error'}`;
        await expect.poll(async () => (await site.status(kiosk)).warnings.join()).toContain(fault);
      }

      const status = await site.runJsonCommand(victim, 'status');
      expect(status).toMatchObject({ exit: 0, ok: true, role: 'faulty', leader: null, majority: false, connected: [] });
      expect(message.endsWith(String(status.problem))).toBe(true);
      const showResponse = await site.runJsonCommand(victim, 'show --last 1');
      expect(showResponse).toMatchObject({ exit: 0, ok: true, confirmed: false, ageSeconds: expect.any(Number) });
      const buyResponse = await site.runJsonCommand(victim, 'buy 1');
      expect(buyResponse).toMatchObject({ exit: 1, ok: false, reason: 'faulty', message: status.problem, requestId: expect.any(String) });
      const logAtFailure = await site.log(victim);

      expect(await site.kill(victim, 'SIGTERM')).toBe(0);
      const failedStart = site.launch(victim);
      expect(await failedStart.waitForLine(/\(E[A-Z]+\)/), failedStart.lines.join('\n')).toMatch(STARTUP_MESSAGES[failure]);
      await failedStart.end();

      await site.repairDisk(victim, failure);
      await site.start(victim);
      await site.sellWithRetry(victim);
      // One of the three is gone now, so each sale needs the vote of the restarted kiosk.
      await site.kill(others[0]);
      await site.sellWithRetry(victim);
      await site.sell(victim, 3);
      await site.start(others[0]);
      const log = await site.checkLogs();
      expect(logAtFailure).toEqual(log.slice(0, logAtFailure.length));
    },
  );

  it.for(moreAtNight<Case>([['ENOSPC', 'leader']], [['EIO', 'follower']]))(
    '%s at the %s: every sale that needed its vote is on the failed disk',
    async ([failure, role], context) => {
      const site = await startMountedSite(failure, context);
      const [victim, partner, offlineKiosk] = await site.orderByRole(role);
      // From here on every sale needs the vote of the victim.
      await site.kill(offlineKiosk);
      for (const kiosk of [victim, partner, victim, partner]) await site.sellWithRetry(kiosk);
      expect(await sellIntoFailure(site, [victim, partner], victim, failure)).toMatch(FAILURE_MESSAGES[failure]);
      expect(await site.buy(partner, site.newId(), { timeoutMs: 1_000 })).toMatchObject({ ok: false });
      for (const kiosk of [victim, partner]) await site.kill(kiosk);

      await site.repairDisk(victim, failure);
      await site.startAll([victim, offlineKiosk]);
      await site.sellWithRetry(victim);
      await site.checkLogs([victim, offlineKiosk]);
      await site.start(partner);
      await site.checkLogs();
    },
  );
});
