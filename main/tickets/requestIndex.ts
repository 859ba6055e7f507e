import type { RequestId } from '../../shared/domain/ids';

/** The ids are spread over 256 tables by the high bits of their hashes. Each table grows by itself, so that one step moves few ids. */
const TABLES_BITS = 8;
const TABLES = 1 << TABLES_BITS;
const CAPACITY_MIN = 16;
/** A table grows when it is fuller than this. */
const FULL = 0.7;
/** FNV-1a, 32 bits. */
const FNV_START = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/**
 * Finds the row of a request: hash tables of row numbers, 8 bytes a request. A map of strings would need about 100 MB for a million ids.
 * Two ids may have the same hash, so the caller compares the row. There are many small tables because growing a single one with three
 * million ids took longer than an election.
 */
export class RequestIndex {
  /** A table is created when it is first used. */
  private readonly tables = new Array<Table | undefined>(TABLES);

  /** The row with this id that `matches` accepts, or null. */
  find(id: RequestId, matches: (row: number) => boolean): number | null {
    const hash = hashRequestId(id);
    return this.findTable(hash).find(hash, matches);
  }

  add(id: RequestId, row: number): void {
    const hash = hashRequestId(id);
    this.findTable(hash).add(hash, row);
  }

  /** Adds an id that is stored as ASCII bytes in a table. */
  addBytes(view: DataView, at: number, length: number, row: number): void {
    let hash = FNV_START;
    for (let index = at; index < at + length; index += 1) hash = Math.imul(hash ^ view.getUint8(index), FNV_PRIME);
    hash = mixBits(hash);
    this.findTable(hash).add(hash, row);
  }

  private findTable(hash: number): Table {
    const index = hash >>> (32 - TABLES_BITS);
    this.tables[index] ??= new Table();
    return this.tables[index];
  }
}

/** Open addressing. The length is a power of two. */
class Table {
  /** The row number plus 1 for each bucket; 0 marks an empty bucket. */
  private rows = new Uint32Array(CAPACITY_MIN);
  /** Hash of each row's id, so that growing does not read the rows. */
  private hashes = new Uint32Array(CAPACITY_MIN);
  private count = 0;

  find(hash: number, matches: (row: number) => boolean): number | null {
    const mask = this.rows.length - 1;
    for (let at = hash & mask; this.rows[at] !== 0; at = (at + 1) & mask) {
      const row = this.rows[at]! - 1;
      if (this.hashes[at] === hash && matches(row)) return row;
    }
    return null;
  }

  add(hash: number, row: number): void {
    if (this.count + 1 > FULL * this.rows.length) this.grow();
    this.put(hash, row);
  }

  private put(hash: number, row: number): void {
    const mask = this.rows.length - 1;
    let at = hash & mask;
    while (this.rows[at] !== 0) at = (at + 1) & mask;
    this.rows[at] = row + 1;
    this.hashes[at] = hash;
    this.count += 1;
  }

  private grow(): void {
    const { rows, hashes } = this;
    this.rows = new Uint32Array(2 * rows.length);
    this.hashes = new Uint32Array(2 * rows.length);
    this.count = 0;
    for (let at = 0; at < rows.length; at += 1) if (rows[at] !== 0) this.put(hashes[at]!, rows[at]! - 1);
  }
}

function hashRequestId(id: RequestId): number {
  let hash = FNV_START;
  for (let index = 0; index < id.length; index += 1) hash = Math.imul(hash ^ id.charCodeAt(index), FNV_PRIME);
  return mixBits(hash);
}

/** Mixes the high bits into the low ones. The low bits select the bucket, and the high bits select the table. */
function mixBits(hash: number): number {
  return (hash ^ (hash >>> 15)) >>> 0;
}
