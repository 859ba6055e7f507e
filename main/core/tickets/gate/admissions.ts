import type { Admission } from '../../../../shared/domain/sales/sales';
import { RequestIndex } from '../collections/requestIndex';
import { RowReader, Rows, RowWriter } from '../collections/rows';

/** Identifies a ticket by the row of its sale and its zero-based index in that sale. */
export interface TicketKey {
  readonly sale: number;
  readonly ticketIndex: number;
}

/**
 * The table of the sold tickets that are used, each with its last entry. Refunds, recoveries and screens ask it. The gate keeps it in step
 * with `Scans`, which knows a ticket only by what its code says.
 */
export class Admissions {
  private readonly index: RequestIndex;

  constructor(private readonly rows: Rows) {
    this.index = new RequestIndex(rows.count);
    rows.forEach((row, view, start) => {
      this.index.addBytes(view, start, KEY_BYTES, row);
    });
  }

  /** Returns the tickets that were ever admitted and whose `sale` is from `first` to `last`. A ticket may be listed more than once. */
  listKeys(first: number, last: number): TicketKey[] {
    const keys: TicketKey[] = [];
    for (let row = this.rows.first; row < this.rows.count; row += 1) {
      const reader = new RowReader(this.rows.read(row));
      const key = { sale: reader.u32(), ticketIndex: reader.u8() };
      if (key.sale >= first && key.sale <= last) keys.push(key);
    }
    return keys;
  }

  /** Returns a new table with the used tickets whose `sale` is at least `first`. */
  copyFrom(first: number): Admissions {
    const copy = new Admissions(new Rows());
    for (const key of this.listKeys(first, Number.POSITIVE_INFINITY)) copy.set(key, this.find(key));
    return copy;
  }

  /** Sets a ticket's last entry. Null makes the ticket unused. */
  set(key: TicketKey, admission: Admission | null): void {
    const previousRow = this.findRow(key);
    if (previousRow !== null) this.rows.setByte(previousRow, KEY_BYTES, STATE_OBSOLETE);
    if (admission === null) return;
    const writer = new RowWriter().u32(key.sale).u8(key.ticketIndex);
    writer.u8(admission.manual ? STATE_MANUAL : STATE_SCANNED);
    writer.u53(admission.slot).u53(admission.at).u8(admission.kiosk).text(admission.clerk);
    this.index.add(encodeKey(key), writer.addTo(this.rows));
  }

  /** Moves the last entry of a ticket to another key. Does nothing if the ticket is unused. */
  move(from: TicketKey, to: TicketKey): void {
    const admission = this.find(from);
    this.set(from, null);
    if (admission !== null) this.set(to, admission);
  }

  /** Returns the last entry of a ticket, or null if it is unused. */
  find(key: TicketKey): Admission | null {
    const row = this.findRow(key);
    if (row === null) return null;
    const reader = new RowReader(this.rows.read(row)).skip(KEY_BYTES);
    const [state, slot, at, kiosk] = [reader.u8(), reader.u53(), reader.u53(), reader.u8()];
    return { slot, at, kiosk, clerk: reader.text(), ...(state === STATE_MANUAL && { manual: true as const }) };
  }

  private findRow(key: TicketKey): number | null {
    return this.index.find(encodeKey(key), (candidate) => {
      const reader = new RowReader(this.rows.read(candidate));
      return reader.u32() === key.sale && reader.u8() === key.ticketIndex && reader.u8() !== STATE_OBSOLETE;
    });
  }
}

/** The size in bytes of the key at the start of a row: the sale's row number (4) and the ticket index (1). */
const KEY_BYTES = 5;
/** The values of the byte that follows the key. STATE_OBSOLETE marks a row that was undone or superseded. */
const STATE_SCANNED = 0;
const STATE_MANUAL = 1;
const STATE_OBSOLETE = 2;

/** Encodes a key as a string with one character per byte, which is the form that `RequestIndex` hashes. */
function encodeKey({ sale, ticketIndex }: TicketKey): string {
  return String.fromCharCode(sale >>> 24, (sale >>> 16) & 0xff, (sale >>> 8) & 0xff, sale & 0xff, ticketIndex);
}
