/** Estimates how long a majority takes to vote. Timeouts and the choice of a leader go by this, so a slow minority affects neither. */
import type { Core } from './core';
import type { Neighbour } from './failureDetector';
import { type Millis, RESEND_MS, SLOW_DISK_MS, STALL_ROUND_TRIPS } from './timing';

/**
 * Returns the smallest time within which a majority of the members lies, given each peer's time and this node's own. If this node reaches
 * no majority, it returns the longest time among the members that it reaches.
 */
export function measureMajority(core: Core, measure: (neighbour: Neighbour) => Millis, ownMs: Millis = 0): Millis {
  const times = [...(core.isVoter ? [ownMs] : []), ...core.detector.reachableMembers().map(measure)].sort((a, b) => a - b);
  return times[core.voters.length >> 1] ?? times.at(-1) ?? 0;
}

/** Returns an estimated upper bound on the time in which a majority responds with votes. A slow minority does not raise it. */
export function estimateVotesMs(core: Core): Millis {
  return measureMajority(core, (neighbour) => neighbour.roundTrip.timeoutMs + getVoteMs(neighbour), getOwnVoteMs(core));
}

/** After how long a Prepare, an Accept or a barrier is sent again. */
export function getResendMs(core: Core): Millis {
  return Math.max(RESEND_MS, estimateVotesMs(core));
}

/** Reports whether a wait for the log exceeds a limit. Links that are always slow extend the limit, and so does this node's own disk. */
export function isOverdue(core: Core, ms: Millis, limitMs: Millis): boolean {
  if (ms <= limitMs) return false;
  const roundTripMs = Math.max(0, ...core.detector.reachableMembers().map(({ roundTrip }) => roundTrip.latencyMs));
  return ms > limitMs + STALL_ROUND_TRIPS * roundTripMs + 2 * core.health.diskMs;
}

/** How long this node's majority takes to vote, not counting the network. It is 0 unless a member that it needs is slow. */
export function measureMajorityVoteMs(core: Core): Millis {
  // This runs in every step, so skip the sorting in the usual case that no peer is slow. This node's own disk then makes no difference.
  return core.detector.allNeighbours().some((neighbour) => getVoteMs(neighbour) > 0)
    ? measureMajority(core, getVoteMs, getOwnVoteMs(core))
    : 0;
}

export function getOwnVoteMs(core: Core): Millis {
  const { diskMs } = core.health;
  return diskMs > SLOW_DISK_MS ? diskMs : 0;
}

/** Returns how long a link's responses often take, or the time for which a response has been due if that is longer. */
export function measureLinkMs(core: Core, neighbour: Neighbour): Millis {
  return Math.max(
    neighbour.roundTrip.slowResponseMs,
    core.now - neighbour.reachedAt - core.detector.heartbeatIntervalMs(neighbour) - core.detector.tickMs,
  );
}

/** Returns how long a peer says that it takes to vote, or 0 if it reports nothing unusual. */
export function getVoteMs({ status }: Neighbour): Millis {
  const delay = status?.delay;
  return delay?.cause === 'disk' || delay?.cause === 'suspended' ? delay.ms : 0;
}
