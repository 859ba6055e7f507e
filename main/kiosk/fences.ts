import type { Slot } from '../../shared/ballot';
import type { LocalizedMessage } from '../../shared/i18n/messages';
import type { Fence, FenceKind, FencesByKind } from '../storage';
import { FENCE_MS } from './timing';

export interface FencesDeps {
  /** The commit index of this kiosk, and of each linked one. */
  readonly progress: () => { readonly commitIndex: Slot; readonly peers: readonly { readonly commitIndex: Slot }[] };
  /** Whether this kiosk is a member, according to its own log. */
  readonly isMember: () => boolean;
  /** Resolves once the fences are durable. */
  readonly write: (fences: FencesByKind) => Promise<void>;
  readonly onSaved: () => void;
  readonly onFault: (error: Error) => void;
}

/**
 * A fence is a reason not to sell that a kiosk has learned outside its log, for example from a handshake. It stops offline sales at once,
 * is shown only when it is durable, and survives restarts. It is lifted when the kiosk is a member that has caught up with a leader,
 * because from then on the log says what has become of its reserve.
 */
export class Fences {
  private current: FencesByKind;
  private writing = Promise.resolve();
  /** When each fence was last raised in this run, by the monotonic clock. */
  private readonly raisedAt = new Map<FenceKind, number>();

  /** @param durable the fences that earlier runs have written */
  constructor(
    private durable: FencesByKind,
    private readonly deps: FencesDeps,
  ) {
    this.current = durable;
  }

  /** Whether any fence applies, durable or not. */
  get isFenced(): boolean {
    return Object.values(this.current).some((fence) => this.applies(fence));
  }

  /** The slot from which this kiosk is removed, as another kiosk has told it; null if it is not. */
  get removedFrom(): Slot | null {
    const { removed } = this.durable;
    return removed !== undefined && this.applies(removed) ? (removed.removedFrom ?? null) : null;
  }

  /** The reason for a fence other than a removal; null if none applies. */
  get reason(): LocalizedMessage | null {
    return Object.values(this.durable).find((fence) => fence.reason !== undefined && this.applies(fence))?.reason ?? null;
  }

  /** The reason for this kind of fence; null unless it is durable and was not lifted. */
  reasonFor(kind: FenceKind): LocalizedMessage | null {
    const fence = this.durable[kind];
    return fence?.liftedAt === undefined ? (fence?.reason ?? null) : null;
  }

  /** Resolves when the writes so far have ended. It never rejects: a failure goes to `onFault`. */
  flush(): Promise<void> {
    return this.writing;
  }

  /** Raises a fence. Call it whenever the cause is seen; a repeat writes nothing. */
  raise(kind: FenceKind, fence: { reason: LocalizedMessage } | { removedFrom: Slot }): void {
    if (this.wasAddedAgain(fence)) return;
    this.raisedAt.set(kind, performance.now());
    const old = this.current[kind];
    const isKnown = 'reason' in fence ? fence.reason.code === old?.reason?.code : fence.removedFrom <= (old?.removedFrom ?? -1);
    if (!isKnown || old?.liftedAt !== undefined) this.save(kind, fence);
  }

  /** Lifts the fences whose cause is gone. Call it while this kiosk reaches a serving leader. */
  lift(): void {
    for (const [kind, fence] of Object.entries(this.current) as [FenceKind, Fence][]) {
      if (fence.liftedAt !== undefined || !this.deps.isMember()) continue;
      const isRecent = performance.now() - (this.raisedAt.get(kind) ?? Number.NEGATIVE_INFINITY) < FENCE_MS;
      if (isRecent && !this.wasAddedAgain(fence)) continue;
      const { commitIndex, peers } = this.deps.progress();
      this.save(kind, { ...fence, liftedAt: Math.max(commitIndex, ...peers.map((peer) => peer.commitIndex)) });
    }
  }

  /** A lifted fence still applies while the log is older than the lifting: during catch-up, or after a power cut. */
  private applies({ liftedAt }: Fence): boolean {
    return liftedAt === undefined || this.deps.progress().commitIndex < liftedAt;
  }

  private wasAddedAgain({ removedFrom }: Fence): boolean {
    return removedFrom !== undefined && this.deps.progress().commitIndex >= removedFrom && this.deps.isMember();
  }

  private save(kind: FenceKind, fence: Fence): void {
    const { write, onSaved, onFault } = this.deps;
    const fences = { ...this.current, [kind]: fence };
    this.current = fences;
    this.writing = this.writing
      .then(() => write(fences))
      .then(() => {
        this.durable = fences;
        onSaved();
      }, onFault);
  }
}
