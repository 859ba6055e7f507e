import { type Ballot, compareBallots, isSameBallot, type NodeId } from '../../shared/ballot';
import { isMajority, isMember, isSameIdentity, type VoterKey, voterKey } from './configurations';
import type { Core } from './core';
import { type Contender, compareContenders, compareFitness, type Fitness } from './fitness';
import type { Peer, Route } from './io';
import type { PeerStatus } from './messages';
import { RoundTrip, type RoundTripEstimate } from './roundTrip';
import {
  ALPHA,
  ELECTION_TIMEOUT_INTERVALS,
  HEARTBEAT_MS,
  IDLE_AFTER_MS,
  IDLE_HEARTBEAT_MS,
  IDLE_TICK_MS,
  type Millis,
  PAUSE_THRESHOLD_TICKS,
  PINGS_IN_FLIGHT_MAX,
  REACHABILITY_TIMEOUT_INTERVALS,
  RESEND_MS,
  ROUND_TRIP_MAX_MS,
  SLOW_DISK_MS,
  SLOW_LINK_MS,
  STALL_ROUND_TRIPS,
  TICK_MS,
  TIMEOUT_EXTENSIONS_MAX,
  UNFIT_LEADER_MS,
} from './timing';
import type { Identity, Member } from './values';

/** The delay that a suspended node reports. It stands for "never". */
const SUSPENDED_DELAY_MS: Millis = 60_000;
/** A node reports no delay below this, which keeps its heartbeats short. */
const DELAY_MIN_MS: Millis = 10;

/** What this node knows about a connected peer. */
export interface Neighbour {
  readonly peer: Peer;
  readonly connectedAt: Millis;
  /** The peer's latest status, or null before its first heartbeat. */
  status: PeerStatus | null;
  /** The start time of the newest heartbeat round that the peer answered. The link has worked in both directions since then. */
  reachedAt: Millis;
  /** How many times `extendTimeoutsAfterPause` has extended the peer's timeout since the peer last responded. */
  timeoutExtensionCount: number;
  pingedAt: Millis;
  /** Whether the peer had no vote at its last response. Its timeouts must not shrink before it is pinged more often. */
  isLearner: boolean;
  /** The newest heartbeat round that the peer responded to. */
  lastRound: number;
  /** When the peer last sent a status, a Prepare or an Accept. */
  heardAt: Millis;
  /** The peer's estimated round-trip time. The estimate survives reconnects. */
  readonly roundTrip: RoundTrip;
  /** The round of the peer's newest pong, and the ballot that the peer had promised then. The leader uses this to confirm reads. */
  lastPong: { readonly round: number; readonly promised: Ballot } | null;
}

/** The part of this node's status that depends on its leadership. `PeerStatus` describes the fields. */
export interface LeadershipClaim {
  readonly claims: boolean;
  readonly serves: boolean;
  /** How long the leader's next slot has been waiting for its votes if that is too long, and otherwise 0. */
  readonly overdueMs: Millis;
}

/**
 * The failure detector. Heartbeat rounds tell each node which peers it reaches in both directions, how fast they respond, and whether they
 * have a healthy leader (Ng, Haridi and Carbone, "Omni-Paxos", EuroSys 2023, section 5). The safety of Paxos does not depend on it.
 */
export class Heartbeats {
  private readonly neighbours = new Map<NodeId, Neighbour>();
  private readonly roundTrips = new Map<NodeId, RoundTrip>();
  /** The recent rounds, each with its start time and the value of `Health.pausedMs` at that time. */
  private readonly rounds = new Map<number, { readonly at: Millis; readonly pausedMs: Millis }>();
  private round: number;
  private roundStartedAt: Millis = Number.NEGATIVE_INFINITY;
  private lastTickAt: Millis = Number.POSITIVE_INFINITY;
  /** The time of the most recent activity, such as a command, anywhere in the cluster. `isIdle` is based on it. */
  private lastActivityAt: Millis | null = null;
  /** Since when another member has been fitter than the owner of `ballot`, or null if none is. */
  private outranked: { readonly ballot: Ballot; readonly since: Millis } | null = null;
  /** Caches the result of `reachesMajority`. The result is valid until the time `until`, as long as `voters` has not changed. */
  private cachedMajority: { readonly result: boolean; readonly voters: readonly Member[]; readonly until: Millis } | null = null;

