import type { SaleStatus } from '../../../../shared/api/service';
import type { KioskId } from '../../../../shared/ballot';
import { isReferencedKind } from '../../../../shared/domain/money/bankChecks';
import { PAYMENT_KINDS, type PaymentKind } from '../../../../shared/domain/money/money';
import type { PaymentDetails } from '../../../../shared/domain/money/payment';
import type { SaleExtras } from '../../../../shared/domain/sales/saleExtras';
import { invariant } from '../../../../shared/invariant';
import { buildArray } from '../collections/buildArray';
import { type Row, RowReader, type Rows, type RowWriter } from '../collections/rows';
import type { RowIndex } from './rowIndex';

/** The status of a row. `never` marks a request that was cancelled before it made a sale. */
export type RowStatus = SaleStatus | 'never';
const ROW_STATUSES: readonly RowStatus[] = ['live', 'cancelled', 'void', 'never'];
/** How many low bits of the status byte hold the status. The remaining bits count the receipt's print claims. */
const STATUS_BITS = 2;
export const RECEIPT_CLAIMS_MAX = 63;

export function packStatus(status: RowStatus, receipts: number): number {
  return ROW_STATUSES.indexOf(status) | (receipts << STATUS_BITS);
}

export function unpackStatus(byte: number): RowStatus {
  return ROW_STATUSES[byte & (2 ** STATUS_BITS - 1)]!;
}

export function unpackReceiptClaims(byte: number): number {
  return byte >> STATUS_BITS;
}

/**
 * Byte offsets of the fields in a sale's row. These fields come first, with their sizes in bytes: slot (8), index (2), kiosk (1), status
 * and receipt claims (1), time (8), remaining (4), kind of payment (1), cash given (4), shift (4) and secret (4). They are followed by the
 * request id, the clerk, one byte of print claims per ticket, and the line items. The row of an offline sale continues with its sale id.
 * The optional fields come last; see `EXTRAS`.
 */
export const ROW_OFFSETS = { index: 8, kiosk: 10, status: 11, at: 12, payment: 24, shift: 29, id: 37 } as const;

/** A flag in a row's index field. It marks an offline sale, whose id is stored at the end of the row. */
export const OFFLINE_FLAG = 0x8000;

/** The index field has no bit left, so the flags from this bit on are kept in the flags of the row's first line, whose lowest two are taken. */
export const LINE_FLAGS_SHIFT = 16;

/** How an optional field of a sale is stored. If `flag` is set in the row, the field's value follows the line items. */
interface StoredExtra<Value> {
  readonly flag: number;
  write(writer: RowWriter, value: Value): void;
  read(reader: RowReader): Value;
}

/** In the order of the row. The compiler checks that no field is missing. */
const EXTRAS: { readonly [Name in keyof SaleExtras]-?: StoredExtra<NonNullable<SaleExtras[Name]>> } = {
  comp: {
    flag: 0x2000,
    // No guest's name is empty, so an empty text says that a host comes first. A row without one is as an older release wrote it.
    write: (writer, { guest, host, approver }) =>
      (host === undefined ? writer : writer.text('').text(host)).text(guest).text(approver ?? ''),
    read(reader) {
      const first = reader.text();
      const names = first === '' ? { host: reader.text(), guest: reader.text() } : { guest: first };
      return { ...names, approver: reader.text() || null };
    },
  },
  heldFor: { flag: 0x1000, write: (writer, name) => writer.text(name), read: (reader) => reader.text() },
  packages: {
    flag: 0x0400,
    write(writer, packages) {
      writer.u8(packages.length);
      for (const { id, name, lines } of packages) writer.ascii(id).text(name).u8(lines);
    },
    read: (reader) => Array.from({ length: reader.u8() }, () => ({ id: reader.ascii(), name: reader.text(), lines: reader.u8() })),
  },
  pickUp: { flag: 0x04 << LINE_FLAGS_SHIFT, write: (writer, name) => writer.text(name), read: (reader) => reader.text() },
  unapproved: { flag: 0x08 << LINE_FLAGS_SHIFT, write() {}, read: () => true },
};
const EXTRA_LIST = Object.entries(EXTRAS) as [keyof SaleExtras, StoredExtra<unknown>][];
export const PICK_UP_FLAG = EXTRAS.pickUp.flag;
export const EXTRA_FLAGS = EXTRA_LIST.reduce((flags, [, { flag }]) => flags | flag, 0);

