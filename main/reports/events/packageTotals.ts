import type { PackageFigures } from '../../../shared/api/reports';
import { groupByPackage } from '../../../shared/domain/events/packages';
import type { Sale } from '../../core/tickets';

const NOTHING = { sales: 0, tickets: 0, cents: 0, refundedSales: 0, refundedTickets: 0, refundedCents: 0 };
type Counts = typeof NOTHING;

/** A ticket of a package. `index` is its position in the sale, and `price` its share in cents. */
interface Ticket {
  readonly event: string;
  readonly index: number;
  readonly price: number;
}

/** The running totals of packages. If `event` is set, only its tickets count. */
export class PackageTotals {
  /** The figures by package and name. */
  private readonly rows = new Map<string, PackageFigures>();

  constructor(private readonly event: string | undefined) {}

  /** Counts the packages of a sale, or takes them out again if `sign` is -1. */
  addSale(sale: Sale, sign: 1 | -1): void {
    this.add(sale, (tickets) => ({ ...NOTHING, sales: sign, tickets: sign * tickets.length, cents: sign * sumPrices(tickets) }));
  }

  /** Counts the refund of the tickets at `indexes` in a sale. Those at `earlierIndexes` were refunded before. */
  addRefund(sale: Sale, indexes: readonly number[], earlierIndexes: readonly number[]): void {
    this.add(sale, (tickets) => {
      const valid = tickets.filter(({ index }) => !earlierIndexes.includes(index));
      const refunded = valid.filter(({ index }) => indexes.includes(index));
      const isLast = refunded.length > 0 && refunded.length === valid.length;
      return { ...NOTHING, refundedSales: Number(isLast), refundedTickets: refunded.length, refundedCents: sumPrices(refunded) };
    });
  }

  list(): PackageFigures[] {
    return [...this.rows.values()].filter(({ tickets, refundedTickets }) => tickets > 0 || refundedTickets > 0);
  }

  private add(sale: Sale, count: (tickets: readonly Ticket[]) => Counts): void {
    let index = 0;
    for (const { id, name, items } of groupByPackage(sale).packages) {
      const tickets = items
        .flatMap(({ pool, price, tickets: numbers }) => numbers.map(() => ({ event: pool.spec.id, price, index: index++ })))
        .filter(({ event }) => event === (this.event ?? event));
      const key = `${id} ${name}`;
      if (tickets.length > 0) this.rows.set(key, addCounts({ package: id, name, ...count(tickets) }, this.rows.get(key)));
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
