import type { Command } from '../../shared/commands';
import type { AdmitCommand } from '../../shared/commands/admit';
import type { BuyResult } from '../../shared/commands/buy';
import type { EventAction } from '../../shared/commands/event';
import type { HoldCommand, HoldResult } from '../../shared/commands/hold';
import type { PaymentResult } from '../../shared/commands/payment';
import type { CommandResult } from '../../shared/commands/results';
import type { VoidCommand, VoidResult } from '../../shared/commands/void';
import type { RequestId } from '../../shared/domain/ids';
import type { Numbers, ReserveSale } from '../../shared/domain/reserves';
import type { SoldItem } from '../../shared/domain/sales';
import { demand } from './violation';

interface SoldSale {
  /** Each is "event number". */
  readonly tickets: readonly string[];
  readonly shift: number | null;
  /** Cents in the drawer that were not given back. */
  cash: number;
  /** Tickets that were given back. */
  readonly returned: Set<string>;
}

interface Drawer {
  readonly owner: string;
  cents: number;
}

/**
 * The box office's rules, checked on everything that took effect, in log order: a ticket is given back at most once, a sale is never
 * cancelled after a print claim, the places of used tickets are not sold again, claims of a ticket count up from the original, a ticket
 * admits one person, at a gate for its event, a closed event sells nothing, sales and holds end in time, held tickets are sold to nobody else, no event sells more than its capacity, and
 * a drawer holds the money that went through it.
 */
export class Books {
  private readonly sales = new Map<string, SoldSale>();
  private readonly byRequest = new Map<RequestId, string>();
  /** Print claims of each ticket. */
  private readonly claims = new Map<string, number>();
  /** Tickets that let somebody in, and where that person is. */
  private readonly used = new Map<string, 'inside' | 'inside again' | 'outside'>();
  private readonly reentry = new Map<string, boolean>();
  private readonly drawers = new Map<number, Drawer>();
  private readonly closedEvents = new Set<string>();
  /** Closed because their sales ended. */
  private readonly endedEvents = new Set<string>();
  private readonly salesEnds = new Map<string, number>();
  private now = 0;
  private readonly cancelledEvents = new Set<string>();
  /** Quotas, and numbers of sold tickets: by "event category". */
  private readonly quotas = new Map<string, number>();
  private readonly taken = new Map<string, number>();
  private readonly holds = new Map<string, { readonly event: string; n: number; readonly until: number }>();
  /** Capacities of changed events. */
  private readonly capacities = new Map<string, number>();

  /** Checks a command and its result, and records its effect. */
  enter(command: Command, result: CommandResult): void {
    switch (command.op) {
      case 'buy':
        if (!result.ok || result.op !== 'buy') return;
        this.soldFrom(command.hold, result);
        this.sold(command.requestId, result);
        return;
      case 'hold':
        if (result.ok && result.op === 'hold') this.held(command, result);
        return;
      case 'cancel':
        this.cancelled(command.target, result);
        return;
      case 'void':
        if (result.ok && result.op === 'void') this.refunded(command, result);
        else this.refused(command.sale, result);
        return;
      case 'payment':
        if (result.ok && result.op === 'payment') this.corrected(result);
        else this.refused(command.sale, result);
        return;
      case 'print':
        if (result.ok && result.op === 'print') this.claimed(command.sale, command.tickets, result.copies);
        else this.refused(command.sale, result);
        return;
      case 'confirm':
        if (result.ok)
          for (const [index, { event, number }] of command.tickets.entries()) {
            const [page, copy] = [`${command.sale} ${event} ${number}`, command.missing?.[index]];
            if (copy === undefined || this.claims.get(page) !== copy + 1) continue;
            if (copy === 0) this.claims.delete(page);
            else this.claims.set(page, copy);
          }
        return;
      case 'admit':
        this.scanned(command, result);
        return;
      case 'event':
        if (result.ok) this.managed(command.action);
        return;
      case 'shift':
        if (result.ok && result.op === 'shift') this.counted(command, result);
        return;
      default:
    }
  }

