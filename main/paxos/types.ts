/** Types of `shared/` that the files of this folder use. */
export type { Role } from '../../shared/api/responses';
export type { Ballot, Incarnation, KioskId, Slot } from '../../shared/ballot';
export type { Command } from '../../shared/commands';
export type { ChangeCommand } from '../../shared/commands/change';
export type { RequestId } from '../../shared/commands/fields';
export type { JournalRecord } from '../log/journal';
export type { Entry, Message, PeerStatus } from '../log/messages';
export type { Snapshot, SnapshotPart } from '../log/snapshot';
export type { ConfigurationEntry, Founding, Member, Value } from '../log/values';
