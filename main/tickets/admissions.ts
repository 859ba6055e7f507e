import type { Admission } from '../../shared/api/responses';
import { RequestIndex } from './requestIndex';
import { RowReader, Rows, RowWriter } from './rows';

/** A ticket: the row of its sale, and its index in the sale, from 0. */
export interface Key {
  readonly sale: number;
  readonly place: number;
}

/** in: somebody is inside with the ticket. out: that person has left, and may come back. */
type Standing = 'in' | 'out';

/** The last time that somebody was admitted with a ticket. */
export interface LastAdmission {
  readonly row: number;
  readonly standing: Standing;
  /** The person had been inside before. */
  readonly again: boolean;
  readonly admission: Admission;
}

/** Who was admitted with which ticket, in log order. */
export class Admissions {
  private readonly index = new RequestIndex();
  private readonly writer = new RowWriter();

  constructor(private readonly rows = new Rows()) {
    for (let row = rows.first; row < rows.count; row += 1) {
      const { view, at } = rows.read(row);
      this.index.addBytes(view, at, KEY_BYTES, row);
    }
  }

  /** Admits somebody who has not been inside, or has left. */
  add(key: Key, admission: Admission): void {
    const before = this.find(key);
    if (before !== null) this.rows.set(before.row, STATE_AT, PAST);
    this.write(key, { standing: 'in', again: before !== null, admission });
  }

  /** Gives a ticket another key. Does nothing if nobody was admitted with it. */
  move(from: Key, to: Key): void {
    const last = this.find(from);
    if (last === null) return;
    this.rows.set(last.row, STATE_AT, PAST);
    this.write(to, last);
  }

  private write(key: Key, { standing, again, admission: { slot, at, kiosk, clerk } }: Omit<LastAdmission, 'row'>): void {
    const state = standing === 'in' ? IN : OUT;
    const writer = this.writer.begin().u32(key.sale).u8(key.place).u8(state).u8(Number(again));
    const row = writer.whole(slot).whole(at).u8(kiosk).text(clerk).addTo(this.rows);
    const { view, at: start } = this.rows.read(row);
    this.index.addBytes(view, start, KEY_BYTES, row);
  }

  /** Null if nobody was admitted with the ticket, or that was undone. */
  find(key: Key): LastAdmission | null {
    const row = this.index.find(formatKey(key), (candidate) => {
      const reader = new RowReader(this.rows.read(candidate));
      return reader.u32() === key.sale && reader.u8() === key.place && reader.u8() !== PAST;
    });
    if (row === null) return null;
    const reader = new RowReader(this.rows.read(row)).skip(KEY_BYTES);
    const [state, again, slot, at, kiosk] = [reader.u8(), reader.u8(), reader.whole(), reader.whole(), reader.u8()];
    return { row, standing: state === IN ? 'in' : 'out', again: again === 1, admission: { slot, at, kiosk, clerk: reader.text() } };
  }

  /** The person leaves, and may come back. */
  leave({ row }: LastAdmission): void {
    this.rows.set(row, STATE_AT, OUT);
  }

  /** As if the person had not been admitted this time. */
  undo({ row, again }: LastAdmission): void {
    this.rows.set(row, STATE_AT, again ? OUT : PAST);
  }

  freeze(): readonly Uint8Array[] {
    return this.rows.freeze();
  }
}

/** Bytes of the key at the start of a row: sale (4) and index (1). */
const KEY_BYTES = 5;
const STATE_AT = KEY_BYTES;
/** States of a row. A past one was undone, or the person came back later. */
const IN = 0;
const OUT = 1;
const PAST = 2;

/** The key's bytes as a string, for the index of ids. */
function formatKey({ sale, place }: Key): string {
  return String.fromCharCode(sale >>> 24, (sale >>> 16) & 0xff, (sale >>> 8) & 0xff, sale & 0xff, place);
}
