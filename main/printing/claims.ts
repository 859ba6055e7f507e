import { randomBytes } from 'node:crypto';
import type { PrintJob } from '../../shared/api/printing';
import type { RefusalReason } from '../../shared/api/responses';
import type { PrintRequest } from '../../shared/commands/print';
import { mustWaitForNetwork, type QueueDeps } from './deps';
import { isSameTicket, type Jobs, toTicketRef } from './jobs';

/** A claim that has been sent and has no response yet. It is retried with the same request. */
interface Claim {
  readonly request: PrintRequest;
  /** The jobs that the claim covers. */
  readonly jobs: readonly PrintJob[];
}

/** If a claim is refused for one of these reasons, the queue drops the refunded tickets and claims the remaining ones again. */
const REFUND_REASONS: ReadonlySet<RefusalReason> = new Set(['already_void', 'cancelled']);

/**
 * Claims tickets and receipts before they are printed. A claim is a `print` command in the replicated log. The log counts the claims of
 * each ticket, so only its first print is an original, and later prints are marked as copies.
 */
export class Claims {
  private readonly pendingClaims = new Set<Claim>();

  constructor(
    private readonly jobs: Jobs,
    private readonly deps: Pick<QueueDeps, 'canPrintOffline' | 'isOffline' | 'execute'>,
  ) {}

  /**
   * Whether new claims are blocked because an earlier claim is waiting for its response. While the kiosk is offline, claims that need the
   * network are ignored.
   */
  get isWaiting(): boolean {
    return this.nextClaim !== undefined;
  }

  private get nextClaim(): Claim | undefined {
    return [...this.pendingClaims].find(({ request }) => !mustWaitForNetwork(this.deps, request.sale));
  }

  /** Claims jobs that have the same sale, kind and clerk, and returns those that may now be printed. */
  async claim(group: readonly PrintJob[]): Promise<readonly PrintJob[]> {
    const { id, sale, kind, clerk } = group[0]!;
    for (const job of group) await this.jobs.update(job, { state: 'rendering', reason: null, detail: null });
    const jobs = this.findCurrentJobs(group);
    if (jobs.length === 0) return [];
    // Each claim gets a new request id, because after a `no_majority` refusal the next claim may cover a different set of jobs.
    const requestId = `${id}-${randomBytes(4).toString('hex')}`;
    const tickets = jobs.flatMap((job) => job.tickets).map(toTicketRef);
    const claim: Claim = {
      request: { op: 'print', sale, clerk, tickets, ...(kind === 'receipt' && { receipt: true }), id: requestId },
      jobs,
    };
    this.pendingClaims.add(claim);
    return this.send(claim);
  }

  /** Retries the oldest claim that has no response, if any, and returns the jobs that may now be printed. */
  async retry(): Promise<readonly PrintJob[]> {
    const claim = this.nextClaim;
    return claim === undefined ? [] : this.send(claim);
  }

  /** Returns the current version of each given job, omitting any that a clerk has removed while it was being claimed. */
  private findCurrentJobs(jobs: readonly PrintJob[]): readonly PrintJob[] {
    return this.jobs.inState('rendering').filter(({ id }) => jobs.some((job) => job.id === id));
  }

  private async send(claim: Claim): Promise<readonly PrintJob[]> {
    const { request } = claim;
    const response = await this.deps.execute(request);
    const jobs = this.findCurrentJobs(claim.jobs);
    if (!response.ok && response.reason === 'timeout') {
      for (const job of jobs) await this.jobs.update(job, { reason: 'no_majority' });
      return [];
    }
    this.pendingClaims.delete(claim);
    if (!response.ok) {
      const change: Partial<PrintJob> =
        response.reason === 'no_majority'
          ? { state: 'queued', reason: 'no_majority' }
          : REFUND_REASONS.has(response.reason)
            ? { state: 'queued' }
            : { state: 'failed', reason: 'refused', detail: response.said ?? response.message };
      for (const job of jobs) await this.jobs.update(job, change);
      return [];
    }
    const copies = response.op === 'print' ? response.copies : [];
    const claimedJobs: PrintJob[] = [];
    for (const job of jobs) {
      const tickets = job.tickets.map((ticket) => ({
        ...ticket,
        copy: copies[request.tickets.findIndex((other) => isSameTicket(other, ticket))] ?? null,
      }));
      const copy = request.receipt === true ? (copies[0] ?? null) : null;
      claimedJobs.push(await this.jobs.update(job, { tickets, copy, reason: null }));
    }
    return claimedJobs;
  }
}
