import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Figures, ReportQuery, SalesReport } from '../../shared/api/reports';
import type { KioskId } from '../../shared/ballot';
import { PAYMENT_KINDS, type PaymentKind } from '../../shared/domain/money';
import { SerialQueue } from '../serialQueue';
import type { SaleFacts, Tickets } from '../tickets';
import type { HourBuckets } from './hours';

/** How many rows or cells are processed before yielding to the event loop. A batch of this size takes a few milliseconds at most. */
const ROWS_PER_TURN = 500;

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

type Line = SaleFacts['lines'][number];

type MutableFigures = { -readonly [K in keyof Figures]: Figures[K] };

export interface TotalsDeps {
  readonly tickets: () => Tickets;
  readonly hours: HourBuckets;
  readonly kioskName: (kiosk: KioskId) => string;
}

/**
 * Running totals of sales and refunds by hour, event, kiosk, clerk and payment. They are not computed until the first report is requested,
 * so that they don't slow down startup. Later reports add only the new sales.
 */
export class SalesTotals {
  private cells = new Map<string, Cell>();
  /** The sums for the last query. New sales are added to them too, so that an open report need not add up all cells again. */
  private sums: ReportAccumulator | null = null;
  private countedState: Tickets | null = null;
  private nextSale = 0;
  private nextReversal = 0;
  private correctionCount = 0;
  private readonly queue = new SerialQueue();

  constructor(private readonly deps: TotalsDeps) {}

  /** Builds a report. It covers whole hours: those that begin within the requested period. */
  report(query: ReportQuery): Promise<SalesReport> {
    return this.queue.run(async () => {
      await this.catchUp();
      return this.buildReport(query);
    });
  }

  private async catchUp(): Promise<void> {
    for (let rowsLeft = ROWS_PER_TURN; ; rowsLeft -= 1) {
      const tickets = this.deps.tickets();
      if (tickets !== this.countedState || tickets.sales.corrections !== this.correctionCount) this.restart(tickets);
      if (this.nextSale < tickets.sales.count) this.countSale(tickets);
      else if (this.nextReversal < tickets.reversals.count) this.countReversal(tickets);
      else return;
      if (rowsLeft > 0) continue;
      rowsLeft = ROWS_PER_TURN;
      await setImmediate();
    }
  }

  /** Starts counting from the beginning. This is needed after a snapshot has replaced the state, or a payment was corrected. */
  private restart(tickets: Tickets): void {
    this.cells = new Map();
    this.sums = null;
    this.countedState = tickets;
    this.correctionCount = tickets.sales.corrections;
    this.nextSale = tickets.sales.first;
    this.nextReversal = 0;
  }

  private countSale(tickets: Tickets): void {
    const facts = tickets.sales.readFacts(this.nextSale);
    this.nextSale += 1;
    if (facts !== null) this.add(facts, facts, 1);
  }

  private countReversal(tickets: Tickets): void {
    const reversal = tickets.reversals.read(this.nextReversal);
    this.nextReversal += 1;
    const facts = tickets.sales.readFacts(reversal.sale);
    if (facts === null) return;
    // A sale that was cancelled before anybody had a ticket counts as if it had never been made.
    if (reversal.status === 'cancelled') this.add(facts, facts, -1);
    else {
      const refunds = tickets.reversals.findBySale(reversal.sale);
      const refundedIndexes = refunds
        .slice(0, refunds.findIndex(({ ticketIndexes }) => ticketIndexes[0] === reversal.ticketIndexes[0]) + 1)
        .flatMap(({ ticketIndexes }) => ticketIndexes);
      const refundedLines = selectLines(facts.lines, (index) => reversal.ticketIndexes.includes(index));
      this.add(
        { ...facts, lines: refundedLines },
        reversal,
        'back',
        selectLines(facts.lines, (index) => !refundedIndexes.includes(index)),
      );
    }
  }

  /**
   * Updates the totals. `side` is 1 to add a sale, -1 to remove a sale, and 'back' to add a refund.
   * @param origin the time, kiosk and clerk of the sale or the refund
   * @param remainingLines the tickets that the customer keeps after a refund
   */
  private add(
    { payment, lines }: SaleFacts,
    origin: Pick<SaleFacts, 'at' | 'kiosk' | 'clerk'>,
    side: 1 | -1 | 'back',
    remainingLines: readonly Line[] = [],
  ): void {
    const hour = this.deps.hours.hourStart(origin.at);
    for (const line of lines) {
      const { event, category, tickets, cents } = line;
      const delta = emptyCell({ hour, event, category, kiosk: origin.kiosk, clerk: origin.clerk, payment });
      const cell = this.getOrCreateCell(delta);
      for (const scope of SCOPES) {
        const inScope = (other: Line) => scope === 'site' || (other.event === event && (scope === 'event' || other.category === category));
        const saleCount = lines.find(inScope) === line && !remainingLines.some(inScope) ? 1 : 0;
        const figures = delta.figures[scope];
        if (side === 'back') {
          figures.refundedSales += saleCount;
          figures.refundedTickets += tickets;
          figures.refundedCents += cents;
        } else {
          figures.sales += side * saleCount;
          figures.tickets += side * tickets;
          figures.cents += side * cents;
        }
        addFigures(cell.figures[scope], figures);
      }
      this.sums?.add(delta);
    }
  }