  constructor(
    private readonly core: Core,
    private readonly claim: () => LeadershipClaim,
  ) {
    this.round = core.config.firstRound;
  }

  onConnected(peer: Peer): void {
    const roundTrip = this.roundTrips.get(peer.node) ?? new RoundTrip();
    this.roundTrips.set(peer.node, roundTrip);
    // Start with a fresh record of the peer, because responses over an earlier link do not show that this one works.
    this.neighbours.set(peer.node, {
      peer,
      connectedAt: this.core.now,
      status: null,
      reachedAt: Number.NEGATIVE_INFINITY,
      timeoutExtensionCount: 0,
      pingedAt: Number.NEGATIVE_INFINITY,
      isLearner: false,
      lastRound: 0,
      heardAt: Number.NEGATIVE_INFINITY,
      roundTrip,
      lastPong: null,
    });
    this.cachedMajority = null;
    this.startRound();
  }

  /** Forgets a disconnected peer. A closed link usually means a crash, so a heartbeat round starts at once to speed up any election. */
  onDisconnected(node: NodeId): void {
    if (!this.neighbours.delete(node)) return;
    this.cachedMajority = null;
    this.startRound();
  }

  /**
   * Treats every peer as unreachable until it responds to a new round. The monotonic clock may stop while the machine sleeps, so old
   * responses would otherwise look recent.
   */
  resetReachability(): void {
    this.rounds.clear();
    for (const neighbour of this.neighbours.values()) neighbour.reachedAt = Number.NEGATIVE_INFINITY;
    this.cachedMajority = null;
  }

  neighbour(node: NodeId): Neighbour | undefined {
    return this.neighbours.get(node);
  }

  /** Returns the neighbour with this node id and incarnation, or undefined if it is not connected. */
  findLinkedNeighbour(identity: Identity): Neighbour | undefined {
    const neighbour = this.neighbours.get(identity.node);
    return neighbour !== undefined && isSameIdentity(neighbour.peer, identity) ? neighbour : undefined;
  }

  allNeighbours(): readonly Neighbour[] {
    return [...this.neighbours.values()];
  }

  reachableNeighbours(): readonly Neighbour[] {
    return this.allNeighbours().filter((neighbour) => this.isReachable(neighbour));
  }

  /** Reports whether the peer has responded to a recent round, which shows that the link works in both directions. */
  isReachable(neighbour: Neighbour): boolean {
    return this.core.now <= this.reachableUntil(neighbour);
  }

  reaches(node: NodeId): boolean {
    const neighbour = this.neighbours.get(node);
    return neighbour !== undefined && this.isReachable(neighbour);
  }

  /** Reports whether a connected peer has failed to respond in time. Unlike `isReachable`, this waits for a new link's first response. */
  isSilent(node: NodeId): boolean {
    const neighbour = this.neighbours.get(node);
    return (
      neighbour !== undefined &&
      this.core.now > Math.max(neighbour.reachedAt, neighbour.connectedAt) + this.reachabilityTimeoutMs(neighbour)
    );
  }

  /** Whether the cluster has been without activity for so long that heartbeats and ticks have slowed down. */
  get isIdle(): boolean {
    return this.lastActivityAt !== null && this.core.now - this.lastActivityAt > IDLE_AFTER_MS;
  }

  get tickMs(): Millis {
    return this.isIdle ? IDLE_TICK_MS : TICK_MS;
  }

  private get heartbeatMs(): Millis {
    return this.isIdle ? IDLE_HEARTBEAT_MS : HEARTBEAT_MS;
  }

  /**
   * Returns the interval between pings to one peer. The interval is longer on a slow link, so that pings don't pile up while TCP
   * retransmits a lost packet. A learner always gets the pace of an idle cluster, because there may be many, and nothing waits for them.
   */
  private heartbeatIntervalMs(neighbour: Neighbour): Millis {
    return Math.max(neighbour.isLearner ? IDLE_HEARTBEAT_MS : this.heartbeatMs, neighbour.roundTrip.timeoutMs / PINGS_IN_FLIGHT_MAX);
  }

