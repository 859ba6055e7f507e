import { type Ballot, compareBallots, type KioskId, type Slot, ZERO_BALLOT } from '../../shared/ballot';
import type { FencesByKind } from '../../shared/domain/site/fences';
import { toEnglish } from '../../shared/i18n/messages';
import { type Effect, Engine, type EngineConfig, type Event, type Outcome, type StopReason } from '../core/engine';
import type { AppliedEntry } from '../core/formats/appliedEntry';
import type { JournalRecord } from '../core/formats/journal';
import { findLedgerFault, type LedgerFault, type LedgerRecord, ledgerRecordSchema } from '../core/formats/ledger';
import type { Message } from '../core/formats/messages';
import type { Snapshot } from '../core/formats/snapshot';
import type { Member } from '../core/formats/values';
import { ShopState } from '../core/tickets';
import { EMPTY_KEYRING, Keyring, type SavedKeyring } from '../io/site/keyring';
import type { Identity } from '../paxos';
import { PendingPairs } from './pendingPairs';
import type { Random } from './random';
import type { Scheduler } from './schedule';
import { compiledRecordSchema } from './schemas';
import { formatForTrace } from './trace';
import { assertRule } from './violation';

/** When a simulation begins, in ms since 1970. */
export const EPOCH_MS = Date.UTC(2026, 10, 28, 18);
const CLOCK_ERROR_MS = 13 * 60 * 60 * 1_000;

/** What a kiosk needs from the simulated site around it. `Site` and `Checker` describe the methods. */
export interface World {
  readonly now: number;
  readonly random: Random;
  readonly schedule: Scheduler;
  readonly checker: {
    readonly reserves: { onLedger(kiosk: SimulatedKiosk): void };
    onRestart(kiosk: SimulatedKiosk): void;
    onStep(kiosk: SimulatedKiosk): void;
    onDurable(kiosk: SimulatedKiosk, records: readonly JournalRecord[], isTorn: boolean): void;
    onApplied(kiosk: SimulatedKiosk, entry: AppliedEntry): void;
    onSnapshot(kiosk: SimulatedKiosk, slot: Slot): void;
    onSnapshotInstalled(kiosk: SimulatedKiosk, snapshot: Snapshot): void;
    onStopped(kiosk: SimulatedKiosk): void;
    findHash(slot: Slot): string | null;
  };
  syncMs(kiosk: SimulatedKiosk): number;
  canFetchHistory(kiosk: SimulatedKiosk): boolean;
  send(from: SimulatedKiosk, to: KioskId, message: Message): void;
  onApplied(id: KioskId, entry: AppliedEntry): void;
  onKeyringSaved(kiosk: SimulatedKiosk): void;
  onAlarm(id: KioskId, blamed: KioskId): void;
  onResponse(kiosk: SimulatedKiosk, handle: number, outcome: Outcome): void;
  onRead(kiosk: SimulatedKiosk, id: string, confirmed: boolean): void;
  crashPoint(kiosk: SimulatedKiosk, name: CrashPoint): boolean;
  crash(id: KioskId, why: string): void;
  log(id: KioskId, text: string | (() => string)): void;
}

/** Where a crash can be injected: before each effect, and after each disk operation but before the engine is told that it finished. */
export const CRASH_POINTS = ['append', 'save-snapshot', 'send', 'applied', 'installed', 'response', 'on disk', 'saved', 'dropped'] as const;
/** The crash points of the ledger. Only runs with reserves reach them. */
export const LEDGER_CRASH_POINTS = ['append-ledger', 'in ledger', 'counted', 'ledger response'] as const;
export type CrashPoint = (typeof CRASH_POINTS | typeof LEDGER_CRASH_POINTS)[number];

