import { type Ballot, type NodeId, ZERO_BALLOT } from '../../shared/ballot';
import { isMajority, isMember, isSameIdentity, type VoterKey, voterKey } from './configurations';
import type { Health } from './health';
import type { Peer } from './io';
import type { PeerStatus } from './messages';
import { RoundTrip, type RoundTripEstimate } from './roundTrip';
import {
  ELECTION_TIMEOUT_INTERVALS,
  HEARTBEAT_MS,
  IDLE_AFTER_MS,
  IDLE_HEARTBEAT_MS,
  IDLE_TICK_MS,
  type Millis,
  PAUSE_THRESHOLD_TICKS,
  PINGS_IN_FLIGHT_MAX,
  REACHABILITY_TIMEOUT_INTERVALS,
  ROUND_TRIP_MAX_MS,
  SLOW_LINK_MS,
  TICK_MS,
  TIMEOUT_EXTENSIONS_MAX,
} from './timing';
import type { Identity, Member } from './values';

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
  /** When the peer last sent a status, a Prepare or an Accept. */
  heardAt: Millis;
  /** The peer's estimated round-trip time. The estimate survives reconnects. */
  readonly roundTrip: RoundTrip;
  /** The round of the peer's newest pong, and the ballot that the peer had promised then. The leader uses this to confirm reads. */
  lastPong: { readonly round: number; readonly promised: Ballot };
}

/** What the failure detector reads of `Core`. */
interface LocalNode {
  readonly config: { readonly self: Identity };
  readonly now: Millis;
  readonly health: Health;
  readonly isBootstrapped: boolean;
  readonly voters: readonly Member[];
}

/**
 * Tells from the responses to heartbeat rounds which peers this node reaches in both directions, and how fast they respond (Ng, Haridi and
 * Carbone, "Omni-Paxos", EuroSys 2023, section 5). It may be wrong: the safety of Paxos does not depend on it.
 */
export class FailureDetector {
  private readonly neighbours = new Map<NodeId, Neighbour>();
  /** The values of `neighbours`, which every step asks for several times. */
  private neighbourList: readonly Neighbour[] = [];
  private readonly roundTrips = new Map<NodeId, RoundTrip>();
  /** The recent rounds, each with its start time and the value of `Health.pausedMs` at that time. */
  private readonly rounds = new Map<number, { readonly at: Millis; readonly pausedMs: Millis }>();
  private lastTickAt: Millis = Number.POSITIVE_INFINITY;
  /** The time of the most recent activity, such as a command, anywhere in the cluster. `isIdle` is based on it. */
  private lastActivityAt: Millis | null = null;
  /** Caches the result of `reachesMajority`. The result is valid until the time `until`, as long as `voters` has not changed. */
  private cachedMajority: { readonly result: boolean; readonly voters: readonly Member[]; readonly until: Millis } | null = null;