  private sold(requestId: RequestId, { sale, items, payment, total, shift }: BuyResult): void {
    const tickets = ticketNames(items);
    const cash = payment.kind === 'card' ? 0 : payment.given - payment.change;
    demand(payment.kind !== 'cash' || cash - payment.rounding === total, 'rounding', `sale ${sale} costs ${total}, and ${cash} were taken`);
    this.sales.set(sale, { tickets, shift, cash, returned: new Set() });
    this.byRequest.set(requestId, sale);
    for (const { event, category, n, tickets: numbers } of items) {
      const kind = `${event} ${category}`;
      this.taken.set(kind, (this.taken.get(kind) ?? 0) + n);
      const quota = this.quotas.get(kind) ?? Number.POSITIVE_INFINITY;
      demand(this.taken.get(kind)! <= quota, 'quota', `sale ${sale} exceeds the quota ${quota} of ${kind}`);
      demand(!this.closedEvents.has(event), 'closed event', `sale ${sale} is for event ${event}, which is closed`);
      const capacity = this.capacities.get(event) ?? Number.POSITIVE_INFINITY;
      demand(
        Math.max(...numbers) <= capacity,
        'capacity',
        `sale ${sale} has ticket ${Math.max(...numbers)} of event ${event}, whose capacity is ${capacity}`,
      );
    }
    for (const event of new Set(items.map((item) => item.event))) this.fits(event);
    if (shift === null) return;
    demand(this.drawers.has(shift), 'drawer', `sale ${sale} belongs to shift ${shift}, which is not open`);
    this.pay(shift, cash);
  }

  /**
   * A sale from a reserve enters the books, whatever has become of its event, its quota and its shift.
   * @param requestId null if that belongs to something else
   */
  reported({ sale, items, payment, marks, ...made }: ReserveSale, requestId: RequestId | null): void {
    const shift = this.drawers.get(made.shift ?? 0)?.owner === `${made.kiosk} ${made.clerk}` ? made.shift : null;
    const tickets = ticketNames(items);
    const cash = payment.kind === 'card' ? 0 : payment.given - payment.change;
    this.sales.set(sale, { tickets, shift, cash, returned: new Set() });
    if (requestId !== null) this.byRequest.set(requestId, sale);
    for (const [place, claims] of marks.claims.entries()) if (claims > 0) this.claims.set(`${sale} ${tickets[place]}`, claims);
    for (const item of items) {
      const kind = `${item.event} ${item.category}`;
      this.taken.set(kind, (this.taken.get(kind) ?? 0) + item.tickets.length);
    }
    this.pay(shift ?? undefined, cash);
  }

  /** A hold gives up to as many tickets as it has. */
  private soldFrom(id: string | undefined, { sale, items }: BuyResult): void {
    if (id === undefined) return;
    const hold = this.holds.get(id);
    demand(hold !== undefined, 'hold', `sale ${sale} is from hold ${id}, which is over`);
    const n = items.reduce((sum, item) => (item.event === hold.event ? sum + item.n : sum), 0);
    hold.n -= Math.min(n, hold.n);
    if (hold.n === 0) this.holds.delete(id);
  }

  private held({ action }: HoldCommand, { hold, event, n, until }: HoldResult): void {
    if (action.kind === 'make') this.holds.set(hold, { event, n, until: Date.parse(until) });
    else
      demand(this.holds.get(hold)?.n === n && this.holds.delete(hold), 'hold', `hold ${hold} returns ${n} tickets, which it does not have`);
    this.fits(event);
  }

  private fits(event: string): void {
    const count = (some: Iterable<readonly [string, number]>) => [...some].reduce((sum, [name, n]) => (name === event ? sum + n : sum), 0);
    const sold = count([...this.taken].map(([kind, n]) => [kind.split(' ')[0]!, n]));
    const held = count([...this.holds.values()].map((hold) => [hold.event, hold.n]));
    const capacity = this.capacities.get(event) ?? Number.POSITIVE_INFINITY;
    demand(sold + held <= capacity, 'hold', `${sold} tickets of event ${event} are sold and ${held} held, but there are ${capacity}`);
  }

  /** An entry tells the time: sales and holds may end. */
  tell(at: number): void {
    this.now = Math.max(this.now, at);
    for (const [id, { until }] of this.holds) if (this.now >= until) this.holds.delete(id);
    for (const [event, end] of this.salesEnds) {
      if (this.now < end || this.closedEvents.has(event)) continue;
      this.closedEvents.add(event);
      this.endedEvents.add(event);
      this.salesEnds.delete(event);
    }
  }

  private corrected({ sale: id, payment }: PaymentResult): void {
    const sale = this.sales.get(id)!;
    const cash = payment.kind === 'card' ? 0 : payment.given - payment.change;
    this.pay(sale.shift ?? undefined, cash - sale.cash);
    sale.cash = cash;
  }

