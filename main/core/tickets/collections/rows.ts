import { InvariantError, invariant } from '../../../../shared/invariant';
import { SNAPSHOT_PART_BYTES } from '../../formats/snapshot';

/** The size of each row's length prefix. */
const LENGTH_BYTES = 2;
export const ROW_BYTES_MAX = 0xffff;

interface Chunk {
  /** The row number of this chunk's first row. */
  readonly firstRow: number;
  bytes: Uint8Array;
  view: DataView;
  usedBytes: number;
  /** The byte offset of each row, just past its length prefix. */
  rowOffsets: Uint32Array;
  /** How many rows this chunk holds. */
  rowCount: number;
  /** True if a snapshot refers to these bytes. They must then be copied before they are changed. */
  isShared: boolean;
}

/** A view of a row in the table's own memory. It is valid only until the table changes. */
export interface Row {
  readonly view: DataView;
  /** The byte offset of the row in `view`. */
  readonly start: number;
}

/**
 * A table of binary rows, numbered from 0. Rows are appended to chunks of SNAPSHOT_PART_BYTES. Stored this way, a million sales need a
 * sixth of the memory that objects would. Full chunks are written to disk and sent to other kiosks as they are, and unchanged chunks are
 * shared with snapshots.
 */
export class Rows {
  private chunks: Chunk[] = [];
  private nextRow = 0;

  /** How many rows have been added, including those that were dropped since. */
  get count(): number {
    return this.nextRow;
  }

  /** The row number of the oldest row that has not been dropped. */
  get first(): number {
    return this.chunks[0]?.firstRow ?? this.nextRow;
  }

  /** Appends a copy of the first `length` bytes, and returns the new row's number. It throws InvariantError if the row is too long. */
  add(bytes: Uint8Array, length: number): number {
    invariant(length <= ROW_BYTES_MAX, `a row of ${length} bytes is too long`);
    let chunk = this.chunks.at(-1);
    if (chunk === undefined || chunk.usedBytes + LENGTH_BYTES + length > chunk.bytes.length) chunk = this.addChunk();
    chunk.view.setUint16(chunk.usedBytes, length);
    const start = chunk.usedBytes + LENGTH_BYTES;
    chunk.bytes.set(bytes.subarray(0, length), start);
    addRowOffset(chunk, start);
    chunk.usedBytes = start + length;
    this.nextRow += 1;
    return this.nextRow - 1;
  }

  /** Returns a view of a row. It throws InvariantError if there is no such row. */
  read(row: number): Row {
    const chunk = this.findChunk(row);
    return { view: chunk.view, start: chunk.rowOffsets[row - chunk.firstRow]! };
  }

  /** Calls `visit` with each row, oldest first. It is faster than reading them one by one. */
  forEach(visit: (row: number, view: DataView, start: number) => void): void {
    for (const { firstRow, view, rowOffsets, rowCount } of this.chunks)
      for (let index = 0; index < rowCount; index += 1) visit(firstRow + index, view, rowOffsets[index]!);
  }

  /** Sets one byte of a row, copying its chunk first if a snapshot shares it. */
  setByte(row: number, offset: number, value: number): void {
    const chunk = this.findChunk(row);
    if (chunk.isShared) {
      // Copy with the constructor, because a snapshot read from disk consists of Buffers, whose `slice` does not copy.
      chunk.bytes = new Uint8Array(chunk.bytes);
      chunk.view = toDataView(chunk.bytes);
      chunk.isShared = false;
    }
    chunk.bytes[chunk.rowOffsets[row - chunk.firstRow]! + offset] = value;
  }

  /**
   * Drops expired chunks, oldest first. A chunk has expired if `isExpired` is true for its last row. The newest chunk is always kept.
   * Returns whether any chunk was dropped.
   */
  dropWhile(isExpired: (lastRow: number) => boolean): boolean {
    let dropCount = 0;
    while (dropCount + 1 < this.chunks.length && isExpired(this.chunks[dropCount + 1]!.firstRow - 1)) dropCount += 1;
    this.chunks.splice(0, dropCount);
    return dropCount > 0;
  }

  /** Returns the chunks for a snapshot, oldest first. Later changes to the table do not affect them (copy on write). */
  freeze(): readonly Uint8Array[] {
    return this.chunks.map((chunk, index) => {
      // Copy the last chunk, because rows are still being appended to it. The others are shared with the snapshot.
      if (index === this.chunks.length - 1) return chunk.bytes.slice(0, chunk.usedBytes);
      if (chunk.bytes.length !== chunk.usedBytes) chunk.bytes = chunk.bytes.subarray(0, chunk.usedBytes);
      chunk.isShared = true;
      return chunk.bytes;
    });
  }

  /**
   * Rebuilds a table from the chunks of a snapshot.
   * @param first the number of the first row in the first chunk
   * @throws InvariantError if a chunk is malformed
   */
  static restore(chunks: readonly Uint8Array[], first: number): Rows {
    const rows = new Rows();
    rows.nextRow = first;
    for (const [index, bytes] of chunks.entries()) {
      const isLast = index === chunks.length - 1;
      // The last chunk will grow, so it needs memory of its own.
      const chunk = rows.addChunk(isLast ? copyToFullSizeBuffer(bytes) : bytes);
      chunk.usedBytes = bytes.length;
      chunk.isShared = !isLast;
      let position = 0;
      for (; position + LENGTH_BYTES <= chunk.usedBytes; position += LENGTH_BYTES + chunk.view.getUint16(position))
        addRowOffset(chunk, position + LENGTH_BYTES);
      invariant(position === chunk.usedBytes, 'a table of the snapshot ends within a row');
      invariant(chunk.rowCount > 0, 'a table of the snapshot has an empty part');
      rows.nextRow += chunk.rowCount;
    }
    return rows;
  }

