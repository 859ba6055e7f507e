/** What this product puts into the replicated log. The files of this folder fill in the generic formats of main/paxos. */
import { z } from 'zod';
import { incarnationSchema, kioskIdSchema } from '../../shared/ballot';
import { type Command, commandSchema } from '../../shared/commands';
import { change } from '../../shared/commands/change';
import { heldBackSchema } from '../../shared/commands/recover';
import { requestIdSchema } from '../../shared/domain/ids';
import { eventSchema, hostSchema, localitySchema, portSchema } from '../../shared/domain/site';
import * as paxos from '../paxos';

/** A voting member, identified by its kiosk id and its incarnation. */
export const memberSchema = z.strictObject({
  kiosk: kioskIdSchema,
  incarnation: incarnationSchema,
  name: z.string().max(80),
  host: hostSchema,
  port: portSchema,
  priority: z.int().min(0).max(255),
});
export type Member = paxos.Member;

export const bootstrapSchema = z.strictObject({
  kind: z.literal('founding'),
  /** The uid of the site file. It tells the logs of two sites apart. */
  uid: z.string().max(64),
  locality: localitySchema,
  members: z.array(memberSchema).min(1).max(paxos.MEMBERS_MAX),
  events: z.array(eventSchema).min(1).max(200),
  /** The version of commands that all initial members support; by default the first. */
  version: z.int().min(2).optional(),
});
/** Slot 1: the initial members, the events, and the site's currency, time zone and place. All of them have signed it. */
export type Bootstrap = z.infer<typeof bootstrapSchema>;

/** Begins a new generation after a majority was lost for good. From the next slot on, only the recovered kiosk is a member. */
const recoverySchema = z.strictObject({
  kind: z.literal('recovery'),
  generation: z.int().min(2),
  members: z.array(memberSchema).length(1),
  heldBack: heldBackSchema.optional(),
  /** The time of the recovery, in milliseconds since 1970. */
  at: z.int().min(0),
});
export type Recovery = z.infer<typeof recoverySchema>;

/** A part of a snapshot holds a piece of the head, which is JSON, or rows of a table. */
export const SNAPSHOT_PART_KINDS = ['head', 'sales', 'undone', 'admissions', 'shifts', 'lasting', 'refusals'] as const;
export type SnapshotPartKind = (typeof SNAPSHOT_PART_KINDS)[number];

/** The ticket shop, as an application of Paxos. */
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
  changeCommand: change.command,
  bootstrap: bootstrapSchema,
  recovery: recoverySchema,
  partKind: z.enum(SNAPSHOT_PART_KINDS),
};

export type Value = paxos.Value<Shop>;
export type ConfigurationEntry = paxos.ConfigurationEntry<Shop>;
export const valueSchema = paxos.createValueSchema(SHOP_SCHEMAS);

export const commandsIn = paxos.commandsIn<Shop>;
