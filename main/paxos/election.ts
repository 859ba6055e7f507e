import { type Ballot, compareBallots, type KioskId, sameBallot } from '../../shared/ballot';
import { ClusterTime } from './clusterTime';
import { sameIdentity, type VoterKey, voterKey } from './configurations';
import type { Core } from './core';
import type { Peer } from './io';
import type { PeerStatus } from './messages';
import { RoundTrip } from './roundTrip';
import {
  BACK_OFF_MAX_MS,
  BACK_OFF_MS,
  DEFER_MS,
  EXTENSIONS_MAX,
  HASH_INTERVAL,
  HEARTBEAT_MS,
  IDLE_AFTER_MS,
  IDLE_HEARTBEAT_MS,
  IDLE_TICK_MS,
  type Millis,
  REACH_MS,
  REACH_ROUNDS,
  ROUNDS_IN_FLIGHT,
  STALL_TICKS,
  SUSPECT_MS,
  SUSPECT_ROUNDS,
  TICK_MS,
  TRIP_MAX_MS,
} from './timing';
import type { Identity, Member } from './values';

/** A linked peer. */
export interface Neighbour {
  readonly peer: Peer;
  status: PeerStatus | null;
  /** When the newest round that it answered began. At that time the link worked both ways. */
  reachedAt: Millis;
  /** How often it got more time since then, because this kiosk itself had stalled. */
  extensions: number;
  /** When it was last sent a ping. */
  pingedAt: Millis;
  /** The newest round that it answered. */
  lastRound: number;
  heardAt: Millis;
  /** Outlives the link. */
  readonly trip: RoundTrip;
  /** What its clock showed when this kiosk's monotonic clock was at 0; null before its first answer. */
  epoch: number | null;
  /** Its highest promise, as told in its answer to this round. */
  confirmed: { readonly round: number; readonly promised: Ballot } | null;
}

/** This kiosk's own leadership, as the election sees it. */
export interface Claim {
  /** Leads or campaigns in the promised ballot. */
  readonly claims: boolean;
  readonly serves: boolean;
}

/**
 * Elects a leader by quorum connectivity, after ballot leader election in Omni-Paxos (Ng, Haridi, Carbone, EuroSys 23, section 5).
 * Heartbeat rounds tell each kiosk which peers it reaches both ways. A kiosk takes over only if it reaches a majority and no kiosk
 * that it reaches is content with a leader. Timing affects only who leads; safety rests on ballots.
 */
export class Election {
  private readonly neighbours = new Map<KioskId, Neighbour>();
  private readonly trips = new Map<KioskId, RoundTrip>();
  private readonly rounds = new Map<number, { readonly at: Millis; readonly stalledMs: Millis }>();
  private round: number;
  private roundAt: Millis = Number.NEGATIVE_INFINITY;
  private tickAt: Millis = Number.POSITIVE_INFINITY;
  /** Total time that this kiosk has stalled. It is subtracted from round trips. */
  private stalledMs: Millis = 0;
  /** When somebody last used the site, here or elsewhere. */
  private activeAt: Millis | null = null;
  /** Failed campaigns in a row, and the earliest time for the next one. */
  private failures = 0;
  private notBefore: Millis = Number.NEGATIVE_INFINITY;
  /** The first round begun since this kiosk became discontent. */
  private leaderlessRound = 0;
  private leaderlessSince: Millis | null = null;
  /** Cached result of `majority`: for which voters, and until when it holds if nothing is heard. */
  private cachedMajority: { readonly is: boolean; readonly voters: readonly Member[]; readonly until: Millis } | null = null;
  readonly time: ClusterTime;
  /** Newest state hash at a multiple of HASH_INTERVAL. */
  hash: PeerStatus['hash'];

  constructor(
    private readonly core: Core,
    private readonly claim: () => Claim,
  ) {
    this.round = core.config.firstRound;
    this.time = new ClusterTime(core);
  }

  onConnected(peer: Peer): void {
    const trip = this.trips.get(peer.kiosk) ?? new RoundTrip();
    this.trips.set(peer.kiosk, trip);
    // What the old link proved does not count for the new one.
    this.neighbours.set(peer.kiosk, {
      peer,
      status: null,
      reachedAt: Number.NEGATIVE_INFINITY,
      extensions: 0,
      pingedAt: Number.NEGATIVE_INFINITY,
      lastRound: 0,
      heardAt: Number.NEGATIVE_INFINITY,
      trip,
      epoch: null,
      confirmed: null,
    });
    this.cachedMajority = null;
    this.startRound();
  }

  /** A closed socket usually means a crash, so a round starts at once. */
  onDisconnected(kiosk: KioskId): void {
    if (!this.neighbours.delete(kiosk)) return;
    this.cachedMajority = null;
    this.startRound();
  }