  /**
   * Records activity at the given time. If the cluster was idle, heartbeats return to their normal rate and timeouts become shorter. The
   * timers of reachable peers are then reset, so that the shorter timeouts don't expire immediately.
   */
  onActivity(at: Millis = this.core.now): void {
    const { isIdle: wasIdle } = this;
    const reachablePeers = wasIdle ? this.reachableNeighbours() : [];
    this.lastActivityAt = Math.max(this.lastActivityAt ?? at, at);
    if (!wasIdle || this.isIdle) return;
    this.lastTickAt = this.core.now;
    for (const neighbour of reachablePeers) neighbour.reachedAt = Math.max(neighbour.reachedAt, this.core.now - HEARTBEAT_MS);
    this.cachedMajority = null;
    this.startRound();
  }

  /**
   * Reports whether the peer is suspected to have failed, in which case it no longer counts as leader. The timeout used here is a little
   * shorter than the one in `isReachable`.
   */
  isSuspected(neighbour: Neighbour): boolean {
    return this.core.now - neighbour.reachedAt > this.electionTimeoutMs(neighbour);
  }

  private electionTimeoutMs(neighbour: Neighbour): Millis {
    return 2 * neighbour.roundTrip.timeoutMs + ELECTION_TIMEOUT_INTERVALS * this.heartbeatIntervalMs(neighbour);
  }

  private reachableUntil(neighbour: Neighbour): Millis {
    return neighbour.reachedAt + this.reachabilityTimeoutMs(neighbour);
  }

  private reachabilityTimeoutMs(neighbour: Neighbour): Millis {
    return 2 * neighbour.roundTrip.timeoutMs + REACHABILITY_TIMEOUT_INTERVALS * this.heartbeatIntervalMs(neighbour);
  }

  estimateRoundTrip(node: NodeId): RoundTripEstimate {
    return this.neighbours.get(node)?.roundTrip ?? { baseMs: 0, timeoutMs: 0 };
  }

  /** Returns an estimated upper bound on the time in which a majority responds with votes. A slow minority does not raise it. */
  estimateVotesMs(): Millis {
    return this.measureMajority((neighbour) => neighbour.roundTrip.timeoutMs + getVoteMs(neighbour), this.ownVoteMs);
  }

  /** After how long a Prepare, an Accept or a barrier is sent again. */
  get resendMs(): Millis {
    return Math.max(RESEND_MS, this.estimateVotesMs());
  }

  /** Reports whether a wait for the log exceeds a limit. Links that are always slow extend the limit, and so does this node's own disk. */
  isOverdue(ms: Millis, limitMs: Millis): boolean {
    if (ms <= limitMs) return false;
    const roundTripMs = Math.max(0, ...this.reachableMembers().map(({ roundTrip }) => roundTrip.latencyMs));
    return ms > limitMs + STALL_ROUND_TRIPS * roundTripMs + 2 * this.core.health.diskMs;
  }

  /** How long this node's majority takes to vote, not counting the network. It is 0 unless a member that it needs is slow. */
  get majorityVoteMs(): Millis {
    // This runs in every step, so skip the sorting in the usual case that no peer is slow. This node's own disk then makes no difference.
    return this.allNeighbours().some((neighbour) => getVoteMs(neighbour) > 0) ? this.measureMajority(getVoteMs, this.ownVoteMs) : 0;
  }

  private get ownVoteMs(): Millis {
    const { diskMs } = this.core.health;
    return diskMs > SLOW_DISK_MS ? diskMs : 0;
  }

  /**
   * Returns the smallest time within which a majority of the members lies, given each peer's time and this node's own. If this node reaches
   * no majority, it returns the longest time among the members that it reaches.
   */
  measureMajority(measure: (neighbour: Neighbour) => Millis, ownMs: Millis = 0): Millis {
    const times = [...(this.core.isVoter ? [ownMs] : []), ...this.reachableMembers().map(measure)].sort((a, b) => a - b);
    return times[this.core.voters.length >> 1] ?? times.at(-1) ?? 0;
  }

  /** Returns how long a link's responses often take, or the time for which a response has been due if that is longer. */
  private measureLinkMs(neighbour: Neighbour): Millis {
    return Math.max(
      neighbour.roundTrip.slowResponseMs,
      this.core.now - neighbour.reachedAt - this.heartbeatIntervalMs(neighbour) - this.tickMs,
    );
  }

  private reachableMembers(): readonly Neighbour[] {
    const { voters } = this.core;
    return this.allNeighbours().filter((neighbour) => this.isReachable(neighbour) && isMember(voters, neighbour.peer));
  }

