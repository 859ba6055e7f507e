import { isAwaitingDecision, isInProgress, isUnsent, type PrintJob, type PrintState } from '../../../shared/api/printing';
import type { SaleView } from '../../../shared/api/service';
import { findReplacements } from '../../../shared/domain/sales/sales';
import { SerialQueue } from '../../lib/serialQueue';
import type { PrintQueueStore } from './store';

/** An index of the jobs that match a predicate. Jobs are grouped by sale, and sales are in insertion order. `Jobs` keeps it up to date. */
export class JobIndex {
  readonly sales = new Map<string, readonly PrintJob[]>();
  size = 0;
  private cursor = this.sales.values();

  constructor(private readonly predicate: (job: PrintJob) => boolean) {}

  update(sale: string, saleJobs: readonly PrintJob[]): void {
    const jobs = saleJobs.filter(this.predicate);
    this.size += jobs.length - (this.sales.get(sale)?.length ?? 0);
    if (jobs.length > 0) this.sales.set(sale, jobs);
    else this.sales.delete(sale);
  }

  /** Returns the oldest `count` jobs, or all jobs if there are fewer. It never splits a sale, so it may return more than `count`. */
  list(count = Number.POSITIVE_INFINITY): readonly PrintJob[] {
    const result: PrintJob[] = [];
    for (const jobs of this.sales.values()) if (result.push(...jobs) >= count) break;
    return result;
  }

  /** Returns the jobs of up to `count` sales. Each call continues where the last one ended, and starts over after the last sale. */
  nextBatch(count: number): readonly PrintJob[] {
    const result: (readonly PrintJob[])[] = [];
    while (result.length < Math.min(count, this.sales.size)) {
      const { done, value } = this.cursor.next();
      if (done) this.cursor = this.sales.values();
      else result.push(value);
    }
    return result.flat();
  }
}

/**
 * The jobs of a print queue. `update` changes a job on disk first, and then in memory. Thousands of jobs may wait while a printer is off, so
 * they are indexed by sale and by `JobIndex`, and a change touches only the jobs of one sale.
 */
export class Jobs {
  /** Every printer that has had a job since this process started. Null stands for the PDF folder. */
  readonly printers = new Set<string | null>();
  private readonly indexes = new Map<string, JobIndex>();
  readonly all = new JobIndex(() => true);
  readonly inProgress = this.getIndex('in progress', isInProgress);
  readonly needingClerk = this.getIndex('need a clerk', isAwaitingDecision);
  /** The queued jobs, except those marked as waiting for a majority. */
  readonly unblocked = this.getIndex('unblocked', ({ state, reason }) => state === 'queued' && reason === null);
  /** Jobs that have been added but are not durable yet. */
  private unsavedJobs: readonly PrintJob[] = [];
  private readonly writeQueue = new SerialQueue();

  constructor(
    private readonly store: PrintQueueStore,
    savedJobs: readonly PrintJob[],
    private readonly onChange: () => void,
  ) {
    this.append(savedJobs.map(failIfUnsent));
  }

  /** Returns the index with this name, and creates it on first use. All calls with the same name must pass the same predicate. */
  getIndex(name: string, predicate: (job: PrintJob) => boolean): JobIndex {
    let index = this.indexes.get(name);
    if (index === undefined) {
      index = new JobIndex(predicate);
      for (const [sale, jobs] of this.all.sales) index.update(sale, jobs);
      this.indexes.set(name, index);
    }
    return index;
  }

  forSale(sale: string): readonly PrintJob[] {
    return this.all.sales.get(sale) ?? [];
  }

  /** Returns the jobs that are in any of these states. */
  inState(...states: readonly PrintState[]): readonly PrintJob[] {
    return this.getIndex(states.join(), ({ state }) => states.includes(state)).list();
  }

  get isBusy(): boolean {
    return this.inProgress.size + this.unsavedJobs.length > 0;
  }

  /** Returns a sale's unfinished jobs, including those that are still being saved. Their tickets can't be queued a second time. */
  unfinishedForSale(sale: string): readonly PrintJob[] {
    return [...this.forSale(sale).filter(isInProgress), ...this.unsavedJobs.filter((job) => job.sale === sale)];
  }

  /** Resolves once the jobs are durable. Rejects with a message for the clerk if they can't be saved. */
  async add(jobs: readonly PrintJob[]): Promise<void> {
    this.unsavedJobs = [...this.unsavedJobs, ...jobs];
    try {
      await this.store.add(jobs);
      this.append(jobs);
    } finally {
      this.unsavedJobs = this.unsavedJobs.filter((job) => !jobs.includes(job));
    }
    this.onChange();
  }

