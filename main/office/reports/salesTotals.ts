import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { CompRow, EventFigures, ReportQuery, SalesFigures, SalesReport } from '../../../shared/api/reports';
import type { KioskId } from '../../../shared/ballot';
import { MINUTE_MS, QUARTER_HOUR_MS } from '../../../shared/constants';
import { getDayRange, toWallClock } from '../../../shared/domain/day';
import type { VenueSettings } from '../../../shared/domain/site';
import { type Booking, bookRefund, bookSale, type Reversal, type SaleReportFields, type Tickets } from '../../core/tickets';
import { SerialQueue } from '../../lib/serialQueue';
import { toReportedEvent } from './attendanceTotals';
import { CategoryNames } from './categoryNames';
import { PackageTotals } from './packageTotals';

/** How many rows or cells are processed before yielding to the event loop. A batch of this size takes a few milliseconds at most. */
const ROWS_PER_YIELD = 500;

/** Figures for one combination of hour, event, category, kiosk and clerk. */
interface Cell {
  readonly hour: number;
  /** The start of the hour's day. */
  readonly day: number;
  readonly event: number;
  /** The name under which the tickets were sold. */
  readonly category: string;
  readonly kiosk: KioskId;
  readonly clerk: string;
  readonly figures: Readonly<Record<Scope, MutableFigures>>;
}

/**
 * The levels at which sales are counted. A sale with several lines counts once for the site, once for each of its events, and once for each
 * of its categories.
 */
const SCOPES = ['site', 'event', 'category'] as const;
type Scope = (typeof SCOPES)[number];

/** `kept` is set in a refund, and is the number of the line's tickets that the customer keeps. */
type BookedLine = Booking<SaleReportFields['lines'][number]> & { readonly kept?: number };

/** The sizes of a state's tables of sales and of reversals. */
export interface RowCounts {
  readonly sales: number;
  readonly reversals: number;
}

type MutableFigures = { -readonly [K in keyof SalesFigures]: SalesFigures[K] };

export interface TotalsDeps {
  readonly tickets: () => Tickets;
  readonly venueSettings: () => VenueSettings;
  readonly kioskName: (kiosk: KioskId) => string;
}

/**
 * Running totals of sales and refunds by hour, event, kiosk and clerk. They are not computed until the first report is requested,
 * so that they don't slow down startup. Later reports add only the new sales.
 */
export class SalesTotals {
  private cells = new Map<string, Cell>();
  /** The sums for the last query. They are updated with each new sale, so that refreshing a report need not add up all cells again. */
  private accumulator: ReportAccumulator | null = null;
  private countedState: Tickets | null = null;
  /** The rows and the hours of the sales that have complimentary tickets. */
  private compSales: { readonly row: number; readonly hour: number }[] = [];
  private categoryNames = new CategoryNames();
  private packages = new PackageTotals();
  private nextSale = 0;
  private nextReversal = 0;
  private correctionCount = 0;
  private timeZone = '';
  /** Caches the results of `findHourStart`, keyed by UTC quarter hour, because time zone lookups are slow. */
  private readonly hourStarts = new Map<number, number>();
  private readonly dayStarts = new Map<number, number>();
  private readonly queue = new SerialQueue();

  constructor(private readonly deps: TotalsDeps) {}

  /** Builds a report. Totals are kept per hour, so the report covers every hour that begins within the requested period. */
  report(query: ReportQuery): Promise<Omit<SalesReport, 'attendance' | 'drawers'>> {
    return this.queue.run(async () => {
      await this.catchUp();
      return this.buildReport(query);
    });
  }

  /** Returns the totals of a report over all times, for the state as it was when its tables had these sizes. */
  static async sumUpTo(tickets: Tickets, end: RowCounts): Promise<SalesFigures> {
    const { venueSettings } = tickets;
    if (venueSettings === null) return zeroFigures();
    const salesTotals = new SalesTotals({ tickets: () => tickets, venueSettings: () => venueSettings, kioskName: String });
    await salesTotals.catchUp(end);
    return (await salesTotals.buildReport({ from: Number.NEGATIVE_INFINITY })).totals;
  }

