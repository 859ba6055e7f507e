/**
 * A *fact* is the smallest part of a state that two logs can disagree about, such as one price or one clerk's PIN. A hand-in carries its
 * log's facts, and the `merge` command enters them. A fact that a state lacks has the value null.
 */

import { z } from 'zod';
import { kioskIdSchema } from '../../ballot';
import { LATEST_TIME, LIST_CARD_RULES_MAX, LIST_EVENTS_MAX, MAX_CAPACITY, MAX_TICKETS_PER_BUY, REASON_LENGTH_MAX } from '../../constants';
import { clerkIdSchema, clerkNameSchema, permissionsSchema } from '../clerks/clerks';
import { pinHashSchema } from '../clerks/pinHash';
import { holdSchema } from '../events/events';
import { getLinesVersion } from '../events/packagePrices';
import { packageSchema } from '../events/packageSpec';
import { cardRuleSchema, LIST_DIGEST_LENGTH, listIdSchema, listNameSchema } from '../gate/lists';
import { newClerkSchema, requestIdSchema, saleIdSchema, saleSecretSchema } from '../ids';
import { CHECKS_PER_DEPOSIT_MAX, SHIFTS_PER_DEPOSIT_MAX } from '../money/deposit';
import { depositAmountsSchema, depositRecordSchema } from '../money/depositRecord';
import { PAYMENT_KINDS } from '../money/money';
import { centsSchema, MAX_AMOUNT_CENTS, paymentSchema, tickedChecksSchema } from '../money/payment';
import { ticketNumberSchema } from '../reserves/reserves';
import { FEATURES } from '../site/features';
import { categorySchema, nameIdSchema, newEventSchema, newIsoTimeSchema, ticketLineSchema, venueSettingsSchema } from '../site/site';

const fact = <Kind extends string, Key extends z.ZodRawShape, Value extends z.ZodType>(kind: Kind, key: Key, value: Value) =>
  z.strictObject({ kind: z.literal(kind), ...key, value });

export const timeSchema = z.int().min(0).max(LATEST_TIME);
export const codeDigestSchema = z.string().regex(new RegExp(`^[\\w-]{${LIST_DIGEST_LENGTH}}$`));
const flag = z.literal(true).nullable();
const reason = z.string().trim().min(1).max(REASON_LENGTH_MAX);
const stamp = { at: timeSchema, clerk: newClerkSchema };
const approvedStamp = { ...stamp, approver: clerkIdSchema.nullable() };
const position = z.int().min(0).max(MAX_CAPACITY);
const cardRule = cardRuleSchema.extend({
  field: position,
  part: z.strictObject({ start: position, end: position.min(1), length: position.min(1) }).optional(),
});
/** The last entry with a code, or null if it is unused. `leftAt` is set if its holder has checked out, `byCount` if it may move. */
const visit = z
  .strictObject({
    ...stamp,
    kiosk: kioskIdSchema,
    manual: z.literal(true).optional(),
    leftAt: timeSchema.optional(),
    byCount: z.literal(true).optional(),
  })
  .nullable();

const event = { event: nameIdSchema };
const clerk = { clerk: clerkIdSchema };
const list = { list: listIdSchema };
/** Two logs may use one number for different shifts, or one id for different sales. These fields tell them apart. */
const shift = { kiosk: kioskIdSchema, openedAt: timeSchema };
const sale = { sale: saleIdSchema, secret: saleSecretSchema.or(z.literal(0)) };
const spec = newEventSchema.shape;

export const visitFactSchema = z.discriminatedUnion('kind', [
  fact('visit', { ...event, sale: saleIdSchema, number: ticketNumberSchema }, visit),
  fact('guest', { ...event, ...list, digest: codeDigestSchema }, visit),
]);

/** A cash movement. A state has only their sums, so it comes from the history, and is entered as a `shift` command. */
export const movementSchema = fact(
  'movement',
  { ...shift, requestId: requestIdSchema },
  z.discriminatedUnion('direction', [
    z.strictObject({ ...approvedStamp, direction: z.enum(['in', 'out']), cents: centsSchema.min(1), reason }),
    z.strictObject({ ...approvedStamp, direction: z.literal('drop'), cents: centsSchema.min(1) }),
    z.strictObject({ ...approvedStamp, direction: z.literal('take-back'), cents: centsSchema.min(1), drop: requestIdSchema }),
  ]),
);