  /** Returns the nodes that this one reaches, including itself. */
  private reachableVoters(): ReadonlySet<VoterKey> {
    const voters = new Set<VoterKey>([voterKey(this.core.config.self)]);
    for (const neighbour of this.neighbours.values()) if (this.isReachable(neighbour)) voters.add(voterKey(neighbour.peer));
    return voters;
  }

  /** Reports whether this node reaches a majority of the members that decide the next slot. */
  reachesMajority(): boolean {
    const { core, cachedMajority } = this;
    if (!core.isBootstrapped) return false;
    const { voters } = core;
    if (cachedMajority !== null && cachedMajority.voters === voters && core.now <= cachedMajority.until) return cachedMajority.result;
    const result = isMajority(voters, this.reachableVoters());
    let until = Number.POSITIVE_INFINITY;
    for (const neighbour of this.neighbours.values())
      if (this.isReachable(neighbour)) until = Math.min(until, this.reachableUntil(neighbour));
    this.cachedMajority = { result, voters, until };
    return result;
  }

  /**
   * Reports whether the owner of the promised ballot is a healthy leader or candidate. If the owner is this node, it is healthy if it
   * reaches a majority. A peer is healthy if it responds, still claims the ballot, and reports that it reaches a majority.
   */
  hasHealthyLeader(): boolean {
    if (!this.core.isBootstrapped) return false;
    if (this.claim().claims) return this.reachesMajority();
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

  /** Reports whether a member is fitter than the leader or candidate, which may be this node; see `compareFitness`. */
  private isLeaderOutranked(): boolean {
    if (this.claim().claims) return this.isOutrankedBy(this.reachableNeighbours());
    const leader = this.leaderNeighbour();
    if (leader === null) return false;
    // A peer's report comes late over a slow link, so the peer counts as no faster than that link.
    const observe = ({ peer, status }: Contender): Fitness => ({
      ...status,
      majorityMs: Math.max(status.majorityMs, this.measureLinkMs(this.neighbours.get(peer.node)!)),
    });
    const leaderFitness = observe({ peer: leader.peer, status: leader.status! });
    const rivals = this.listContenders(this.reachableNeighbours()).map(observe);
    if (this.core.isVoter && this.reachesMajority()) rivals.push(this.fitness());
    return rivals.some((rival) => compareFitness(rival, leaderFitness) < 0);
  }

  isOutrankedBy(neighbours: readonly Neighbour[]): boolean {
    const fitness = this.fitness();
    return this.listContenders(neighbours).some(({ status }) => compareFitness(status, fitness) < 0);
  }

  /** Returns the peer that claims the promised ballot, as leader or candidate. Returns null if there is none or it seems to have failed. */
  leaderNeighbour(): Neighbour | null {
    const neighbour = this.findLinkedNeighbour(this.core.promised);
    if (neighbour === undefined || this.isSuspected(neighbour) || neighbour.status === null) return null;
    return neighbour.status.claims && isSameBallot(neighbour.status.promised, this.core.promised) ? neighbour : null;
  }

  /** Returns the reachable peer that says it is serving as leader. If there are several, it returns the one with the highest ballot. */
  servingNeighbour(): Neighbour | null {
    let best: Neighbour | null = null;
    for (const neighbour of this.neighbours.values()) {
      const { status } = neighbour;
      if (status === null || !status.claims || !status.serves || !status.reachesMajority || !this.isReachable(neighbour)) continue;
      if (best?.status == null || compareBallots(status.promised, best.status.promised) > 0) best = neighbour;
    }
    return best;
  }

  /** Returns the serving leader if it is directly reachable, or else a peer that reaches it. Returns null if there is neither. */
  private nextHop(): Neighbour | null {
    const isRelay = (neighbour: Neighbour) => neighbour.status?.serves === true && !neighbour.status.claims && this.isReachable(neighbour);
    return this.servingNeighbour() ?? this.allNeighbours().find(isRelay) ?? null;
  }

  /** Returns the way to a leader that takes commands, or null if there is none. */
  findRoute(): Route | null {
    const { config, promised } = this.core;
    if (this.claim().serves) return { via: config.self.node, isLeader: true, round: promised.round };
    const hop = this.nextHop();
    return hop === null ? null : { via: hop.peer.node, isLeader: hop.status!.claims, round: hop.status!.promised.round };
  }

  status(): PeerStatus {
    const { claims, serves } = this.claim();
    const hop = claims ? null : this.nextHop();
    return {
      promised: this.core.promised,
      claims,
      serves: claims ? serves : this.servingNeighbour() !== null,
      ...(hop?.status?.claims === false ? { relay: hop.peer.node } : {}),
      quietMs: Math.round(this.core.now - (this.lastActivityAt ?? this.core.now)),
      reachesMajority: this.reachesMajority(),
      hasFitLeader: this.hasFitLeader,
      commitIndex: this.core.log.commitIndex,
      ...this.fitness(),
    };
  }

  /**
   * Starts a heartbeat round and returns its number. A response to this round proves that the peer was reachable after the round began.
   * @param isRoutine true for a periodic round. Such a round skips learners and peers on slow links if they were pinged recently
   */
  startRound(isRoutine = false): number {
    this.round += 1;
    this.roundStartedAt = this.core.now;
    this.rounds.set(this.round, { at: this.core.now, pausedMs: this.core.health.pausedMs });
    for (const [round, { at }] of this.rounds) if (this.core.now - at > ROUND_TRIP_MAX_MS) this.rounds.delete(round);
    const ping = { t: 'ping', heartbeatRound: this.round, ...(isRoutine ? {} : { status: this.status() }) } as const;
    for (const [node, neighbour] of this.neighbours) {
      if (isRoutine && this.core.now - neighbour.pingedAt < this.heartbeatIntervalMs(neighbour)) continue;
      neighbour.pingedAt = this.core.now;
      this.core.out.send(node, ping);
    }
    return this.round;
  }

  onPing(from: Identity, round: number, status: PeerStatus | undefined): void {
    if (this.findLinkedNeighbour(from) === undefined) return;
    if (status !== undefined) this.updateStatus(from, status);
    this.core.out.send(from.node, { t: 'pong', heartbeatRound: round, status: this.status() });
  }

  /** Reports whether a pong responds to a recent round, and to a later one than all of that peer's earlier pongs. */
  isNewResponse(from: Identity, round: number): boolean {
    return this.rounds.has(round) && round > (this.findLinkedNeighbour(from)?.lastRound ?? round);
  }

  /** Records a peer's response to a heartbeat. Returns false if the peer is not connected, or if the round is unknown or too old. */
  onPong(from: Identity, round: number, status: PeerStatus): boolean {
    const neighbour = this.findLinkedNeighbour(from);
    const roundStart = this.rounds.get(round);
    if (neighbour === undefined || roundStart === undefined) return false;
    this.updateStatus(from, status);
    if (round > neighbour.lastRound) {
      neighbour.lastRound = round;
      neighbour.reachedAt = roundStart.at;
      neighbour.isLearner = this.core.isBootstrapped && !isMember(this.core.voters, neighbour.peer);
      this.cachedMajority = null;
      neighbour.timeoutExtensionCount = 0;
      // An unusually late response wakes an idle cluster, so that a link that has gone bad is measured before the next command comes.
      if (this.isIdle && this.core.now - roundStart.at > SLOW_LINK_MS + 2 * neighbour.roundTrip.baseMs) this.onActivity();
      neighbour.roundTrip.onResponse(
        this.core.now,
        roundStart.at,
        this.core.health.pausedMs - roundStart.pausedMs,
        this.reachabilityTimeoutMs(neighbour),
      );
      neighbour.lastPong = { round, promised: status.promised };
    }
    return true;
  }

  /**
   * Records that the sender of a Prepare or an Accept claims the promised ballot, as leader or candidate. Otherwise this node might start
   * an election before the sender's next heartbeat arrives.
   */
  onClaim(from: Identity, type: 'prepare' | 'accept'): void {
    const neighbour = this.findLinkedNeighbour(from);
    if (neighbour?.status == null) return;
    neighbour.heardAt = this.core.now;
    const { status } = neighbour;
    const { promised } = this.core;
    const isKnown = status.claims && isSameBallot(status.promised, promised);
    const serves = type === 'accept' || (isKnown && status.serves);
    if (!isKnown || !status.reachesMajority || serves !== status.serves)
      neighbour.status = { ...status, promised, claims: true, serves, reachesMajority: true };
  }

  tick(): void {
    this.extendTimeoutsAfterPause();
    const { now, promised } = this.core;
    if (!this.isLeaderOutranked()) this.outranked = null;
    else if (this.outranked === null || !isSameBallot(this.outranked.ballot, promised)) this.outranked = { ballot: promised, since: now };
    if (this.core.now - this.roundStartedAt >= this.heartbeatMs) this.startRound(true);
  }

  /**
   * Extends the peers' timeouts by one round after this node was paused, for example on a busy machine. The peers' responses may have
   * arrived in time and still be unread. The extension affects only leader election, never a vote or a read.
   */
  private extendTimeoutsAfterPause(): void {
    const { now } = this.core;
    const previousTickAt = this.lastTickAt;
    this.lastTickAt = now;
    const { tickMs } = this;
    if (now - previousTickAt <= PAUSE_THRESHOLD_TICKS * tickMs) return;
    for (const neighbour of this.neighbours.values()) {
      if (
        previousTickAt - neighbour.reachedAt > this.electionTimeoutMs(neighbour) ||
        neighbour.timeoutExtensionCount >= TIMEOUT_EXTENSIONS_MAX
      )
        continue;
      neighbour.timeoutExtensionCount += 1;
      neighbour.reachedAt = Math.max(neighbour.reachedAt, now - this.electionTimeoutMs(neighbour) + HEARTBEAT_MS);
      this.cachedMajority = null;
    }
  }

  /** Returns the peer that should lead if this node does not, or undefined if no peer could. */
  findSuccessor(): Contender | undefined {
    return this.listContenders(this.reachableNeighbours()).sort(compareContenders)[0];
  }

  /** Returns those of the neighbours that could lead, because they are members and reach a majority. */
  listContenders(neighbours: readonly Neighbour[]): Contender[] {
    return neighbours.flatMap(({ peer, status }) =>
      status?.reachesMajority && isMember(this.core.voters, peer) ? [{ peer, status }] : [],
    );
  }

  /** Returns how well this node can lead. */
  fitness(): Fitness {
    const { health, log, isSuspended } = this.core;
    const { overdueMs } = this.claim();
    const [delay] = (
      [
        { cause: 'suspended', ms: isSuspended ? SUSPENDED_DELAY_MS : 0 },
        { cause: 'disk', ms: this.ownVoteMs },
        { cause: 'processor', ms: health.pauseMs },
        // If no member admits to being slow and the votes are missing all the same, the fault may be this leader's.
        { cause: 'votes', ms: overdueMs > 0 && this.majorityVoteMs === 0 ? overdueMs : 0 },
      ] as const
    ).toSorted((a, b) => b.ms - a.ms);
    return {
      behind: this.allNeighbours().some(({ status }) => status !== null && status.commitIndex > log.commitIndex + ALPHA),
      majorityMs: Math.round(this.measureMajority((neighbour) => this.measureLinkMs(neighbour) + getVoteMs(neighbour), this.ownVoteMs)),
      ...(this.core.isReluctant ? { isReluctant: true } : {}),
      ...(health.wasSlow ? { wasSlow: true } : {}),
      ...(delay!.ms < DELAY_MIN_MS ? {} : { delay: { cause: delay!.cause, ms: Math.round(delay!.ms) } }),
    };
  }

  /** Sends this node's status to all peers now, instead of with the next routine round. */
  broadcastStatus(): void {
    this.startRound();
  }

  private updateStatus(from: Identity, status: PeerStatus): void {
    const neighbour = this.findLinkedNeighbour(from);
    if (neighbour === undefined) return;
    // Ignore a status that arrives out of order. A peer's promised ballot and commit index never decrease, so a lower value means an older
    // status.
    const previous = neighbour.status;
    if (previous !== null && (compareBallots(status.promised, previous.promised) < 0 || status.commitIndex < previous.commitIndex)) return;
    neighbour.status = status;
    neighbour.heardAt = this.core.now;
    // Subtract the time that the status spent in transit. Otherwise each heartbeat would make the last activity look a little more recent,
    // and the cluster would never become idle.
    this.onActivity(this.core.now - status.quietMs - neighbour.roundTrip.timeoutMs);
    this.core.observeBallot(status.promised);
  }
}

/** Returns how long a peer says that it takes to vote, or 0 if it reports nothing unusual. */
function getVoteMs({ status }: Neighbour): Millis {
  const delay = status?.delay;
  return delay?.cause === 'disk' || delay?.cause === 'suspended' ? delay.ms : 0;
}
