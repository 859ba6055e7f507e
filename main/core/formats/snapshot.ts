import { z } from 'zod';
import { kioskIdSchema } from '../../../shared/ballot';
import { newKioskFields } from '../../../shared/commands/site/enrol.format';
import { clerkRecordSchema } from '../../../shared/domain/clerks/clerks';
import { resetCodeHashSchema } from '../../../shared/domain/clerks/pinHash';
import { holdSchema } from '../../../shared/domain/events/events';
import { packageSchema } from '../../../shared/domain/events/packageSpec';
import { guestListSchema } from '../../../shared/domain/gate/lists';
import { clerkSchema, logTagSchema, saleSecretSchema } from '../../../shared/domain/ids';
import { depositRecordSchema } from '../../../shared/domain/money/depositRecord';
import { PAYMENT_KINDS } from '../../../shared/domain/money/money';
import { centsSchema } from '../../../shared/domain/money/payment';
import { reservesSchema } from '../../../shared/domain/reserves/reserves';
import { withheldSchema } from '../../../shared/domain/reserves/withheld';
import { KEY_STATES, keyListSchema } from '../../../shared/domain/site/keys';
import { categorySchema, eventSchema, savedVenueSettingsSchema } from '../../../shared/domain/site/site';
import { updatesSchema } from '../../../shared/domain/site/updates';
import type * as paxos from '../../paxos';
import { epochSchema } from './epochs';
import { memberSchema, type Shop, SNAPSHOT_PART_KINDS } from './values';

export { getFirstGovernedSlot, type MembershipEntry, SNAPSHOT_PART_BYTES, toMembershipEntry } from '../../paxos';

export type Snapshot = paxos.Snapshot<Shop['partKind']>;
export type SnapshotPart = paxos.SnapshotPart<Shop['partKind']>;

const rowSchema = z.int().min(0);
const rangesSchema = z.array(z.tuple([z.int().min(1), z.int().min(1)]).readonly()).readonly();
const sumsSchema = z.strictObject({ sales: z.int(), tickets: z.int(), cents: z.int() });
const byPaymentSchema = z.strictObject({
  cash: sumsSchema,
  card: sumsSchema,
  free: sumsSchema,
  check: sumsSchema.optional(),
  invoice: sumsSchema.optional(),
});
const openShiftSchema = z.strictObject({
  shift: z.int().min(1),
  kiosk: kioskIdSchema,
  clerk: z.string().min(1).max(64),
  openedAt: z.int().min(0),
  openedSlot: z.int().min(1),
  /** The cash in the drawer when the shift was opened. */
  float: centsSchema,
  lastCount: centsSchema.nullable(),
  clerks: z.array(z.string().max(64)).readonly(),
  totals: z.strictObject({
    sold: byPaymentSchema,
    /** The refunds made in this shift. */
    back: byPaymentSchema,
    cashIn: z.int().min(0),
    cashOut: z.int().min(0),
    drops: z.int().min(1).optional(),
    dropsBack: z.int().min(1).optional(),
    rounding: z.int(),
  }),
});
export type OpenShift = z.infer<typeof openShiftSchema>;
const correctionFields = {
  shift: z.int().min(1).nullable(),
  cents: z.int(),
  at: z.int().min(0),
  clerk: z.string().min(1).max(64),
  approver: z.string().min(1).max(64).nullable(),
};
const correctionSchema = z.union([
  z.strictObject({ ...correctionFields, sale: z.null(), from: centsSchema, to: centsSchema }),
  z.strictObject({
    ...correctionFields,
    sale: z.string(),
    from: z.enum(PAYMENT_KINDS),
    to: z.enum(PAYMENT_KINDS),
    checks: z.int().optional(),
  }),
]);
const checkCountSchema = z.strictObject({
  found: z.array(z.string()).readonly(),
  foundCents: z.int().min(0),
  missingCents: z.int().min(0),
});
const recountSchema = z
  .strictObject(correctionFields)
  .omit({ cents: true })
  .extend({ shift: z.int().min(1), counted: centsSchema, reason: z.string(), checks: checkCountSchema.optional() });
const takenBackSchema = z.strictObject({ ...correctionFields, shift: z.int().min(1), drop: z.string() });
const countSchema = z.int().min(1).optional();

