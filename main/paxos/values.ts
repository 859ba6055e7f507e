/** The values in the log. */
import type { z } from 'zod';
import type { Ballot, Incarnation, NodeId, Slot } from '../../shared/ballot';
import { canonicalJson } from '../lib/hash';

/**
 * The types that an application gives to a replica. The application extends this interface and passes the result as the type parameter of
 * `Replica`. The replica reads only the fields that are declared in this file, and stores and sends all others unchanged. Everything except
 * the bytes of a snapshot must survive a round trip through JSON.
 */
export interface App {
  /** What the application wants ordered. Its `kind` may be anything but those of the other values. */
  readonly command: { readonly kind: string };
  readonly bootstrap: Bootstrap;
  readonly configuration: ConfigurationEntry;
  readonly recovery: Recovery;
  /** The application's own records in the journal. Their `t` may be anything but those of the replica's records. */
  readonly record: { readonly t: string };
  /** The application's labels for the parts of a snapshot. */
  readonly partKind: string;
}

/** Stands for every application inside this package, so that the compiler can tell the application's types from the replica's. */
export interface AnyApp extends App {
  readonly command: { readonly kind: 'command' };
  readonly record: { readonly t: 'application' };
}

/** A voter is one incarnation of a node. A node that loses its disk comes back as a new incarnation, which has cast no votes. */
export interface Identity {
  readonly node: NodeId;
  readonly incarnation: Incarnation;
}

/** A voting node. The replica does not use the name and the address; they are in the log so that nodes can find each other. */
export interface Member extends Identity {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** When several nodes could become leader, the one with the highest priority goes first. */
  readonly priority: number;
}

/** Identifies a read in the whole cluster, across restarts. */
export type ReadId = string;

/** The entry in slot 1, which names the initial members. All of them have signed it; see `bootstrap.ts`. */
export interface Bootstrap {
  readonly kind: 'bootstrap';
  /** The id of the cluster. */
  readonly uid: string;
  readonly members: readonly Member[];
}

/** Starts a new generation after a majority was lost for good. From the next slot on, the recovered node is the only member. */
export interface Recovery {
  readonly kind: 'recovery';
  readonly generation: number;
  readonly members: readonly Member[];
}

/** A new list of members. If this entry is chosen in slot i, the new members decide the slots from i + ALPHA on. */
export interface ConfigurationEntry {
  readonly kind: 'configuration';
  readonly members: readonly Member[];
}

export type Value<A extends App = AnyApp> = A['command'] | A['bootstrap'] | A['configuration'] | A['recovery'] | typeof NO_OP;

/** A value in its slot, with the ballot in which it was accepted or chosen. */
export interface Entry<A extends App = AnyApp> {
  readonly slot: Slot;
  readonly ballot: Ballot;
  readonly value: Value<A>;
}

/** Fills a gap in the log, so that the slots above it can be applied. */
export const NO_OP = { kind: 'no-op' } as const;

/**
 * The application's state after a given slot. On disk, it replaces the log up to that slot. It is also sent to nodes that are far behind.
 */
export interface Snapshot<Kind extends string = string> {
  readonly slot: Slot;
  /** The application's state hash at that slot, of at most 64 characters. */
  readonly hash: string;
  readonly parts: readonly SnapshotPart<Kind>[];
}

export interface SnapshotPart<Kind extends string = string> {
  readonly kind: Kind;
  /** The part's data, between 1 and SNAPSHOT_PART_BYTES bytes. It must never be modified, because successive snapshots may share a part. */
  readonly bytes: Uint8Array;
}

export const SNAPSHOT_PART_BYTES = 128 * 1024;

/** The application's schemas, with which messages and journal records are validated. */
export interface AppSchemas<A extends App> {
  readonly readId: z.ZodType<ReadId>;
  readonly value: z.ZodType<Value<A>>;
  readonly bootstrap: z.ZodType<A['bootstrap']>;
  readonly partKind: z.ZodType<A['partKind']>;
}

/** Reports whether two values are deeply equal, regardless of the order of their keys. */
export function isSameValue(a: Value, b: Value): boolean {
  return a === b || canonicalJson(a) === canonicalJson(b);
}