  private addChunk(bytes: Uint8Array = new Uint8Array(SNAPSHOT_PART_BYTES)): Chunk {
    const previous = this.chunks.at(-1);
    if (previous !== undefined) previous.rowOffsets = previous.rowOffsets.slice(0, previous.rowCount);
    const chunk: Chunk = {
      firstRow: this.nextRow,
      bytes,
      view: toDataView(bytes),
      usedBytes: 0,
      rowOffsets: NO_OFFSETS,
      rowCount: 0,
      isShared: false,
    };
    this.chunks.push(chunk);
    return chunk;
  }

  private findChunk(row: number): Chunk {
    // This is a hot path, so it avoids `invariant`, which would build the message on every call.
    if (!(row >= this.first && row < this.nextRow))
      throw new InvariantError(`there is no row ${row} between ${this.first} and ${this.nextRow}`);
    let low = 0;
    let high = this.chunks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.chunks[middle]!.firstRow <= row) low = middle;
      else high = middle - 1;
    }
    return this.chunks[low]!;
  }
}

const NO_OFFSETS = new Uint32Array(0);
const MIN_OFFSETS_CAPACITY = 256;

function addRowOffset(chunk: Chunk, start: number): void {
  if (chunk.rowCount === chunk.rowOffsets.length) {
    const grown = new Uint32Array(Math.max(MIN_OFFSETS_CAPACITY, 2 * chunk.rowCount));
    grown.set(chunk.rowOffsets);
    chunk.rowOffsets = grown;
  }
  chunk.rowOffsets[chunk.rowCount] = start;
  chunk.rowCount += 1;
}

function toDataView(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

function copyToFullSizeBuffer(bytes: Uint8Array): Uint8Array {
  const buffer = new Uint8Array(Math.max(SNAPSHOT_PART_BYTES, bytes.length));
  buffer.set(bytes);
  return buffer;
}

/** It has room for the largest sale that the log's schema accepts, so that a writer can tell whether it fits a row. */
const writeBuffer = new Uint8Array(3 * ROW_BYTES_MAX);
const writeView = toDataView(writeBuffer);

/** Writes the fields of one row. All writers share one buffer, so a row must be added to its table before the next one is begun. */
export class RowWriter {
  private position = 0;

  u8(value: number): this {
    writeView.setUint8(this.position, value);
    this.position += 1;
    return this;
  }

  u16(value: number): this {
    writeView.setUint16(this.position, value);
    this.position += 2;
    return this;
  }

  u32(value: number): this {
    writeView.setUint32(this.position, value);
    this.position += 4;
    return this;
  }

  /** Writes an integer of up to 53 bits, such as a slot or a time in ms, in 8 bytes. */
  u53(value: number): this {
    writeView.setFloat64(this.position, value);
    this.position += 8;
    return this;
  }

  /** Writes an ASCII string of at most 255 characters, prefixed with its length. */
  ascii(text: string): this {
    this.u8(text.length);
    for (let index = 0; index < text.length; index += 1) this.u8(text.charCodeAt(index));
    return this;
  }

  /** Writes a UTF-8 string, prefixed with its length in bytes. */
  text(text: string): this {
    const start = this.position + 2;
    const { read, written } = encoder.encodeInto(text, writeBuffer.subarray(start));
    invariant(read === text.length, 'a text is too long for its row');
    this.u16(written);
    this.position = start + written;
    return this;
  }

  zeros(count: number): this {
    writeBuffer.fill(0, this.position, this.position + count);
    this.position += count;
    return this;
  }

  get fits(): boolean {
    return this.position <= ROW_BYTES_MAX;
  }

  addTo(rows: Rows): number {
    return rows.add(writeBuffer, this.position);
  }
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** Returns how many bytes a text takes in a row, with its length. */
export function measureText(text: string): number {
  return LENGTH_BYTES + encoder.encode(text).length;
}

/** Reads the fields of a row in the order they were written. */
export class RowReader {
  private position: number;

  constructor(private readonly row: Row) {
    this.position = row.start;
  }

  get offset(): number {
    return this.position - this.row.start;
  }

  u8(): number {
    this.position += 1;
    return this.row.view.getUint8(this.position - 1);
  }

  u16(): number {
    this.position += 2;
    return this.row.view.getUint16(this.position - 2);
  }

  u32(): number {
    this.position += 4;
    return this.row.view.getUint32(this.position - 4);
  }

  u53(): number {
    this.position += 8;
    return this.row.view.getFloat64(this.position - 8);
  }

  ascii(): string {
    const length = this.u8();
    let text = '';
    for (let index = 0; index < length; index += 1) text += String.fromCharCode(this.row.view.getUint8(this.position + index));
    this.position += length;
    return text;
  }

  /** Reads an ASCII string and reports whether it equals `text`, without allocating. */
  matchesAscii(text: string): boolean {
    const length = this.u8();
    const { position } = this;
    this.position += length;
    if (length !== text.length) return false;
    for (let index = 0; index < length; index += 1) if (this.row.view.getUint8(position + index) !== text.charCodeAt(index)) return false;
    return true;
  }

  text(): string {
    const length = this.u16();
    const { buffer, byteOffset } = this.row.view;
    this.position += length;
    return decoder.decode(new Uint8Array(buffer, byteOffset + this.position - length, length));
  }

  skip(count: number): this {
    this.position += count;
    return this;
  }
}
