import type { SaleStatus, SaleView, TicketState } from '../../../../shared/api/service';
import type { KioskId, Slot } from '../../../../shared/ballot';
import type { CommandResult } from '../../../../shared/commands/results.format';
import type { BuyCommand } from '../../../../shared/commands/sales/buy.format';
import type { Hold } from '../../../../shared/domain/events/events';
import { groupByPackage } from '../../../../shared/domain/events/packages';
import { joinId, type RequestId, splitId } from '../../../../shared/domain/ids';
import { isReferencedKind } from '../../../../shared/domain/money/bankChecks';
import { PAYMENT_KINDS } from '../../../../shared/domain/money/money';
import type { PaymentDetails } from '../../../../shared/domain/money/payment';
import { computePaymentDetails } from '../../../../shared/domain/money/takings';
import { isPossibleSale, type ReserveSale } from '../../../../shared/domain/reserves/reserves';
import { pickExtras, type SaleExtras } from '../../../../shared/domain/sales/saleExtras';
import type { Admission, ItemTickets, SoldItem } from '../../../../shared/domain/sales/sales';
import type { CategorySpec } from '../../../../shared/domain/site/site';
import { invariant } from '../../../../shared/invariant';
import type { Replacement } from '../../formats/snapshot';
import { buildArray } from '../collections/buildArray';
import { expandRanges, toRanges } from '../collections/ranges';
import { RequestIndex } from '../collections/requestIndex';
import { RowReader, type Rows, RowWriter } from '../collections/rows';
import type { Inventory, PoolReader } from '../events/pool';
import type { LogTags } from '../site/logTags';
import { findPickedUp, type HandOver } from './pickUps';
import { isUndo, markUnpaid, type Reversal } from './reversals';
import { RowIndex } from './rowIndex';
import {
  clearUnapproved,
  EXTRA_FLAGS,
  flagExtras,
  indexSaleRow,
  isPickUpRow,
  LINE_FLAGS_SHIFT,
  OFFLINE_FLAG,
  PICK_UP_FLAG,
  packStatus,
  RECEIPT_CLAIMS_MAX,
  ROW_OFFSETS,
  type RowStatus,
  readExtras,
  readSaleReportFields,
  type SaleMatcher,
  type SaleReportFields,
  unpackReceiptClaims,
  unpackStatus,
  writeExtras,
} from './saleRow';

/** With names of so many characters, every sale that a kiosk can make fits a row. */
const SHORT_NAME_LENGTH = 60;
/** The count of a ticket's print claims saturates at this value. */
const CLAIMS_MAX = 63;
/** A flag in a ticket's claims byte. It marks a ticket that was refunded or cancelled. */
const RETURNED = 64;
/** A flag in a ticket's claims byte. It marks a ticket that is known to be printed. */
const CONFIRMED = 128;
/** A flag in a row's index field. It marks a sale that is owned by the kiosk that made it; see `NewSale.own`. */
const OWNED_FLAG = 0x4000;
/** A flag in a row's index field; see `Sale.isHandedIn`. */
const HANDED_IN_FLAG = 0x0800;
/** Flags of a line. The second marks a line of the event whose hold the sale has collected. That hold is at the very end of the row. */
const COMP_LINE = 1;
const HELD_LINE = 2;
/** The row of a sale that is kept for pick-up has room for its hand-over before the hold: the kiosk (1), or 0, and the time (8). */
const HAND_OVER_BYTES = 9;
const FLAGS = OFFLINE_FLAG | OWNED_FLAG | HANDED_IN_FLAG | EXTRA_FLAGS;

/** The part of `Sales` that the `print` and `confirm` commands use. */
export type PrintClaimTable = Pick<
  Sales,
  'find' | 'claim' | 'unclaim' | 'confirm' | 'claimReceipt' | 'unclaimReceipt' | 'setHandOver' | 'takeOver'
>;

/**
 * One line of a sale: tickets of one category. The row stores the category's name, price and comp flag as they were at the sale, so a
 * later change to the event does not change them. Whatever shows a sale takes them from here, and never from `pool`.
 */
export interface SaleItem {
  readonly pool: PoolReader;
  /** The index of the category in its event's list of categories, including removed ones. */
  readonly categoryIndex: number;
  readonly categoryName: string;
  /** The price of one ticket, in cents. */
  readonly price: number;
  readonly isComp?: boolean | undefined;
  /** The ticket numbers, in ascending order. */
  readonly tickets: readonly number[];
}

