import { randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { afterEach, describe, expect, it, type TestContext } from 'vitest';
import { DiskSite } from '../../e2e/harness/diskSite';
import { READY } from '../../e2e/harness/process';
import { byRole, checkBooks, keepSelling, POLL, sell, sellsAt, sellUpTo, THREE } from '../../e2e/harness/sales';
import {
  type CrashPoint,
  crash,
  killAtCall,
  killedAt,
  readSteps,
  recorded,
  type Step,
  TRACEABLE,
  withoutStrace,
} from '../../e2e/harness/strace';
import { type Ballot, compareBallots } from '../../shared/ballot';
import { skipBecause } from '../../shared/testing/skip';
import { SNAPSHOT_COMMANDS } from './timing';

/** Sales in flight at a time. */
const AT_ONCE = 1_024;
/** Number of sales before the first snapshot is due. */
const LEFT_TO_SNAPSHOT = 16;
/** A run tests one of this many steps of a restart with a snapshot. */
const STRIDE = 12;

/** All calls that may write a record. */
const APPEND = 'write,pwrite64,writev,pwritev';
const SEND = 'write,writev,sendmsg';
/** In the order in which a follower writes a vote and sends it. At the exit of a call nobody has seen its result yet. */
const FOLLOWER_CRASHES: readonly CrashPoint[] = [
  { calls: APPEND, on: 'journal', at: 'enter' },
  { calls: APPEND, on: 'journal', at: 'exit' },
  { calls: 'fdatasync', on: 'journal', at: 'exit' },
  { calls: SEND, on: 'peers', at: 'enter' },
];
const LEADER_CRASHES: readonly CrashPoint[] = [
  { calls: 'read', on: 'peers', at: 'exit' },
  ...FOLLOWER_CRASHES,
  { calls: SEND, on: 'peers', at: 'exit' },
  { calls: SEND, on: 'clients', at: 'enter' },
  { calls: SEND, on: 'clients', at: 'exit' },
];

let site: DiskSite | null = null;
afterEach(async () => {
  await site?.remove();
  site = null;
});

/** A site whose kiosks can be killed at chosen points. */
async function traceable(members: number, context: TestContext): Promise<DiskSite> {
  const reason = await withoutStrace();
  if (reason !== null) skipBecause(context, reason);
  site = await DiskSite.make(members);
  return site;
}

/** Starts a kiosk and kills it at a step of its start. Returns false if it has no such step. */
async function killedInStart(at: DiskSite, step: Pick<Step, 'call' | 'n'>): Promise<boolean> {
  const started = at.launch(1, killedAt(step));
  if ((await started.waitForLine(READY)) !== null) {
    await started.end();
    return false;
  }
  expect(await started.ended, `${step.call} ${step.n}: ${started.lines.join('\n')}`).toBe('SIGKILL');
  return true;
}

/** The promise on the disk must not fall. */
async function promisedAtLeast(at: DiskSite, kiosk: number, before: Ballot, when: string): Promise<Ballot> {
  const promised = await at.promised(kiosk);
  expect(compareBallots(promised, before), `the promise has fallen: ${when}`).toBeGreaterThanOrEqual(0);
  return promised;
}

describe('kill -9 at every step (S11)', { timeout: 240_000 }, () => {
  it.for([
    ['leader', LEADER_CRASHES],
    ['follower', FOLLOWER_CRASHES],
  ] as const)('of a %s: every sale that needed its vote is on its disk', async ([role, points], context) => {
    const at = await traceable(3, context);
    await at.startAll(THREE, TRACEABLE);
    for (const kiosk of THREE) await sellsAt(at, kiosk);
    let selling: readonly number[] = [1, 2];
    let away = 3;
    await at.end(away);
    for (const point of points) {
      for (const kiosk of selling) await sellsAt(at, kiosk);
      const [victim, mate] = (await byRole(at, selling, role)) as [number, number];
      const promised = await at.promised(victim);
      let over = false;
      const sellers = selling.map((kiosk) => keepSelling(at, kiosk, () => over));
      await sell(at, victim, 3);
      await crash(at.process(victim), at.data(victim), point);
      over = true;
      await promisedAtLeast(at, victim, promised, `${point.calls} ${point.on}`);
      // Then the only other kiosk with these sales is killed, so that nobody can replace what the victim lost.
      await at.end(mate);
      selling = [victim, away];
      await Promise.all([...sellers, ...selling.map((kiosk) => at.start(kiosk, TRACEABLE))]);
      await checkBooks(at, selling);
      away = mate;
    }
    await at.start(away);
    await checkBooks(at, THREE);
  });

  it('while it creates its data folder: it starts again and sells', async (context) => {
    const at = await traceable(1, context);
    // Each start continues with the files of the previous one, which was killed one step earlier.
    for (const call of ['fsync', 'rename'] as const) {
      let n = 1;
      while (await killedInStart(at, { call, n })) n += 1;
      expect(n).toBeGreaterThan(1);
      await at.start(1);
      await sellsAt(at, 1);
      if (call === 'fsync') await at.forget(1);
    }
    await sell(at, 1, 3);
    await checkBooks(at, [1]);
  });

  it('during a restart and a snapshot: no sale is lost', async (context) => {
    const at = await traceable(1, context);
    await at.start(1);
    await sellsAt(at, 1);
    await sellUpTo(at, 1, SNAPSHOT_COMMANDS - LEFT_TO_SNAPSHOT, AT_ONCE);
    await at.end(1);
    const restore = await at.save(1);
    const promised = await at.promised(1);

    const record = path.join(at.data(1), '..', 'steps');
    await at.start(1, recorded(record));
    await sellsAt(at, 1);
    await sell(at, 1, LEFT_TO_SNAPSHOT - 1);
    // The last sync is that of the folder, after the journal's first segment was deleted.
    const isDropped = async () => (await readSteps(record)).at(-2)?.call === 'unlink';
    await expect.poll(isDropped, POLL).toBe(true);
    await at.end(1);
    await promisedAtLeast(at, 1, promised, 'after a snapshot');
    const steps = await readSteps(record);
    for (const file of ['part-#-#.bin.new', 'manifest-#.db.new', 'journal-#.db~', '#-open.db'])
      expect(steps.map((step) => step.file)).toContain(file);

    const firstSegment = path.join(at.data(1), 'journal-000001.db');
    const offset = randomInt(STRIDE);
    const tried = steps.filter((_, index) => index % STRIDE === offset);
    console.log(`${steps.length} steps, of which each ${STRIDE}th is tried, from number ${offset}`);
    for (const step of tried) {
      const name = `${step.call} ${step.n}, ${step.file}`;
      await restore();
      const victim = at.launch(1, killedAt(step));
      // Exactly as many sales as in the recorded run, whose last one caused the snapshot: one more would keep the journal's first
      // segment. So unanswered requests are repeated with the same id.
      const isOver = () => victim.hasEnded || at.sold.size >= SNAPSHOT_COMMANDS;
      if ((await victim.waitForLine(READY)) !== null) {
        for (let id = at.newId(); !isOver(); ) if ((await at.buy(1, id)).ok) id = at.newId();
      }
      await expect.poll(() => victim.hasEnded || !existsSync(firstSegment), { ...POLL, message: name }).toBe(true);
      expect(await victim.end(), name).toBe('SIGKILL');
      await promisedAtLeast(at, 1, promised, name);
      const sold = new Map(at.sold);
      const unknown = at.unknown.size;
      await at.start(1);
      await sellsAt(at, 1);
      const inLog = (await at.show(1)).state.events[0]!.sold;
      expect(inLog, name).toBeGreaterThanOrEqual(sold.size + 1);
      expect(inLog, name).toBeLessThanOrEqual(sold.size + 1 + unknown);
      // A repeat of the newest requests gets the same answers.
      for (const [id, tickets] of [...sold].slice(-LEFT_TO_SNAPSHOT))
        expect(await at.buy(1, id), name).toMatchObject({ ok: true, tickets });
      if (step === tried.at(-1)) await checkBooks(at, [1]);
      await at.end(1);
    }
  });

  it('of all three during their snapshots: no sale is lost, and all have the same log', async (context) => {
    const at = await traceable(3, context);
    await at.startAll(THREE, TRACEABLE);
    for (const kiosk of THREE) await sellsAt(at, kiosk);
    await sellUpTo(at, 1, SNAPSHOT_COMMANDS - LEFT_TO_SNAPSHOT, AT_ONCE);
    const promised = await Promise.all(THREE.map((kiosk) => at.promised(kiosk)));
    let over = false;
    const sellers = THREE.map((kiosk) => keepSelling(at, kiosk, () => over));
    // While it writes the parts, before it renames the manifest, and before it deletes the segment.
    const killed = [killAtCall(at.process(1), { call: 'fsync', n: 4 }), killAtCall(at.process(2), { call: 'rename', n: 1 })];
    await Promise.all(killed);
    over = true;
    await at.end(3);
    await Promise.all(sellers);
    for (const [index, kiosk] of THREE.entries()) await promisedAtLeast(at, kiosk, promised[index]!, `kiosk ${kiosk}`);
    await at.startAll(THREE);
    for (const kiosk of THREE) await sellsAt(at, kiosk);
    await checkBooks(at, THREE);
  });
});
