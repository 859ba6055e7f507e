/**
 * Prints one order with the real queue and the real ticket state machine, on a simulated disk, network and printer. Each start and end of a
 * write, a request, a rendering and a page is a step, at which a fault can strike. The rules of printing are checked on every page.
 */
import { expect, vi } from 'vitest';
import {
  isAwaitingDecision,
  isInProgress,
  isUnsafeIfStale,
  isUnsent,
  type PrinterView,
  type PrintJob,
} from '../../../../shared/api/printing';
import { isReceiptPrinter, type ReceiptPrinterSettings } from '../../../../shared/api/receiptPrinter';
import type { Response } from '../../../../shared/api/responses';
import type { RollPaper } from '../../../../shared/domain/sales/paper';
import { isReplacementPrint } from '../../../../shared/domain/sales/sales';
import { AppError } from '../../../../shared/i18n/messages';
import { applyOne, bootstrapSite, buy, event } from '../../../core/tickets/fixtures';
import type { QueueDeps } from '../deps';
import { findTicketStatus, isVoid, toTicketRef } from '../jobs';
import { PrintQueue } from '../queue';
import type { SpooledState, Spooler } from '../spooler';
import type { PrintQueueStore } from '../store';

/** The order, and how long each operation takes, in ms. */
export interface Setting {
  readonly printer: 'escpos#1' | 'office';
  readonly ticketCount: number;
  /** Whether another kiosk owns the sale, so that this one prints only copies. */
  readonly hasOtherOwner?: boolean;
  readonly syncMs: number;
  readonly roundTripMs: number;
  readonly renderMs: number;
  readonly pageMs: number;
}

export const FAULTS = [
  'power cut',
  'power cut that loses the last line',
  'paper out',
  'refund',
  'replacement',
  'other printer',
  'other roll',
  'printer removed',
  'cancel',
  'outage',
] as const;
export type Fault = (typeof FAULTS)[number];
/** The faults of one run, each with the number of its step. */
export type Plan = readonly (readonly [step: number, fault: Fault])[];

const SALE = '2.1';
const SPARE_PRINTER = 'escpos#2';
/** How long the paper is out, or the network down. */
const FAULT_MS = 1_500;
const CLERK_MS = 500;
const LIMIT_MS = 60_000;

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

export class Order {
  stepCount = 0;
  /** The pages that were handed to a printer, with the time of each. */
  readonly pages: (Pick<PrintJob, 'tickets'> & { readonly at: number })[] = [];
  private readonly state = bootstrapSite(event('match', 100));
  private readonly violations: string[] = [];
  /** The lines of the queue's file. Null removes a job. */
  private lines: (readonly [id: string, job: PrintJob | null])[] = [];
  /** The numbers of the tickets whose next print may be a copy. */
  private readonly mayBeCopy = new Set<number>();
  /** The numbers of the tickets whose claim was sent while the printer had room, and before the disk knew of it. */
  private readonly unsavedClaims = new Set<number>();
  private readonly spooled = new Map<string, { readonly printer: string; readonly outcome: SpooledState }>();
  private printers: readonly string[];
  private printer: string;
  private roll: RollPaper = 'roll80';
  private paperAt = 0;
  private networkAt = 0;
  private startCount = 0;
  private queue!: PrintQueue;

  constructor(
    private readonly setting: Setting,
    private readonly plan: Plan = [],
  ) {
    applyOne(this.state, { ...buy('order', `${setting.ticketCount} match`), own: true });
    this.printer = setting.printer;
    this.printers = [setting.printer, SPARE_PRINTER];
  }

  /** Plays the order until the log has every valid ticket as printed. It needs a fake clock. @throws if a rule is broken */
  async play(): Promise<this> {
    this.start();
    for (
      let time = 0;
      this.violations.length === 0 && (this.listUnprinted().length > 0 || this.jobs.some(isInProgress));
      time += CLERK_MS
    ) {
      if (time >= LIMIT_MS) this.violations.push(`the order is never finished: ${JSON.stringify(this.jobs)}`);
      await vi.advanceTimersByTimeAsync(0);
      this.asClerk(() => this.printTheRest());
      await vi.advanceTimersByTimeAsync(CLERK_MS);
    }
    vi.clearAllTimers();
    expect(this.violations, `${this.violations[0]}, with the faults ${JSON.stringify(this.plan)}`).toEqual([]);
    return this;
  }

  private get sale() {
    return this.state.sale(SALE)!;
  }

  private get jobs(): readonly PrintJob[] {
    return this.queue.forSale(SALE);
  }

