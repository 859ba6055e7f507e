import type { PackageAction } from '../../../../shared/commands/events/package.format';
import type { AppliedRefusalReason } from '../../../../shared/commands/results.format';
import type { PackageOrder } from '../../../../shared/commands/sales/buy.format';
import type { PackageLine, PackageSpec, SoldPackage } from '../../../../shared/domain/events/packageSpec';
import type { ModelEvent } from './modelEvent';

const TICKETS_PER_SALE = 100;

/** A line of a sale that is yet to be made. `price` is that of one ticket, in cents. */
export interface ModelLine {
  readonly event: string;
  readonly category: string;
  readonly price: number;
  n: number;
}

/** The packages in the reference model (`model.ts`). */
export class ModelPackages {
  readonly all = new Map<string, PackageSpec>();

  constructor(private readonly events: ReadonlyMap<string, ModelEvent>) {}

  /** Applies a manager's action. Returns the reason if it is refused, and otherwise null. */
  manage(action: PackageAction, now: number): AppliedRefusalReason | null {
    const before = this.all.get(action.id);
    if ((action.kind === 'create') !== (before === undefined)) return before === undefined ? 'unknown_package' : 'not_allowed';
    if (action.kind === 'withdraw') {
      this.all.delete(action.id);
      return null;
    }
    const { kind: _, events, ...rest } = { ...before!, ...action };
    const after = { ...rest, ...(events && { events }) } as PackageSpec;
    if ((events ?? ['any']).length * count(after.tickets) > TICKETS_PER_SALE) return 'not_allowed';
    if (events?.some((id) => !this.events.has(id))) return 'unknown_event';
    const fits = (id: string) => this.hasPrices(id, after);
    if (!(events ? this.listLeft(events, now).every(fits) : [...this.events.keys()].some(fits))) return 'unknown_category';
    this.all.set(action.id, after);
    return null;
  }

  /** Returns what the packages of a buy consist of, or why it is refused. The buy also has `singleCount` single tickets, and may name a hold. */
  unpack(orders: readonly PackageOrder[], singleCount: number, hold: string, now: number) {
    const lines: ModelLine[] = [];
    const packages: SoldPackage[] = [];
    const findEvent = (isWanted: (event: ModelEvent) => boolean) => [...this.events].find(([, event]) => isWanted(event))?.[0];
    const defaultEvent = findEvent(({ holds }) => holds.has(hold)) ?? findEvent((event) => event.isOnSale(now)) ?? findEvent(() => true)!;
    for (const { package: id, n, event } of orders) {
      const spec = this.all.get(id);
      if (spec === undefined) return 'unknown_package';
      if (event !== undefined && !this.events.has(event)) return 'unknown_event';
      const events = spec.events === undefined ? [event ?? defaultEvent] : this.listLeft(spec.events, now);
      const isOnSale = (other: string) => this.events.get(other)!.isOnSale(now);
      if (events.length === 0) return 'closed';
      if (event !== undefined && !events.includes(event)) return isOnSale(event) ? 'not_allowed' : 'closed';
      if (!events.some(isOnSale) || !events.every((other) => isOnSale(other) || this.events.get(other)!.isPostponed)) return 'closed';
      if (!events.every((other) => this.hasPrices(other, spec))) return 'unknown_category';
      for (let copy = 0; copy < n; copy += 1) {
        const own = this.share(spec, events);
        lines.push(...own);
        packages.push({ id, name: spec.name, lines: own.length });
      }
      if (count(lines) + singleCount > TICKETS_PER_SALE) return 'not_allowed';
    }
    return { lines, packages: packages.length === 0 ? undefined : packages };
  }

  /** Gives each ticket its exact share, rounded down. Each cent that is left then goes to the ticket that is owed the most. */
  private share({ price, tickets: contents }: PackageSpec, events: readonly string[]): ModelLine[] {
    const tickets = events.flatMap((event) =>
      contents.flatMap((line) => {
        const [category, { price: worth }] = this.findPrice(event, line)!;
        return Array.from({ length: line.n }, () => ({ event, category, line, worth, price: 0 }));
      }),
    );
    if (tickets.every(({ worth }) => worth === 0)) for (const ticket of tickets) ticket.worth = 1;
    const allWorth = tickets.reduce((sum, { worth }) => sum + worth, 0);
    const owed = (ticket: (typeof tickets)[number]) => price * ticket.worth - ticket.price * allWorth;
    for (const ticket of tickets) ticket.price = Math.floor(owed(ticket) / allWorth);
    for (let left = tickets.reduce((rest, ticket) => rest - ticket.price, price); left > 0; left -= 1)
      tickets.reduce((best, ticket) => (owed(ticket) > owed(best) ? ticket : best)).price += 1;
    const lines: ModelLine[] = [];
    for (const [index, { worth: _, line, ...ticket }] of tickets.entries()) {
      const last = lines.at(-1);
      if (last?.event === ticket.event && tickets[index - 1]!.line === line && last.price === ticket.price) last.n += 1;
      else lines.push({ ...ticket, n: 1 });
    }
    return lines;
  }

  private listLeft(events: readonly string[], now: number): string[] {
    return events.filter((id) => {
      const { status, isPostponed, salesEnd } = this.events.get(id)!;
      return status !== 'cancelled' && (isPostponed || now < salesEnd);
    });
  }

  private hasPrices(event: string, { tickets }: PackageSpec): boolean {
    return tickets.every((line) => this.findPrice(event, line) !== undefined);
  }

  private findPrice(event: string, { category, name }: PackageLine) {
    const prices = [...this.events.get(event)!.categories];
    return prices.find(([, price]) => price.name === name) ?? prices.find(([id]) => id === category);
  }
}

/**
 * Compares the packages of a repeated request with those of its sale, whose lines are for `lineEvents`.
 * @returns how many of the lines they take, or null if the request asks for other packages
 */
export function matchPackages(orders: readonly PackageOrder[], sold: readonly SoldPackage[], lineEvents: readonly string[]): number | null {
  const rest = [...sold];
  let lineCount = 0;
  for (const { package: id, n, event } of orders)
    for (let copy = 0; copy < n; copy += 1) {
      const next = rest.shift();
      if (next?.id !== id || !(event === undefined || lineEvents.slice(lineCount, lineCount + next.lines).includes(event))) return null;
      lineCount += next.lines;
    }
  return rest.length === 0 ? lineCount : null;
}

function count(lines: readonly { readonly n: number }[]): number {
  return lines.reduce((sum, { n }) => sum + n, 0);
}