/** The fields of a sale that are fixed when it is made. */
export interface NewSale extends SaleExtras {
  readonly requestId: RequestId;
  readonly slot: Slot;
  /** The position of the sale's command in its batch, starting at 1. */
  readonly index: number;
  /** The tag of the log that `slot` is in, if it has one. */
  readonly tag?: string | undefined;
  /**
   * The sale id of an offline sale; undefined for an online sale. If it is set, `slot` and `index` refer to the command that reported the
   * sale.
   */
  readonly offlineId?: string | undefined;
  /** True if only the kiosk that made the sale may print its originals or cancel it; see `State.findOwner`. */
  readonly own?: boolean | undefined;
  readonly kiosk: KioskId;
  readonly clerk: string;
  /** The log's time, in ms since 1970. */
  readonly at: number;
  readonly payment: PaymentDetails;
  /** The shift in which the sale was made, or null if it was made outside a shift. */
  readonly shift: number | null;
  /** The secret that is embedded in the codes of the sale's tickets; 0 if there is none. */
  readonly secret: number;
  /** The number of tickets left after this sale. If the sale covers several events, this refers to the first item's event. */
  readonly remaining: number;
  readonly items: readonly SaleItem[];
  /** What the sale has taken from the hold for `heldFor`. It is no `SaleExtras`, because a hold's id means nothing in another log. */
  readonly fromHold?: (Omit<Hold, 'for'> & { readonly pool: PoolReader }) | undefined;
}

export interface Sale extends NewSale {
  readonly row: number;
  readonly status: RowStatus;
  /** Whether another log had this sale, so that any kiosk of that log may have printed its tickets. */
  readonly isHandedIn: boolean;
  /** How many times the sale's receipt has been claimed for printing. */
  readonly receipts: number;
  /** How many times each ticket has been claimed for printing, in the order of the items. */
  readonly claims: readonly number[];
  /** Whether each ticket is known to be printed, in the order of the items. */
  readonly confirmed: readonly boolean[];
  /** Whether each ticket was refunded or cancelled, in the order of the items. */
  readonly returned: readonly boolean[];
  /** The replacements that were issued for this sale's tickets, oldest first. */
  readonly replacements: readonly Replacement[];
  /** The byte offset of the tickets' claims in the row. */
  readonly claimsOffset: number;
  /**
   * Set if the sale is kept for pick-up: its first claim, or null while it has none, and the byte offset of that in the row. `keeper` is
   * the kiosk for which its other tickets are kept: that of the first claim, unless another has taken over.
   */
  readonly handOver?: { readonly first: HandOver | null; readonly keeper: KioskId | undefined; readonly offset: number } | undefined;
}

/** All sales in log order. The table also has a row for each request that was cancelled before it made a sale. */
export class Sales {
  private readonly index: RequestIndex;
  /** The sales by their time, and by the indexes of their events in `Inventory.pools`. */
  readonly rowIndex = new RowIndex<number>();
  /** Like `rowIndex`, but with the number of each sale's shift, or 0, in place of its events. */
  readonly shiftIndex = new RowIndex<number>();
  /** The row numbers of offline sales, by sale id. */
  private readonly offlineById = new Map<string, number>();
  /** The row numbers of offline sales, by request id. An offline sale takes precedence over an online one with the same request id. */
  private readonly offlineByRequest = new Map<RequestId, number>();
  /** The result of `toFirstId` for each key of `offlineById`. */
  private readonly firstIdsOfOffline = new Set<string>();
  /** The row numbers of the offline sales that are recorded under another id than their tickets have, by the id on the tickets. */
  private readonly renamedById = new Map<string, readonly number[]>();
  /** All ticket replacements, oldest first. They are rare, so they are kept here rather than in the rows. */
  readonly replacements: Replacement[] = [];
  private readonly replacementsByRow = new Map<number, readonly Replacement[]>();
  /** How many payments have been corrected since this kiosk started. Reports recompute their totals when it changes. */
  corrections = 0;

  constructor(
    private readonly inventory: Inventory,
    private readonly currency: () => string,
    private readonly logTags: LogTags,
    private readonly rows: Rows,
    replacements: readonly Replacement[] = [],
    /** The references of checks and invoices, by row. They are not in the rows, because an edit changes their length. */
    readonly references = new Map<number, string>(),
    /** The kiosks that have taken over the rest of a pick-up, by row. They are rare. */
    readonly keepers = new Map<number, KioskId>(),
  ) {
    for (const replacement of replacements) this.addReplacement(replacement);
    this.index = new RequestIndex(rows.count);
    rows.forEach((row, view, start) => {
      indexSaleRow(this.rowIndex, this.shiftIndex, row, { view, start });
      this.index.addBytes(view, start + ROW_OFFSETS.id + 1, view.getUint8(start + ROW_OFFSETS.id), row);
      if (view.getUint16(start + ROW_OFFSETS.index) & OFFLINE_FLAG) this.indexOfflineSale(this.read(row));
    });
  }

  add(sale: NewSale): void {
    this.write(sale, 'live');
  }

