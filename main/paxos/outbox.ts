import type { KioskId, Slot } from '../../shared/ballot';
import type { Amnesia, Envelope, Lsn, Ready, StateHash, WriteRequest } from './io';
import type { JournalRecord } from './journal';
import type { Message } from './messages';
import type { Millis } from './timing';
import type { RequestId, Snapshot } from './values';

/** Collects what the engine has to do until it takes it. */
export class Outbox {
  private writes: WriteRequest[] = [];
  private deferred: JournalRecord[] = [];
  private messages: Envelope[] = [];
  private reads: { id: RequestId; index: Slot }[] = [];
  private inFlight: RequestId[] = [];
  private snapshot: Snapshot | null = null;
  private amnesia: Amnesia | null = null;
  private divergence: StateHash | null = null;
  /** The writes that are not durable yet. Those of one moment share an item, which has the last record. */
  private readonly unsynced: { lsn: Lsn; readonly at: Millis }[] = [];
  private last: Lsn = 0;
  private durableTo: Lsn = 0;

  /** The newest record. */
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

  /** How long the oldest unfinished write has waited for the disk. */
  diskDelayMs(now: Millis): Millis {
    const [oldest] = this.unsynced;
    return oldest === undefined ? 0 : now - oldest.at;
  }

  /** Writes a record together with the next one, or at the next tick, to save a sync. No message may depend on it. */
  writeLater(record: JournalRecord): void {
    this.deferred.push(record);
  }

  /** Runs at every tick. */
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

  /** Sends at once: Accepts, heartbeats, chosen entries, requests. */
  send(to: KioskId, message: Message): void {
    this.messages.push({ to, message, after: 0 });
  }

  /** Sends once everything written so far is durable: the message is a vote. */
  sendAfterWrites(to: KioskId, message: Message): void {
    this.messages.push({ to, message, after: this.last });
  }

  /** Sends once everything up to this record is durable. */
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
