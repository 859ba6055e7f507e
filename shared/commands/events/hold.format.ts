import { z } from 'zod';
import { CUSTOMER_NAME_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../../constants';
import { holdSchema } from '../../domain/events/events';
import { saleIdSchema } from '../../domain/ids';
import { nameIdSchema, newIsoTimeSchema } from '../../domain/site/site';
import { formatId } from '../../i18n/ticketText';
import {
  ParseError,
  parseEventId,
  parseHoldId,
  parseInteger,
  parseOptional,
  parseRequestOptions,
  REQUEST_OPTIONS,
  requireOneArgument,
  splitOptions,
} from '../../terminal/parsing';
import { parseTimeOrTimeOfDay } from '../../terminal/typedTimes';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, recallFields, requestFields } from '../fields.format';

/** A time of day such as 18:30, which means its next occurrence in the site's time zone. */
const TIME_OF_DAY_PATTERN = /^([01]\d|2[0-3]):[0-5]\d$/;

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
  help: [
    {
      usage: 'hold <n> [event] [--replaces HOLD] --until TIME --for NAME',
      description: 'hold tickets for somebody, or change a hold; TIME is for example 18:30; NAME stays in the log for good',
    },
    { usage: 'hold release <hold>', description: 'sell them to anybody again' },
  ],
  parse(words, site): HoldRequest {
    if (words[0] === 'release') {
      const { positional, options } = splitOptions(words.slice(1), REQUEST_OPTIONS);
      const id = requireOneArgument(positional, 'say which hold: hold release <hold>, for example hold release 12-1');
      return { op: 'hold', action: { kind: 'release', hold: parseHoldId(id) }, ...parseRequestOptions(options) };
    }
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'until', 'replaces'], {
      texts: { for: CUSTOMER_NAME_LENGTH_MAX },
    });
    const text = options.get('for');
    const [countText, event, ...extra] = positional;
    const time = options.get('until');
    if (countText === undefined || time === undefined || text === undefined || extra.length > 0)
      throw new ParseError('say how many, until when and for whom: hold 4 match --until 18:30 --for Smith');
    const until = TIME_OF_DAY_PATTERN.test(time) ? time : parseTimeOrTimeOfDay(time, 'until', site);
    const quantity = parseInteger(countText, 'the number of tickets', 1, MAX_TICKETS_PER_BUY);
    const action = { kind: 'make', event: parseOptional(event, parseEventId), n: quantity, for: text, until } as const;
    const replaces = parseOptional(options.get('replaces'), parseHoldId);
    return { op: 'hold', action: { ...action, ...(replaces && { replaces }) }, ...parseRequestOptions(options) };
  },
  formatResponse: ({ hold: id, event, n: quantity, until: time, remaining }: ResponseTo<HoldResult>, _, nameEvent) =>
    `hold ${formatId(id)}: ${quantity} for ${nameEvent(event)} until ${time}, ${remaining} left for others`,
  logView: defineLogView({
    command: ({ op, action }: HoldCommand) => ({ action: { op, action } }),
    result: ({ hold, event, n }: HoldResult) => ({ hold, event, n }),
  }),
} as const satisfies LoggedDefinition;
