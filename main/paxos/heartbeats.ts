import { compareBallots, isSameBallot, type NodeId } from '../../shared/ballot';
import type { Core } from './core';
import type { Neighbour } from './failureDetector';
import { measureFitness } from './fitness';
import type { Peer } from './io';
import type { LeaderMonitor } from './leaderMonitor';
import type { PeerStatus } from './messages';
import { findNextHop, findServingNeighbour } from './routing';
import type { Millis } from './timing';

/** Pings the peers in numbered rounds, and exchanges statuses with them. What it learns goes into the `FailureDetector`. */
export class Heartbeats {
  private round: number;
  private isRoundRequested = false;
  private roundStartedAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly core: Core,
    private readonly leaderMonitor: LeaderMonitor,
  ) {
    this.round = core.config.firstRound;
  }

  /**
   * Has a round start at the end of this step, and returns its number. The peers then get this node's status at once. A response to that
   * round proves that the peer was reachable after this call.
   */
  requestRound(): number {
    this.isRoundRequested = true;
    return this.round + 1;
  }

  /**
   * Starts at most one round, at the end of a step. A routine round has no status, and skips learners and peers on slow links if they were
   * pinged recently.
   */
  advance(isTick: boolean): void {
    const { detector, now, out } = this.core;
    const isRoutine = !this.isRoundRequested;
    if (isRoutine && !(isTick && now - this.roundStartedAt >= detector.heartbeatMs)) return;
    this.isRoundRequested = false;
    this.round += 1;
    this.roundStartedAt = now;
    detector.onRoundStarted(this.round);
    const ping = { t: 'ping', heartbeatRound: this.round, ...(isRoutine ? {} : { status: this.status() }) } as const;
    for (const neighbour of detector.allNeighbours()) {
      if (isRoutine && now - neighbour.pingedAt < detector.heartbeatIntervalMs(neighbour)) continue;
      neighbour.pingedAt = now;
      out.send(neighbour.peer.node, ping);
    }
  }

  onConnected(peer: Peer): void {
    this.core.detector.onConnected(peer);
    this.requestRound();
  }

  /** A closed link usually means a crash, so a round starts at once to speed up any election. */
  onDisconnected(node: NodeId): void {
    const { detector } = this.core;
    const gone = detector.neighbour(node);
    if (gone === undefined) return;
    detector.onDisconnected(node);
    // If that was the leader, the peers have probably lost it too. None counts as a relay until it says so again.
    if (gone.status?.claims)
      for (const other of detector.allNeighbours()) if (other.status?.claims === false) other.status = { ...other.status, serves: false };
    this.requestRound();
  }

  /** Notes activity in the cluster. If the cluster was idle, a round starts at once. */
  onActivity(at: Millis = this.core.now): void {
    if (this.core.detector.onActivity(at)) this.requestRound();
  }

  onPing(neighbour: Neighbour, round: number, status: PeerStatus | undefined): void {
    if (status !== undefined && !seemsOlder(status, neighbour.status)) this.updateStatus(neighbour, status);
    this.core.out.send(neighbour.peer.node, { t: 'pong', heartbeatRound: round, status: this.status() });
  }

  /** Records a peer's response to a heartbeat. Returns false if the round is unknown or too old. */
  onPong(neighbour: Neighbour, round: number, status: PeerStatus): boolean {
    const { detector } = this.core;
    if (!detector.isOpenRound(round)) return false;
    const isNew = detector.isNewResponse(neighbour.peer, round);
    const isLate = isNew && detector.onResponse(neighbour, round, status.promised);
    // A new response always counts, so a status from before the peer's restart is remembered only until the next round.
    if (isNew || !seemsOlder(status, neighbour.status)) this.updateStatus(neighbour, status);
    // An unusually late response wakes an idle cluster, so that a link that has gone bad is measured before the next command comes.
    if (isLate && detector.isIdle) this.onActivity();
    return true;
  }

  /**
   * Records that the sender of a Prepare or an Accept claims the promised ballot, as leader or candidate. Otherwise this node might start
   * an election before the sender's next heartbeat arrives.
   */
  onClaim(neighbour: Neighbour, type: 'prepare' | 'accept'): void {
    if (neighbour.status === null) return;
    neighbour.heardAt = this.core.now;
    const { status } = neighbour;
    const { promised } = this.core;
    const isKnown = status.claims && isSameBallot(status.promised, promised);
    const serves = type === 'accept' || (isKnown && status.serves);
    if (!isKnown || !status.reachesMajority || serves !== status.serves)
      neighbour.status = { ...status, promised, claims: true, serves, reachesMajority: true };
  }

  private status(): PeerStatus {
    const { claims, serves } = this.core.claim();
    const hop = claims ? null : findNextHop(this.core);
    return {
      promised: this.core.promised,
      claims,
      serves: claims ? serves : !this.core.isSuspended && findServingNeighbour(this.core) !== null,
      ...(hop?.status?.claims === false ? { relay: hop.peer.node } : {}),
      quietMs: Math.round(this.core.detector.quietMs),
      reachesMajority: this.core.detector.reachesMajority(),
      hasFitLeader: this.leaderMonitor.hasFitLeader,
      commitIndex: this.core.log.commitIndex,
      ...measureFitness(this.core),
    };
  }

  private updateStatus(neighbour: Neighbour, status: PeerStatus): void {
    neighbour.status = status;
    neighbour.heardAt = this.core.now;
    // Subtract the time that the status spent in transit. Otherwise each heartbeat would make the last activity look a little more recent,
    // and the cluster would never become idle.
    this.onActivity(this.core.now - status.quietMs - neighbour.roundTrip.timeoutMs);
    this.core.observeBallot(status.promised);
  }
}

/**
 * Guesses whether a status has arrived out of order. A node's promised ballot and commit index never decrease while it runs. A restart may
 * lower both, because they are reported before they are on disk.
 */
function seemsOlder(status: PeerStatus, previous: PeerStatus | null): boolean {
  return previous !== null && (compareBallots(status.promised, previous.promised) < 0 || status.commitIndex < previous.commitIndex);
}
