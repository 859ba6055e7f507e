import type { Founding } from './bootstrap';
import type { CatchUp } from './catchUp';
import type { Core } from './core';
import type { Election } from './election';
import type { Millis, ReplicaView } from './inputs';
import type { Leadership } from './leadership';
import type { KioskId } from './types';

export interface ReplicaDeps {
  readonly core: Core;
  readonly election: Election;
  readonly founding: Founding;
  readonly catchUp: CatchUp;
  readonly leadership: Leadership | null;
}

/** The view of a replica. For display only: no decision depends on it. */
export function buildView(deps: ReplicaDeps, selling: boolean, now: Millis): ReplicaView {
  const { core, election, founding, catchUp, leadership } = deps;
  const { newest } = core.log.configurations;
  return {
    role: currentRole(deps),
    ballot: core.promised,
    leader: leadership !== null ? core.config.self.kiosk : leaderSeen(deps),
    selling,
    majority: election.majority(),
    connected: election.all().map(({ peer }) => peer.kiosk),
    chosen: core.log.chosen,
    applied: core.applied,
    members: newest?.members ?? [],
    inForceFrom: newest?.from ?? 0,
    inForce: newest !== null && core.log.chosen >= newest.from,
    ...core.logId,
    removedFrom: core.removedFrom,
    lostData: core.lostData,
    disputedBy: core.disputedBy,
    clockOffMs: election.time.offMs,
    diskMs: core.out.waitingFor(now),
    fetching: catchUp.progress,
    pending: [...core.pending.values()],
    waiting: founding.waiting,
    peers: election.all().map((neighbour) => ({
      kiosk: neighbour.peer.kiosk,
      incarnation: neighbour.peer.incarnation,
      heardMs: Math.max(0, now - neighbour.heardAt),
      reached: election.reaches(neighbour),
      chosen: neighbour.status?.chosen ?? 0,
      applied: neighbour.status?.applied ?? 0,
      firstSlot: neighbour.status?.firstSlot ?? 0,
      reaches: neighbour.status?.reaches ?? null,
    })),
  };
}

function leaderSeen({ core, election }: ReplicaDeps): KioskId | null {
  if (election.content()) return core.promised.kiosk;
  return election.servingNeighbour()?.peer.kiosk ?? null;
}

function currentRole({ core, election, founding, leadership }: ReplicaDeps): ReplicaView['role'] {
  if (!core.founded) return founding.isFounder ? 'founding' : 'learner';
  if (leadership !== null) return leadership.serves ? 'leader' : 'candidate';
  if (!core.isVoter) return core.removed ? 'removed' : 'learner';
  return election.content() ? 'follower' : 'candidate';
}