  /**
   * Adds an offline sale. If it has no owner, its tickets count as claimed, so that any later print is a copy and not an original.
   * @param confirmed whether each ticket is known to be issued
   */
  addReported(reported: NewSale, confirmed: readonly boolean[] = []): Sale {
    this.write(reported, 'live');
    const sale = this.read(this.count - 1);
    this.indexOfflineSale(sale);
    for (const ticketIndex of sale.claims.keys())
      this.updateClaimsByte(sale, ticketIndex, confirmed[ticketIndex] ? CONFIRMED : 0, sale.own ? 0 : 1);
    return this.read(sale.row);
  }

  /** Looks up an offline sale in this table. Returns null if the sale has not been reported yet. */
  findReported(offlineSale: Pick<ReserveSale, 'sale' | 'secret'>): Sale | null {
    return this.find(this.deriveRecordedId(offlineSale));
  }

  /**
   * Returns the id under which an offline sale is recorded. Normally this is the id on its tickets. However, a kiosk whose disk was
   * restored from a backup may use the same id twice. The second sale then gets its secret appended to the id's index.
   */
  deriveRecordedId({ sale, secret }: Pick<ReserveSale, 'sale' | 'secret'>): string {
    const existingSale = this.find(sale);
    const isIdTaken = existingSale !== null && existingSale.secret !== secret;
    return isIdTaken ? appendSecret(sale, secret) : sale;
  }

  private indexOfflineSale(sale: Sale): void {
    this.offlineById.set(formatSaleId(sale), sale.row);
    this.offlineByRequest.set(sale.requestId, sale.row);
    this.firstIdsOfOffline.add(toFirstId(formatSaleId(sale)));
    if (!isPossibleSale({ items: toSoldItems(sale) }))
      for (const { pool, tickets } of sale.items) this.inventory.edit(pool).markImpossible(tickets);
    const id = toTicketSaleId(formatSaleId(sale), sale.secret);
    if (id !== formatSaleId(sale)) this.renamedById.set(id, [...(this.renamedById.get(id) ?? []), sale.row]);
  }

  /** Reports whether an id is among those that this log gives out in a slot. */
  isIdFrom(slot: Slot, id: string): boolean {
    return toFirstId(id) === this.logTags.formatId(slot, 1);
  }

  /** Reports whether `isIdFrom` holds for any sale that was reported or imported. */
  hasOfflineIdFrom(slot: Slot): boolean {
    return this.firstIdsOfOffline.has(this.logTags.formatId(slot, 1));
  }

  /** Returns the sales whose tickets have this sale id on them, oldest first. There are several only if two logs or disks have given it. */
  findAll(id: string): Sale[] {
    return [this.find(id) ?? [], (this.renamedById.get(id) ?? []).map((row) => this.read(row))].flat();
  }

  /** Returns the oldest sale that has a ticket with this sale id, event and number on it, or null. */
  findTicket(id: string, event: string, number: number): { readonly sale: Sale; readonly ticketIndex: number } | null {
    for (const sale of this.findAll(id)) {
      const ticketIndex = findTicketIndex(sale, event, number);
      if (ticketIndex !== -1) return { sale, ticketIndex };
    }
    return null;
  }

  /** Records that a request was cancelled before it made a sale, so that it is refused from now on. */
  addCancelled(requestId: RequestId, slot: Slot, index: number, kiosk: KioskId, clerk: string, at: number): void {
    const sale = { requestId, slot, index, kiosk, clerk, at, payment: NOTHING_PAID, shift: null, secret: 0, remaining: 0, items: [] };
    this.write(sale, 'never');
  }

  findByRequest(id: RequestId): Sale | null {
    const row =
      this.offlineByRequest.get(id) ??
      this.index.find(id, (candidate) => new RowReader(this.rows.read(candidate)).skip(ROW_OFFSETS.id).matchesAscii(id));
    return row === null ? null : this.read(row);
  }

  /** Returns the sale with this id, or null. The rows are in log order, so an online sale is found by binary search. */
  find(id: string): Sale | null {
    const offlineRow = this.offlineById.get(id);
    if (offlineRow !== undefined) return this.read(offlineRow);
    const { slot, index } = splitId(id);
    if (!(slot > 0 && index > 0) || id !== this.logTags.formatId(slot, index)) return null;
    let low = this.rows.first;
    let high = this.rows.count - 1;
    while (low <= high) {
      const middle = (low + high) >> 1;
      const reader = new RowReader(this.rows.read(middle));
      const comparison = reader.u53() - slot || (reader.u16() & ~FLAGS) - index;
      if (comparison === 0) {
        const sale = this.read(middle);
        return sale.status === 'never' || sale.offlineId !== undefined ? null : sale;
      }
      if (comparison < 0) low = middle + 1;
      else high = middle - 1;
    }
    return null;
  }

