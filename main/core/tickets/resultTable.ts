import type { Slot } from '../../../shared/ballot';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { RequestId } from '../../../shared/domain/ids';
import { sha256 } from '../../lib/hash';
import { RequestIndex } from './collections/requestIndex';
import { measureText, ROW_BYTES_MAX, RowReader, type Rows, RowWriter } from './collections/rows';

export interface StoredResult {
  /** The command's fingerprint, or its digest if the row had no room for it. Compare it with `hasFingerprint`. */
  readonly fingerprint: string;
  readonly result: CommandResult;
}

export function hasFingerprint(stored: StoredResult, fingerprint: string): boolean {
  return stored.fingerprint === fingerprint || stored.fingerprint === sha256(fingerprint);
}

/** What a row has room for, beside the request's id and a short fingerprint. The log's results depend on it, so it must not change. */
const RESULT_BYTES_MAX = 60_000;

/** Reports whether a value fits into one row, as JSON. */
export function canStore(value: unknown): boolean {
  return new TextEncoder().encode(JSON.stringify(value)).length <= RESULT_BYTES_MAX;
}

/** A row certainly has room for this many characters. */
const PIECE_LENGTH = 15_000;
const PIECE_PATTERN = new RegExp(`.{1,${PIECE_LENGTH}}`, 'gsu');
/** Ends a piece of a result that goes on in the next row. JSON never has this character. */
const CONTINUED = '\n';

/**
 * Stores the results of requests, oldest first, each for a fixed number of slots. A row has the slot, the request's id, the fingerprint and
 * the result. A result's size depends on the state, so nothing can bound it beforehand: one that is too long goes on in rows without an id.
 */
export class ResultTable {
  private index = new RequestIndex();
  /** The oldest row in the index. It may have been dropped since. */
  private firstIndexed = 0;

  constructor(
    private readonly keptSlots: number,
    private readonly rows: Rows,
  ) {
    this.fillIndex();
  }

  /** Returns the result of a request, or null if it is unknown or has expired by slot `now`. */
  find(id: RequestId, now: Slot): StoredResult | null {
    const row = this.index.find(id, (candidate) => {
      if (candidate < this.rows.first) return false;
      const reader = new RowReader(this.rows.read(candidate));
      return reader.u53() + this.keptSlots >= now && reader.matchesAscii(id);
    });
    if (row === null) return null;
    let { fingerprint, json } = this.read(row);
    for (let next = row + 1; json.endsWith(CONTINUED); next += 1) json = json.slice(0, -1) + this.read(next).json;
    return { fingerprint, result: JSON.parse(json) as CommandResult };
  }

  add(slot: Slot, id: RequestId, fingerprint: string, result: CommandResult): void {
    const write = (key: string, identity: string, text: string) =>
      new RowWriter().u53(slot).ascii(key).text(identity).text(text).addTo(this.rows);
    const json = JSON.stringify(result);
    this.index.add(id, this.rows.count);
    const isShort = fingerprint.length + json.length <= PIECE_LENGTH;
    if (isShort || SLOT_BYTES + 1 + id.length + measureText(fingerprint) + measureText(json) <= ROW_BYTES_MAX) write(id, fingerprint, json);
    else {
      // A decoder would drop a byte order mark at the start of a piece.
      const pieces = json.replaceAll('\ufeff', '\\ufeff').match(PIECE_PATTERN)!;
      const [first, ...others] = pieces.map((piece, index, { length }) => (index < length - 1 ? piece + CONTINUED : piece));
      write(id, sha256(fingerprint), first!);
      for (const piece of others) write('', '', piece);
    }
  }

  private read(row: number): { fingerprint: string; json: string } {
    const reader = new RowReader(this.rows.read(row)).skip(SLOT_BYTES);
    reader.skip(reader.u8());
    return { fingerprint: reader.text(), json: reader.text() };
  }

  /** Frees the memory of expired results. It is called once per slot. */
  expire(slot: Slot): void {
    const { rows } = this;
    rows.dropWhile((last) => new RowReader(rows.read(last)).u53() + this.keptSlots < slot);
    // Filling reads every row, so it waits until the index has as many dropped rows as kept ones.
    if (rows.first - this.firstIndexed > rows.count - rows.first) this.fillIndex();
  }

  private fillIndex(): void {
    this.firstIndexed = this.rows.first;
    this.index = new RequestIndex(this.rows.count - this.rows.first);
    this.rows.forEach((row, view, start) => {
      const idLength = view.getUint8(start + SLOT_BYTES);
      if (idLength > 0) this.index.addBytes(view, start + SLOT_BYTES + 1, idLength, row);
    });
  }
}

const SLOT_BYTES = 8;
