import { compareBallots } from '../../shared/ballot';
import type { Identity } from './inputs';
import { Log, type LogStart } from './log';
import { type VoterKey, voterKey } from './quorum';
import type { Ballot, Command, Founding, JournalRecord, RequestId, Slot } from './types';

/** The highest ballot and slot that a peer, in one incarnation, was heard to vote for. */
export interface Remembered extends Identity {
  readonly ballot: Ballot;
  slot: Slot;
}

/** What a replica keeps over a restart: its journal, folded. */
export interface DurableState {
  promised: Ballot;
  signed: Founding | null;
  readonly log: Log;
  /** The journal says that everything up to here is chosen and held. */
  chosenHeld: Slot;
  /** Commands of this kiosk's clients whose outcome is unknown. */
  readonly pending: Map<RequestId, Command>;
  readonly peers: Map<VoterKey, Remembered>;
  followed: LogId | null;
}

/** Identifies a log. Each recovery starts another one, so a site may have two. */
export interface LogId {
  readonly generation: number;
  readonly recovery: string;
}

/**
 * Folds journal records, oldest first. An acceptance implies the promise of its ballot.
 * @param start the snapshot below the journal; records up to its slot are ignored
 * @param promised the highest promise in records that were dropped
 */
export function restore(records: readonly JournalRecord[], start: LogStart | null, promised: Ballot): DurableState {
  const state: DurableState = {
    promised,
    signed: null,
    log: new Log(start),
    chosenHeld: start?.slot ?? 0,
    pending: new Map(),
    peers: new Map(),
    followed: null,
  };
  let chosen: Slot = start?.slot ?? 0;
  const raise = (ballot: Ballot) => {
    if (compareBallots(ballot, state.promised) > 0) state.promised = ballot;
  };
  for (const record of records) {
    switch (record.t) {
      case 'sign':
        state.signed = record.founding;
        break;
      case 'promise':
        raise(record.ballot);
        break;
      case 'accept':
        raise(record.ballot);
        state.log.hold(record.slot, record.ballot, record.value);
        chosen = Math.max(chosen, record.chosen);
        break;
      case 'learn':
        // Chosen entries are learned in order, so everything below is chosen too.
        state.log.hold(record.slot, record.ballot, record.value);
        chosen = Math.max(chosen, record.slot);
        break;
      case 'chosen':
        chosen = Math.max(chosen, record.slot);
        state.chosenHeld = Math.max(state.chosenHeld, record.slot);
        break;
      case 'pending':
        state.pending.set(record.command.requestId, record.command);
        break;
      case 'follow':
        state.followed = { generation: record.generation, recovery: record.recovery };
        break;
      case 'peer': {
        const { t: _t, ...remembered } = record;
        state.peers.set(voterKey(record), remembered);
        break;
      }
    }
  }
  for (let slot = state.log.chosen + 1; slot <= chosen; slot += 1) state.log.choose(slot);
  return state;
}
