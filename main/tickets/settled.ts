import type { CommandResult } from '../../shared/api/responses';
import type { Slot } from '../../shared/ballot';
import type { RequestId } from '../../shared/commands/fields';
import { RequestIndex } from './requestIndex';
import { RowReader, Rows, RowWriter } from './rows';

/** The fingerprint and the result of a request that did not make a sale. */
export interface Settled {
  readonly slot: Slot;
  readonly asked: string;
  readonly result: CommandResult;
}

/** Stores the results of requests, oldest first, each for a fixed number of slots. */
export class SettledTable {
  private index = new RequestIndex();
  private readonly writer = new RowWriter();

  /** Creates a table that keeps each result for `keptSlots` slots. */
  constructor(
    private readonly keptSlots: number,
    private readonly rows = new Rows(),
  ) {
    this.fillIndex();
  }

  /** Returns the result of a request, or null if it is unknown or has expired by slot `now`. */
  find(id: RequestId, now: Slot): Settled | null {
    const row = this.index.find(id, (candidate) => {
      const reader = new RowReader(this.rows.read(candidate));
      return reader.whole() + this.keptSlots >= now && reader.isAscii(id);
    });
    if (row === null) return null;
    const reader = new RowReader(this.rows.read(row));
    const slot = reader.whole();
    reader.skip(reader.u8());
    return { slot, asked: reader.text(), result: JSON.parse(reader.text()) as CommandResult };
  }

  add(slot: Slot, id: RequestId, asked: string, result: CommandResult): void {
    const row = this.writer.begin().whole(slot).ascii(id).text(asked).text(JSON.stringify(result)).addTo(this.rows);
    this.index.add(id, row);
  }

  /** Frees the memory of expired results. It is called once per slot. */
  expire(slot: Slot): void {
    if (this.rows.dropWhile((last) => new RowReader(this.rows.read(last)).whole() + this.keptSlots < slot)) this.fillIndex();
  }

  /** Number of the oldest row that is kept. */
  get first(): number {
    return this.rows.first;
  }

  freeze(): readonly Uint8Array[] {
    return this.rows.freeze();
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