  constructor(private readonly core: LocalNode) {}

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
      heardAt: Number.NEGATIVE_INFINITY,
      roundTrip,
      lastPong: { round: 0, promised: ZERO_BALLOT },
    });
    this.neighbourList = [...this.neighbours.values()];
    this.cachedMajority = null;
  }

  onDisconnected(node: NodeId): void {
    this.neighbours.delete(node);
    this.neighbourList = [...this.neighbours.values()];
    this.cachedMajority = null;
  }

  onRoundStarted(round: number): void {
    const { now, health } = this.core;
    this.rounds.set(round, { at: now, pausedMs: health.pausedMs });
    for (const [oldRound, { at }] of this.rounds) {
      if (now - at <= ROUND_TRIP_MAX_MS) break;
      this.rounds.delete(oldRound);
    }
  }

  /** Reports whether a round is one of this run, and recent enough for a response to count. */
  isOpenRound(round: number): boolean {
    return this.rounds.has(round);
  }

  /** Reports whether a pong responds to a recent round, and to a later one than all of that peer's earlier pongs. */
  isNewResponse(from: Identity, round: number): boolean {
    return this.rounds.has(round) && round > (this.findLinkedNeighbour(from)?.lastPong.round ?? round);
  }

  /** Records a pong for which `isNewResponse` holds. Returns true if it took unusually long. */
  onResponse(neighbour: Neighbour, round: number, promised: Ballot): boolean {
    const { now, health, isBootstrapped, voters } = this.core;
    const roundStart = this.rounds.get(round)!;
    const isLate = now - roundStart.at > SLOW_LINK_MS + 2 * neighbour.roundTrip.baseMs;
    neighbour.lastPong = { round, promised };
    neighbour.reachedAt = roundStart.at;
    neighbour.isLearner = isBootstrapped && !isMember(voters, neighbour.peer);
    neighbour.timeoutExtensionCount = 0;
    neighbour.roundTrip.onResponse(now, roundStart.at, health.pausedMs - roundStart.pausedMs, this.reachabilityTimeoutMs(neighbour));
    this.cachedMajority = null;
    return isLate;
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
    return this.neighbourList;
  }

  reachableNeighbours(): readonly Neighbour[] {
    return this.allNeighbours().filter((neighbour) => this.isReachable(neighbour));
  }

  reachableMembers(): readonly Neighbour[] {
    const { voters } = this.core;
    return this.allNeighbours().filter((neighbour) => this.isReachable(neighbour) && isMember(voters, neighbour.peer));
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

  /**
   * Reports whether the peer is suspected to have failed, in which case it no longer counts as leader. The timeout used here is a little
   * shorter than the one in `isReachable`.
   */
  isSuspected(neighbour: Neighbour): boolean {
    return this.core.now - neighbour.reachedAt > this.electionTimeoutMs(neighbour);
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

  estimateRoundTrip(node: NodeId): RoundTripEstimate {
    return this.neighbours.get(node)?.roundTrip ?? { baseMs: 0, timeoutMs: 0 };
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

  /** Whether the cluster has been without activity for so long that heartbeats and ticks have slowed down. */
  get isIdle(): boolean {
    return this.lastActivityAt !== null && this.core.now - this.lastActivityAt > IDLE_AFTER_MS;
  }

  get tickMs(): Millis {
    return this.isIdle ? IDLE_TICK_MS : TICK_MS;
  }

  get heartbeatMs(): Millis {
    return this.isIdle ? IDLE_HEARTBEAT_MS : HEARTBEAT_MS;
  }

  /**
   * Returns the interval between pings to one peer. The interval is longer on a slow link, so that pings don't pile up while TCP
   * retransmits a lost packet. A learner always gets the pace of an idle cluster, because there may be many, and nothing waits for them.
   */
  heartbeatIntervalMs(neighbour: Neighbour): Millis {
    return Math.max(neighbour.isLearner ? IDLE_HEARTBEAT_MS : this.heartbeatMs, neighbour.roundTrip.timeoutMs / PINGS_IN_FLIGHT_MAX);
  }

  /** The time since the last activity in the cluster. */
  get quietMs(): Millis {
    return this.core.now - (this.lastActivityAt ?? this.core.now);
  }

  /**
   * Records activity at the given time. If the cluster was idle, heartbeats return to their normal rate and timeouts become shorter. The
   * timers of reachable peers are then reset, so that the shorter timeouts don't expire immediately.
   * @returns whether the cluster has stopped being idle
   */
  onActivity(at: Millis): boolean {
    const { isIdle: wasIdle } = this;
    const reachablePeers = wasIdle ? this.reachableNeighbours() : [];
    this.lastActivityAt = Math.max(this.lastActivityAt ?? at, at);
    if (!wasIdle || this.isIdle) return false;
    this.lastTickAt = this.core.now;
    for (const neighbour of reachablePeers) neighbour.reachedAt = Math.max(neighbour.reachedAt, this.core.now - HEARTBEAT_MS);
    this.cachedMajority = null;
    return true;
  }

  /**
   * Extends the peers' timeouts by one round after this node was paused, for example on a busy machine. The peers' responses may have
   * arrived in time and still be unread. The extension affects only leader election, never a vote or a read. Call it on every tick.
   */
  extendTimeoutsAfterPause(): void {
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
}