  /** Marks the tickets at these indexes as refunded or cancelled. If the sale has no valid tickets left, its status changes to `status`. */
  markReturned(sale: Sale, ticketIndexes: readonly number[], status: Exclude<SaleStatus, 'live'>): void {
    for (const ticketIndex of ticketIndexes) this.updateClaimsByte(sale, ticketIndex, RETURNED);
    for (const { pool, tickets, price } of selectTickets(sale, ticketIndexes).items)
      this.inventory.edit(pool).addPaid(-tickets.length, price);
    if (listValidIndexes(sale).length === ticketIndexes.length)
      this.rows.setByte(sale.row, ROW_OFFSETS.status, packStatus(status, sale.receipts));
  }

  /**
   * Gives a ticket a new secret, and marks it as not printed. The claim count is raised to at least 1, so that the new code is never
   * printed as an original: the sale's owner may have printed the original offline, without a claim in the log.
   */
  replace({ row, claims, claimsOffset }: Sale, replacement: Omit<Replacement, 'row' | 'copy'>): void {
    const copy = Math.max(1, claims[replacement.ticketIndex]!);
    this.rows.setByte(row, claimsOffset + replacement.ticketIndex, copy);
    this.addReplacement({ row, copy, ...replacement });
  }

  private addReplacement(replacement: Replacement): void {
    this.replacements.push(replacement);
    this.replacementsByRow.set(replacement.row, [...(this.replacementsByRow.get(replacement.row) ?? []), replacement]);
  }

  markHandedIn({ row }: Sale): void {
    const highByte = new RowReader(this.rows.read(row)).skip(ROW_OFFSETS.index).u8();
    this.rows.setByte(row, ROW_OFFSETS.index, highByte | (HANDED_IN_FLAG >> 8));
  }

  /** Records where and when a sale that is kept for pick-up was handed over. Null makes it wait again. */
  setHandOver({ row, handOver }: Sale, first: HandOver | null): void {
    invariant(handOver !== undefined, `the sale in row ${row} is not kept for pick-up`);
    this.keepers.delete(row);
    const view = new DataView(new ArrayBuffer(HAND_OVER_BYTES));
    view.setUint8(0, first?.kiosk ?? 0);
    view.setFloat64(1, first?.at ?? 0);
    for (let byte = 0; byte < HAND_OVER_BYTES; byte += 1) this.rows.setByte(row, handOver.offset + byte, view.getUint8(byte));
  }

  /** Keeps the rest of a sale that another kiosk has begun to hand over for this kiosk. */
  takeOver({ row }: Sale, kiosk: KioskId): void {
    this.keepers.set(row, kiosk);
  }

  /** Reports whether the sale in this row is or was kept for pick-up. It decodes nothing. */
  isPickUp(row: number): boolean {
    return isPickUpRow(this.rows.read(row));
  }

  /** Records that a sale's card was approved, or that its cash was taken instead. */
  markPaid({ row }: Sale): void {
    clearUnapproved(this.rows, row);
  }

  /** Replaces the recorded payment of a sale. */
  correctPayment({ row }: Sale, { kind, given, reference }: PaymentDetails): void {
    if (reference === undefined) this.references.delete(row);
    else this.references.set(row, reference);
    this.rows.setByte(row, ROW_OFFSETS.payment, PAYMENT_KINDS.indexOf(kind));
    for (let byte = 0; byte < 4; byte += 1) this.rows.setByte(row, ROW_OFFSETS.payment + 1 + byte, (given >>> (24 - 8 * byte)) & 0xff);
    this.corrections += 1;
  }

  /** Claims the receipt for printing, and returns the number of earlier claims. */
  claimReceipt({ row, status, receipts }: Sale): number {
    this.rows.setByte(row, ROW_OFFSETS.status, packStatus(status, Math.min(RECEIPT_CLAIMS_MAX, receipts + 1)));
    return receipts;
  }

  /** Undoes the receipt's most recent print claim. Call it when nothing was printed. */
  unclaimReceipt({ row, status, receipts }: Sale): void {
    this.rows.setByte(row, ROW_OFFSETS.status, packStatus(status, receipts - 1));
  }

  /** Claims a ticket for printing, and returns the number of earlier claims. */
  claim(sale: Sale, ticketIndex: number): number {
    const previousClaims = sale.claims[ticketIndex]!;
    this.updateClaimsByte(sale, ticketIndex, 0, Math.min(CLAIMS_MAX, previousClaims + 1));
    return previousClaims;
  }

  /** Undoes a ticket's most recent print claim. Call it when nothing was printed. */
  unclaim(sale: Sale, ticketIndex: number): void {
    this.updateClaimsByte(sale, ticketIndex, 0, sale.claims[ticketIndex]! - 1);
  }

  /** Records that a ticket was printed. */
  confirm(sale: Sale, ticketIndex: number): void {
    this.updateClaimsByte(sale, ticketIndex, CONFIRMED);
  }

  /** The number of rows. It counts sales, and requests that were cancelled before they made a sale. */
  get count(): number {
    return this.rows.count;
  }

