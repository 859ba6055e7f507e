import type { Slot } from '../../../../shared/ballot';
import type { RequestId } from '../../../../shared/domain/ids';
import type { Millis, Route } from '../../../paxos';
import type { EngineDeps, ReadEvent } from '../effects';
import { NO_MAJORITY_MS } from './pendingRequests';
import { isSameRoute, Retry } from './retry';

interface Read {
  readonly startedAt: Millis;
  readonly timeoutMs: Millis;
  /** The slot that this kiosk must apply before it can confirm the read. It is null until the leader has named it. */
  index: Slot | null;
}

/**
 * Linearizable reads by the read-index method (Ongaro's dissertation, section 6.4). A read is confirmed once this kiosk has applied
 * the log as far as the leader had proposed it after the read began.
 *
 * The kiosk asks the leader for one index at a time, on behalf of all reads that are waiting. A burst of reads therefore costs two
 * heartbeat rounds, and not one each.
 */
export class Reads {
  private readonly pendingReads = new Map<RequestId, Read>();
  /** The request for an index that is in flight, and the reads that had begun when it was made. Later reads must not use its index. */
  private query: { readonly id: RequestId; readonly reads: ReadonlyMap<RequestId, Read>; route: Route | null; retry: Retry } | null = null;

  constructor(private readonly deps: EngineDeps) {}

  start({ id, timeoutMs }: ReadEvent): void {
    this.pendingReads.set(id, { startedAt: this.deps.now(), timeoutMs, index: null });
    this.startQuery();
  }

  /** Sends the query if it is new or overdue. It runs after every step of the replica. */
  advance(): void {
    const { query, deps } = this;
    if (query === null) return;
    const { route } = deps.replica;
    if (!isSameRoute(route, query.route)) Object.assign(query, { route, retry: new Retry() });
    if (route !== null && query.retry.takeTurn(deps.now())) deps.enqueueInput({ type: 'read', id: query.id });
  }

  onReadIndex(id: RequestId, index: Slot): void {
    if (this.query?.id !== id) return;
    for (const read of this.query.reads.values()) read.index = index;
    this.query = null;
    this.startQuery();
  }

  onApplied(appliedSlot: Slot): void {
    if (this.pendingReads.size === 0) return;
    for (const [id, { index }] of this.pendingReads) {
      if (index === null || index > appliedSlot) continue;
      this.respond(id, true);
    }
  }

  /** Ends the reads that have timed out. The timeout is shorter while this kiosk is not online. */
  tick(online: boolean): void {
    const now = this.deps.now();
    for (const [id, { startedAt, timeoutMs }] of this.pendingReads) {
      if (now - startedAt >= (online ? timeoutMs : Math.min(timeoutMs, NO_MAJORITY_MS))) this.respond(id, false);
    }
    if (this.query === null || [...this.query.reads.keys()].some((id) => this.pendingReads.has(id))) return;
    this.query = null;
    this.startQuery();
  }

  /** Ends all reads as unconfirmed, because the kiosk has halted. */
  fail(): void {
    for (const id of this.pendingReads.keys()) this.respond(id, false);
  }

  /** Asks for an index for the reads that have none, unless a query is in flight. The query takes the id of its first read. */
  private startQuery(): void {
    if (this.query !== null) return;
    const reads = new Map([...this.pendingReads].filter(([, { index }]) => index === null));
    const [id] = reads.keys();
    if (id === undefined) return;
    this.query = { id, reads, route: null, retry: new Retry() };
    this.deps.enqueueInput({ type: 'activity' });
    this.advance();
  }

  private respond(id: RequestId, confirmed: boolean): void {
    this.pendingReads.delete(id);
    this.deps.emit({ type: 'read-response', id, confirmed });
  }
}
