/**
 * Multi-Paxos as a deterministic state machine without I/O. It replicates a log of commands whose meaning it does not know.
 *
 * Start with `counter.test.ts`, which is a complete example. Then read `replica.ts` and `io.ts` for the interface, and `acceptor.ts`
 * and `leadership.ts` for the two phases. docs/protocol.md describes the whole protocol.
 */
export type { BootstrapStatus } from './bootstrap';
export { ChunkSizer } from './chunkSizer';
export type { ReplicaConfig } from './config';
export { getFirstGovernedSlot, isMember, type MembershipEntry, toMembershipEntry } from './configurations';
export type { Envelope, Input, Lsn, Peer, Ready } from './io';
export { createRecordSchema, type JournalRecord, type PersistedState } from './journal';
export { createMessageSchema, type Message, type PeerStatus } from './messages';
export { Replica } from './replica';
export type { RoundTripEstimate } from './roundTrip';
export { RULES, type Rules } from './rules';
export { ALPHA, HASH_INTERVAL_SLOTS, IDLE_AFTER_MS, type Millis, TICK_MS } from './timing';
export {
  type App,
  type AppSchemas,
  type ChangeCommand,
  type Command,
  type ConfigurationEntry,
  commandsIn,
  createValueSchema,
  type Entry,
  type Identity,
  isSameAttempt,
  MEMBERS_MAX,
  type Member,
  NO_OP,
  SNAPSHOT_PART_BYTES,
  type Snapshot,
  type SnapshotPart,
  type Value,
} from './values';
export type { ReplicaView } from './view';