  /** Forgets who was reached: peers have to answer a new round. The clock need not show that the machine slept. */
  resetReachability(): void {
    this.rounds.clear();
    for (const neighbour of this.neighbours.values()) neighbour.reachedAt = Number.NEGATIVE_INFINITY;
    this.cachedMajority = null;
    this.leaderlessSince = null;
  }

  neighbour(kiosk: KioskId): Neighbour | undefined {
    return this.neighbours.get(kiosk);
  }

  /** The neighbour, if it is linked in this incarnation. */
  linked(identity: Identity): Neighbour | undefined {
    const neighbour = this.neighbours.get(identity.kiosk);
    return neighbour !== undefined && sameIdentity(neighbour.peer, identity) ? neighbour : undefined;
  }

  all(): readonly Neighbour[] {
    return [...this.neighbours.values()];
  }

  /** It has answered a recent round, so the link works both ways. */
  reaches(neighbour: Neighbour): boolean {
    return this.core.now <= this.reachedUntil(neighbour);
  }

  /** Nobody has used the site for a while. */
  get idle(): boolean {
    return this.activeAt !== null && this.core.now - this.activeAt > IDLE_AFTER_MS;
  }

  /** Time between two rounds. */
  private get heartbeatMs(): Millis {
    return this.idle ? IDLE_HEARTBEAT_MS : HEARTBEAT_MS;
  }

  /** Limits the rounds on their way on a slow network: after a lost packet TCP sends very little until it is acknowledged. */
  private heartbeatIntervalMs(neighbour: Neighbour): Millis {
    return Math.max(this.heartbeatMs, neighbour.trip.timeoutMs / ROUNDS_IN_FLIGHT);
  }

  /**
   * Somebody used the site at this time. If it was quiet, heartbeats get fast again, and the peers that were reached have to answer
   * the next one.
   */
  onActivity(at: Millis = this.core.now): void {
    const { idle: quiet } = this;
    const reached = quiet ? this.all().filter((neighbour) => this.reaches(neighbour)) : [];
    this.activeAt = Math.max(this.activeAt ?? at, at);
    if (!quiet || this.idle) return;
    this.tickAt = this.core.now;
    for (const neighbour of reached) neighbour.reachedAt = Math.max(neighbour.reachedAt, this.core.now - HEARTBEAT_MS);
    this.cachedMajority = null;
    this.startRound();
  }

  /** True once it has been silent for too long for a leader. It still counts as reached for a little longer. */
  private isSuspected(neighbour: Neighbour): boolean {
    return this.core.now - neighbour.reachedAt > this.suspectMs(neighbour);
  }

  private suspectMs(neighbour: Neighbour): Millis {
    return Math.max(SUSPECT_MS, 2 * neighbour.trip.timeoutMs + SUSPECT_ROUNDS * this.heartbeatIntervalMs(neighbour));
  }

  private reachedUntil(neighbour: Neighbour): Millis {
    return neighbour.reachedAt + this.reachMs(neighbour);
  }

  private reachMs(neighbour: Neighbour): Millis {
    return Math.max(REACH_MS, 2 * neighbour.trip.timeoutMs + REACH_ROUNDS * this.heartbeatIntervalMs(neighbour));
  }

  /** The time in which a peer almost always answers; without an argument, the slowest linked peer. */
  responseMs(kiosk?: KioskId): Millis {
    const neighbours = kiosk === undefined ? this.neighbours.values() : [this.neighbours.get(kiosk)];
    let longest = 0;
    for (const neighbour of neighbours) if (neighbour !== undefined) longest = Math.max(longest, neighbour.trip.timeoutMs);
    return longest;
  }

  /** The kiosks reached both ways, including this one. */
  reached(): ReadonlySet<VoterKey> {
    const set = new Set<VoterKey>([voterKey(this.core.config.self)]);
    for (const neighbour of this.neighbours.values()) if (this.reaches(neighbour)) set.add(voterKey(neighbour.peer));
    return set;
  }

  /** This kiosk reaches a majority of the members that decide the next slot. */
  reachesMajority(): boolean {
    const { core, cachedMajority } = this;
    if (!core.bootstrapped) return false;
    const { voters } = core;
    if (cachedMajority !== null && cachedMajority.voters === voters && core.now <= cachedMajority.until) return cachedMajority.is;
    const is = core.rules.quorum(voters, this.reached());
    let until = Number.POSITIVE_INFINITY;
    for (const neighbour of this.neighbours.values()) if (this.reaches(neighbour)) until = Math.min(until, this.reachedUntil(neighbour));
    this.cachedMajority = { is, voters, until };
    return is;
  }

