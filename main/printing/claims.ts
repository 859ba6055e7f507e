import { randomBytes } from 'node:crypto';
import type { PrintJob } from '../../shared/api/printing';
import type { Reason } from '../../shared/api/responses';
import { needsNetwork, type QueueDeps } from './deps';
import type { Jobs } from './jobs';
import { isSameTicket, type TicketRef } from './jobs';

/** A claim that has been sent and has no response yet. It is retried with the same id and tickets. */
interface Claim {
  readonly requestId: string;
  readonly sale: string;
  readonly clerk: string;
  readonly tickets: readonly TicketRef[];
  readonly receipt: true | undefined;
  /** The ids of the print jobs that the claim covers. */
  readonly jobs: readonly string[];
}

/** If a claim is refused for one of these reasons, the queue drops the refunded tickets and claims the remaining ones again. */
const REFUND_REASONS: ReadonlySet<Reason> = new Set(['already_void', 'cancelled']);

/** Claims tickets and receipts before they are printed. The replicated log counts the claims, so only the first print is an original. */
export class Claims {
  private readonly pendingClaims = new Set<Claim>();

  constructor(
    private readonly jobs: Jobs,
    private readonly deps: Pick<QueueDeps, 'owns' | 'isOffline' | 'execute'>,
  ) {}

  /** True while a claim awaits its response. No new claim is made meanwhile. A claim that can't be sent while offline does not count. */
  get isWaiting(): boolean {
    return this.nextClaim !== undefined;
  }

  private get nextClaim(): Claim | undefined {
    return [...this.pendingClaims].find(({ sale }) => !needsNetwork(this.deps, sale));
  }

  /** Claims jobs that have the same sale, kind and clerk, and returns those that may now be printed. */
  async claim(group: readonly PrintJob[]): Promise<readonly PrintJob[]> {
    const { id, sale, kind, clerk } = group[0]!;
    for (const job of group) await this.jobs.update(job, { state: 'rendering', reason: null, detail: null });
    // A clerk may have removed some of these jobs while their new state was being saved.
    const remainingJobs = this.jobs.inState('rendering').filter((job) => group.some((other) => other.id === job.id));
    if (remainingJobs.length === 0) return [];
    const tickets = remainingJobs.flatMap((job) => job.tickets).map(({ event, number }) => ({ event, number }));
    // Each claim gets a new request id, because after a `no_majority` refusal the next claim may cover a different set of jobs.
    const requestId = `${id}-${randomBytes(4).toString('hex')}`;
    const receipt = kind === 'receipt' ? true : undefined;
    const claim: Claim = { requestId, sale, clerk, tickets, receipt, jobs: remainingJobs.map((job) => job.id) };
    this.pendingClaims.add(claim);
    return this.send(claim);
  }

  /** Retries the oldest claim that has no response, if any, and returns the jobs that may now be printed. */
  async retry(): Promise<readonly PrintJob[]> {
    const claim = this.nextClaim;
    return claim === undefined ? [] : this.send(claim);
  }

  private async send(claim: Claim): Promise<readonly PrintJob[]> {
    const response = await this.deps.execute({
      op: 'print',
      sale: claim.sale,
      clerk: claim.clerk,
      tickets: [...claim.tickets],
      ...(claim.receipt === undefined ? {} : { receipt: claim.receipt }),
      id: claim.requestId,
    });
    const remainingJobs = () => this.jobs.inState('rendering').filter(({ id }) => claim.jobs.includes(id));
    if (!response.ok && response.reason === 'timeout') {
      for (const job of remainingJobs()) await this.jobs.update(job, { reason: 'no_majority' });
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
      for (const job of remainingJobs()) await this.jobs.update(job, change);
      return [];
    }
    const copies = response.op === 'print' ? response.copies : [];
    const claimedJobs: PrintJob[] = [];
    for (const job of remainingJobs()) {
      const tickets = job.tickets.map((ticket) => ({
        ...ticket,
        copy: copies[claim.tickets.findIndex((other) => isSameTicket(other, ticket))] ?? null,
      }));
      const copy = claim.receipt === true ? (copies[0] ?? null) : null;
      claimedJobs.push(await this.jobs.update(job, { tickets, copy, reason: null }));
    }
    return claimedJobs;
  }
}
