/**
 * The types of the values in the log. A node's id is called `kiosk` in this package, because that is its key on disk and on the wire.
 */
import { z } from 'zod';
import type { Ballot, Incarnation, KioskId, Slot } from '../../shared/ballot';
import { canonicalJson } from '../hash';

/**
 * The types that an application puts into the log. The application extends this interface and passes the result as the type parameter of
 * `Replica`. The replica reads only the fields that are declared in this file, and stores and sends all others unchanged. Everything except
 * the bytes of a snapshot must survive a round trip through JSON.
 */
export interface App {
  readonly command: Command | ChangeCommand;
  readonly bootstrap: Bootstrap;
  readonly recovery: Recovery;
  /** The application's labels for the parts of a snapshot. */
  readonly partKind: string;
}

/** A voter is one incarnation of a node. A node that loses its disk comes back as a new incarnation, which has cast no votes. */
export interface Identity {
  readonly kiosk: KioskId;
  readonly incarnation: Incarnation;
}

/** A voting node. The replica does not use the name and the address; they are in the log so that nodes can find each other. */
export interface Member extends Identity {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** When several nodes could become leader, the one with the highest priority goes first. */
  readonly priority: number;
  /** The public keys that the node showed when it was added. The replica only copies them into the log. */
  readonly keys?: unknown;
}

export type RequestId = string;

/** The fields that every command has. The application adds its own. */
export interface Command {
  /** Names the operation. `change` is reserved for `ChangeCommand`. */
  readonly op: string;
  /**
   * Identifies the request in the whole cluster. A command is resent until it is applied and may therefore be chosen more than once, so the
   * application must apply each id at most once (Ongaro, "Consensus: Bridging Theory and Practice", section 6.3).
   */
  readonly requestId: RequestId;
  /** The node at which the client submitted the command. */
  readonly kiosk: KioskId;
  /**
   * The last slot that the node had applied when the command was submitted. Together with `at`, it lets the leader recognize and drop a
   * resent command that was recently committed. To get the same id into the log again, a client must change `issued` or `at`.
   */
  readonly issued?: Slot | undefined;
  /** The time at which the command was submitted. */
  readonly at?: number | undefined;
}

/** The fields that distinguish a resent command from a client's new attempt with the same id. */
export type Attempt = Pick<Command, 'kiosk' | 'issued' | 'at'>;

export function isSameAttempt(a: Attempt, b: Attempt): boolean {
  return a.kiosk === b.kiosk && a.issued === b.issued && a.at === b.at;
}

export type Change =
  | { readonly kind: 'add'; readonly kiosk: KioskId }
  | { readonly kind: 'remove'; readonly kiosk: KioskId }
  /** Lets a member that lost its data vote again, by replacing its old incarnation with the new one. */
  | { readonly kind: 'readmit'; readonly kiosk: KioskId }
  /** Transfers leadership to a member. */
  | { readonly kind: 'leader'; readonly kiosk: KioskId }
  | { readonly kind: 'address'; readonly kiosk: KioskId; readonly host: string; readonly port: number };

/** The one command that the replica interprets itself: a change of the members, of their addresses, or of the leader. */
export interface ChangeCommand extends Command {
  readonly op: 'change';
  readonly change: Change;
  /**
   * The leader sets this if the command does not change the members. The command is then logged in a batch, not a configuration entry. The
   * value is `done` (leadership was transferred, or an addition was withdrawn), `already`, `change_pending`, `unknown_kiosk`,
   * `not_allowed`, `withdrawn`, or the result of a veto in `ReplicaConfig`.
   */
  readonly outcome?: string | undefined;
}

export function isMembershipChange(command: Command): command is ChangeCommand {
  return command.op === 'change';
}

/** The entry in slot 1, which names the initial members. All of them have signed it; see `bootstrap.ts`. */
export interface Bootstrap {
  readonly kind: 'founding';
  /** The id of the cluster. */
  readonly uid: string;
  readonly members: readonly Member[];
  /** The version of the command set that the log starts with. */
  readonly version: number;
}