  private managed(action: EventAction): void {
    if (action.kind === 'cancel') {
      for (const [id, { event }] of this.holds) if (event === action.event) this.holds.delete(id);
      this.cancelledEvents.add(action.event);
      this.closedEvents.add(action.event);
    }
    if (action.kind === 'close' || action.kind === 'open') {
      const reopened = action.kind === 'open' && this.cancelledEvents.has(action.event);
      demand(!reopened, 'cancelled event', `event ${action.event} is opened, but was cancelled`);
      this.endedEvents.delete(action.event);
      if (action.kind === 'close') this.closedEvents.add(action.event);
      else this.closedEvents.delete(action.event);
      if (action.kind === 'open' && this.now >= (this.salesEnds.get(action.event) ?? 0)) this.salesEnds.delete(action.event);
    }
    if (action.kind === 'change' && action.salesEnd !== undefined) this.salesEnd(action.event, Date.parse(action.salesEnd ?? '') || null);
    if (action.kind === 'change')
      for (const { category, quota } of action.quotas ?? [])
        this.quotas.set(`${action.event} ${category}`, quota ?? Number.POSITIVE_INFINITY);
    if (action.kind === 'change' && action.reentry !== undefined) this.reentry.set(action.event, action.reentry);
    if (action.kind === 'change' && action.capacity !== undefined) {
      this.capacities.set(action.event, action.capacity);
      this.fits(action.event);
    }
  }

  private salesEnd(event: string, end: number | null): void {
    if (end !== null) this.salesEnds.set(event, end);
    else this.salesEnds.delete(event);
    if (this.now < (end ?? Number.POSITIVE_INFINITY) && this.endedEvents.delete(event)) this.closedEvents.delete(event);
  }

  /** Checks the result of cancelling a request. */
  cancelled(target: RequestId, result: CommandResult): void {
    const id = this.byRequest.get(target);
    const sale = id === undefined ? undefined : this.sales.get(id);
    const claimed = sale?.tickets.some((ticket) => this.claims.has(`${id} ${ticket}`)) === true;
    const seen = claimed || sale?.tickets.some((ticket) => sale.returned.has(ticket) || this.used.has(`${id} ${ticket}`)) === true;
    if (!result.ok) {
      demand(result.reason !== 'printed' || seen, 'no ghosts', `${target} was answered "printed", but nobody has seen its tickets`);
      return;
    }
    if (result.op !== 'cancel' || result.sale === null) return;
    demand(!claimed, 'cancel after a claim', `sale ${id} is cancelled, but a customer may have its tickets`);
    const { shift, cash } = this.takenBack(result.sale, result.items);
    this.pay(shift ?? undefined, -cash);
  }

  private refunded({ sale: id, shift, manager }: VoidCommand, { items, used, refund }: VoidResult): void {
    const tickets = ticketNames(items);
    const sale = this.takenBack(id, items);
    sale.cash -= refund.cash;
    const all = sale.returned.size === sale.tickets.length;
    demand(all ? sale.cash === 0 : sale.cash >= 0, 'refund', `after its refunds, ${sale.cash} cents of sale ${id} are left`);
    const inside = tickets.filter((ticket) => this.used.has(`${id} ${ticket}`));
    demand(inside.length === 0 || manager === true, 'used tickets', `used tickets of sale ${id} are refunded without a manager`);
    demand(
      inside.join() === ticketNames(used).join(),
      'used tickets',
      `tickets ${inside} of sale ${id} were used, not ${ticketNames(used)}`,
    );
    this.pay(shift, -refund.cash);
  }

  private takenBack(id: string, items: readonly SoldItem[]): SoldSale {
    const sale = this.sales.get(id);
    demand(sale !== undefined, 'undone once', `sale ${id} is undone, but was never made`);
    for (const { event, category, tickets } of items) {
      const free = tickets.filter((number) => !this.used.has(`${id} ${event} ${number}`)).length;
      this.taken.set(`${event} ${category}`, this.taken.get(`${event} ${category}`)! - free);
    }
    for (const ticket of ticketNames(items)) {
      demand(isGood(sale, ticket), 'undone once', `ticket ${ticket} of sale ${id} is given back, but is not valid`);
      sale.returned.add(ticket);
    }
    return sale;
  }

  private refused(id: string, result: CommandResult): void {
    const called = !result.ok && result.reason === 'already_void';
    const returned = this.sales.get(id)?.returned.size ?? 0;
    demand(!called || returned > 0, 'undone once', `sale ${id} was answered "voided", but none of its tickets was given back`);
  }

