import * as paxos from '../paxos';
import type { LedgerRecord } from './ledger';
import { SHOP_SCHEMAS, type Shop } from './values';

export const journalRecordSchema = paxos.createRecordSchema(SHOP_SCHEMAS);
export type JournalRecord = paxos.JournalRecord<Shop>;

/** The state that a kiosk reads from its disk at startup. */
export interface PersistedState extends paxos.PersistedState<Shop> {
  /** The ledger's records, oldest first. The default is an empty ledger. */
  readonly ledger?: readonly LedgerRecord[];
}
