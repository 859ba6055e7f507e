import { type Ballot, compareBallots as compare, type Slot, sameBallot } from '../../shared/ballot';
import { type Configurations, isMajority, type VoterKey } from './configurations';
import type { Member, Value } from './values';

/** An acceptor's answer to Prepare, as far as it has come in. */
export interface PromiseState {
  readonly voter: VoterKey;
  /** All pages of its accepted entries have arrived. */
  readonly complete: boolean;
  /** Its answer leaves out entries up to here, because it knows them chosen. */
  readonly commitIndex: Slot;
}

/** The decisions that safety depends on, in one place. Tests replace one at a time with a wrong ("red") one and must catch it. */
export interface Rules {
  /** Whether an acceptor may promise a ballot, or accept in it: never below its promise. */
  mayVote(promised: Ballot, ballot: Ballot): boolean;
  /** Whether a leader's own vote counts: only once it is durable. */
  ownVoteCounts(durable: boolean): boolean;
  /** Whether the answer to a heartbeat round confirms a read: only if the round did not begin before the read. */
  confirms(answered: number, begun: number): boolean;
  /** Whether the site is founded: only once every founder has signed the same list. */
  isBootstrapped(signatures: number, initialMembers: number): boolean;
  /** Whether a new configuration may be proposed: not while an earlier one is pending. */
  mayChange(pending: boolean): boolean;
  /** Whether a slot may be chosen: not while a snapshot replaces the log. */
  mayChoose(installing: boolean): boolean;
  /** Whether an acceptance counts for a leader: only if both have the same ballot. */
  acceptanceCounts(leading: Ballot, accepted: Ballot): boolean;
  /**
   * Whether a promise counts. The promiser leaves out the entries that it knows chosen. Until the candidate has learned those too,
   * it would fill their slots with no-ops.
   */
  promiseCounts(promise: PromiseState, commitIndex: Slot): boolean;
  /** Whether a new leader prefers accepted value `b` to `a`: the higher ballot wins. */
  replaces(a: { readonly ballot: Ballot }, b: { readonly ballot: Ballot }): boolean;
  /** What a new leader proposes in a slot that it takes over: the value it found, or a no-op. */
  valueToRepropose(adopted: Value | undefined, noOp: Value): Value;
  /** The members whose majority decides a slot; null before the founding. */
  electorate(configurations: Configurations, slot: Slot): readonly Member[] | null;
  /** Whether a majority of the members is among the voters. */
  quorum(members: readonly Member[], voters: ReadonlySet<VoterKey>): boolean;
  /**
   * Whether a follower may treat the value it holds as chosen when the leader says that the slot is: only if it accepted the value
   * in that leader's ballot.
   */
  commitCounts(held: Ballot, leading: Ballot): boolean;
  /** Whether a slot may be proposed: at most `alpha` slots above the last applied one. */
  withinWindow(slot: Slot, applied: Slot, alpha: number): boolean;
  /** The ballot round of a new campaign: above every round that was ever sent or seen. */
  nextRound(highestSeen: number): number;
  /**
   * Whether a new configuration may begin to govern, so that its first slot is proposed: once every earlier slot is applied here
   * and held by a majority of the new members.
   */
  mayGovern(appliedBelow: boolean, held: boolean): boolean;
}

export const RULES: Rules = {
  mayVote: (promised, ballot) => compare(ballot, promised) >= 0,
  ownVoteCounts: (durable) => durable,
  confirms: (answered, begun) => answered >= begun,
  isBootstrapped: (signatures, initialMembers) => signatures === initialMembers,
  mayChange: (pending) => !pending,
  mayChoose: (installing) => !installing,
  acceptanceCounts: (leading, accepted) => sameBallot(leading, accepted),
  promiseCounts: (promise, commitIndex) => promise.complete && promise.commitIndex <= commitIndex,
  replaces: (a, b) => compare(a.ballot, b.ballot) < 0,
  valueToRepropose: (adopted, noOp) => adopted ?? noOp,
  electorate: (configurations, slot) => configurations.governing(slot)?.members ?? null,
  quorum: isMajority,
  commitCounts: (held, leading) => sameBallot(held, leading),
  withinWindow: (slot, applied, alpha) => slot <= applied + alpha,
  nextRound: (highestSeen) => highestSeen + 1,
  mayGovern: (appliedBelow, held) => appliedBelow && held,
};
