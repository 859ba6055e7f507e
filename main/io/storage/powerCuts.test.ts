import { readdir } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { compareBallots, type Slot } from '../../../shared/ballot';
import { byDepth } from '../../../shared/testing/depth';
import { IS_WINDOWS } from '../../../shared/testing/platform';
import { skipAllBecause } from '../../../shared/testing/skip';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import type { JournalRecord, PersistedState } from '../../core/formats/journal';
import type { Snapshot, SnapshotPart } from '../../core/formats/snapshot';
import { canonicalJson } from '../../lib/hash';
import { ballot } from '../../paxos/fixtures';
import { Random } from '../../simulator/random';
import type { Store } from './store';
import { Disk, MOUNT_POINT, mount, openStore } from './testing/disk';

skipAllBecause(IS_WINDOWS ? 'the simulated disk needs folders to be synced, which Windows does not offer' : null);

const SEED_COUNT = Number(process.env.QK_SEEDS ?? byDepth({ quick: 10, all: 40, nightly: 400 }));
const FIRST_SEED = Number(process.env.QK_FIRST_SEED ?? 1_000);
const RUNS_PER_SEED = 12;
const OPTIONS = { folder: `${MOUNT_POINT}/kiosk-1`, marksFolder: `${MOUNT_POINT}/marks`, kiosk: 1, uid: 'uid00000' };
const HASH = 'a'.repeat(64);
/** This entry is large enough to fill a whole archive file. */
const LARGE_ENTRY = { slot: 50, hash: HASH.padEnd(2 ** 20) };

function entry(slot: Slot): AppliedEntry {
  const hash = slot === LARGE_ENTRY.slot ? LARGE_ENTRY.hash : `hash of ${slot}`;
  return { slot, ballot: ballot(1), value: { kind: 'version', version: slot }, results: [], hash };
}

function entries(from: Slot, to: Slot): AppliedEntry[] {
  return Array.from({ length: to - from + 1 }, (_, index) => entry(from + index));
}

function learnRecord(slot: Slot): JournalRecord {
  return { t: 'learn', slot, ballot: entry(slot).ballot, value: entry(slot).value };
}

function formatSnapshot(snapshot: Snapshot | null): string {
  return canonicalJson(snapshot && { ...snapshot, parts: snapshot.parts.map(({ bytes }) => String(bytes)) });
}

/** Makes random calls to a store, and keeps track of what the store must return after a restart. */
class Kiosk {
  private incarnation: string | null = null;
  private mayBootstrap = true;
  private condemned: 'no' | 'maybe' | 'yes' = 'no';
  /** The journal records that the store has acknowledged, and those that are being written. */
  private records: readonly JournalRecord[] = [];
  private pendingRecords: readonly JournalRecord[] = [];
  /** The newest snapshot that the store has acknowledged, and the one that is being written. */
  private snapshot: Snapshot | null = null;
  private pendingSnapshot: Snapshot | null = null;
  /** The slots that were passed to the archive, those that it has written, and those that it has synced. */
  private submittedSlots = new Set<Slot>();
  private writtenSlots = new Set<Slot>();
  private syncedSlots = new Set<Slot>();
  private appliedSlot: Slot = 0;
  private recordCount = 0;
  /** The probabilities of a checkpoint and of a snapshot in each step. They vary from seed to seed. */
  private readonly checkpointChance: number;
  private readonly snapshotChance: number;

  constructor(private readonly random: Random) {
    this.checkpointChance = random.pick([0.1, 0.3, 0.7]);
    this.snapshotChance = random.pick([0.1, 0.3, 0.7]);
  }

  async run(): Promise<void> {
    const { random } = this;
    // Without this marker file, a journal that is later truncated would be mistaken for a new one.
    if (this.incarnation !== null && this.condemned === 'no') expect(await readdir(OPTIONS.folder)).toContain('journal.exists');
    const store = await openStore(OPTIONS);
    await this.check(store);
    for (let turns = random.int(0, 12); turns > 0; turns -= 1) {
      const { appliedSlot } = this;
      const snapshotSlot = this.snapshot?.slot ?? 0;
      const operations = [random.chance(this.checkpointChance) ? this.checkpoint(store) : this.append(store)];
      if (random.chance(0.05)) operations.push(this.install(store, appliedSlot + random.int(1, 20)));
      else
        operations.push(
          this.writeArchive(store, snapshotSlot),
          ...(appliedSlot > snapshotSlot && random.chance(this.snapshotChance) ? [this.save(store, appliedSlot)] : []),
        );
      await Promise.all(operations);
    }
    if (random.chance(0.05)) await this.condemn(store);
    await store.close();
  }

