import type { NodeId, Slot } from '../../shared/ballot';
import { isMajority, isMember, type VoterKey, voterKey } from './configurations';
import type { Core } from './core';
import type { Heartbeats } from './heartbeats';
import type { StateHash } from './io';
import type { PeerStatus } from './messages';
import { DIVERGENCE_ROUNDS, HASH_INTERVAL_SLOTS, HEARTBEAT_MS } from './timing';
import type { Identity } from './values';

/** How many of its own recent state hashes a node keeps. A peer's hash for an older slot is ignored. */
const HASHES_KEPT = 256;

/** What a node concludes when its state hash differs from a peer's. */
export type Verdict =
  /** A majority agrees on another state, so this node is wrong and must stop. */
  | { readonly kind: 'wrong'; readonly own: StateHash }
  /** Neither state has a majority yet. The node is suspended until more members report their hashes or the peers in `by` disconnect. */
  | { readonly kind: 'disputed'; readonly by: readonly NodeId[] };

interface PeerHash {
  readonly node: NodeId;
  readonly slot: Slot;
  readonly hash: string;
  readonly matchesOwn: boolean;
}

/**
 * Detects replicas whose states have diverged, like etcd's corruption check. Paxos guarantees equal logs, but a bug or bad memory can still
 * make the states differ. Each node therefore records its state hash every HASH_INTERVAL_SLOTS slots, and sends the latest one in its
 * heartbeats.
 */
export class DivergenceCheck {
  private readonly localHashes = new Map<Slot, string>();
  private readonly peerHashes = new Map<VoterKey, PeerHash>();
  /** Whether any peer's hash differs. It is cached because `evaluate` runs after every step. */
  private hasMismatch = false;
  private mismatchSince: number | null = null;

  constructor(
    private readonly core: Core,
    private readonly heartbeats: Heartbeats,
  ) {}

  onApplied(slot: Slot, hash: string): void {
    if (slot % HASH_INTERVAL_SLOTS !== 0) return;
    this.localHashes.set(slot, hash);
    this.heartbeats.stateHash = { slot, hash };
    if (this.localHashes.size > HASHES_KEPT) this.localHashes.delete(this.localHashes.keys().next().value!);
  }

  onStatus(from: Identity, status: PeerStatus): void {
    if (status.hash === undefined) return;
    const { slot, hash } = status.hash;
    const localHash = this.localHashes.get(slot);
    if (localHash === undefined) return;
    this.peerHashes.set(voterKey(from), { node: from.node, slot, hash, matchesOwn: localHash === hash });
    this.updateHasMismatch();
  }

  onDisconnected(identity: Identity): void {
    this.peerHashes.delete(voterKey(identity));
    this.updateHasMismatch();
  }

  private updateHasMismatch(): void {
    this.hasMismatch = [...this.peerHashes.values()].some(({ matchesOwn }) => !matchesOwn);
  }

  /** Evaluates the peers' hashes received so far. Returns null if this node may keep running normally. */
  evaluate(): Verdict | null {
    if (!this.hasMismatch) {
      this.mismatchSince = null;
      return null;
    }
    const { voters, config, now } = this.core;
    const agreeingVoters = new Set<VoterKey>([voterKey(config.self)]);
    const votersByState = new Map<string, Set<VoterKey>>();
    // Count a peer as agreeing only if its matching hash is for the first mismatched slot or a later one. A match at an earlier slot proves
    // nothing, because the states may not have diverged yet.
    const firstMismatchSlot = Math.min(...[...this.peerHashes.values()].flatMap(({ slot, matchesOwn }) => (matchesOwn ? [] : [slot])));
    for (const [voter, { slot, hash, matchesOwn }] of this.peerHashes) {
      const state = `${slot} ${hash}`;
      if (!matchesOwn) votersByState.set(state, (votersByState.get(state) ?? new Set()).add(voter));
      else if (slot >= firstMismatchSlot) agreeingVoters.add(voter);
    }
    for (const side of votersByState.values())
      if (isMajority(voters, side)) return { kind: 'wrong', own: this.heartbeats.stateHash ?? { slot: 0, hash: 'none' } };
    const dissenters = voters.filter((member) => this.peerHashes.get(voterKey(member))?.matchesOwn === false).map(({ node }) => node);
    if (isMajority(voters, agreeingVoters) || dissenters.length === 0 || !isMember(voters, config.self)) return null;
    this.mismatchSince ??= now;
    // Wait a few rounds before suspending, because the remaining members may be about to give one side a majority.
    return now - this.mismatchSince < DIVERGENCE_ROUNDS * HEARTBEAT_MS ? null : { kind: 'disputed', by: dissenters };
  }
}
