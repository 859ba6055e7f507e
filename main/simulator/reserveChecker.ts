import type { Command } from '../../shared/commands';
import type { BuyResult } from '../../shared/commands/buy';
import type { LendCommand, LendResult } from '../../shared/commands/lend';
import type { CommandResult } from '../../shared/commands/results';
import type { Report } from '../../shared/commands/settle';
import type { Numbers, ReserveSale } from '../../shared/domain/reserves';
import type { Message } from '../log/messages';
import { commandsIn } from '../log/values';
import type { Tickets } from '../tickets';
import { listTickets, type Model } from '../tickets/testing/model';
import type { SimulatedKiosk } from './kiosk';
import { demand } from './violation';

/**
 * Checks the rules of docs/reserves.md that involve a kiosk's ledger; the model checks those that only involve the log. It sees the results
 * that clients get from ledgers, and each command in log order. The simulated operator only writes off numbers that are really unsold, so no
 * number may ever be sold twice.
 */
export class ReserveChecker {
  /** The sales from reserves that a client has heard of, and those that the log has: by name. */
  readonly answered = new Map<string, { readonly incarnation: string; readonly requestId: string; readonly result: BuyResult }>();
  readonly reported = new Map<string, ReserveSale>();
  /** The requests of the reported sales. */
  readonly requests = new Set<string>();
  /** Every `lend` and `settle` so far. */
  readonly commands: Command[] = [];
  /** How often the log said `lent`. */
  recalls = 0;
  /** The incarnation that holds each reserve. */
  private readonly holders = new Map<string | undefined, string>();
  /** Tickets in customers' hands whose sale is not reported, with that sale. */
  private readonly unreported = new Map<string, string>();
  private readonly newest = new Map<number, string>();
  /** The originals that ledgers have allowed, as "sale event number"; and the requests that ledgers have answered. */
  private readonly originals = new Set<string>();
  private readonly pages = new Set<string>();
  /** Sales of which a client said that no paper came out. They may have a second original. */
  readonly missing = new Set<string>();

  constructor(private readonly model: Model) {}

  onLedgerResult(kiosk: SimulatedKiosk, command: Command, result: CommandResult): void {
    if (!result.ok) return;
    const { requestId } = command;
    const isDurable = kiosk.recorded.some((record) =>
      record.t === 'sale' ? record.sale.requestId === requestId : record.t === 'page' && record.requestId === requestId,
    );
    demand(isDurable, 'ledger first', `kiosk ${kiosk.id} answers ${requestId} before it is durable and counted`);
    if (result.op === 'buy') this.soldOffline(kiosk, requestId, result);
    else if (!this.pages.has(requestId)) this.printedOffline(command, result);
    this.pages.add(requestId);
  }

  onSend(kiosk: SimulatedKiosk, message: Message): void {
    const commands =
      message.t === 'forward' ? message.commands : message.t === 'accept' ? message.entries.flatMap(({ value }) => commandsIn(value)) : [];
    for (const command of commands) {
      if (command.op !== 'settle' || command.incarnation !== kiosk.member.incarnation) continue;
      const isClosed = kiosk.recorded.some(
        (record) => record.t === 'lost' || (record.t === 'closed' && record.reserve === command.reserve),
      );
      demand(isClosed, 'closed first', `kiosk ${kiosk.id} gives back reserve ${command.reserve} before it has durably closed it`);
    }
  }

  enter(command: Command, result: CommandResult): void {
    if (command.op === 'lend' || command.op === 'settle') this.commands.push(command);
    if (!result.ok) {
      if (result.reason === 'lent') this.recalls += 1;
      return;
    }
    if (command.op === 'lend' && result.op === 'lend') this.lend(command, result);
    if (command.op === 'settle' && result.op === 'settle') this.report(command.sales, result);
    if (command.op === 'import' && result.op === 'import') {
      const { marks } = command.sale;
      // Imported tickets count as printed.
      this.report([{ ...command.sale, marks: { ...marks, claims: marks.claims.map((n) => n || 1) } }], result);
    }
    if (result.op === 'settle' || result.op === 'write-off') this.free(result.freed);
  }