  private listUnprinted() {
    const { tickets, confirmed, states } = this.sale.items[0]!;
    return tickets.filter((_, index) => !confirmed[index] && states[index] !== 'void').map((number) => ({ event: 'match', number }));
  }

  /** The clerk prints whatever is missing, without looking at the paper. */
  private async printTheRest(): Promise<void> {
    const covered = this.jobs.flatMap((job) => (isAwaitingDecision(job) ? [] : job.tickets.filter((ticket) => !isVoid(this.sale, ticket))));
    const tickets = this.listUnprinted().filter((ticket) => !covered.some(({ number }) => number === ticket.number));
    await this.queue.add({ sale: this.sale, clerk: 'ann', tickets, printer: this.printer, paper: 'sheet' });
  }

  /** If a tap is refused, the clerk tries again later. */
  private asClerk(tap: () => Promise<unknown>): void {
    tap().catch((error) => this.check(error instanceof AppError, String(error)));
  }

  private check(isTrue: boolean, violation: string): void {
    if (!isTrue) this.violations.push(violation);
  }

  private strike(fault: Fault): void {
    const takeBack = () => Promise.all(this.jobs.filter(isUnsent).map(({ id }) => this.queue.executeDecision(id, 'drop')));
    const tickets = [{ event: 'match', number: 2 }];
    const actions: Record<Fault, () => unknown> = {
      'power cut': () => this.start(),
      'power cut that loses the last line': () => {
        for (const [, job] of this.lines)
          for (const { number } of job?.state === 'rendering' ? job.tickets : []) this.mayBeCopy.add(number);
        this.lines = this.lines.slice(0, -1).filter(([, job]) => job === null || !isUnsafeIfStale(job));
        this.start();
      },
      'paper out': () => (this.paperAt = performance.now() + FAULT_MS),
      refund: () => applyOne(this.state, { op: 'void', sale: SALE, tickets, reason: 'test' }),
      replacement: () => applyOne(this.state, { op: 'replace', sale: SALE, tickets, seed: '0'.repeat(32) }),
      'other printer': () => {
        this.printer = SPARE_PRINTER;
        this.asClerk(() => takeBack().then(() => this.printTheRest()));
      },
      'other roll': () => (this.roll = this.roll === 'roll80' ? 'roll58' : 'roll80'),
      'printer removed': () => ([this.printer, this.printers] = [SPARE_PRINTER, ['office', SPARE_PRINTER]]),
      cancel: () => this.asClerk(takeBack),
      outage: () => (this.networkAt = performance.now() + FAULT_MS),
    };
    actions[fault]();
    void this.queue.onReceiptPrinterChange();
  }

  /** Starts the kiosk from its disk. An earlier process never gets past its next step. */
  private start(): void {
    void this.queue?.stop();
    const process = ++this.startCount;
    const step = async () => {
      if (process === this.startCount) {
        for (const [at, fault] of this.plan) if (at === this.stepCount) queueMicrotask(() => this.strike(fault));
        this.stepCount += 1;
        await sleep(0);
      }
      if (process !== this.startCount) await new Promise(() => {});
    };
    const take = (ms: number) => Promise.all([step(), sleep(ms)]).then(step);
    const write = async (...lines: Order['lines']) => {
      await take(this.setting.syncMs);
      this.lines.push(...lines);
      for (const [, job] of lines) for (const { number } of job?.tickets ?? []) this.unsavedClaims.delete(number);
      await step();
    };
    const store: Pick<PrintQueueStore, 'add' | 'save' | 'remove'> = {
      add: (jobs) => write(...jobs.map((job) => [job.id, job] as const)),
      save: (job) => write([job.id, job]),
      remove: (id) => write([id, null]),
    };
    const jobs = [...new Map(this.lines).values()].flatMap((job) => job ?? []);
    const inDoubt = jobs.filter(({ state }) => state === 'submitted');
    this.check(inDoubt.filter(({ printer }) => printer === 'escpos#1').length <= 1, 'two tickets are unknown');
    for (const number of [...this.unsavedClaims, ...inDoubt.flatMap(({ tickets }) => tickets.map(({ number }) => number))])
      this.mayBeCopy.add(number);
    this.spooled.clear();
    this.queue = new PrintQueue({
      kiosk: 1,
      savedQueue: { store: store as PrintQueueStore, jobs, choice: null, receiptPrinters: [] },
      ticketFolder: '',
      spooler: this.createSpooler(false, take),
      receiptSpooler: this.createSpooler(true, take),
      findSale: () => this.sale,
      isBeingCancelled: () => false,
      isOffline: () => false,
      canPrintOffline: () => !this.setting.hasOtherOwner,
      execute: (request) => this.execute(request, take),
      render: (job) =>
        take(this.setting.renderMs).then(() => ({ document: Buffer.from(JSON.stringify(job)), size: { widthMm: 1, heightMm: 1 } })),
      log: (line) => this.violations.push(line),
    });
  }

