import { type Ballot, compareBallots, type KioskId, type Slot, ZERO_BALLOT } from '../../shared/ballot';
import { type VoterKey, voterKey } from './configurations';
import type { JournalRecord, ObservedVote } from './journal';
import type { Identity } from './values';

/**
 * Remembers the highest ballot and slot in which each incarnation of a peer has voted, as seen in its Prepare, Promise and Accepted
 * messages.
 *
 * Paxos assumes that an acceptor never forgets a vote, but a disk can be restored from a backup or lie about a sync. So a peer is told
 * these values when it connects, and stops if its own disk knows less. The check is best effort: it detects most such losses, not all.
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

  /** Returns journal records for what has changed since the last call. */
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
