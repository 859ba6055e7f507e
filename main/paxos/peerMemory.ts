import { type Ballot, compareBallots, type KioskId, type Slot, ZERO_BALLOT } from '../../shared/ballot';
import { type VoterKey, voterKey } from './configurations';
import type { JournalRecord, ObservedVote } from './journal';
import type { Identity } from './values';

/**
 * The highest ballot and slot that each incarnation of a peer voted for, as heard in its Prepare, Promise and Accepted messages.
 * The handshake tells the peer. If its own disk has less, it has lost votes.
 */
export class PeerMemory {
  private readonly dirty = new Set<VoterKey>();

  constructor(private readonly known: Map<VoterKey, ObservedVote>) {}

  observe(from: Identity, ballot: Ballot, slot: Slot): void {
    const key = voterKey(from);
    const before = this.known.get(key);
    const higher = compareBallots(ballot, before?.ballot ?? ZERO_BALLOT) > 0;
    if (!higher && slot <= (before?.slot ?? 0)) return;
    if (before !== undefined && !higher) before.slot = slot;
    else {
      const { kiosk, incarnation } = from;
      this.known.set(key, { kiosk, incarnation, ballot: higher ? ballot : ZERO_BALLOT, slot: Math.max(slot, before?.slot ?? 0) });
    }
    this.dirty.add(key);
  }

  /** Records to save what changed. Once in a while is enough: this check may miss a loss, and other checks exist. */
  takeUnsaved(): JournalRecord[] {
    const records = [...this.dirty].map((key): JournalRecord => ({ t: 'peer', ...this.known.get(key)! }));
    this.dirty.clear();
    return records;
  }

  all(): readonly ObservedVote[] {
    return [...this.known.values()];
  }

  of(kiosk: KioskId): readonly ObservedVote[] {
    return this.all().flatMap((vote) => (vote.kiosk === kiosk ? [{ ...vote }] : []));
  }
}
