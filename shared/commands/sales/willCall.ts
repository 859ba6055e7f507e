import { z } from 'zod';
import { CUSTOMER_NAME_LENGTH_MAX } from '../../constants';
import type { Hold } from '../../domain/events/events';
import { type RequestId, saleIdSchema } from '../../domain/ids';
import { WILL_CALL_ROWS_MAX, type WillCallPage, type WillCallSale } from '../../domain/sales/willCall';
import { nameIdSchema } from '../../domain/site/site';
import { formatClockTime, type TimeFormat } from '../../i18n/formatters';
import { pluralize } from '../../i18n/pluralize';
import { formatId } from '../../i18n/ticketText';
import {
  ParseError,
  parseEventId,
  parseOptional,
  parseRequestOptions,
  parseSaleId,
  REQUEST_OPTIONS,
  requireOneArgument,
  splitOptions,
} from '../../terminal/parsing';
import type { CommandDefinition, NameEvent } from '../definition';
import { requestFields } from '../fields.format';

export const willCallQuerySchema = z.strictObject({
  /** Words of the name or of the host's, in any order, or the sale's number. Without any, every sale is listed. */
  text: z.string().max(CUSTOMER_NAME_LENGTH_MAX),
  /** The events to search, in this order. By default, these are all that are not over, the next one first. */
  events: z.array(nameIdSchema).max(WILL_CALL_ROWS_MAX).optional(),
  limit: z.int().min(1).max(WILL_CALL_ROWS_MAX),
});
export type WillCallQuery = z.infer<typeof willCallQuerySchema>;

const listSchema = z.strictObject({
  op: z.literal('will-call'),
  name: willCallQuerySchema.shape.text.optional(),
  /** By default, all events that are not over are searched. */
  event: nameIdSchema.optional(),
});

export type WillCallRequest = z.infer<typeof listSchema>;
export interface WillCallResponse extends WillCallPage {
  readonly ok: true;
  readonly op: 'will-call';
  /** The unpaid holds that match, by event and then by name. */
  readonly holds: readonly (Hold & { readonly event: string })[];
}

export const willCall = {
  op: 'will-call',
  permission: 'sell',
  requestSchema: listSchema,
  help: [
    {
      usage: 'will-call [NAME] [--event EVENT]',
      description: 'the sales kept for pick-up, and the holds; NAME may be a part, or a number',
    },
  ],
  parse(words): WillCallRequest {
    const { positionalText, options } = splitOptions(words, ['event']);
    const name = positionalText.trim();
    if (name.length > CUSTOMER_NAME_LENGTH_MAX) throw new ParseError(`a name has at most ${CUSTOMER_NAME_LENGTH_MAX} letters`);
    return { op: 'will-call', name: name || undefined, event: parseOptional(options.get('event'), parseEventId) };
  },
  formatResponse({ sales, holds, hasMore }: WillCallResponse, site, nameEvent): string {
    const lines = [
      ...sales.map((sale) => formatSale(sale, site, nameEvent)),
      ...holds.map(
        ({ id, for: name, n, event, until }) =>
          `${name}: hold ${formatId(id)}, ${pluralize(n, 'ticket')} for ${nameEvent(event)}; unpaid, held until ${formatClockTime(until, site)}`,
      ),
      ...(hasMore ? ['there are more sales; give a name, or more of it'] : []),
    ];
    return lines.join('\n') || 'nothing found at will-call';
  },
} as const satisfies CommandDefinition;

function formatSale(found: WillCallSale, site: TimeFormat, nameEvent: NameEvent): string {
  const { name, host, sale, tickets, event, otherEvents, pickedUp, isCancelled } = found;
  const others = otherEvents === 0 ? '' : ` and ${pluralize(otherEvents, 'more event')}`;
  const state =
    pickedUp === undefined
      ? isCancelled
        ? 'the event is cancelled; void refunds it'
        : 'waits'
      : `${pickedUp.by === 'print' ? 'picked up' : 'checked in'} at kiosk ${pickedUp.kiosk}, ${formatClockTime(pickedUp.at, site)}`;
  return `${name}${host === undefined ? '' : `, guest of ${host}`}: sale ${formatId(sale)}, ${pluralize(tickets, 'ticket')} for ${nameEvent(event)}${others}; ${state}`;
}

const pickUpSchema = z.strictObject({ op: z.literal('pick-up'), sale: saleIdSchema, ...requestFields });

export type PickUpRequest = z.infer<typeof pickUpSchema>;
export interface PickUpResponse {
  readonly ok: true;
  readonly op: 'pick-up';
  readonly requestId: RequestId;
  readonly sale: string;
  readonly name: string;
  /** How many tickets are printed. */
  readonly n: number;
  /** Set if the printer has not begun in time. The sale then still waits, and another kiosk may hand it over first. */
  readonly queued?: true;
}

export const pickUp = {
  op: 'pick-up',
  permission: 'sell',
  requestSchema: pickUpSchema,
  help: [{ usage: 'pick-up <sale>', description: "hand over a sale that waits at will-call, on this kiosk's printer" }],
  parse(words): PickUpRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    const sale = parseSaleId(requireOneArgument(positional, 'say which sale: pick-up <sale>; will-call NAME finds it'));
    return { op: 'pick-up', sale, ...parseRequestOptions(options) };
  },
  formatResponse: ({ sale, name, n, queued }: PickUpResponse) =>
    queued
      ? `sale ${formatId(sale)} for ${name} is not picked up yet: it waits for the printer; see Printing in the window`
      : `sale ${formatId(sale)} is picked up by ${name}: ${pluralize(n, 'ticket')} on the way to the printer`,
} as const satisfies CommandDefinition;