  /**
   * Content with the leader of the promised ballot. A leader is content if it reaches a majority; another kiosk, if it reaches a
   * leader that claims the ballot and reaches a majority itself.
   */
  hasHealthyLeader(): boolean {
    if (!this.core.bootstrapped) return false;
    if (this.claim().claims) return this.reachesMajority();
    const leader = this.leaderNeighbour();
    return leader?.status?.connected === true;
  }

  /** The linked neighbour that claims the ballot promised here, unless it has been silent for too long. */
  leaderNeighbour(): Neighbour | null {
    const neighbour = this.linked(this.core.promised);
    if (neighbour === undefined || this.isSuspected(neighbour) || neighbour.status === null) return null;
    return neighbour.status.claims && sameBallot(neighbour.status.promised, this.core.promised) ? neighbour : null;
  }

  /** The reached neighbour that says it serves; with several, the one with the highest ballot. */
  servingNeighbour(): Neighbour | null {
    let best: Neighbour | null = null;
    for (const neighbour of this.neighbours.values()) {
      const { status } = neighbour;
      if (status === null || !status.claims || !status.serves || !status.connected || !this.reaches(neighbour)) continue;
      if (best?.status == null || compareBallots(status.promised, best.status.promised) > 0) best = neighbour;
    }
    return best;
  }

  status(): PeerStatus {
    const { claims, serves } = this.claim();
    return {
      promised: this.core.promised,
      claims,
      serves,
      quietMs: Math.round(this.core.now - (this.activeAt ?? this.core.now)),
      connected: this.reachesMajority(),
      content: this.hasHealthyLeader(),
      chosen: this.core.log.commitIndex,
      applied: this.core.applied,
      version: this.core.config.logVersion(),
      firstSlot: this.core.firstSlot,
      slow: this.core.hasSlowDisk,
      clock: this.core.config.clock(),
      wrongClock: this.time.isWrong,
      reaches: this.all().flatMap((neighbour) => (this.reaches(neighbour) ? [neighbour.peer.kiosk] : [])),
      ...(this.hash === undefined ? {} : { hash: this.hash }),
    };
  }

  /** Begins a heartbeat round and returns its number. Peers that answer it were reached after this moment. */
  startRound(isRoutine = false): number {
    this.round += 1;
    this.roundAt = this.core.now;
    this.rounds.set(this.round, { at: this.core.now, stalledMs: this.stalledMs });
    for (const [round, { at }] of this.rounds) if (this.core.now - at > TRIP_MAX_MS) this.rounds.delete(round);
    const status = this.status();
    for (const [kiosk, neighbour] of this.neighbours) {
      if (isRoutine && this.core.now - neighbour.pingedAt < this.heartbeatIntervalMs(neighbour)) continue;
      neighbour.pingedAt = this.core.now;
      this.core.out.send(kiosk, { t: 'ping', round: this.round, status });
    }
    return this.round;
  }

  onPing(from: Identity, round: number, status: PeerStatus): void {
    if (this.linked(from) === undefined) return;
    this.updateStatus(from, status);
    this.core.out.send(from.kiosk, { t: 'pong', round, status: this.status() });
  }

  /** Returns false if the round is too old: the answer proves nothing about now. */
  onPong(from: Identity, round: number, status: PeerStatus): boolean {
    const neighbour = this.linked(from);
    const began = this.rounds.get(round);
    if (neighbour === undefined || began === undefined) return false;
    this.updateStatus(from, status);
    if (round > neighbour.lastRound) {
      neighbour.lastRound = round;
      neighbour.reachedAt = began.at;
      this.cachedMajority = null;
      neighbour.extensions = 0;
      neighbour.trip.onResponse(this.core.now, began.at, this.stalledMs - began.stalledMs, this.reachMs(neighbour));
      neighbour.epoch = status.clock - this.core.now;
      this.time.update(this.neighbours.values());
      neighbour.confirmed = { round, promised: status.promised };
    }
    return true;
  }

  /** The kiosks, including this one, whose promise was not above the ballot in this round or a later one. */
  confirmingVoters(round: number, ballot: Ballot): ReadonlySet<VoterKey> {
    const voters = new Set<VoterKey>();
    if (compareBallots(this.core.promised, ballot) <= 0) voters.add(voterKey(this.core.config.self));
    for (const { peer, confirmed } of this.neighbours.values()) {
      if (confirmed !== null && this.core.rules.confirms(confirmed.round, round) && compareBallots(confirmed.promised, ballot) <= 0) {
        voters.add(voterKey(peer));
      }
    }
    return voters;
  }

  /** A Prepare or Accept shows that the sender claims its ballot. */
  onClaim(from: Identity): void {
    const neighbour = this.linked(from);
    if (neighbour?.status == null) return;
    neighbour.heardAt = this.core.now;
    const { status } = neighbour;
    const { promised } = this.core;
    if (status.claims && status.connected && sameBallot(status.promised, promised)) return;
    neighbour.status = { ...status, promised, claims: true, connected: true };
  }

