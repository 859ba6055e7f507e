import { type Ballot, compareBallots, type Slot } from '../../shared/ballot';
import { voterKey } from './configurations';
import { type DurableState, Log } from './core';
import type { LogStart } from './io';
import type { JournalRecord } from './journal';

/**
 * Rebuilds a replica's state after a restart, by replaying its journal records, oldest first.
 * @param start the position of the latest snapshot, if any. Entries up to its slot are ignored
 * @param promised the highest ballot promised in older records that compaction has deleted
 * @throws InvariantError if the records contradict each other, or if an entry below the commit index is missing
 */
export function replayJournal(records: readonly JournalRecord[], start: LogStart | null, promised: Ballot): DurableState {
  const state: DurableState = {
    promised,
    signedBootstrap: null,
    log: new Log(start),
    savedCommitIndex: start?.slot ?? 0,
    observedVotes: new Map(),
  };
  let commitIndex: Slot = start?.slot ?? 0;
  const raisePromise = (ballot: Ballot) => {
    if (compareBallots(ballot, state.promised) > 0) state.promised = ballot;
  };
  for (const record of records) {
    switch (record.t) {
      case 'sign':
        state.signedBootstrap = record.bootstrap;
        break;
      case 'promise':
        raisePromise(record.ballot);
        break;
      case 'accept':
        raisePromise(record.ballot);
        state.log.put(record.slot, record.ballot, record.value);
        commitIndex = Math.max(commitIndex, record.commitIndex);
        break;
      case 'learn':
        // Chosen entries are learned in order, so all slots below this one are chosen too.
        state.log.put(record.slot, record.ballot, record.value);
        commitIndex = Math.max(commitIndex, record.slot);
        break;
      case 'commit':
        commitIndex = Math.max(commitIndex, record.commitIndex);
        state.savedCommitIndex = Math.max(state.savedCommitIndex, record.commitIndex);
        break;
      case 'observed-vote': {
        const { t: _t, ...vote } = record;
        state.observedVotes.set(voterKey(record), vote);
        break;
      }
    }
  }
  for (let slot = state.log.commitIndex + 1; slot <= commitIndex; slot += 1) state.log.markChosen(slot);
  return state;
}
