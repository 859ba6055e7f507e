import type { Command } from '../../shared/commands';
import type { LendCommand, LendResult } from '../../shared/commands/reserves/lend.format';
import type { OfflineSalesReport } from '../../shared/commands/reserves/settle.format';
import type { CommandResult } from '../../shared/commands/results.format';
import type { BuyResult } from '../../shared/commands/sales/buy.format';
import type { PrintCommand, PrintResult } from '../../shared/commands/sales/print.format';
import type { ReserveSale } from '../../shared/domain/reserves/reserves';
import { exposeParts } from '../core/engine/testing/parts';
import type { Message } from '../core/formats/messages';
import { commandsIn } from '../core/formats/values';
import type { ShopState } from '../core/tickets';
import type { Model } from '../core/tickets/testing/model';
import type { SimulatedKiosk } from './kiosk';
import { ReservesConformance, ticketNames } from './spec/reservesConformance';
import { assertRule } from './violation';

/**
 * Checks the rules of docs/reserves.md that involve a kiosk's ledger. Ticket numbers are checked against the specification in `spec/`, and
 * rules that involve only the log are checked by `Model`. This class sees the results that clients get from ledgers, and each command in
 * log order. The simulated operator writes off only unsold numbers, so no number may ever be sold twice.
 */
export class ReserveChecker {
  /** The offline sales that a client was told about, and those that have reached the log, by sale id. */
  readonly answered = new Map<string, { readonly incarnation: string; readonly requestId: string; readonly result: BuyResult }>();
  readonly reported = new Map<string, ReserveSale>();
  /** The request ids of the reported sales. */
  readonly requests = new Set<string>();
  /** Every `lend` and `settle` so far. */
  readonly commands: Command[] = [];
  /** The number of commands that were refused with `lent`, which starts a recall. */
  recalls = 0;
  private readonly spec = new ReservesConformance();
  private readonly newestReserves = new Map<number, string>();
  /**
   * Maps "sale event number" to the request that printed the original of that ticket. `printedSales` lists the sales with a printed ticket.
   */
  private readonly originals = new Map<string, string>();
  private readonly printedSales = new Set<string>();
  /** For a sale without an owner, the kiosk that has printed it offline. Any other kiosk may still cancel it. */
  private readonly printedWithoutOwner = new Map<string, number>();
  private readonly cancelledBy = new Map<string, number>();
  /** The requests with which each gate has admitted a ticket, by "incarnation sale event number". */
  private readonly admissions = new Map<string, Set<string>>();
  /** An event's id for each time that its used tickets were made valid again. Each allows one more admission. */
  private readonly revalidations: string[] = [];
  /** The sales that may be printed or admitted again, because a client asked to release a print claim, or to undo or end an admission. */
  private readonly repeatableActions = new Set<string>();
  /** The number of requests other than buys that were answered from a ledger. */
  servedOffline = 0;

  constructor(private readonly model: Model) {}

  onRequest(command: Command): void {
    if (command.op === 'confirm' && command.missing !== undefined) this.repeatableActions.add(`print ${command.sale}`);
    if (command.op === 'admit' && command.action !== 'in') this.repeatableActions.add(`admit ${command.sale ?? command.list}`);
  }

  onLedger(kiosk: SimulatedKiosk): void {
    this.spec.onLedger(kiosk.member.incarnation, kiosk.durableLedger);
  }

