import type { Command } from '../../../shared/commands';
import type { SettleCommand } from '../../../shared/commands/reserves/settle.format';
import type { WithholdCommand, WithholdResult } from '../../../shared/commands/reserves/withhold.format';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { TicketNumbers } from '../../../shared/domain/reserves/reserves';
import type { EventRanges } from '../../../shared/domain/reserves/withheld';
import type { LedgerRecord } from '../../core/formats/ledger';
import { deriveReserveId } from '../../core/tickets';
import { expandRange } from '../../core/tickets/collections/ranges';
import { listTickets } from '../../core/tickets/testing/model';
import { assertRule, Violation } from '../violation';
import { INITIAL_STATE, isIn, loanOf, RESERVES, type ReserveId, type State, type Step } from './reserves';
import { findBrokenInvariant, findBrokenRule, getAction } from './specification';

/**
 * Translates what real kiosks write, send, apply and answer into steps of `reserves.ts`, with one instance for each number that was ever
 * lent. Each method throws a `Violation`, which begins with the name of the rule, if the specification does not allow the step.
 *
 * A record is seen only once it is durable, so a crash is no step here. Online sales and refunds are left to the reference model.
 */
export class ReservesConformance {
  private readonly states = new Map<string, State>();
  private readonly reserves = new Map<ReserveId, { readonly holder: string; readonly tickets: readonly string[]; isGivenBack: boolean }>();
  /** The tickets in doubt, by the id under which they are withheld. */
  private readonly doubts = new Map<string, Set<string>>();
  private readonly seenRecords = new WeakSet<LedgerRecord>();

  /** Takes the steps for the records that are new in an incarnation's durable ledger. */
  onLedger(incarnation: string, ledger: readonly LedgerRecord[]): void {
    for (const record of ledger.slice(ledger.findLastIndex((other) => this.seenRecords.has(other)) + 1)) {
      this.seenRecords.add(record);
      if (record.t === 'sale') {
        const reserve = deriveReserveId(record.sale.sale);
        assertRule(this.reserves.get(reserve)?.holder === incarnation, 'own reserve', `${incarnation} sells from reserve ${reserve}`);
        this.take(ticketNames(record.sale.items), { action: 'sell', reserve }, { action: 'sync', reserve });
      }
      if (record.t === 'closed') {
        const { reserve } = record;
        this.take(this.reserves.get(reserve)?.tickets ?? [], { action: 'close', reserve }, { action: 'sync', reserve });
      }
      if (record.t === 'gap')
        for (const [reserve, { holder, tickets }] of this.reserves) if (holder === incarnation) this.take(tickets, giveUp(reserve));
    }
  }

  /** A customer is told of an offline sale. */
  onSold(sale: string, items: readonly TicketNumbers[]): void {
    this.take(ticketNames(items), { action: 'handOut', reserve: deriveReserveId(sale) });
  }

  /** A `settle` has left its kiosk. Only the first copy is a step. */
  onSettleSent({ reserve, incarnation, last }: SettleCommand): void {
    const lent = this.reserves.get(reserve);
    if (!last || lent?.holder !== incarnation || lent.isGivenBack) return;
    lent.isGivenBack = true;
    const remaining = lent.tickets.filter((ticket) => isIn(this.stateOf(ticket), reserve));
    this.take(remaining, { action: 'giveBack', reserve });
  }

  /** A command has taken effect in the log. */
  onApplied(command: Command, result: CommandResult): void {
    if (!result.ok) return;
    if (command.op === 'withhold' && result.op === 'withhold') this.onWithhold(command, result);
    if (command.op === 'lend' && result.op === 'lend' && result.reserve !== null) {
      const tickets = ticketNames(result.lent);
      this.reserves.set(result.reserve, { holder: command.incarnation, tickets, isGivenBack: false });
      // The reference model checks that the log lends a sold number only after its refund.
      const refunded = tickets.filter((ticket) => this.stateOf(ticket).place === 'sold');
      this.take(refunded, { action: 'refund' });
      this.take(tickets, { action: 'lend', reserve: result.reserve });
    }
    if (result.op === 'settle' || result.op === 'import') for (const { sale, items } of result.sales) this.onReported(command, sale, items);
    if (command.op === 'settle' && result.op === 'settle') {
      // A kiosk that is the only member sends nothing.
      this.onSettleSent(command);
      this.take(ticketNames(result.freed), { action: 'settle', reserve: command.reserve });
    }
    // The operator says that the reserve is out of use. If it is not, its kiosk's next sale breaks a rule.
    if (result.op === 'write-off')
      this.take(ticketNames(result.freed), giveUp(result.reserve), { action: 'writeOff', reserve: result.reserve });
  }

