import type { Core } from './core';
import { estimateVotesMs } from './delays';
import { Promises } from './promises';
import { CAMPAIGN_TIMEOUT_MS, type Millis } from './timing';

/** A member that runs phase 1 with a new ballot. It becomes the `Leader` if a majority promises, and otherwise a `Follower` again. */
export class Candidate {
  readonly kind = 'candidate';
  readonly promises: Promises;
  private readonly startedAt: Millis;

  /** @param failedCampaigns how many of this node's campaigns in a row have timed out */
  constructor(
    private readonly core: Core,
    readonly failedCampaigns: number,
  ) {
    this.startedAt = core.now;
    this.promises = new Promises(core, core.nextBallot());
  }

  get hasWon(): boolean {
    const { core } = this;
    return core.isWithinWindow(core.log.commitIndex + 1) && this.promises.hasMajorityOf(core.voters);
  }

  get hasTimedOut(): boolean {
    const { now, health } = this.core;
    return now - this.startedAt >= CAMPAIGN_TIMEOUT_MS + 4 * (estimateVotesMs(this.core) + health.diskMs);
  }
}