/** Returns the flags of the optional fields that a sale has. */
export function flagExtras(sale: SaleExtras): number {
  return EXTRA_LIST.reduce((flags, [name, { flag }]) => (sale[name] === undefined ? flags : flags | flag), 0);
}

export function writeExtras(writer: RowWriter, sale: SaleExtras): void {
  for (const [name, { write }] of EXTRA_LIST) if (sale[name] !== undefined) write(writer, sale[name]);
}

export function readExtras(reader: RowReader, flags: number): SaleExtras {
  const extras: Record<string, unknown> = {};
  for (const [name, { flag, read }] of EXTRA_LIST) if (flags & flag) extras[name] = read(reader);
  return extras;
}

/** Search criteria for sales. A sale matches if it meets all criteria that are given. */
export interface SaleCriteria {
  readonly status?: SaleStatus | undefined;
  readonly kiosk?: KioskId | undefined;
  readonly clerk?: string | undefined;
  readonly payment?: PaymentKind | undefined;
  readonly shift?: number | undefined;
  /** The time of the sale lies in [from, to), in ms since 1970. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  /** The event's index in `Inventory.pools`. */
  readonly event?: number | undefined;
  /** A ticket number that the sale must include. If `event` is given, the ticket must be for that event. */
  readonly ticket?: number | undefined;
  /** One for each searched word. A sale with a check's number or a payer passes them all, because its row lacks that text. */
  readonly clues?: readonly SaleClue[] | undefined;
}

/** Where a word of a search may be. A row that has none of these need not be decoded. */
export interface SaleClue {
  readonly ticket?: number;
  readonly total?: number;
  readonly events?: ReadonlySet<number>;
  readonly payments?: readonly PaymentKind[];
  readonly statuses?: readonly RowStatus[];
  isInTime?(at: number): boolean;
  isInExtras(extras: SaleExtras): boolean;
}

const HAS_REFERENCE = PAYMENT_KINDS.map(isReferencedKind);

const encoder = new TextEncoder();
const decoder = new TextDecoder();
/** The size in bytes of a sale line, up to its ranges: event (2), category (2), price (4), number of ranges (2). */
const LINE_ITEM_BYTES = 10;
/** The size in bytes of a range of ticket numbers: first number (4), count (2). */
const RANGE_BYTES = 6;
/** The size in bytes of what lies between a line's ranges and its category's name: the line's flags (1) and the name's length (2). */
const NAME_HEAD_BYTES = 3;

/** Matches sales against the raw bytes of their rows, without allocating. Scanning 100,000 sales takes about 10 ms. */
export class SaleMatcher {
  private readonly payment: number;
  private readonly clerk: Uint8Array | null;

  constructor(private readonly criteria: SaleCriteria) {
    this.payment = criteria.payment === undefined ? -1 : PAYMENT_KINDS.indexOf(criteria.payment);
    this.clerk = criteria.clerk === undefined ? null : encoder.encode(criteria.clerk);
  }

  matches({ view, start }: Row): boolean {
    const { status: wantedStatus, kiosk, shift, from, to, event, ticket, clues } = this.criteria;
    const status = unpackStatus(view.getUint8(start + ROW_OFFSETS.status));
    if (status === 'never' || (wantedStatus !== undefined && status !== wantedStatus)) return false;
    if (kiosk !== undefined && view.getUint8(start + ROW_OFFSETS.kiosk) !== kiosk) return false;
    if (this.payment !== -1 && view.getUint8(start + ROW_OFFSETS.payment) !== this.payment) return false;
    if (shift !== undefined && view.getUint32(start + ROW_OFFSETS.shift) !== shift) return false;
    if (from !== undefined || to !== undefined) {
      const time = view.getFloat64(start + ROW_OFFSETS.at);
      if (time < (from ?? 0) || time >= (to ?? Number.POSITIVE_INFINITY)) return false;
    }
    if (clues !== undefined && !HAS_REFERENCE[view.getUint8(start + ROW_OFFSETS.payment)])
      for (let index = 0; index < clues.length; index += 1) if (!hasClue(view, start, clues[index]!)) return false;
    if (this.clerk === null && event === undefined && ticket === undefined) return true;
    const clerkOffset = start + ROW_OFFSETS.id + 1 + view.getUint8(start + ROW_OFFSETS.id);
    if (this.clerk !== null && !equalsText(view, clerkOffset, this.clerk)) return false;
    return (event === undefined && ticket === undefined) || hasTicket(view, findLineItemsOffset(view, clerkOffset), event, ticket);
  }
}