  /**
   * Finds matching sales in the rows below `before`, newest first. It reads at most `rowsMax` rows.
   * @param isWanted judges the sales that match, once they are decoded
   * @returns the sales, and the value of `before` for the next call, which is null if all rows have been read
   */
  search(
    matcher: SaleMatcher,
    before: number,
    limit: number,
    rowsMax: number,
    isWanted: (sale: Sale) => boolean = () => true,
  ): { readonly sales: readonly Sale[]; readonly next: number | null } {
    const sales: Sale[] = [];
    let row = Math.min(before, this.rows.count);
    const end = Math.max(this.rows.first, row - rowsMax);
    while (row > end && sales.length < limit) {
      row -= 1;
      if (!matcher.matches(this.rows.read(row))) continue;
      const sale = this.read(row);
      if (isWanted(sale)) sales.push(sale);
    }
    return { sales, next: row > this.rows.first ? row : null };
  }

  /** Yields the rows that match, newest first. It decodes none. */
  *listMatchingRows(matcher: SaleMatcher): Generator<number> {
    for (let row = this.rows.count - 1; row >= this.rows.first; row -= 1) if (matcher.matches(this.rows.read(row))) yield row;
  }

  /**
   * Reads only the fields that reports need, which is faster than `read`. Returns null if the row is a cancelled request and not a sale.
   */
  readReportFields(row: number): SaleReportFields | null {
    return readSaleReportFields(this.rows.read(row));
  }

  /** Returns the kiosk that made the sale in this row, or null if all of the sale's tickets have been printed, refunded or cancelled. */
  findKioskIfUnprinted(row: number): KioskId | null {
    const reader = new RowReader(this.rows.read(row));
    const kiosk = reader.skip(ROW_OFFSETS.kiosk).u8();
    const idBytes = reader.skip(ROW_OFFSETS.id - reader.offset).u8();
    const clerkBytes = reader.skip(idBytes).u16();
    const ticketCount = reader.skip(clerkBytes).u16();
    for (let i = 0; i < ticketCount; i += 1) if ((reader.u8() & (CONFIRMED | RETURNED)) === 0) return kiosk;
    return null;
  }

  /** The row number of the oldest row in the table. */
  get first(): number {
    return this.rows.first;
  }

  /** Rewrites a ticket's claims byte. It keeps the ticket's flags, adds `flag`, and sets the number of claims. */
  private updateClaimsByte(sale: Sale, ticketIndex: number, flag: number, claims = sale.claims[ticketIndex]!): void {
    const bits = (sale.confirmed[ticketIndex] ? CONFIRMED : 0) | (sale.returned[ticketIndex] ? RETURNED : 0) | flag;
    this.rows.setByte(sale.row, sale.claimsOffset + ticketIndex, bits | claims);
  }

  /** Reports whether a sale can be added. Only one with thousands of scattered tickets can't, which no kiosk can make. */
  hasRoomFor(sale: NewSale): boolean {
    return this.encodeToFit(sale, 'live').fits;
  }

  private write(sale: NewSale, status: RowStatus): void {
    const row = this.encodeToFit(sale, status).addTo(this.rows);
    this.index.add(sale.requestId, row);
    if (isReferencedKind(sale.payment.kind)) this.references.set(row, sale.payment.reference ?? '?');
    indexSaleRow(this.rowIndex, this.shiftIndex, row, this.rows.read(row));
    for (const { pool, tickets, price } of sale.items) this.inventory.edit(pool).addPaid(tickets.length, price);
  }

  /** If a row has no room for the names of a sale's categories and packages, it keeps the beginning of each. */
  private encodeToFit(sale: NewSale, status: RowStatus): RowWriter {
    const writer = this.encode(sale, status);
    if (writer.fits) return writer;
    const shorten = (name: string) => [...name].slice(0, SHORT_NAME_LENGTH).join('');
    const items = sale.items.map((item) => ({ ...item, categoryName: shorten(item.categoryName) }));
    return this.encode({ ...sale, items, packages: sale.packages?.map((sold) => ({ ...sold, name: shorten(sold.name) })) }, status);
  }