  /** Free, lent, sold and held-back numbers are disjoint, and add up to the capacity. */
  checkPools({ inventory }: Tickets): void {
    if (this.newest.size === 0) return;
    for (const pool of inventory.pools) {
      const { spec, free, lent = 0, heldBack = 0 } = pool.state();
      const { lent: away, sold } = this.model.events.get(spec.id)!;
      const taken = [...away.keys(), ...sold.keys()];
      const areApart = !taken.some((n) => free.some(([first, count]) => n >= first && n < first + count));
      demand(areApart, 'pool', `a number of ${spec.id} is more than one of free, lent and sold`);
      const sum = free.reduce((before, [, count]) => before + count, taken.length);
      demand(sum === spec.capacity, 'pool', `${sum} numbers of ${spec.id} are accounted for, but it has ${spec.capacity}`);
      demand(lent + heldBack === away.size, 'pool', `${spec.id} counts ${lent} lent and ${heldBack} held back, not ${away.size} in all`);
    }
  }

  private soldOffline(kiosk: SimulatedKiosk, requestId: string, result: BuyResult): void {
    const { sale } = result;
    const { incarnation } = kiosk.member;
    const first = this.answered.get(sale)?.requestId ?? this.reported.get(sale)?.requestId;
    demand(first === undefined || first === requestId, 'no ticket twice', `requests ${first} and ${requestId} both got sale ${sale}`);
    if (first !== undefined) return;
    const { disputedBy } = kiosk.engine!.view(kiosk.clock());
    demand(disputedBy.length === 0, 'dispute', `kiosk ${kiosk.id} sells offline while kiosk ${disputedBy[0]} has another state`);
    this.answered.set(sale, { incarnation, requestId, result });
    for (const { event, number } of listTickets(result.items)) {
      const ticket = `${event} ${number}`;
      const isOwn = this.holders.get(this.model.events.get(event)?.lent.get(number)) === incarnation && !this.unreported.has(ticket);
      demand(isOwn, 'no ticket twice', `kiosk ${kiosk.id} sells ticket ${ticket} offline, but has sold it or given it back`);
      this.unreported.set(ticket, sale);
    }
  }

  private printedOffline(command: Command, result: CommandResult): void {
    if (command.op !== 'print') return;
    for (const [index, { event, number }] of command.tickets.entries()) {
      const page = `${command.sale} ${event} ${number}`;
      if (!('copies' in result) || result.copies[index] !== 0 || this.missing.has(command.sale)) continue;
      demand(!this.originals.has(page), 'two originals', `ticket ${page} is printed as the original twice`);
      this.originals.add(page);
    }
  }

  private lend({ kiosk, incarnation, after }: LendCommand, { reserve }: LendResult): void {
    if (reserve === null) return;
    demand(after === (this.newest.get(kiosk) ?? null), 'late lend', `kiosk ${kiosk} gets a second reserve after ${after}`);
    this.newest.set(kiosk, reserve);
    this.holders.set(reserve, incarnation);
  }

  private report(given: readonly ReserveSale[], { sales }: Report): void {
    for (const { sale, items, total } of sales) {
      const made = given.find((one) => one.sale === sale)!;
      const told = this.answered.get(sale)?.result ?? { items, total };
      const tickets = ticketNames(items);
      demand(told.total === total && ticketNames(told.items).join() === tickets.join(), 'reported once', `sale ${sale} has changed`);
      this.reported.set(sale, made);
      this.requests.add(made.requestId);
      for (const [place, ticket] of tickets.entries()) {
        const isClaimed = made.marks.claims[place]! > 0 || this.missing.has(sale);
        demand(isClaimed || !this.originals.has(`${sale} ${ticket}`), 'two originals', `sale ${sale} is reported without its print claims`);
        this.unreported.delete(ticket);
      }
    }
  }

  private free(freed: readonly Numbers[]): void {
    for (const ticket of ticketNames(freed)) {
      demand(!this.unreported.has(ticket), 'no ticket twice', `ticket ${ticket} is freed, but was sold as ${this.unreported.get(ticket)}`);
    }
  }
}

/** Names each ticket as "event number". */
function ticketNames(items: readonly Numbers[]): readonly string[] {
  return listTickets(items).map(({ event, number }) => `${event} ${number}`);
}
