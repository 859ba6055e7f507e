import { setImmediate } from 'node:timers/promises';
import type { ReportQuery } from '../../../shared/api/reports';
import type { KioskId } from '../../../shared/ballot';
import { isOver } from '../../../shared/domain/events/eventTimes';
import type { Attendance, GuestKind, ReportedEvent } from '../../../shared/domain/gate/attendance';
import { listArrivals, type PoolReader, type RecordedScan, type ShopReader } from '../../core/tickets';
import { SerialQueue } from '../../lib/serialQueue';
import { type Advance, runTask } from '../../lib/tasks';
import { type DayCounts, EventCounts } from '../events/eventCounts';

/** How many rows are processed before yielding to the event loop. That takes a few milliseconds at most, so a gate's verdict need not wait. */
const ROWS_PER_YIELD = 200;

export interface AttendanceDeps {
  readonly shop: () => ShopReader;
  /** Returns the site's time, in ms since 1970. */
  readonly now: () => number;
  readonly kioskName: (kiosk: KioskId) => string;
}

/** A scan, without anything that tells its ticket from another of the same kind. */
export interface AnonymousScan extends Pick<RecordedScan, 'action' | 'at' | 'kiosk' | 'clerk' | 'manual'> {
  readonly event: ReportedEvent;
  /** Its kind is `conflict` only if the ticket is both invalid and unknown. */
  readonly guest: GuestKind;
  readonly isOffline: boolean;
  /** True for an entry with a copy or an invalid ticket. */
  readonly isConflict: boolean;
}

/**
 * Running totals of who came. An event is not counted until it is first asked for, so a gate does not work through the whole season. Later
 * queries add only the new rows.
 */
export class AttendanceTotals {
  /** The events that were asked for. A state that a snapshot has replaced takes its counts along. */
  private readonly events = new WeakMap<PoolReader, EventCounts>();
  private readonly queue = new SerialQueue();

  constructor(private readonly deps: AttendanceDeps) {}

  /** Returns an event's attendance, after that of its earlier days. The result is empty if there is no such event. */
  ofEvent(event: string): Promise<Attendance[]> {
    return this.count(
      ({ spec }) => spec.id === event,
      (counts) => this.toAttendance(counts),
    );
  }

  /**
   * Returns the attendance of the events that start in a period, or to which somebody came in it. An event that has neither tickets, codes
   * nor guests is left out.
   * @param alsoEvents the ids of events to include whatever their date
   */
  ofPeriod(query: ReportQuery, alsoEvents: readonly string[] = []): Promise<Attendance[]> {
    const isDue = ({ spec }: PoolReader) =>
      alsoEvents.includes(spec.id) || isInPeriod(spec.starts === undefined ? 0 : Date.parse(spec.starts), query);
    return this.count(
      (pool, shop) => isSelected(pool, query) && (isDue(pool) || mayHaveScansIn(pool, shop, query)),
      (counts) =>
        this.toAttendance(counts).filter(
          ({ earlierDay, kinds, quarters }) =>
            quarters.some(({ from }) => isInPeriod(from, query)) || (earlierDay === undefined && kinds.length > 0 && isDue(counts.pool)),
        ),
    );
  }

  /** Yields the scans that were made in a period, in pages: event by event, and oldest first. */
  async *listScans(query: ReportQuery, advance?: Advance): AsyncIterable<AnonymousScan[]> {
    const events = await this.count(
      (pool, shop) => isSelected(pool, query) && mayHaveScansIn(pool, shop, query),
      (counts) => [counts],
    );
    for (const [eventIndex, counts] of events.entries()) {
      advance?.(eventIndex, events.length);
      const scans: AnonymousScan[] = [];
      const { rowIndex, count: end } = counts.shop.scans;
      const findNext = (row: number) => rowIndex.findNext(row, end, { ...query, event: counts.pool.spec.id });
      for (let row = findNext(0), index = 0; row < end; row = findNext(row + 1), index += 1) {
        const scan = readAnonymousScan(counts, row);
        if (isInPeriod(scan.at, query)) scans.push(scan);
        if (index % ROWS_PER_YIELD === 0) await setImmediate();
      }
      scans.sort((a, b) => a.at - b.at);
      for (let start = 0; start < scans.length; start += ROWS_PER_YIELD) yield scans.slice(start, start + ROWS_PER_YIELD);
    }
  }

  /** Brings the wanted events up to date, and reads them while they are. */
  private count<T>(isWanted: (pool: PoolReader, shop: ShopReader) => boolean, read: (counts: EventCounts) => T[]): Promise<T[]> {
    const listWanted = (shop = this.deps.shop()) =>
      shop.inventory.pools.flatMap((pool, event) => {
        if (!isWanted(pool, shop)) return [];
        if (!this.events.has(pool)) this.events.set(pool, new EventCounts(shop, pool, event));
        return this.events.get(pool)!;
      });
    return this.queue.run(async () => {
      await runTask('scans', (advance) => countRows(listWanted(), advance));
      // Add what the log has got meanwhile, so that all figures are of the same slot.
      for (; ; await setImmediate()) {
        let rowsLeft = ROWS_PER_YIELD;
        const wanted = listWanted();
        for (const counts of wanted) while (rowsLeft > 0 && counts.countNext()) rowsLeft -= 1;
        if (rowsLeft > 0) return wanted.flatMap(read);
      }
    });
  }

