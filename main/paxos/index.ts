/**
 * Multi-Paxos as a deterministic state machine without I/O. It replicates a log of commands whose meaning it does not know.
 *
 * README.md explains how to use it, and in which order to read it. This file exports all that a user needs.
 */
export { type Ballot, ballotSchema, type Incarnation, type NodeId, type Slot, ZERO_BALLOT } from '../../shared/ballot';
export { InvariantError } from '../../shared/invariant';
export type { BootstrapStatus } from './bootstrap';
export { ChunkSizer } from './chunkSizer';
export type { ReplicaConfig } from './config';
export { getFirstGovernedSlot, isMember, isSameIdentity, type MembershipEntry, toMembershipEntry } from './configurations';
export { describeMessage, describeSlots, describeValue } from './describe';
export type { Fitness } from './fitness';
export type { Amnesia, Envelope, Input, LogStart, Lsn, Peer, Proposal, Ready, Route, WriteRequest } from './io';
export { createRecordSchema, type JournalRecord, type ObservedVote, type PersistedState } from './journal';
export { createMessageSchema, type Message, type PeerStatus } from './messages';
export { memberSchema } from './misuse';
export { type Leadership, Replica } from './replica';
export type { RoundTripEstimate } from './roundTrip';
export type { Progress } from './snapshots';
export { ALPHA, HEARTBEAT_MS, IDLE_AFTER_MS, LAG_SLOTS_MAX, type Millis, ROUND_TRIP_MAX_MS, SLOW_MS, STALL_MS, TICK_MS } from './timing';
export {
  type App,
  type AppSchemas,
  type Bootstrap,
  type ConfigurationEntry,
  type Entry,
  type Identity,
  type Member,
  NO_OP,
  type ReadId,
  type Recovery,
  SNAPSHOT_PART_BYTES,
  type Snapshot,
  type SnapshotPart,
  type Value,
} from './values';
export type { ReplicaView } from './view';
export { type FinishedWrite, type WriteBatch, WriteQueue } from './writeQueue';
