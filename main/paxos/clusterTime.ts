import { voterKey } from './configurations';
import type { Core } from './core';
import { CLOCK_OFF_MS, type Millis } from './timing';
import type { Identity } from './values';

/** A linked peer's clock. */
interface PeerClock {
  readonly peer: Identity;
  /** What it shows when this kiosk's monotonic clock is at 0, in ms since 1970; null if unknown. */
  readonly epoch: number | null;
}

/**
 * The time that the site agrees on: the median of its members' clocks. With two in the middle the earlier one counts, because a clock
 * that is ahead would end sales too early. The peers' clocks are compared with this kiosk's monotonic clock, so that the result stays
 * right when the clock of this machine jumps.
 */
export class ClusterTime {
  /** The epochs of the other members. */
  private others: readonly number[] = [];

  constructor(private readonly core: Core) {}

  /** ms since 1970. This kiosk's own clock, unless it is wrong. */
  get now(): number {
    return Math.round(this.core.config.clock() - this.offMs);
  }

  get isWrong(): boolean {
    return this.offMs !== 0;
  }

  /** How far this kiosk's clock is ahead of the site's time; 0 if it is right. */
  get offMs(): Millis {
    const { core, others } = this;
    if (others.length === 0) return 0;
    const own = core.config.clock() - core.now;
    const epochs = (core.isVoter ? [own, ...others] : [...others]).sort((a, b) => a - b);
    const off = own - epochs[(epochs.length - 1) >> 1]!;
    return Math.abs(off) > CLOCK_OFF_MS ? off : 0;
  }

  /** The peers' clocks were read. */
  update(peers: Iterable<PeerClock>): void {
    const voters = new Set(this.core.voters.map(voterKey));
    this.others = [...peers].flatMap(({ peer, epoch }) => (epoch !== null && voters.has(voterKey(peer)) ? [epoch] : []));
  }
}
