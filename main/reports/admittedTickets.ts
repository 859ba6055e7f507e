import type { Attendance } from '../../shared/api/reports';
import type { Tickets } from '../tickets';

/** A ticket's index in its sale is below this number. */
const TICKET_INDEX_LIMIT = 256;

/** How many of an event's used tickets are still valid, and how many were refunded afterwards. */
type UsedCounts = Pick<Attendance, 'admitted' | 'admittedThenRefunded'>;

/** Counts the tickets of each event that were used. An event is counted again only after something has happened to it. */
export class AdmittedTickets {
  /** The row of the admissions that `readNext` reads. */
  nextRow = 0;
  /** For each event's index, the tickets that were ever admitted. */
  private readonly candidates = new Map<number, Set<number>>();
  private readonly refunded = new Set<number>();
  /** An admission can be undone without a new row, so a count is valid only for the `state` of the event that it was made in. */
  private readonly counts = new Map<number, { readonly state: string; readonly count: UsedCounts }>();

  constructor(private readonly tickets: Tickets) {}

  readNext(): void {
    const { sales, admissions } = this.tickets;
    const { sale, ticketIndex } = admissions.readKey(this.nextRow);
    this.nextRow += 1;
    // The admission of an unreported offline sale has no sale yet. It gets another row when the sale is reported.
    if (sale >= sales.count) return;
    let end = 0;
    for (const { event, tickets } of sales.readReportFields(sale)!.lines) {
      end += tickets;
      if (ticketIndex >= end) continue;
      this.candidates.set(event, (this.candidates.get(event) ?? new Set<number>()).add(toKey(sale, ticketIndex)));
      this.counts.delete(event);
      return;
    }
  }

  /** Records a refund. `events` has the indexes of the events that it concerns. */
  addRefund(sale: number, ticketIndexes: readonly number[], events: readonly number[]): void {
    for (const ticketIndex of ticketIndexes) this.refunded.add(toKey(sale, ticketIndex));
    for (const event of events) this.counts.delete(event);
  }

  count(event: number): UsedCounts {
    const { spec, insideCount, revalidation } = this.tickets.inventory.pools[event]!;
    const state = `${insideCount} ${spec.starts} ${revalidation?.slot}`;
    if (this.counts.get(event)?.state !== state) {
      const isUsed = (key: number) =>
        this.tickets.admissions.find({ sale: Math.floor(key / TICKET_INDEX_LIMIT), ticketIndex: key % TICKET_INDEX_LIMIT }) !== null;
      const used = [...(this.candidates.get(event) ?? [])].filter(isUsed);
      const admitted = used.filter((key) => !this.refunded.has(key)).length;
      this.counts.set(event, { state, count: { admitted, admittedThenRefunded: used.length - admitted } });
    }
    return this.counts.get(event)!.count;
  }
}

function toKey(sale: number, ticketIndex: number): number {
  return sale * TICKET_INDEX_LIMIT + ticketIndex;
}
