import { type Ballot, compareBallots as compare, isSameBallot, type Slot } from '../../shared/ballot';
import { type Configurations, isMajority, type VoterKey } from './configurations';
import type { Member, Value } from './values';

/** The leader's record of one acceptor's promise, which may arrive in several pages. */
export interface PromiseState {
  readonly voter: VoterKey;
  /** Whether all pages of the acceptor's promise have arrived. */
  readonly isComplete: boolean;
  /** The acceptor's commit index. Its promise omits the entries up to here. */
  readonly commitIndex: Slot;
}

/**
 * The decisions on which safety depends, gathered in one place. Tests replace one rule at a time with a deliberately wrong variant, and
 * check that the simulator detects it. Production code always uses RULES.
 */
export const RULES = {
  /** An acceptor never promises or accepts a ballot below the one it has promised (P1a in Lamport, "Paxos Made Simple"). */
  mayVote: (promised: Ballot, ballot: Ballot): boolean => compare(ballot, promised) >= 0,
  /** A leader's own vote counts only once it is on disk, like any other. */
  mayCountOwnVote: (durable: boolean): boolean => durable,
  /** A heartbeat response confirms a read only if its round started after the read arrived. An older response may predate a new leader. */
  confirmsRead: (responseRound: number, readRound: number): boolean => responseRound >= readRound,
  /** Slot 1 is chosen only when every initial member has signed the same entry. */
  isBootstrapped: (signatureCount: number, memberCount: number): boolean => signatureCount === memberCount,
  /** A configuration is not proposed while an earlier one is pending. */
  mayChangeConfiguration: (pending: boolean): boolean => !pending,
  /** No slot is chosen while a snapshot is being installed, because the log could move past the snapshot. */
  mayChoose: (installing: boolean): boolean => !installing,
  /** An acceptance counts only if it was made in the leader's own ballot. An acceptance in another ballot may be for a different value. */
  mayCountAcceptance: (leaderBallot: Ballot, acceptedBallot: Ballot): boolean => isSameBallot(leaderBallot, acceptedBallot),
  /**
   * A promise counts only when it is complete and the candidate has caught up with the acceptor's commit index. The promise omits
   * committed entries, so the candidate would otherwise fill their slots with no-ops.
   */
  mayCountPromise: (promise: PromiseState, commitIndex: Slot): boolean => promise.isComplete && promise.commitIndex <= commitIndex,
  /** Of two values that were accepted for one slot, `b` replaces `a` if its ballot is higher (P2c in "Paxos Made Simple"). */
  shouldReplace: (a: { readonly ballot: Ballot }, b: { readonly ballot: Ballot }): boolean => compare(a.ballot, b.ballot) < 0,
  /**
   * A new leader must propose the value found in phase 1, because that value may have been chosen. If there is none, it proposes a no-op.
   */
  valueToRepropose: (adopted: Value | undefined, noOp: Value): Value => adopted ?? noOp,
  /** Each slot is decided by the configuration in force for that slot, which need not be the newest. Returns null before the bootstrap. */
  electorate: (configurations: Configurations, slot: Slot): readonly Member[] | null => configurations.findForSlot(slot)?.members ?? null,
  /** A quorum is a majority of the members. */
  isQuorum: (members: readonly Member[], voters: ReadonlySet<VoterKey>): boolean => isMajority(members, voters),
  /** When a leader announces its commit index, a follower commits only the values that it accepted in that leader's ballot. */
  mayCommit: (acceptedBallot: Ballot, leaderBallot: Ballot): boolean => isSameBallot(acceptedBallot, leaderBallot),
  /** A slot is proposed only within `alpha` slots of the last applied one. Beyond that, its configuration is not yet known. */
  isWithinWindow: (slot: Slot, applied: Slot, alpha: number): boolean => slot <= applied + alpha,
  /** A campaign uses a round above every round that this node has used or seen, so that no ballot is used twice. */
  nextRound: (highestRound: number): number => highestRound + 1,
  /**
   * The leader proposes the first slot of a new configuration only after it has applied all earlier slots, and a majority of the new
   * members has acknowledged the barrier.
   */
  mayStartConfiguration: (hasAppliedEarlierSlots: boolean, isBarrierComplete: boolean): boolean =>
    hasAppliedEarlierSlots && isBarrierComplete,
};

export type Rules = typeof RULES;
