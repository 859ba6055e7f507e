import { type Ballot, compareBallots, type Slot, sameBallot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import type { Core } from './core';
import { sameValue } from './log';
import { type MessageOf, page } from './messages';
import type { Identity } from './values';

/**
 * Phases 1b and 2b (Lamport, "Paxos Made Simple", section 2.2), for all slots at once. It answers every candidate and leader; they
 * check whose votes count. Invariant: promised >= every accepted ballot.
 */
export class Acceptor {
  constructor(private readonly core: Core) {}

  /** Returns true if the ballot is (now) the promised one. */
  onPrepare(from: Identity, message: MessageOf<'prepare'>): boolean {
    const { core } = this;
    if (!ownsBallot(from, message.ballot)) return false;
    if (!core.rules.mayVote(core.promised, message.ballot)) {
      this.reject(from, message.ballot);
      return false;
    }
    if (!sameBallot(message.ballot, core.promised)) core.promise(message.ballot);
    const start = Math.max(message.from, core.log.commitIndex + 1);
    const { entries, more } = page(core.log.range(start, core.log.last), core.config.pageBytes);
    core.out.sendAfterWrites(from.kiosk, {
      t: 'promise',
      ballot: message.ballot,
      from: message.from,
      chosen: core.log.commitIndex,
      entries,
      ...(more === null ? {} : { more: more.slot }),
    });
    return true;
  }

  /** Returns true if the ballot is (now) the promised one. */
  onAccept(from: Identity, message: MessageOf<'accept'>): boolean {
    const { core } = this;
    if (!ownsBallot(from, message.ballot)) return false;
    if (!core.rules.mayVote(core.promised, message.ballot)) {
      this.reject(from, message.ballot);
      return false;
    }
    const slots: Slot[] = [];
    let wrote = false;
    for (const { slot, value } of message.entries) {
      slots.push(slot);
      const stored = core.log.get(slot);
      if (slot <= core.log.commitIndex) {
        // A late Accept of a replaced leader: this kiosk learned the slot by a page and has promised nothing since.
        if (stored !== undefined && compareBallots(message.ballot, stored.ballot) < 0) {
          slots.pop();
          continue;
        }
        // Above the ballot in which a value was chosen, only that value can be proposed.
        invariant(
          slot <= core.log.base || (stored !== undefined && sameValue(stored.value, value)),
          `slot ${slot} is proposed again with another value than the chosen one`,
        );
        continue;
      }
      if (stored !== undefined && sameBallot(stored.ballot, message.ballot)) {
        invariant(sameValue(stored.value, value), `slot ${slot} has two values in ballot ${message.ballot.round}`);
        continue;
      }
      invariant(stored === undefined || compareBallots(stored.ballot, message.ballot) < 0, `slot ${slot}: the accepted ballot would fall`);
      core.log.put(slot, message.ballot, value);
      core.write({ t: 'accept', slot, ballot: message.ballot, value, chosen: core.log.commitIndex });
      wrote = true;
    }
    if (!sameBallot(message.ballot, core.promised)) {
      // A journaled acceptance implies the promise. If nothing was accepted, the promise needs a record.
      if (wrote) core.raisePromise(message.ballot);
      else core.promise(message.ballot);
    }
    if (slots.length === 0) return true;
    core.lastVoted = Math.max(core.lastVoted, ...slots);
    core.out.sendAfterWrites(from.kiosk, { t: 'accepted', ballot: message.ballot, slots });
    return true;
  }

  /** Confirms, once it is durable, that everything up to a slot is held as chosen. */
  onBarrier(from: Identity, message: MessageOf<'hold'>): void {
    const { core } = this;
    if (core.log.commitIndex < message.slot) return;
    this.saveCommitIndex(message.slot);
    core.out.sendAfterWrites(from.kiosk, { t: 'held', ballot: message.ballot, slot: message.slot });
  }

  /** Writes the chosen mark, unless the journal already has one at this slot or above. */
  saveCommitIndex(slot: number): void {
    const { core } = this;
    if (core.savedCommitIndex >= slot) return;
    core.savedCommitIndex = core.log.commitIndex;
    core.write({ t: 'chosen', slot: core.log.commitIndex });
  }

  private reject(from: Identity, ballot: Ballot): void {
    this.core.out.send(from.kiosk, { t: 'reject', ballot, promised: this.core.promised });
  }
}

/** Only the kiosk and incarnation named in a ballot may use it. */
function ownsBallot(from: Identity, ballot: Ballot): boolean {
  return ballot.kiosk === from.kiosk && ballot.incarnation === from.incarnation;
}
