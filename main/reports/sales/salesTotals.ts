import { setImmediate } from 'node:timers/promises';
import type { CompRow, EventFigures, ReportQuery, SalesFigures, SalesReport } from '../../../shared/api/reports';
import type { KioskId } from '../../../shared/ballot';
import { HOUR_MS, MINUTE_MS, QUARTER_HOUR_MS } from '../../../shared/constants';
import { getDayRange, toWallClock } from '../../../shared/domain/day';
import type { VenueSettings } from '../../../shared/domain/site/site';
import type { JournaledReport } from '../../../shared/reports/journal';
import { type Booking, bookRefund, bookSale, type Reversal, type SaleReportFields, type ShopReader } from '../../core/tickets';
import type { Advance } from '../../lib/tasks';
import { CategoryNames } from '../events/categoryNames';
import { PackageTotals } from '../events/packageTotals';
import { toReportedEvent } from '../gate/attendanceTotals';
import { JournalTotals } from '../money/journalTotals';
import { type PeriodMoney, PeriodTakings } from '../money/periodTakings';

/** How many rows are processed before yielding to the event loop. A batch of this size takes a few milliseconds at most. */
const ROWS_PER_YIELD = 500;
const COMPS_PER_YIELD = 20;
/** The sums of so many queries are kept, so that going back to a report over all times need not count it again. */
const QUERIES_KEPT = 10;

/** `kept` is set in a refund, and is the number of the line's tickets that the customer keeps. */
type BookedLine = Booking<SaleReportFields['lines'][number]> & { readonly kept?: number };

/** The sizes of a state's tables of sales and of reversals. */
export interface RowCounts {
  readonly sales: number;
  readonly reversals: number;
}

type Effect = 1 | -1 | 'refund';

type MutableFigures = { -readonly [K in keyof SalesFigures]: SalesFigures[K] };

export interface TotalsDeps {
  readonly shop: () => ShopReader;
  readonly venueSettings: () => VenueSettings;
  readonly kioskName: (kiosk: KioskId) => string;
}

/**
 * Sums of sales and refunds by hour, event, kiosk and clerk. A query reads only the rows of its period and event, and a repeated one only
 * those that are new.
 */
export class SalesTotals {
  /** By query. The one that was used last comes last. */
  private readonly tallies = new Map<string, Tally>();

  constructor(private readonly deps: TotalsDeps) {}

  /** Builds a report, and says where its money went. It covers every hour that begins within the requested period. */
  async report(
    query: ReportQuery,
    hasJournal = false,
    advance?: Advance,
  ): Promise<Omit<JournaledReport, 'attendance' | 'drawers' | 'recoveries'> & { readonly money: PeriodMoney }> {
    for (let tally = this.findTally(query); ; await setImmediate()) {
      if (!tally.isOf(this.deps.shop(), this.deps.venueSettings())) tally = this.findTally(query);
      advance?.(tally.nextSale, this.deps.shop().sales.count);
      if (!tally.countSome()) continue;
      const journal = hasJournal && { journal: tally.journal.list(this.deps.shop()) };
      return { ...tally.toReport(this.deps.kioskName), ...journal, money: tally.takings.list(), comps: await tally.listComps() };
    }
  }

  /** Returns the totals of a report over all times, for the state as it was when its tables had these sizes. */
  static async sumUpTo(shop: ShopReader, end: RowCounts): Promise<SalesFigures> {
    if (shop.venueSettings === null) return zeroFigures();
    const tally = new Tally(shop, shop.venueSettings, { from: Number.NEGATIVE_INFINITY }, true);
    while (!tally.countSome(end)) await setImmediate();
    return tally.totals;
  }

  /** A query is counted anew after a snapshot has replaced the state, or a payment or the time zone was corrected. */
  private findTally({ event, from, to }: ReportQuery): Tally {
    const [shop, venueSettings] = [this.deps.shop(), this.deps.venueSettings()];
    if ([...this.tallies.values()].some((tally) => !tally.isOf(shop, venueSettings))) this.tallies.clear();
    // An unknown event may be created later.
    const key = JSON.stringify([event, event && shop.eventIndex(event), from, to]);
    const tally = this.tallies.get(key) ?? new Tally(shop, venueSettings, { event, from, to });
    this.tallies.delete(key);
    this.tallies.set(key, tally);
    if (this.tallies.size > QUERIES_KEPT) this.tallies.delete([...this.tallies.keys()][0]!);
    return tally;
  }
}

