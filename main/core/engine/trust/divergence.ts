import type { KioskId, Slot } from '../../../../shared/ballot';
import { HEARTBEAT_MS, type Identity, isMember, type Millis } from '../../../paxos';
import type { ShopStatus } from '../../formats/messages';
import type { EngineState } from '../config';

/** Kiosks compare their state hashes at every slot that is a multiple of this. */
export const HASH_INTERVAL_SLOTS = 64;
/** How many of its own recent state hashes a kiosk keeps. A peer's hash for an older slot is ignored. */
const HASHES_KEPT = 256;
/** A kiosk waits this long before it suspends itself, because the remaining members may be about to give one side a majority. */
const DISPUTE_WAIT_MS: Millis = 3 * HEARTBEAT_MS;

type StateHash = NonNullable<ShopStatus['hash']>;

interface PeerHash extends StateHash {
  readonly peer: Identity;
  readonly matchesOwn: boolean;
}

/**
 * Detects kiosks whose states have diverged, like etcd's corruption check. Paxos guarantees equal logs, but a bug or bad memory can still
 * make the states differ. Each kiosk therefore records its state hash every HASH_INTERVAL_SLOTS slots, and sends the latest one in its
 * heartbeats.
 */
export class DivergenceCheck {
  latestHash: StateHash | undefined;
  /** Whether a majority agrees on another state. This kiosk must then stop, and discard its data. */
  isOutvoted = false;
  /** The members with another state, while neither state has a majority. This kiosk is suspended meanwhile. */
  disputedBy: readonly KioskId[] = [];
  private readonly localHashes = new Map<Slot, string>();
  private readonly peerHashes = new Map<KioskId, PeerHash>();
  private mismatchSince: Millis | null = null;

  constructor(private readonly deps: EngineState) {}

  onApplied(slot: Slot, hash: string): void {
    this.localHashes.set(slot, hash);
    this.latestHash = { slot, hash };
    if (this.localHashes.size > HASHES_KEPT) this.localHashes.delete(this.localHashes.keys().next().value!);
  }

  onHash(peer: Identity, { slot, hash }: StateHash): void {
    const localHash = this.localHashes.get(slot);
    if (localHash !== undefined) this.peerHashes.set(peer.node, { peer, slot, hash, matchesOwn: localHash === hash });
  }

  onDisconnected(kiosk: KioskId): void {
    this.peerHashes.delete(kiosk);
  }

  /** Updates `isOutvoted` and `disputedBy`. It runs before every step of the replica. */
  update(): void {
    const { config, replica, now } = this.deps;
    const mismatches = [...this.peerHashes.values()].filter(({ matchesOwn }) => !matchesOwn);
    this.disputedBy = [];
    if (mismatches.length === 0) {
      this.mismatchSince = null;
      return;
    }
    const { voters } = replica;
    const countVoters = (side: readonly PeerHash[]) => side.filter(({ peer }) => isMember(voters, peer)).length;
    const hasMajority = ({ slot, hash }: StateHash) =>
      2 * countVoters(mismatches.filter((other) => other.slot === slot && other.hash === hash)) > voters.length;
    this.isOutvoted ||= mismatches.some(hasMajority);
    // A match at a slot before the first mismatch proves nothing, because the states may not have diverged yet.
    const firstSlot = Math.min(...mismatches.map(({ slot }) => slot));
    const agreeing = [...this.peerHashes.values()].filter(({ slot, matchesOwn }) => matchesOwn && slot >= firstSlot);
    const dissenters = voters.filter((member) => mismatches.some(({ peer }) => isMember([member], peer))).map(({ node }) => node);
    if (!isMember(voters, config.self) || 2 * (1 + countVoters(agreeing)) > voters.length || dissenters.length === 0) return;
    this.mismatchSince ??= now();
    if (now() - this.mismatchSince >= DISPUTE_WAIT_MS) this.disputedBy = dissenters;
  }
}
