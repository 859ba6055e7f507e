import type { KioskId, Slot } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { ClockRequest } from '../../../shared/commands/site/clock';
import type { RequestId } from '../../../shared/domain/ids';
import type { FencesByKind } from '../../../shared/domain/site/fences';
import type { LocalizedMessage } from '../../../shared/i18n/messages';
import type { Identity, Input, Millis, Peer } from '../../paxos';
import type { AppliedEntry } from '../formats/appliedEntry';
import type { EpochList } from '../formats/epochs';
import type { JournalRecord } from '../formats/journal';
import type { LedgerRecord } from '../formats/ledger';
import type { Greeting, Message } from '../formats/messages';
import type { Snapshot } from '../formats/snapshot';
import type { Shop } from '../formats/values';
import type { EngineState } from './config';
import type { ProgressMonitor } from './health/progress';
import type { ShopStatuses } from './health/shopStatuses';

/** A client's request to execute a command. The engine emits exactly one `response` effect with the same handle. */
export interface RequestEvent {
  readonly type: 'request';
  /** Identifies the waiting client. The request id can't do that, because several clients may use the same one. */
  readonly handle: number;
  readonly command: Command;
  readonly timeoutMs: Millis;
  /** Set if an earlier attempt is known to have been made, perhaps at another kiosk. */
  readonly isRepeat?: boolean;
}

/** A client's request to confirm that this kiosk is up to date. The engine emits exactly one `read-response` effect with the same id. */
export interface ReadEvent {
  readonly type: 'read';
  /** Must be unique in the site, across restarts. */
  readonly id: RequestId;
  readonly timeoutMs: Millis;
}

/** The types of replica input that the engine generates itself. Callers can't pass them in as events. */
type InternalInput = 'durable' | 'applied' | 'snapshot' | 'installed' | 'read' | 'write' | 'hand-over' | 'condition';

/** Starts sending a command to the leader, or stops sending it; see `Forwarder`. */
export type CommandInput =
  { readonly type: 'propose'; readonly command: Command } | { readonly type: 'withdraw'; readonly requestId: RequestId };

/** An input of the replica, or of the `Forwarder` in front of it. */
export type LogInput = Input<Shop> | CommandInput;

export type Event =
  | Exclude<LogInput, { readonly type: InternalInput | 'message' | 'connected' | 'recover' }>
  | { readonly type: 'connected'; readonly peer: Peer; readonly epochs: EpochList }
  | { readonly type: 'message'; readonly from: Identity; readonly message: Message }
  /** The kiosk's archive now starts at `firstSlot`. */
  | { readonly type: 'history'; readonly firstSlot: Slot }
  /** The result of a `read-hash` effect. It is null if the archive lacks that slot. */
  | { readonly type: 'hash-read'; readonly slot: Slot; readonly hash: string | null }
  | RequestEvent
  | ReadEvent
  /** The journal write requested by the last `append` effect is durable. */
  | { readonly type: 'appended' }
  /** The last ledger write is durable, and so is the ledger's record count, which is stored outside the data folder. */
  | { readonly type: 'ledger-appended' }
  /** The last snapshot is durable, and so is the archive of log entries up to the snapshot's slot. */
  | { readonly type: 'snapshot-saved' }
  /** The `save-fences` effect has completed: these fences (reasons not to sell) are now on disk. */
  | { readonly type: 'fences-saved'; readonly fences: FencesByKind }
  /** A peer has refused a link, because this incarnation's vote has gone to another. */
  | { readonly type: 'replaced'; readonly by: KioskId }
  /** Somebody has completed a TLS handshake with the link key `link`, which may be unknown. */
  | { readonly type: 'greeting'; readonly link: string; readonly greeting: Greeting; readonly address: string }
  /** Starts a new log at this kiosk; see `forceRecovery`. */
  | Omit<Extract<LogInput, { readonly type: 'recover' }>, 'keys' | 'replacements'>
  /** A clerk has said which time is right; see `ClusterTime.jumpMs`. */
  | { readonly type: 'clock-chosen'; readonly right: ClockRequest['right'] }
  /** The kiosk is about to shut down gracefully, and should return its offline reserve to the pool. */
  | { readonly type: 'stopping' }
  /** The kiosk has failed, or is shutting down if `failure` is null. All pending and future requests and reads end immediately. */
  | { readonly type: 'halt'; readonly failure: LocalizedMessage | null };