/** The running sums of one query, grouped in each of the ways that a report shows. */
class Tally {
  readonly totals = zeroFigures();
  readonly takings = new PeriodTakings();
  readonly journal = new JournalTotals();
  private readonly events = new Map<number, MutableFigures>();
  /** By the index of the event, and the name under which the tickets were sold. */
  private readonly categories = new Map<string, MutableFigures>();
  private readonly hours = new Map<number, MutableFigures>();
  private readonly days = new Map<number, MutableFigures>();
  private readonly kiosks = new Map<KioskId, MutableFigures>();
  private readonly clerks = new Map<string, MutableFigures>();
  private readonly categoryNames = new CategoryNames();
  private readonly packages: PackageTotals;
  /** The rows of the sales that have complimentary tickets. */
  private readonly compRows: number[] = [];
  /** The index of the query's event. It is -1 if the event is unknown. */
  private readonly onlyEvent: number | undefined;
  private readonly correctionCount: number;
  /** The sales below this row are counted. */
  nextSale = 0;
  private nextReversal = 0;
  /** Caches the results of `findHour`, keyed by UTC quarter hour, because time zone lookups are slow. */
  private readonly hourStarts = new Map<number, number>();
  private readonly dayStarts = new Map<number, number>();

  constructor(
    private readonly shop: ShopReader,
    private readonly venueSettings: VenueSettings,
    private readonly query: ReportQuery,
    /** Only `totals` will be read, for all events. */
    private readonly isBrief = false,
  ) {
    this.onlyEvent = query.event === undefined ? undefined : (shop.eventIndex(query.event) ?? -1);
    this.correctionCount = shop.sales.corrections;
    this.packages = new PackageTotals(query.event);
  }

  isOf(shop: ShopReader, { timeZone, currency }: VenueSettings): boolean {
    const isSameVenue = timeZone === this.venueSettings.timeZone && currency === this.venueSettings.currency;
    return shop === this.shop && shop.sales.corrections === this.correctionCount && isSameVenue;
  }

  /** Counts a batch of the rows below `end`. Returns true if none is left. */
  countSome(end: RowCounts = { sales: this.shop.sales.count, reversals: this.shop.reversals.count }): boolean {
    const { sales, reversals } = this.shop;
    const { from, to } = this.query;
    // The last hour may end after the period.
    const filter = { event: this.onlyEvent, from, to: to === undefined ? to : to + HOUR_MS };
    for (let rowsLeft = ROWS_PER_YIELD; rowsLeft > 0; rowsLeft -= 1) {
      this.nextSale = sales.rowIndex.findNext(this.nextSale, end.sales, filter);
      this.nextReversal = reversals.rowIndex.findNext(this.nextReversal, end.reversals, filter);
      if (this.nextSale < end.sales) this.countSale(this.nextSale++);
      else if (this.nextReversal < end.reversals) this.countReversal(reversals.read(this.nextReversal++));
      else return true;
    }
    return false;
  }

  /** Adds the sale in a row, or subtracts it if its cancellation is given. */
  private countSale(row: number, cancellation?: Reversal): void {
    const sign = cancellation === undefined ? 1 : -1;
    const sale = this.shop.sales.readReportFields(row);
    const hour = sale && this.findHour(sale.at);
    if (sale === null || hour === null) return;
    if (sale.hasComps && sign === 1) this.compRows.push(row);
    if (sale.hasPackages) this.packages.addSale(this.shop.sales.read(row), sign);
    const bookings = bookSale(sale, this.venueSettings.currency);
    if (this.isBrief) {
      for (const line of bookings) addFigures(this.totals, toFigures(line, bookings, sign));
      return;
    }
    this.add(hour, sale, sign, bookings);
    this.takings.addSale(this.findDay(hour), row, sale, bookings, sign);
    if (cancellation !== undefined) this.takings.addCancellation(this.shop, cancellation);
  }

