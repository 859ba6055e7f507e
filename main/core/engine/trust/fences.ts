import type { KioskId } from '../../../../shared/ballot';
import type { Fence, FenceKind, FencesByKind } from '../../../../shared/domain/site/fences';
import type { LocalizedMessage } from '../../../../shared/i18n/messages';
import type { Millis } from '../../../paxos';
import type { EngineDeps } from '../effects';

/**
 * The minimum time that a fence (a ban on selling) stays in place after its cause was last seen. A peer that refuses to link does so again
 * every two seconds. This value must be longer than that, or the fence would be lifted between refusals.
 */
export const FENCE_MIN_DURATION_MS = 5_000;

/**
 * Tracks this kiosk's fences. A fence bars the kiosk from selling for a reason that is not in its own log, for example because a peer says
 * that the kiosk was retired.
 *
 * A fence stops offline sales immediately and survives restarts, but is shown to the user only once it is on disk. It is lifted when the
 * kiosk has caught up with a leader. From then on, the log determines whether the kiosk's reserve is still valid.
 */
export class Fences {
  private fencesByKind: FencesByKind;
  /** When each kind of fence was last raised. Fences that were loaded from disk and not raised again have no entry. */
  private readonly raisedAt = new Map<FenceKind, Millis>();

  /** @param durable the fences that were read from disk at startup */
  constructor(
    private readonly deps: EngineDeps,
    private durable: FencesByKind,
  ) {
    this.fencesByKind = durable;
  }

  /** Whether any fence bars this kiosk from selling, including one that has not been saved yet. */
  get isFenced(): boolean {
    return Object.values(this.fencesByKind).some((fence) => this.isActive(fence));
  }

  /** Whether a fence also bars this kiosk from printing and admitting. Another log in sight bars only sales. */
  get isFullyFenced(): boolean {
    return Object.entries(this.fencesByKind).some(([kind, fence]) => kind !== 'other_log' && this.isActive(fence));
  }

  /**
   * The message that explains an active fence, or null if there is none. The fence for another log has none, because it outlasts its
   * cause: once that log is gone, a kiosk without a majority must be told to recover. `SplitBrainGuard` names the log while it is in sight.
   */
  get reason(): LocalizedMessage | null {
    return Object.entries(this.durable).find(([kind, fence]) => kind !== 'other_log' && this.isActive(fence))?.[1].reason ?? null;
  }

  /** Returns the reason for the fence of this kind, or null if there is no such fence on disk or it has been lifted. */
  reasonFor(kind: FenceKind): LocalizedMessage | null {
    const fence = this.durable[kind];
    return this.isRaised(fence) ? fence.reason : null;
  }

  onSaved(fences: FencesByKind): void {
    this.durable = fences;
  }

  /** Raises a fence. Call it every time that the cause is seen. Raising the same fence again does not write to the disk. */
  raise(kind: FenceKind, reason: LocalizedMessage, by?: KioskId): void {
    this.raisedAt.set(kind, this.deps.now());
    const previous = this.fencesByKind[kind];
    if (!this.isRaised(previous) || reason.code !== previous.reason.code) this.save(kind, { reason, ...(by && { by }) });
  }

  /** Lifts the fences whose cause is gone. Call it only while this kiosk is online: a leader whose log is stalled proves nothing. */
  lift(): void {
    for (const [kind, fence] of Object.entries(this.fencesByKind) as [FenceKind, Fence][]) {
      if (fence.liftedAt !== undefined) continue;
      const isRecent = this.deps.now() - (this.raisedAt.get(kind) ?? Number.NEGATIVE_INFINITY) < FENCE_MIN_DURATION_MS;
      if (isRecent) continue;
      const { commitIndex, peers } = this.deps.replica;
      // A peer's commit index is never saved, because a false one would keep the fence after that peer is barred.
      if (peers.allNeighbours().every(({ status }) => (status?.commitIndex ?? 0) <= commitIndex))
        this.save(kind, { ...fence, liftedAt: commitIndex });
    }
  }

  /**
   * Reports whether a fence is active. A lifted fence remains active until the commit index reaches the slot `liftedAt`. The commit index
   * can be lower than that after a power cut.
   */
  private isActive(fence: Fence): boolean {
    return this.isRaised(fence) || this.deps.replica.commitIndex < (fence.liftedAt ?? 0);
  }

  private isRaised(fence: Fence | undefined): fence is Fence & { readonly liftedAt?: undefined } {
    if (fence === undefined || fence.liftedAt !== undefined) return false;
    return fence.by === undefined || this.deps.config.keyring.stateOf(fence.by) !== 'stolen';
  }

  private save(kind: FenceKind, fence: Fence): void {
    this.fencesByKind = { ...this.fencesByKind, [kind]: fence };
    this.deps.emit({ type: 'save-fences', fences: this.fencesByKind });
  }
}
