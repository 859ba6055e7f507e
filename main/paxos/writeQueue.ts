import { invariant } from '../../shared/invariant';
import type { Envelope, Input, Lsn, Ready, WriteRequest } from './io';
import type { JournalRecord } from './journal';
import type { AnyApp, App } from './values';

/** Journal records that are appended in one write. A crash must keep all of them or none. */
export interface WriteBatch<A extends App = AnyApp> {
  readonly records: readonly JournalRecord<A>[];
  /**
   * True for the first batch after a snapshot, which may be empty. Once it is on disk, the older records may be deleted, except for the
   * entries and commit indexes above the snapshot. First save `Replica.promised`: a promise may be recorded only in a deleted `accept`.
   */
  readonly checkpoint: boolean;
}

/** What the end of a write makes possible. */
export interface FinishedWrite<A extends App = AnyApp> {
  /** The records that are now on disk. */
  readonly records: readonly JournalRecord<A>[];
  /** The messages that were waiting for them, and may now be sent. */
  readonly messages: readonly Envelope<A>[];
  /** The `durable` input to give to the replica. */
  readonly input: Input<A>;
}

interface QueuedBatch<A extends App> {
  readonly writes: WriteRequest<A>[];
  readonly checkpoint: boolean;
}

/**
 * Stands between a replica and its disk and network, and holds each message back until the records that it depends on are on disk.
 * Otherwise a node could crash and forget a vote that a leader has counted (Lamport, "Paxos Made Simple", section 2.5).
 *
 * Only one write runs at a time, and the records that are produced meanwhile share the next one. Like the replica, the queue does no I/O.
 * Each `Replica` object needs a new queue, and the driver sends only the messages that the queue returns.
 */
export class WriteQueue<A extends App = AnyApp> {
  /** The batch that is being appended to the journal, or null if no write is in progress. */
  private activeBatch: QueuedBatch<A> | null = null;
  private readonly queuedBatches: QueuedBatch<A>[] = [];
  private readonly heldMessages: Envelope<A>[] = [];
  private durableLsn: Lsn = 0;

  /** How many writes it takes until everything that has been added so far is on disk, including the one in progress. */
  get pendingCount(): number {
    return this.queuedBatches.length + (this.activeBatch === null ? 0 : 1);
  }

  /**
   * Takes the writes and messages of a `Ready`, and returns the messages that may be sent at once.
   * @param checkpoint true for the first `Ready` after a `snapshot` input; see `WriteBatch.checkpoint`
   */
  add({ writes, messages }: Pick<Ready<A>, 'writes' | 'messages'>, checkpoint: boolean): readonly Envelope<A>[] {
    this.queueWrites(writes, checkpoint);
    return this.release(messages);
  }

  /** Returns the batch to append now, or null if there is none or a write is in progress. Call it after `add` and `finishWrite`. */
  startWrite(): WriteBatch<A> | null {
    if (this.activeBatch !== null) return null;
    const batch = this.queuedBatches.shift();
    if (batch === undefined) return null;
    this.activeBatch = batch;
    return { records: batch.writes.map(({ record }) => record), checkpoint: batch.checkpoint };
  }

  /**
   * Call this once the batch from `startWrite` is synced to the disk. If the write has failed, the node must stop instead.
   * @throws InvariantError if no write is in progress
   */
  finishWrite(): FinishedWrite<A> {
    const { activeBatch } = this;
    invariant(activeBatch !== null, 'an append ended that was never started');
    this.activeBatch = null;
    this.durableLsn = activeBatch.writes.at(-1)?.lsn ?? this.durableLsn;
    return {
      records: activeBatch.writes.map(({ record }) => record),
      messages: this.release(this.heldMessages.splice(0)),
      input: { type: 'durable', lsn: this.durableLsn },
    };
  }

  private queueWrites(writes: readonly WriteRequest<A>[], checkpoint: boolean): void {
    if (writes.length === 0 && !checkpoint) return;
    let batch = this.queuedBatches.at(-1);
    if (checkpoint || batch === undefined || batch.checkpoint) {
      batch = { writes: [], checkpoint };
      this.queuedBatches.push(batch);
    }
    for (const write of writes) batch.writes.push(write);
  }

  /** Returns the messages whose records are on disk, and holds the others back. */
  private release(envelopes: readonly Envelope<A>[]): Envelope<A>[] {
    const released: Envelope<A>[] = [];
    for (const envelope of envelopes) {
      if (envelope.afterLsn > this.durableLsn) this.heldMessages.push(envelope);
      else released.push(envelope);
    }
    return released;
  }
}
