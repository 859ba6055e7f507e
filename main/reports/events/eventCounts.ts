import type { KioskId } from '../../../shared/ballot';
import { QUARTER_HOUR_MS } from '../../../shared/constants';
import {
  encodeTicketId,
  identifySoldTicket,
  listArrivals,
  type PoolReader,
  type RecordedScan,
  type Sale,
  type ShopReader,
  selectTickets,
  type TicketId,
} from '../../core/tickets';
import { CategoryNames } from './categoryNames';

class Counter<Key extends number | string> {
  private readonly counts = new Map<Key, number>();

  get(key: Key): number {
    return this.counts.get(key) ?? 0;
  }

  add(key: Key, n: number): void {
    this.counts.set(key, this.get(key) + n);
  }

  /** Returns the counts that are not 0, sorted by key. */
  list(): [Key, number][] {
    return [...this.counts].filter(([, n]) => n !== 0).sort(([a], [b]) => (a < b ? -1 : 1));
  }
}

/** Who came in one round of an event; see `TicketId.round`. Each person is in `gates`, in `quarters`, and in one of the first four fields. */
export class DayCounts {
  /** By the name under which the ticket was sold. */
  readonly prices = new Counter<string>();
  readonly lists = new Counter<string>();
  /** The used tickets whose sales the log lacks, by `encodeTicketId`. */
  readonly unreported = new Map<string, TicketId>();
  conflicts = 0;
  /** Those in `prices` whose tickets were refunded or cancelled. */
  readonly refunded = new Counter<string>();
  readonly gates = new Counter<KioskId>();
  readonly quarters = new Counter<number>();
}

/**
 * Counts who came to one event. A new scan can change who came with its ticket before, so the ticket's old arrivals are subtracted, and its
 * new ones added. Nothing is kept for each ticket, unless its sale is unreported.
 */
export class EventCounts {
  /** The valid tickets, by the name under which they were sold. */
  readonly sold = new Counter<string>();
  readonly categoryNames = new CategoryNames();
  /** In each table, the event's rows below this one are counted. */
  private readonly next = { sales: 0, reversals: 0, scans: 0 };
  private readonly days = new Map<number, DayCounts>();
  /** The unreported tickets that are still to be looked up again, and how many sales the log had when they were listed. */
  private lookups: TicketId[] = [];
  private lookupSaleCount = 0;

  constructor(
    readonly shop: ShopReader,
    readonly pool: PoolReader,
    /** The event's index in `Inventory.pools`. */
    readonly event: number,
  ) {}

  private addReversal(sale: Sale, ticketIndex: number): void {
    const { categoryName } = selectTickets(sale, [ticketIndex]).items[0]!;
    this.sold.add(categoryName, -1);
    for (const [round, day] of this.days) {
      const ticket = { ...identifySoldTicket(sale, ticketIndex).id, round };
      const isCounted = listArrivals(this.listCountedScans(ticket)).holder !== null && !day.unreported.has(encodeTicketId(ticket));
      if (isCounted && this.findPrice(ticket)?.saleRow === sale.row) day.refunded.add(categoryName, 1);
    }
  }

  /** Has `countNext` look up the unreported tickets again, if the log has new sales. */
  lookForReportedSales(): void {
    if (this.lookupSaleCount === this.shop.sales.count) return;
    this.lookupSaleCount = this.shop.sales.count;
    this.lookups = [...this.days.values()].flatMap(({ unreported }) => [...unreported.values()]);
  }

  /** Counts one sale, reversal or scan, in that order, or looks up one unreported ticket. Returns false if nothing is left. */
  countNext(): boolean {
    return this.countSale() || this.countReversal() || this.countScan();
  }

  private countSale(): boolean {
    const { sales } = this.shop;
    this.next.sales = sales.rowIndex.findNext(this.next.sales, sales.count, { event: this.event });
    if (this.next.sales === sales.count) return false;
    for (const line of sales.readReportFields(this.next.sales++)!.lines) {
      if (line.event !== this.event) continue;
      this.categoryNames.add(line);
      this.sold.add(line.categoryName, line.tickets);
    }
    return true;
  }

  private countReversal(): boolean {
    const { sales, reversals } = this.shop;
    this.next.reversals = reversals.rowIndex.findNext(this.next.reversals, reversals.count, { event: this.event });
    if (this.next.reversals === reversals.count) return false;
    const { sale: row, ticketIndexes } = reversals.read(this.next.reversals++);
    const sale = sales.read(row);
    const pools = sale.items.flatMap((item) => item.tickets.map(() => item.pool));
    for (const ticketIndex of ticketIndexes) if (pools[ticketIndex] === this.pool) this.addReversal(sale, ticketIndex);
    return true;
  }

  private countScan(): boolean {
    const { scans: table } = this.shop;
    this.next.scans = table.rowIndex.findNext(this.next.scans, table.count, { event: this.pool.spec.id });
    const isNew = this.next.scans < table.count;
    const ticket = isNew ? table.read(this.next.scans++).ticket : this.lookups.pop();
    if (ticket === undefined) return false;
    const scans = this.listCountedScans(ticket);
    this.addArrivals(ticket, isNew ? scans.slice(0, -1) : scans, -1);
    this.addArrivals(ticket, scans, 1);
    return true;
  }

  /** Returns the earlier rounds in which somebody came, oldest first, and then the current one. */
  listDays(): DayCounts[] {
    const current = this.pool.revalidation?.round ?? 0;
    const days = Array.from({ length: current + 1 }, (_, round) => this.findDay(round));
    return days.filter((day, round) => round === current || day.gates.list().length > 0);
  }

  /** Looks up a ticket in its sale. Returns null for a code of a list, or if the log lacks the sale. */
  findPrice({ sale: id, event, number }: TicketId) {
    const found = id === undefined ? null : this.shop.sales.findTicket(id, event, number);
    if (found === null) return null;
    const { sale, ticketIndex } = found;
    const { categoryName } = selectTickets(sale, [ticketIndex]).items[0]!;
    return { saleRow: sale.row, categoryName, isReturned: sale.returned[ticketIndex]! };
  }

  private listCountedScans(ticket: TicketId): RecordedScan[] {
    return this.shop.scans.list(ticket, this.next.scans);
  }

  private addArrivals(ticket: TicketId, scans: readonly RecordedScan[], sign: 1 | -1): void {
    const day = this.findDay(ticket.round);
    const { holder, others } = listArrivals(scans);
    for (const { kiosk, at } of holder === null ? others : [holder, ...others]) {
      day.gates.add(kiosk, sign);
      day.quarters.add(at - (at % QUARTER_HOUR_MS), sign);
    }
    day.conflicts += sign * others.length;
    if (holder !== null) this.addHolder(day, ticket, sign);
  }

  private addHolder(day: DayCounts, ticket: TicketId, sign: 1 | -1): void {
    if (sign === -1 && day.unreported.delete(encodeTicketId(ticket))) return;
    const price = this.findPrice(ticket);
    if (ticket.list !== undefined) day.lists.add(ticket.list, sign);
    else if (price === null) day.unreported.set(encodeTicketId(ticket), ticket);
    else day.prices.add(price.categoryName, sign);
    if (price?.isReturned) day.refunded.add(price.categoryName, sign);
  }

  private findDay(round: number): DayCounts {
    if (!this.days.has(round)) this.days.set(round, new DayCounts());
    return this.days.get(round)!;
  }
}
