import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { ReportQuery, SalesFigures, SalesReport } from '../../shared/api/reports';
import type { KioskId } from '../../shared/ballot';
import { MINUTE_MS } from '../../shared/constants';
import { toWallClock } from '../../shared/domain/day';
import { PAYMENT_KINDS, type PaymentKind } from '../../shared/domain/money';
import type { VenueSettings } from '../../shared/domain/site';
import { SerialQueue } from '../serialQueue';
import type { Reversal, SaleReportFields, Tickets } from '../tickets';

/** How many rows or cells are processed before yielding to the event loop. A batch of this size takes a few milliseconds at most. */
const ROWS_PER_YIELD = 500;
/** All UTC offsets and daylight saving shifts are multiples of 15 minutes, so a UTC quarter hour never spans two local hours. */
const QUARTER_HOUR_MS = 15 * MINUTE_MS;

/** Figures for one combination of hour, event, category, kiosk, clerk and payment. */
interface Cell {
  readonly hour: number;
  readonly event: number;
  readonly category: number;
  readonly kiosk: KioskId;
  readonly clerk: string;
  readonly payment: PaymentKind;
  readonly figures: Readonly<Record<Scope, MutableFigures>>;
}

/**
 * The levels at which sales are counted. A sale with several lines counts once for the site, once for each of its events, and once for each
 * of its categories.
 */
const SCOPES = ['site', 'event', 'category'] as const;
type Scope = (typeof SCOPES)[number];

type SaleLine = SaleReportFields['lines'][number];

type MutableFigures = { -readonly [K in keyof SalesFigures]: SalesFigures[K] };

export interface TotalsDeps {
  readonly tickets: () => Tickets;
  readonly venueSettings: () => VenueSettings;
  readonly kioskName: (kiosk: KioskId) => string;
}

/**
 * Running totals of sales and refunds by hour, event, kiosk, clerk and payment. They are not computed until the first report is requested,
 * so that they don't slow down startup. Later reports add only the new sales.
 */
export class SalesTotals {
  private cells = new Map<string, Cell>();
  /** The sums for the last query. They are updated with each new sale, so that refreshing a report need not add up all cells again. */
  private accumulator: ReportAccumulator | null = null;
  private countedState: Tickets | null = null;
  private nextSale = 0;
  private nextReversal = 0;
  private correctionCount = 0;
  /** Caches the results of `findHourStart`, keyed by UTC quarter hour, because time zone lookups are slow. */
  private readonly hourStarts = new Map<number, number>();
  private readonly queue = new SerialQueue();

  constructor(private readonly deps: TotalsDeps) {}

  /** Builds a report. Totals are kept per hour, so the report covers every hour that begins within the requested period. */
  report(query: ReportQuery): Promise<SalesReport> {
    return this.queue.run(async () => {
      await this.catchUp();
      return this.buildReport(query);
    });
  }

  private async catchUp(): Promise<void> {
    for (let rowsLeft = ROWS_PER_YIELD; ; rowsLeft -= 1) {
      const tickets = this.deps.tickets();
      if (tickets !== this.countedState || tickets.sales.corrections !== this.correctionCount) this.reset(tickets);
      if (this.nextSale < tickets.sales.count) this.countSale(tickets);
      else if (this.nextReversal < tickets.reversals.count) this.countReversal(tickets);
      else return;
      if (rowsLeft > 0) continue;
      rowsLeft = ROWS_PER_YIELD;
      await setImmediate();
    }
  }

  /** Starts counting from the beginning. This is needed after a snapshot has replaced the state, or a payment was corrected. */
  private reset(tickets: Tickets): void {
    this.cells = new Map();
    this.accumulator = null;
    this.countedState = tickets;
    this.correctionCount = tickets.sales.corrections;
    this.nextSale = tickets.sales.first;
    this.nextReversal = 0;
  }

  private countSale(tickets: Tickets): void {
    const saleFields = tickets.sales.readReportFields(this.nextSale);
    this.nextSale += 1;
    if (saleFields !== null) this.add(saleFields, saleFields, 1);
  }

  private countReversal(tickets: Tickets): void {
    const reversal = tickets.reversals.read(this.nextReversal);
    this.nextReversal += 1;
    const saleFields = tickets.sales.readReportFields(reversal.sale);
    if (saleFields === null) return;
    // Unlike a refund, a cancellation means that the customer never got the tickets, so subtract the sale as if it had never been made.
    if (reversal.status === 'cancelled') this.add(saleFields, saleFields, -1);
    else this.countRefund(saleFields, reversal, tickets.reversals.findBySale(reversal.sale));
  }

  /** Adds `refund` to the totals. `refunds` lists all refunds of the same sale, oldest first, and includes `refund`. */
  private countRefund(saleFields: SaleReportFields, refund: Reversal, refunds: readonly Reversal[]): void {
    const position = refunds.findIndex(({ ticketIndexes }) => ticketIndexes[0] === refund.ticketIndexes[0]);
    const refundedSoFar = refunds.slice(0, position + 1).flatMap(({ ticketIndexes }) => ticketIndexes);
    const lines = selectLines(saleFields.lines, (index) => refund.ticketIndexes.includes(index));
    const remainingLines = selectLines(saleFields.lines, (index) => !refundedSoFar.includes(index));
    this.add({ ...saleFields, lines }, refund, 'refund', remainingLines);
  }