/** What survives a crash. */
interface Disk {
  readonly records: JournalRecord[];
  /** The highest promise in the journal records that compaction has dropped. */
  promised: Ballot;
  snapshot: Snapshot | null;
  firstSlot: Slot;
  /** The number of journal records ever written, including those dropped since. */
  written: number;
  ledger: readonly LedgerRecord[];
  fences: FencesByKind;
  /** False if the folder was copied to another machine. */
  original: boolean;
}

const EMPTY_DISK: Omit<Disk, 'records'> = {
  promised: ZERO_BALLOT,
  snapshot: null,
  firstSlot: 1,
  written: 0,
  ledger: [],
  fences: {},
  original: true,
};

/** How often a kiosk with missing history tries to fetch it. */
const HISTORY_RETRY_MS = { min: 100, max: 2_000 };

const FENCE_WRITE_MS = 10;

export type SimulatedConfig = Omit<EngineConfig, 'self' | 'firstRound' | 'createId' | 'random' | 'clock' | 'mayBootstrap' | 'keyring'>;

/** A simulated kiosk. It runs the production engine on a simulated disk, which may lose unsynced writes in a crash. */
export class SimulatedKiosk {
  engine: Engine | null = null;
  keyring: Keyring;
  /** The keyring on disk. It survives the loss of the data folder. */
  savedKeyring: SavedKeyring = EMPTY_KEYRING;
  /** How much longer than a sync it takes to save the keyring. */
  keyringDelayMs = 0;
  disk: Disk = { ...EMPTY_DISK, records: [] };
  private idCount = 0;
  /** The high-water mark: the number of journal records, as stored outside the data folder. */
  private highWaterMark = 0;
  /** The number of ledger records, as stored durably outside the data folder, or null if that counter is missing. */
  private ledgerCounter: number | null = null;
  /** The last ledger of each of this kiosk's incarnations, as an operator might salvage it from an old disk. */
  readonly ledgers = new Map<string, readonly LedgerRecord[]>();
  member: Member;
  /** Why the kiosk stopped by itself (its disk lost data, or its software is too old for the log), or null if it did not. */
  stopped: string | null = null;
  /** Whether an attacker may deceive this kiosk. What it applies is then not checked, and it may stop. */
  isExposed = false;
  /** Whether it has told the managers that its disk has lost votes, and has gone on. */
  isDiskNamed = false;
  applied: Slot = 0;
  /** When the kiosk last began to write to its disk, in simulated ms. */
  wroteAt = 0;
  private application = new ShopState();
  /** False once the kiosk knows that it has lost its data folder. Such a kiosk must not bootstrap a site. */
  private mayBootstrap = true;
  private pendingJournalRecords: readonly JournalRecord[] = [];
  private pendingLedgerRecords: readonly LedgerRecord[] = [];
  private pendingPairs: PendingPairs | null = null;
  private isDiskFailing = false;
  /** Counts starts and crashes, so that a task that was scheduled before a crash can be dropped. */
  private epoch = 0;
  private pausedUntil = 0;
  private queuedEvents: Event[] = [];
  private readonly random: Random;
  private readonly clockRate: number;
  private readonly clockOffsetMs: number;
  private jumpedMs = 0;
  /** The error of the machine's wall clock, in ms. */
  wallClockErrorMs = 0;
  private lastNow = 0;

  constructor(
    readonly id: KioskId,
    member: Member,
    /** Stands for the hash of its link key. */
    readonly link: string,
    private readonly config: SimulatedConfig,
    private readonly site: World,
  ) {
    const { random } = site;
    this.random = random;
    this.member = member;
    this.keyring = this.loadKeyring();
    this.clockRate = 1 + (random.next() - 0.5) * 0.02;
    this.clockOffsetMs = random.int(0, 1_000_000);
  }

  get isAlive(): boolean {
    return this.engine !== null;
  }

  /** The state of the application. While the kiosk is down, it is the state at the time of the crash. */
  get shop(): ShopState {
    if (this.engine !== null) this.application = this.engine.shop as ShopState;
    return this.application;
  }