  tick(): void {
    this.allowForStall();
    if (this.core.now - this.roundAt >= this.heartbeatMs) this.startRound(true);
  }

  /**
   * After a stall of this kiosk (busy machine, suspended process), gives peers one more round: their answers may wait in its
   * sockets. Only leadership depends on this, never a vote or a read.
   */
  private allowForStall(): void {
    const { now } = this.core;
    const before = this.tickAt;
    this.tickAt = now;
    const tickMs = this.idle ? IDLE_TICK_MS : TICK_MS;
    if (now - before <= STALL_TICKS * tickMs) return;
    this.stalledMs += now - before - tickMs;
    for (const neighbour of this.neighbours.values()) {
      if (before - neighbour.reachedAt > this.suspectMs(neighbour) || neighbour.extensions >= EXTENSIONS_MAX) continue;
      neighbour.extensions += 1;
      neighbour.reachedAt = Math.max(neighbour.reachedAt, now - this.suspectMs(neighbour) + HEARTBEAT_MS);
      this.cachedMajority = null;
    }
  }

  /** Whether to start a campaign. Runs after every input; cheap while content. */
  shouldCampaign(): boolean {
    if (!this.core.bootstrapped || this.core.leaving || this.core.suspended || !this.core.isVoter || this.claim().claims) return false;
    if (this.hasHealthyLeader()) {
      this.leaderlessSince = null;
      this.failures = 0;
      return false;
    }
    if (this.core.now < this.notBefore) return false;
    if (this.leaderlessSince === null) {
      this.onActivity();
      this.leaderlessSince = this.core.now;
      this.leaderlessRound = this.startRound();
    }
    if (!this.reachesMajority() || (this.core.hasSlowDisk && this.core.voters.length > 1)) return false;
    const answered: Neighbour[] = [];
    let waitingFor = 0;
    for (const neighbour of this.neighbours.values()) {
      if (neighbour.lastRound >= this.leaderlessRound) answered.push(neighbour);
      else if (!this.isSuspected(neighbour)) waitingFor += 1;
    }
    // Earlier answers are out of date: wait for this round, but not for dead peers.
    if (waitingFor > 0 && this.core.now - this.leaderlessSince < Math.max(HEARTBEAT_MS, this.responseMs())) return false;
    const heard = answered.filter((neighbour) => this.reaches(neighbour));
    if (heard.some((neighbour) => neighbour.status?.content === true)) return false;
    const voters = new Set([voterKey(this.core.config.self), ...heard.map((neighbour) => voterKey(neighbour.peer))]);
    if (!this.core.rules.quorum(this.core.voters, voters)) return false;
    return this.core.now - this.leaderlessSince >= this.rank(heard) * Math.max(DEFER_MS, this.responseMs());
  }

  /** How many of these kiosks could take over and go first: with a right clock, then by priority, then by lower id. */
  private rank(heard: readonly Neighbour[]): number {
    const { self } = this.core.config;
    const { isWrong } = this.time;
    return heard.filter(({ peer, status }) => {
      if (status?.connected !== true || status.slow || !this.core.voters.some((member) => sameIdentity(member, peer))) return false;
      if (status.wrongClock !== isWrong) return isWrong;
      return peer.priority > self.priority || (peer.priority === self.priority && peer.kiosk < self.kiosk);
    }).length;
  }

  /** A campaign began. */
  onCampaignStarted(): void {
    this.leaderlessSince = null;
  }

  /** A campaign failed: the next one waits a random time with a growing limit, so that two candidates do not collide for ever. */
  onCampaignFailed(): void {
    const limitMs = Math.min(BACK_OFF_MAX_MS, BACK_OFF_MS * 2 ** this.failures);
    this.failures += 1;
    this.notBefore = this.core.now + limitMs * this.core.config.random();
  }

  /** Tells all peers at once about a change, instead of with the next routine round. */
  announce(): void {
    this.startRound();
  }

  /** Heartbeats will carry this state hash. */
  setHash(slot: number, hash: string): void {
    if (slot % HASH_INTERVAL === 0) this.hash = { slot, hash };
  }

  private updateStatus(from: Identity, status: PeerStatus): void {
    const neighbour = this.linked(from);
    if (neighbour === undefined) return;
    // Messages may arrive out of order. A lower promise or chosen mark shows an older status.
    const before = neighbour.status;
    if (before !== null && (compareBallots(status.promised, before.promised) < 0 || status.chosen < before.chosen)) return;
    neighbour.status = status;
    neighbour.heardAt = this.core.now;
    // Subtract the travel time. Otherwise kiosks would tell each other for ever that the site was just used.
    this.onActivity(this.core.now - status.quietMs - neighbour.trip.timeoutMs);
    this.core.observeRound(status.promised);
  }
}
