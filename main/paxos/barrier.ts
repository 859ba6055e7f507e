import { type Ballot, isSameBallot, type Slot } from '../../shared/ballot';
import { type Configuration, isMajority, type VoterKey, voterKey } from './configurations';
import type { Core } from './core';
import { getResendMs } from './delays';
import type { Lsn } from './io';
import type { MessageOf } from './messages';
import type { Millis } from './timing';
import type { Identity } from './values';

/**
 * The leader's wait before the first slot of a new configuration: a majority of the new members must have journaled that all earlier slots
 * are committed. Agreement does not need this. It ensures that the old members can be switched off afterwards without losing anything.
 */
export class Barrier {
  /** The last slot of the old members. */
  private readonly slot: Slot;
  private readonly ownLsn: Lsn;
  private readonly acks = new Set<VoterKey>();
  private sentAt: Millis = Number.NEGATIVE_INFINITY;

  /** Starts the barrier. The last slot of the old members must be committed. */
  constructor(
    private readonly core: Core,
    private readonly ballot: Ballot,
    readonly configuration: Configuration,
  ) {
    this.slot = configuration.fromSlot - 1;
    this.ownLsn = core.saveCommitIndex();
  }

  get isPassed(): boolean {
    const { out, config } = this.core;
    if (out.isDurable(this.ownLsn)) this.acks.add(voterKey(config.self));
    return isMajority(this.configuration.members, this.acks);
  }

  /** Counts an acknowledgement, unless it is for another ballot or an earlier barrier. */
  onAck(from: Identity, { ballot, slot }: MessageOf<'barrier-ack'>): void {
    if (isSameBallot(ballot, this.ballot) && slot >= this.slot) this.acks.add(voterKey(from));
  }

  /** Asks the members that have not acknowledged the barrier, and asks them again from time to time. */
  advance(): void {
    const { core, ballot, slot } = this;
    if (core.now - this.sentAt < getResendMs(core)) return;
    this.sentAt = core.now;
    for (const member of this.configuration.members) {
      if (!this.acks.has(voterKey(member)) && core.detector.findLinkedNeighbour(member) !== undefined)
        core.out.send(member.node, { t: 'barrier', ballot, slot });
    }
  }
}
