import type { SaleView } from '../../shared/api/service';
import type { Command } from '../../shared/commands';
import type { BuyCommand, BuyResult } from '../../shared/commands/buy';
import type { ConfirmCommand } from '../../shared/commands/confirm';
import type { PrintCommand } from '../../shared/commands/print';
import type { CommandResult } from '../../shared/commands/results';
import type { RequestId } from '../../shared/domain/ids';
import type { LedgerRecord, PrintMarks, Reserve, ReserveSale } from '../../shared/domain/reserves';
import { messageFields } from '../../shared/i18n/messages';
import { invariant } from '../../shared/invariant';
import { paymentFor, resolveOrder } from './commands/buy';
import type { State } from './commands/handler';
import { confirm, print } from './commands/print';
import { cancelledBuy, type Refused, refused, reused } from './refusals';
import { asPrinted, numbersIn, offlineSaleId, reserveOfSale } from './reserves';
import { type PrintTable, type Sale, saleResult, saleView } from './sales';

type PrintRecord = Extract<LedgerRecord, { t: 'page' }>;

/**
 * One kiosk's record of its offline sales, which stands in for the log until they are reported. It is not part of the replicated state. The
 * caller must make each record durable before it reveals the outcome to anybody.
 */
export class Ledger {
  /** Number of records. */
  length = 0;
  /** True between a `begun` record and the next `ended`. */
  inUse = false;
  /** The offline sales by sale id, with their latest print marks. */
  private readonly sales = new Map<string, ReserveSale>();
  private readonly byRequest = new Map<RequestId, string>();
  private readonly pages = new Map<RequestId, PrintRecord>();
  /** For each reserve: how many sales it has made, and the last number that it sold of each event. */
  private readonly used = new Map<string, { sales: number; readonly soldUpTo: Map<string, number> }>();
  private readonly closed = new Set<string>();
  /** Reserves that were lent before this slot are lost, unless they are closed. */
  private completeFrom = 0;
  /** The ids of the sales that were not in the log at the last check. */
  private readonly notInLog = new Set<string>();

  /** Replays the records. `state` returns this kiosk's replicated state, which may be older than the ledger after a restart. */
  constructor(
    private readonly state: () => State,
    records: readonly LedgerRecord[],
  ) {
    for (const record of records) this.add(record);
  }

  add(record: LedgerRecord): void {
    this.length += 1;
    this.inUse = record.t !== 'ended';
    if (record.t === 'closed') this.closed.add(record.reserve);
    if (record.t === 'resumed') this.completeFrom = parseSaleSlot(record.reserve);
    if (record.t === 'lost') {
      this.completeFrom = Number.POSITIVE_INFINITY;
      for (const [name, offlineSale] of this.sales) if (this.isLost(reserveOfSale(name))) this.sales.set(name, asPrinted(offlineSale));
    }
    if (record.t === 'sale') this.addSale(record.sale);
    if (record.t === 'page') {
      this.pages.set(record.requestId, record);
      this.sales.set(record.sale, { ...this.sales.get(record.sale)!, marks: record.marks });
    }
  }

  /** Reports whether a reserve can no longer be used to sell or print. */
  isClosed(reserve: string): boolean {
    return this.closed.has(reserve) || this.isLost(reserve);
  }

  /** Whether a reserve may have made sales that this ledger lacks. */
  isLost(reserve: string): boolean {
    return parseSaleSlot(reserve) < this.completeFrom && !this.closed.has(reserve);
  }

  /** The sales that the log does not have, oldest first. */
  unreported(): readonly ReserveSale[] {
    return [...this.notInLog].flatMap((name) => this.unreportedSale(name) ?? []);
  }

  unreportedSale(name: string): ReserveSale | null {
    if (!this.notInLog.has(name)) return null;
    const offlineSale = this.sales.get(name)!;
    if (this.state().sales.reported(offlineSale) === null) return offlineSale;
    this.notInLog.delete(name);
    return null;
  }

