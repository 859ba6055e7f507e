import { type Ballot, compareBallots, isSameBallot, type Slot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { isSameIdentity } from './configurations';
import type { Core } from './core';
import { type MessageOf, takePage } from './messages';
import { type Identity, isSameValue } from './values';

/**
 * The acceptor: phases 1b and 2b of Lamport, "Paxos Made Simple", section 2.2, with one promise for all slots.
 *
 * It responds to any proposer, even if this node is not a member; the proposer decides whose votes count. Every vote is sent only after
 * it is on disk. Invariant: the promised ballot is at least as high as every accepted one.
 */
export class Acceptor {
  constructor(private readonly core: Core) {}

  /**
   * Phase 1b: promises the ballot and reports the entries accepted so far, unless a higher ballot was promised. Returns whether the
   * ballot is now the promised one.
   */
  onPrepare(from: Identity, message: MessageOf<'prepare'>): boolean {
    const { core } = this;
    if (!this.mayVote(from, message.ballot)) return false;
    if (!isSameBallot(message.ballot, core.promised)) core.promise(message.ballot);
    const start = Math.max(message.fromSlot, core.log.commitIndex + 1);
    const { entries, more } = takePage(core.log.range(start, core.log.last), core.config.pageBytes);
    core.out.sendAfterWrites(from.node, {
      t: 'promise',
      ballot: message.ballot,
      fromSlot: message.fromSlot,
      commitIndex: core.log.commitIndex,
      entries,
      ...(more === null ? {} : { nextSlot: more.slot }),
    });
    return true;
  }

  /**
   * Phase 2b: accepts the entries, unless a higher ballot was promised. Returns whether the ballot is now the promised one.
   * @throws InvariantError if an entry contradicts a committed value, or another value of the same ballot
   */
  onAccept(from: Identity, message: MessageOf<'accept'>): boolean {
    const { core } = this;
    if (!this.mayVote(from, message.ballot)) return false;
    const slots: Slot[] = [];
    let wrote = false;
    for (const { slot, value } of message.entries) {
      const stored = core.log.get(slot);
      const isCommitted = slot <= core.log.commitIndex;
      // Learning a value does not raise the promise, so an Accept may be from a lower ballot than the chosen value, and differ from it.
      if (isCommitted && stored !== undefined && compareBallots(message.ballot, stored.ballot) < 0) continue;
      slots.push(slot);
      if (isCommitted) {
        // Every higher ballot proposes the chosen value (P2b in "Paxos Made Simple"), so this vote need not be stored.
        invariant(
          slot <= core.log.base || (stored !== undefined && isSameValue(stored.value, value)),
          `slot ${slot} is proposed again with another value than the chosen one`,
        );
        continue;
      }
      if (stored !== undefined && isSameBallot(stored.ballot, message.ballot)) {
        invariant(isSameValue(stored.value, value), `slot ${slot} has two values in ballot ${message.ballot.round}`);
        continue;
      }
      invariant(stored === undefined || compareBallots(stored.ballot, message.ballot) < 0, `slot ${slot}: the accepted ballot would fall`);
      core.log.put(slot, message.ballot, value);
      core.write({ t: 'accept', slot, ballot: message.ballot, value, commitIndex: core.log.commitIndex });
      wrote = true;
    }
    if (!isSameBallot(message.ballot, core.promised)) {
      // An accept record implies the promise of its ballot, so a promise record is needed only if nothing was written.
      if (wrote) core.raisePromise(message.ballot);
      else core.promise(message.ballot);
    }
    if (slots.length === 0) return true;
    core.lastVotedSlot = Math.max(core.lastVotedSlot, ...slots);
    core.out.sendAfterWrites(from.node, { t: 'accepted', ballot: message.ballot, slots });
    return true;
  }

  /**
   * Acknowledges a `Barrier` once this node has journaled a commit index of at least the barrier's slot. A node
   * that has not committed that slot yet stays silent, and the leader asks again.
   */
  onBarrier(from: Identity, message: MessageOf<'barrier'>): void {
    const { core } = this;
    if (core.log.commitIndex < message.slot) return;
    if (core.savedCommitIndex < message.slot) core.saveCommitIndex();
    core.out.sendAfterWrites(from.node, { t: 'barrier-ack', ballot: message.ballot, slot: message.slot });
  }

  /** An acceptor never votes in a ballot below the one that it has promised (P1a). It tells the proposer, who then gives up. */
  private mayVote(from: Identity, ballot: Ballot): boolean {
    const { promised, out } = this.core;
    // Only the incarnation named in a ballot may use it, which guarantees that two proposers never share one.
    if (!isSameIdentity(ballot, from)) return false;
    if (compareBallots(ballot, promised) >= 0) return true;
    out.send(from.node, { t: 'reject', ballot, promised });
    return false;
  }
}