/** It reads the lines only once, because it runs for each of a million rows. */
function hasClue(view: DataView, start: number, clue: SaleClue): boolean {
  const { ticket = 0, total, events, payments, statuses } = clue;
  const itemsOffset = findLineItemsOffset(view, start + ROW_OFFSETS.id + 1 + view.getUint8(start + ROW_OFFSETS.id));
  let flags = view.getUint16(start + ROW_OFFSETS.index);
  let offset = itemsOffset + 1;
  let cents = 0;
  for (let line = view.getUint8(itemsOffset); line > 0; line -= 1) {
    if (events?.has(view.getUint16(offset))) return true;
    const price = view.getUint32(offset + 4);
    offset += LINE_ITEM_BYTES;
    for (let range = view.getUint16(offset - 2); range > 0; range -= 1, offset += RANGE_BYTES) {
      const first = view.getUint32(offset);
      const count = view.getUint16(offset + 4);
      if (ticket >= first && ticket < first + count) return true;
      cents += price * count;
    }
    flags |= view.getUint8(offset) << LINE_FLAGS_SHIFT;
    offset += NAME_HEAD_BYTES + view.getUint16(offset + 1);
  }
  if (total !== undefined && cents === total) return true;
  if (payments?.includes(PAYMENT_KINDS[view.getUint8(start + ROW_OFFSETS.payment)]!)) return true;
  if (statuses?.includes(unpackStatus(view.getUint8(start + ROW_OFFSETS.status)))) return true;
  if (clue.isInTime?.(view.getFloat64(start + ROW_OFFSETS.at))) return true;
  return (flags & EXTRA_FLAGS) !== 0 && isInExtras({ view, start: offset }, flags, clue);
}

/** @param rest what follows a row's lines */
function isInExtras(rest: Row, flags: number, clue: SaleClue): boolean {
  const reader = new RowReader(rest);
  if (flags & OFFLINE_FLAG) reader.ascii();
  return clue.isInExtras(readExtras(reader, flags));
}

function readText(view: DataView, offset: number): string {
  return decoder.decode(new Uint8Array(view.buffer, view.byteOffset + offset + 2, view.getUint16(offset)));
}

function equalsText(view: DataView, offset: number, text: Uint8Array): boolean {
  if (view.getUint16(offset) !== text.length) return false;
  for (let index = 0; index < text.length; index += 1) if (view.getUint8(offset + 2 + index) !== text[index]) return false;
  return true;
}

/** Returns the byte offset of a sale's line items. They come after the clerk and the print claims in the row. */
function findLineItemsOffset(view: DataView, clerkOffset: number): number {
  const claimsOffset = clerkOffset + 2 + view.getUint16(clerkOffset);
  return claimsOffset + 2 + view.getUint16(claimsOffset);
}

/** Returns where the flags of a sale's first line are in `view`, or null if it has no lines. */
function findLineFlagsOffset(view: DataView, start: number): number | null {
  const itemsOffset = findLineItemsOffset(view, start + ROW_OFFSETS.id + 1 + view.getUint8(start + ROW_OFFSETS.id));
  const rangesOffset = itemsOffset + 1 + LINE_ITEM_BYTES;
  return view.getUint8(itemsOffset) === 0 ? null : rangesOffset + view.getUint16(rangesOffset - 2) * RANGE_BYTES;
}

/** Returns a number in which the flags of a sale's optional fields are set. */
function readFlags(view: DataView, start: number): number {
  const offset = findLineFlagsOffset(view, start);
  return view.getUint16(start + ROW_OFFSETS.index) | (offset === null ? 0 : view.getUint8(offset) << LINE_FLAGS_SHIFT);
}

/** Takes `unapproved` off a sale. It has no bytes, so the rest of the row stays where it is. */
export function clearUnapproved(rows: Rows, row: number): void {
  const { view, start } = rows.read(row);
  const offset = findLineFlagsOffset(view, start)!;
  rows.setByte(row, offset - start, view.getUint8(offset) & ~(EXTRAS.unapproved.flag >> LINE_FLAGS_SHIFT));
}

export function isPickUpRow({ view, start }: Row): boolean {
  return (readFlags(view, start) & PICK_UP_FLAG) !== 0;
}