  private async catchUp(end?: RowCounts): Promise<void> {
    for (let rowsLeft = ROWS_PER_YIELD; ; rowsLeft -= 1) {
      const tickets = this.deps.tickets();
      const isCorrected = tickets.sales.corrections !== this.correctionCount || this.deps.venueSettings().timeZone !== this.timeZone;
      if (tickets !== this.countedState || isCorrected) this.reset(tickets);
      if (this.nextSale < (end?.sales ?? tickets.sales.count)) this.countSale(tickets);
      else if (this.nextReversal < (end?.reversals ?? tickets.reversals.count)) this.countReversal(tickets);
      else return;
      if (rowsLeft > 0) continue;
      rowsLeft = ROWS_PER_YIELD;
      await setImmediate();
    }
  }

  /** Starts counting from the beginning. This is needed after a snapshot has replaced the state, or a payment or the time zone was corrected. */
  private reset(tickets: Tickets): void {
    this.cells = new Map();
    this.accumulator = null;
    this.countedState = tickets;
    this.compSales = [];
    this.categoryNames = new CategoryNames();
    this.packages = new PackageTotals();
    this.correctionCount = tickets.sales.corrections;
    this.timeZone = this.deps.venueSettings().timeZone;
    this.hourStarts.clear();
    this.dayStarts.clear();
    this.nextSale = tickets.sales.first;
    this.nextReversal = 0;
  }

  private countSale(tickets: Tickets): void {
    const saleFields = tickets.sales.readReportFields(this.nextSale);
    if (saleFields?.hasComps) this.compSales.push({ row: this.nextSale, hour: this.findHourStart(saleFields.at) });
    if (saleFields?.hasPackages) this.packages.addSale(tickets.sales.read(this.nextSale), this.findHourStart(saleFields.at), 1);
    this.nextSale += 1;
    if (saleFields !== null) this.add(saleFields, 1, bookSale(saleFields, this.currency));
  }

  private countReversal(tickets: Tickets): void {
    const reversal = tickets.reversals.read(this.nextReversal);
    this.nextReversal += 1;
    const saleFields = tickets.sales.readReportFields(reversal.sale);
    if (saleFields === null) return;
    const earlierIndexes = listEarlierIndexes(reversal, tickets.reversals.findBySale(reversal.sale));
    // Unlike a refund, a cancellation means that the customer never got the tickets, so subtract the sale as if it had never been made.
    if (reversal.status === 'cancelled') this.add(saleFields, -1, bookSale(saleFields, this.currency));
    else this.add(reversal, 'refund', bookRefund(saleFields, reversal.ticketIndexes, earlierIndexes, this.currency));
    if (!saleFields.hasPackages) return;
    const sale = tickets.sales.read(reversal.sale);
    if (reversal.status === 'cancelled') this.packages.addSale(sale, this.findHourStart(sale.at), -1);
    else this.packages.addRefund(sale, this.findHourStart(reversal.at), reversal.ticketIndexes, earlierIndexes);
  }

  private get currency(): string {
    return this.deps.venueSettings().currency;
  }

  /**
   * Adds a sale or a refund to the totals. The first argument gives its time, kiosk and clerk.
   * @param effect 1 to add a sale, -1 to subtract a sale, or 'refund' to add a refund
   */
  private add(
    { at, kiosk, clerk }: Pick<SaleReportFields, 'at' | 'kiosk' | 'clerk'>,
    effect: 1 | -1 | 'refund',
    lines: readonly BookedLine[],
  ): void {
    const hour = this.findHourStart(at);
    const day = this.findDayStart(hour);
    const sign = effect === 1 ? 1 : -1;
    for (const line of lines) {
      this.categoryNames.add(line);
      const { event, categoryName: category, tickets, cents } = line;
      const { cash, card, rounding } = line.takings;
      const delta = emptyCell({ hour, day, event, category, kiosk, clerk });
      const cell = getOrCreate(this.cells, `${hour} ${event} ${kiosk} ${clerk} ${category}`, () => emptyCell(delta));
      for (const scope of SCOPES) {
        const inScope = (other: BookedLine) =>
          scope === 'site' || (other.event === event && (scope === 'event' || other.categoryName === category));
        const isFirst = lines.find((other) => other.tickets > 0 && inScope(other)) === line;
        const saleCount = isFirst && !lines.some((other) => other.kept && inScope(other)) ? 1 : 0;
        const figures = delta.figures[scope];
        if (effect === 'refund') {
          figures.refundedSales += saleCount;
          figures.refundedTickets += tickets;
          figures.refundedCents += cents;
        } else {
          figures.sales += effect * saleCount;
          figures.tickets += effect * tickets;
          figures.cents += effect * cents;
        }
        if (cents === 0) figures.freeTickets += sign * tickets;
        figures.cash += sign * cash;
        figures.card += sign * card;
        figures.rounding += sign * rounding;
        addFigures(cell.figures[scope], figures);
      }
      this.accumulator?.add(delta);
    }
  }