/** The saved state of one event's ticket pool. See `Pool` for the fields. An optional field is omitted if it is zero, false or empty. */
const poolSchema = z.strictObject({
  spec: eventSchema.extend({
    /** The ticket categories, oldest first. A removed category stays in the list, because old sales refer to it by index. */
    categories: z.array(categorySchema.extend({ removed: z.literal(true).optional() })).min(1),
  }),
  /** False if a manager has closed or cancelled the event. Whether its sales have ended follows from the log's time. */
  open: z.boolean(),
  reopened: z.literal(true).optional(),
  /** Present if a manager opened the event at the log's time `at`, after its sales had ended at `end`. `salesEnd` is its setting then. */
  reopening: z.strictObject({ at: z.int().min(0), end: z.int(), salesEnd: z.string().optional() }).optional(),
  cancelled: z.literal(true).optional(),
  postponed: z.literal(true).optional(),
  /** The slot and the log's time at which the used tickets were last made valid again, and how often that was done. */
  revalidation: z.strictObject({ slot: z.int().min(1), at: z.int().min(0), round: z.int().min(1) }).optional(),
  /** The ranges of unsold ticket numbers. */
  free: rangesSchema,
  /** The number of tickets sold in each category. A row confuses categories beyond the 65,536th, so a count may be negative. */
  taken: z.array(z.int()),
  /** The valid tickets that have a price, and what they were sold for. */
  paid: z.strictObject({ tickets: z.int().min(0), cents: z.int().min(0) }),
  /** The number of people who are inside the venue. */
  inside: countSchema,
  hasScans: z.literal(true).optional(),
  listPlaces: countSchema,
  /** The number of tickets that are withheld from sale because they may already have been sold. */
  heldBack: countSchema,
  withheld: withheldSchema.optional(),
  /** Set if the highest free number is sold first. */
  downward: z.literal(true).optional(),
  holds: z.array(holdSchema).readonly().optional(),
  lapsedHolds: z.array(holdSchema).readonly().optional(),
  /** The number of tickets that are lent to open reserves. */
  lent: countSchema,
  /** Present while the kiosks are being asked to return their reserves for this event. */
  recalled: z
    .strictObject({
      /** The number of tickets that were for sale when the recall began. */
      left: z.int().min(0),
      /** When the recall began, in ms since 1970. */
      at: z.int().min(0),
    })
    .optional(),
  /** The ticket numbers that were removed when the capacity was lowered. */
  gaps: rangesSchema.optional(),
  /** The ticket numbers that were sold twice because a reserve was written off wrongly. */
  soldTwice: z.array(z.int().min(1)).optional(),
});
export type PoolState = z.infer<typeof poolSchema>;

/** A kiosk that was added to the site by an `enrol` command. */
const enrolledKioskSchema = z.strictObject({
  ...newKioskFields,
  /** The clerk who approved the enrolment. */
  clerk: clerkSchema,
  /** When the enrolment was logged, in ms since 1970. */
  at: z.int().min(0),
});
export type EnrolledKiosk = Readonly<z.infer<typeof enrolledKioskSchema>>;

/** The log's keys; see `Roster`. This is not the list of voting members, which is in `membership`. */
const rosterSchema = z.strictObject({
  keys: keyListSchema,
  /** When each key was revoked, and each time that its reason was sharpened. */
  revocations: z.array(z.strictObject({ kiosk: kioskIdSchema, reason: z.enum(KEY_STATES).exclude(['known']), slot: z.int().min(1) })),
  enrolled: z.array(enrolledKioskSchema),
  /** The enrolled kiosks that are still waiting for their first vote. */
  joining: z.array(kioskIdSchema),
  /** The kiosk that is retired once the newest configuration is in force. */
  retiring: kioskIdSchema.nullable(),
  /** For each kiosk, the last slot in which `change remove` withdrew the requests to add it. */
  withdrawals: z.array(z.strictObject({ kiosk: kioskIdSchema, slot: z.int().min(1) })),
});
export type RosterState = z.infer<typeof rosterSchema>;

/** An epoch, with what its hash stands for. */
const epochRecordSchema = epochSchema.extend({
  /** The digests of the log and the clerks, and of the keys and members, when the epoch started. */
  seed: z.string().max(64),
  kiosks: z.string().max(64),
  /** The kiosks whose keys were revoked in its slot. */
  revoked: z.array(kioskIdSchema).readonly(),
});
export type EpochRecord = z.infer<typeof epochRecordSchema>;