function hasTicket(view: DataView, itemsOffset: number, event: number | undefined, ticket: number | undefined): boolean {
  let offset = itemsOffset + 1;
  for (let line = view.getUint8(itemsOffset); line > 0; line -= 1) {
    const rangeCount = view.getUint16(offset + LINE_ITEM_BYTES - 2);
    const isEventMatch = event === undefined || view.getUint16(offset) === event;
    offset += LINE_ITEM_BYTES;
    if (isEventMatch && ticket === undefined) return true;
    for (let range = 0; range < rangeCount; range += 1, offset += RANGE_BYTES) {
      const first = view.getUint32(offset);
      if (isEventMatch && ticket !== undefined && ticket >= first && ticket < first + view.getUint16(offset + 4)) return true;
    }
    offset += NAME_HEAD_BYTES + view.getUint16(offset + 1);
  }
  return false;
}

/** Adds a sale's row to the indexes, with its time, the indexes of its events, and its shift. It decodes nothing else. */
export function indexSaleRow(byEvent: RowIndex<number>, byShift: RowIndex<number>, row: number, { view, start }: Row): void {
  const at = view.getFloat64(start + ROW_OFFSETS.at);
  const shift = view.getUint32(start + ROW_OFFSETS.shift);
  byShift.add(row, at, shift);
  const itemsOffset = findLineItemsOffset(view, start + ROW_OFFSETS.id + 1 + view.getUint8(start + ROW_OFFSETS.id));
  let offset = itemsOffset + 1;
  for (let line = view.getUint8(itemsOffset); line > 0; line -= 1) {
    byEvent.add(row, at, view.getUint16(offset));
    offset += LINE_ITEM_BYTES + view.getUint16(offset + LINE_ITEM_BYTES - 2) * RANGE_BYTES;
    offset += NAME_HEAD_BYTES + view.getUint16(offset + 1);
  }
}

/** The fields of a sale that reports use. */
export interface SaleReportFields {
  readonly kiosk: KioskId;
  readonly clerk: string;
  readonly at: number;
  readonly shift: number | null;
  readonly payment: Pick<PaymentDetails, 'kind' | 'given'>;
  readonly hasComps: boolean;
  readonly hasPackages: boolean;
  readonly lines: readonly {
    /** The event's index in `Inventory.pools`. */
    readonly event: number;
    /** The category's index within the event. */
    readonly categoryIndex: number;
    readonly categoryName: string;
    readonly tickets: number;
    readonly cents: number;
  }[];
}

/** Reads only the fields that reports need from a sale's row. Returns null for a request that was cancelled before it made a sale. */
export function readSaleReportFields({ view, start }: Row): SaleReportFields | null {
  if (unpackStatus(view.getUint8(start + ROW_OFFSETS.status)) === 'never') return null;
  const kind = PAYMENT_KINDS[view.getUint8(start + ROW_OFFSETS.payment)];
  invariant(kind !== undefined, 'a sale was paid in no known way');
  const payment = { kind, given: view.getUint32(start + ROW_OFFSETS.payment + 1) };
  const clerkOffset = start + ROW_OFFSETS.id + 1 + view.getUint8(start + ROW_OFFSETS.id);
  const clerk = readText(view, clerkOffset);
  const itemsOffset = findLineItemsOffset(view, clerkOffset);
  let offset = itemsOffset + 1;
  const lines = buildArray(view.getUint8(itemsOffset), () => {
    const event = view.getUint16(offset);
    const categoryIndex = view.getUint16(offset + 2);
    const price = view.getUint32(offset + 4);
    const rangeCount = view.getUint16(offset + 8);
    offset += LINE_ITEM_BYTES;
    let tickets = 0;
    for (let range = 0; range < rangeCount; range += 1, offset += RANGE_BYTES) tickets += view.getUint16(offset + 4);
    const categoryName = readText(view, offset + 1);
    offset += NAME_HEAD_BYTES + view.getUint16(offset + 1);
    return { event, categoryIndex, categoryName, tickets, cents: price * tickets };
  });
  const hasComps = (view.getUint16(start + ROW_OFFSETS.index) & EXTRAS.comp.flag) !== 0;
  const hasPackages = (view.getUint16(start + ROW_OFFSETS.index) & EXTRAS.packages.flag) !== 0;
  const [kiosk, at] = [view.getUint8(start + ROW_OFFSETS.kiosk), view.getFloat64(start + ROW_OFFSETS.at)];
  return { kiosk, clerk, at, shift: view.getUint32(start + ROW_OFFSETS.shift) || null, payment, hasComps, hasPackages, lines };
}
