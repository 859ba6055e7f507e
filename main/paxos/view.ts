import type { Ballot, Incarnation, NodeId, Slot } from '../../shared/ballot';
import type { Bootstrapper, BootstrapStatus } from './bootstrap';
import type { ClockDispute } from './clusterTime';
import type { Core } from './core';
import type { Fitness } from './fitness';
import type { Heartbeats } from './heartbeats';
import type { Learner } from './learner';
import type { Progress } from './snapshots';
import { type Millis, SLOW_MS } from './timing';
import type { AnyApp, App, Member } from './values';

/** What is wrong with a member, as this node sees it. */
interface Fault {
  readonly node: NodeId;
  /** A `silent` member responds to nobody that this node reaches. `link` means that this node's link to it is slow or loses packets. */
  readonly kind: 'silent' | 'suspended' | 'disk' | 'processor' | 'link' | 'behind';
}

export interface ReplicaView<A extends App = AnyApp> {
  /** A `learner` receives the log but does not vote. */
  readonly role: 'bootstrapping' | 'learner' | 'follower' | 'candidate' | 'leader';
  /** Whether the owner of the promised ballot, which may be this node, responds and reaches a majority. */
  readonly hasHealthyLeader: boolean;
  /** The highest ballot that this node has promised. */
  readonly ballot: Ballot;
  /** The leader that this node follows (possibly itself), or null if there is none. */
  readonly leader: NodeId | null;
  readonly canPropose: boolean;
  /** What is wrong with each member that is dead or half broken, including this node. */
  readonly faults: readonly Fault[];
  /** Whether this node can reach a majority of the members, counting itself. */
  readonly reachesMajority: boolean;
  readonly connectedPeers: readonly NodeId[];
  readonly commitIndex: Slot;
  readonly applied: Slot;
  /** The members of the newest committed configuration. */
  readonly members: readonly Member[];
  /** The first slot that these members decide. */
  readonly membersEffectiveFrom: Slot;
  /** Whether the slot `membersEffectiveFrom` is committed. */
  readonly areMembersEffective: boolean;
  readonly generation: number;
  /** Whether this node has lost its data, and the configuration still lists its old incarnation. */
  readonly lostData: boolean;
  /** How much longer the journal write in progress has taken than the previous one. */
  readonly diskDelayMs: Millis;
  /** How far the local clock is ahead of the cluster time (negative if behind), or 0 if the difference is within tolerance. */
  readonly clockOffMs: Millis;
  readonly clockDispute: ClockDispute | null;
  /** Whether no clock shows a possible time, so that the cluster time is not known. */
  readonly lacksTime: boolean;
  /** The members whose state hash differs from this node's. Empty unless the hashes disagree and none has a majority. */
  readonly disputedBy: readonly NodeId[];
  /** The progress of catching up, counted in snapshot parts or in slots. It is null unless this node is far behind. */
  readonly catchUpProgress: Progress | null;
  /** What the bootstrap is waiting for, or null once slot 1 is known. */
  readonly bootstrap: BootstrapStatus<A> | null;
  /** The connected peers, as of their last heartbeats. */
  readonly peers: readonly {
    readonly node: NodeId;
    readonly incarnation: Incarnation;
    /** The time since the peer was last heard from. */
    readonly heardMs: Millis;
    /** Whether the peer has responded to a recent heartbeat. */
    readonly isReachable: boolean;
    readonly commitIndex: Slot;
    readonly applied: Slot;
    readonly firstSlot: Slot;
    /** The nodes that the peer reports as reachable. */
    readonly reaches: readonly NodeId[] | null;
  }[];
}

export interface ReplicaComponents {
  readonly core: Core;
  readonly heartbeats: Heartbeats;
  readonly bootstrapper: Bootstrapper;
  readonly learner: Learner;
  readonly role: 'follower' | 'candidate' | 'leader';
}

