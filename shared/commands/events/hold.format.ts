import { z } from 'zod';
import { MAX_TICKETS_PER_BUY } from '../../constants';
import { holdSchema } from '../../domain/events/events';
import { saleIdSchema } from '../../domain/ids';
import { nameIdSchema, newIsoTimeSchema } from '../../domain/site/site';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, recallFields, requestFields } from '../fields.format';

/** A time of day such as 18:30, which means its next occurrence in the site's time zone. */
export const TIME_OF_DAY_PATTERN = /^([01]\d|2[0-3]):[0-5]\d$/;

const opSchema = z.literal('hold');
const quantitySchema = z.int().min(1).max(MAX_TICKETS_PER_BUY);
const { until: untilSchema, for: holderSchema } = holdSchema.shape;
/** The hold that gets these terms, and keeps its id. Without it, the hold is new. */
const replacesSchema = saleIdSchema.optional();
const releaseSchema = z.strictObject({ kind: z.literal('release'), hold: saleIdSchema });
const requestSchema = z.strictObject({
  op: opSchema,
  action: z.discriminatedUnion('kind', [
    z.strictObject({
      kind: z.literal('make'),
      /** The event to hold tickets for. The default is the next event that has tickets on sale. */
      event: nameIdSchema.optional(),
      n: quantitySchema,
      for: holderSchema,
      /** When the hold expires: an ISO 8601 time with offset, or a time of day such as 18:30. */
      until: z.union([newIsoTimeSchema, z.string().regex(TIME_OF_DAY_PATTERN, 'must be a time such as 18:30')]),
      replaces: replacesSchema,
    }),
    releaseSchema,
  ]),
  ...requestFields,
});
const commandSchema = z.strictObject({
  op: opSchema,
  action: z.discriminatedUnion('kind', [
    z.strictObject({
      kind: z.literal('make'),
      event: nameIdSchema,
      n: quantitySchema,
      for: holderSchema,
      until: untilSchema,
      replaces: replacesSchema,
    }),
    releaseSchema,
  ]),
  ...commandFields,
  ...recallFields,
});

export type HoldRequest = z.infer<typeof requestSchema>;
export type HoldCommand = z.infer<typeof commandSchema>;
export type HoldAction = HoldCommand['action'];
export interface HoldResult extends AppliedResult<'hold'> {
  /** The id of the hold, for example 12.1. */
  readonly hold: string;
  readonly event: string;
  /** The number of tickets that were held or released. */
  readonly n: number;
  /** When the hold expires, as ISO 8601 with offset. */
  readonly until: string;
  /** How many tickets remain on sale to other customers. */
  readonly remaining: number;
}

/** Holds tickets for a customer until a deadline. At the deadline, any unsold tickets return to the pool automatically. */
export const hold = {
  op: 'hold',
  permission: 'sell',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<HoldResult>>(),
  logView: defineLogView({
    command: ({ op, action }: HoldCommand) => ({ action: { op, action } }),
    result: ({ hold, event, n }: HoldResult) => ({ hold, event, n }),
  }),
} as const satisfies LoggedDefinition;
