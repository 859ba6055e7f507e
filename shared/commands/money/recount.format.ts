import { z } from 'zod';
import { REASON_LENGTH_MAX } from '../../constants';
import { shiftNumberSchema } from '../../domain/ids';
import { centsSchema, namedChecksSchema, tickedChecksSchema } from '../../domain/money/payment';
import type { DrawerCount } from '../../domain/money/shifts';
import { FEATURES } from '../../domain/site/features';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const fields = {
  op: z.literal('recount'),
  shift: shiftNumberSchema,
  /** The cash that was in the drawer when the shift was closed. */
  counted: centsSchema,
  /** The checks that were in it. By default, they stay as they were last ticked off. */
  checks: tickedChecksSchema.optional(),
  reason: z.string().trim().min(1).max(REASON_LENGTH_MAX),
};
const requestSchema = z.strictObject({
  ...fields,
  ...requestFields,
  checks: namedChecksSchema.optional(),
  reason: fields.reason.regex(/[^\s\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}]/u, 'the reason must have a visible character'),
});
const commandSchema = z.strictObject({ ...fields, ...commandFields });

export type RecountRequest = z.infer<typeof requestSchema>;
export type RecountCommand = z.infer<typeof commandSchema>;
export interface RecountResult extends AppliedResult<'recount'> {
  readonly shift: number;
  /** The drawer after the recount. The expected cash includes the changes since closing. */
  readonly count: DrawerCount;
}

/** Records another count of a closed shift's drawer. The Z report stays as it is. An open or unknown shift is refused. */
export const recount = {
  op: 'recount',
  permission: 'clerks',
  refusalPhrase: 'changed',
  getMinVersion: ({ checks }: RecountCommand) => (checks === undefined ? FEATURES.recounts : FEATURES.bankChecks),
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<RecountResult>>(),
  logView: defineLogView({
    command: ({ shift, counted, reason }: RecountCommand) => ({ shift, counted, reason }),
    result: ({ count }: RecountResult) => ({ count }),
  }),
} as const satisfies LoggedDefinition;