export function buildView(deps: ReplicaComponents, canPropose: boolean, now: Millis): ReplicaView {
  const { core, heartbeats, bootstrapper, learner } = deps;
  const { newest } = core.log.configurations;
  return {
    role: determineRole(deps),
    hasHealthyLeader: heartbeats.hasHealthyLeader(),
    ballot: core.promised,
    leader: findLeader(deps),
    canPropose,
    faults: listFaults(deps),
    reachesMajority: heartbeats.reachesMajority(),
    connectedPeers: heartbeats.allNeighbours().map(({ peer }) => peer.node),
    commitIndex: core.log.commitIndex,
    applied: core.applied,
    members: newest?.members ?? [],
    membersEffectiveFrom: newest?.fromSlot ?? 0,
    areMembersEffective: newest !== null && core.log.commitIndex >= newest.fromSlot,
    generation: core.log.configurations.generation,
    lostData: core.hasLostData,
    disputedBy: core.disputedBy,
    clockOffMs: heartbeats.clusterTime.skewMs,
    clockDispute: heartbeats.clusterTime.dispute,
    lacksTime: !heartbeats.clusterTime.isKnown,
    diskDelayMs: core.health.diskDelayMs,
    catchUpProgress: learner.progress,
    bootstrap: bootstrapper.status,
    peers: heartbeats.allNeighbours().map((neighbour) => ({
      node: neighbour.peer.node,
      incarnation: neighbour.peer.incarnation,
      heardMs: Math.max(0, now - neighbour.heardAt),
      isReachable: heartbeats.isReachable(neighbour),
      commitIndex: neighbour.status?.commitIndex ?? 0,
      applied: neighbour.status?.applied ?? 0,
      firstSlot: neighbour.status?.firstSlot ?? 0,
      reaches: neighbour.status?.reaches ?? null,
    })),
  };
}

function listFaults({ core, heartbeats, learner }: ReplicaComponents): readonly Fault[] {
  const reachable = heartbeats.allNeighbours().filter((neighbour) => heartbeats.isReachable(neighbour));
  const findKind = (node: NodeId): Fault['kind'] | null => {
    // This node may be behind through no fault of its own. If so, the link that holds it up is named instead.
    if (node === core.config.self.node) return findReportedFault({ ...heartbeats.fitness(), behind: false }, false);
    const neighbour = heartbeats.neighbour(node);
    const isLinkSlow = neighbour?.roundTrip.isSlow(core.now) === true || learner.isStuckOn(node);
    if (neighbour?.status != null && reachable.includes(neighbour)) return findReportedFault(neighbour.status, isLinkSlow);
    if (isLinkSlow) return 'link';
    // What a slow peer reports may be out of date.
    if (!reachable.some(({ status, roundTrip }) => !roundTrip.isSlow(core.now) && status?.reaches?.includes(node))) return 'silent';
    return heartbeats.isSilent(node) ? 'link' : null;
  };
  return core.voters.flatMap(({ node }) => {
    const kind = findKind(node);
    return kind === null ? [] : [{ node, kind }];
  });
}

/** Missing votes are left out, because the cause may lie with the other nodes. */
function findReportedFault({ delay, behind }: Fitness, isLinkSlow: boolean): Fault['kind'] | null {
  if (delay !== undefined && delay.ms > SLOW_MS && delay.cause !== 'votes') return delay.cause;
  return isLinkSlow ? 'link' : behind ? 'behind' : null;
}

function findLeader({ core, heartbeats, role }: ReplicaComponents): NodeId | null {
  if (role !== 'follower') return role === 'leader' ? core.config.self.node : null;
  if (heartbeats.hasHealthyLeader()) return core.promised.node;
  return heartbeats.servingNeighbour()?.peer.node ?? null;
}

function determineRole({ core, bootstrapper, role }: ReplicaComponents): ReplicaView['role'] {
  if (!core.isBootstrapped) return bootstrapper.isInitialMember ? 'bootstrapping' : 'learner';
  return role !== 'follower' || core.isVoter ? role : 'learner';
}
