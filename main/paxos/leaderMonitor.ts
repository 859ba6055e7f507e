import { type Ballot, isSameBallot } from '../../shared/ballot';
import { isMember } from './configurations';
import type { Core } from './core';
import { measureLinkMs } from './delays';
import type { Neighbour } from './failureDetector';
import { type Contender, compareContenders, compareFitness, type Fitness, isUnbeatable, measureFitness } from './fitness';
import { type Millis, UNFIT_LEADER_MS } from './timing';

/** Judges whether the cluster needs another leader, and who that should be. A `Follower` then campaigns, and a `Leader` hands over. */
export class LeaderMonitor {
  /** Since when another member has been fitter than the owner of `ballot`, or null if none is. */
  private outranked: { readonly ballot: Ballot; readonly since: Millis } | null = null;

  constructor(private readonly core: Core) {}

  /**
   * Reports whether the owner of the promised ballot is a healthy leader or candidate. If the owner is this node, it is healthy if it
   * reaches a majority. A peer is healthy if it responds, still claims the ballot, and reports that it reaches a majority.
   */
  hasHealthyLeader(): boolean {
    if (!this.core.isBootstrapped) return false;
    if (this.core.claim().claims) return this.core.detector.reachesMajority();
    const leader = this.leaderNeighbour();
    return leader?.status?.reachesMajority === true;
  }

  /** Whether this node wants no election, because it has a leader that is healthy and fit. */
  get hasFitLeader(): boolean {
    return this.hasHealthyLeader() && !this.isLeaderUnfit;
  }

  /**
   * Whether another member has been fitter than the leader for UNFIT_LEADER_MS. The leader then hands over. Its followers apply the same
   * rule, so that they can replace it without waiting for a message over its bad link.
   */
  get isLeaderUnfit(): boolean {
    const { outranked, core } = this;
    return outranked !== null && isSameBallot(outranked.ballot, core.promised) && core.now - outranked.since >= UNFIT_LEADER_MS;
  }

  tick(): void {
    const { now, promised } = this.core;
    if (!this.isLeaderOutranked()) this.outranked = null;
    else if (this.outranked === null || !isSameBallot(this.outranked.ballot, promised)) this.outranked = { ballot: promised, since: now };
  }

  /** Reports whether a member is fitter than the leader or candidate, which may be this node; see `compareFitness`. */
  private isLeaderOutranked(): boolean {
    if (this.core.claim().claims) return this.isOutrankedBy(this.core.detector.reachableNeighbours());
    const leader = this.leaderNeighbour();
    if (leader === null) return false;
    // A peer's report comes late over a slow link, so the peer counts as no faster than that link.
    const observe = ({ peer, status }: Contender): Fitness => ({
      ...status,
      majorityMs: Math.max(status.majorityMs, measureLinkMs(this.core, this.core.detector.neighbour(peer.node)!)),
    });
    const leaderFitness = observe({ peer: leader.peer, status: leader.status! });
    if (isUnbeatable(leaderFitness)) return false;
    const rivals = this.listContenders(this.core.detector.reachableNeighbours()).map(observe);
    if (this.core.isVoter && this.core.detector.reachesMajority()) rivals.push(measureFitness(this.core));
    return rivals.some((rival) => compareFitness(rival, leaderFitness) < 0);
  }

  isOutrankedBy(neighbours: readonly Neighbour[]): boolean {
    const fitness = measureFitness(this.core);
    return !isUnbeatable(fitness) && this.listContenders(neighbours).some(({ status }) => compareFitness(status, fitness) < 0);
  }

  /** Returns the peer that claims the promised ballot, as leader or candidate. Returns null if there is none or it seems to have failed. */
  leaderNeighbour(): Neighbour | null {
    const neighbour = this.core.detector.findLinkedNeighbour(this.core.promised);
    if (neighbour === undefined || this.core.detector.isSuspected(neighbour) || neighbour.status === null) return null;
    return neighbour.status.claims && isSameBallot(neighbour.status.promised, this.core.promised) ? neighbour : null;
  }

  /** Returns the peer that should lead if this node does not, or undefined if no peer could. */
  findSuccessor(): Contender | undefined {
    return this.listContenders(this.core.detector.reachableNeighbours()).sort(compareContenders)[0];
  }

  /** Returns those of the neighbours that could lead, because they are members and reach a majority. */
  listContenders(neighbours: readonly Neighbour[]): Contender[] {
    return neighbours.flatMap(({ peer, status }) =>
      status?.reachesMajority && isMember(this.core.voters, peer) ? [{ peer, status }] : [],
    );
  }
}
