import type { Core } from './core';
import { estimateVotesMs } from './delays';
import { Promises } from './promises';
import { CAMPAIGN_TIMEOUT_MS } from './timing';

/** A member that runs phase 1 with a new ballot. It becomes the `Leader` if a majority promises, and otherwise a `Follower` again. */
export class Candidate {
  readonly kind = 'candidate';
  readonly promises: Promises;

  /** @param failedCampaigns how many of this node's campaigns in a row have timed out */
  constructor(
    private readonly core: Core,
    readonly failedCampaigns: number,
  ) {
    this.promises = new Promises(core, core.nextBallot());
  }

  get hasWon(): boolean {
    const { core } = this;
    return core.isWithinWindow(core.log.commitIndex + 1) && this.promises.hasMajorityOf(core.voters);
  }

  /** A promise may have any number of pages, so a campaign goes on for as long as new ones arrive. */
  get hasTimedOut(): boolean {
    const { now, health } = this.core;
    return now - this.promises.advancedAt >= CAMPAIGN_TIMEOUT_MS + 4 * (estimateVotesMs(this.core) + health.diskMs);
  }
}
