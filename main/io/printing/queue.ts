import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import {
  isAwaitingDecision,
  isClaimed,
  isInProgress,
  isUnsent,
  MAX_LISTED_JOBS,
  NO_SALE,
  type PrintChoice,
  type PrintDecision,
  type PrintJob,
  type PrintQueueView,
} from '../../../shared/api/printing';
import { isReceiptPrinter } from '../../../shared/api/receiptPrinter';
import type { Paper } from '../../../shared/domain/sales/paper';
import { appError } from '../../../shared/i18n/messages';
import { Claims } from './claims';
import { CONFIRM_RETRY_MS, Confirmations } from './confirmations';
import { mustWaitForNetwork, type PrintOrder, type QueueDeps } from './deps';
import { pdfExists } from './folder';
import { planHandOver } from './handOver';
import { hasOldCode, includesTicket, isObsolete, isVoid, Jobs, type TicketRef } from './jobs';
import { Loop } from './loop';
import { Printers } from './printers';
import { Selection } from './selection';
import { Sender } from './sender';
import type { Slip } from './slip';
import type { SpooledState, Spooler } from './spooler';

const BUSY_POLL_MS = 250;
const IDLE_POLL_MS = 5_000;
/** The number of tickets per job, so that each job is one page. A job for the PDF folder holds the whole order instead. */
const TICKETS_PER_JOB: Readonly<Record<Paper, number>> = { roll80: 1, roll58: 1, sheet: 4 };
const DONE_JOBS_LISTED = 20;
/** The view lists every job of this many recent print orders, because a clerk may be watching their progress. */
const RECENT_ORDERS_LISTED = 10;
/** The number of sales whose waiting jobs are checked in one round. If there are more, later rounds continue with the rest. */
const SALES_PER_ROUND = 50;
const ID_BYTES = 8;

/** A subset of the printers, with a loop of its own. So if CUPS hangs, the receipt printers keep printing. */
interface Lane {
  readonly name: string;
  readonly spooler: Spooler;
  /** Reports whether a printer belongs to this lane. Null stands for the PDF folder. */
  readonly handlesPrinter: (printer: string | null) => boolean;
  readonly loop: Loop;
}

/**
 * The print queue of a kiosk. Each job goes through these steps:
 * 1. It is saved to disk, claimed in the log and rendered; see `Sender`.
 * 2. It is marked as submitted on disk, and handed to the spooler with its id as the job name.
 * 3. The spooler is polled until the job is printed.
 * 4. The print is confirmed in the log.
 *
 * If a job's outcome is unknown after a crash, the clerk is asked. A page that may have been printed is never resubmitted automatically.
 */
export class PrintQueue {
  private readonly jobs: Jobs;
  private readonly printers: Printers;
  private readonly lanes: readonly Lane[];
  private readonly claims: Claims;
  private readonly confirmations: Confirmations;
  private readonly sender: Sender;
  /** Tells the log what was printed and what was not. No printer waits for that. */
  private readonly reportLoop: Loop;
  private readonly selection: Selection;
  private version = 0;
  private publishedView: Omit<PrintQueueView, 'version'> | null = null;
  private recentSales: readonly string[] = [];
  private readonly pendingDecisions = new Map<string, Promise<readonly string[]>>();
  private readonly listeners = new Set<(view: PrintQueueView) => void>();

  constructor(private readonly deps: QueueDeps) {
    const { store, jobs, choice } = deps.savedQueue;
    this.jobs = new Jobs(store, jobs, () => this.publish());
    this.printers = new Printers(deps, this.jobs);
    this.confirmations = new Confirmations(this.jobs, deps);
    this.claims = new Claims(this.jobs, deps);
    this.sender = new Sender(deps, this.jobs, this.printers, this.claims, this.confirmations);
    this.reportLoop = new Loop(() => this.report(), deps.firstPollMs ?? 0);
    this.selection = new Selection(this.printers, store, choice);
    void this.printers.refresh(deps.receiptSpooler);
    const createLane = (name: string, spooler: Spooler, handlesPrinter: Lane['handlesPrinter']) => {
      const lane: Lane = { name, spooler, handlesPrinter, loop: new Loop(() => this.runRound(lane), deps.firstPollMs ?? 0) };
      return lane;
    };
    const isBuiltIn = (printer: string | null) => printer === null || isReceiptPrinter(printer);
    this.lanes = [
      createLane('system', deps.spooler, (printer) => !isBuiltIn(printer)),
      createLane('built-in', deps.receiptSpooler, isBuiltIn),
    ];
  }

