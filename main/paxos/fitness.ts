import type { PeerStatus } from './messages';
import { SLOW_MS, SLOWER_FACTOR } from './timing';

/** What decides how well a node can lead. Every node reports it in its heartbeats. */
export type Fitness = Pick<PeerStatus, 'behind' | 'delay' | 'wrongClock'>;

/**
 * Returns a negative number if `a` should lead rather than `b`, a positive one if `b` should, and 0 if it makes no difference. This one
 * order decides who campaigns first, when a leader hands over, and to whom.
 *
 * A node that is behind comes last, because it has to catch up before it can serve. Then speed counts, and then a correct clock. Only a
 * large difference in speed counts, so that the leadership does not bounce between nodes that are all slow.
 */
export function compareFitness(a: Fitness, b: Fitness): number {
  return (
    Number(a.behind) - Number(b.behind) ||
    Number(isFarSlower(a, b)) - Number(isFarSlower(b, a)) ||
    Number(a.wrongClock) - Number(b.wrongClock)
  );
}

function isFarSlower(a: Fitness, b: Fitness): boolean {
  return (a.delay?.ms ?? 0) > SLOW_MS + SLOWER_FACTOR * (b.delay?.ms ?? 0);
}