  onResult(kiosk: SimulatedKiosk, command: Command, result: CommandResult, fromLedger: boolean): void {
    if (!result.ok) return;
    const { requestId } = command;
    if (fromLedger) {
      const isDurable = kiosk.durableLedger.some((record) =>
        record.t === 'sale' ? record.sale.requestId === requestId : record.t === 'command' && record.command.offline === requestId,
      );
      assertRule(isDurable, 'ledger first', `kiosk ${kiosk.id} answers ${requestId} before it is durable and counted`);
      if (result.op === 'buy') this.onOfflineSale(kiosk, requestId, result);
      else this.servedOffline += 1;
    }
    if (command.op === 'print' && result.op === 'print' && !this.repeatableActions.has(`print ${command.sale}`))
      this.onPrinted(command, result, fromLedger && this.lacksOwner(kiosk, command.sale));
    if (command.op !== 'admit' || this.repeatableActions.has(`admit ${command.sale ?? command.list}`)) return;
    const ticket = `${kiosk.member.incarnation} ${command.sale ?? command.list} ${command.event} ${command.number}`;
    // Check only admissions that were decided offline. A result from the log may be for a request that was first made at another gate, and
    // may arrive after this gate has admitted the same ticket offline.
    const requestIds = this.admissions.get(ticket) ?? new Set([requestId]);
    if (fromLedger) requestIds.add(requestId);
    this.admissions.set(ticket, requestIds);
    assertRule(
      requestIds.size <= 1 + this.revalidations.filter((event) => event === command.event).length,
      'once per gate',
      `kiosk ${kiosk.id} admits ticket ${ticket} for ${[...requestIds].join(' and ')}`,
    );
  }

  onSend(message: Message): void {
    const commands =
      message.t === 'forward' ? message.commands : message.t === 'accept' ? message.entries.flatMap(({ value }) => commandsIn(value)) : [];
    for (const command of commands) if (command.op === 'settle') this.spec.onSettleSent(command);
  }

  onCommandApplied(command: Command, result: CommandResult): void {
    this.spec.onApplied(command, result);
    if (command.op === 'lend' || command.op === 'settle') this.commands.push(command);
    if (!result.ok) {
      if (result.reason === 'lent') this.recalls += 1;
      return;
    }
    if (command.op === 'lend' && result.op === 'lend') this.onLend(command, result);
    if (command.op === 'settle' && result.op === 'settle') this.onReport(command.sales, result);
    if (command.op === 'import' && result.op === 'import') this.onReport([command.sale], result);
    if (command.op === 'event' && command.action.kind === 'revalidate') this.revalidations.push(command.action.event);
    if (result.op === 'cancel' && result.sale !== null) this.cancelledBy.set(result.sale, command.kiosk);
    if (result.op === 'cancel') this.onCancelled(result.sale);
    if (result.op === 'settle' || result.op === 'import')
      for (const note of result.notes) if (note.kind === 'replaced') this.onCancelled(note.other);
  }

  /** Checks that free, lent, sold, frozen and withheld numbers are disjoint and add up to the capacity, and that conflicts raise alarms. */
  checkPools({ inventory, reserves }: ShopState): void {
    const alarmCount = reserves.alarms.filter(({ note }) => 'scan' in note).length;
    assertRule(
      alarmCount === this.model.conflicts.length,
      'conflicts listed',
      `${alarmCount} of ${this.model.conflicts.length} conflicts at gates are listed`,
    );
    const stolenReserve = reserves.open.find(({ kiosk }) => this.model.stolen.has(kiosk));
    assertRule(stolenReserve === undefined, 'stolen', `reserve ${stolenReserve?.id} is open, but its kiosk is stolen`);
    for (const { spec, listPlaces } of inventory.pools) {
      const places = [...this.model.events.get(spec.id)!.listPlaces.values()].reduce((sum, n) => sum + n, 0);
      assertRule(listPlaces === places, 'pool', `the lists of ${spec.id} take ${listPlaces} places, not ${places}`);
    }
    if (this.newestReserves.size === 0 && inventory.pools.every(({ withheld }) => withheld.numbers.length === 0)) return;
    for (const pool of inventory.pools) {
      const { spec, free, lent = 0, heldBack = 0 } = pool.state();
      const event = this.model.events.get(spec.id)!;
      const offSale = [...event.lent.keys(), ...event.listWithheld()];
      const takenNumbers = [...offSale, ...event.sold.keys()];
      const areDisjoint = !takenNumbers.some((n) => free.some(([first, count]) => n >= first && n < first + count));
      assertRule(areDisjoint, 'pool', `a number of ${spec.id} is more than one of free, lent, withheld and sold`);
      const sum = free.reduce((total, [, count]) => total + count, takenNumbers.length);
      assertRule(sum === spec.capacity, 'pool', `${sum} numbers of ${spec.id} are accounted for, but it has ${spec.capacity}`);
      assertRule(
        lent + heldBack === offSale.length,
        'pool',
        `${spec.id} counts ${lent} lent and ${heldBack} off sale, not ${offSale.length} in all`,
      );
    }
  }

