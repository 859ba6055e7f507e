import type { KioskId } from '../../../shared/ballot';
import { QUARTER_HOUR_MS } from '../../../shared/constants';
import {
  encodeTicketId,
  identifySoldTicket,
  listArrivals,
  type Pool,
  type RecordedScan,
  type Sale,
  selectTickets,
  type TicketId,
  type Tickets,
} from '../../core/tickets';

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
  /** The event's rows in the table of scans. The first `countedScans` of them are counted. */
  readonly scanRows: number[] = [];
  private countedScans = 0;
  /** The earliest and the latest time of a scan, in ms since 1970. */
  firstScanAt = Number.POSITIVE_INFINITY;
  lastScanAt = Number.NEGATIVE_INFINITY;
  private readonly days = new Map<number, DayCounts>();
  /** The unreported tickets that are still to be looked up again, and how many sales the log had when they were listed. */
  private lookups: TicketId[] = [];
  private lookupSaleCount = 0;

  constructor(
    readonly tickets: Tickets,
    readonly pool: Pool,
  ) {}

  addReversal(sale: Sale, ticketIndex: number): void {
    const { categoryName } = selectTickets(sale, [ticketIndex]).items[0]!;
    this.sold.add(categoryName, -1);
    for (const [round, day] of this.days) {
      const ticket = { ...identifySoldTicket(sale, ticketIndex).id, round };
      const isCounted = listArrivals(this.listCountedScans(ticket)).holder !== null && !day.unreported.has(encodeTicketId(ticket));
      if (isCounted && this.findPrice(ticket)?.saleRow === sale.row) day.refunded.add(categoryName, 1);
    }
  }

  addScan(row: number, at: number): void {
    this.scanRows.push(row);
    this.firstScanAt = Math.min(this.firstScanAt, at);
    this.lastScanAt = Math.max(this.lastScanAt, at);
  }

  /** Has `countNext` look up the unreported tickets again, if the log has new sales. */
  lookForReportedSales(): void {
    if (this.lookupSaleCount === this.tickets.sales.count) return;
    this.lookupSaleCount = this.tickets.sales.count;
    this.lookups = [...this.days.values()].flatMap(({ unreported }) => [...unreported.values()]);
  }

  /** Counts one scan, or looks up one unreported ticket. Returns false if nothing is left. All reversals must have been added before. */
  countNext(): boolean {
    const row = this.scanRows[this.countedScans];
    const ticket = row === undefined ? this.lookups.pop() : this.tickets.scans.read(row).ticket;
    if (ticket === undefined) return false;
    if (row !== undefined) this.countedScans += 1;
    const scans = this.listCountedScans(ticket);
    this.addArrivals(ticket, row === undefined ? scans : scans.slice(0, -1), -1);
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
    const found = id === undefined ? null : this.tickets.sales.findTicket(id, event, number);
    if (found === null) return null;
    const { sale, ticketIndex } = found;
    const { categoryName } = selectTickets(sale, [ticketIndex]).items[0]!;
    return { saleRow: sale.row, categoryName, isReturned: sale.returned[ticketIndex]! };
  }

  private listCountedScans(ticket: TicketId): RecordedScan[] {
    return this.tickets.scans.list(ticket, (this.scanRows[this.countedScans - 1] ?? -1) + 1);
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
