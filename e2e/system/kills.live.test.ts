import { randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { SNAPSHOT_INTERVAL_COMMANDS } from '../../main/app/kiosk/timing';
import { type Ballot, compareBallots } from '../../shared/ballot';
import { DEPTH, sample } from '../../shared/testing/depth';
import { nightlyIt } from '../../shared/testing/slow';
import { DiskSite } from '../harness/diskSite';
import { THREE_KIOSKS, valueOrSkip } from '../harness/liveSite';
import { READY_PATTERN } from '../harness/process';
import {
  type CrashPoint,
  crashAt,
  isTraced,
  killAtCall,
  readSteps,
  type SyscallStep,
  TRACEABLE,
  whyNoStrace,
  withKillAt,
  withSyscallLog,
} from '../harness/strace';

/** The tests sell until the first snapshot is only this many sales away. */
const SALES_BEFORE_SNAPSHOT = 16;
/** Each test run kills the kiosk at only one in this many steps of a restart, starting at a random offset. */
const STRIDE = DEPTH === 'nightly' ? 6 : 24;

/** The pause between sales while strace attaches. Each sale lengthens the log that every later start must apply. */
const PAUSE_MS = 20;

/** The system calls that may write a journal record. */
const APPEND_CALLS = 'write,pwrite64,writev,pwritev';
const SEND_CALLS = 'write,writev,sendmsg';
/** The crash points in the order in which a follower writes and sends a vote. At `exit` the call has run, but has not returned yet. */
const FOLLOWER_CRASHES: readonly CrashPoint[] = [
  { calls: APPEND_CALLS, on: 'journal', at: 'enter' },
  { calls: APPEND_CALLS, on: 'journal', at: 'exit' },
  { calls: 'fdatasync', on: 'journal', at: 'exit' },
  { calls: SEND_CALLS, on: 'peers', at: 'enter' },
];
const LEADER_CRASHES: readonly CrashPoint[] = [
  { calls: 'read', on: 'peers', at: 'exit' },
  ...FOLLOWER_CRASHES,
  { calls: SEND_CALLS, on: 'peers', at: 'exit' },
  { calls: SEND_CALLS, on: 'clients', at: 'enter' },
  { calls: SEND_CALLS, on: 'clients', at: 'exit' },
];

beforeEach(async (context) => void valueOrSkip(context, await whyNoStrace()));

/** Starts a kiosk and kills it at the given system call of its startup. Returns false if it becomes ready without reaching that call. */
async function killDuringStartup(site: DiskSite, step: Pick<SyscallStep, 'call' | 'n'>): Promise<boolean> {
  const kioskProcess = site.launch(1, withKillAt(step));
  if ((await kioskProcess.waitForLine(READY_PATTERN)) !== null) {
    await kioskProcess.end();
    return false;
  }
  expect(await kioskProcess.ended, `${step.call} ${step.n}: ${kioskProcess.lines.join('\n')}`).toBe('SIGKILL');
  return true;
}

/** Checks that the promised ballot on disk has not decreased, and returns it. */
async function expectPromiseKept(site: DiskSite, kiosk: number, previousBallot: Ballot, when: string): Promise<Ballot> {
  const promisedBallot = await site.readPromisedBallot(kiosk);
  expect(compareBallots(promisedBallot, previousBallot), `the promise has fallen: ${when}`).toBeGreaterThanOrEqual(0);
  return promisedBallot;
}

describe('kill -9 at every step', () => {
  it('of a leader and of a follower: every sale that needed its vote is on its disk', async () => {
    const crashes = [
      ...sample(LEADER_CRASHES, { all: 2 }).map((point) => ['leader', point] as const),
      ...FOLLOWER_CRASHES.map((point) => ['follower', point] as const),
    ];
    const site = await DiskSite.make(3);
    await site.startSelling(TRACEABLE);
    let activeKiosks: readonly number[] = [1, 2];
    let offlineKiosk = 3;
    await site.kill(offlineKiosk);
    for (const [role, point] of crashes) {
      for (const kiosk of activeKiosks) await site.sellWithRetry(kiosk);
      const [victim, partner] = await site.orderByRole(role, activeKiosks);
      const promisedBallot = await site.readPromisedBallot(victim);
      await site.whileSelling(
        activeKiosks,
        async () => {
          for (let sale = 0; sale < 3; sale += 1) await site.sellWithRetry(victim);
          await crashAt(site.process(victim), site.dataFolder(victim), point);
          // Kill the only other kiosk that has these sales, so that nobody can supply anything that the victim has lost.
          await site.kill(partner);
        },
        PAUSE_MS,
      );
      await expectPromiseKept(site, victim, promisedBallot, `${role}, ${point.calls} ${point.on}`);
      activeKiosks = [victim, offlineKiosk];
      await site.startAll(activeKiosks, TRACEABLE);
      await site.checkLogs(activeKiosks);
      offlineKiosk = partner;
    }
    await site.start(offlineKiosk);
    await site.checkLogs();
  });

  it('while it creates its data folder: it starts again and sells', async () => {
    const site = await DiskSite.make(1);
    // Each start is killed one system call later than the previous start, and finds the files that the previous start left behind.
    for (const call of ['fsync', 'rename'] as const) {
      let n = 1;
      while (await killDuringStartup(site, { call, n })) n += 1;
      expect(n).toBeGreaterThan(1);
      await site.startSelling();
      if (call === 'fsync') await site.wipe(1);
    }
    await site.sell(1, 3);
    await site.checkLogs([1]);
  });

  it('during a restart and a snapshot: no sale is lost', async () => {
    const site = await DiskSite.make(1);
    await site.startSelling();
    await site.sellUpTo(1, SNAPSHOT_INTERVAL_COMMANDS - SALES_BEFORE_SNAPSHOT);
    await site.kill(1);
    const restore = await site.save(1);
    const promisedBallot = await site.readPromisedBallot(1);

    const traceFile = path.join(site.dataFolder(1), '..', 'steps');
    await site.startSelling(withSyscallLog(traceFile));
    await site.sell(1, SALES_BEFORE_SNAPSHOT - 1);
    // The snapshot's last two steps delete the journal's first segment and sync the folder. Later writes of the idle kiosk are left out.
    const readSnapshotSteps = async () => {
      const allSteps = await readSteps(traceFile);
      const deletion = allSteps.findIndex(({ call, file }) => call === 'unlink' && file === 'journal-#.db');
      const sync = allSteps.findIndex(({ call }, index) => index > deletion && call === 'fsync');
      return deletion < 0 ? [] : allSteps.slice(0, sync + 1);
    };
    await expect.poll(readSnapshotSteps).not.toEqual([]);
    await site.kill(1);
    await expectPromiseKept(site, 1, promisedBallot, 'after a snapshot');
    const steps = await readSnapshotSteps();
    for (const file of ['part-#-#.bin.new', 'manifest-#.db.new', 'journal-#.db.new', '#-open.db'])
      expect(steps.map((step) => step.file)).toContain(file);

    const firstSegment = path.join(site.dataFolder(1), 'journal-000001.db');
    const offset = randomInt(STRIDE);
    const sampledSteps = steps.filter((_, index) => index % STRIDE === offset);
    console.log(`${steps.length} steps, of which each ${STRIDE}th is tried, from number ${offset}`);
    for (const step of sampledSteps) {
      const stepLabel = `${step.call} ${step.n}, ${step.file}`;
      await restore();
      const victim = site.launch(1, withKillAt(step));
      // Make exactly as many sales as the recorded run, whose last sale triggered the snapshot. An extra sale would keep the journal's
      // first segment from being deleted. To avoid one, retry unanswered requests with the same id.
      const isDone = () => victim.hasEnded || site.sold.size >= SNAPSHOT_INTERVAL_COMMANDS;
      if ((await victim.waitForLine(READY_PATTERN)) !== null) {
        for (let id = site.newId(); !isDone();) if ((await site.buy(1, id)).ok) id = site.newId();
      }
      await expect.poll(() => victim.hasEnded || !existsSync(firstSegment), { message: stepLabel }).toBe(true);
      expect(await victim.end(), stepLabel).toBe('SIGKILL');
      await expectPromiseKept(site, 1, promisedBallot, stepLabel);
      const acknowledgedSales = new Map(site.sold);
      const unknownCount = site.unknown.size;
      await site.startSelling();
      const soldInLog = (await site.firstEvent(1)).sold;
      expect(soldInLog, stepLabel).toBeGreaterThanOrEqual(acknowledgedSales.size + 1);
      expect(soldInLog, stepLabel).toBeLessThanOrEqual(acknowledgedSales.size + 1 + unknownCount);
      // A repeat of the newest requests gets the same answers.
      for (const [id, tickets] of [...acknowledgedSales].slice(-SALES_BEFORE_SNAPSHOT))
        expect(await site.buy(1, id), stepLabel).toMatchObject({ ok: true, tickets });
      if (step === sampledSteps.at(-1)) await site.checkLogs([1]);
      await site.kill(1);
    }
  });

  nightlyIt('of all three during their snapshots: no sale is lost, and all have the same log', async () => {
    const site = await DiskSite.make(3);
    await site.startSelling(TRACEABLE);
    await site.sellUpTo(1, SNAPSHOT_INTERVAL_COMMANDS - SALES_BEFORE_SNAPSHOT);
    const promisedBallots = await Promise.all(THREE_KIOSKS.map((kiosk) => site.readPromisedBallot(kiosk)));
    // Kill the kiosks at different stages, aiming for: writing the parts, before renaming the manifest, and before deleting the segment.
    const kills = Promise.all([
      killAtCall(site.process(1), { call: 'fsync', n: 4 }),
      killAtCall(site.process(2), { call: 'rename', n: 1 }),
    ]);
    // Sell only once strace is attached. If it missed this snapshot, the test would have to sell until the next one.
    await expect.poll(() => [1, 2].every((kiosk) => isTraced(site.process(kiosk)))).toBe(true);
    await site.whileSelling(THREE_KIOSKS, async () => {
      await kills;
      await site.kill(3);
    });
    for (const [index, kiosk] of THREE_KIOSKS.entries()) await expectPromiseKept(site, kiosk, promisedBallots[index]!, `kiosk ${kiosk}`);
    await site.startSelling();
    await site.checkLogs();
  });
});
