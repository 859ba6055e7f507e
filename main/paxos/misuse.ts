/** What a replica refuses to start with, and to propose. Values that are accepted or chosen already are never checked: Paxos must keep them. */
import { z } from 'zod';
import { incarnationSchema, nodeIdSchema } from '../../shared/ballot';
import type { ReplicaConfig } from './config';
import { majoritySize } from './configurations';
import { ALPHA } from './timing';
import type { Member, Value } from './values';

/** A value that is nested deeper than this probably contains itself. */
const JSON_DEPTH_MAX = 100;

export const memberSchema = z.looseObject({
  node: nodeIdSchema,
  incarnation: incarnationSchema,
  name: z.string(),
  host: z.string(),
  port: z.int(),
  priority: z.int().min(0),
});

function createNodeListSchema<T>(item: z.ZodType<T>, getNode: (item: T) => number) {
  return z
    .array(item)
    .min(1, 'there must be at least one')
    .refine((list) => new Set(list.map(getNode)).size === list.length, 'a node is listed twice');
}

const configurationSchema = z.object({ members: createNodeListSchema(memberSchema, ({ node }) => node) });
const callbackSchema = z.custom((value) => typeof value === 'function', 'expected a function');

const configSchema = z.object({
  self: memberSchema,
  initialMembers: createNodeListSchema(nodeIdSchema, (node) => node),
  // The rounds must stay safe integers as they count up.
  firstRound: z
    .int()
    .min(0)
    .max(2 ** 52),
  nextProposal: callbackSchema,
  random: callbackSchema,
  canRestore: callbackSchema,
  pausesLearner: callbackSchema,
  uid: z.string(),
  mayBootstrap: z.boolean(),
  getBootstrapFields: callbackSchema,
  keptSlots: z.int().min(0),
  pageBytes: z.int().min(1),
  batchesInFlight: z.int().min(1).max(ALPHA),
} satisfies Record<keyof ReplicaConfig, z.ZodType>);

/** Returns the name of the first wrong parameter and what is wrong with it, or null. */
export function findConfigError(config: Required<ReplicaConfig>): string | null {
  return findSchemaError(configSchema, config);
}

/** Reports whether the application may add these fields to the bootstrap entry. A node signs only one, so it could not correct them. */
export function areBootstrapFieldsValid(fields: object): boolean {
  return survivesJson(fields, 0) && !['kind', 'uid', 'members'].some((key) => key in fields);
}

/**
 * Returns why a value must not be proposed, or null if it may be.
 * @param isKnown reports whether this incarnation is known to exist
 */
export function findProposalError(value: Value, isKnown: (member: Member) => boolean): string | null {
  if (typeof value?.kind !== 'string') return 'a value needs a kind';
  if (!survivesJson(value, 0)) return 'the value would not survive a round trip through JSON';
  if (value.kind === 'bootstrap' || value.kind === 'recovery') return `only the replica itself makes a ${value.kind} entry`;
  if (value.kind !== 'configuration') return null;
  const error = findSchemaError(configurationSchema, value);
  if (error !== null) return error;
  // Only a majority of the new members could correct a mistyped id or incarnation.
  return value.members.filter(isKnown).length >= majoritySize(value.members)
    ? null
    : 'members: a majority must be linked, or members that may return';
}

function findSchemaError(schema: z.ZodType, data: unknown): string | null {
  const issue = schema.safeParse(data).error?.issues[0];
  return issue === undefined ? null : `${issue.path.join('.')}: ${issue.message}`;
}

/** A field that is undefined counts as absent. */
function survivesJson(data: unknown, depth: number): boolean {
  if (data === null) return true;
  if (typeof data !== 'object') return typeof data === 'string' || typeof data === 'boolean' || Number.isFinite(data);
  if (depth > JSON_DEPTH_MAX) return false;
  // Spreading turns the holes of an array into undefined.
  if (Array.isArray(data)) return [...data].every((item) => survivesJson(item, depth + 1));
  const prototype = Object.getPrototypeOf(data);
  const isPlain = prototype === null || Object.getPrototypeOf(prototype) === null;
  return isPlain && Object.values(data).every((field) => field === undefined || survivesJson(field, depth + 1));
}