  private countReversal(reversal: Reversal): void {
    // Unlike a refund, a cancellation means that the customer never got the tickets, so subtract the sale as if it had never been made.
    if (reversal.status === 'cancelled') this.countSale(reversal.sale, reversal);
    else this.countRefund(reversal);
  }

  private countRefund(refund: Reversal): void {
    const { sales, reversals } = this.shop;
    const hour = this.findHour(refund.at);
    const sale = hour === null ? null : sales.readReportFields(refund.sale);
    if (sale === null || hour === null) return;
    const earlierIndexes = listEarlierIndexes(refund, reversals.findBySale(refund.sale));
    const bookings = bookRefund(sale, refund.ticketIndexes, earlierIndexes, this.venueSettings.currency);
    this.add(hour, refund, 'refund', bookings);
    this.takings.addRefund(this.findDay(hour), sale, refund, bookings);
    if (sale.hasPackages) this.packages.addRefund(sales.read(refund.sale), refund.ticketIndexes, earlierIndexes);
  }

  /**
   * Adds a sale or a refund. One with several lines counts once for the site, once for each of its events, and once for each category.
   * @param effect 1 to add a sale, -1 to subtract a sale, or 'refund' to add a refund
   */
  private add(hour: number, { kiosk, clerk }: Pick<Reversal, 'kiosk' | 'clerk'>, effect: Effect, allLines: readonly BookedLine[]): void {
    const day = this.findDay(hour);
    const lines = allLines.filter(({ event }) => event === (this.onlyEvent ?? event));
    for (const line of lines) {
      this.categoryNames.add(line);
      this.journal.add(day, line, effect);
      const ofEvent = lines.filter(({ event }) => event === line.event);
      const ofCategory = ofEvent.filter(({ categoryName }) => categoryName === line.categoryName);
      const overall = toFigures(line, lines, effect);
      addFigures(this.totals, overall);
      addToGroup(this.hours, hour, overall);
      addToGroup(this.days, day, overall);
      addToGroup(this.kiosks, kiosk, overall);
      addToGroup(this.clerks, clerk, overall);
      addToGroup(this.events, line.event, toFigures(line, ofEvent, effect));
      addToGroup(this.categories, `${line.event} ${line.categoryName}`, toFigures(line, ofCategory, effect));
    }
  }

  private findDay(hour: number): number {
    return getOrCreate(this.dayStarts, hour, () => getDayRange(hour, this.venueSettings.timeZone, 0).from);
  }

  /** Rounds `at` down to the start of the hour in the site's time zone. Returns null unless that is in the period. */
  private findHour(at: number): number | null {
    const { from = 0, to = Number.POSITIVE_INFINITY } = this.query;
    if (at < from) return null;
    const quarter = at - (at % QUARTER_HOUR_MS);
    const hour = getOrCreate(this.hourStarts, quarter, () => {
      const minutes = new Date(toWallClock(quarter, this.venueSettings.timeZone)).getUTCMinutes();
      return quarter - minutes * MINUTE_MS;
    });
    return hour >= from && hour < to ? hour : null;
  }

  async listComps(): Promise<CompRow[]> {
    const comps: CompRow[] = [];
    for (const [index, row] of [...this.compRows].entries()) {
      comps.push(...listComps(this.shop, row, this.query.event));
      if (index % COMPS_PER_YIELD === COMPS_PER_YIELD - 1) await setImmediate();
    }
    return comps;
  }

