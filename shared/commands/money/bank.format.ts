import { z } from 'zod';
import { LATEST_TIME, REASON_LENGTH_MAX } from '../../constants';
import { shiftNumberSchema } from '../../domain/ids';
import { type DepositSums, SHIFTS_PER_DEPOSIT_MAX } from '../../domain/money/deposit';
import { addedSchema, bagSchema, depositAmountsSchema, depositCentsSchema } from '../../domain/money/depositRecord';
import { FEATURES } from '../../domain/site/features';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, countSchema, requestFields } from '../fields.format';
import { daySchema } from './deposit';

export const depositNumberSchema = countSchema.min(1);

const makeSchema = z.strictObject({
  kind: z.literal('make'),
  /** What is in the bag. The deposit is refused if its parts come to anything else. */
  total: depositCentsSchema,
  /** By default, all that are in no deposit. The deposit is refused if a shift no longer has the amounts that were `shown`. */
  shifts: z
    .array(z.strictObject({ shift: shiftNumberSchema, shown: depositAmountsSchema.optional() }))
    .max(SHIFTS_PER_DEPOSIT_MAX)
    .optional(),
  bag: bagSchema.optional(),
  added: addedSchema.optional(),
});
/** Says up to which day the shifts from before the update are banked, that day included, or with null that none is. */
const earlierSchema = z.strictObject({ kind: z.literal('earlier'), day: daySchema.nullable() });
const takeBackSchema = z.strictObject({
  kind: z.literal('take-back'),
  deposit: depositNumberSchema,
  reason: z.string().trim().min(1).max(REASON_LENGTH_MAX),
});

const op = z.literal('bank');
const requestSchema = z.strictObject({
  op,
  action: z.discriminatedUnion('kind', [makeSchema, earlierSchema, takeBackSchema]),
  ...requestFields,
});
const commandSchema = z.strictObject({
  op,
  ...commandFields,
  action: z.discriminatedUnion('kind', [
    /** `covers` is the slot up to which no money outside the drawers is left to deposit, if there is one. */
    makeSchema.extend({ covers: countSchema.optional() }),
    /** `until` is the end of `day`, or 0. The kiosk works it out, because applying the log must not depend on time zones. */
    earlierSchema.extend({ until: z.int().min(0).max(LATEST_TIME) }),
    takeBackSchema,
  ]),
});

export type BankRequest = z.infer<typeof requestSchema>;
export type BankCommand = z.infer<typeof commandSchema>;
export interface BankResult extends AppliedResult<'bank'> {
  readonly kind: BankCommand['action']['kind'];
  /** It is null if no earlier shift was banked. */
  readonly deposit: { readonly number: number; readonly name: string; readonly sums: DepositSums; readonly shiftCount: number } | null;
}

/** Records that a bag has gone to the bank, or takes such a record back. No shift is in two deposits. */
export const bank = {
  op: 'bank',
  permission: 'clerks',
  refusalPhrase: 'changed',
  getMinVersion: () => FEATURES.deposits,
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<BankResult>>(),
  logView: defineLogView({
    command: ({ op, action }: BankCommand) => ({ action: { op, action } }),
    result: ({ deposit }: BankResult) => ({ deposit }),
  }),
} as const satisfies LoggedDefinition;
