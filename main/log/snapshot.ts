import { z } from 'zod';
import { kioskIdSchema } from '../../shared/ballot';
import { clerkNameSchema, permissionsSchema, pinHashSchema } from '../../shared/domain/clerks';
import { holdSchema } from '../../shared/domain/events';
import { centsSchema } from '../../shared/domain/payment';
import { reservesSchema } from '../../shared/domain/reserves';
import { categorySchema, eventSchema, localitySchema, nameIdSchema } from '../../shared/domain/site';
import type * as paxos from '../paxos';
import { memberSchema, type Shop } from './values';

export { governsFrom, type MembershipEntry, SNAPSHOT_PART_BYTES, toMembershipEntry } from '../paxos';

export type Snapshot = paxos.Snapshot<Shop>;
export type SnapshotPart = paxos.SnapshotPart<Shop>;

const rowSchema = z.int().min(0);
const sumsSchema = z.strictObject({ sales: z.int(), tickets: z.int(), cents: z.int() });
const byPaymentSchema = z.strictObject({ cash: sumsSchema, card: sumsSchema, free: sumsSchema });
/** An open shift. */
const openShiftSchema = z.strictObject({
  shift: z.int().min(1),
  kiosk: kioskIdSchema,
  clerk: z.string().min(1).max(64),
  openedAt: z.int().min(0),
  openedSlot: z.int().min(1),
  float: centsSchema,
  totals: z.strictObject({
    sold: byPaymentSchema,
    back: byPaymentSchema,
    cashIn: z.int().min(0),
    cashOut: z.int().min(0),
    rounding: z.int(),
  }),
});
export type OpenShift = z.infer<typeof openShiftSchema>;
/** The head of a snapshot has everything except the tables. */
export const snapshotHeadSchema = z.strictObject({
  format: z.int(),
  slot: z.int().min(1),
  time: z.int().min(0),
  hash: z.string().length(64),
  version: z.int().min(1),
  locality: localitySchema,
  pools: z.array(
    z.strictObject({
      spec: eventSchema.extend({
        /** In the order of their creation: sales refer to them by index. */
        categories: z.array(categorySchema.extend({ retired: z.literal(true).optional() })).min(1),
      }),
      open: z.boolean(),
      past: z.enum(['ended', 'reopened']).optional(),
      cancelled: z.literal(true).optional(),
      free: z.array(z.tuple([z.int().min(1), z.int().min(1)])),
      taken: z.array(z.int().min(0)),
      inside: z.int().min(1).optional(),
      heldBack: z.int().min(1).optional(),
      downward: z.literal(true).optional(),
      holds: z.array(holdSchema).optional(),
      lent: z.int().min(1).optional(),
      recalled: z.strictObject({ left: z.int().min(0), at: z.int().min(0) }).optional(),
      soldTwice: z.array(z.int().min(1)).optional(),
    }),
  ),
  membership: z
    .array(
      z.strictObject({
        slot: z.int().min(1),
        kind: z.enum(['founding', 'configuration', 'recovery']),
        members: z.array(memberSchema).min(1),
        generation: z.int().min(1),
        at: z.int().min(0).optional(),
      }),
    )
    .min(1),
  clerks: z.array(
    z.strictObject({ id: nameIdSchema, name: clerkNameSchema, permissions: permissionsSchema, active: z.boolean(), pin: pinHashSchema }),
  ),
  openShifts: z.array(openShiftSchema),
  /** Number of the newest shift. */
  lastShift: rowSchema,
  /** Both are absent until a site uses reserves. */
  reserves: reservesSchema.optional(),
  reportedSince: z.array(z.tuple([z.int().min(1), byPaymentSchema])).optional(),
  firstRows: z.strictObject({
    sales: rowSchema,
    undone: rowSchema,
    admissions: rowSchema,
    shifts: rowSchema,
    lasting: rowSchema,
    refusals: rowSchema,
  }),
});
