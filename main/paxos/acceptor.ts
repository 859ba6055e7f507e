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
    if (!ownBallot(from, message.ballot)) return false;
    if (!core.rules.mayVote(core.promised, message.ballot)) {
      this.reject(from, message.ballot);
      return false;
    }
    if (!sameBallot(message.ballot, core.promised)) core.promise(message.ballot);
    const start = Math.max(message.from, core.log.chosen + 1);
    const { entries, more } = page(core.log.range(start, core.log.last), core.config.pageBytes);
    core.out.sendAfterWrites(from.kiosk, {
      t: 'promise',
      ballot: message.ballot,
      from: message.from,
      chosen: core.log.chosen,
      entries,
      ...(more === null ? {} : { more: more.slot }),
    });
    return true;
  }

  /** Returns true if the ballot is (now) the promised one. */
  onAccept(from: Identity, message: MessageOf<'accept'>): boolean {
    const { core } = this;
    if (!ownBallot(from, message.ballot)) return false;
    if (!core.rules.mayVote(core.promised, message.ballot)) {
      this.reject(from, message.ballot);
      return false;
    }
    const slots: Slot[] = [];
    let wrote = false;
    for (const { slot, value } of message.entries) {
      slots.push(slot);
      const held = core.log.get(slot);
      if (slot <= core.log.chosen) {
        // A late Accept of a replaced leader: this kiosk learned the slot by a page and has promised nothing since.
        if (held !== undefined && compareBallots(message.ballot, held.ballot) < 0) {
          slots.pop();
          continue;
        }
        // Above the ballot in which a value was chosen, only that value can be proposed.
        invariant(
          slot <= core.log.base || (held !== undefined && sameValue(held.value, value)),
          `slot ${slot} is proposed again with another value than the chosen one`,
        );
        continue;
      }
      if (held !== undefined && sameBallot(held.ballot, message.ballot)) {
        invariant(sameValue(held.value, value), `slot ${slot} has two values in ballot ${message.ballot.round}`);
        continue;
      }
      invariant(held === undefined || compareBallots(held.ballot, message.ballot) < 0, `slot ${slot}: the accepted ballot would fall`);
      core.log.hold(slot, message.ballot, value);
      core.write({ t: 'accept', slot, ballot: message.ballot, value, chosen: core.log.chosen });
      wrote = true;
    }
    if (!sameBallot(message.ballot, core.promised)) {
      // A journaled acceptance implies the promise. If nothing was accepted, the promise needs a record.
      if (wrote) core.raise(message.ballot);
      else core.promise(message.ballot);
    }
    if (slots.length === 0) return true;
    core.lastVoted = Math.max(core.lastVoted, ...slots);
    core.out.sendAfterWrites(from.kiosk, { t: 'accepted', ballot: message.ballot, slots });
    return true;
  }

  /** Confirms, once it is durable, that everything up to a slot is held as chosen. */
  onHold(from: Identity, message: MessageOf<'hold'>): void {
    const { core } = this;
    if (core.log.chosen < message.slot) return;
    this.saveChosen(message.slot);
    core.out.sendAfterWrites(from.kiosk, { t: 'held', ballot: message.ballot, slot: message.slot });
  }

  /** Writes the chosen mark, unless the journal already has one at this slot or above. */
  saveChosen(slot: number): void {
    const { core } = this;
    if (core.chosenHeld >= slot) return;
    core.chosenHeld = core.log.chosen;
    core.write({ t: 'chosen', slot: core.log.chosen });
  }

  private reject(from: Identity, ballot: Ballot): void {
    this.core.out.send(from.kiosk, { t: 'reject', ballot, promised: this.core.promised });
  }
}

/** Only the kiosk and incarnation named in a ballot may use it. */
function ownBallot(from: Identity, ballot: Ballot): boolean {
  return ballot.kiosk === from.kiosk && ballot.incarnation === from.incarnation;
}