  /** During an outage, a claim takes effect and loses its response, and any other request is lost. Those are the worst cases. */
  private async execute(request: Parameters<QueueDeps['execute']>[0], take: (ms: number) => Promise<void>): Promise<Response> {
    const { id: requestId = `confirm-${this.stepCount}`, ...fields } = request;
    const { roundTripMs, hasOtherOwner } = this.setting;
    const job = this.jobs.find(({ id, state }) => state === 'rendering' && requestId.startsWith(`${id}-claim`));
    if (job !== undefined && isReceiptPrinter(job.printer) && this.isBusy(job.printer))
      this.check(!hasOtherOwner || findTicketStatus(this.sale, job.tickets[0]!)!.claimCount > 0, 'an original is used up ahead');
    else for (const { number } of job?.tickets ?? []) this.unsavedClaims.add(number);
    const command = {
      ...fields,
      requestId,
      clerk: 'ann',
      issued: this.state.applied,
      ...(!hasOtherOwner && { incarnation: 'incarnation1' }),
    };
    await take(roundTripMs / 2);
    const isDown = performance.now() < this.networkAt;
    const result = isDown && request.op !== 'print' ? null : applyOne(this.state, command);
    await take(roundTripMs / 2);
    return isDown ? { ok: false, op: request.op, requestId, reason: 'timeout', message: '' } : ({ ...result, requestId } as Response);
  }

  private isBusy(name: string | null): boolean {
    return [...this.spooled.values()].some(({ printer, outcome }) => printer === name && outcome.state === 'submitted');
  }

  private createSpooler(isReceipt: boolean, take: (ms: number) => Promise<void>): Spooler {
    const hasPaper = (name: string) => name === SPARE_PRINTER || performance.now() >= this.paperAt;
    const toView = (name: string): PrinterView => ({
      ...{ name, label: name, isDefault: false, state: hasPaper(name) ? 'ready' : 'out_of_paper', detail: null },
      ...(isReceipt && { receipt: { paper: this.roll } as ReceiptPrinterSettings }),
    });
    const print = async (name: string, printer: string) => {
      this.spooled.set(name, { printer, outcome: { state: 'submitted' } });
      do await take(this.setting.pageMs);
      while (!hasPaper(printer));
      this.spooled.set(name, { printer, outcome: { state: 'done' } });
      await this.queue.onReceiptPrinterChange();
    };
    return {
      tracksJobs: true,
      printers: async () => this.printers.filter((name) => isReceiptPrinter(name) === isReceipt).map(toView),
      submit: async ({ name, printer, document }) => {
        if (!this.printers.includes(printer)) return { kind: 'refused', detail: '' };
        this.checkPage(JSON.parse(document.toString()));
        void print(name, printer);
        return { kind: 'accepted' };
      },
      find: async (_, names) => new Map(names.map((name) => [name, this.spooled.get(name)?.outcome ?? { state: 'unknown' }])),
      cancel: async () => {},
    };
  }

  private checkPage({ id, tickets, printer, paper }: PrintJob): void {
    const { sale } = this;
    this.check(new Map(this.lines).get(id)?.state === 'submitted', 'a page is sent before the disk knows of it');
    if (isReceiptPrinter(printer)) {
      this.check(!this.isBusy(printer), 'two tickets are in flight');
      this.check(paper === this.roll, 'a page does not fit the roll');
    }
    for (const ticket of tickets) {
      const { number, copy } = ticket;
      const earlierPrints = this.pages.flatMap((page) => page.tickets).filter((other) => other.number === number);
      const isMarked = copy !== 0 && !isReplacementPrint(sale, { ...toTicketRef(ticket), copy });
      const mayBeMarked = this.setting.hasOtherOwner || this.mayBeCopy.has(number);
      this.check(!isVoid(sale, ticket), 'a refunded or replaced ticket is printed');
      this.check(!earlierPrints.some((other) => other.copy === copy), 'an original or a copy number is printed twice');
      this.check(!isMarked || mayBeMarked, 'a ticket is a copy although it was never in doubt');
    }
    this.pages.push({ tickets, at: performance.now() });
  }
}