  /** Rounds `at` down to the start of the hour in the site's time zone. Both times are in ms since 1970. */
  private findHourStart(at: number): number {
    const quarter = at - (at % QUARTER_HOUR_MS);
    return getOrCreate(this.hourStarts, quarter, () => {
      const minutes = new Date(toWallClock(quarter, this.deps.venueSettings().timeZone)).getUTCMinutes();
      return quarter - minutes * MINUTE_MS;
    });
  }

  private findDayStart(at: number): number {
    return getOrCreate(this.dayStarts, at, () => getDayRange(at, this.deps.venueSettings().timeZone, 0).from);
  }

  private async buildReport({
    event,
    from = 0,
    to = Number.POSITIVE_INFINITY,
  }: ReportQuery): Promise<Omit<SalesReport, 'attendance' | 'drawers'>> {
    const tickets = this.deps.tickets();
    const applied = tickets.applied;
    const onlyEvent = event === undefined ? undefined : (tickets.eventIndex(event) ?? -1);
    if (!isDeepStrictEqual(this.accumulator?.filter, { onlyEvent, from, to })) {
      this.accumulator = new ReportAccumulator({ onlyEvent, from, to });
      for (const [index, cell] of [...this.cells.values()].entries()) {
        this.accumulator.add(cell);
        if (index % ROWS_PER_YIELD === ROWS_PER_YIELD - 1) await setImmediate();
      }
    }
    const { totals, events, categories, hours, days, kiosks, clerks } = this.accumulator!;
    const eventRows: EventFigures[] = [];
    const categoriesByName = new Map<string, MutableFigures>();
    for (const [index, pool] of tickets.inventory.pools.entries()) {
      if (onlyEvent !== undefined && index !== onlyEvent) continue;
      const { spec, remaining } = pool;
      const figures = events.get(index) ?? zeroFigures();
      const categoryRows = this.categoryNames
        .list(index)
        .map(([name, at]) => ({ category: spec.categories[at]!.id, name, ...(categories.get(`${index} ${name}`) ?? zeroFigures()) }))
        .filter(hasActivity);
      for (const row of categoryRows) addToGroup(categoriesByName, row.name, row);
      if (categoryRows.length > 0)
        eventRows.push({ ...toReportedEvent(pool), capacity: spec.capacity, remaining, ...figures, categories: categoryRows });
    }
    return {
      applied,
      totals: { ...totals },
      events: eventRows,
      categories: [...categoriesByName].map(([name, figures]) => ({ name, ...figures })),
      refundsDue: tickets.inventory.pools.flatMap((pool) =>
        pool.refundsDue !== null && pool.spec.id === (event ?? pool.spec.id) ? [{ ...toReportedEvent(pool), ...pool.refundsDue }] : [],
      ),
      packages: this.packages.list(event, from, to),
      comps: this.compSales.flatMap(({ row, hour }) => (hour >= from && hour < to ? listComps(tickets, row, event) : [])),
      days: listGroups(days).map(([start, figures]) => ({ from: start, ...figures })),
      hours: listGroups(hours).map(([start, figures]) => ({ from: start, ...figures })),
      kiosks: listGroups(kiosks).map(([kiosk, figures]) => ({ kiosk, name: this.deps.kioskName(kiosk), ...figures })),
      clerks: listGroups(clerks).map(([clerk, figures]) => ({ clerk, name: tickets.clerks.get(clerk)?.name ?? clerk, ...figures })),
    };
  }
}

