/**
 * Multi-Paxos as a deterministic state machine without I/O. It replicates a log of commands whose meaning it does not know.
 *
 * Start with `counter.test.ts`, which is a complete example, and the message flows in `transcripts/`. Then read, for each question:
 * - Why is a chosen value never lost? `acceptor.ts`, `promises.ts` and `leader.ts`.
 * - Who decides a slot while the members change? `configurations.ts`, and `mayPropose` in `leader.ts`.
 * - How do the others find out? `learner.ts`, and `endsBallot` in `replica.ts`.
 * - Who leads? `heartbeats.ts` feeds `failureDetector.ts`; `leaderMonitor.ts` and `follower.ts` decide. Safety depends on none of them.
 * - How is it used? `replica.ts` and `io.ts`.
 *
 * A value is *chosen* once a majority has accepted it in one ballot. It is *committed* at a node that knows it and all earlier values to be
 * chosen, and *applied* once the application has executed it. docs/protocol.md describes the whole protocol.
 */
export type { BootstrapStatus } from './bootstrap';
export { ChunkSizer } from './chunkSizer';
export type { ReplicaConfig } from './config';
export { getFirstGovernedSlot, isMember, isSameIdentity, type MembershipEntry, toMembershipEntry } from './configurations';
export { describeMessage, describeSlots, describeValue } from './describe';
export type { Fitness } from './fitness';
export type { Envelope, Input, Lsn, Peer, Proposal, Ready, Route } from './io';
export { createRecordSchema, type JournalRecord, type PersistedState } from './journal';
export { createMessageSchema, type Message, type PeerStatus } from './messages';
export { type Leadership, Replica } from './replica';
export type { RoundTripEstimate } from './roundTrip';
export { ALPHA, HEARTBEAT_MS, IDLE_AFTER_MS, LAG_SLOTS_MAX, type Millis, ROUND_TRIP_MAX_MS, SLOW_MS, STALL_MS, TICK_MS } from './timing';
export {
  type App,
  type AppSchemas,
  type ConfigurationEntry,
  type Entry,
  type Identity,
  type Member,
  NO_OP,
  SNAPSHOT_PART_BYTES,
  type Snapshot,
  type SnapshotPart,
  type Value,
} from './values';
export type { ReplicaView } from './view';
export { type FinishedWrite, type WriteBatch, WriteQueue } from './writeQueue';
