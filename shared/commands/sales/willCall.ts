import { z } from 'zod';
import { CUSTOMER_NAME_LENGTH_MAX } from '../../constants';
import type { Hold } from '../../domain/events/events';
import { type RequestId, saleIdSchema } from '../../domain/ids';
import { WILL_CALL_ROWS_MAX, type WillCallPage } from '../../domain/sales/willCall';
import { nameIdSchema } from '../../domain/site/site';
import { type CommandDefinition, declareResponse } from '../definition';
import { requestFields } from '../fields.format';

export const willCallQuerySchema = z.strictObject({
  /** Words of the name or of the host's, in any order, or the sale's number. Without any, every sale is listed. */
  text: z.string().max(CUSTOMER_NAME_LENGTH_MAX),
  /** The events to search, in this order. By default, these are all that are not over, the next one first. */
  events: z.array(nameIdSchema).max(WILL_CALL_ROWS_MAX).optional(),
  limit: z.int().min(1).max(WILL_CALL_ROWS_MAX),
  /** Lists the sales that wait before all others, so that those can't use up the limit. */
  waitingFirst: z.literal(true).optional(),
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
  response: declareResponse<WillCallResponse>(),
} as const satisfies CommandDefinition;

const pickUpSchema = z.strictObject({
  op: z.literal('pick-up'),
  sale: saleIdSchema,
  /** Without this, a sale that was picked up in part is refused. */
  rest: z.literal(true).optional(),
  ...requestFields,
});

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
  response: declareResponse<PickUpResponse>(),
} as const satisfies CommandDefinition;
