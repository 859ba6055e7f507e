import type { NodeId } from '../../shared/ballot';
import type { Proposal } from './io';
import { ALPHA } from './timing';
import type { AnyApp, App, Bootstrap, Member, Snapshot, Value } from './values';

/**
 * The parameters of a replica. Its callbacks are called from within `step`. They may read the replica, but must not step it.
 * `misuse.ts` has the allowed values. The timing is no parameter: it is fixed in `timing.ts`.
 */
export interface ReplicaConfig<A extends App = AnyApp> {
  /** This node, as it would appear in a configuration. */
  readonly self: Member;
  /** The nodes that bootstrap the cluster. They must all be given the same list. It is ignored once slot 1 is known. */
  readonly initialMembers: readonly NodeId[];
  /**
   * The number of the first heartbeat round. This run's round numbers must differ from those of every earlier run of this node. Otherwise a
   * late response to an earlier run could confirm a stale read.
   */
  readonly firstRound: number;

  /**
   * Called while this node leads and has a free slot. Returns what to propose in that slot, or null if there is nothing. If
   * `Leadership.findProposalError` refuses the value, `step` throws before it is journaled or sent.
   */
  readonly nextProposal: () => Proposal<A> | null;
  /** Returns a random number in [0, 1). It is used to randomize the backoff after a failed election. */
  readonly random: () => number;
  /** Reports whether the application can be restored from this peer's snapshot. If not, the snapshot is dropped. The default is true. */
  readonly canRestore?: (snapshot: Snapshot<A['partKind']>, from: NodeId) => boolean;
  /** Reports whether the application must apply this value before more is learned from the same message. The default is false. */
  readonly pausesLearner?: (value: Value<A>) => boolean;

  /** The id of the cluster. A node never learns a slot 1 with another id. The default is the empty string. */
  readonly uid?: string;
  /** Must be false if this node has lost its data: it may then join the cluster, but not bootstrap it again. The default is true. */
  readonly mayBootstrap?: boolean;
  /** Returns the application's fields of the bootstrap entry, once all initial members are heard. They must be the same at all of them. */
  readonly getBootstrapFields?: () => Omit<A['bootstrap'], keyof Bootstrap>;

  /**
   * How many entries below the newest snapshot stay in memory, so that a node that is slightly behind does not have to fetch the
   * whole snapshot. The default is 512.
   */
  readonly keptSlots?: number;
  /** The approximate maximum size of the entries in one message. A single larger entry is still sent. The default is 256 KiB. */
  readonly pageBytes?: number;
  /** With this many values in flight, new ones wait for up to BATCH_WAIT_MS. A low limit makes batches larger under load. The default and maximum is ALPHA. */
  readonly batchesInFlight?: number;
}

export function withDefaults(config: ReplicaConfig): Required<ReplicaConfig> {
  return {
    canRestore: () => true,
    pausesLearner: () => false,
    uid: '',
    mayBootstrap: true,
    getBootstrapFields: () => ({}),
    keptSlots: 512,
    pageBytes: 256 * 1024,
    batchesInFlight: ALPHA,
    ...config,
  };
}
