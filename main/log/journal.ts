import { z } from 'zod';
import { type Ballot, ballotSchema, incarnationSchema, kioskIdSchema, slotSchema } from '../../shared/ballot';
import { commandSchema } from '../../shared/commands';
import type { LedgerRecord } from '../../shared/domain/reserves';
import type { Snapshot } from './snapshot';
import { foundingSchema, valueSchema } from './values';

/** What a replica must not forget. Records are only appended. A restart computes the replica's state from them. */
export const journalRecordSchema = z.discriminatedUnion('t', [
  /** This kiosk has signed a list of founders. Each incarnation signs only one. */
  z.strictObject({ t: z.literal('sign'), founding: foundingSchema }),
  /** From now on no lower ballot is promised or accepted. Also written for this kiosk's own ballot, before its Prepare is sent. */
  z.strictObject({ t: z.literal('promise'), ballot: ballotSchema }),
  /** An accepted entry. It implies the promise of its ballot. `chosen` is the chosen mark at that time. */
  z.strictObject({ t: z.literal('accept'), slot: slotSchema, ballot: ballotSchema, value: valueSchema, chosen: slotSchema }),
  /** An entry that was received as chosen. It is not a vote. */
  z.strictObject({ t: z.literal('learn'), slot: slotSchema, ballot: ballotSchema, value: valueSchema }),
  /** Everything up to this slot is chosen and held here. */
  z.strictObject({ t: z.literal('chosen'), slot: slotSchema }),
  /** A command of this kiosk's clients whose outcome is unknown: it has left the kiosk, or is a cancel. */
  z.strictObject({ t: z.literal('pending'), command: commandSchema }),
  /** The log that this kiosk has begun to learn, so that it continues with the same one after a restart. */
  z.strictObject({ t: z.literal('follow'), generation: z.int().min(1), recovery: z.string().max(80) }),
  /** The highest vote that this kiosk heard from a peer. The handshake tells the peer, whose disk may have lost it. */
  z.strictObject({ t: z.literal('peer'), kiosk: kioskIdSchema, incarnation: incarnationSchema, ballot: ballotSchema, slot: slotSchema }),
]);
export type JournalRecord = z.infer<typeof journalRecordSchema>;

/** What earlier runs of a kiosk left on disk. */
export interface PersistedState {
  readonly snapshot: Snapshot | null;
  /** The highest promise in journal records that were deleted. */
  readonly promised: Ballot;
  /** The journal, oldest first. */
  readonly records: readonly JournalRecord[];
  /** The ledger, oldest first; by default empty. */
  readonly ledger?: readonly LedgerRecord[];
}
