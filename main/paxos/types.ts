/** Types of `shared/` that the files of this folder use. */
export type { Role } from '../../shared/api/responses';
export type { Ballot, Incarnation, KioskId, Slot } from '../../shared/ballot';
export type { ChangeCommand } from '../../shared/commands/change';
export type { RequestId } from '../../shared/commands/fields';
export type { JournalRecord } from '../../shared/log/journal';
export type { Entry, Message, PeerStatus } from '../../shared/log/messages';
export type { Snapshot, SnapshotPart } from '../../shared/log/snapshot';
export type { Command, ConfigurationEntry, Founding, Member, Value } from '../../shared/log/values';
