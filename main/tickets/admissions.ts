import type { Admission } from '../../shared/domain/sales';
import { RequestIndex } from './requestIndex';
import { RowReader, type Rows, RowWriter } from './rows';

/** Identifies a ticket by the row of its sale and its zero-based index in that sale. */
export interface TicketKey {
  readonly sale: number;
  readonly ticketIndex: number;
}

/** A ticket's most recent admission, and whether its holder is still inside. */
export interface AdmissionState {
  /** Whether the holder of the ticket is inside, or has left and may re-enter. */
  readonly presence: 'in' | 'out';
  /** True if this was a re-entry. */
  readonly isReentry: boolean;
  readonly admission: Admission;
  /** When the holder was checked out, in ms since 1970. Omitted if the holder is inside or the time is unknown. */
  readonly leftAt?: number;
}

export interface LastAdmission extends AdmissionState {
  readonly row: number;
}

/** The table of admissions at the gates, in log order. */
export class Admissions {
  private readonly index = new RequestIndex();

  constructor(private readonly rows: Rows) {
    for (let row = rows.first; row < rows.count; row += 1) {
      const { view, start } = rows.read(row);
      this.index.addBytes(view, start, KEY_BYTES, row);
    }
  }

  /** The number of rows. */
  get count(): number {
    return this.rows.count;
  }

  /** Returns the ticket that a row is about. */
  readKey(row: number): TicketKey {
    const reader = new RowReader(this.rows.read(row));
    return { sale: reader.u32(), ticketIndex: reader.u8() };
  }

  /** Returns the tickets that were ever admitted and whose `sale` is from `first` to `last`. A ticket may be listed more than once. */
  listKeys(first: number, last: number): TicketKey[] {
    const keys: TicketKey[] = [];
    for (let row = this.rows.first; row < this.rows.count; row += 1) {
      const key = this.readKey(row);
      if (key.sale >= first && key.sale <= last) keys.push(key);
    }
    return keys;
  }

  /** Records that a ticket's holder has entered, for the first time or again. */
  add(key: TicketKey, admission: Admission): void {
    const previous = this.find(key);
    this.supersede(previous, key, { presence: 'in', isReentry: previous !== null, admission });
  }

  /** Moves the last admission of a ticket to another key. Does nothing if the ticket has no admission. */
  move(from: TicketKey, to: TicketKey): void {
    const last = this.find(from);
    if (last !== null) this.supersede(last, to, last);
  }

  /** Appends a row for a ticket, and marks the row of its previous admission, if any, as superseded. */
  private supersede(previous: LastAdmission | null, key: TicketKey, { presence, isReentry, admission, leftAt }: AdmissionState): void {
    if (previous !== null) this.rows.setByte(previous.row, STATE_OFFSET, STATE_OBSOLETE);
    const state = presence === 'in' ? STATE_IN : leftAt === undefined ? STATE_OUT : STATE_OUT_WITH_TIME;
    const flags = (isReentry ? FLAG_REENTRY : 0) | (admission.manual ? FLAG_MANUAL : 0);
    const writer = new RowWriter().u32(key.sale).u8(key.ticketIndex).u8(state).u8(flags);
    writer.u53(admission.slot).u53(admission.at).u8(admission.kiosk).text(admission.clerk);
    if (leftAt !== undefined) writer.u53(leftAt);
    this.index.add(encodeKey(key), writer.addTo(this.rows));
  }

  /** Returns the last admission of a ticket, or null if there was none or it was undone. */
  find(key: TicketKey): LastAdmission | null {
    const row = this.index.find(encodeKey(key), (candidate) => {
      const reader = new RowReader(this.rows.read(candidate));
      return reader.u32() === key.sale && reader.u8() === key.ticketIndex && reader.u8() !== STATE_OBSOLETE;
    });
    if (row === null) return null;
    const reader = new RowReader(this.rows.read(row)).skip(KEY_BYTES);
    const [state, flags, slot, at, kiosk] = [reader.u8(), reader.u8(), reader.u53(), reader.u53(), reader.u8()];
    const admission = { slot, at, kiosk, clerk: reader.text(), ...(flags & FLAG_MANUAL ? { manual: true as const } : {}) };
    const checkOut = state === STATE_OUT_WITH_TIME ? { leftAt: reader.u53() } : {};
    return { row, presence: state === STATE_IN ? 'in' : 'out', isReentry: (flags & FLAG_REENTRY) !== 0, admission, ...checkOut };
  }

  /** Reports whether a ticket was admitted at this kiosk and time, even if that was undone or superseded since. */
  hasEverHad(key: TicketKey, { at, kiosk }: Pick<Admission, 'at' | 'kiosk'>): boolean {
    const matches = (row: number) => {
      const reader = new RowReader(this.rows.read(row));
      const isOfTicket = reader.u32() === key.sale && reader.u8() === key.ticketIndex;
      return isOfTicket && reader.skip(TIME_OFFSET - KEY_BYTES).u53() === at && reader.u8() === kiosk;
    };
    return this.index.find(encodeKey(key), matches) !== null;
  }

  /** Records that a ticket's holder has left. `leftAt` is in ms since 1970. */
  leave(key: TicketKey, last: LastAdmission, leftAt: number): void {
    this.supersede(last, key, { ...last, presence: 'out', leftAt });
  }

  /** Forgets all admissions of a ticket. */
  clear(key: TicketKey): void {
    const last = this.find(key);
    if (last !== null) this.rows.setByte(last.row, STATE_OFFSET, STATE_OBSOLETE);
  }

  /** Undoes an admission, which returns the ticket to its previous state. */
  undo({ row, isReentry }: LastAdmission): void {
    this.rows.setByte(row, STATE_OFFSET, isReentry ? STATE_OUT : STATE_OBSOLETE);
  }
}

/** The size in bytes of the key at the start of a row: the sale's row number (4) and the ticket index (1). */
const KEY_BYTES = 5;
const STATE_OFFSET = KEY_BYTES;
/** The time follows the state (1), the flags (1) and the slot (8). */
const TIME_OFFSET = KEY_BYTES + 10;
/**
 * The values of a row's state byte. STATE_OBSOLETE marks a row that was undone or superseded. A STATE_OUT_WITH_TIME row has the time of the
 * check-out as an extra last field.
 */
const STATE_IN = 0;
const STATE_OUT = 1;
const STATE_OBSOLETE = 2;
const STATE_OUT_WITH_TIME = 3;
/** The bits of a row's flags byte, which follows the state byte. */
const FLAG_REENTRY = 1;
const FLAG_MANUAL = 2;

/** Encodes a key as a string with one character per byte, which is the form that `RequestIndex` hashes. */
function encodeKey({ sale, ticketIndex }: TicketKey): string {
  return String.fromCharCode(sale >>> 24, (sale >>> 16) & 0xff, (sale >>> 8) & 0xff, sale & 0xff, ticketIndex);
}
