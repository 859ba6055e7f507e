import { isInProgress, type PrintState } from '../../shared/api/printing';
import type { SaleView } from '../../shared/api/service';
import type { PrintJob, Records } from './records';

/** The jobs of a print queue, oldest first. A job is changed on disk before it is changed in memory. */
export class Jobs {
  private jobs: readonly PrintJob[];
  /** Jobs that have been added but are not durable yet. */
  private unsaved: readonly PrintJob[] = [];
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly records: Records,
    kept: readonly PrintJob[],
    private readonly onChange: () => void,
  ) {
    this.jobs = kept.map(afterRestart);
  }

  /** All jobs. The array is replaced whenever a job changes, so it can be compared by identity. */
  get all(): readonly PrintJob[] {
    return this.jobs;
  }

  get(id: string): PrintJob | undefined {
    return this.jobs.find((job) => job.id === id);
  }

  in(...states: readonly PrintState[]): readonly PrintJob[] {
    return this.jobs.filter(({ state }) => states.includes(state));
  }

  /** Returns the unfinished jobs, including those that are still being saved. Their tickets can't be queued a second time. */
  inProgress(): readonly PrintJob[] {
    return [...this.jobs.filter(isInProgress), ...this.unsaved];
  }

  /** Resolves once the jobs are durable. @throws Error with a message for the clerk */
  async add(jobs: readonly PrintJob[]): Promise<void> {
    this.unsaved = [...this.unsaved, ...jobs];
    try {
      await this.records.add(jobs);
      this.jobs = [...this.jobs, ...jobs];
    } finally {
      this.unsaved = this.unsaved.filter((job) => !jobs.includes(job));
    }
    this.onChange();
  }

  /** Applies a change to the latest version of a job. A job that was removed in the meantime stays removed. */
  set(job: PrintJob, change: Partial<PrintJob>): Promise<PrintJob> {
    return this.inTurn(async () => {
      const known = this.get(job.id);
      if (known === undefined) return { ...job, ...change };
      const now = { ...known, ...change };
      await this.records.save(now);
      this.jobs = this.jobs.map((one) => (one.id === job.id ? now : one));
      this.onChange();
      return now;
    });
  }

  async remove(job: PrintJob): Promise<void> {
    this.jobs = this.jobs.filter(({ id }) => id !== job.id);
    await this.removeFromDisk(job).finally(this.onChange);
  }

  /** Removes the job from the disk. It stays visible until the kiosk stops. */
  removeFromDisk(job: PrintJob): Promise<void> {
    return this.inTurn(() => this.records.remove(job.id));
  }

  /** Runs changes one after another. */
  private inTurn<T>(change: () => Promise<T>): Promise<T> {
    const done = this.last.then(change);
    this.last = done.catch(() => undefined);
    return done;
  }
}

/** Fails a job that had not reached a printer before a restart. The customer may have left, so a clerk decides whether to print it. */
function afterRestart(job: PrintJob): PrintJob {
  return job.state === 'queued' || job.state === 'rendering' ? { ...job, state: 'failed', reason: 'restarted' } : job;
}

/** Identifies a ticket within a sale. */
export type TicketRef = { readonly event: string; readonly number: number };

export function isSameTicket(a: TicketRef, b: TicketRef): boolean {
  return a.event === b.event && a.number === b.number;
}

export function includesTicket(tickets: readonly TicketRef[], ticket: TicketRef): boolean {
  return tickets.some((other) => isSameTicket(other, ticket));
}

interface TicketStatus {
  readonly claims: number;
  readonly confirmed: boolean;
  readonly void: boolean;
}

export function findTicketStatus(sale: SaleView, { event, number }: TicketRef): TicketStatus | null {
  for (const item of sale.items) {
    const ticketIndex = item.event === event ? item.tickets.indexOf(number) : -1;
    if (ticketIndex >= 0)
      return { claims: item.printed[ticketIndex]!, confirmed: item.confirmed[ticketIndex]!, void: item.states[ticketIndex] === 'void' };
  }
  return null;
}

export function isVoid(sale: SaleView, ticket: TicketRef): boolean {
  return findTicketStatus(sale, ticket)?.void !== false;
}

/** Reports whether a failed job no longer needs this ticket: it was refunded, or a later claim has printed it. */
export function isObsolete(sale: SaleView, ticket: PrintJob['tickets'][number]): boolean {
  const mark = findTicketStatus(sale, ticket);
  return mark === null || mark.void || (mark.confirmed && mark.claims > (ticket.copy ?? -1) + 1);
}
