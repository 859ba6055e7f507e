import type { KioskId, Slot } from '../../../shared/ballot';
import type { ReportedSale } from '../../../shared/commands/settle';
import type { RequestId } from '../../../shared/domain/ids';
import type { Numbers } from '../../../shared/domain/reserves';
import type { Findings } from '../findings';
import type { LogEntryView, LoggedCommand } from '../logJson';

/** The violations that only a run with reserves has. */
export type ReserveCode = 'not-free' | 'not-lent' | 'wrong-replacement' | 'two-originals' | 'unsold' | 'idle-alone' | 'no-recall';

export interface Stock {
  readonly event: string;
  readonly capacity: number;
  readonly priceCents: number;
}

interface Sale {
  readonly requestId: RequestId;
  readonly kiosk: KioskId;
  readonly numbers: readonly number[];
  readonly total: number;
  readonly alone: boolean;
}

/** Follows every number of one event through the log: it is free, lent or sold. It uses none of the product's rules. */
export class Book {
  readonly sales = new Map<string, Sale>();
  /** Sales whose kiosk gave them up, and sold the same request alone. */
  readonly replaced = new Set<string>();
  /** Buys with the result `lent`. */
  readonly recalling = new Set<RequestId>();
  /** Buys that were refused for lack of tickets. */
  readonly refused = new Set<RequestId>();
  readonly countsAfter = new Map<Slot, { readonly sold: number; readonly lent: number }>();
  /** The sale of each sold number. */
  readonly sold = new Map<number, string>();
  /** The kiosk and the reserve of each lent number. */
  private readonly lent = new Map<number, string>();
  /** Requests that were sold through the log. */
  private readonly bought = new Set<RequestId>();

  constructor(
    private readonly stock: Stock,
    entries: readonly LogEntryView[],
    private readonly findings: Findings<ReserveCode>,
  ) {
    for (const { slot, commands } of entries) {
      for (const command of commands.filter(({ result }) => !result.duplicate)) {
        if (command.op === 'buy' && command.event === stock.event) this.buy(command);
        if (command.op === 'lend') this.lend(command);
        if (command.op === 'settle') this.settle(command);
      }
      this.countsAfter.set(slot, { sold: this.sold.size, lent: this.lent.size });
    }
  }

  numbersOf(items: readonly Numbers[] = []): readonly number[] {
    return items.flatMap(({ event, tickets }) => (event === this.stock.event ? tickets : []));
  }

  private buy(command: LoggedCommand): void {
    const { requestId, n = 0 } = command;
    const { ok, reason, sale = '', items = [], total = 0 } = command.result;
    if (reason === 'lent') this.recalling.add(requestId);
    if (reason === 'sold_out' || reason === 'not_enough') {
      this.refused.add(requestId);
      // The pool runs low only when all kiosks are connected, so every reserve counts.
      const left = this.stock.capacity - this.sold.size;
      if (left >= (reason === 'sold_out' ? 1 : n)) this.findings.add('false-sold-out', `${reason} with ${left} tickets left`, command);
    }
    if (!ok) return;
    if (this.bought.has(requestId)) this.findings.add('committed-twice', `the log sold request ${requestId} twice`, command);
    this.bought.add(requestId);
    for (const number of this.numbersOf(items)) this.checkFree(number, command);
    this.enter({ sale, requestId, items, total }, command);
  }

  private lend(command: LoggedCommand): void {
    for (const number of this.numbersOf(command.result.lent)) {
      this.checkFree(number, command);
      this.lent.set(number, `kiosk ${command.kiosk} in ${command.result.reserve}`);
    }
  }

  private settle(command: LoggedCommand): void {
    const { sales = [], notes = [], freed = [] } = command.result;
    const holder = `kiosk ${command.kiosk} in ${command.reserve}`;
    for (const number of this.numbersOf([...sales.flatMap(({ items }) => items), ...freed])) {
      if (this.lent.get(number) !== holder) this.findings.add('not-lent', `number ${number} is not lent to ${holder}`, command);
      this.lent.delete(number);
    }
    for (const sale of sales) this.enter(sale, command);
    for (const note of notes) if (note.kind === 'replaced') this.replace(note.other, note.sale);
  }

  private replace(name: string, by: string): void {
    const [old, made] = [this.sales.get(name), this.sales.get(by)];
    if (old === undefined || old.alone || old.requestId !== made?.requestId || old.kiosk !== made.kiosk)
      this.findings.add('wrong-replacement', `sale ${name} is no earlier try of sale ${by}`, old, made);
    this.replaced.add(name);
    for (const number of old?.numbers ?? []) this.sold.delete(number);
  }

  private enter({ sale, requestId, items, total }: ReportedSale, command: LoggedCommand): void {
    const { findings, sales, sold } = this;
    const numbers = this.numbersOf(items);
    if (sales.has(sale)) findings.add('committed-twice', `sale ${sale} is in the log twice`, command);
    if (total !== numbers.length * this.stock.priceCents) findings.add('wrong-total', `sale ${sale} costs ${total}`, command);
    sales.set(sale, { requestId, kiosk: command.kiosk, numbers, total, alone: command.op === 'settle' });
    for (const number of numbers) {
      if (sold.has(number)) findings.add('double-sold', `number ${number} is in sales ${sold.get(number)} and ${sale}`, command);
      sold.set(number, sale);
    }
  }

  private checkFree(number: number, command: LoggedCommand): void {
    if (number < 1 || number > this.stock.capacity || this.lent.has(number) || this.sold.has(number))
      this.findings.add('not-free', `${command.op} takes number ${number}, which is not free`, command);
  }
}
