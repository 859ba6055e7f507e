import { z } from 'zod';
import { MAX_EVENTS } from '../../constants';
import { reserveIdSchema } from '../../domain/ids';
import { type Doubt, doubtSchema, type EventRanges, numberRangeSchema, WITHHOLD_RANGES_MAX } from '../../domain/reserves/withheld';
import { FEATURES } from '../../domain/site/features';
import { nameIdSchema } from '../../domain/site/site';
import { countInRanges } from '../../i18n/withheldText';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const itemsSchema = z
  .array(z.strictObject({ event: nameIdSchema, ranges: z.array(numberRangeSchema).min(1).max(WITHHOLD_RANGES_MAX) }))
  .min(1)
  .max(MAX_EVENTS);
const decisionSchemas = [
  /** Withholds what an outvoted kiosk has named beyond its bound. */
  z.strictObject({ kind: z.literal('confirm'), withheld: reserveIdSchema }),
  /** Without `items`, it releases all that `withheld` has. */
  z.strictObject({ kind: z.literal('release'), withheld: reserveIdSchema, items: itemsSchema.optional() }),
] as const;
/** Only kiosks issue this, from data that they have read. */
const takeSchema = z.strictObject({ kind: z.literal('take'), doubt: doubtSchema, items: itemsSchema });

const op = z.literal('withhold');
const requestSchema = z.strictObject({ op, action: z.discriminatedUnion('kind', decisionSchemas), ...requestFields });
const commandSchema = z.strictObject({ op, action: z.discriminatedUnion('kind', [takeSchema, ...decisionSchemas]), ...commandFields });

export type WithholdItems = z.infer<typeof itemsSchema>;
export type WithholdRequest = z.infer<typeof requestSchema>;
export type WithholdCommand = z.infer<typeof commandSchema>;
export type WithholdAction = WithholdCommand['action'];

export interface WithholdResult extends AppliedResult<'withhold'> {
  readonly kind: WithholdAction['kind'];
  /** The id under which the numbers are listed. */
  readonly withheld: string;
  readonly doubt: Doubt;
  /** The numbers that it has withheld or, for a release, put back on sale. */
  readonly numbers: readonly EventRanges[];
  /** How many more wait for a manager's confirmation or, for a release, are sold, lent or out of sale for another reason. */
  readonly rest: number;
}

/** Withholds ticket numbers that a sale may have which the log lacks. A manager can confirm more of them, or release them. */
export const withhold = {
  op: 'withhold',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  getMinVersion: () => FEATURES.withholding,
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<WithholdResult>>(),
  logView: defineLogView({
    command: ({ action }: WithholdCommand) => ({ change: action.kind, ...(action.kind === 'take' && { doubt: action.doubt }) }),
    result: ({ withheld, numbers, rest }: WithholdResult) => ({
      withheld,
      changed: countInRanges(numbers),
      rest,
      ...(numbers.length > 0 && { numbers }),
    }),
  }),
} as const satisfies LoggedDefinition;
