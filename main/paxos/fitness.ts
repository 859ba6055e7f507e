import type { PeerStatus } from './messages';
import { type Millis, SLOW_DISK_MS, SLOW_MS, SLOWER_FACTOR } from './timing';
import type { Member } from './values';

/** What decides how well a node can lead. Every node reports it in its heartbeats. */
export type Fitness = Pick<PeerStatus, 'behind' | 'delay' | 'majorityMs' | 'wasSlow' | 'isReluctant'>;

/** A member that could lead. */
export interface Contender {
  readonly peer: Member;
  readonly status: Fitness;
}

/** Orders contenders by fitness, then by the highest priority, then by the lowest id. */
export function compareContenders(a: Contender, b: Contender): number {
  return compareFitness(a.status, b.status) || b.peer.priority - a.peer.priority || a.peer.node - b.peer.node;
}

/**
 * Returns a negative number if `a` should lead rather than `b`, a positive one if `b` should, and 0 if it makes no difference. This one
 * order decides who campaigns first, when a leader hands over, and to whom.
 *
 * A node that is behind comes last, because it has to catch up before it can serve. Then comes the speed of the node together with its
 * majority, then its own speed, and then its willingness. Only a large difference in speed counts, so that the leadership does not bounce
 * between nodes that are all slow. For the same reason, a node that was slow a moment ago does not count as fast.
 */
export function compareFitness(a: Fitness, b: Fitness): number {
  return (
    Number(a.behind) - Number(b.behind) ||
    compareSpeeds(a, b, a.majorityMs, b.majorityMs) ||
    compareSpeeds(a, b, 0, 0) ||
    Number(a.isReluctant ?? false) - Number(b.isReluctant ?? false)
  );
}

/** Compares the delays of two nodes, with a time added to each. */
function compareSpeeds(a: Fitness, b: Fitness, aMs: Millis, bMs: Millis): number {
  const isSlower = (node: Fitness, nodeMs: Millis, rival: Fitness, rivalMs: Millis) =>
    nodeMs + (node.delay?.ms ?? 0) > SLOW_MS + SLOWER_FACTOR * (rivalMs + Math.max(rival.delay?.ms ?? 0, rival.wasSlow ? SLOW_DISK_MS : 0));
  return Number(isSlower(a, aMs, b, bMs)) - Number(isSlower(b, bMs, a, aMs));
}
