import type { Ballot, Incarnation, KioskId, Slot } from '../../shared/ballot';
import type { Bootstrapper, BootstrapStatus } from './bootstrap';
import type { CatchUp } from './catchUp';
import type { ClockDispute } from './clusterTime';
import type { Core } from './core';
import type { Election } from './election';
import type { Fitness } from './fitness';
import type { Progress } from './snapshots';
import { type Millis, SLOW_MS } from './timing';
import type { AnyApp, App, Member } from './values';

/** What is wrong with a member, as this node sees it. */
interface Fault {
  readonly kiosk: KioskId;
  /** A `silent` member responds to nobody that this node reaches. `link` means that this node's link to it is slow or loses packets. */
  readonly kind: 'silent' | 'suspended' | 'disk' | 'processor' | 'link' | 'behind';
}

export interface ReplicaView<A extends App = AnyApp> {
  /** A `learner` receives the log but does not vote. A `candidate` is a member without a healthy leader, whether or not it campaigns. */
  readonly role: 'bootstrapping' | 'learner' | 'follower' | 'candidate' | 'leader' | 'removed';
  /** The highest ballot that this node has promised. */
  readonly ballot: Ballot;
  /** The leader that this node follows (possibly itself), or null if there is none. */
  readonly leader: KioskId | null;
  readonly canPropose: boolean;
  /** What is wrong with each member that is dead or half broken, including this node. */
  readonly faults: readonly Fault[];
  /** Whether this node can reach a majority of the members, counting itself. */
  readonly reachesMajority: boolean;
  readonly connectedPeers: readonly KioskId[];
  readonly commitIndex: Slot;
  readonly applied: Slot;
  /** The members of the newest committed configuration. */
  readonly members: readonly Member[];
  /** The first slot that these members decide. */
  readonly membersEffectiveFrom: Slot;
  /** Whether the slot `membersEffectiveFrom` is committed. */
  readonly areMembersEffective: boolean;
  readonly generation: number;
  /** The id of the recovery that started this generation; see `LogId`. */
  readonly recovery: string;
  /** The first slot in which this incarnation is no longer a member, or null if it has not been removed. */
  readonly removedFrom: Slot | null;
  /** Whether this node has lost its data, and the configuration still lists its old incarnation. It can vote again after `readmit`. */
  readonly lostData: boolean;
  /** How much longer the journal write in progress has taken than the previous one. */
  readonly diskDelayMs: Millis;
  /** How far the local clock is ahead of the cluster time (negative if behind), or 0 if the difference is within tolerance. */
  readonly clockOffMs: Millis;
  readonly clockDispute: ClockDispute | null;
  /** Whether no clock shows a possible time, so that the cluster time is not known. */
  readonly lacksTime: boolean;
  /** The members whose state hash differs from this node's. Empty unless the hashes disagree and none has a majority. */
  readonly disputedBy: readonly KioskId[];
  /** The progress of catching up, counted in snapshot parts or in slots. It is null unless this node is far behind. */
  readonly catchUpProgress: Progress | null;
  /** What the bootstrap is waiting for, or null once slot 1 is known. */
  readonly bootstrap: BootstrapStatus<A> | null;
  /** The connected peers, as of their last heartbeats. */
  readonly peers: readonly {
    readonly kiosk: KioskId;
    readonly incarnation: Incarnation;
    /** The time since the peer was last heard from. */
    readonly heardMs: Millis;
    /** Whether the peer has responded to a recent heartbeat. */
    readonly isReachable: boolean;
    readonly commitIndex: Slot;
    readonly applied: Slot;
    readonly firstSlot: Slot;
    /** The nodes that the peer reports as reachable. */
    readonly reaches: readonly KioskId[] | null;
  }[];
}

export interface ReplicaComponents {
  readonly core: Core;
  readonly election: Election;
  readonly bootstrapper: Bootstrapper;
  readonly catchUp: CatchUp;
  readonly role: 'follower' | 'candidate' | 'leader';
}