  toReport(kioskName: TotalsDeps['kioskName']): Omit<SalesReport, 'attendance' | 'drawers' | 'comps' | 'recoveries'> {
    const { shop, totals, events, categories, hours, days, kiosks, clerks } = this;
    const { event } = this.query;
    const eventRows: EventFigures[] = [];
    const categoriesByName = new Map<string, MutableFigures>();
    for (const [index, figures] of [...events].sort(([a], [b]) => a - b)) {
      const pool = shop.inventory.pools[index]!;
      const { spec, remaining } = pool;
      const categoryRows = this.categoryNames
        .list(index)
        .map(([name, at]) => ({ category: spec.categories[at]!.id, name, ...categories.get(`${index} ${name}`)! }))
        .filter(hasActivity);
      for (const row of categoryRows) addToGroup(categoriesByName, row.name, row);
      if (categoryRows.length > 0)
        eventRows.push({ ...toReportedEvent(pool), capacity: spec.capacity, remaining, ...figures, categories: categoryRows });
    }
    return {
      applied: shop.applied,
      totals: { ...totals },
      events: eventRows,
      categories: [...categoriesByName].map(([name, figures]) => ({ name, ...figures })),
      refundsDue: shop.inventory.pools.flatMap((pool) =>
        pool.refundsDue !== null && pool.spec.id === (event ?? pool.spec.id) ? [{ ...toReportedEvent(pool), ...pool.refundsDue }] : [],
      ),
      packages: this.packages.list(),
      days: listGroups(days).map(([start, figures]) => ({ from: start, ...figures })),
      hours: listGroups(hours).map(([start, figures]) => ({ from: start, ...figures })),
      kiosks: listGroups(kiosks).map(([kiosk, figures]) => ({ kiosk, name: kioskName(kiosk), ...figures })),
      clerks: listGroups(clerks).map(([clerk, figures]) => ({ clerk, name: shop.clerks.get(clerk)?.name ?? clerk, ...figures })),
    };
  }
}

/** Returns what a line adds to a group that has these `lines` of its sale. The first counts as the sale, unless the customer keeps some. */
function toFigures(line: BookedLine, lines: readonly BookedLine[], effect: Effect): SalesFigures {
  const { tickets, cents, takings } = line;
  const sales = Number(lines.find((other) => other.tickets > 0) === line && !lines.some(({ kept }) => kept));
  const [sold, refunded, sign] = effect === 'refund' ? [0, 1, -1] : [effect, 0, effect];
  return {
    sales: sold * sales,
    tickets: sold * tickets,
    cents: sold * cents,
    refundedSales: refunded * sales,
    refundedTickets: refunded * tickets,
    refundedCents: refunded * cents,
    freeTickets: cents === 0 ? sign * tickets : 0,
    cash: sign * takings.cash,
    card: sign * takings.card,
    check: sign * takings.check,
    invoice: sign * takings.invoice,
    rounding: sign * takings.rounding,
  };
}

/** Lists the comps of the sale in a row. */
function listComps(shop: ShopReader, row: number, onlyEvent: string | undefined): CompRow[] {
  const record = shop.sales.read(row);
  const { sale, at, clerk, items } = shop.view(record);
  return items.flatMap(({ event, eventName, categoryName, states }, index) => {
    const count = states.filter((state) => state !== 'void').length;
    const isListed = count > 0 && event === (onlyEvent ?? event) && record.items[index]!.isComp;
    const admitted = states.filter((state) => state === 'used').length;
    return isListed ? [{ ...record.comp!, sale, at, clerk, event, eventName, categoryName, tickets: count, admitted }] : [];
  });
}

/** Returns the indexes of the tickets that were refunded before `refund`, which is one of the sale's `refunds`. */
function listEarlierIndexes(refund: Reversal, refunds: readonly Reversal[]): number[] {
  const position = refunds.findIndex(({ ticketIndexes }) => ticketIndexes[0] === refund.ticketIndexes[0]);
  return refunds.slice(0, position).flatMap(({ ticketIndexes }) => ticketIndexes);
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
    check: 0,
    invoice: 0,
    rounding: 0,
  };
}

/** A loop over the names would take a fifth of the time of a report. */
function addFigures(sum: MutableFigures, figures: SalesFigures): void {
  sum.sales += figures.sales;
  sum.tickets += figures.tickets;
  sum.cents += figures.cents;
  sum.refundedSales += figures.refundedSales;
  sum.refundedTickets += figures.refundedTickets;
  sum.refundedCents += figures.refundedCents;
  sum.freeTickets += figures.freeTickets;
  sum.cash += figures.cash;
  sum.card += figures.card;
  sum.check += figures.check;
  sum.invoice += figures.invoice;
  sum.rounding += figures.rounding;
}