  private async check(store: Store): Promise<void> {
    const restoredState = store.takeState();
    const { incarnation, mayBootstrap, notes } = store;
    if (this.condemned === 'yes' || (this.condemned === 'maybe' && incarnation !== this.incarnation)) {
      expect(incarnation).not.toBe(this.incarnation);
      Object.assign(this, new Kiosk(this.random), { mayBootstrap: false });
    }
    expect({ incarnation, mayBootstrap }, notes.join()).toEqual({
      incarnation: this.incarnation ?? incarnation,
      mayBootstrap: this.mayBootstrap,
    });
    const { snapshot, records } = restoredState;
    expect([formatSnapshot(this.snapshot), formatSnapshot(this.pendingSnapshot)]).toContain(formatSnapshot(snapshot));
    const history = await this.checkHistory(store);
    this.checkJournal(restoredState, history);
    Object.assign(this, { incarnation, condemned: 'no', records, pendingRecords: [], snapshot, pendingSnapshot: null });
    this.submittedSlots = new Set(history);
    this.writtenSlots = new Set(history);
    this.appliedSlot = snapshot?.slot ?? 0;
  }

  private async checkHistory({ archive }: Store): Promise<ReadonlySet<Slot>> {
    const actual: AppliedEntry[] = [];
    for (let slot = 1; slot <= archive.last; slot += 1) {
      const page = await archive.read(slot, 100_000);
      actual.push(...page);
      slot = page.at(-1)?.slot ?? slot;
    }
    const slots = new Set(actual.map(({ slot }) => slot));
    expect(actual).toEqual([...slots].map(entry));
    expect([...slots].filter((slot) => !this.submittedSlots.has(slot))).toEqual([]);
    expect([...this.syncedSlots].filter((slot) => !slots.has(slot))).toEqual([]);
    return slots;
  }

  /**
   * The journal must consist of the records that no checkpoint has dropped, then a prefix of the interrupted write, and then the entries
   * that were recovered from the archive.
   */
  private checkJournal({ snapshot, promised, records }: PersistedState, history: ReadonlySet<Slot>): void {
    const actual = records.map(canonicalJson);
    const firstKeptIndex = this.records.findIndex((record) => canonicalJson(record) === actual[0]);
    const droppedRecords = firstKeptIndex === -1 ? this.records : this.records.slice(0, firstKeptIndex);
    const expected = [...this.records.slice(droppedRecords.length), ...this.pendingRecords].map(canonicalJson);
    const mismatchIndex = actual.findIndex((record, index) => record !== expected[index]);
    const matchCount = mismatchIndex === -1 ? actual.length : mismatchIndex;
    expect(matchCount).toBeGreaterThanOrEqual(this.records.length - droppedRecords.length);
    expect(records.slice(matchCount)).toEqual(records.slice(matchCount).map((record) => learnRecord((record as { slot: Slot }).slot)));

    const snapshotSlot = snapshot?.slot ?? 0;
    for (let slot = snapshotSlot + 1; history.has(slot); slot += 1) expect(actual).toContain(canonicalJson(learnRecord(slot)));
    const promises = [promised, ...records.flatMap((record) => (record.t === 'promise' || record.t === 'accept' ? [record.ballot] : []))];
    const highestPromise = promises.reduce((a, b) => (compareBallots(a, b) > 0 ? a : b));
    for (const record of droppedRecords) {
      if (record.t === 'accept' || record.t === 'learn') expect(record.slot).toBeLessThanOrEqual(snapshotSlot);
      if (record.t === 'accept' || record.t === 'promise') expect(compareBallots(record.ballot, highestPromise)).toBeLessThanOrEqual(0);
      if (record.t === 'observed-vote') expect(records.some(({ t }) => t === record.t)).toBe(true);
    }
  }

  /** Yields a random number of times, so that concurrent operations start in any order. */
  private async pause(): Promise<void> {
    for (let turns = this.random.int(0, 20); turns > 0; turns -= 1) await null;
  }

  private async append(store: Store): Promise<void> {
    await this.pause();
    this.pendingRecords = Array.from({ length: this.random.int(1, 5) }, () => this.randomRecord());
    await this.write(store, store.append(this.pendingRecords));
  }

  private async checkpoint(store: Store): Promise<void> {
    await this.pause();
    this.pendingRecords = [this.observedVoteRecord(), ...Array.from({ length: this.random.int(0, 5) }, () => this.randomRecord())];
    await this.write(store, store.checkpoint(this.pendingRecords));
  }

  private async write(store: Store, work: Promise<void>): Promise<void> {
    await this.awaitWrite(store, work);
    this.records = [...this.records, ...this.pendingRecords];
    this.pendingRecords = [];
  }

  /** Awaits a write. If it fails, checks that the store refuses the next one too. */
  private async awaitWrite(store: Store, work: Promise<void>): Promise<void> {
    await work.catch(async (error: Error) => {
      await expect(store.append([this.observedVoteRecord()])).rejects.toBe(error);
      throw error;
    });
  }

