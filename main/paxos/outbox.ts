import type { KioskId, Slot } from '../../shared/ballot';
import type { Amnesia, Envelope, Lsn, Ready, StateHash, WriteRequest } from './io';
import type { JournalRecord } from './journal';
import type { Message } from './messages';
import type { Millis } from './timing';
import type { RequestId, Snapshot } from './values';

/** Collects the output of a replica until the driver takes it, and tracks which journal records are on disk. */
export class Outbox {
  private writes: WriteRequest[] = [];
  private deferred: JournalRecord[] = [];
  private messages: Envelope[] = [];
  private reads: { id: RequestId; index: Slot }[] = [];
  private inFlight: RequestId[] = [];
  private snapshot: Snapshot | null = null;
  private amnesia: Amnesia | null = null;
  private divergence: StateHash | null = null;
  /**
   * The times of the writes that are not yet on disk, oldest first. Writes made at the same time share one item, which has the last
   * LSN.
   */
  private readonly unsynced: { lsn: Lsn; readonly at: Millis }[] = [];
  private last: Lsn = 0;
  private durableTo: Lsn = 0;

  /** The LSN of the newest record. */
  get lastLsn(): Lsn {
    return this.last;
  }

  isDurable(lsn: Lsn): boolean {
    return lsn <= this.durableTo;
  }

  setDurable(lsn: Lsn): void {
    if (lsn <= this.durableTo) return;
    this.durableTo = lsn;
    while (this.unsynced.length > 0 && this.unsynced[0]!.lsn <= lsn) this.unsynced.shift();
  }

  /** Returns how long the oldest unsynced record has been waiting, or 0 if there is none. */
  diskDelayMs(now: Millis): Millis {
    const [oldest] = this.unsynced;
    return oldest === undefined ? 0 : now - oldest.at;
  }

  /** Defers a record until the next write or the next tick, which saves a sync. No message may depend on it. */
  writeLater(record: JournalRecord): void {
    this.deferred.push(record);
  }

  writeDeferred(now: Millis): void {
    const records = this.deferred;
    this.deferred = [];
    for (const record of records) this.write(record, now);
  }

  write(record: JournalRecord, now: Millis): Lsn {
    if (this.deferred.length > 0) this.writeDeferred(now);
    this.last += 1;
    const newest = this.unsynced.at(-1);
    if (newest?.at === now) newest.lsn = this.last;
    else this.unsynced.push({ lsn: this.last, at: now });
    this.writes.push({ lsn: this.last, record });
    return this.last;
  }

  /** Sends a message without waiting for the disk. It must not be a vote. */
  send(to: KioskId, message: Message): void {
    this.messages.push({ to, message, after: 0 });
  }

  /** Sends a message once all records written so far are on disk. Votes are sent this way. */
  sendAfterWrites(to: KioskId, message: Message): void {
    this.messages.push({ to, message, after: this.last });
  }

  /** Sends a message once all records up to `lsn` are on disk. */
  sendAfter(lsn: Lsn, to: KioskId, message: Message): void {
    this.messages.push({ to, message, after: lsn });
  }

  readReady(id: RequestId, index: Slot): void {
    this.reads.push({ id, index });
  }

  markInFlight(id: RequestId): void {
    this.inFlight.push(id);
  }

  install(snapshot: Snapshot): void {
    this.snapshot = snapshot;
  }

  reportAmnesia(evidence: Amnesia): void {
    this.amnesia ??= evidence;
  }

  reportDivergence(own: StateHash): void {
    this.divergence ??= own;
  }

  /** Returns the collected output and clears it. Faults are not cleared, so that a driver cannot miss one. */
  take(committed: Ready['committed']): Ready {
    const ready: Ready = {
      writes: this.writes,
      messages: this.messages,
      committed,
      reads: this.reads,
      inFlight: this.inFlight,
      install: this.snapshot,
      amnesia: this.amnesia,
      divergence: this.divergence,
    };
    this.snapshot = null;
    this.writes = [];
    this.messages = [];
    this.reads = [];
    this.inFlight = [];
    return ready;
  }
}