  /** Stops reporting a sale that the log can't record. It is tried again after the next start. */
  skip(name: string): void {
    this.notInLog.delete(name);
  }

  /** Returns the offline sale that a request made, whether or not it is reported. */
  findByRequest(id: RequestId): ReserveSale | undefined {
    return this.sales.get(this.byRequest.get(id) ?? '');
  }

  /** The numbers of a reserve that are not sold, ascending. */
  unsold(reserve: Reserve, event: string): readonly number[] {
    const soldUpTo = this.used.get(reserve.id)?.soldUpTo.get(event) ?? 0;
    return numbersIn(reserve, event).filter((number) => number > soldUpTo);
  }

  /** Returns the sale that a buy would make from a reserve, or a refusal. It changes nothing. `at` is in ms since 1970. */
  planSale(command: BuyCommand, reserve: Reserve, at: number): ReserveSale | Refused {
    const state = this.state();
    const order = resolveOrder(state, command);
    if ('ok' in order) return order;
    const hasQuota = order.lines.some(({ pool, categoryIndex }) => pool.remainingIn(categoryIndex) !== null);
    if (hasQuota || command.hold !== undefined) return refused('buy', 'not_allowed', messageFields('needs_network'));
    const left = new Map<string, number[]>();
    for (const [{ spec, salesEnd }, n] of order.wanted) {
      // The log's time stands still while the kiosk is offline, so the end of sales is checked against the local clock.
      if (salesEnd !== null && at >= salesEnd) return refused('buy', 'closed', messageFields('sales_ended', spec.name));
      const numbers = [...this.unsold(reserve, spec.id)];
      const remaining = numbers.length;
      if (remaining === 0) return { ...refused('buy', 'sold_out', messageFields('none_left_here', spec.name)), remaining };
      if (remaining < n) return { ...refused('buy', 'not_enough', messageFields('few_left_here', spec.name, remaining)), remaining };
      left.set(spec.id, numbers);
    }
    const payment = paymentFor(command, order.total, state.locality!.currency);
    if ('ok' in payment) return payment;
    const items = command.items.map(({ event, category, n }, line) => ({
      event,
      category,
      price: order.lines[line]!.price,
      tickets: left.get(event)!.splice(0, n),
    }));
    const tickets = items.flatMap((item) => item.tickets);
    const marks = { claims: tickets.map(() => 0), confirmed: tickets.map(() => false), receipts: 0 };
    const { requestId, kiosk, clerk, shift = null, secret } = command;
    invariant(secret !== undefined, `buy ${requestId} has no secret for its tickets`);
    const sale = offlineSaleId(reserve.id, (this.used.get(reserve.id)?.sales ?? 0) + 1);
    return { sale, requestId, kiosk, clerk, at, shift, secret, payment, remaining: left.get(items[0]!.event)!.length, items, marks };
  }

  /** Applies the log's rules for a print claim or a confirmation to an unreported sale. Returns the record to append, or a refusal. */
  planPrint(command: PrintCommand | ConfirmCommand, offlineSale: ReserveSale): PrintRecord | Refused {
    const marks = {
      claims: [...offlineSale.marks.claims],
      confirmed: [...offlineSale.marks.confirmed],
      receipts: offlineSale.marks.receipts,
    };
    const table = { sales: singleSaleTable(() => this.asSale({ ...offlineSale, marks }), marks) };
    const result = command.op === 'print' ? print.apply(table, command, 0) : confirm.apply(table, command, 0);
    if (!result.ok) return result;
    const copies = result.op === 'print' ? { copies: [...result.copies] } : {};
    return { t: 'page', requestId: command.requestId, sale: offlineSale.sale, ...copies, marks };
  }