  private encode(sale: NewSale, status: RowStatus): RowWriter {
    const ticketCount = countTickets(sale);
    const pools: readonly PoolReader[] = this.inventory.pools;
    const writer = new RowWriter();
    const extraFlags = flagExtras(sale);
    const index = sale.index | (sale.offlineId === undefined ? 0 : OFFLINE_FLAG) | (sale.own ? OWNED_FLAG : 0) | (extraFlags & 0xffff);
    writer.u53(sale.slot).u16(index).u8(sale.kiosk).u8(packStatus(status, 0)).u53(sale.at).u32(sale.remaining);
    writer
      .u8(PAYMENT_KINDS.indexOf(sale.payment.kind))
      .u32(sale.payment.given)
      .u32(sale.shift ?? 0)
      .u32(sale.secret);
    writer.ascii(sale.requestId).text(sale.clerk).u16(ticketCount).zeros(ticketCount).u8(sale.items.length);
    for (const [line, { pool, categoryIndex, categoryName, price, isComp, tickets }] of sale.items.entries()) {
      const ranges = toRanges(tickets);
      writer.u16(pools.indexOf(pool)).u16(categoryIndex).u32(price).u16(ranges.length);
      for (const [first, count] of ranges) writer.u32(first).u16(count);
      const lineFlags = (isComp ? COMP_LINE : 0) | (pool === sale.fromHold?.pool ? HELD_LINE : 0);
      writer.u8(line === 0 ? lineFlags | (extraFlags >> LINE_FLAGS_SHIFT) : lineFlags).text(categoryName);
    }
    if (sale.offlineId !== undefined) writer.ascii(sale.offlineId);
    writeExtras(writer, sale);
    if (sale.pickUp !== undefined) writer.zeros(HAND_OVER_BYTES);
    if (sale.fromHold !== undefined) writer.ascii(sale.fromHold.id).u16(sale.fromHold.n).ascii(sale.fromHold.until);
    return writer;
  }

  /** Decodes a row. @throws InvariantError if there is no such row */
  read(row: number): Sale {
    const reader = new RowReader(this.rows.read(row));
    const slot = reader.u53();
    const indexWithFlags = reader.u16();
    const index = indexWithFlags & ~FLAGS;
    const kiosk = reader.u8();
    const statusByte = reader.u8();
    const status = unpackStatus(statusByte);
    const receipts = unpackReceiptClaims(statusByte);
    const at = reader.u53();
    const remaining = reader.u32();
    const kind = PAYMENT_KINDS[reader.u8()];
    invariant(kind !== undefined, `sale ${slot}.${index} was paid in no known way`);
    const given = reader.u32();
    const shift = reader.u32() || null;
    const secret = reader.u32();
    const requestId = reader.ascii();
    const clerk = reader.text();
    const ticketCount = reader.u16();
    const claimsOffset = reader.offset;
    const marks = buildArray(ticketCount, () => reader.u8());
    const claims = marks.map((mark) => mark & CLAIMS_MAX);
    const confirmed = marks.map((mark) => (mark & CONFIRMED) !== 0);
    const returned = marks.map((mark) => (mark & RETURNED) !== 0);
    let heldPool: PoolReader | undefined;
    let extraFlags = indexWithFlags;
    const items = buildArray(reader.u8(), (): SaleItem => {
      const pool = this.inventory.pools[reader.u16()];
      const categoryIndex = reader.u16();
      invariant(pool?.spec.categories[categoryIndex] !== undefined, `sale ${slot}.${index} is of an event that is not here`);
      const price = reader.u32();
      const tickets = expandRanges(buildArray(reader.u16(), () => [reader.u32(), reader.u16()]));
      const lineFlags = reader.u8();
      if (lineFlags & HELD_LINE) heldPool = pool;
      extraFlags |= lineFlags << LINE_FLAGS_SHIFT;
      return { pool, categoryIndex, price, tickets, isComp: (lineFlags & COMP_LINE) !== 0, categoryName: reader.text() };
    });
    const payment = computePaymentDetails(kind, given, computeTotal({ items }), this.currency(), this.references.get(row));
    return {
      row,
      requestId,
      slot,
      index,
      tag: this.logTags.find(slot),
      offlineId: indexWithFlags & OFFLINE_FLAG ? reader.ascii() : undefined,
      ...readExtras(reader, extraFlags),
      handOver: extraFlags & PICK_UP_FLAG ? readHandOver(reader, this.keepers.get(row)) : undefined,
      fromHold: heldPool && { pool: heldPool, id: reader.ascii(), n: reader.u16(), until: reader.ascii() },
      own: (indexWithFlags & OWNED_FLAG) !== 0,
      isHandedIn: (indexWithFlags & HANDED_IN_FLAG) !== 0,
      kiosk,
      clerk,
      at,
      payment,
      shift,
      secret,
      remaining,
      status,
      receipts,
      claims,
      confirmed,
      returned,
      replacements: this.replacementsByRow.get(row) ?? [],
      claimsOffset,
      items,
    };
  }
}

function readHandOver(reader: RowReader, keeper: KioskId | undefined): Sale['handOver'] {
  const [offset, kiosk, at] = [reader.offset, reader.u8(), reader.u53()];
  return kiosk === 0 ? { first: null, keeper: undefined, offset } : { first: { kiosk, at }, keeper: keeper ?? kiosk, offset };
}

const NOTHING_PAID: PaymentDetails = { kind: 'free', given: 0, change: 0, rounding: 0 };

/** Returns all that a sale may take from today's category: its id, and whether the gate checks the holder's ID. */
export function findCategory({ pool, categoryIndex }: SaleItem): Pick<CategorySpec, 'id' | 'checkId'> {
  return pool.spec.categories[categoryIndex]!;
}

