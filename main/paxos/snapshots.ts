import type { NodeId, Slot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { sha256 } from '../lib/hash';
import { ChunkSizer } from './chunkSizer';
import type { Core } from './core';
import type { Neighbour } from './failureDetector';
import type { MessageOf } from './messages';
import { type Millis, SNAPSHOT_RETENTION_MS, SNAPSHOT_RETRY_MS } from './timing';
import { type Identity, SNAPSHOT_PART_BYTES, type Snapshot, type SnapshotPart } from './values';

/** The progress of a transfer, counted in snapshot parts or in slots. */
export interface Progress {
  readonly done: number;
  readonly total: number;
}

/** The state of a snapshot that is being fetched. */
interface Download {
  /** The peer that is sending the snapshot. It is null after that peer is lost, until another peer resumes the transfer. */
  from: NodeId | null;
  /** The snapshot's digest and slot, or '' and 0 until the first chunk arrives. */
  readonly digest: string;
  readonly slot: Slot;
  readonly hash: string;
  /** The total number of parts in the snapshot. */
  readonly partCount: number;
  /** The parts that have arrived completely. */
  readonly parts: SnapshotPart[];
  /** The chunks received so far for the next part. */
  readonly chunks: Uint8Array[];
  requestedAt: Millis;
  /** When the transfer from this peer began, or its latest chunk arrived. */
  advancedAt: Millis;
}

/**
 * Transfers snapshots, in chunks, to nodes that need entries which have been compacted. The receiver drives the transfer: it requests
 * each chunk, repeats lost requests, and resumes after an interruption. Its old state stays in place until the new snapshot is complete,
 * verified and on disk.
 *
 * A snapshot is identified by a digest of its bytes, because two nodes may encode the same state differently.
 */
export class SnapshotExchange {
  /** How many chunks have arrived since this node started, including those that came too late to be used. */
  chunkCount = 0;
  private newest: Snapshot | null = null;
  /** Snapshots that a peer is fetching. They are kept when a newer one appears, so that a slow transfer can finish. */
  private readonly pinned = new Map<string, { readonly snapshot: Snapshot; requestedAt: Millis }>();
  private download: Download | null = null;
  /** When each peer last sent an unusable snapshot, or none at all. */
  private readonly rejectedAt = new Map<NodeId, Millis>();
  private readonly chunkSizer = new ChunkSizer(SNAPSHOT_PART_BYTES);

  constructor(private readonly core: Core) {}

  /** Whether a snapshot is being fetched or installed. No log pages are requested meanwhile. */
  get isBusy(): boolean {
    return (this.download !== null && this.download.from !== null) || this.core.installing;
  }

  get progress(): Progress | null {
    if (this.core.installing) return { done: 1, total: 1 };
    return this.download === null || !this.isBusy
      ? null
      : { done: this.download.parts.length, total: Math.max(1, this.download.partCount) };
  }

  /**
   * Sets the snapshot that is served to peers.
   * @throws InvariantError if their schema would refuse its pages
   */
  offer(snapshot: Snapshot): void {
    const { hash, parts } = snapshot;
    const fits = ({ bytes }: SnapshotPart) => bytes.length > 0 && bytes.length <= SNAPSHOT_PART_BYTES;
    invariant(hash.length <= 64 && parts.length > 0 && parts.every(fits), "a snapshot's hash or parts have a wrong size");
    this.newest = snapshot;
  }

  /** Starts or resumes a transfer from this peer, unless one is running. Returns false if the peer has just sent an unusable snapshot. */
  start(from: NodeId): boolean {
    if (this.isBusy) return true;
    if (this.core.now - (this.rejectedAt.get(from) ?? Number.NEGATIVE_INFINITY) < SNAPSHOT_RETRY_MS) return false;
    if (this.download === null || this.download.slot <= this.core.log.commitIndex)
      this.download = { ...EMPTY_DOWNLOAD, parts: [], chunks: [] };
    this.download.from = from;
    this.download.advancedAt = this.core.now;
    this.requestChunk(this.download);
    return true;
  }

  onRequest(from: Identity, message: MessageOf<'snapshot-request'>): void {
    const snapshot = this.pinned.get(message.digest)?.snapshot ?? this.newest;
    if (snapshot === null) return;
    const digest = computeDigest(snapshot);
    this.pinned.set(digest, { snapshot, requestedAt: this.core.now });
    // If this node lacks the requested snapshot, send the beginning of the newest one.
    const isAvailable = digest === message.digest && message.part < snapshot.parts.length;
    const [part, at] = isAvailable ? [message.part, message.at] : [0, 0];
    this.core.out.send(from.node, toSnapshotPage(snapshot, part, at, message.bytes));
  }

  onPage(from: Identity, message: MessageOf<'snapshot-page'>): void {
    this.chunkCount += 1;
    if (this.download === null || this.download.from !== from.node) return;
    if (message.slot <= this.core.log.commitIndex) {
      this.download = null;
      return;
    }
    const { digest, slot, hash, parts: partCount, kind, part, at, size, bytes } = message;
    // The peer has sent the beginning of another snapshot, so start over with that one.
    if (digest !== this.download.digest && part === 0 && at === 0)
      this.download = { ...this.download, digest, slot, hash, partCount, parts: [], chunks: [] };
    const { download } = this;
    if (digest !== download.digest) return;
    // Ignore a chunk that is not the next one, such as a duplicate.
    if (part !== download.parts.length || at !== totalLength(download.chunks) || bytes.length === 0) return;
    this.chunkSizer.onArrival(this.core.now - download.requestedAt, this.core.detector.estimateRoundTrip(from.node));
    download.advancedAt = this.core.now;
    download.chunks.push(bytes);
    if (totalLength(download.chunks) >= size) download.parts.push({ kind, bytes: concat(download.chunks.splice(0)) });
    if (download.parts.length < download.partCount) {
      this.requestChunk(download);
      return;
    }
    this.download = null;
    const snapshot = { slot: download.slot, hash: download.hash, parts: download.parts };
    if (computeDigest(snapshot) !== digest || !this.core.config.canRestore(snapshot, from.node)) {
      this.rejectedAt.set(from.node, this.core.now);
      return;
    }
    this.core.installing = true;
    this.core.out.install(snapshot);
  }

  onDisconnected(node: NodeId): void {
    if (this.download?.from === node) this.download.from = null;
  }

  tick(): void {
    const { now } = this.core;
    for (const [digest, { requestedAt }] of this.pinned) if (now - requestedAt > SNAPSHOT_RETENTION_MS) this.pinned.delete(digest);
    const { download } = this;
    if (
      download === null ||
      download.from === null ||
      !this.chunkSizer.isLate(now - download.requestedAt, this.core.detector.estimateRoundTrip(download.from))
    )
      return;
    this.chunkSizer.onTimeout();
    const source = this.core.detector.neighbour(download.from);
    // A peer may respond to every heartbeat and still send no chunk. If another peer has the missing entries, that one gets a turn.
    const hasMore = ({ peer, status }: Neighbour) => peer.node !== download.from && (status?.commitIndex ?? 0) > this.core.log.commitIndex;
    const isStuck = now - download.advancedAt > SNAPSHOT_RETRY_MS && this.core.detector.allNeighbours().some(hasMore);
    if (isStuck) this.rejectedAt.set(download.from, now);
    if (isStuck || source === undefined || !this.core.detector.isReachable(source)) download.from = null;
    else this.requestChunk(download);
  }

  private requestChunk(download: Download): void {
    download.requestedAt = this.core.now;
    const at = totalLength(download.chunks);
    this.core.out.send(download.from!, {
      t: 'snapshot-request',
      digest: download.digest,
      part: download.parts.length,
      at,
      bytes: this.chunkSizer.bytes,
    });
  }
}

const EMPTY_DOWNLOAD = { from: null, digest: '', slot: 0, hash: '', partCount: 0, requestedAt: 0, advancedAt: 0 };

/** Returns the page with up to `length` bytes of a part, from offset `at`. */
export function toSnapshotPage(snapshot: Snapshot, part: number, at: number, length: number): MessageOf<'snapshot-page'> {
  const { slot, hash, parts } = snapshot;
  const { kind, bytes } = parts[part]!;
  const whole = { digest: computeDigest(snapshot), slot, hash, parts: parts.length };
  return { t: 'snapshot-page', ...whole, part, kind, size: bytes.length, at, bytes: bytes.subarray(at, at + length) };
}

/** The digests of snapshots and of their parts. Neither ever changes, and successive snapshots share most parts. */
const digests = new WeakMap<Snapshot | Uint8Array, string>();

function computeDigest(snapshot: Snapshot): string {
  const cached = (key: Snapshot | Uint8Array, compute: () => string) => digests.get(key) ?? digests.set(key, compute()).get(key)!;
  const describe = ({ kind, bytes }: SnapshotPart) => [kind, cached(bytes, () => sha256(bytes))];
  return cached(snapshot, () => sha256(JSON.stringify([snapshot.slot, snapshot.hash, snapshot.parts.map(describe)])));
}

function totalLength(pieces: readonly Uint8Array[]): number {
  return pieces.reduce((sum, { length }) => sum + length, 0);
}

function concat(pieces: readonly Uint8Array[]): Uint8Array {
  const result = new Uint8Array(totalLength(pieces));
  let offset = 0;
  for (const piece of pieces) {
    result.set(piece, offset);
    offset += piece.length;
  }
  return result;
}