  get identity(): Identity {
    return { node: this.id, incarnation: this.member.incarnation };
  }

  get isPaused(): boolean {
    return this.site.now < this.pausedUntil;
  }

  get supports(): number {
    return this.config.supports;
  }

  /** Returns this kiosk's monotonic clock, in ms. */
  clock(): number {
    this.lastNow = Math.max(this.lastNow, Math.floor(this.clockOffsetMs + this.jumpedMs + this.site.now * this.clockRate));
    return this.lastNow;
  }

  /** Returns the wall clock of the kiosk's machine, in ms since 1970. */
  private wallClock(): number {
    return Math.floor(EPOCH_MS + this.wallClockErrorMs + this.jumpedMs + this.site.now * this.clockRate);
  }

  /** Moves the kiosk's clocks ahead, as if its machine had been asleep. */
  jumpClocks(ms: number): void {
    this.jumpedMs += ms;
    // Also set a new error for the wall clock: none, ahead or behind, depending on `ms`.
    this.wallClockErrorMs = [0, CLOCK_ERROR_MS, -CLOCK_ERROR_MS][ms % 3]!;
  }

  failDisk(): void {
    this.isDiskFailing = true;
  }

  repairDisk(): void {
    this.isDiskFailing = false;
  }

  start(): void {
    this.epoch += 1;
    const { disk } = this;
    if (this.ledgerFault !== null) this.storeInLedger([{ t: 'gap' }]);
    this.ledgerCounter = disk.ledger.length;
    disk.original = true;
    this.keyring = this.loadKeyring();
    this.engine = new Engine(
      {
        ...this.config,
        self: this.member,
        keyring: this.keyring,
        mayBootstrap: this.mayBootstrap && this.keyring.log === null,
        firstRound: this.epoch * 1_000_000,
        createId: () => String(++this.idCount),
        random: () => this.random.next(),
        clock: () => this.wallClock(),
      },
      { snapshot: disk.snapshot, promised: disk.promised, records: [...disk.records], ledger: disk.ledger, fences: disk.fences },
    );
    this.applied = disk.snapshot?.slot ?? 0;
    this.pendingPairs = new PendingPairs(this.identity, this.engine.paxos);
    this.site.checker.onRestart(this);
    this.input({ type: 'history', firstSlot: disk.firstSlot });
    if (disk.firstSlot > 1) this.fetchHistory();
  }

  /** Simulates a power cut. Any prefix of the current write may have reached the disk. */
  crash(): void {
    this.store(this.pendingJournalRecords.slice(0, this.random.int(0, this.pendingJournalRecords.length)), true);
    if (this.pendingLedgerRecords.length > 0)
      this.storeInLedger(this.pendingLedgerRecords.slice(0, this.random.int(0, this.pendingLedgerRecords.length)));
    this.application = this.shop;
    this.engine = null;
    this.epoch += 1;
    this.pendingJournalRecords = [];
    this.queuedEvents = [];
    this.pausedUntil = 0;
  }

  /**
   * Gives the kiosk an empty data folder and a new incarnation. If `remembersFolder` is true, the kiosk knows that it has lost an earlier
   * folder, and so will not bootstrap a site.
   */
  wipe(incarnation: string, remembersFolder: boolean): void {
    this.disk = { ...EMPTY_DISK, records: [] };
    this.highWaterMark = 0;
    this.ledgerCounter = null;
    this.member = { ...this.member, incarnation };
    this.mayBootstrap = !remembersFolder;
    this.stopped = null;
  }

  /** Drops the newest journal records although they were synced, and resets the high-water mark. */
  loseRecords(recordCount: number): void {
    this.disk.records.splice(Math.max(0, this.disk.records.length - recordCount));
    this.highWaterMark = 0;
  }

  /** Copies the disk, and returns a function that restores the copy. */
  backUpDisk(): () => void {
    const copy = { ...this.disk, records: [...this.disk.records] };
    const { incarnation } = this.member;
    return () => {
      if (!this.isAlive && this.member.incarnation === incarnation) this.disk = { ...copy, records: [...copy.records] };
    };
  }