  private getOrCreateCell(dimensions: Omit<Cell, 'figures'>): Cell {
    const key = `${dimensions.hour} ${dimensions.event} ${dimensions.category} ${dimensions.kiosk} ${dimensions.payment} ${dimensions.clerk}`;
    const existing = this.cells.get(key);
    if (existing !== undefined) return existing;
    const cell = emptyCell(dimensions);
    this.cells.set(key, cell);
    return cell;
  }

  private async buildReport({ event, from = 0, to = Number.POSITIVE_INFINITY }: ReportQuery): Promise<SalesReport> {
    const tickets = this.deps.tickets();
    const applied = tickets.applied;
    const onlyEvent = event === undefined ? undefined : (tickets.eventIndex(event) ?? -1);
    if (!isDeepStrictEqual(this.sums?.filter, { only: onlyEvent, from, to })) {
      this.sums = new ReportAccumulator({ only: onlyEvent, from, to });
      for (const [index, cell] of [...this.cells.values()].entries()) {
        this.sums.add(cell);
        if (index % ROWS_PER_TURN === ROWS_PER_TURN - 1) await setImmediate();
      }
    }
    const { totals, events, categories, hours, kiosks, clerks, payments } = this.sums!;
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
      hours: hours.list((a, b) => a - b).map(([start, figures]) => ({ from: start, ...figures })),
      kiosks: kiosks.list((a, b) => a - b).map(([kiosk, figures]) => ({ kiosk, name: this.deps.kioskName(kiosk), ...figures })),
      clerks: clerks
        .list((a, b) => (a < b ? -1 : 1))
        .map(([clerk, figures]) => ({ clerk, name: tickets.clerks.get(clerk)?.name ?? clerk, ...figures })),
      payments: PAYMENT_KINDS.map((payment) => ({ payment, ...(payments.get(payment) ?? zeroFigures()) })),
    };
  }
}

function emptyCell({ hour, event, category, kiosk, clerk, payment }: Omit<Cell, 'figures'>): Cell {
  return { hour, event, category, kiosk, clerk, payment, figures: { site: zeroFigures(), event: zeroFigures(), category: zeroFigures() } };
}

export class ReportAccumulator {
  readonly totals = zeroFigures();
  readonly events = new FiguresByKey<number>();
  readonly categories = new FiguresByKey<string>();
  readonly hours = new FiguresByKey<number>();
  readonly kiosks = new FiguresByKey<KioskId>();
  readonly clerks = new FiguresByKey<string>();
  readonly payments = new FiguresByKey<PaymentKind>();

  /** @param filter the index of the only event to count, if any, and the period [from, to) */
  constructor(readonly filter: { readonly only: number | undefined; readonly from: number; readonly to: number }) {}

  add({ hour, event, category, kiosk, clerk, payment, figures }: Cell): void {
    const { only: onlyEvent, from, to } = this.filter;
    if (hour < from || hour >= to || (onlyEvent !== undefined && event !== onlyEvent)) return;
    for (const group of [
      this.totals,
      this.hours.getOrCreate(hour),
      this.kiosks.getOrCreate(kiosk),
      this.clerks.getOrCreate(clerk),
      this.payments.getOrCreate(payment),
    ])
      addFigures(group, onlyEvent === undefined ? figures.site : figures.event);
    addFigures(this.events.getOrCreate(event), figures.event);
    addFigures(this.categories.getOrCreate(`${event} ${category}`), figures.category);
  }
}

/** Returns a sale's lines with only the tickets that `isSelected` selects. Ticket indexes are counted across all lines. */
function selectLines(lines: SaleFacts['lines'], isSelected: (index: number) => boolean): SaleFacts['lines'] {
  let nextIndex = 0;
  const selectedLines = lines.map((line) => {
    const start = nextIndex;
    nextIndex += line.tickets;
    const ticketCount = Array.from({ length: line.tickets }, (_, index) => start + index).filter(isSelected).length;
    return { ...line, tickets: ticketCount, cents: (line.cents / line.tickets) * ticketCount };
  });
  return selectedLines.filter(({ tickets }) => tickets > 0);
}

class FiguresByKey<K> extends Map<K, MutableFigures> {
  /** Returns the figures for a key, and creates them on first use. */
  getOrCreate(key: K): MutableFigures {
    const existing = this.get(key);
    if (existing !== undefined) return existing;
    const figures = zeroFigures();
    this.set(key, figures);
    return figures;
  }

  /** Returns the groups that have sales or refunds, sorted by key. */
  list(compare: (a: K, b: K) => number): [K, Figures][] {
    return [...this].filter(([, { tickets, refundedTickets }]) => tickets > 0 || refundedTickets > 0).sort(([a], [b]) => compare(a, b));
  }
}

function zeroFigures(): MutableFigures {
  return { sales: 0, tickets: 0, cents: 0, refundedSales: 0, refundedTickets: 0, refundedCents: 0 };
}

function addFigures(sum: MutableFigures, { sales, tickets, cents, refundedSales, refundedTickets, refundedCents }: Figures): void {
  sum.sales += sales;
  sum.tickets += tickets;
  sum.cents += cents;
  sum.refundedSales += refundedSales;
  sum.refundedTickets += refundedTickets;
  sum.refundedCents += refundedCents;
}