/** Returns the id of a sale. For an online sale this is its slot, its index and any tag of the log, for example 2.1. */
export function formatSaleId(sale: NewSale): string {
  return sale.offlineId ?? joinId(sale);
}

/** Returns the first id of the same slot and log. */
function toFirstId(id: string): string {
  return joinId({ ...splitId(id), index: 1 });
}

/** Returns the ten digits that stand for a secret in a recorded id. */
function formatSecret(secret: number): string {
  return String(secret).padStart(10, '0');
}

/** Returns the id with the secret at the end of its index: 12.3001.k3f and 8 make 12.30010000000008.k3f. */
function appendSecret(ticketSaleId: string, secret: number): string {
  const parts = splitId(ticketSaleId);
  return joinId({ ...parts, index: `${parts.index}${formatSecret(secret)}` });
}

/** Returns the id on a sale's tickets. It undoes `appendSecret`, and returns an id without the secret as it is. */
export function toTicketSaleId(recordedId: string, secret: number): string {
  const digits = formatSecret(secret);
  const parts = recordedId.split('.');
  // Only a forged id has these digits in its slot. They are removed there too, because the results in stored logs depend on that.
  const position = parts.findIndex((part) => part.endsWith(digits));
  return position === -1 ? recordedId : parts.with(position, parts[position]!.slice(0, -digits.length)).join('.');
}

type Items = Pick<NewSale, 'items'>;

/** Returns the indexes of the sale's tickets that have not been refunded. */
export function listValidIndexes({ returned }: Sale): number[] {
  return returned.flatMap((isReturned, ticketIndex) => (isReturned ? [] : [ticketIndex]));
}

/** Like `listUnprintedTickets`, but says only whether there are any, and saves building the sale's view. */
export function needsPrinting({ items, confirmed, returned }: Sale, isUsed: (ticketIndex: number) => boolean): boolean {
  const pools = items.flatMap(({ pool, tickets }) => tickets.map(() => pool));
  return pools.some(
    ({ isCancelled, spec }, index) => !isCancelled && !confirmed[index] && !returned[index] && (spec.reentry || !isUsed(index)),
  );
}

/** Returns the items of a sale, keeping only the tickets at the given indexes. */
export function selectTickets({ items }: Items, ticketIndexes: readonly number[]): Items {
  const selectedIndexes = new Set(ticketIndexes);
  let first = 0;
  const parts = items.map((item) => {
    const start = first;
    first += item.tickets.length;
    return { ...item, tickets: item.tickets.filter((_, index) => selectedIndexes.has(start + index)) };
  });
  return { items: parts.filter(({ tickets }) => tickets.length > 0) };
}

export function toSoldItems({ items }: Items): SoldItem[] {
  return items.map((item) => ({
    event: item.pool.spec.id,
    category: findCategory(item).id,
    categoryName: item.categoryName,
    n: item.tickets.length,
    tickets: item.tickets,
  }));
}

/** Leaves out the names. A refund's result is stored in one row, which has no room for those of a large package. */
export function toItemTickets(sale: Items): ItemTickets[] {
  return toSoldItems(sale).map(({ categoryName: _, ...item }) => item);
}

/** Returns an item in the form in which it travels outside the log: in a ledger, a report of offline sales or a hand-in. */
export function toReserveItem(item: SaleItem): ReserveSale['items'][number] {
  const { pool, categoryName, price, isComp, tickets } = item;
  return { event: pool.spec.id, category: findCategory(item).id, categoryName, price, ...(isComp && { isComp }), tickets: [...tickets] };
}

export function countTickets({ items }: Items): number {
  return items.reduce((sum, { tickets }) => sum + tickets.length, 0);
}

/** Returns the price of all tickets, in cents. */
export function computeTotal({ items }: Items): number {
  return items.reduce((sum, { price, tickets }) => sum + price * tickets.length, 0);
}

/** Returns the original result of the buy, marked as `voided` if the sale has been refunded since. */
export function toBuyResult(sale: NewSale & { readonly status?: RowStatus }): CommandResult {
  return {
    ok: true,
    op: 'buy',
    sale: formatSaleId(sale),
    items: toSoldItems(sale),
    ...(sale.packages && { packages: sale.packages }),
    ...(sale.pickUp !== undefined && { pickUp: sale.pickUp }),
    total: computeTotal(sale),
    payment: sale.payment,
    shift: sale.shift,
    remaining: sale.remaining,
    slot: sale.slot,
    ...(sale.status === 'void' ? { voided: true } : {}),
  };
}