  private toAttendance(counts: EventCounts): Attendance[] {
    const days = counts.listDays();
    return days.map((day) => this.describeDay(counts, day, day === days.at(-1)));
  }

  private describeDay({ shop, pool, event, sold, categoryNames }: EventCounts, day: DayCounts, isCurrent: boolean): Attendance {
    const { spec, isCancelled, isPostponed } = pool;
    const quarters = day.quarters.list().map(([from, admitted]) => ({ from, admitted }));
    const admitted = sum(quarters.map((quarter) => quarter.admitted));
    const isPlayed = isCurrent && admitted > 0 && !isPostponed && !isCancelled;
    const hasNoShows = isPlayed && isOver(spec, this.deps.now());
    /** `places` is how many guests are expected, or null if that is not known. */
    const toRow = (guest: GuestKind, admitted: number, issued: number | null = null, places = issued, admittedThenRefunded = 0) => {
      const absent = places === null ? null : Math.max(0, places - admitted + admittedThenRefunded);
      return {
        row: { ...guest, issued: isCurrent ? issued : null, admitted, admittedThenRefunded, noShows: hasNoShows ? absent : null },
        absent,
      };
    };
    const rows = [
      ...categoryNames
        .list(event)
        .map(([name]) => toRow({ kind: 'price', name }, day.prices.get(name), sold.get(name), sold.get(name), day.refunded.get(name))),
      ...shop.lists.all.flatMap(({ id, name, events }) =>
        events
          .filter(({ event }) => event === spec.id)
          .map(({ count, places }) => toRow({ kind: 'list', name }, day.lists.get(id), count, places || null)),
      ),
      toRow({ kind: 'unreported' }, day.unreported.size),
      toRow({ kind: 'conflict' }, day.conflicts),
    ];
    const kinds = rows.map(({ row }) => row).filter((row) => row.admitted > 0 || (row.issued ?? 0) > 0);
    const sumIssued = (kind: GuestKind['kind']) => (isCurrent ? sum(kinds.map((row) => (row.kind === kind ? row.issued : 0))) : null);
    const absent = sum(rows.map((row) => row.absent));
    return {
      ...toReportedEvent(pool),
      ...(!isCurrent && { earlierDay: quarters[0]!.from }),
      sold: sumIssued('price'),
      listed: sumIssued('list'),
      inside: isCurrent ? pool.insideCount : null,
      admitted,
      awaited: isPlayed && !hasNoShows ? absent : null,
      noShows: hasNoShows ? absent : null,
      kinds,
      gates: day.gates.list().map(([kiosk, admitted]) => ({ kiosk, name: this.deps.kioskName(kiosk), admitted })),
      quarters,
    };
  }
}

async function countRows(events: readonly EventCounts[], advance: Advance): Promise<void> {
  let rowCount = 0;
  for (const [index, counts] of events.entries()) {
    advance(index, events.length);
    counts.lookForReportedSales();
    while (counts.countNext()) if (++rowCount % ROWS_PER_YIELD === 0) await setImmediate();
  }
}

export function toReportedEvent({ spec: { id, name, starts, allDay }, isPostponed, isCancelled }: PoolReader): ReportedEvent {
  return {
    event: id,
    name,
    ...(starts && { starts }),
    ...(allDay && { allDay }),
    ...(isPostponed && { postponed: isPostponed }),
    ...(isCancelled && { cancelled: isCancelled }),
  };
}

function readAnonymousScan(counts: EventCounts, row: number): AnonymousScan {
  const { shop, pool } = counts;
  const { ticket } = shop.scans.read(row);
  const scans = shop.scans.list(ticket);
  const scan = scans[shop.scans.list(ticket, row).length]!;
  const { action, at, kiosk, clerk, manual, knownSlot, isValid } = scan;
  const price = counts.findPrice(ticket);
  const guest: GuestKind =
    price !== null
      ? { kind: 'price', name: price.categoryName }
      : ticket.list !== undefined && shop.lists.get(ticket.list) !== undefined
        ? { kind: 'list', name: shop.lists.get(ticket.list)!.name }
        : { kind: isValid ? 'unreported' : 'conflict' };
  const isConflict = action === 'in' && (!isValid || listArrivals(scans).others.includes(scan));
  const event = toReportedEvent(pool);
  return { action, at, kiosk, clerk, ...(manual && { manual }), event, guest, isOffline: knownSlot !== null, isConflict };
}

function isSelected(pool: PoolReader, { event }: ReportQuery): boolean {
  return event === undefined || pool.spec.id === event;
}

function isInPeriod(at: number, { from = 0, to = Number.POSITIVE_INFINITY }: ReportQuery): boolean {
  return at >= from && at < to;
}

function mayHaveScansIn({ spec }: PoolReader, { scans }: ShopReader, { from, to }: ReportQuery): boolean {
  return scans.rowIndex.mayHave({ event: spec.id, from, to });
}

function sum(values: readonly (number | null)[]): number {
  return values.reduce<number>((total, value) => total + (value ?? 0), 0);
}
