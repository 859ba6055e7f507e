/** The journal: what a replica writes to disk, and how it rebuilds its state from that after a restart. */
import { z } from 'zod';
import { type Ballot, ballotSchema, compareBallots, incarnationSchema, kioskIdSchema, type Slot, slotSchema } from '../../shared/ballot';
import { type LogId, type VoterKey, voterKey } from './configurations';
import { Log, type LogStart } from './log';
import {
  type App,
  type AppSchemas,
  type Bootstrap,
  type Command,
  createValueSchema,
  type Identity,
  type RequestId,
  type Snapshot,
} from './values';

/** Returns the schema of journal records. As on the wire, `chosen` is a commit index and `founding` is the bootstrap entry. */
export function createRecordSchema<A extends App>(app: AppSchemas<A>) {
  const value = createValueSchema(app);
  return z.discriminatedUnion('t', [
    /** This node has signed a bootstrap entry. An incarnation never signs a second one. */
    z.strictObject({ t: z.literal('sign'), founding: app.bootstrap }),
    /** This node will not vote in a lower ballot. A candidate also writes this for its own ballot before it sends Prepare. */
    z.strictObject({ t: z.literal('promise'), ballot: ballotSchema }),
    /** This node has accepted a value, which implies a promise of the ballot. The record also notes the current commit index. */
    z.strictObject({ t: z.literal('accept'), slot: slotSchema, ballot: ballotSchema, value, chosen: slotSchema }),
    /** This node has learned a committed entry from a peer. That is not a vote and implies no promise. */
    z.strictObject({ t: z.literal('learn'), slot: slotSchema, ballot: ballotSchema, value }),
    /** The commit index has reached this slot. */
    z.strictObject({ t: z.literal('chosen'), slot: slotSchema }),
    /** A local client submitted this command, and it may take effect although its outcome is not yet known. */
    z.strictObject({ t: z.literal('pending'), command: app.command }),
    /** This node has begun to learn the log with this `LogId`, and must continue with the same one after a restart. */
    z.strictObject({ t: z.literal('follow'), generation: z.int().min(1), recovery: z.string().max(80) }),
    /** The highest vote that this node has seen from a peer; see `peerMemory.ts`. */
    z.strictObject({ t: z.literal('peer'), kiosk: kioskIdSchema, incarnation: incarnationSchema, ballot: ballotSchema, slot: slotSchema }),
  ]);
}
export type JournalRecord<A extends App = App> = z.infer<ReturnType<typeof createRecordSchema<A>>>;

/** What earlier runs of a node have left on disk. */
export interface PersistedState<A extends App = App> {
  readonly snapshot: Snapshot<A> | null;
  /** The highest promise in the records that were deleted because the snapshot covers them; ZERO_BALLOT if there were none. */
  readonly promised: Ballot;
  /** The remaining records, oldest first. */
  readonly records: readonly JournalRecord<A>[];
}

/** The highest ballot and the highest slot in which one incarnation of a peer was seen to vote. */
export interface ObservedVote extends Identity {
  readonly ballot: Ballot;
  slot: Slot;
}

/** The part of a replica's state that survives a restart. `Core` describes the fields. */
export interface DurableState {
  promised: Ballot;
  signed: Bootstrap | null;
  readonly log: Log;
  savedCommitIndex: Slot;
  readonly pending: Map<RequestId, Command>;
  readonly peers: Map<VoterKey, ObservedVote>;
  followed: LogId | null;
}

/**
 * Replays journal records, oldest first.
 * @param start the snapshot below the journal, if any; entries up to its slot are ignored
 * @param promised the highest promise in the records that were deleted
 * @throws InvariantError if the records contradict each other, or if an entry below the commit index is missing
 */
export function replayJournal(records: readonly JournalRecord[], start: LogStart | null, promised: Ballot): DurableState {
  const state: DurableState = {
    promised,
    signed: null,
    log: new Log(start),
    savedCommitIndex: start?.slot ?? 0,
    pending: new Map(),
    peers: new Map(),
    followed: null,
  };
  let commitIndex: Slot = start?.slot ?? 0;
  const raisePromise = (ballot: Ballot) => {
    if (compareBallots(ballot, state.promised) > 0) state.promised = ballot;
  };
  for (const record of records) {
    switch (record.t) {
      case 'sign':
        state.signed = record.founding;
        break;
      case 'promise':
        raisePromise(record.ballot);
        break;
      case 'accept':
        raisePromise(record.ballot);
        state.log.put(record.slot, record.ballot, record.value);
        commitIndex = Math.max(commitIndex, record.chosen);
        break;
      case 'learn':
        // Chosen entries are learned in order, so everything below is chosen too.
        state.log.put(record.slot, record.ballot, record.value);
        commitIndex = Math.max(commitIndex, record.slot);
        break;
      case 'chosen':
        commitIndex = Math.max(commitIndex, record.slot);
        state.savedCommitIndex = Math.max(state.savedCommitIndex, record.slot);
        break;
      case 'pending':
        state.pending.set(record.command.requestId, record.command);
        break;
      case 'follow':
        state.followed = { generation: record.generation, recovery: record.recovery };
        break;
      case 'peer': {
        const { t: _t, ...vote } = record;
        state.peers.set(voterKey(record), vote);
        break;
      }
    }
  }
  for (let slot = state.log.commitIndex + 1; slot <= commitIndex; slot += 1) state.log.choose(slot);
  return state;
}