/** Reports whether a sale has exactly the requested packages and items, in the same order. */
export function hasSameItems(sale: Sale, request: Pick<BuyCommand, 'items' | 'packages'>): boolean {
  const { packages, singles: items } = groupByPackage(sale);
  const { items: requestedItems, packages: orders = [] } = request;
  const requestedPackages = orders.flatMap((order) => Array<typeof order>(order.n).fill(order));
  return (
    requestedPackages.length === packages.length &&
    packages.every(({ id, items: lines }, index) => {
      const { package: requestedId, event } = requestedPackages[index]!;
      return requestedId === id && (event === undefined || lines.some(({ pool }) => pool.spec.id === event));
    }) &&
    requestedItems.length === items.length &&
    items.every((soldItem, index) => {
      const item = requestedItems[index]!;
      return item.event === soldItem.pool.spec.id && item.category === findCategory(soldItem).id && item.n === soldItem.tickets.length;
    })
  );
}

/**
 * Builds the view of a sale for screens and printers.
 * @param reversals the sale's refunds and cancellations, oldest first
 * @param findAdmission returns a ticket's most recent admission, if any, given the ticket's index in the sale
 * @throws InvariantError if the row is a cancelled request and not a sale
 */
export function toSaleView(
  sale: Sale,
  reversals: readonly Reversal[],
  findAdmission: (ticketIndex: number) => Admission | undefined,
): SaleView {
  const { requestId, slot, kiosk, clerk, at, status, payment, shift, claims, receipts } = sale;
  invariant(status !== 'never', `request ${requestId} was never sold`);
  let ticketIndex = 0;
  const items = sale.items.map((item) => {
    const { pool, categoryName, price, tickets } = item;
    const category = findCategory(item);
    const first = ticketIndex;
    ticketIndex += tickets.length;
    const admissions = tickets.map((_, index) => findAdmission(first + index));
    const manual = tickets.filter((_, index) => admissions[index]?.manual);
    return {
      event: pool.spec.id,
      eventName: pool.spec.name,
      ...(pool.isCancelled ? { cancelled: true as const } : {}),
      ...(pool.isPostponed ? { postponed: true as const } : {}),
      ...(pool.spec.reentry ? { reentry: true as const } : {}),
      starts: pool.spec.starts ?? null,
      ...(pool.spec.allDay ? { allDay: true as const } : {}),
      category: category.id,
      categoryName,
      ...(category.checkId ? { checkId: true as const } : {}),
      ...(item.isComp ? { isComp: true as const } : {}),
      price,
      tickets,
      printed: claims.slice(first, ticketIndex),
      confirmed: sale.confirmed.slice(first, ticketIndex),
      states: tickets.map((_, index): TicketState => (sale.returned[first + index] ? 'void' : admissions[index] ? 'used' : 'good')),
      ...(manual.length > 0 ? { manual } : {}),
    };
  });
  const pickedUp = findPickedUp(sale, findAdmission);
  return {
    sale: formatSaleId(sale),
    requestId,
    slot,
    kiosk,
    clerk,
    at,
    status,
    total: computeTotal(sale),
    payment,
    shift,
    ...pickExtras(sale),
    ...(pickedUp && { pickedUp }),
    ...(sale.handOver?.keeper !== undefined && { handedOverBy: sale.handOver.keeper }),
    receipts,
    reversals: reversals.map((reversal) => {
      const { ticketIndexes, at, slot, kiosk, clerk, approver, reason } = reversal;
      const marks = {
        ...(reversal.status === 'void' && isUndo(sale, reversal) && { isUndo: true as const }),
        ...markUnpaid(sale, reversal),
      };
      const part = selectTickets(sale, ticketIndexes);
      return { at, slot, kiosk, clerk, approver, reason, ...marks, total: computeTotal(part), items: toSoldItems(part) };
    }),
    ...(sale.replacements.length > 0 && {
      replacements: sale.replacements.map(({ ticketIndex, copy, slot, at, kiosk, clerk }) => {
        const { event, tickets } = toSoldItems(selectTickets(sale, [ticketIndex]))[0]!;
        return { event, number: tickets[0]!, copy, slot, at, kiosk, clerk };
      }),
    }),
    items,
  };
}

/** Returns the replacements of the ticket at this index in the sale, oldest first. */
export function listReplacements({ replacements }: Sale, ticketIndex: number): readonly Replacement[] {
  return replacements.filter((replacement) => replacement.ticketIndex === ticketIndex);
}

/** Returns every secret that a ticket has had, oldest first. Only the last one is valid. */
export function listSecrets(sale: Sale, ticketIndex: number): readonly number[] {
  return [sale, ...listReplacements(sale, ticketIndex)].map(({ secret }) => secret);
}

/** Returns the zero-based index of a ticket in its sale, or -1 if the sale does not include it. */
export function findTicketIndex({ items }: Sale, event: string, number: number): number {
  let ticketIndex = 0;
  for (const { pool, tickets } of items) {
    const at = pool.spec.id === event ? tickets.indexOf(number) : -1;
    if (at !== -1) return ticketIndex + at;
    ticketIndex += tickets.length;
  }
  return -1;
}