  private claimed(id: string, tickets: readonly { readonly event: string; readonly number: number }[], copies: readonly number[]): void {
    const sale = this.sales.get(id);
    demand(sale !== undefined, 'print claim', `tickets of sale ${id} are claimed, but it was never made`);
    for (const [index, { event, number }] of tickets.entries()) {
      demand(isGood(sale, `${event} ${number}`), 'print claim', `ticket ${event} ${number} is no valid ticket of sale ${id}`);
      const page = `${id} ${event} ${number}`;
      const before = this.claims.get(page) ?? 0;
      demand(
        copies[index] !== 0 || before === 0,
        'two originals',
        `ticket ${event} ${number} of sale ${id} is printed as the original twice`,
      );
      demand(
        copies[index] === before,
        'print claim',
        `claim ${before + 1} of ticket ${event} ${number} of sale ${id} was answered ${copies[index]}`,
      );
      this.claims.set(page, before + 1);
    }
  }

  private scanned({ sale: id, event, number, action, gate }: AdmitCommand, result: CommandResult): void {
    const ticket = `${event} ${number}`;
    const page = `${id} ${ticket}`;
    const before = this.used.get(page);
    if (!result.ok) {
      const isUsed = before !== undefined;
      demand(result.reason !== 'already_used' || isUsed, 'admitted once', `ticket ${page} was answered "used", but admitted nobody`);
      const isInside = before !== undefined && before !== 'outside';
      demand(result.reason !== 'not_inside' || !isInside, 'admitted once', `ticket ${page} was answered "not inside", but somebody is`);
      return;
    }
    if (action === 'in') {
      demand(!this.cancelledEvents.has(event), 'cancelled event', `ticket ${page} admits somebody, but its event was cancelled`);
      const mayReturn = before === 'outside' && this.reentry.get(event) === true;
      demand(gate === event, 'gate', `a gate for ${gate} lets in ticket ${page}`);
      demand(
        'unreported' in result ? !this.sales.has(id) : isGood(this.sales.get(id), ticket),
        'admitted once',
        `ticket ${page} admits somebody, but is not valid`,
      );
      demand(before === undefined || mayReturn, 'admitted once', `ticket ${page} admits a second person`);
      this.used.set(page, mayReturn ? 'inside again' : 'inside');
    } else {
      demand(before?.startsWith('inside') === true, 'inside', `nobody is inside with ticket ${page}, but somebody leaves`);
      if (action === 'out' || before === 'inside again') this.used.set(page, 'outside');
      else this.used.delete(page);
    }
    const inside = [...this.used].filter(([other, where]) => where !== 'outside' && other.split(' ')[1] === event).length;
    demand(result.op === 'admit' && result.inside === inside, 'inside', `${inside} people are inside after ticket ${page}`);
  }

  private counted(
    { action, kiosk, clerk }: Extract<Command, { op: 'shift' }>,
    result: Extract<CommandResult, { ok: true; op: 'shift' }>,
  ): void {
    const { shift, expected } = result;
    if (action.kind === 'open') {
      const owner = `${kiosk} ${clerk}`;
      for (const [other, drawer] of this.drawers)
        demand(drawer.owner !== owner, 'drawer', `clerk ${clerk} has shift ${shift} open besides shift ${other} at kiosk ${kiosk}`);
      this.drawers.set(shift, { owner, cents: action.float });
    }
    if (action.kind === 'in') this.pay(shift, action.cents);
    if (action.kind === 'out') this.pay(shift, -action.cents);
    const cents = this.drawers.get(shift)?.cents;
    demand(cents === expected, 'drawer', `shift ${shift} expects ${expected}, but ${cents} went through it`);
    if (action.kind === 'close') this.drawers.delete(shift);
  }

  private pay(shift: number | undefined, cents: number): void {
    const drawer = shift === undefined ? undefined : this.drawers.get(shift);
    if (drawer === undefined) return;
    drawer.cents += cents;
    demand(drawer.cents >= 0, 'drawer', `${-cents} cents leave the drawer of shift ${shift}, which does not hold them`);
  }
}

function isGood(sale: SoldSale | undefined, ticket: string): boolean {
  return sale?.tickets.includes(ticket) === true && !sale.returned.has(ticket);
}

/** Each is "event number". */
export function ticketNames(items: readonly Numbers[]): readonly string[] {
  return items.flatMap(({ event, tickets }) => tickets.map((number) => `${event} ${number}`));
}
