/** Measures how well a node can lead, and orders the nodes by that. */
import type { Core } from './core';
import { getOwnVoteMs, getVoteMs, measureLinkMs, measureMajority, measureMajorityVoteMs } from './delays';
import type { PeerStatus } from './messages';
import { ALPHA, type Millis, SLOW_DISK_MS, SLOW_MS, SLOWER_FACTOR } from './timing';
import type { Member } from './values';

/** The delay that a suspended node reports. It stands for "never". */
const SUSPENDED_DELAY_MS: Millis = 60_000;
/** A node reports no delay below this, which keeps its heartbeats short. */
const DELAY_MIN_MS: Millis = 10;

/** What decides how well a node can lead. Every node reports it in its heartbeats. */
export type Fitness = Pick<PeerStatus, 'behind' | 'delay' | 'majorityMs' | 'wasSlow' | 'isReluctant'>;

/** A member that could lead. */
export interface Contender {
  readonly peer: Member;
  readonly status: Fitness;
}

/** Returns how well this node can lead. */
export function measureFitness(core: Core): Fitness {
  const { health, log, isSuspended } = core;
  const { overdueMs } = core.claim();
  const delay = (
    [
      { cause: 'suspended', ms: isSuspended ? SUSPENDED_DELAY_MS : 0 },
      { cause: 'disk', ms: getOwnVoteMs(core) },
      { cause: 'processor', ms: health.pauseMs },
      // If no member admits to being slow and the votes are missing all the same, the fault may be this leader's.
      { cause: 'votes', ms: overdueMs > 0 && measureMajorityVoteMs(core) === 0 ? overdueMs : 0 },
    ] as const
  ).reduce((longest, other) => (other.ms > longest.ms ? other : longest));
  return {
    behind: core.detector.allNeighbours().some(({ status }) => status !== null && status.commitIndex > log.commitIndex + ALPHA),
    majorityMs: Math.round(measureMajority(core, (neighbour) => measureLinkMs(core, neighbour) + getVoteMs(neighbour), getOwnVoteMs(core))),
    ...(core.isReluctant ? { isReluctant: true } : {}),
    ...(health.wasSlow ? { wasSlow: true } : {}),
    ...(delay.ms < DELAY_MIN_MS ? {} : { delay: { cause: delay.cause, ms: Math.round(delay.ms) } }),
  };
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

const PERFECT: Fitness = { behind: false, majorityMs: 0 };

/** Reports whether no node could be fitter. That is the usual case, in which every tick can spare itself measuring the others. */
export function isUnbeatable(fitness: Fitness): boolean {
  return compareFitness(PERFECT, fitness) === 0;
}

/**
 * Returns a positive number if `a` is much slower than `b`, a negative one if `b` is, and otherwise 0. `aMs` and `bMs` are added to each
 * node's own delay, such as the time that its majority takes.
 */
function compareSpeeds(a: Fitness, b: Fitness, aMs: Millis, bMs: Millis): number {
  const isSlower = (node: Fitness, nodeMs: Millis, rival: Fitness, rivalMs: Millis) =>
    nodeMs + (node.delay?.ms ?? 0) > SLOW_MS + SLOWER_FACTOR * (rivalMs + Math.max(rival.delay?.ms ?? 0, rival.wasSlow ? SLOW_DISK_MS : 0));
  return Number(isSlower(a, aMs, b, bMs)) - Number(isSlower(b, bMs, a, aMs));
}
