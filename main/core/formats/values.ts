/** The values that the kiosks put into the replicated log. This folder adapts the generic formats of main/paxos to ticket sales. */

import { z } from 'zod';
import { incarnationSchema, type KioskId, kioskIdSchema } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import { type ChangeCommand, change } from '../../../shared/commands/site/change.format';
import { unseenSchema } from '../../../shared/commands/site/recover';
import { COMMANDS_VERSION, MEMBERS_MAX } from '../../../shared/constants';
import { logTagSchema, requestIdSchema } from '../../../shared/domain/ids';
import { enrolmentSchema } from '../../../shared/domain/site/enrolment';
import { KNOWN_KEYS_MAX, keyListSchema } from '../../../shared/domain/site/keys';
import { eventSchema, firstManagerSchema, hostSchema, portSchema, venueSettingsSchema } from '../../../shared/domain/site/site';
import type * as paxos from '../../paxos';
import { commandSchema } from './commands';

export { MEMBERS_MAX };

/** A voting member, identified by its kiosk id and its incarnation. */
export const memberSchema = z.strictObject({
  node: kioskIdSchema,
  incarnation: incarnationSchema,
  name: z.string().max(80),
  host: hostSchema,
  port: portSchema,
  priority: z.int().min(0).max(255),
});
export type Member = paxos.Member;

export const bootstrapSchema = z.strictObject({
  kind: z.literal('bootstrap'),
  /** The site's unique id, from the site file. It distinguishes the logs of different sites. */
  uid: z.string().max(64),
  /** The venue settings: currency, time zone, region and name. */
  locality: venueSettingsSchema,
  members: z.array(memberSchema).min(1).max(MEMBERS_MAX),
  /** The keys in the site file, including those of the kiosks that have no vote. */
  enrolments: z.array(enrolmentSchema).max(KNOWN_KEYS_MAX),
  events: z.array(eventSchema).min(1).max(200),
  manager: firstManagerSchema.optional(),
  /** The version of the command set that all initial members support. */
  version: z.int().min(1),
});
/** The entry in slot 1, signed by all initial members. It holds those members, the events, and the venue settings. */
export type Bootstrap = z.infer<typeof bootstrapSchema>;

/** Begins a new generation after a majority was lost for good. From the next slot on, only the recovered kiosk is a member. */
const recoverySchema = z.strictObject({
  kind: z.literal('recovery'),
  generation: z.int().min(2),
  /** Goes into the ids and Z numbers from here on, so that they differ from those in the lost entries. */
  tag: logTagSchema,
  members: z.array(memberSchema).length(1),
  /** Nothing is frozen of an event that is not listed, not even the margin for unknown reserves. */
  unseen: unseenSchema.optional(),
  /** The keyring of the recovered kiosk. */
  keys: keyListSchema,
  /** The time of the recovery, in milliseconds since 1970. */
  at: z.int().min(0),
});
export type Recovery = z.infer<typeof recoverySchema>;

/** The kinds of snapshot parts. A `head` part holds a piece of the snapshot's JSON head. Every other kind holds rows of one table. */
export const SNAPSHOT_PART_KINDS = [
  'head',
  'sales',
  'undone',
  'admissions',
  'scans',
  'lists',
  'digests',
  'shifts',
  'lasting',
  'refusals',
] as const;
export type SnapshotPartKind = (typeof SNAPSHOT_PART_KINDS)[number];

/** Commands that share one slot, to be applied in order. A batch without commands only sets the log's time. */
const batchSchema = z.strictObject({
  kind: z.literal('batch'),
  /** The cluster time at which the leader proposed the batch, in milliseconds since 1970. */
  at: z.int().min(0),
  /** Set if the leader found the log's time ahead of the cluster time. Only such a batch moves the log's time back. */
  setsTimeBack: z.literal(true).optional(),
  /** A sale's id and its row have room for the position of its command up to this limit. */
  commands: z.array(commandSchema).max(999) as z.ZodType<readonly Command[]>,
});

/** Commands that a disk has after the last entry that it knows to be chosen. They may have taken effect, perhaps in another slot. */
export const undecidedEntrySchema = z.strictObject({ slot: z.int().min(1), value: batchSchema });
export type UndecidedEntry = z.infer<typeof undecidedEntrySchema>;

/** All members support this version of the command set, so commands of that version may be proposed from the next slot on. */
const versionSchema = z.strictObject({ kind: z.literal('version'), version: z.int().min(1) });

const configurationSchema = z.strictObject({
  kind: z.literal('configuration'),
  command: change.commandSchema,
  members: z.array(memberSchema).min(1).max(MEMBERS_MAX),
});
export interface ConfigurationEntry extends paxos.ConfigurationEntry {
  readonly command: ChangeCommand;
}

/** A client of this kiosk has submitted this command, and it may take effect although its outcome is not yet known. */
export const pendingRecordSchema = z.strictObject({ t: z.literal('pending'), command: commandSchema });

/** The ticket shop's types, which fill in the type parameter of the generic Paxos code. */
export interface Shop extends paxos.App {
  readonly command: z.infer<typeof batchSchema | typeof versionSchema>;
  readonly bootstrap: Bootstrap;
  readonly configuration: ConfigurationEntry;
  readonly recovery: Recovery;
  readonly record: z.infer<typeof pendingRecordSchema>;
  readonly partKind: SnapshotPartKind;
}

export type Value = paxos.Value<Shop>;
export const valueSchema: z.ZodType<Value> = z.discriminatedUnion('kind', [
  bootstrapSchema,
  batchSchema,
  configurationSchema,
  recoverySchema,
  versionSchema,
  z.strictObject({ kind: z.literal('no-op') }),
]);

export const SHOP_SCHEMAS: paxos.AppSchemas<Shop> = {
  readId: requestIdSchema,
  value: valueSchema,
  bootstrap: bootstrapSchema,
  partKind: z.enum(SNAPSHOT_PART_KINDS),
};

/** Reports whether an entry's value or a snapshot's header turns on commands that this program lacks. It need not fit its schema. */
export function needsNewerProgram(data: unknown): boolean {
  const version = (data as { readonly version?: unknown } | null | undefined)?.version;
  return typeof version === 'number' && version > COMMANDS_VERSION;
}

/** Returns the commands in a value, in the order in which they are applied. */
export function commandsIn(value: Value): readonly Command[] {
  if (value.kind === 'batch') return value.commands;
  return value.kind === 'configuration' ? [value.command] : [];
}

/** Returns the kiosk that has sent a command to the leader. That differs from the kiosk that it names only if it was imported from a ledger. */
export function findSubmitter(command: Command): KioskId {
  return ('offline' in command ? command.importedBy : undefined) ?? command.kiosk;
}