  /** Returns the result of a request that the ledger already has, or null if its id is unknown here. */
  knownResult(command: Command): CommandResult | null {
    const page = this.pages.get(command.requestId);
    if (page !== undefined) return printResult(page, command);
    const offlineSale = this.findByRequest(command.requestId);
    if (offlineSale === undefined) return null;
    const result = unreportedResult(offlineSale);
    if (command.op !== 'buy' || itemsText(command) !== itemsText(result)) return reused(command);
    const sale = this.state().sales.reported(offlineSale);
    if (sale === null) return result;
    return sale.status === 'cancelled' ? cancelledBuy(command) : saleResult(sale);
  }

  /** An unreported sale for screens and printers, or null. */
  view(name: string): SaleView | null {
    const offlineSale = this.unreportedSale(name);
    const sale = offlineSale === null ? null : this.asSale(offlineSale);
    return sale === null ? null : { ...saleView(sale, [], () => false), unreported: true };
  }

  private addSale(offlineSale: ReserveSale): void {
    this.sales.set(offlineSale.sale, offlineSale);
    this.byRequest.set(offlineSale.requestId, offlineSale.sale);
    this.notInLog.add(offlineSale.sale);
    const reserve = reserveOfSale(offlineSale.sale);
    const used = this.used.get(reserve) ?? { sales: 0, soldUpTo: new Map() };
    used.sales += 1;
    for (const { event, tickets } of offlineSale.items) used.soldUpTo.set(event, tickets.at(-1)!);
    this.used.set(reserve, used);
  }

  /** Converts an offline sale to a `Sale`. Returns null if the applied log is too old to know its events and categories. */
  private asSale(offlineSale: ReserveSale): Sale | null {
    const items = offlineSale.items.flatMap(({ event, category, price, tickets }) => {
      const pool = this.state().inventory.get(event);
      const categoryIndex = pool?.spec.categories.findIndex(({ id }) => id === category) ?? -1;
      return pool === undefined || categoryIndex === -1 ? [] : [{ pool, categoryIndex, price, tickets }];
    });
    if (items.length < offlineSale.items.length) return null;
    const returned = offlineSale.marks.claims.map(() => false);
    return {
      ...offlineSale,
      ...offlineSale.marks,
      ...NO_ROW,
      name: offlineSale.sale,
      slot: parseSaleSlot(offlineSale.sale),
      status: 'live',
      items,
      returned,
    };
  }
}

const NO_ROW = { row: -1, index: 0, claimsAt: 0 };

/** The slot in which a reserve, or the reserve of a sale, was lent. */
function parseSaleSlot(sale: string): number {
  return Number.parseInt(sale, 10);
}

function itemsText({ items }: BuyCommand | BuyResult): string {
  return items.map(({ n, event, category }) => `${n} ${event}/${category}`).join();
}

function unreportedResult({ sale, items, payment, shift, remaining }: ReserveSale): BuyResult {
  const total = items.reduce((sum, { price, tickets }) => sum + price * tickets.length, 0);
  const sold = items.map(({ event, category, tickets }) => ({ event, category, n: tickets.length, tickets }));
  return { ok: true, op: 'buy', sale, items: sold, total, payment, shift, remaining, slot: parseSaleSlot(sale), unreported: true };
}

function printResult({ sale, copies }: PrintRecord, command: Command): CommandResult {
  const done = { ok: true, sale, slot: parseSaleSlot(sale) } as const;
  const result: CommandResult = copies === undefined ? { ...done, op: 'confirm' } : { ...done, op: 'print', copies };
  return command.op === result.op && command.sale === sale ? result : reused(command);
}

/** Returns a table that holds a single sale and writes all changes to `marks`. */
function singleSaleTable(find: () => Sale | null, marks: PrintMarks): PrintTable {
  return {
    find,
    claim: (_, ticketIndex) => marks.claims[ticketIndex]!++,
    unclaim: (_, ticketIndex) => marks.claims[ticketIndex]!--,
    claimReceipt: () => marks.receipts++,
    unclaimReceipt: () => marks.receipts--,
    confirm(_, ticketIndex) {
      marks.confirmed[ticketIndex] = true;
    },
  };
}
