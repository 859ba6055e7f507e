import { z } from 'zod';
import { HOLDER_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../constants';
import { holdSchema } from '../domain/events';
import { saleIdSchema } from '../domain/ids';
import { nameIdSchema } from '../domain/site';
import type { Applied, LoggedDefinition, ResponseTo } from './definition';
import { logView } from './definition';
import { commandFields, recallFields, requestFields } from './fields';
import {
  ParseError,
  parseHoldId,
  parseInteger,
  parseNameId,
  parseRequestOptions,
  REQUEST_OPTIONS,
  singleArgument,
  splitFreeText,
  splitOptions,
} from './parsing';
import { quote } from './typedText';

/** A time of day such as 18:30, which means its next occurrence in the site's time zone. */
const TIME_OF_DAY = /^([01]\d|2[0-3]):[0-5]\d$/;

const op = z.literal('hold');
const n = z.int().min(1).max(MAX_TICKETS_PER_BUY);
const { until, for: holder } = holdSchema.shape;
const release = z.strictObject({ kind: z.literal('release'), hold: saleIdSchema });
const request = z.strictObject({
  op,
  action: z.discriminatedUnion('kind', [
    z.strictObject({
      kind: z.literal('make'),
      /** The event to hold tickets for. The default is the first open event. */
      event: nameIdSchema.optional(),
      n,
      for: holder,
      /** When the hold expires: an ISO 8601 time with offset, or a time of day such as 18:30. */
      until: z.union([until, z.string().regex(TIME_OF_DAY, 'must be a time such as 18:30')]),
    }),
    release,
  ]),
  ...requestFields,
});
const command = z.strictObject({
  op,
  action: z.discriminatedUnion('kind', [z.strictObject({ kind: z.literal('make'), event: nameIdSchema, n, for: holder, until }), release]),
  ...commandFields,
  ...recallFields,
});

export type HoldRequest = z.infer<typeof request>;
export type HoldCommand = z.infer<typeof command>;
export type HoldAction = HoldCommand['action'];
export interface HoldResult extends Applied<'hold'> {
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

/** Holds tickets for a customer until a deadline. Any that are still unsold then return to the pool automatically. */
export const hold = {
  op: 'hold',
  permission: 'sell',
  notDone: 'changed',
  request,
  command,
  help: [
    {
      use: 'hold <n> [event] --until TIME --for NAME',
      does: 'hold tickets for somebody; TIME is for example 18:30; NAME takes the rest of the line',
    },
    { use: 'hold release <hold>', does: 'sell them to anybody again' },
  ],
  parse(words): HoldRequest {
    if (words[0] === 'release') {
      const { positional, options } = splitOptions(words.slice(1), REQUEST_OPTIONS);
      const id = singleArgument(positional, 'say which hold: hold release <hold>, for example hold release 12.1');
      return { op: 'hold', action: { kind: 'release', hold: parseHoldId(id) }, ...parseRequestOptions(options) };
    }
    const { before, text } = splitFreeText(words, 'for', HOLDER_LENGTH_MAX);
    const { positional, options } = splitOptions(before, [...REQUEST_OPTIONS, 'until']);
    const [count, event, ...extra] = positional;
    const time = options.get('until');
    if (count === undefined || time === undefined || text === undefined || extra.length > 0)
      throw new ParseError('say how many, until when and for whom: hold 4 match --until 18:30 --for Smith');
    if (!request.shape.action.options[0].shape.until.safeParse(time).success)
      throw new ParseError(`--until is a time such as 18:30 or 2026-11-28T18:30:00-08:00, not ${quote(time)}`);
    const tickets = parseInteger(count, 'the number of tickets', 1, MAX_TICKETS_PER_BUY);
    const eventField = event === undefined ? {} : { event: parseNameId(event, 'event') };
    return { op: 'hold', action: { kind: 'make', ...eventField, n: tickets, for: text, until: time }, ...parseRequestOptions(options) };
  },
  formatResponse: ({ hold: id, event, n: tickets, until: time, remaining, requestId }: ResponseTo<HoldResult>) =>
    `hold ${id}: ${tickets} of ${event} until ${time}, ${remaining} left for others (${requestId})`,
  view: logView({
    command: ({ op, action }: HoldCommand) => ({ action: { op, action } }),
    result: ({ hold }: HoldResult) => ({ hold }),
    commandText: ({ action: { action } }) =>
      action.kind === 'release'
        ? `hold release ${action.hold}`
        : `hold ${action.n} ${action.event} until ${action.until} for ${action.for}`,
    resultText: ({ hold }) => `hold ${hold}`,
  }),
} as const satisfies LoggedDefinition;