/** Lists the comps of the sale in a row. */
function listComps(tickets: Tickets, row: number, onlyEvent: string | undefined): CompRow[] {
  const record = tickets.sales.read(row);
  const { sale, at, clerk, items } = tickets.view(record);
  return items.flatMap(({ event, eventName, categoryName, states }, index) => {
    const count = states.filter((state) => state !== 'void').length;
    const isListed = count > 0 && event === (onlyEvent ?? event) && record.items[index]!.isComp;
    return isListed ? [{ ...record.comp!, sale, at, clerk, event, eventName, categoryName, tickets: count }] : [];
  });
}

/** Returns the indexes of the tickets that were refunded before `refund`, which is one of the sale's `refunds`. */
function listEarlierIndexes(refund: Reversal, refunds: readonly Reversal[]): number[] {
  const position = refunds.findIndex(({ ticketIndexes }) => ticketIndexes[0] === refund.ticketIndexes[0]);
  return refunds.slice(0, position).flatMap(({ ticketIndexes }) => ticketIndexes);
}

function emptyCell({ hour, day, event, category, kiosk, clerk }: Omit<Cell, 'figures'>): Cell {
  return { hour, day, event, category, kiosk, clerk, figures: { site: zeroFigures(), event: zeroFigures(), category: zeroFigures() } };
}

/** Adds up the cells that match a report's filter, grouped in each of the ways that a report shows. */
export class ReportAccumulator {
  readonly totals = zeroFigures();
  readonly events = new Map<number, MutableFigures>();
  readonly categories = new Map<string, MutableFigures>();
  readonly hours = new Map<number, MutableFigures>();
  readonly days = new Map<number, MutableFigures>();
  readonly kiosks = new Map<KioskId, MutableFigures>();
  readonly clerks = new Map<string, MutableFigures>();

  /** @param filter selects the cells in the period [from, to). If `onlyEvent` is set, only the event with that index is counted */
  constructor(readonly filter: { readonly onlyEvent: number | undefined; readonly from: number; readonly to: number }) {}

  add({ hour, day, event, category, kiosk, clerk, figures }: Cell): void {
    const { onlyEvent, from, to } = this.filter;
    if (hour < from || hour >= to || (onlyEvent !== undefined && event !== onlyEvent)) return;
    const overall = onlyEvent === undefined ? figures.site : figures.event;
    addFigures(this.totals, overall);
    addToGroup(this.hours, hour, overall);
    addToGroup(this.kiosks, kiosk, overall);
    addToGroup(this.clerks, clerk, overall);
    addToGroup(this.days, day, overall);
    addToGroup(this.events, event, figures.event);
    addToGroup(this.categories, `${event} ${category}`, figures.category);
  }
}

/** Returns the value for a key, and creates it on first use. */
function getOrCreate<K, V>(map: Map<K, V>, key: K, create: () => V): V {
  if (!map.has(key)) map.set(key, create());
  return map.get(key)!;
}

function addToGroup<K>(groups: Map<K, MutableFigures>, key: K, figures: SalesFigures): void {
  addFigures(getOrCreate(groups, key, zeroFigures), figures);
}

/** Returns the groups that have sales or refunds, sorted by key. */
function listGroups<K extends number | string>(groups: ReadonlyMap<K, SalesFigures>): [K, SalesFigures][] {
  return [...groups].filter(([, figures]) => hasActivity(figures)).sort(([a], [b]) => (a < b ? -1 : 1));
}

/** A refund of a split payment can move cash to a line that keeps its tickets, so money counts too. */
function hasActivity({ tickets, refundedTickets, cash, card }: SalesFigures): boolean {
  return tickets > 0 || refundedTickets > 0 || cash !== 0 || card !== 0;
}

function zeroFigures(): MutableFigures {
  return {
    sales: 0,
    tickets: 0,
    cents: 0,
    refundedSales: 0,
    refundedTickets: 0,
    refundedCents: 0,
    freeTickets: 0,
    cash: 0,
    card: 0,
    rounding: 0,
  };
}

const FIGURE_NAMES = Object.keys(zeroFigures()) as readonly (keyof SalesFigures)[];

function addFigures(sum: MutableFigures, figures: SalesFigures): void {
  for (const name of FIGURE_NAMES) sum[name] += figures[name];
}
