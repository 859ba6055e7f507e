import { z } from 'zod';
import { kioskIdSchema } from '../../shared/ballot';
import { newKioskFields } from '../../shared/commands/enrol';
import { clerkRecordSchema } from '../../shared/domain/clerks';
import { holdSchema } from '../../shared/domain/events';
import { clerkSchema, saleSecretSchema } from '../../shared/domain/ids';
import { centsSchema } from '../../shared/domain/payment';
import { reservesSchema } from '../../shared/domain/reserves';
import { categorySchema, eventSchema, localitySchema } from '../../shared/domain/site';
import type * as paxos from '../paxos';
import { memberSchema, type Shop, SNAPSHOT_PART_KINDS } from './values';

export { governsFrom, type MembershipEntry, SNAPSHOT_PART_BYTES, toMembershipEntry } from '../paxos';

export type Snapshot = paxos.Snapshot<Shop>;
export type SnapshotPart = paxos.SnapshotPart<Shop>;

const rowSchema = z.int().min(0);
const rangesSchema = z.array(z.tuple([z.int().min(1), z.int().min(1)]).readonly()).readonly();
const sumsSchema = z.strictObject({ sales: z.int(), tickets: z.int(), cents: z.int() });
const byPaymentSchema = z.strictObject({ cash: sumsSchema, card: sumsSchema, free: sumsSchema });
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
const countSchema = z.int().min(1).optional();

/** The tickets of one event. `Pool` describes the fields. An optional field is omitted if it is zero, false or empty. */
const poolSchema = z.strictObject({
  spec: eventSchema.extend({
    /** The categories, oldest first. One that is no longer on sale is kept as retired, because old sales refer to it by index. */
    categories: z.array(categorySchema.extend({ retired: z.literal(true).optional() })).min(1),
  }),
  open: z.boolean(),
  /** `ended` if sales have ended automatically, and `reopened` if a manager has opened them again since. */
  past: z.enum(['ended', 'reopened']).optional(),
  cancelled: z.literal(true).optional(),
  free: rangesSchema,
  taken: z.array(z.int().min(0)),
  inside: countSchema,
  heldBack: countSchema,
  downward: z.literal(true).optional(),
  holds: z.array(holdSchema).readonly().optional(),
  lent: countSchema,
  /** The current recall of reserves: `left` tickets remained when it began, `at` is the log's time then, and it lasts for `ms`. */
  recalled: z.strictObject({ left: z.int().min(0), at: z.int().min(0), ms: z.int().min(1).optional() }).optional(),
  /** The ticket numbers that were removed when the capacity was lowered. */
  gaps: rangesSchema.optional(),
  soldTwice: z.array(z.int().min(1)).optional(),
});
export type PoolState = z.infer<typeof poolSchema>;

/** A kiosk that was enrolled through the log. `clerk` approved the enrolment, and `at` is when it was logged, in ms since 1970. */
const enrolledKioskSchema = z.strictObject({ ...newKioskFields, clerk: clerkSchema, at: z.int().min(0) });
export type EnrolledKiosk = Readonly<z.infer<typeof enrolledKioskSchema>>;

const rosterSchema = z.strictObject({
  enrolled: z.array(enrolledKioskSchema),
  joining: z.array(kioskIdSchema),
  stolen: z.array(kioskIdSchema),
});
export type RosterState = z.infer<typeof rosterSchema>;

/** Ticket `ticketIndex` of the sale in `row` was given a new `secret`. `ReplacementView` describes the other fields. */
const replacementSchema = z.strictObject({
  row: rowSchema,
  ticketIndex: rowSchema,
  secret: saleSecretSchema,
  copy: z.int().min(1),
  slot: z.int().min(1),
  at: z.int().min(0),
  kiosk: kioskIdSchema,
  clerk: clerkSchema,
});
export type Replacement = Readonly<z.infer<typeof replacementSchema>>;

/** The head of a snapshot, which holds all state except the row tables. */
export const snapshotHeadSchema = z.strictObject({
  format: z.int(),
  slot: z.int().min(1),
  /** The log's time, in ms since 1970. */
  time: z.int().min(0),
  hash: z.string().length(64),
  /** The newest version of the command set that the log may contain. */
  version: z.int().min(1),
  locality: localitySchema,
  pools: z.array(poolSchema),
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
  clerks: z.array(clerkRecordSchema),
  openShifts: z.array(openShiftSchema),
  lastShift: rowSchema,
  /** This field and `reportedSince` are absent until the site uses reserves. */
  reserves: reservesSchema.optional(),
  reportedSince: z.array(z.tuple([z.int().min(1), byPaymentSchema])).optional(),
  /** This field is absent until a kiosk is enrolled or stolen. */
  roster: rosterSchema.optional(),
  /** This field is absent until a ticket is replaced. */
  replacements: z.array(replacementSchema).readonly().optional(),
  /** The number of the oldest row in each table. */
  firstRows: z.record(z.enum(SNAPSHOT_PART_KINDS).exclude(['head']), rowSchema),
});