  /** Moves the kiosk's data folder to another machine, which lacks the ledger's counter. */
  moveFolder(): void {
    this.disk.original = false;
    this.ledgerCounter = null;
  }

  /** Deletes the ledger's counter, and truncates the ledger to its first `keptRecords` records. The journal stays intact. */
  loseCounter(keptRecords: number): void {
    this.disk.ledger = this.disk.ledger.slice(0, keptRecords);
    this.ledgerCounter = null;
  }

  private get ledgerFault(): LedgerFault | null {
    const { ledger: records, original } = this.disk;
    return findLedgerFault({
      records,
      expectedCount: this.ledgerCounter,
      isOriginal: original,
      isJournalCurrent: original && this.highWaterMark > 0,
    });
  }

  /** The records of the ledger that are on disk and included in the ledger's counter. */
  get durableLedger(): readonly LedgerRecord[] {
    return this.disk.ledger.slice(0, this.ledgerCounter ?? 0);
  }

  /** Whether the disk lacks data that was written to it. A real kiosk then sets its data aside and begins a new incarnation. */
  get hasLostData(): boolean {
    if (this.ledgerFault?.discards === 'folder') return true;
    return this.disk.written < this.highWaterMark;
  }

  /** Pauses the process, like SIGSTOP or sleep. Its inputs are queued until it resumes. */
  pause(ms: number): void {
    this.pausedUntil = this.site.now + ms;
    const { epoch } = this;
    this.site.schedule.after(ms, () => {
      if (epoch !== this.epoch || this.isPaused) return;
      const events = this.queuedEvents;
      this.queuedEvents = [];
      for (const event of events) this.input(event);
    });
  }

  input(event: Event): void {
    if (this.engine === null) return;
    if (this.isPaused) {
      if (event.type !== 'tick') this.queuedEvents.push(event);
      return;
    }
    const effects = this.engine.step(this.clock(), event);
    this.pendingPairs?.onStep(this.disk.written);
    this.site.checker.onStep(this);
    for (const effect of effects) {
      const point = crashPointBefore(effect);
      if (point !== null && this.site.crashPoint(this, point)) return;
      this.execute(effect);
    }
  }

  private execute(effect: Effect): void {
    if (effect.type === 'append' || effect.type === 'append-ledger' || effect.type === 'save-snapshot') this.wroteAt = this.site.now;
    switch (effect.type) {
      case 'append':
        this.append(effect);
        return;
      case 'append-ledger':
        this.record(effect.records);
        return;
      case 'save-fences':
        this.saveFences(effect.fences);
        return;
      case 'save-snapshot':
        this.save(effect.snapshot);
        return;
      case 'send':
        this.site.send(this, effect.to, effect.message);
        return;
      case 'applied':
        this.applied = effect.entry.slot;
        if (!this.isExposed) this.site.checker.onApplied(this, effect.entry);
        this.site.onApplied(this.id, effect.entry);
        this.site.log(this.id, () => `applies ${formatForTrace(effect.entry)}`);
        return;
      case 'installed':
        assertRule(
          this.disk.snapshot === effect.snapshot,
          'durable first',
          `kiosk ${this.id} continues from a snapshot that it has not saved`,
        );
        this.applied = effect.snapshot.slot;
        this.site.log(this.id, `continues from the snapshot of slot ${effect.snapshot.slot}`);
        if (!this.isExposed) this.site.checker.onSnapshotInstalled(this, effect.snapshot);
        this.later(0, () => this.fetchHistory());
        return;
      case 'response':
        this.site.onResponse(this, effect.handle, effect.outcome);
        return;
      case 'read-response':
        this.site.onRead(this, effect.id, effect.confirmed);
        return;
      case 'save-keyring':
        this.saveKeyring();
        return;
      case 'read-hash':
        this.readHash(effect.slot);
        return;
      case 'refused-message':
      case 'logs-differ':
        this.site.log(this.id, `does not believe kiosk ${effect.kiosk}`);
        this.site.onAlarm(this.id, effect.kiosk);
        return;
      case 'lost-votes':
        this.isDiskNamed = true;
        return;
      case 'log':
        this.site.log(this.id, effect.line);
        return;
      case 'stop':
        this.stop(effect.why);
        return;
    }
  }

