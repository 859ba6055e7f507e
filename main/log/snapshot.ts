import { z } from 'zod';
import { kioskIdSchema, type Slot } from '../../shared/ballot';
import { holdSchema } from '../../shared/commands/fields';
import { ALPHA } from '../../shared/constants';
import { clerkNameSchema, permissionsSchema, pinHashSchema } from '../../shared/domain/clerks';
import { centsSchema } from '../../shared/domain/payment';
import { reservesSchema } from '../../shared/domain/reserves';
import { categorySchema, eventSchema, localitySchema, nameIdSchema } from '../../shared/domain/site';
import { type Member, memberSchema, type Value } from './values';

/** Most bytes of a part. */
export const SNAPSHOT_PART_BYTES = 128 * 1024;

/** A part holds a piece of the head, which is JSON, or rows of a table. */
export const SNAPSHOT_PART_KINDS = ['head', 'sales', 'undone', 'admissions', 'shifts', 'lasting', 'refusals'] as const;
export type SnapshotPartKind = (typeof SNAPSHOT_PART_KINDS)[number];

export interface SnapshotPart {
  readonly kind: SnapshotPartKind;
  /** Never changed, because snapshots share their unchanged parts. */
  readonly bytes: Uint8Array;
}

/** The application's state after a slot. It is saved on disk, and sent to kiosks that are far behind. */
export interface Snapshot {
  readonly slot: Slot;
  /** State hash at the slot. */
  readonly hash: string;
  readonly parts: readonly SnapshotPart[];
}

/** An entry of the log that sets the members. A replica needs these also below a snapshot. */
export interface MembershipEntry {
  readonly slot: Slot;
  readonly kind: 'founding' | 'configuration' | 'recovery';
  readonly members: readonly Member[];
  /** 1 after the founding. Each recovery begins the next one. */
  readonly generation: number;
  /** The time of a recovery, in ms since 1970. */
  readonly at?: number | undefined;
}

/** The first slot that the members of this entry decide. */
export function governsFrom({ slot, kind }: Pick<MembershipEntry, 'slot' | 'kind'>): Slot {
  return kind === 'founding' ? 1 : kind === 'recovery' ? slot + 1 : slot + ALPHA;
}

/**
 * The membership that an entry sets, or null. A configuration changes nothing while an earlier one is pending: two leaders may each
 * have proposed one, and the next leader has to propose both.
 * @param before the previous membership
 */
export function toMembershipEntry(
  slot: Slot,
  value: Value,
  before: { readonly generation: number; readonly from: Slot } | null,
): MembershipEntry | null {
  switch (value.kind) {
    case 'founding':
      return { slot, kind: 'founding', members: value.members, generation: 1 };
    case 'configuration':
      return before === null || slot < before.from
        ? null
        : { slot, kind: 'configuration', members: value.members, generation: before.generation };
    case 'recovery':
      return { slot, kind: 'recovery', members: value.members, generation: value.generation, at: value.at };
    case 'batch':
    case 'version':
    case 'no-op':
      return null;
  }
}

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