  /**
   * Adds a sale or a refund to the totals. The second argument gives its time, kiosk and clerk.
   * @param effect 1 to add a sale, -1 to subtract a sale, or 'refund' to add a refund
   * @param remainingLines the tickets that the customer keeps after a refund
   */
  private add(
    { payment, lines }: SaleReportFields,
    { at, kiosk, clerk }: Pick<SaleReportFields, 'at' | 'kiosk' | 'clerk'>,
    effect: 1 | -1 | 'refund',
    remainingLines: readonly SaleLine[] = [],
  ): void {
    const hour = this.findHourStart(at);
    for (const line of lines) {
      const { event, category, tickets, cents } = line;
      const delta = emptyCell({ hour, event, category, kiosk, clerk, payment });
      const cell = getOrCreate(this.cells, `${hour} ${event} ${category} ${kiosk} ${payment} ${clerk}`, () => emptyCell(delta));
      for (const scope of SCOPES) {
        const inScope = (other: SaleLine) =>
          scope === 'site' || (other.event === event && (scope === 'event' || other.category === category));
        const saleCount = lines.find(inScope) === line && !remainingLines.some(inScope) ? 1 : 0;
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

  private async buildReport({ event, from = 0, to = Number.POSITIVE_INFINITY }: ReportQuery): Promise<SalesReport> {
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
    const { totals, events, categories, hours, kiosks, clerks, payments } = this.accumulator!;
    const eventStates = tickets.events();
    return {
      applied,
      totals: { ...totals },
      events: eventStates.flatMap(({ id, name, capacity, remaining }, index) => {
        if (onlyEvent !== undefined && index !== onlyEvent) return [];
        const categoryRows = tickets.inventory.pools[index]!.spec.categories.map((category, categoryIndex) => ({
          category: category.id,
          name: category.name,
          ...(categories.get(`${index} ${categoryIndex}`) ?? zeroFigures()),
        }));
        return [{ event: id, name, capacity, remaining, ...(events.get(index) ?? zeroFigures()), categories: categoryRows }];
      }),
      hours: listGroups(hours).map(([start, figures]) => ({ from: start, ...figures })),
      kiosks: listGroups(kiosks).map(([kiosk, figures]) => ({ kiosk, name: this.deps.kioskName(kiosk), ...figures })),
      clerks: listGroups(clerks).map(([clerk, figures]) => ({ clerk, name: tickets.clerks.get(clerk)?.name ?? clerk, ...figures })),
      payments: PAYMENT_KINDS.map((payment) => ({ payment, ...(payments.get(payment) ?? zeroFigures()) })),
    };
  }
}

function emptyCell({ hour, event, category, kiosk, clerk, payment }: Omit<Cell, 'figures'>): Cell {
  return { hour, event, category, kiosk, clerk, payment, figures: { site: zeroFigures(), event: zeroFigures(), category: zeroFigures() } };
}

/** Adds up the cells that match a report's filter, grouped in each of the ways that a report shows. */
export class ReportAccumulator {
  readonly totals = zeroFigures();
  readonly events = new Map<number, MutableFigures>();
  readonly categories = new Map<string, MutableFigures>();
  readonly hours = new Map<number, MutableFigures>();
  readonly kiosks = new Map<KioskId, MutableFigures>();
  readonly clerks = new Map<string, MutableFigures>();
  readonly payments = new Map<PaymentKind, MutableFigures>();

  /** @param filter selects the cells in the period [from, to). If `onlyEvent` is set, only the event with that index is counted */
  constructor(readonly filter: { readonly onlyEvent: number | undefined; readonly from: number; readonly to: number }) {}

  add({ hour, event, category, kiosk, clerk, payment, figures }: Cell): void {
    const { onlyEvent, from, to } = this.filter;
    if (hour < from || hour >= to || (onlyEvent !== undefined && event !== onlyEvent)) return;
    const overall = onlyEvent === undefined ? figures.site : figures.event;
    addFigures(this.totals, overall);
    addToGroup(this.hours, hour, overall);
    addToGroup(this.kiosks, kiosk, overall);
    addToGroup(this.clerks, clerk, overall);
    addToGroup(this.payments, payment, overall);
    addToGroup(this.events, event, figures.event);
    addToGroup(this.categories, `${event} ${category}`, figures.category);
  }
}

/** Filters a sale's lines down to the tickets for which `isSelected` is true. Tickets are indexed consecutively across all lines. */
function selectLines(lines: SaleReportFields['lines'], isSelected: (index: number) => boolean): SaleReportFields['lines'] {
  let nextIndex = 0;
  const selectedLines = lines.map((line) => {
    const start = nextIndex;
    nextIndex += line.tickets;
    const ticketCount = Array.from({ length: line.tickets }, (_, index) => start + index).filter(isSelected).length;
    return { ...line, tickets: ticketCount, cents: (line.cents / line.tickets) * ticketCount };
  });
  return selectedLines.filter(({ tickets }) => tickets > 0);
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
  return [...groups].filter(([, { tickets, refundedTickets }]) => tickets > 0 || refundedTickets > 0).sort(([a], [b]) => (a < b ? -1 : 1));
}

function zeroFigures(): MutableFigures {
  return { sales: 0, tickets: 0, cents: 0, refundedSales: 0, refundedTickets: 0, refundedCents: 0 };
}

function addFigures(sum: MutableFigures, { sales, tickets, cents, refundedSales, refundedTickets, refundedCents }: SalesFigures): void {
  sum.sales += sales;
  sum.tickets += tickets;
  sum.cents += cents;
  sum.refundedSales += refundedSales;
  sum.refundedTickets += refundedTickets;
  sum.refundedCents += refundedCents;
}