/** Records that a ticket was replaced, which gives it a new QR code and invalidates the old one. */
const replacementSchema = z.strictObject({
  /** The sale's row in the sales table. */
  row: rowSchema,
  /** The ticket's position within the sale. */
  ticketIndex: rowSchema,
  /** The secret in the new QR code. */
  secret: saleSecretSchema,
  /** The copy number of the first printout that carries the new QR code. */
  copy: z.int().min(1),
  slot: z.int().min(1),
  at: z.int().min(0),
  kiosk: kioskIdSchema,
  clerk: clerkSchema,
  /** Set if it was made in another log, so that any kiosk of that log may have printed the new code. */
  handedIn: z.literal(true).optional(),
});
export type Replacement = Readonly<z.infer<typeof replacementSchema>>;

/** The tag of the log that begins with the recovery in this slot. */
const logTagRecordSchema = z.strictObject({ slot: z.int().min(2), tag: logTagSchema });
export type LogTag = Readonly<z.infer<typeof logTagRecordSchema>>;

/** The header of a snapshot. It holds all state except the large tables, such as sales, which are stored in separate parts. */
export const snapshotHeaderSchema = z.strictObject({
  format: z.int(),
  slot: z.int().min(1),
  /** The log's time, in ms since 1970. */
  time: z.int().min(0),
  hash: z.string().length(64),
  /** The newest version of the command set that the log may contain. */
  version: z.int().min(1),
  /** The venue settings: currency, time zone, region and name. */
  locality: savedVenueSettingsSchema,
  pools: z.array(poolSchema),
  /** Omitted if there are none. */
  packages: z.array(packageSchema).optional(),
  membership: z
    .array(
      z.strictObject({
        slot: z.int().min(1),
        kind: z.enum(['bootstrap', 'configuration', 'recovery']),
        members: z.array(memberSchema).min(1),
        generation: z.int().min(1),
      }),
    )
    .min(1),
  /** Omitted if the site was never recovered. */
  logTags: z.array(logTagRecordSchema).readonly().optional(),
  clerks: z.array(clerkRecordSchema),
  /** Omitted if the site has no reset code. */
  resetCodeHash: resetCodeHashSchema.optional(),
  updates: updatesSchema.optional(),
  openShifts: z.array(openShiftSchema),
  lastShift: rowSchema,
  /** The corrections of floats and payments. Omitted if there are none. */
  corrections: z.array(correctionSchema).readonly().optional(),
  /** Omitted if there are none. */
  recounts: z.array(recountSchema).readonly().optional(),
  /** The safe drops that were taken back. */
  takenBack: z.array(takenBackSchema).readonly().optional(),
  /** Oldest first. Omitted if there are none. */
  deposits: z.array(depositRecordSchema).readonly().optional(),
  /** How many shifts were closed before the log had deposits. Omitted if none were, or if none of them was banked. */
  olderShifts: countSchema,
  /** The kiosks' offline reserves. This field is absent until the site uses reserves. */
  reserves: reservesSchema.optional(),
  /** The totals of offline sales that reached the log after their shift was closed, by shift number. Omitted if there are none. */
  reportedSince: z.array(z.tuple([z.int().min(1), byPaymentSchema])).optional(),
  roster: rosterSchema.optional(),
  epochs: z.array(epochRecordSchema).readonly(),
  /** The tickets that were replaced. Omitted if there are none. */
  replacements: z.array(replacementSchema).readonly().optional(),
  /** The references of checks and invoices, by the row of their sale. Omitted if there are none. */
  references: z.array(z.tuple([rowSchema, z.string()])).optional(),
  /** The kiosks that have taken over the rest of a pick-up, by the row of its sale. Omitted if there are none. */
  keepers: z.array(z.tuple([rowSchema, kioskIdSchema])).optional(),
  /** The guest lists. Omitted if there are none. */
  lists: z.array(guestListSchema).readonly().optional(),
  /** The number of the oldest row in each table. */
  firstRows: z.record(z.enum(SNAPSHOT_PART_KINDS).exclude(['head']), rowSchema),
});

/** Returns the JSON of a snapshot's header, which may be divided among several parts. */
export function readHeaderText({ parts }: Snapshot): string {
  const decoder = new TextDecoder();
  return parts.flatMap(({ kind, bytes }) => (kind === 'head' ? decoder.decode(bytes, { stream: true }) : [])).join('');
}
