import { isClaimed, type PrintJob, type PrintReason } from '../../../shared/api/printing';
import { isFinal, type RefusalReason, type Response } from '../../../shared/api/responses';
import { isPickedUpElsewhere } from '../../../shared/domain/sales/willCall';
import { SerialQueue } from '../../lib/serialQueue';
import { mustWaitForNetwork, type QueueDeps } from './deps';
import { type Jobs, toTicketRef } from './jobs';

/** If a claim is refused for one of these reasons, the queue drops the refunded tickets and claims the remaining ones again. */
const REFUND_REASONS: ReadonlySet<RefusalReason> = new Set(['already_void', 'cancelled']);
/** These failure reasons guarantee that the page never reached a printer or a file. */
const UNPRINTED_REASONS: ReadonlySet<PrintReason | null> = new Set(['not_rendered', 'not_written', 'not_taken', 'not_sent', 'restarted']);

/**
 * Claims tickets and receipts before they are printed, and releases the claims that were not used. A claim is a `print` command in the
 * replicated log. The log counts the claims of each ticket, so only its first print is an original, and later prints are marked as copies.
 *
 * Both request ids are derived from the job. So a claim whose response was lost, even in a crash, is found by repeating it, and a repeated
 * release can't release a later claim. A job is never claimed again after its release.
 */
export class Claims {
  /** The ids of the jobs whose claim may have taken effect, but has no response. On disk, they are `rendering` without a claim. */
  private readonly inFlight = new Set<string>();
  private readonly releaseQueue = new SerialQueue();

  constructor(
    private readonly jobs: Jobs,
    private readonly deps: Pick<QueueDeps, 'kiosk' | 'savedQueue' | 'findSale' | 'canPrintOffline' | 'isOffline' | 'execute'>,
  ) {
    for (const job of deps.savedQueue.jobs) if (job.state === 'rendering' && needsClaim(job)) this.inFlight.add(job.id);
  }

  /**
   * Claims a job that is `rendering`. Returns it with its copy numbers, which are not saved yet, or null if it may not be printed now.
   * @param isAhead whether the printer is still busy. Only then is there time to wait for the disk before the claim is sent.
   * Otherwise both happen at once, and a crash during that sync may make the next print a copy
   */
  async claim(job: PrintJob, isAhead: boolean): Promise<PrintJob | null> {
    this.inFlight.add(job.id);
    const saved = this.jobs.update(job, {});
    if (isAhead) await saved;
    const [response] = await Promise.all([this.sendClaim(job), saved]);
    if (!response.ok && response.reason === 'timeout') return this.jobs.update(job, { reason: 'no_majority' }).then(() => null);
    if (!response.ok && response.said?.code === 'picked_up') return this.dropHandOver(job).then(() => null);
    const updated = response.ok
      ? await this.jobs.updateInMemory(job, { ...withCopies(job, response), reason: null })
      : await this.jobs.update(
          job,
          response.reason === 'no_majority'
            ? { state: 'queued', reason: 'no_majority' }
            : REFUND_REASONS.has(response.reason)
              ? { state: 'queued' }
              : { state: 'failed', reason: 'refused', detail: response.said ?? response.message },
        );
    // If a clerk has taken the job back in the meantime, `release` asks for the response again.
    if (updated !== null) this.inFlight.delete(job.id);
    return response.ok ? updated : null;
  }

  /** The guest has been served elsewhere, so the clerk has nothing to decide about this job, or about the sale's others that wait. */
  private async dropHandOver(refused: PrintJob): Promise<void> {
    const sale = this.deps.findSale(refused.sale);
    const isLost = (job: PrintJob) =>
      job.handOver && job.state === 'queued' && sale !== null && isPickedUpElsewhere(sale, this.deps.kiosk, job.after);
    await Promise.all([refused, ...this.jobs.forSale(refused.sale).filter(isLost)].map((job) => this.jobs.remove(job)));
    this.inFlight.delete(refused.id);
  }

  /**
   * Releases the claims of pages that certainly were not printed, so that their next print is not marked as a copy. It does so for one
   * sale, or else for all. Resolves with false if a claim is left, because the log can't be reached.
   */
  async releaseUnused(sale?: string): Promise<boolean> {
    const isUnused = (job: PrintJob) =>
      job.state === 'failed' && UNPRINTED_REASONS.has(job.reason) && (isClaimed(job) || this.inFlight.has(job.id));
    const list = () => (sale === undefined ? this.jobs.getIndex('unused', isUnused).list() : this.jobs.forSale(sale)).filter(isUnused);
    const findNext = () => list().find((job) => !mustWaitForNetwork(this.deps, job.sale));
    if (findNext() !== undefined)
      await this.releaseQueue.run(async () => {
        for (let job = findNext(); job !== undefined; job = findNext()) if (!(await this.release(job))) return;
      });
    return list().length === 0;
  }

  /** Returns false if the log can't be reached. */
  private async release(failedJob: PrintJob): Promise<boolean> {
    let job = failedJob;
    if (!isClaimed(job)) {
      const response = await this.sendClaim(job);
      if (!isFinal(response)) return false;
      job = { ...job, ...withCopies(job, response) };
    }
    const missing = [job, ...job.tickets].flatMap(({ copy }) => copy ?? []);
    if (missing.length > 0 && !isFinal(await this.deps.execute({ op: 'confirm', id: `${job.id}-missing`, ...toTarget(job), missing })))
      return false;
    this.inFlight.delete(job.id);
    await this.jobs.update(job, withCopies(job, null));
    return true;
  }

  private sendClaim(job: PrintJob): Promise<Response> {
    // After a refund, the job is claimed again with fewer tickets, which is another request.
    const id = `${job.id}-claim-${job.tickets.length}`;
    return this.deps.execute({
      op: 'print',
      id,
      ...toTarget(job),
      ...(job.handOver && { handOver: true }),
      ...(job.after && { after: job.after }),
    });
  }
}

/** Reports whether a job must still be claimed before it is printed. A report never is. */
export function needsClaim(job: PrintJob): boolean {
  return job.kind !== 'report' && !isClaimed(job);
}

function toTarget({ sale, clerk, kind, tickets }: PrintJob) {
  return { sale, clerk, tickets: tickets.map(toTicketRef), ...(kind === 'receipt' && ({ receipt: true } as const)) };
}

/** Returns a job's fields with the copy numbers that a response grants. Without a successful claim, they are null. */
function withCopies({ kind, tickets }: PrintJob, response: Response | null): Pick<PrintJob, 'tickets' | 'copy'> {
  const copies = response?.ok && response.op === 'print' ? response.copies : [];
  return {
    tickets: tickets.map((ticket, index) => ({ ...ticket, copy: copies[index] ?? null })),
    copy: kind === 'receipt' ? (copies[0] ?? null) : null,
  };
}