  /** Returns the keyring as a restart would find it. */
  loadKeyring(): Keyring {
    return new Keyring(this.config.uid, this.config.enrolments, this.savedKeyring);
  }

  /** Marks a kiosk as stolen here, and saves that, as a manager at this kiosk would. */
  markStolen(kiosk: KioskId): void {
    this.keyring.markStolen([kiosk]);
    this.writeKeyring();
  }

  private readHash(slot: Slot): void {
    this.later(this.site.syncMs(this), () => {
      const hash = slot < this.disk.firstSlot || this.isExposed ? null : this.site.checker.findHash(slot);
      this.input({ type: 'hash-read', slot, hash });
    });
  }

  private saveKeyring(): void {
    this.later(this.site.syncMs(this) + this.keyringDelayMs, () => this.writeKeyring());
  }

  private writeKeyring(): void {
    this.savedKeyring = this.keyring.serialize();
    this.keyring.savedCount = this.keyring.keys.length;
    this.site.onKeyringSaved(this);
  }

  private stop(why: StopReason): void {
    if (why.kind === 'divergence' && !this.isExposed) throw new Error(toEnglish(why.why));
    this.stopped = 'why' in why ? toEnglish(why.why) : why.kind === 'deceived' ? 'it was deceived' : 'update this kiosk';
    this.site.crash(this.id, `stops: ${this.stopped}`);
    if (!this.isExposed) this.site.checker.onStopped(this);
  }

  private append({ records, checkpoint }: Extract<Effect, { type: 'append' }>): void {
    this.pendingJournalRecords = records;
    this.later(this.site.syncMs(this), () => {
      if (this.crashIfDiskFailing()) return;
      this.pendingJournalRecords = [];
      const previousLength = this.disk.records.length;
      this.store(records);
      this.highWaterMark = this.disk.written;
      if (this.site.crashPoint(this, 'on disk')) return;
      if (checkpoint) {
        this.compactJournal(previousLength);
        if (this.site.crashPoint(this, 'dropped')) return;
      }
      this.input({ type: 'appended' });
    });
  }

  private record(records: readonly LedgerRecord[]): void {
    this.pendingLedgerRecords = records;
    this.later(this.site.syncMs(this), () => {
      if (this.crashIfDiskFailing()) return;
      this.storeInLedger(records);
      if (this.site.crashPoint(this, 'in ledger')) return;
      this.later(this.site.syncMs(this), () => {
        if (this.crashIfDiskFailing()) return;
        this.ledgerCounter = this.disk.ledger.length;
        this.site.checker.reserves.onLedger(this);
        if (!this.site.crashPoint(this, 'counted')) this.input({ type: 'ledger-appended' });
      });
    });
  }

  /** Writes the fences to disk. Each such write takes the same time, so they complete in the order in which they started. */
  private saveFences(fences: FencesByKind): void {
    this.later(FENCE_WRITE_MS, () => {
      if (this.crashIfDiskFailing()) return;
      this.disk.fences = fences;
      this.input({ type: 'fences-saved', fences });
    });
  }

  private storeInLedger(records: readonly LedgerRecord[]): void {
    this.pendingLedgerRecords = [];
    this.disk.ledger = [...this.disk.ledger, ...records.map((record) => ledgerRecordSchema.parse(JSON.parse(JSON.stringify(record))))];
    this.ledgers.set(this.member.incarnation, this.disk.ledger);
  }

