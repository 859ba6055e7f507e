import { isMajority, voterKey } from './configurations';
import type { Core } from './core';
import { measureMajority } from './delays';
import { compareContenders, measureFitness } from './fitness';
import type { Heartbeats } from './heartbeats';
import type { LeaderMonitor } from './leaderMonitor';
import {
  CAMPAIGN_BACKOFF_MAX_MS,
  CAMPAIGN_BACKOFF_MS,
  CAMPAIGN_STAGGER_MS,
  CAMPAIGN_TIMEOUT_MS,
  HEARTBEAT_MS,
  type Millis,
} from './timing';

/**
 * A node that proposes nothing. Like every node, it accepts and learns. The only decision of its own is when to become a `Candidate`.
 *
 * It campaigns only if it reaches a majority and none of the peers that it reaches has a healthy leader (Ng, Haridi and Carbone,
 * "Omni-Paxos", section 5). As with PreVote in Raft, a node with a bad link therefore cannot depose a working leader. Timing decides only
 * who leads; safety depends on ballots alone.
 */
export class Follower {
  readonly kind = 'follower';
  /** When this node lost its leader, and the heartbeat round that it started then. Null while it has a leader. */
  private leaderless: { readonly since: Millis; readonly round: number } | null = null;
  private earliestCampaignAt = Number.NEGATIVE_INFINITY;

  /** @param failedCampaigns how many of this node's campaigns in a row have timed out */
  constructor(
    private readonly core: Core,
    private readonly heartbeats: Heartbeats,
    private readonly leaderMonitor: LeaderMonitor,
    public failedCampaigns = 0,
  ) {}

  /**
   * Delays the next campaign by a randomized exponential backoff, so that two candidates do not keep pre-empting each other (Lamport,
   * "Paxos Made Simple", section 2.4).
   */
  onCampaignTimedOut(): void {
    const limitMs = Math.min(CAMPAIGN_BACKOFF_MAX_MS, CAMPAIGN_BACKOFF_MS * 2 ** this.failedCampaigns);
    this.failedCampaigns += 1;
    this.earliestCampaignAt = this.core.now + limitMs * this.core.config.random();
  }

  onSlept(): void {
    this.leaderless = null;
  }

  /** A node that is installing a snapshot must not lead, because the slots that it chose could take its log past the snapshot. */
  get mayCampaign(): boolean {
    const { isVoter, leaving, isSuspended, installing } = this.core;
    return isVoter && !leaving && !isSuspended && !installing;
  }

  /** Reports whether this node should campaign now. It runs after every step, and returns early while the leader is healthy. */
  shouldCampaign(): boolean {
    const { core, heartbeats, leaderMonitor } = this;
    if (!this.mayCampaign) return false;
    if (leaderMonitor.hasFitLeader) {
      this.leaderless = null;
      this.failedCampaigns = 0;
      return false;
    }
    if (core.now < this.earliestCampaignAt) return false;
    if (this.leaderless === null) {
      heartbeats.onActivity();
      this.leaderless = { since: core.now, round: heartbeats.requestRound() };
    }
    if (!core.detector.reachesMajority()) return false;

    // Give the peers that still seem alive a moment to respond to the new round. Responses to earlier rounds don't count, because they may
    // date from before the leader was lost.
    const { since, round } = this.leaderless;
    const roundTripMs = measureMajority(core, ({ roundTrip }) => roundTrip.timeoutMs);
    const unfitLeader = leaderMonitor.isLeaderUnfit ? leaderMonitor.leaderNeighbour() : null;
    const asked = core.detector.allNeighbours().filter((neighbour) => neighbour !== unfitLeader);
    const isAwaited = asked.some((neighbour) => neighbour.lastPong.round < round && !core.detector.isSuspected(neighbour));
    if (isAwaited && core.now - since < Math.max(HEARTBEAT_MS, roundTripMs)) return false;
    const responders = asked.filter((neighbour) => neighbour.lastPong.round >= round && core.detector.isReachable(neighbour));
    if (responders.some(({ status }) => status?.hasFitLeader === true)) return false;
    if (!isMajority(core.voters, new Set([core.config.self, ...responders.map(({ peer }) => peer)].map(voterKey)))) return false;

    // The best contender goes first. A less fit one leaves time for a whole campaign: it may be the last to hear of the winner, and would
    // then depose it.
    const self = { peer: core.config.self, status: measureFitness(core) };
    const rank = leaderMonitor.listContenders(responders).filter((other) => compareContenders(other, self) < 0).length;
    const waitMs = rank * Math.max(CAMPAIGN_STAGGER_MS, roundTripMs) + (leaderMonitor.isOutrankedBy(responders) ? CAMPAIGN_TIMEOUT_MS : 0);
    return core.now - since >= waitMs;
  }
}