/** Starts a new generation after a majority was lost for good. From the next slot on, the recovered node is the only member. */
export interface Recovery {
  readonly kind: 'recovery';
  readonly generation: number;
  readonly members: readonly Member[];
  /** The time of the recovery, in milliseconds since 1970. */
  readonly at: number;
}

/** Commands that share one slot, to be applied in order. A batch without commands only sets the log's time. */
interface Batch<A extends App> {
  readonly kind: 'batch';
  /** The cluster time at which the leader proposed the batch, in milliseconds since 1970. */
  readonly at: number;
  /** Set if the leader found the log's time ahead of the cluster time. Only such a batch moves the log's time back. */
  readonly setsTimeBack?: true | undefined;
  readonly commands: readonly A['command'][];
}

/** A new list of members. If this entry is chosen in slot i, the new members decide the slots from i + ALPHA on. */
export interface ConfigurationEntry<A extends App = App> {
  readonly kind: 'configuration';
  readonly command: Extract<A['command'], { op: 'change' }>;
  readonly members: readonly Member[];
}

export type Value<A extends App = App> =
  | A['bootstrap']
  | Batch<A>
  | ConfigurationEntry<A>
  | A['recovery']
  /** All members support this version of the command set, so commands of that version may be proposed from the next slot on. */
  | { readonly kind: 'version'; readonly version: number }
  /** Fills a gap in the log, so that the slots above it can be applied. */
  | { readonly kind: 'no-op' };

/** A value in its slot, with the ballot in which it was accepted or chosen. */
export interface Entry<A extends App = App> {
  readonly slot: Slot;
  readonly ballot: Ballot;
  readonly value: Value<A>;
}

export const NO_OP = { kind: 'no-op' } as const;

export const MEMBERS_MAX = 9;

/** Returns the commands in a value, in the order in which they are applied. */
export function commandsIn<A extends App = App>(value: Value<NoInfer<A>>): readonly A['command'][] {
  if (value.kind === 'batch') return value.commands;
  if (value.kind === 'configuration') return [value.command];
  return [];
}

/**
 * The application's state after a given slot. On disk, it replaces the log up to that slot. It is also sent to nodes that are far behind.
 */
export interface Snapshot<A extends App = App> {
  readonly slot: Slot;
  /** The application's state hash at that slot. */
  readonly hash: string;
  readonly parts: readonly SnapshotPart<A>[];
}

export interface SnapshotPart<A extends App = App> {
  readonly kind: A['partKind'];
  /** The part's data, between 1 and SNAPSHOT_PART_BYTES bytes. It must never be modified, because successive snapshots may share a part. */
  readonly bytes: Uint8Array;
}

export const SNAPSHOT_PART_BYTES = 128 * 1024;

/** The schemas of the types that the application extends or restricts. They are used to validate messages and journal records. */
export interface AppSchemas<A extends App> {
  readonly requestId: z.ZodType<RequestId>;
  readonly member: z.ZodType<Member>;
  readonly command: z.ZodType<A['command']>;
  readonly changeCommand: z.ZodType<ConfigurationEntry<A>['command']>;
  readonly bootstrap: z.ZodType<A['bootstrap']> & z.core.$ZodTypeDiscriminable;
  readonly recovery: z.ZodType<A['recovery']> & z.core.$ZodTypeDiscriminable;
  readonly partKind: z.ZodType<A['partKind']>;
}

export function createValueSchema<A extends App>(app: AppSchemas<A>): z.ZodType<Value<A>> {
  return z.discriminatedUnion('kind', [
    app.bootstrap,
    z.strictObject({
      kind: z.literal('batch'),
      at: z.int().min(0),
      setsTimeBack: z.literal(true).optional(),
      commands: z.array(app.command),
    }),
    z.strictObject({ kind: z.literal('configuration'), command: app.changeCommand, members: z.array(app.member).min(1).max(MEMBERS_MAX) }),
    app.recovery,
    z.strictObject({ kind: z.literal('version'), version: z.int().min(1) }),
    z.strictObject({ kind: z.literal('no-op') }),
  ]) as z.ZodType<Value<A>>;
}

/** Reports whether two values are deeply equal, regardless of the order of their keys. */
export function isSameValue(a: Value, b: Value): boolean {
  return a === b || canonicalJson(a) === canonicalJson(b);
}