export function buildView(deps: ReplicaComponents, canPropose: boolean, now: Millis): ReplicaView {
  const { core, election, bootstrapper, catchUp, role } = deps;
  const { newest } = core.log.configurations;
  return {
    role: determineRole(deps),
    ballot: core.promised,
    leader: role !== 'follower' ? core.config.self.kiosk : findLeader(deps),
    canPropose,
    faults: listFaults(deps),
    reachesMajority: election.reachesMajority(),
    connectedPeers: election.allNeighbours().map(({ peer }) => peer.kiosk),
    commitIndex: core.log.commitIndex,
    applied: core.applied,
    members: newest?.members ?? [],
    membersEffectiveFrom: newest?.from ?? 0,
    areMembersEffective: newest !== null && core.log.commitIndex >= newest.from,
    ...core.logId,
    removedFrom: core.removedFrom,
    lostData: core.hasLostData,
    disputedBy: core.disputedBy,
    clockOffMs: election.clusterTime.skewMs,
    clockDispute: election.clusterTime.dispute,
    lacksTime: !election.clusterTime.isKnown,
    diskDelayMs: core.health.diskDelayMs,
    catchUpProgress: catchUp.progress,
    bootstrap: bootstrapper.status,
    peers: election.allNeighbours().map((neighbour) => ({
      kiosk: neighbour.peer.kiosk,
      incarnation: neighbour.peer.incarnation,
      heardMs: Math.max(0, now - neighbour.heardAt),
      isReachable: election.isReachable(neighbour),
      commitIndex: neighbour.status?.chosen ?? 0,
      applied: neighbour.status?.applied ?? 0,
      firstSlot: neighbour.status?.firstSlot ?? 0,
      reaches: neighbour.status?.reaches ?? null,
    })),
  };
}

function listFaults({ core, election, catchUp }: ReplicaComponents): readonly Fault[] {
  const reachable = election.allNeighbours().filter((neighbour) => election.isReachable(neighbour));
  const findKind = (kiosk: KioskId): Fault['kind'] | null => {
    // This node may be behind through no fault of its own. If so, the link that holds it up is named instead.
    if (kiosk === core.config.self.kiosk) return findReportedFault({ ...election.fitness(), behind: false }, false);
    const neighbour = election.neighbour(kiosk);
    const isLinkSlow = neighbour?.roundTrip.isSlow(core.now) === true || catchUp.isStuckOn(kiosk);
    if (neighbour?.status != null && reachable.includes(neighbour)) return findReportedFault(neighbour.status, isLinkSlow);
    if (isLinkSlow) return 'link';
    // What a slow peer reports may be out of date.
    if (!reachable.some(({ status, roundTrip }) => !roundTrip.isSlow(core.now) && status?.reaches?.includes(kiosk))) return 'silent';
    return election.isSilent(kiosk) ? 'link' : null;
  };
  return core.voters.flatMap(({ kiosk }) => {
    const kind = findKind(kiosk);
    return kind === null ? [] : [{ kiosk, kind }];
  });
}

/** Missing votes are left out, because the cause may lie with the other nodes. */
function findReportedFault({ delay, behind }: Fitness, isLinkSlow: boolean): Fault['kind'] | null {
  if (delay !== undefined && delay.ms > SLOW_MS && delay.cause !== 'votes') return delay.cause;
  return isLinkSlow ? 'link' : behind ? 'behind' : null;
}

function findLeader({ core, election }: ReplicaComponents): KioskId | null {
  if (election.hasHealthyLeader()) return core.promised.kiosk;
  return election.servingNeighbour()?.peer.kiosk ?? null;
}

function determineRole({ core, election, bootstrapper, role }: ReplicaComponents): ReplicaView['role'] {
  if (!core.isBootstrapped) return bootstrapper.isInitialMember ? 'bootstrapping' : 'learner';
  if (role !== 'follower') return role;
  if (!core.isVoter) return core.isRemoved ? 'removed' : 'learner';
  return election.hasHealthyLeader() ? 'follower' : 'candidate';
}
