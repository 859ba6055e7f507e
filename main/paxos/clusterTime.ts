import { isMember } from './configurations';
import type { Core } from './core';
import { CLOCK_SKEW_MAX_MS, type Millis } from './timing';
import type { Identity } from './values';

interface PeerClock {
  readonly peer: Identity;
  /** The peer's wall clock minus this node's monotonic clock, or null if that is not known. */
  readonly clockOffsetMs: number | null;
}

/**
 * The time on which the cluster agrees: the median of the members' wall clocks. The leader stamps batches with it.
 *
 * With an even number of clocks, the earlier of the two middle ones is used. A time that is too early is the safer error: the log's time
 * never goes back, so a timestamp in the future could not be corrected. Peers' clocks are stored as offsets from the local monotonic clock,
 * so the result stays correct when the local wall clock jumps.
 */
export class ClusterTime {
  /** For each other connected member, its wall clock minus this node's monotonic clock. */
  private peerOffsets: readonly number[] = [];

  constructor(private readonly core: Core) {}

  /** The cluster time in milliseconds since 1970. It is the local clock, unless that is more than CLOCK_SKEW_MAX_MS from the median. */
  get now(): number {
    return Math.round(this.core.config.clock() - this.skewMs);
  }

  get isLocalClockWrong(): boolean {
    return this.skewMs !== 0;
  }

  /** How far the local clock is ahead of the median, or 0 if it is within CLOCK_SKEW_MAX_MS. */
  get skewMs(): Millis {
    const { core, peerOffsets } = this;
    const localOffset = core.config.clock() - core.now;
    // This runs several times in every step, so skip the sorting in the usual case that all clocks agree.
    if (peerOffsets.every((offset) => Math.abs(localOffset - offset) <= CLOCK_SKEW_MAX_MS)) return 0;
    const offsets = (core.isVoter ? [localOffset, ...peerOffsets] : [...peerOffsets]).sort((a, b) => a - b);
    const offsetMs = localOffset - offsets[(offsets.length - 1) >> 1]!;
    return Math.abs(offsetMs) > CLOCK_SKEW_MAX_MS ? offsetMs : 0;
  }

  /** Stores the latest readings of the peers' clocks. Peers that are not members are ignored. */
  update(peers: Iterable<PeerClock>): void {
    const { voters } = this.core;
    const clocks = [...peers].filter(({ peer, clockOffsetMs }) => clockOffsetMs !== null && isMember(voters, peer));
    this.peerOffsets = clocks.map(({ clockOffsetMs }) => clockOffsetMs!);
  }
}
