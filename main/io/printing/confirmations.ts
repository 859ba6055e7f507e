import type { PrintJob } from '../../../shared/api/printing';
import { isFinal } from '../../../shared/api/responses';
import { mustWaitForNetwork, type QueueDeps } from './deps';
import { findTicketStatus, hasOldCode, type Jobs, toTicketRef } from './jobs';

/** How long a confirmation is delayed while the rest of the sale prints, so that one request can confirm all its tickets. */
const CONFIRM_BATCH_DELAY_MS = 2_000;
/** The delay before a failed confirmation is retried. */
export const CONFIRM_RETRY_MS = 2_000;

/** Reports printed tickets to the log, so that no other kiosk offers to print them. */
export class Confirmations {
  /** Maps the id of each printed but unconfirmed job to the `performance.now` time at which it finished. */
  private readonly printedAt = new Map<string, number>();
  private retryAt = 0;

  constructor(
    private readonly jobs: Jobs,
    private readonly deps: Pick<QueueDeps, 'findSale' | 'canPrintOffline' | 'isOffline' | 'execute' | 'log'>,
  ) {
    for (const { id } of jobs.inState('done')) this.printedAt.set(id, 0);
  }

  get hasPending(): boolean {
    return this.printedAt.size > 0;
  }

  isPending(job: PrintJob): boolean {
    return this.printedAt.has(job.id);
  }

  /** Marks a job as done, and schedules its confirmation. Receipts and reports need none, so they are removed from disk at once. */
  async finish(job: PrintJob, change: Partial<PrintJob>): Promise<void> {
    if ((await this.jobs.update(job, { ...change, state: 'done', reason: null, detail: null })) === null) return;
    if (job.kind === 'tickets') this.printedAt.set(job.id, performance.now());
    else await this.jobs.removeFromDisk(job);
  }

  drop(job: PrintJob): void {
    this.printedAt.delete(job.id);
  }

  /** Confirms the printed tickets that are due. Calls must not overlap. */
  async flush(): Promise<void> {
    const now = performance.now();
    if (now < this.retryAt) return;
    const printedJobs = this.jobs.inState('done').filter(({ id }) => this.printedAt.has(id));
    for (const saleId of new Set(printedJobs.map(({ sale }) => sale))) {
      if (mustWaitForNetwork(this.deps, saleId)) continue;
      const saleJobs = printedJobs.filter(({ sale }) => sale === saleId);
      const hasUnfinishedJobs = this.jobs.unfinishedForSale(saleId).length > 0;
      if (hasUnfinishedJobs && saleJobs.every((job) => now - this.printedAt.get(job.id)! < CONFIRM_BATCH_DELAY_MS)) continue;
      if (!(await this.confirm(saleId, saleJobs))) {
        this.retryAt = performance.now() + CONFIRM_RETRY_MS;
        return;
      }
      for (const job of saleJobs) {
        this.printedAt.delete(job.id);
        await this.jobs.removeFromDisk(job);
      }
    }
  }

  private async confirm(saleId: string, jobs: readonly PrintJob[]): Promise<boolean> {
    const sale = this.deps.findSale(saleId);
    if (sale === null) return false;
    const tickets = jobs
      .flatMap((job) => job.tickets)
      .filter((ticket) => {
        const status = findTicketStatus(sale, ticket);
        // A ticket that was refunded while it was printed offline has no claim, and would get the whole confirmation refused.
        return status?.isConfirmed === false && !(status.isVoid && status.claimCount === 0) && !hasOldCode(sale, ticket);
      });
    if (tickets.length === 0) return true;
    const response = await this.deps.execute({
      op: 'confirm',
      sale: saleId,
      clerk: jobs[0]!.clerk,
      tickets: tickets.map(toTicketRef),
    });
    if (response.ok) return true;
    if (!isFinal(response)) return false;
    this.deps.log(`tickets of sale ${saleId} could not be confirmed as printed: ${response.message}`);
    return true;
  }
}
