import type { Slot } from '../../../../shared/ballot';
import { ALPHA, LAG_SLOTS_MAX, type Millis, type Replica, STALL_MS } from '../../../paxos';
import type { Shop } from '../../formats/values';

/** A load is stalled once nothing has arrived for this long. It allows for a chunk that is repeated on a very slow link. */
export const LOAD_STALL_MS: Millis = 10_000;
/** It is stalled sooner if no peer that has the missing slots is linked any more. */
const LINK_BREAK_MS: Millis = 3_000;
/** A kiosk that has missed no more slots than this gives up as soon as on any stalled log, because it would learn little by waiting. */
const FEW_SLOTS = 2 * ALPHA;

/**
 * Tells whether this kiosk is fetching a part of the log that it has missed, in pages or as a snapshot. A load begins if a peer is ahead
 * when this kiosk has had no route to a leader, or if it is far ahead. So the few slots by which a busy follower trails are not a load.
 */
export class LoadMonitor {
  /** Whether a load is under way, and is not stalled. */
  isLoading = false;
  /** The missed slots, when a linked peer last had them, and when anything last arrived. Times are readings of `Health.runningMs`. */
  private load: { readonly from: Slot; target: Slot; offeredAt: Millis; advancedAt: Millis } | null = null;
  private hadRoute = false;
  private receivedCount = 0;

  constructor(private readonly replica: Omit<Replica<Shop>, 'step' | 'takeReady'>) {}

  /** Call this after every step of the replica. `hasJustWoken` is true until the kiosk has found its leader after a start or a sleep. */
  update(hasJustWoken: boolean): void {
    const { replica } = this;
    const { commitIndex, route, peers, snapshotChunkCount } = replica;
    const now = replica.health.runningMs;
    // With a route, only its next hop counts. Another peer's link may be faster, so that it always seems to be ahead.
    const sources = route === null ? peers.allNeighbours() : [peers.neighbour(route.via)];
    const target = Math.max(0, ...sources.map((source) => source?.status?.commitIndex ?? 0));
    if (target <= commitIndex) {
      // A load outlasts a short break of its link, so that a link that only comes and goes can't make the gate wait again and again.
      if (this.load && (route !== null || this.load.target <= commitIndex || now - this.load.offeredAt > LOAD_STALL_MS)) this.load = null;
    } else if (this.load !== null) Object.assign(this.load, { target, offeredAt: now });
    else if (route === null || !this.hadRoute || hasJustWoken || target - commitIndex > LAG_SLOTS_MAX)
      this.load = { from: commitIndex, target, offeredAt: now, advancedAt: now };
    this.hadRoute = route !== null;

    const { load } = this;
    const receivedCount = commitIndex + snapshotChunkCount;
    if (load !== null && (receivedCount > this.receivedCount || replica.isInstalling)) load.advancedAt = now;
    this.receivedCount = receivedCount;
    this.isLoading =
      load !== null &&
      now - load.offeredAt <= LINK_BREAK_MS &&
      !replica.isOverdue(now - load.advancedAt, load.target - load.from > FEW_SLOTS ? LOAD_STALL_MS : STALL_MS);
  }
}
