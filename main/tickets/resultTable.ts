import type { Slot } from '../../shared/ballot';
import type { CommandResult } from '../../shared/commands/results';
import type { RequestId } from '../../shared/domain/ids';
import { RequestIndex } from './requestIndex';
import { RowReader, type Rows, RowWriter } from './rows';

export interface StoredResult {
  readonly fingerprint: string;
  readonly result: CommandResult;
}

/** What a row has room for, beside the request's id and fingerprint. */
const RESULT_BYTES_MAX = 60_000;

export function canStore(result: CommandResult): boolean {
  return new TextEncoder().encode(JSON.stringify(result)).length <= RESULT_BYTES_MAX;
}

/** Stores the results of requests, oldest first, each for a fixed number of slots. */
export class ResultTable {
  private index = new RequestIndex();

  constructor(
    private readonly keptSlots: number,
    private readonly rows: Rows,
  ) {
    this.fillIndex();
  }

  /** Returns the result of a request, or null if it is unknown or has expired by slot `now`. */
  find(id: RequestId, now: Slot): StoredResult | null {
    const row = this.index.find(id, (candidate) => {
      const reader = new RowReader(this.rows.read(candidate));
      return reader.u53() + this.keptSlots >= now && reader.matchesAscii(id);
    });
    if (row === null) return null;
    const reader = new RowReader(this.rows.read(row)).skip(SLOT_BYTES);
    reader.skip(reader.u8());
    return { fingerprint: reader.text(), result: JSON.parse(reader.text()) as CommandResult };
  }

  add(slot: Slot, id: RequestId, fingerprint: string, result: CommandResult): void {
    const row = new RowWriter().u53(slot).ascii(id).text(fingerprint).text(JSON.stringify(result)).addTo(this.rows);
    this.index.add(id, row);
  }

  /** Frees the memory of expired results. It is called once per slot. */
  expire(slot: Slot): void {
    if (this.rows.dropWhile((last) => new RowReader(this.rows.read(last)).u53() + this.keptSlots < slot)) this.fillIndex();
  }

  private fillIndex(): void {
    this.index = new RequestIndex();
    for (let row = this.rows.first; row < this.rows.count; row += 1) {
      const reader = new RowReader(this.rows.read(row)).skip(SLOT_BYTES);
      this.index.add(reader.ascii(), row);
    }
  }
}

const SLOT_BYTES = 8;
