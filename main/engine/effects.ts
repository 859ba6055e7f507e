import type { CommandResult } from '../../shared/api/responses';
import type { KioskId } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { RequestId } from '../../shared/commands/fields';
import type { LedgerRecord } from '../../shared/domain/reserves';
import type { EventSpec, Locality } from '../../shared/domain/site';
import type { LocalizedMessage } from '../../shared/i18n/messages';
import type { AppliedEntry } from '../log/appliedEntry';
import type { JournalRecord } from '../log/journal';
import type { Message } from '../log/messages';
import type { Snapshot } from '../log/snapshot';
import type { Shop } from '../log/values';
import type { Identity, Input, ReplicaConfig } from '../paxos';
import type { Tickets } from '../tickets';

export interface EngineConfig
  extends Pick<ReplicaConfig, 'self' | 'initialMembers' | 'firstRound' | 'random' | 'bootstrapVersion'>,
    Pick<Required<ReplicaConfig>, 'uid' | 'mayBootstrap' | 'clock' | 'keptSlots' | 'pageBytes' | 'batchesInFlight' | 'supports'> {
  /** From the site file. These count only until the site is bootstrapped. */
  readonly events: readonly EventSpec[];
  readonly locality: Locality;
  /** Slots, or commands, between two snapshots: the most that a restart has to replay. */
  readonly snapshotSlots: number;
  readonly snapshotCommands: number;
  /** Makes the application: empty, or restored from a snapshot. */
  readonly application: (snapshot: Snapshot | null) => Tickets;
  /** Serial number of this kiosk's certificate, and whether the site file revokes one. */
  readonly certificate: () => string;
  readonly isRevoked: (certificate: string) => boolean;
  /** False while something other than the network stops this kiosk's sales. */
  readonly maySellOffline: () => boolean;
  /** True while this kiosk has a reason, from outside its log, to think that its reserve may have been written off. */
  readonly isFenced: () => boolean;
}

/** Inputs of the engine. */
export type Event =
  | Exclude<Input<Shop>, { readonly type: 'message' | 'durable' | 'applied' | 'snapshot' | 'installed' | 'save-commit-index' }>
  | { readonly type: 'message'; readonly from: Identity; readonly message: Message }
  /** The last append is durable. */
  | { readonly type: 'appended' }
  /** The last records of the ledger are durable, and so is their count outside the data folder. */
  | { readonly type: 'recorded' }
  /** The last snapshot is durable, and so is the archive up to it. */
  | { readonly type: 'saved' };

/** Outputs of the engine, to be carried out in order. */
export type Effect =
  /**
   * Append the records to the journal, and report `appended` once they are durable. A checkpoint then drops the journal records
   * that the newest snapshot replaces.
   */
  | { readonly type: 'append'; readonly records: readonly JournalRecord[]; readonly checkpoint: boolean }
  /** Append the records to the ledger, and report `recorded` once they are durable and counted. */
  | { readonly type: 'record'; readonly records: readonly LedgerRecord[] }
  /** A command has its answer from the ledger, not from the log. */
  | { readonly type: 'answered'; readonly command: Command; readonly result: CommandResult }
  /** Write the snapshot, and report `saved` once it is durable. */
  | { readonly type: 'save'; readonly snapshot: Snapshot }
  | { readonly type: 'send'; readonly to: KioskId; readonly message: Message }
  /** The application has applied an entry. */
  | { readonly type: 'applied'; readonly entry: AppliedEntry }
  /** The application was replaced by a snapshot from another kiosk. */
  | { readonly type: 'installed'; readonly snapshot: Snapshot }
  /** A read is confirmed, and everything up to its index is applied. */
  | { readonly type: 'confirmed'; readonly id: RequestId }
  /**
   * A command has left this kiosk or entered its journal or ledger. It may take effect from now on, so its client can no longer be told "not
   * sold".
   */
  | { readonly type: 'departed'; readonly id: RequestId }
  /** Stop: send nothing and take no more events. */
  | { readonly type: 'stop'; readonly why: Stop };

export type Stop =
  /** The disk has lost votes or the ledger of this kiosk: it must not vote again. */
  | { readonly kind: 'forgot'; readonly why: LocalizedMessage }
  /** A majority has a different state: this kiosk's data must not be used again. */
  | { readonly kind: 'contradicted'; readonly why: string }
  /** The log holds commands that this version does not know. */
  | { readonly kind: 'too_old'; readonly version: number };
