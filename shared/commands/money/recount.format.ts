import { z } from 'zod';
import { REASON_LENGTH_MAX } from '../../constants';
import { shiftNumberSchema } from '../../domain/ids';
import { centsSchema, namedChecksSchema, tickedChecksSchema } from '../../domain/money/payment';
import type { DrawerCount } from '../../domain/money/shifts';
import { FEATURES } from '../../domain/site/features';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, splitOptions } from '../../terminal/parsing';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';
import { formatDrawerCount, parseCash, parseChecks, parseShiftNumber } from './shift.format';

const USAGE = 'recount <money> --shift N --reason TEXT';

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
  help: [
    { usage: USAGE, description: 'a closed shift was miscounted; its Z report stays as it is' },
    { usage: 'recount ... --checks NUMBER,...|none', description: 'also tick off its checks again' },
  ],
  parse(words, site): RecountRequest {
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'shift', 'checks'], { texts: { reason: REASON_LENGTH_MAX } });
    const counted = parseCash(positional, `say how much cash was in the drawer: ${USAGE}`, site);
    const [shift, reason] = [parseShiftNumber(options), options.get('reason')];
    if (shift === undefined) throw new ParseError('say which shift: --shift N, as `shifts` lists it');
    if (reason === undefined) throw new ParseError('say why: --reason TEXT');
    return { op: 'recount', shift, counted, reason, ...parseChecks(options), ...parseRequestOptions(options) };
  },
  formatResponse: ({ shift, count }: ResponseTo<RecountResult>, site) => `shift ${shift}: recount after ${formatDrawerCount(count, site)}`,
  logView: defineLogView({
    command: ({ shift, counted, reason }: RecountCommand) => ({ shift, counted, reason }),
    result: ({ count }: RecountResult) => ({ count }),
  }),
} as const satisfies LoggedDefinition;
