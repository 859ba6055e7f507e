import { z } from 'zod';
import { incarnationSchema, kioskIdSchema } from '../../shared/ballot';
import { type Command, commandSchema } from '../../shared/commands';
import { change } from '../../shared/commands/change';
import { heldBackSchema } from '../../shared/commands/recover';
import { eventSchema, hostSchema, localitySchema, portSchema } from '../../shared/domain/site';

/** A kiosk that votes. Its identity is kiosk and incarnation. */
export const memberSchema = z.strictObject({
  kiosk: kioskIdSchema,
  incarnation: incarnationSchema,
  name: z.string().max(80),
  host: hostSchema,
  port: portSchema,
  priority: z.int().min(0).max(255),
});
export type Member = z.infer<typeof memberSchema>;

export const foundingSchema = z.strictObject({
  kind: z.literal('founding'),
  /** The uid of the site file. It tells the logs of two sites apart. */
  uid: z.string().max(64),
  locality: localitySchema,
  members: z.array(memberSchema).min(1).max(9),
  events: z.array(eventSchema).min(1).max(200),
  /** The version of commands that all founders support; by default the first. */
  version: z.int().min(2).optional(),
});
/** Slot 1: the founders, the events, and the site's currency, time zone and place. All founders have signed it. */
export type Founding = z.infer<typeof foundingSchema>;

const batchSchema = z.strictObject({
  kind: z.literal('batch'),
  /** The site's time when the leader proposed it, in ms since 1970. */
  at: z.int().min(0),
  /** None if the entry only tells the time, because sales or a hold ended. */
  commands: z.array(commandSchema),
});

const configurationSchema = z.strictObject({
  kind: z.literal('configuration'),
  command: change.command,
  /** The members from slot i + ALPHA on, where i is the slot of this entry. */
  members: z.array(memberSchema).min(1).max(9),
});
export type ConfigurationEntry = z.infer<typeof configurationSchema>;

/** Begins a new generation after a majority was lost for good. From the next slot on, only the recovered kiosk is a member. */
const recoverySchema = z.strictObject({
  kind: z.literal('recovery'),
  generation: z.int().min(2),
  members: z.array(memberSchema).length(1),
  heldBack: heldBackSchema.optional(),
  /** ms since 1970. */
  at: z.int().min(0),
});
export type Recovery = z.infer<typeof recoverySchema>;

/** From the next slot on, commands of this version may be proposed: all members support it. */
const versionEntrySchema = z.strictObject({ kind: z.literal('version'), version: z.int().min(1) });

const noOpSchema = z.strictObject({ kind: z.literal('no-op') });

export const valueSchema = z.discriminatedUnion('kind', [
  foundingSchema,
  batchSchema,
  configurationSchema,
  recoverySchema,
  versionEntrySchema,
  noOpSchema,
]);
/** The contents of a slot. */
export type Value = z.infer<typeof valueSchema>;

export const NO_OP: Value = { kind: 'no-op' };

/** The commands of an entry, in order. */
export function commandsIn(value: Value): readonly Command[] {
  if (value.kind === 'batch') return value.commands;
  if (value.kind === 'configuration') return [value.command];
  return [];
}
