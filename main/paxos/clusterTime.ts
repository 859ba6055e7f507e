import { voterKey } from './configurations';
import type { Core } from './core';
import { CLOCK_SKEW_MAX_MS, type Millis } from './timing';
import type { Identity } from './values';

interface PeerClock {
  readonly peer: Identity;
  /** The peer's wall clock minus this node's monotonic clock, or null if that is not known. */
  readonly epoch: number | null;
}

/**
 * The time on which the cluster agrees: the median of the members' wall clocks. The leader stamps batches with it.
 *
 * With an even number of clocks, the earlier of the two middle ones is used. Being late is the safer error, because the log's time never
 * goes back. Peers' clocks are kept relative to the local monotonic clock, so the result stays correct when the local wall clock jumps.
 */
export class ClusterTime {
  /** For each other connected member, its wall clock minus this node's monotonic clock. */
  private peerEpochs: readonly number[] = [];

  constructor(private readonly core: Core) {}

  /** The cluster time in milliseconds since 1970. It is the local clock, unless that is more than CLOCK_SKEW_MAX_MS from the median. */
  get now(): number {
    return Math.round(this.core.config.clock() - this.skewMs);
  }

  get isWrong(): boolean {
    return this.skewMs !== 0;
  }

  /** How far the local clock is ahead of the median, or 0 if it is within CLOCK_SKEW_MAX_MS. */
  get skewMs(): Millis {
    const { core, peerEpochs } = this;
    if (peerEpochs.length === 0) return 0;
    const localEpoch = core.config.clock() - core.now;
    const epochs = (core.isVoter ? [localEpoch, ...peerEpochs] : [...peerEpochs]).sort((a, b) => a - b);
    const offsetMs = localEpoch - epochs[(epochs.length - 1) >> 1]!;
    return Math.abs(offsetMs) > CLOCK_SKEW_MAX_MS ? offsetMs : 0;
  }

  /** Stores the latest readings of the peers' clocks. Peers that are not members are ignored. */
  update(peers: Iterable<PeerClock>): void {
    const voters = new Set(this.core.voters.map(voterKey));
    this.peerEpochs = [...peers].flatMap(({ peer, epoch }) => (epoch !== null && voters.has(voterKey(peer)) ? [epoch] : []));
  }
}