  private onWithhold({ action }: WithholdCommand, { withheld: id, numbers }: WithholdResult): void {
    const tickets = listInRanges(numbers);
    if (action.kind !== 'release') {
      this.doubts.set(id, new Set([...(this.doubts.get(id) ?? []), ...tickets]));
      this.take(tickets, { action: 'withhold' });
      return;
    }
    const doubt = this.doubts.get(id) ?? new Set();
    this.endDoubts(action.items === undefined ? [...doubt] : listInRanges(action.items), [doubt]);
    // A withheld number leaves its reserve without being listed as freed, so that step is taken now.
    for (const ticket of tickets) {
      const { place, loans } = this.stateOf(ticket);
      if (typeof place !== 'object') continue;
      const { reserve } = place;
      if (loans[reserve]!.isGivenBack) this.take([ticket], { action: 'settle', reserve });
      else this.take([ticket], giveUp(reserve), { action: 'writeOff', reserve });
    }
  }

  private endDoubts(tickets: readonly string[], doubts: readonly Set<string>[]): void {
    for (const doubt of doubts) for (const ticket of tickets) doubt.delete(ticket);
    const ended = tickets.filter((ticket) => ![...this.doubts.values()].some((doubt) => doubt.has(ticket)));
    this.take(ended, { action: 'release' });
  }

  private onReported(command: Command, sale: string, items: readonly TicketNumbers[]): void {
    const reserve = deriveReserveId(sale);
    const tickets = ticketNames(items);
    if (command.op === 'import') {
      // A salvaged disk may have a sale that the kiosk wrote but never counted, so that it is seen here for the first time.
      const unseen = tickets.filter((ticket) => this.stateOf(ticket).loans[reserve]?.ledger.length === 0);
      for (const ticket of unseen) this.states.set(ticket, withSalvagedSale(this.stateOf(ticket), reserve));
    }
    this.take(tickets, { action: 'report', reserve });
    // The reference model checks which sales end a doubt.
    this.endDoubts(tickets, [...this.doubts.values()]);
  }

  private take(tickets: readonly string[], ...steps: readonly Step[]): void {
    for (const ticket of tickets) for (const step of steps) this.states.set(ticket, takeStep(ticket, this.stateOf(ticket), step));
  }

  private stateOf(ticket: string): State {
    return this.states.get(ticket) ?? INITIAL_STATE;
  }
}

function takeStep(ticket: string, state: State, step: Step): State {
  const action = getAction(RESERVES, step);
  const isLent = !('reserve' in step) || step.action === 'lend' || step.reserve in state.loans;
  const rule = isLent ? findBrokenRule(action, state, step) : 'own reserve';
  const next = rule === null ? action.next(state, step) : state;
  const broken = rule ?? findBrokenInvariant(RESERVES, next);
  if (broken !== null) throw new Violation(`${broken}: ticket ${ticket} may not take ${JSON.stringify(step)} in ${JSON.stringify(state)}`);
  return next;
}

/** Marks a ledger as lost but keeps its records, so that a kiosk is held to everything that it has ever written. */
function giveUp(reserve: ReserveId): Step {
  return { action: 'lose', reserve, kept: Number.POSITIVE_INFINITY };
}

function withSalvagedSale(state: State, reserve: ReserveId): State {
  return { ...state, loans: { ...state.loans, [reserve]: { ...loanOf(state, reserve), ledger: ['sale'], durable: 1 } } };
}

export function ticketNames(items: readonly TicketNumbers[]): readonly string[] {
  return listTickets(items).map(({ event, number }) => `${event} ${number}`);
}

function listInRanges(items: readonly EventRanges[]): readonly string[] {
  return ticketNames(items.map(({ event, ranges }) => ({ event, tickets: ranges.flatMap(expandRange) })));
}
