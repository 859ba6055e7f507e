/** The journal: what a replica writes to disk. `replay.ts` rebuilds the replica's state from it after a restart. */
import { z } from 'zod';
import { type Ballot, ballotSchema, incarnationSchema, nodeIdSchema, type Slot, slotSchema } from '../../shared/ballot';
import type { AnyApp, App, AppSchemas, Identity, Snapshot } from './values';

/** Returns the schema of journal records. */
export function createRecordSchema<A extends App>(app: AppSchemas<A>) {
  const { value } = app;
  return z.discriminatedUnion('t', [
    /** This node has signed a bootstrap entry. An incarnation never signs a second one. */
    z.strictObject({ t: z.literal('sign'), bootstrap: app.bootstrap }),
    /** This node will not vote in a lower ballot. A candidate also writes this for its own ballot before it sends Prepare. */
    z.strictObject({ t: z.literal('promise'), ballot: ballotSchema }),
    /** This node has accepted a value, which implies a promise of the ballot. The record also notes the current commit index. */
    z.strictObject({ t: z.literal('accept'), slot: slotSchema, ballot: ballotSchema, value, commitIndex: slotSchema }),
    /** This node has learned a committed entry from a peer. That is not a vote and implies no promise. */
    z.strictObject({ t: z.literal('learn'), slot: slotSchema, ballot: ballotSchema, value }),
    /** The commit index has reached this slot. */
    z.strictObject({ t: z.literal('commit'), commitIndex: slotSchema }),
    /** The highest vote that this node has seen from a peer; see `observedVotes.ts`. */
    z.strictObject({
      t: z.literal('observed-vote'),
      node: nodeIdSchema,
      incarnation: incarnationSchema,
      ballot: ballotSchema,
      slot: slotSchema,
    }),
  ]);
}
export type JournalRecord<A extends App = AnyApp> = z.infer<ReturnType<typeof createRecordSchema<A>>> | A['record'];

/** What earlier runs of a node have left on disk. */
export interface PersistedState<A extends App = AnyApp> {
  readonly snapshot: Snapshot<A['partKind']> | null;
  /** The highest ballot promised in the journal records that the snapshot has replaced, or ZERO_BALLOT if there is none. */
  readonly promised: Ballot;
  /** The remaining records, oldest first. */
  readonly records: readonly JournalRecord<A>[];
}

/** The highest ballot and the highest slot in which one incarnation of a peer was seen to vote. */
export interface ObservedVote extends Identity {
  readonly ballot: Ballot;
  slot: Slot;
}
