/** The values that the kiosks put into the replicated log. This folder adapts the generic formats of main/paxos to ticket sales. */
import { z } from 'zod';
import { incarnationSchema, kioskIdSchema } from '../../shared/ballot';
import { type Command, commandSchema } from '../../shared/commands';
import { change } from '../../shared/commands/change';
import { heldBackRangesSchema } from '../../shared/commands/recover';
import { requestIdSchema } from '../../shared/domain/ids';
import { eventSchema, firstManagerSchema, hostSchema, portSchema, venueSettingsSchema } from '../../shared/domain/site';
import * as paxos from '../paxos';

export { MEMBERS_MAX } from '../paxos';

/** A voting member, identified by its kiosk id and its incarnation. */
export const memberSchema = z.strictObject({
  kiosk: kioskIdSchema,
  incarnation: incarnationSchema,
  name: z.string().max(80),
  host: hostSchema,
  port: portSchema,
  priority: z.int().min(0).max(255),
  /** The member's enrolment. Initial members have none here, because theirs are in every site file. */
  keys: z.unknown().optional(),
});
export type Member = paxos.Member;

export const bootstrapSchema = z.strictObject({
  kind: z.literal('founding'),
  /** The site's unique id, from the site file. It distinguishes the logs of different sites. */
  uid: z.string().max(64),
  /** The venue settings: currency, time zone and name. */
  locality: venueSettingsSchema,
  members: z.array(memberSchema).min(1).max(paxos.MEMBERS_MAX),
  events: z.array(eventSchema).min(1).max(200),
  manager: firstManagerSchema.optional(),
  /** The version of the command set that all initial members support. */
  version: z.int().min(1),
});
/** The entry in slot 1, signed by all initial members. It holds those members, the events, and the site's currency, time zone and place. */
export type Bootstrap = z.infer<typeof bootstrapSchema>;

/** Begins a new generation after a majority was lost for good. From the next slot on, only the recovered kiosk is a member. */
const recoverySchema = z.strictObject({
  kind: z.literal('recovery'),
  generation: z.int().min(2),
  members: z.array(memberSchema).length(1),
  heldBack: heldBackRangesSchema.optional(),
  /** The time of the recovery, in milliseconds since 1970. */
  at: z.int().min(0),
});
export type Recovery = z.infer<typeof recoverySchema>;

/** The kinds of snapshot parts. A `head` part holds a piece of the snapshot's JSON head. Every other kind holds rows of one table. */
export const SNAPSHOT_PART_KINDS = ['head', 'sales', 'undone', 'admissions', 'shifts', 'lasting', 'refusals'] as const;
export type SnapshotPartKind = (typeof SNAPSHOT_PART_KINDS)[number];

/** The ticket shop's types, which fill in the type parameter of the generic Paxos code. */
export interface Shop extends paxos.App {
  readonly command: Command;
  readonly bootstrap: Bootstrap;
  readonly recovery: Recovery;
  readonly partKind: SnapshotPartKind;
}

export const SHOP_SCHEMAS: paxos.AppSchemas<Shop> = {
  requestId: requestIdSchema,
  member: memberSchema,
  command: commandSchema,
  changeCommand: change.commandSchema,
  bootstrap: bootstrapSchema,
  recovery: recoverySchema,
  partKind: z.enum(SNAPSHOT_PART_KINDS),
};

export type Value = paxos.Value<Shop>;
export type ConfigurationEntry = paxos.ConfigurationEntry<Shop>;
export const valueSchema = paxos.createValueSchema(SHOP_SCHEMAS);

export const commandsIn = paxos.commandsIn<Shop>;