  /**
   * Applies a change to the latest version of a job, and saves it. Resolves with null, and changes nothing, if the job has been removed or
   * has left `job.state` in the meantime. So a job can't be both submitted and taken back.
   */
  update(job: PrintJob, change: Partial<PrintJob>): Promise<PrintJob | null> {
    return this.change(job, change, (updated) => this.store.save(updated));
  }

  /** Like `update`, for a change that a crash may undo. The job's next `update` saves it. */
  updateInMemory(job: PrintJob, change: Partial<PrintJob>): Promise<PrintJob | null> {
    return this.change(job, change, null);
  }

  async remove(job: PrintJob): Promise<void> {
    const otherJobs = this.forSale(job.sale).filter(({ id }) => id !== job.id);
    this.reindexSale(job.sale, otherJobs);
    await this.removeFromDisk(job).finally(this.onChange);
  }

  /** Removes the job from disk only. It stays in memory, so the clerk can still see it in the queue. */
  removeFromDisk(job: PrintJob): Promise<void> {
    return this.writeQueue.run(() => this.store.remove(job.id));
  }

  private change(job: PrintJob, change: Partial<PrintJob>, save: ((job: PrintJob) => Promise<void>) | null): Promise<PrintJob | null> {
    return this.writeQueue.run(async () => {
      const current = this.forSale(job.sale).find(({ id }) => id === job.id);
      if (current?.state !== job.state) return null;
      const updated = { ...current, ...change };
      if (save !== null) await save(updated);
      const saleJobs = this.forSale(job.sale).map((other) => (other.id === job.id ? updated : other));
      this.reindexSale(job.sale, saleJobs);
      this.onChange();
      return updated;
    });
  }

  private append(jobs: readonly PrintJob[]): void {
    for (const job of jobs) {
      this.printers.add(job.printer);
      this.reindexSale(job.sale, [...this.forSale(job.sale), job]);
    }
  }

  private reindexSale(sale: string, jobs: readonly PrintJob[]): void {
    for (const index of [this.all, ...this.indexes.values()]) index.update(sale, jobs);
  }
}

/**
 * After a restart, marks a job as failed if it never reached a printer. The customer may have left, so a clerk decides whether to print it.
 */
function failIfUnsent(job: PrintJob): PrintJob {
  return isUnsent(job) ? { ...job, state: 'failed', reason: 'restarted' } : job;
}

export type TicketRef = { readonly event: string; readonly number: number };

/** Returns only a ticket's event and number, because the request schemas reject any other field. */
export function toTicketRef({ event, number }: TicketRef): TicketRef {
  return { event, number };
}

export function isSameTicket(a: TicketRef, b: TicketRef): boolean {
  return a.event === b.event && a.number === b.number;
}

export function includesTicket(tickets: readonly TicketRef[], ticket: TicketRef): boolean {
  return tickets.some((other) => isSameTicket(other, ticket));
}

interface TicketStatus {
  /** How many times the ticket has been claimed for printing. */
  readonly claimCount: number;
  readonly isConfirmed: boolean;
  readonly isVoid: boolean;
}

/** Returns what the log says about a ticket, or null if the ticket is not in the sale. */
export function findTicketStatus(sale: SaleView, { event, number }: TicketRef): TicketStatus | null {
  for (const item of sale.items) {
    const ticketIndex = item.event === event ? item.tickets.indexOf(number) : -1;
    if (ticketIndex >= 0)
      return {
        claimCount: item.printed[ticketIndex]!,
        isConfirmed: item.confirmed[ticketIndex]!,
        isVoid: item.states[ticketIndex] === 'void',
      };
  }
  return null;
}

/** Reports whether a job's ticket is no longer valid, because it was refunded, or was replaced after the job claimed it. */
export function isVoid(sale: SaleView, ticket: PrintJob['tickets'][number]): boolean {
  return findTicketStatus(sale, ticket)?.isVoid !== false || hasOldCode(sale, ticket);
}

/** Reports whether a job's ticket was replaced after the job claimed it, in which case the job has an outdated code. */
export function hasOldCode(sale: SaleView, ticket: PrintJob['tickets'][number]): boolean {
  return ticket.copy !== null && findReplacements(sale, ticket).some(({ copy }) => ticket.copy! < copy);
}

/** Reports whether a failed job no longer needs to print this ticket, because the ticket is void or was printed under a later claim. */
export function isObsolete(sale: SaleView, ticket: PrintJob['tickets'][number]): boolean {
  const status = findTicketStatus(sale, ticket);
  return status === null || isVoid(sale, ticket) || (status.isConfirmed && status.claimCount > (ticket.copy ?? -1) + 1);
}