  view(): PrintQueueView {
    return { version: this.version, ...this.buildView() };
  }

  /** The printer and paper that the clerk has selected, or the default if nothing is selected or the printer was removed. */
  get choice(): PrintChoice {
    return this.selection.choice;
  }

  /** Finds a job by its id, even if the view omits it. It scans all jobs, so do not call it in a loop. */
  find(id: string): PrintJob | undefined {
    return this.jobs.all.list().find((job) => job.id === id);
  }

  /** Returns all jobs of a sale, including those that the view omits. */
  forSale(sale: string): readonly PrintJob[] {
    return this.jobs.forSale(sale);
  }

  subscribe(listener: (view: PrintQueueView) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Calls `wake` if the queue has not run yet or has unfinished work. An idle queue need not poll the spooler after each sale. */
  resume(): void {
    if (this.version === 0 || this.confirmations.hasPending || this.jobs.isBusy || this.jobs.needingClerk.size > 0) this.wake();
  }

  /** Runs a round of the queue as soon as possible. Call it when something has happened that jobs may be waiting for. */
  wake(): void {
    for (const { loop } of this.lanes) loop.wake();
  }

  /**
   * Adds a sale's tickets or its receipt to the queue. Resolves with the ids of the jobs once they are durable.
   * @throws Error with a message for the clerk
   */
  async add({ sale, clerk, tickets, receipt = false, skipQueued = false, ...target }: PrintOrder): Promise<readonly string[]> {
    const { printer, paper } = this.printers.withLoadedPaper(target);
    if (this.printers.isRemoved(printer)) throw appError('printer_removed');
    if (!(await this.claims.releaseUnused(sale.sale))) throw appError('print_unreleased');
    const handOverField = !receipt && planHandOver(this.deps, sale.sale, target);
    const requestedTickets = receipt
      ? []
      : (tickets ?? sale.items.flatMap(({ event, tickets: numbers }) => numbers.map((number) => ({ event, number }))));
    const unfinishedJobs = this.jobs.unfinishedForSale(sale.sale);
    const skippedTickets = unfinishedJobs.flatMap((job) => (skipQueued && job.state === 'queued' ? job.tickets : []));
    // Remove duplicates, because a ticket that is listed twice would be printed twice as an original.
    const uniqueTickets = requestedTickets.filter(
      (ticket, index) => !includesTicket([...skippedTickets, ...requestedTickets.slice(0, index)], ticket),
    );
    if (uniqueTickets.length === 0 && !receipt) return [];
    if (receipt && unfinishedJobs.some(({ kind }) => kind === 'receipt')) throw appError('receipt_under_way', sale.sale);
    const unfinishedTickets = unfinishedJobs.flatMap((job) => job.tickets).filter((ticket) => !hasOldCode(sale, ticket));
    if (unfinishedTickets.some((ticket) => includesTicket(uniqueTickets, ticket))) throw appError('print_under_way', sale.sale);
    const ticketsPerJob = printer === null ? Math.max(1, uniqueTickets.length) : TICKETS_PER_JOB[paper];
    const batches: (readonly TicketRef[])[] = [];
    for (let start = 0; start < uniqueTickets.length; start += ticketsPerJob)
      batches.push(uniqueTickets.slice(start, start + ticketsPerJob));
    const base = this.createJob(sale.sale, clerk, { printer, paper });
    const jobs: PrintJob[] = batches.map((batch, index) => ({
      ...base,
      id: batches.length === 1 ? base.id : `${base.id}-${index}`,
      kind: 'tickets',
      ...handOverField,
      tickets: batch.map(({ event, number }) => ({ event, number, copy: null })),
    }));
    if (receipt) jobs.push({ ...base, kind: 'receipt' });
    this.recentSales = [...this.recentSales, sale.sale].slice(-RECENT_ORDERS_LISTED);
    await this.jobs.add(jobs);
    // Printing these tickets again supersedes any earlier jobs for them that failed or whose outcome is unknown.
    const supersededJobs = this.jobs
      .forSale(sale.sale)
      .filter(
        (job) => job.kind === 'tickets' && isAwaitingDecision(job) && job.tickets.every((ticket) => includesTicket(uniqueTickets, ticket)),
      );
    for (const job of supersededJobs) await this.remove(job);
    this.findLoop(printer).wake();
    return jobs.map(({ id }) => id);
  }

  /**
   * Queues an X or Z report, or the slip of a safe drop or a deposit, and removes any failed jobs for the same. None is claimed in the
   * log, so it can be printed while the kiosk is offline. Resolves with the job's id once it is durable.
   * @throws Error with a message for the clerk
   */
  async addReport(report: NonNullable<PrintJob['report']>, slip: Slip, clerk: string): Promise<string> {
    const isSameShift = (job: PrintJob) =>
      job.report?.shift === report.shift && job.report.drop === report.drop && job.report.deposit === report.deposit;
    if (this.jobs.unfinishedForSale(NO_SALE).some((job) => isSameShift(job) && job.report?.z === report.z))
      throw appError('report_under_way');
    const job: PrintJob = { ...this.createJob(NO_SALE, clerk, this.choice), kind: 'report', report };
    this.sender.reportSlips.set(job.id, slip);
    await this.jobs.add([job]);
    for (const failedJob of this.forSale(NO_SALE).filter(isSameShift).filter(isAwaitingDecision)) await this.remove(failedJob);
    this.findLoop(job.printer).wake();
    return job.id;
  }

  /**
   * Executes a clerk's decision about a job, and resolves with the ids of the jobs that print it again, on `choice`. Concurrent calls for
   * one job share a result. Rejects with an AppError for the clerk.
   */
  executeDecision(id: string, decision: PrintDecision, choice = this.choice): Promise<readonly string[]> {
    const pendingDecision = this.pendingDecisions.get(id);
    if (pendingDecision !== undefined) return pendingDecision;
    const result = this.applyDecision(id, decision, choice).finally(() => this.pendingDecisions.delete(id));
    this.pendingDecisions.set(id, result);
    return result;
  }

  /** Saves the printer and paper that the clerk has selected. */
  async setChoice(choice: PrintChoice): Promise<void> {
    await this.selection.choose(choice);
    this.publish();
  }

  /**
   * Call this when the state of a receipt printer or of one of its pages changes. The printer's state is published at once, even mid-round.
   */
  async onReceiptPrinterChange(): Promise<void> {
    await this.printers.refresh(this.deps.receiptSpooler);
    this.publish();
    this.findLoop(null).wake();
  }

  /** Waits up to `timeoutMs` for the jobs in progress, and then stops the queue. */
  async drainAndStop(timeoutMs: number): Promise<void> {
    const deadline = performance.now() + timeoutMs;
    while (this.jobs.isBusy && performance.now() < deadline) await new Promise((resolve) => setTimeout(resolve, BUSY_POLL_MS));
    await this.stop();
  }

  /** Stops the queue after the current round. The next process resumes from the saved jobs. */
  async stop(): Promise<void> {
    await Promise.all([...this.lanes.map(({ loop }) => loop.stop()), this.reportLoop.stop()]);
  }

  private createJob(sale: string, clerk: string, choice: PrintChoice): Omit<PrintJob, 'kind'> {
    const id = `qk-${this.deps.kiosk}-${randomBytes(ID_BYTES).toString('hex')}`;
    return { id, sale, clerk, ...choice, tickets: [], copy: null, state: 'queued', reason: null, detail: null, file: null, at: Date.now() };
  }

  private findLoop(printer: string | null): Loop {
    return this.lanes.find((lane) => lane.handlesPrinter(printer))!.loop;
  }

  private async applyDecision(id: string, decision: PrintDecision, choice: PrintChoice): Promise<readonly string[]> {
    const job = this.find(id);
    if (job === undefined) throw appError('print_gone');
    switch (decision) {
      case 'copy':
        return this.printAgain(job, choice);
      case 'printed':
        if (!isAwaitingDecision(job) || job.tickets.some(({ copy }) => copy === null)) throw appError('print_never_given');
        await this.confirmations.finish(job, { isProven: true });
        this.wake();
        return [];
      case 'drop':
        await this.drop(job);
        return [];
    }
  }

  /** Runs one round of a lane, and returns the pause before the next one, in ms. */
  private async runRound(lane: Lane): Promise<number> {
    const isInLane = (job: PrintJob) => lane.handlesPrinter(job.printer);
    try {
      await this.printers.refresh(lane.spooler);
      const waitingJobs = this.jobs
        .getIndex(`waiting in ${lane.name}`, (job) => isInLane(job) && isWaiting(job))
        .nextBatch(SALES_PER_ROUND);
      const spooledJobs = this.jobs.inState('submitted', 'printing').filter(isInLane);
      await this.pollSpooler([...spooledJobs, ...waitingJobs.filter(({ state }) => state === 'unknown')]);
      await this.prune(lane, waitingJobs);
      await this.send(lane);
      await this.selection.noteDefault();
    } catch (error) {
      this.deps.log(`printing: ${(error as Error).message}`);
    }
    this.reportLoop.wake();
    this.publish();
    const isBusy = this.jobs.getIndex(`in progress in ${lane.name}`, (job) => isInLane(job) && isInProgress(job)).size > 0;
    return isBusy ? BUSY_POLL_MS : IDLE_POLL_MS;
  }

  /** Releases unused claims, confirms printed tickets and forgets old jobs. Returns the pause before the next round, in ms. */
  private async report(): Promise<number> {
    try {
      await this.claims.releaseUnused();
      await this.confirmations.flush();
      const confirmedJobs = this.jobs.inState('done').filter((job) => !this.confirmations.isPending(job));
      // An order is listed whole or not at all. The newest stays, because the print dialog shows how many of its jobs are done.
      const listedSales = [this.recentSales.at(-1), ...confirmedJobs.slice(-DONE_JOBS_LISTED).map(({ sale }) => sale)];
      for (const job of confirmedJobs.slice(0, -DONE_JOBS_LISTED))
        if (job.kind !== 'tickets' || !listedSales.includes(job.sale)) await this.remove(job);
    } catch (error) {
      this.deps.log(`printing: ${(error as Error).message}`);
    }
    return this.confirmations.hasPending ? CONFIRM_RETRY_MS : IDLE_POLL_MS;
  }

  /** Asks the spooler for the state of the submitted jobs. A spooler that does not respond is not asked again in this round. */
  private async pollSpooler(spooledJobs: readonly PrintJob[]): Promise<void> {
    for (const printer of new Set(spooledJobs.map((job) => job.printer))) {
      const printerJobs = spooledJobs.filter((job) => job.printer === printer);
      const spooledStates = await this.findSpooledStates(printer, printerJobs);
      if (spooledStates === null) continue;
      for (const job of printerJobs) {
        const spooled = spooledStates.get(job.id);
        if (spooled === undefined) {
          const reason = printer === null || this.printers.findSpooler(printer).tracksJobs ? 'vanished' : 'not_told';
          if (job.state !== 'unknown') await this.jobs.update(job, { state: 'unknown', reason, detail: null });
        } else if (spooled.state === 'done') {
          await this.confirmations.finish(job, spooled);
          await this.printers.noteSuccess(printer);
        } else if (spooled.state !== job.state)
          await this.jobs.update(job, { reason: spooled.state === 'unknown' ? 'no_proof' : null, detail: null, ...spooled });
      }
    }
  }

  /** Like `Spooler.find`, but also for the PDF folder. A PDF job that was interrupted by a crash is done if its file exists. */
  private async findSpooledStates(printer: string | null, jobs: readonly PrintJob[]): Promise<ReadonlyMap<string, SpooledState> | null> {
    const ids = jobs.map(({ id }) => id);
    if (printer !== null) return this.printers.isSpoolerResponding(printer) ? this.printers.findSpooler(printer).find(printer, ids) : null;
    const states = new Map<string, SpooledState>();
    for (const job of jobs) if (await pdfExists(this.deps.ticketFolder, job)) states.set(job.id, { state: 'done' });
    return states;
  }

  /**
   * Removes the jobs that are no longer needed, because their tickets were refunded or printed at another kiosk. To limit the work, it
   * checks only the sales of `waitingJobs` and the sales that are next in line for each printer.
   */
  private async prune(lane: Lane, waitingJobs: readonly PrintJob[]): Promise<void> {
    const nextJobs = [...this.jobs.printers].filter(lane.handlesPrinter).flatMap((printer) => this.sender.findNext(printer) ?? []);
    const sales = new Set([...waitingJobs, ...nextJobs].map(({ sale }) => sale));
    for (const job of [...sales].flatMap((sale) => this.forSale(sale).filter(isWaiting))) {
      if (!lane.handlesPrinter(job.printer)) continue;
      // Drop a job whose receipt printer was removed. Its tickets then reappear in the list of unprinted sales.
      if (isUnsent(job) && this.printers.isRemoved(job.printer)) {
        await this.drop(job);
        continue;
      }
      // A claim in flight must be repeated with the same tickets.
      if (job.kind === 'report' || (job.state === 'rendering' && !isClaimed(job))) continue;
      const sale = this.deps.findSale(job.sale);
      // An unreported sale exists only in this kiosk's offline ledger, so its job can be printed without waiting for a majority.
      if (sale?.unreported && job.reason === 'no_majority') await this.jobs.update(job, { reason: null });
      if (sale === null || job.kind === 'receipt') continue;
      const isUnneeded = isAwaitingDecision(job) ? isObsolete : isVoid;
      const tickets = job.tickets.filter((ticket) => !isUnneeded(sale, ticket));
      if (tickets.length === 0) await this.remove(job);
      else if (isUnsent(job) && tickets.length < job.tickets.length) await this.jobs.update(job, { tickets });
    }
  }

  /** Advances the next job of each printer. */
  private async send(lane: Lane): Promise<void> {
    for (const job of this.deps.isOffline() ? this.jobs.unblocked.list() : [])
      if (lane.handlesPrinter(job.printer) && mustWaitForNetwork(this.deps, job.sale))
        await this.jobs.update(job, { reason: 'no_majority' });
    for (const printer of [...this.jobs.printers].filter(lane.handlesPrinter)) if (await this.sender.advance(printer)) lane.loop.wake();
  }

  private async printAgain(job: PrintJob, choice: PrintChoice): Promise<readonly string[]> {
    const sale = this.deps.findSale(job.sale);
    if (!isAwaitingDecision(job) || sale === null) throw appError('print_not_failed');
    // A hand-over that has no claim is still one. With a claim, its page may have come out, and the clerk has asked for a copy.
    const order = { tickets: job.tickets, receipt: job.kind === 'receipt', handOver: job.handOver && !isClaimed(job), after: job.after };
    const ids = await this.add({ sale, clerk: job.clerk, ...order, ...choice });
    if (job.kind === 'receipt') await this.remove(job);
    return ids;
  }

  private async drop(job: PrintJob): Promise<void> {
    switch (job.state) {
      case 'submitted':
      case 'printing':
        if (job.printer !== null) await this.printers.findSpooler(job.printer).cancel(job.printer, job.id);
        return this.wake();
      case 'rendering': {
        // On disk it stays `rendering` until its claim is released, so that a restart would release it too.
        const current = (await this.jobs.updateInMemory(job, { state: 'failed', reason: 'not_sent' })) ?? this.find(job.id);
        return current && this.drop(current);
      }
      case 'failed':
        // Only the job knows of its claim, so it stays if that can't be released yet.
        return (await this.claims.releaseUnused(job.sale)) ? this.remove(job) : undefined;
      case 'unknown':
        if (job.kind === 'tickets') throw appError('print_undecided');
        return this.remove(job);
      case 'queued':
      case 'done':
        return this.remove(job);
    }
  }

  private async remove(job: PrintJob): Promise<void> {
    this.confirmations.drop(job);
    this.sender.reportSlips.delete(job.id);
    await this.jobs.remove(job);
  }

  private buildView(): Omit<PrintQueueView, 'version'> {
    const { needingClerk, inProgress } = this.jobs;
    const listedJobs = [...needingClerk.list(MAX_LISTED_JOBS), ...inProgress.list(MAX_LISTED_JOBS), ...this.jobs.inState('done')];
    const sales = new Set([...listedJobs.map(({ sale }) => sale), ...this.recentSales]);
    return {
      jobs: [...sales].flatMap((sale) => this.forSale(sale)).sort((a, b) => a.at - b.at),
      awaitingDecisionCount: needingClerk.size,
      inProgressCount: inProgress.size,
      blockedSaleCount: this.jobs.getIndex('blocked', ({ reason }) => reason === 'no_majority').sales.size,
      printers: this.printers.list(this.choice),
      choice: this.choice,
    };
  }

  private publish(): void {
    const view = this.buildView();
    if (isDeepStrictEqual(view, this.publishedView)) return;
    this.publishedView = view;
    this.version += 1;
    for (const listener of this.listeners) listener({ version: this.version, ...view });
  }
}

/** Reports whether a job is waiting for its printer or for a clerk, which may take hours. */
function isWaiting(job: PrintJob): boolean {
  return isUnsent(job) || isAwaitingDecision(job);
}
