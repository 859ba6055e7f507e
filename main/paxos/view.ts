import type { Ballot, Incarnation, KioskId, Slot } from '../../shared/ballot';
import type { Bootstrapper, BootstrapStatus } from './bootstrap';
import type { CatchUp } from './catchUp';
import type { Core } from './core';
import type { Election } from './election';
import type { Leadership } from './leadership';
import type { Progress } from './snapshots';
import type { Millis } from './timing';
import type { App, Member } from './values';

/** A snapshot of the replica for status answers and the screen. */
export interface ReplicaView<A extends App = App> {
  readonly role: 'bootstrapping' | 'learner' | 'follower' | 'candidate' | 'leader' | 'removed';
  readonly ballot: Ballot;
  /** The leader that this kiosk follows, or itself; null if there is none. */
  readonly leader: KioskId | null;
  /** It leads, or reaches a serving leader directly or through one other kiosk. */
  readonly canPropose: boolean;
  /** It reaches a majority of the members, itself included. */
  readonly majority: boolean;
  readonly connected: readonly KioskId[];
  readonly commitIndex: Slot;
  readonly applied: Slot;
  /** Members of the newest chosen configuration. */
  readonly members: readonly Member[];
  /** The slot from which the newest configuration governs, and whether the chosen mark has reached it. */
  readonly inForceFrom: Slot;
  readonly inForce: boolean;
  readonly generation: number;
  /** Name of the recovery that began the generation; empty for the first. */
  readonly recovery: string;
  /** This kiosk was removed from the site at this slot; null if not. */
  readonly removedFrom: Slot | null;
  /** A member has its id and another incarnation: it lost its data. `change readmit` lets it vote again. */
  readonly lostData: boolean;
  /** How long the disk has kept the oldest write waiting. */
  readonly diskMs: Millis;
  /** How far this machine's clock is ahead of the site's time; 0 if it is right. */
  readonly clockOffMs: Millis;
  /** Members whose state differs, while it is unclear who is right. */
  readonly disputedBy: readonly KioskId[];
  /** Progress of a kiosk that is far behind, in parts of a snapshot or slots of the log. */
  readonly fetching: Progress | null;
  /** Requests of this kiosk's clients whose outcome is unknown, oldest first. */
  readonly pending: readonly A['command'][];
  /** What the founding waits for; null if the site is founded. */
  readonly bootstrap: BootstrapStatus<A> | null;
  readonly peers: readonly {
    readonly kiosk: KioskId;
    readonly incarnation: Incarnation;
    readonly heardMs: Millis;
    /** It has lately answered a heartbeat. */
    readonly reached: boolean;
    readonly commitIndex: Slot;
    readonly applied: Slot;
    readonly firstSlot: Slot;
    /** The kiosks that it says it reaches. */
    readonly reaches: readonly KioskId[] | null;
  }[];
}

export interface ReplicaDeps {
  readonly core: Core;
  readonly election: Election;
  readonly bootstrapper: Bootstrapper;
  readonly catchUp: CatchUp;
  readonly leadership: Leadership | null;
}

/** The view of a replica. For display only: no decision depends on it. */
export function buildView(deps: ReplicaDeps, canPropose: boolean, now: Millis): ReplicaView {
  const { core, election, bootstrapper, catchUp, leadership } = deps;
  const { newest } = core.log.configurations;
  return {
    role: currentRole(deps),
    ballot: core.promised,
    leader: leadership !== null ? core.config.self.kiosk : leaderSeen(deps),
    canPropose,
    majority: election.reachesMajority(),
    connected: election.all().map(({ peer }) => peer.kiosk),
    commitIndex: core.log.commitIndex,
    applied: core.applied,
    members: newest?.members ?? [],
    inForceFrom: newest?.from ?? 0,
    inForce: newest !== null && core.log.commitIndex >= newest.from,
    ...core.logId,
    removedFrom: core.removedFrom,
    lostData: core.lostData,
    disputedBy: core.disputedBy,
    clockOffMs: election.time.offMs,
    diskMs: core.out.diskDelayMs(now),
    fetching: catchUp.progress,
    pending: [...core.pending.values()],
    bootstrap: bootstrapper.status,
    peers: election.all().map((neighbour) => ({
      kiosk: neighbour.peer.kiosk,
      incarnation: neighbour.peer.incarnation,
      heardMs: Math.max(0, now - neighbour.heardAt),
      reached: election.reaches(neighbour),
      commitIndex: neighbour.status?.chosen ?? 0,
      applied: neighbour.status?.applied ?? 0,
      firstSlot: neighbour.status?.firstSlot ?? 0,
      reaches: neighbour.status?.reaches ?? null,
    })),
  };
}

function leaderSeen({ core, election }: ReplicaDeps): KioskId | null {
  if (election.hasHealthyLeader()) return core.promised.kiosk;
  return election.servingNeighbour()?.peer.kiosk ?? null;
}

function currentRole({ core, election, bootstrapper, leadership }: ReplicaDeps): ReplicaView['role'] {
  if (!core.bootstrapped) return bootstrapper.isInitialMember ? 'bootstrapping' : 'learner';
  if (leadership !== null) return leadership.serves ? 'leader' : 'candidate';
  if (!core.isVoter) return core.removed ? 'removed' : 'learner';
  return election.hasHealthyLeader() ? 'follower' : 'candidate';
}