/** Outputs of the engine, to be executed in order. */
export type Effect =
  /**
   * Append the records to the journal, and report `appended` once they are durable. If `checkpoint` is set, also drop the journal records
   * that the newest snapshot replaces.
   */
  | { readonly type: 'append'; readonly records: readonly JournalRecord[]; readonly checkpoint: boolean }
  /** Append the records to the ledger, and report `ledger-appended` once they and the ledger's new record count are durable. */
  | { readonly type: 'append-ledger'; readonly records: readonly LedgerRecord[] }
  /** Write the snapshot, and report `snapshot-saved` once it is durable. */
  | { readonly type: 'save-snapshot'; readonly snapshot: Snapshot }
  /** Overwrite the fence file once all earlier writes to it have finished, and report `fences-saved` when it is durable. */
  | { readonly type: 'save-fences'; readonly fences: FencesByKind }
  /** Read the state hash of an applied slot from the archive, and report it with `hash-read`. */
  | { readonly type: 'read-hash'; readonly slot: Slot }
  | { readonly type: 'send'; readonly to: KioskId; readonly message: Message }
  | { readonly type: 'applied'; readonly entry: AppliedEntry }
  /** The application's state was replaced by a snapshot from another kiosk. */
  | { readonly type: 'installed'; readonly snapshot: Snapshot }
  | { readonly type: 'response'; readonly handle: number; readonly outcome: Outcome }
  /** The response to a `read` event. If `confirmed` is true, this kiosk has applied every entry that was chosen before the read began. */
  | { readonly type: 'read-response'; readonly id: RequestId; readonly confirmed: boolean }
  /** The log's keys were copied into the keyring. Save it if it has changed, and then update its `savedCount`. */
  | { readonly type: 'save-keyring' }
  /** A peer has forwarded a command that it had no right to. */
  | { readonly type: 'refused-message'; readonly kiosk: KioskId }
  /** A peer has turned out to have a log that contradicts this kiosk's. */
  | { readonly type: 'logs-differ'; readonly kiosk: KioskId }
  /** This kiosk's disk has lost votes, and the log has forked over that. The kiosk goes on; see `Accusations`. */
  | { readonly type: 'lost-votes' }
  | { readonly type: 'log'; readonly line: string }
  /** The engine has stopped itself and will send nothing more. Waiting clients get their responses when the `halt` event arrives. */
  | { readonly type: 'stop'; readonly why: StopReason };

/** What a client is told about its request. */
export type Outcome =
  | {
      readonly kind: 'applied';
      readonly result: CommandResult;
      /** The slot whose entry completed the request; null if the result was already known or comes from the ledger. */
      readonly slot: Slot | null;
      /** True if this request produced the result. False if the result belongs to an earlier request with the same id. */
      readonly own: boolean;
      /** The result comes from this kiosk's ledger, not from the log. */
      readonly fromLedger?: true;
    }
  /**
   * The command never left this kiosk, so it will never take effect. The kind is `no_majority` if no leader was reachable, and `faulty` if
   * the kiosk has halted.
   */
  | { readonly kind: 'no_majority' | 'faulty' }
  /** The command has not passed the door, so this attempt never takes effect; see `checkAtDoor`. */
  | { readonly kind: 'refused'; readonly reason: 'bad_request' | 'no_majority'; readonly why: LocalizedMessage }
  /** The outcome is unknown. The command may still take effect. */
  | { readonly kind: 'timeout' };

export type StopReason =
  /** The disk has lost some of this kiosk's Paxos votes or its ledger, so the kiosk must not vote again. */
  | { readonly kind: 'amnesia'; readonly why: LocalizedMessage }
  /** This kiosk's log or state differs from the majority's, so its data must not be used again. */
  | { readonly kind: 'divergence'; readonly why: LocalizedMessage }
  /** A stolen or retired kiosk may have given this one false entries. Its keyring may be false too, so it has to start over. */
  | { readonly kind: 'deceived' }
  /** The log contains commands that require a newer version of the app. */
  | { readonly kind: 'too_old'; readonly version: number };

/** The dependencies that the engine passes to each of its components. */
export interface EngineDeps extends EngineState {
  /** What the components may ask the `Forwarder`. */
  readonly forwarder: { isSending(id: RequestId): boolean };
  readonly statuses: Readonly<Omit<ShopStatuses, 'onInput' | 'addTo'>>;
  readonly progress: Readonly<Omit<ProgressMonitor, 'update' | 'onSlept'>>;
  /** Has an input handled before the current step ends. */
  readonly enqueueInput: (input: LogInput) => void;
  /** Like `enqueueInput`, but for a client's command. `Escrow`, which handles offline work, sees the command first and may intercept it. */
  readonly submit: (input: CommandInput) => void;
  readonly emit: (effect: Effect) => void;
}
