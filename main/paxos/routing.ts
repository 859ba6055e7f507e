/** Finds the way to the leader. A node whose link to the leader is down goes through one peer, its relay. */
import { compareBallots } from '../../shared/ballot';
import type { Core } from './core';
import type { Neighbour } from './failureDetector';
import type { Route } from './io';

/** Returns the way to a leader that takes commands, or null if there is none. */
export function findRoute(core: Core): Route | null {
  const { config, promised } = core;
  if (core.claim().serves) return { via: config.self.node, isLeader: true, round: promised.round };
  const hop = findNextHop(core);
  return hop === null ? null : { via: hop.peer.node, isLeader: hop.status!.claims, round: hop.status!.promised.round };
}

/** Returns the serving leader if it is directly reachable, or else a peer that reaches it. Returns null if there is neither. */
export function findNextHop(core: Core): Neighbour | null {
  const isRelay = (neighbour: Neighbour) =>
    neighbour.status?.serves === true && !neighbour.status.claims && core.detector.isReachable(neighbour);
  return findServingNeighbour(core) ?? core.detector.allNeighbours().find(isRelay) ?? null;
}

/** Returns the reachable peer that says it is serving as leader. If there are several, it returns the one with the highest ballot. */
export function findServingNeighbour(core: Core): Neighbour | null {
  let best: Neighbour | null = null;
  for (const neighbour of core.detector.allNeighbours()) {
    const { status } = neighbour;
    if (status === null || !status.claims || !status.serves || !status.reachesMajority || !core.detector.isReachable(neighbour)) continue;
    if (best?.status == null || compareBallots(status.promised, best.status.promised) > 0) best = neighbour;
  }
  return best;
}
