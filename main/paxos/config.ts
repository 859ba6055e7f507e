import type { KioskId } from '../../shared/ballot';
import { ALPHA } from './timing';
import type { App, Bootstrap, ConfigurationEntry, Member, RequestId, Snapshot } from './values';

/** The parameters of a replica. Its callbacks are called synchronously from `step` and `takeReady`, and must not call the replica. */
export interface ReplicaConfig<A extends App = App> {
  /** This node, as it would appear in a configuration. */
  readonly self: Member;
  /** The nodes that bootstrap the cluster. They must all be given the same list. It is ignored once slot 1 is known. */
  readonly initialMembers: readonly KioskId[];
  /**
   * The number of the first heartbeat round. This run's round numbers must differ from those of every earlier run of this node. Otherwise a
   * late response to an earlier run could confirm a stale read.
   */
  readonly firstRound: number;
  /** Returns a random number in [0, 1). It is used to randomize the backoff after a failed election. */
  readonly random: () => number;

  /** The id of the cluster. A node never learns a log with another id. The default is the empty string. */
  readonly uid?: string;
  /** Must be false if this node has lost its data: it may then join the cluster, but not bootstrap it again. The default is true. */
  readonly mayBootstrap?: boolean;
  /** Returns the wall-clock time in milliseconds since 1970. The clock may be wrong and may jump. The default always returns 0. */
  readonly clock?: () => number;
  /** Returns the log's time in milliseconds since 1970, as set by the applied batches. The default always returns 0. */
  readonly logTime?: () => number;

  /**
   * How many entries below the newest snapshot stay in memory, so that a node that is slightly behind does not have to fetch the
   * whole snapshot. The default is 512.
   */
  readonly keptSlots?: number;
  /** The approximate maximum size of the entries in one message. A single larger entry is still sent. The default is 256 KiB. */
  readonly pageBytes?: number;
  /** How many batches may await a majority at once. A low limit makes batches larger under load. The default and maximum is ALPHA. */
  readonly batchesInFlight?: number;

  /** The newest version of commands that this node can apply. The default is 1. */
  readonly supports?: number;
  /** The command version at which a new cluster starts, provided that all initial members support it. The default is 1. */
  readonly bootstrapVersion?: number;
  /** Returns the log's current command version, as set by the last applied `version` or bootstrap entry. The default is 1. */
  readonly logVersion?: () => number;

  /** Adds the application's data to the bootstrap entry. All initial members must produce the same result. */
  readonly completeBootstrap?: (entry: Bootstrap) => A['bootstrap'];
  /**
   * Returns the next time at which the application's state changes by itself, in milliseconds since 1970, or null (the default). When that
   * time comes and no batch is in flight, the leader proposes an empty batch, so that all nodes make the change at the same slot.
   */
  readonly nextDeadline?: () => number | null;
  /** Reports whether the application already has a result for a command, in which case it is no longer pending. The default is false. */
  readonly hasResult?: (command: A['command']) => boolean;
  /**
   * Reports whether the application itself proposes this command again when necessary. The replica then does not have to remember the
   * command as pending. The default is false.
   */
  readonly isAutomatic?: (command: A['command']) => boolean;
  /**
   * Returns the id of the request that a command cancels, or null (the default) if it cancels nothing. A command that cancels another is
   * journaled as soon as it is proposed, and is resent after a restart.
   */
  readonly findCancelledRequest?: (command: A['command']) => RequestId | null;
  /**
   * Reports whether a command must be journaled as pending before it is sent. This costs one sync, and ensures that after any crash the
   * node still knows that the command may have taken effect. The default is false.
   */
  readonly mustJournalBeforeSending?: (command: A['command']) => boolean;
  /**
   * Lets the application veto the removal of a member. Returns the reason, which becomes the command's `outcome`, or null (the default) to
   * allow the removal.
   */
  readonly vetoRemoval?: (removal: ConfigurationEntry<A>['command']) => string | null;
  /**
   * Reports whether a node is permanently barred from connecting. A removal normally waits until the remaining members have fetched the
   * whole history. Nothing can be fetched from a barred node, so it is removed without waiting. The default is false.
   */
  readonly isLockedOut?: (kiosk: KioskId) => boolean;
  /** Like `vetoRemoval`, but for adding a new member or readmitting one. It is called repeatedly while the command is queued. */
  readonly vetoAddition?: (addition: ConfigurationEntry<A>['command']) => string | null;
  /**
   * Reports whether only the submitting node needs immediate notice that this command is committed. The other nodes then find out with the
   * next Accept, or within two ticks. This saves one message per node and slot. The default is false.
   */
  readonly notifiesOriginOnly?: (command: A['command']) => boolean;
  /**
   * Reports whether a forced recovery should discard this command. The default is false.
   *
   * This applies only to commands that this node proposed as leader but never saw chosen. No client has been told that they succeeded, and
   * a surviving majority may have chosen other values for their slots.
   */
  readonly shouldDiscardOnRecovery?: (command: A['command']) => boolean;
  /** Reports whether the application can be restored from this peer's snapshot. If not, the snapshot is dropped. The default is true. */
  readonly canRestore?: (snapshot: Snapshot<A>, from: KioskId) => boolean;
  /** Reports whether a command may change which peers the transport believes; see `Core.affectsPeers`. The default is false. */
  readonly affectsPeers?: (command: A['command']) => boolean;
}

export function withDefaults(config: ReplicaConfig): Required<ReplicaConfig> {
  return {
    uid: '',
    mayBootstrap: true,
    clock: () => 0,
    logTime: () => 0,
    keptSlots: 512,
    pageBytes: 256 * 1024,
    batchesInFlight: ALPHA,
    supports: 1,
    bootstrapVersion: 1,
    logVersion: () => 1,
    completeBootstrap: (entry) => entry,
    nextDeadline: () => null,
    hasResult: () => false,
    isAutomatic: () => false,
    findCancelledRequest: () => null,
    mustJournalBeforeSending: () => false,
    vetoRemoval: () => null,
    isLockedOut: () => false,
    vetoAddition: () => null,
    notifiesOriginOnly: () => false,
    shouldDiscardOnRecovery: () => false,
    canRestore: () => true,
    affectsPeers: () => false,
    ...config,
  };
}
