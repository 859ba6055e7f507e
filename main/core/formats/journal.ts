import { z } from 'zod';
import * as paxos from '../../paxos';
import type { LedgerRecord } from './ledger';
import { pendingRecordSchema, SHOP_SCHEMAS, type Shop } from './values';

export const journalRecordSchema = z.discriminatedUnion('t', [...paxos.createRecordSchema(SHOP_SCHEMAS).options, pendingRecordSchema]);
export type JournalRecord = paxos.JournalRecord<Shop>;

/** The state that a kiosk reads from its disk at startup. */
export interface PersistedState extends paxos.PersistedState<Shop> {
  /** The ledger's records, oldest first. The default is an empty ledger. */
  readonly ledger?: readonly LedgerRecord[];
}