  private save(snapshot: Snapshot): void {
    assertRule(this.shop.matchesEpochs, 'epochs', `the kiosks have changed at kiosk ${this.id} without a new epoch`);
    this.later(2 * this.site.syncMs(this), () => {
      if (this.crashIfDiskFailing()) return;
      this.disk.snapshot = snapshot;
      // A snapshot from another kiosk skips entries that this one never applied, so its history now starts after the snapshot.
      if (snapshot.slot > this.applied) this.disk.firstSlot = snapshot.slot + 1;
      this.site.checker.onSnapshot(this, snapshot.slot);
      if (!this.site.crashPoint(this, 'saved')) this.input({ type: 'snapshot-saved' });
    });
  }

  /**
   * Simulates the deletion of old journal files, by dropping a random prefix of the journal that has no entries above the snapshot.
   * @param previousLength number of records before the checkpoint
   */
  private compactJournal(previousLength: number): void {
    const { disk } = this;
    const slot = disk.snapshot?.slot ?? 0;
    const firstNeeded = disk.records.findIndex((record) => (record.t === 'accept' || record.t === 'learn') && record.slot > slot);
    const maxDropped = firstNeeded === -1 ? previousLength : Math.min(previousLength, firstNeeded);
    for (const record of disk.records.splice(0, this.random.int(0, maxDropped))) {
      if (record.t !== 'promise' && record.t !== 'accept') continue;
      if (compareBallots(record.ballot, disk.promised) > 0) disk.promised = record.ballot;
    }
  }

  /** Crashes the kiosk if its disk is failing, and returns whether it did. Any part of the write may have reached the disk. */
  private crashIfDiskFailing(): boolean {
    if (!this.isDiskFailing) return false;
    this.site.crash(this.id, 'exits because its disk failed');
    return true;
  }

  /** After installing a snapshot, fetches the history below it in the background. */
  private fetchHistory(): void {
    this.input({ type: 'history', firstSlot: this.disk.firstSlot });
    this.later(this.random.int(HISTORY_RETRY_MS.min, HISTORY_RETRY_MS.max), () => {
      if (this.disk.firstSlot === 1) return;
      if (this.site.canFetchHistory(this)) {
        this.disk.firstSlot = 1;
        this.input({ type: 'history', firstSlot: 1 });
      } else this.fetchHistory();
    });
  }

  /** Calls `run` after `ms`, unless the kiosk crashes first. If the kiosk is paused then, the call waits until it resumes. */
  private later(ms: number, run: () => void): void {
    const { epoch } = this;
    this.site.schedule.after(ms, () => {
      if (epoch !== this.epoch) return;
      if (this.isPaused) this.later(Math.max(1, this.pausedUntil - this.site.now), run);
      else run();
    });
  }

  private store(records: readonly JournalRecord[], isTorn = false): void {
    if (records.length === 0) return;
    // Pass the records through JSON and the real journal's schema, as writing and reading them would.
    const parsedRecords = records.map((record) => compiledRecordSchema.parse(JSON.parse(JSON.stringify(record))));
    for (const record of parsedRecords) {
      this.pendingPairs?.onRecord(record, this.disk.records, this.disk.written);
      this.disk.records.push(record);
      this.disk.written += 1;
    }
    this.site.checker.onDurable(this, parsedRecords, isTorn);
  }
}

function crashPointBefore(effect: Effect): CrashPoint | null {
  if (effect.type === 'stop' || effect.type === 'log' || effect.type === 'save-fences') return null;
  if (effect.type === 'save-keyring' || effect.type === 'refused-message') return null;
  if (effect.type === 'read-hash' || effect.type === 'logs-differ' || effect.type === 'lost-votes') return null;
  if (effect.type === 'read-response') return 'response';
  const isFromLedger = effect.type === 'response' && effect.outcome.kind === 'applied' && effect.outcome.fromLedger;
  return isFromLedger ? 'ledger response' : effect.type;
}
