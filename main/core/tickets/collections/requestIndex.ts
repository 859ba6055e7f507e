import type { RequestId } from '../../../../shared/domain/ids';

/** The index is sharded by hash prefix, so a resize rehashes only one of 256 tables. */
const SHARD_BITS = 8;
const SHARD_COUNT = 1 << SHARD_BITS;
const CAPACITY_MIN = 16;
const MAX_LOAD_FACTOR = 0.7;
/** The offset basis and the prime of the 32-bit FNV-1a hash. */
const FNV_OFFSET_BASIS = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/**
 * A compact map from request ids to row numbers. It needs 8 bytes per bucket, whereas a Map of strings would need about 100 MB for a
 * million ids. Only hashes are stored, so the caller must confirm a match by reading the row. The index is sharded because resizing a
 * single table of three million ids blocked the process for longer than the election timeout.
 */
export class RequestIndex {
  private readonly tables = new Array<Table | undefined>(SHARD_COUNT);

  /** @param expectedCount how many ids are about to be added. Making room for them at once is faster than growing */
  constructor(private readonly expectedCount = 0) {}

  /** Returns the row of a request id, or null. `matches` is called for each row with the same hash, and must check that the id is equal. */
  find(id: RequestId, matches: (row: number) => boolean): number | null {
    const hash = hashRequestId(id);
    return this.getOrCreateTable(hash).find(hash, matches);
  }

  add(id: RequestId, row: number): void {
    const hash = hashRequestId(id);
    this.getOrCreateTable(hash).add(hash, row);
  }

  /** Like `add`, but reads the id from `length` ASCII bytes starting at `offset`, which avoids creating a string. */
  addBytes(view: DataView, offset: number, length: number, row: number): void {
    let hash = FNV_OFFSET_BASIS;
    for (let index = offset; index < offset + length; index += 1) hash = Math.imul(hash ^ view.getUint8(index), FNV_PRIME);
    hash = mixBits(hash);
    this.getOrCreateTable(hash).add(hash, row);
  }

  private getOrCreateTable(hash: number): Table {
    const index = hash >>> (32 - SHARD_BITS);
    this.tables[index] ??= new Table(this.expectedCount / SHARD_COUNT);
    return this.tables[index];
  }
}

/** A hash table with linear probing. Its capacity is a power of two. */
class Table {
  /** The row number plus 1 for each bucket; 0 marks an empty bucket. */
  private rows: Uint32Array;
  /** The hash of the id in each bucket, stored so that the table can grow without reading the rows. */
  private hashes: Uint32Array;
  private count = 0;

  constructor(expectedCount: number) {
    let capacity = CAPACITY_MIN;
    while (expectedCount > MAX_LOAD_FACTOR * capacity) capacity *= 2;
    [this.rows, this.hashes] = [new Uint32Array(capacity), new Uint32Array(capacity)];
  }

  find(hash: number, matches: (row: number) => boolean): number | null {
    const mask = this.rows.length - 1;
    for (let bucket = hash & mask; this.rows[bucket] !== 0; bucket = (bucket + 1) & mask) {
      const row = this.rows[bucket]! - 1;
      if (this.hashes[bucket] === hash && matches(row)) return row;
    }
    return null;
  }

  add(hash: number, row: number): void {
    if (this.count + 1 > MAX_LOAD_FACTOR * this.rows.length) this.grow();
    const mask = this.rows.length - 1;
    let bucket = hash & mask;
    while (this.rows[bucket] !== 0) bucket = (bucket + 1) & mask;
    this.rows[bucket] = row + 1;
    this.hashes[bucket] = hash;
    this.count += 1;
  }

  private grow(): void {
    const { rows, hashes } = this;
    this.rows = new Uint32Array(2 * rows.length);
    this.hashes = new Uint32Array(2 * rows.length);
    this.count = 0;
    for (let bucket = 0; bucket < rows.length; bucket += 1) if (rows[bucket] !== 0) this.add(hashes[bucket]!, rows[bucket]! - 1);
  }
}

function hashRequestId(id: RequestId): number {
  let hash = FNV_OFFSET_BASIS;
  for (let index = 0; index < id.length; index += 1) hash = Math.imul(hash ^ id.charCodeAt(index), FNV_PRIME);
  return mixBits(hash);
}

/** Mixes the high bits into the low ones. The low bits select the bucket, and the high bits select the table. */
function mixBits(hash: number): number {
  return (hash ^ (hash >>> 15)) >>> 0;
}
