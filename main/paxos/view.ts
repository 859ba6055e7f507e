import type { Ballot, NodeId, Slot } from '../../shared/ballot';
import type { Bootstrapper, BootstrapStatus } from './bootstrap';
import type { Core } from './core';
import type { LeaderMonitor } from './leaderMonitor';
import type { Learner } from './learner';
import { findServingNeighbour } from './routing';
import type { Progress } from './snapshots';
import type { AnyApp, App, Member } from './values';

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
  /** The progress of catching up, counted in snapshot parts or in slots. It is null unless this node is far behind. */
  readonly catchUpProgress: Progress | null;
  /** What the bootstrap is waiting for, or null once slot 1 is known. */
  readonly bootstrap: BootstrapStatus<A> | null;
}

export interface ReplicaComponents {
  readonly core: Core;
  readonly leaderMonitor: LeaderMonitor;
  readonly bootstrapper: Bootstrapper;
  readonly learner: Learner;
  readonly role: 'follower' | 'candidate' | 'leader';
}

export function buildView(deps: ReplicaComponents, canPropose: boolean): ReplicaView {
  const { core, leaderMonitor, bootstrapper, learner } = deps;
  const { newest } = core.log.configurations;
  return {
    role: determineRole(deps),
    hasHealthyLeader: leaderMonitor.hasHealthyLeader(),
    ballot: core.promised,
    leader: findLeader(deps),
    canPropose,
    reachesMajority: core.detector.reachesMajority(),
    connectedPeers: core.detector.allNeighbours().map(({ peer }) => peer.node),
    commitIndex: core.log.commitIndex,
    applied: core.applied,
    members: newest?.members ?? [],
    membersEffectiveFrom: newest?.fromSlot ?? 0,
    areMembersEffective: newest !== null && core.log.commitIndex >= newest.fromSlot,
    generation: core.log.configurations.generation,
    lostData: core.hasLostData,
    catchUpProgress: learner.progress,
    bootstrap: bootstrapper.status,
  };
}

function findLeader({ core, leaderMonitor, role }: ReplicaComponents): NodeId | null {
  if (role !== 'follower') return role === 'leader' ? core.config.self.node : null;
  if (leaderMonitor.hasHealthyLeader()) return core.promised.node;
  return findServingNeighbour(core)?.peer.node ?? null;
}

function determineRole({ core, bootstrapper, role }: ReplicaComponents): ReplicaView['role'] {
  if (!core.isBootstrapped) return bootstrapper.isInitialMember ? 'bootstrapping' : 'learner';
  return role !== 'follower' || core.isVoter ? role : 'learner';
}