  /** Returns a random record that differs from all earlier ones. */
  private randomRecord(): JournalRecord {
    const { random } = this;
    if (random.chance(0.2)) return this.observedVoteRecord();
    this.recordCount += 1;
    const recordBallot = { ...ballot(random.int(1, 1_000)), priority: this.recordCount };
    if (random.chance(0.3)) return { t: 'promise', ballot: recordBallot };
    const slot = this.appliedSlot + random.int(1, 5);
    return { t: 'accept', slot, ballot: recordBallot, value: entry(slot).value, commitIndex: this.snapshot?.slot ?? 0 };
  }

  /** Returns a unique `observed-vote` record. It represents the state that a checkpoint must carry over into the new segment. */
  private observedVoteRecord(): JournalRecord {
    this.recordCount += 1;
    return { t: 'observed-vote', node: 2, incarnation: 'a'.repeat(this.random.int(8, 32)), ballot: ballot(1), slot: this.recordCount };
  }

  /** Appends newly applied entries to the archive, or inserts entries that are missing below a snapshot. */
  private async writeArchive({ archive }: Store, snapshotSlot: Slot): Promise<void> {
    const { random } = this;
    const firstSlot = archive.last >= snapshotSlot ? archive.firstSlot : snapshotSlot + 1;
    if (firstSlot > 1 && random.chance(0.5)) {
      const page = entries(Math.max(1, firstSlot - random.int(1, 10)), firstSlot - 1);
      const missingSlots = page.slice(1 + page.findLastIndex(({ slot }) => this.submittedSlots.has(slot))).map(({ slot }) => slot);
      for (const slot of missingSlots) this.submittedSlots.add(slot);
      await archive.insert(page);
      for (const slot of missingSlots) this.syncedSlots.add(slot);
      return;
    }
    const page = entries(this.appliedSlot + 1, this.appliedSlot + random.int(1, 6));
    for (const { slot } of page) this.submittedSlots.add(slot);
    await archive.append(page);
    for (const { slot } of page) this.writtenSlots.add(slot);
    this.appliedSlot += page.length;
  }

  private async save(store: Store, slot: Slot): Promise<void> {
    const { random } = this;
    await this.pause();
    const writtenSlots = [...this.writtenSlots];
    const reusedParts = (this.snapshot?.parts ?? []).filter(() => random.chance(0.6));
    const newParts = Array.from({ length: random.int(1, 3) }, (_, index): SnapshotPart => {
      return { kind: 'sales', bytes: Buffer.from(`part ${index} of ${slot} `.repeat(random.int(1, 100))) };
    });
    this.pendingSnapshot = { slot, hash: HASH, parts: [...reusedParts, ...newParts] };
    await this.awaitWrite(store, store.saveSnapshot(this.pendingSnapshot));
    this.snapshot = this.pendingSnapshot;
    for (const writtenSlot of writtenSlots) this.syncedSlots.add(writtenSlot);
  }

  /** Installs a snapshot from another kiosk, which is ahead of this one. */
  private async install(store: Store, slot: Slot): Promise<void> {
    await this.save(store, slot);
    this.appliedSlot = slot;
  }

  private async condemn(store: Store): Promise<void> {
    this.condemned = 'maybe';
    await store.condemn('a test');
    this.condemned = 'yes';
  }
}

/** Runs a kiosk until it finishes, is killed at a random call, or gets an error from the disk. */
async function runUntilFault(kiosk: Kiosk, disk: Disk, random: Random): Promise<void> {
  const fault = random.pick(['kill', 'kill', 'kill', 'EIO', 'ENOSPC'] as const);
  let wasInjected = false;
  const killed = disk
    .scheduleFault(
      fault,
      random.int(0, random.pick([30, 150])),
      random.pick(['', 'sync ']) + (fault === 'kill' ? MOUNT_POINT : OPTIONS.folder),
    )
    .then(() => {
      wasInjected = true;
      return fault === 'kill' ? null : new Promise(() => {});
    });
  const outcome = kiosk.run().then(
    () => null,
    (error: Error) => error,
  );
  const failure = await Promise.race([killed, outcome]);
  if (wasInjected && fault !== 'kill') expect(failure).toMatchObject({ fault: 'io' });
  else if (failure !== null) throw failure;
}

it(`what storage acknowledged survives power cuts, kills and disk errors at any call, in ${SEED_COUNT} seeds from ${FIRST_SEED} on`, async () => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEED_COUNT; seed += 1) {
    const random = new Random(seed);
    const disk = new Disk(random);
    mount(disk);
    const kiosk = new Kiosk(random);
    for (let run = 1; run <= RUNS_PER_SEED; run += 1) {
      await runUntilFault(kiosk, disk, random).catch((error: Error) => {
        const calls = disk.calls.slice(-150).join('\n');
        throw new Error(`run ${run} (repeat: QK_FIRST_SEED=${seed} QK_SEEDS=1), after these calls:\n${calls}\n${error.stack}`);
      });
      await disk.restart(random.chance(0.7) ? 'cut' : 'kept');
    }
  }
});