export const factSchema = z.discriminatedUnion('kind', [
  fact('venue', {}, venueSettingsSchema.pick({ place: true, region: true }).extend({ timeZone: z.string().max(64) })),
  fact('ticketLine', {}, ticketLineSchema.min(1).nullable()),

  fact('event', event, z.literal(true)),
  fact('name', event, spec.name),
  fact('times', event, newEventSchema.pick({ starts: true, allDay: true, ends: true, salesEnd: true }).extend({ postponed: z.boolean() })),
  fact('uid', event, spec.uid.unwrap().nullable()),
  fact('reentry', event, flag),
  fact('keep', event, spec.keep.unwrap().nullable()),
  fact('capacity', event, spec.capacity),
  /** Null if it sells as scheduled. */
  fact('sales', event, z.enum(['closed', 'reopened']).nullable()),
  fact('cancelled', event, flag),
  fact('price', { ...event, category: nameIdSchema }, categorySchema.omit({ id: true }).nullable()),
  fact(
    'hold',
    { ...event, hold: saleIdSchema },
    holdSchema.omit({ id: true }).extend({ n: spec.capacity, until: newIsoTimeSchema }).nullable(),
  ),
  fact('package', { package: nameIdSchema }, packageSchema.omit({ id: true }).nullable()),

  fact('clerk', clerk, clerkNameSchema),
  fact('permissions', clerk, permissionsSchema),
  fact('pin', clerk, pinHashSchema),
  fact('disabled', clerk, flag),

  fact(
    'list',
    list,
    z.strictObject({ name: listNameSchema, events: z.array(nameIdSchema).max(LIST_EVENTS_MAX), takesPlaces: z.boolean() }),
  ),
  fact('cards', list, z.array(cardRule).max(LIST_CARD_RULES_MAX)),
  fact('declined', { ...list, ...event }, flag),
  fact('erased', list, flag),
  /** With `alias`, it says only that this second digest stands for the code, and not whether the code is on the list. */
  fact('code', { ...list, digest: codeDigestSchema, alias: codeDigestSchema.optional() }, flag),
  ...visitFactSchema.options,

  fact('shift', shift, z.strictObject({ float: centsSchema, cashIn: timeSchema, cashOut: timeSchema, drops: timeSchema.optional() })),
  /** The last correction of the starting cash. */
  fact('float', shift, z.strictObject({ ...approvedStamp, float: centsSchema })),
  fact('closing', shift, z.strictObject({ ...stamp, counted: centsSchema, checks: tickedChecksSchema.optional() })),
  fact('recount', shift, z.strictObject({ ...approvedStamp, counted: centsSchema, reason, checks: tickedChecksSchema.optional() })),
  /** One for earlier shifts names none, because there may be thousands. Its `until` says which they are. */
  fact(
    'deposit',
    { requestId: requestIdSchema, madeAt: timeSchema },
    depositRecordSchema.pick({ bag: true, until: true, added: true }).extend({
      clerk: newClerkSchema,
      approver: clerkIdSchema.nullable(),
      shifts: z.array(depositAmountsSchema.extend(shift)).max(SHIFTS_PER_DEPOSIT_MAX),
      checks: z.array(saleIdSchema).max(CHECKS_PER_DEPOSIT_MAX),
      takenBack: z.strictObject({ ...approvedStamp, reason }).optional(),
    }),
  ),
  /** The last edit of a payment. `cents` is what it has added to the drawer. */
  fact(
    'payment',
    sale,
    z.strictObject({
      ...approvedStamp,
      payment: paymentSchema,
      from: z.enum(PAYMENT_KINDS),
      cents: z.int().min(-MAX_AMOUNT_CENTS).max(MAX_AMOUNT_CENTS),
    }),
  ),
  fact(
    'replacement',
    { ...sale, ticketIndex: z.int().min(0).lt(MAX_TICKETS_PER_BUY), newSecret: saleSecretSchema },
    z.strictObject({ ...stamp, kiosk: kioskIdSchema }),
  ),
]);

export type Fact = z.infer<typeof factSchema>;
export type Movement = z.infer<typeof movementSchema>;
export type FactOf<Kind extends Fact['kind']> = Extract<Fact, { kind: Kind }>;

/** Returns the command version that the log needs to take a fact. */
export function getFactVersion(fact: Fact | Movement): number {
  if (fact.kind === 'movement' && fact.value.direction === 'take-back') return FEATURES.dropsTakenBack;
  if (fact.kind === 'movement') return fact.value.direction === 'drop' ? FEATURES.safeDrops : 1;
  if (fact.kind === 'ticketLine') return FEATURES.ticketLine;
  if (fact.kind === 'deposit') return FEATURES.deposits;
  if (fact.kind === 'code' && fact.alias !== undefined) return FEATURES.codeAliases;
  if ((fact.kind === 'visit' || fact.kind === 'guest') && fact.value?.byCount) return FEATURES.countedEntries;
  return Math.max(FEATURES.merges, fact.kind === 'package' ? getLinesVersion(fact.value?.tickets) : 1);
}

/** Returns a text that is the same for two facts if they are about the same thing. */
export function identifyFact({ value: _, ...key }: Fact | Movement): string {
  const names = Object.keys(key).sort() as (keyof typeof key)[];
  return names.map((name) => key[name]).join(' ');
}
