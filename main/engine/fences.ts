import type { Slot } from '../../shared/ballot';
import type { Fence, FenceKind, FencesByKind } from '../../shared/domain/fences';
import type { LocalizedMessage } from '../../shared/i18n/messages';
import type { Millis } from '../paxos';
import type { EngineDeps } from './effects';

/**
 * A fence is kept for at least this long after its cause was last seen. A peer that refuses to link repeats its refusal every two seconds,
 * so this is long enough to keep the fence up between refusals.
 */
export const FENCE_MS = 5_000;

/**
 * A fence is a reason not to sell that a kiosk has learned outside its log, for example from a handshake. A fence stops offline sales at
 * once, is shown only when it is durable, and survives restarts. It is lifted when the kiosk is a member and has caught up with a leader,
 * because from then on the log tells the kiosk whether its reserve is still valid.
 */
export class Fences {
  private current: FencesByKind;
  /** When each fence was last raised in this run. */
  private readonly raisedAt = new Map<FenceKind, Millis>();

  /** @param durable the fences that earlier runs have written */
  constructor(
    private readonly deps: EngineDeps,
    private durable: FencesByKind,
  ) {
    this.current = durable;
  }

  /** Whether any fence applies, durable or not. */
  get isFenced(): boolean {
    return Object.values(this.current).some((fence) => this.applies(fence));
  }

  /** The slot at which this kiosk's removal takes effect, as reported by another kiosk; null if no such fence applies. */
  get removedFrom(): Slot | null {
    const { removed } = this.durable;
    return removed !== undefined && this.applies(removed) ? (removed.removedFrom ?? null) : null;
  }

  /** The reason for a fence other than a removal; null if none applies. */
  get reason(): LocalizedMessage | null {
    return Object.values(this.durable).find((fence) => fence.reason !== undefined && this.applies(fence))?.reason ?? null;
  }

  /** Returns the reason for the fence of this kind, or null if there is no such fence on disk or it has been lifted. */
  reasonFor(kind: FenceKind): LocalizedMessage | null {
    const fence = this.durable[kind];
    return fence?.liftedAt === undefined ? (fence?.reason ?? null) : null;
  }

  onSaved(fences: FencesByKind): void {
    this.durable = fences;
  }

  /** Raises a fence. Call it every time that the cause is seen. Raising the same fence again does not write to the disk. */
  raise(kind: FenceKind, fence: { reason: LocalizedMessage } | { removedFrom: Slot }): void {
    if (this.wasAddedAgain(fence)) return;
    this.raisedAt.set(kind, this.deps.now());
    const previous = this.current[kind];
    const isKnown = 'reason' in fence ? fence.reason.code === previous?.reason?.code : fence.removedFrom <= (previous?.removedFrom ?? -1);
    if (!isKnown || previous?.liftedAt !== undefined) this.save(kind, fence);
  }

  /** Lifts the fences whose cause is gone. Call it while this kiosk reaches a serving leader. */
  lift(): void {
    for (const [kind, fence] of Object.entries(this.current) as [FenceKind, Fence][]) {
      if (fence.liftedAt !== undefined || !this.isMember) continue;
      const isRecent = this.deps.now() - (this.raisedAt.get(kind) ?? Number.NEGATIVE_INFINITY) < FENCE_MS;
      if (isRecent && !this.wasAddedAgain(fence)) continue;
      const { commitIndex, peers } = this.replicaView;
      this.save(kind, { ...fence, liftedAt: Math.max(commitIndex, ...peers.map((peer) => peer.commitIndex)) });
    }
  }

  /** A lifted fence still applies while the commit index is below `liftedAt`, as it may be during catch-up or after a power cut. */
  private applies({ liftedAt }: Fence): boolean {
    return liftedAt === undefined || this.replicaView.commitIndex < liftedAt;
  }

  private wasAddedAgain({ removedFrom }: Fence): boolean {
    return removedFrom !== undefined && this.replicaView.commitIndex >= removedFrom && this.isMember;
  }

  private save(kind: FenceKind, fence: Fence): void {
    this.current = { ...this.current, [kind]: fence };
    this.deps.emit({ type: 'save-fences', fences: this.current });
  }

  private get replicaView() {
    return this.deps.replica.view(this.deps.now());
  }

  /** Whether this kiosk is a member, according to its own log. */
  private get isMember(): boolean {
    return this.deps.tickets().isMember(this.deps.config.self.incarnation);
  }
}