  private onOfflineSale(kiosk: SimulatedKiosk, requestId: string, result: BuyResult): void {
    const { sale } = result;
    const { incarnation } = kiosk.member;
    const firstRequestId = this.answered.get(sale)?.requestId ?? this.reported.get(sale)?.requestId;
    assertRule(
      firstRequestId === undefined || firstRequestId === requestId,
      'no ticket twice',
      `requests ${firstRequestId} and ${requestId} both got sale ${sale}`,
    );
    if (firstRequestId !== undefined) return;
    const { disputedBy } = exposeParts(kiosk.engine!).statuses.divergence;
    assertRule(disputedBy.length === 0, 'dispute', `kiosk ${kiosk.id} sells offline while kiosk ${disputedBy[0]} has another state`);
    this.answered.set(sale, { incarnation, requestId, result });
    this.spec.onSold(sale, result.items);
  }

  private lacksOwner({ id, shop }: SimulatedKiosk, saleId: string): boolean {
    const sale = shop.sales.find(saleId);
    return sale?.kiosk === id && shop.findOwner(sale) === null;
  }

  private onPrinted({ requestId, sale, tickets, kiosk }: PrintCommand, { copies }: PrintResult, isUnprotected: boolean): void {
    if (isUnprotected) this.printedWithoutOwner.set(sale, kiosk);
    else this.printedSales.add(sale);
    if (this.model.sales.get(sale)?.status === 'cancelled') this.onCancelled(sale);
    for (const { event, number } of tickets.filter((_, index) => copies[index] === 0)) {
      const ticket = `${sale} ${event} ${number}`;
      const firstRequestId = this.originals.get(ticket) ?? requestId;
      assertRule(
        firstRequestId === requestId,
        'two originals',
        `ticket ${ticket} is printed as the original for ${firstRequestId} and ${requestId}`,
      );
      this.originals.set(ticket, requestId);
    }
  }

  private onCancelled(sale: string | null): void {
    if (sale === null || this.repeatableActions.has(`print ${sale}`)) return;
    const printer = this.printedWithoutOwner.get(sale);
    const isPrinted = this.printedSales.has(sale) || (printer !== undefined && printer === this.cancelledBy.get(sale));
    assertRule(!isPrinted, 'printed stays sold', `sale ${sale} is both printed and cancelled`);
  }

  private onLend({ kiosk, after }: LendCommand, { reserve }: LendResult): void {
    if (reserve === null) return;
    assertRule(after === (this.newestReserves.get(kiosk) ?? null), 'late lend', `kiosk ${kiosk} gets a second reserve after ${after}`);
    this.newestReserves.set(kiosk, reserve);
  }

  private onReport(reportedSales: readonly ReserveSale[], { sales }: OfflineSalesReport): void {
    for (const { sale, items, total } of sales) {
      const reserveSale = reportedSales.find((candidate) => candidate.sale === sale)!;
      const clientResult = this.answered.get(sale)?.result ?? { items, total };
      const tickets = ticketNames(items);
      assertRule(
        clientResult.total === total && ticketNames(clientResult.items).join() === tickets.join(),
        'reported once',
        `sale ${sale} has changed`,
      );
      this.reported.set(sale, reserveSale);
      this.requests.add(reserveSale.requestId);
    }
  }
}
