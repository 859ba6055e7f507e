// A deposit as the state keeps it. Amounts are in cents, and times in ms since 1970.
import { z } from 'zod';
import { LATEST_TIME, REASON_LENGTH_MAX } from '../../constants';
import { clerkSchema, logTagSchema, requestIdSchema, saleIdSchema, shiftNumberSchema } from '../ids';
import { BAG_LENGTH_MAX } from './deposit';
import { centsSchema } from './payment';

/** A bag holds the takings of many drawers, so it may have more than any one amount that is typed. */
const DEPOSIT_CENTS_MAX = 1_000_000_000_000;

export const depositCentsSchema = z.int().min(0).max(DEPOSIT_CENTS_MAX);
/** `cash` is what was counted, less the starting cash. */
export const depositAmountsSchema = z.strictObject({
  cash: z.int().min(-DEPOSIT_CENTS_MAX).max(DEPOSIT_CENTS_MAX),
  drops: depositCentsSchema,
  checks: depositCentsSchema,
});
export const bagSchema = z.string().trim().min(1).max(BAG_LENGTH_MAX);
const reason = z.string().trim().min(1).max(REASON_LENGTH_MAX);
/** Money that was in no drawer. It is positive, because a manager could hide a theft behind a negative amount. */
export const addedSchema = z.strictObject({ cents: centsSchema.min(1), reason });

const time = z.int().min(0).max(LATEST_TIME);
const stamp = { at: time, clerk: clerkSchema, approver: clerkSchema.nullable() };

export const depositRecordSchema = z.strictObject({
  /** With `at`, it tells the deposits of two logs apart. */
  requestId: requestIdSchema,
  ...stamp,
  tag: logTagSchema.optional(),
  bag: bagSchema.optional(),
  until: time.optional(),
  /** `late` is the cash of the offline sales that had come in after the shift's closing by then. */
  shifts: z.array(depositAmountsSchema.extend({ shift: shiftNumberSchema, late: z.int().optional() })).readonly(),
  /** The sales whose checks are in the bag. One for earlier shifts lists none. */
  checks: z.array(saleIdSchema).readonly(),
  added: addedSchema.optional(),
  /** The slot up to which no money outside the drawers was left to deposit. */
  covers: z.int().min(0).optional(),
  takenBack: z.strictObject({ ...stamp, reason }).optional(),
});
export type DepositRecord = Readonly<z.infer<typeof depositRecordSchema>>;
