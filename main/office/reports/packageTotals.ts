import type { PackageFigures } from '../../../shared/api/reports';
import { groupByPackage } from '../../../shared/domain/packages';
import type { Sale } from '../../core/tickets';

const NOTHING = { sales: 0, tickets: 0, cents: 0, refundedSales: 0, refundedTickets: 0, refundedCents: 0 };
type Counts = typeof NOTHING;

/** A ticket of a package. `index` is its position in the sale, and `price` its share in cents. */
interface Ticket {
  readonly event: string;
  readonly index: number;
  readonly price: number;
}

/** The running totals of packages, by hour. Each package is counted once as a whole, and once for each of its events. */
export class PackageTotals {
  /** The figures by event, and then by hour, package and name. Those of whole packages are under `undefined`. */
  private readonly cells = new Map<string | undefined, Map<string, PackageFigures & { readonly hour: number }>>();

  /** Counts the packages of a sale, or takes them out again if `sign` is -1. `hour` is the start of an hour, in ms since 1970. */
  addSale(sale: Sale, hour: number, sign: 1 | -1): void {
    this.add(sale, hour, (tickets) => ({ ...NOTHING, sales: sign, tickets: sign * tickets.length, cents: sign * sumPrices(tickets) }));
  }

  /** Counts the refund of the tickets at `indexes` in a sale. Those at `earlierIndexes` were refunded before. */
  addRefund(sale: Sale, hour: number, indexes: readonly number[], earlierIndexes: readonly number[]): void {
    this.add(sale, hour, (tickets) => {
      const valid = tickets.filter(({ index }) => !earlierIndexes.includes(index));
      const refunded = valid.filter(({ index }) => indexes.includes(index));
      const isLast = refunded.length > 0 && refunded.length === valid.length;
      return { ...NOTHING, refundedSales: Number(isLast), refundedTickets: refunded.length, refundedCents: sumPrices(refunded) };
    });
  }

  /** Returns the figures of the hours that begin in [from, to), for one event or for all. */
  list(event: string | undefined, from: number, to: number): PackageFigures[] {
    const rows = new Map<string, PackageFigures>();
    for (const { hour, ...figures } of this.cells.get(event)?.values() ?? []) {
      const key = `${figures.package} ${figures.name}`;
      if (hour >= from && hour < to) rows.set(key, addCounts(figures, rows.get(key)));
    }
    return [...rows.values()].filter(({ tickets, refundedTickets }) => tickets > 0 || refundedTickets > 0);
  }

  private add(sale: Sale, hour: number, count: (tickets: readonly Ticket[]) => Counts): void {
    let index = 0;
    for (const { id, name, items } of groupByPackage(sale).packages) {
      const tickets = items.flatMap(({ pool, price, tickets: numbers }) =>
        numbers.map(() => ({ event: pool.spec.id, price, index: index++ })),
      );
      for (const event of [undefined, ...new Set(tickets.map((ticket) => ticket.event))]) {
        const cells = this.cells.get(event) ?? new Map();
        const key = `${hour} ${id} ${name}`;
        const counts = count(tickets.filter((ticket) => ticket.event === (event ?? ticket.event)));
        this.cells.set(event, cells.set(key, addCounts({ hour, package: id, name, ...counts }, cells.get(key))));
      }
    }
  }
}

function sumPrices(tickets: readonly Ticket[]): number {
  return tickets.reduce((sum, { price }) => sum + price, 0);
}

function addCounts<Row extends Counts>(row: Row, other: Counts = NOTHING): Row {
  const sum = { ...row };
  for (const name of Object.keys(NOTHING) as (keyof Counts)[]) sum[name] = row[name] + other[name];
  return sum;
}
