import { z } from 'zod';
import { type RequestId, saleIdSchema } from '../../domain/ids';
import { type CommandDefinition, declareResponse } from '../definition';
import { requestFields, ticketsSchema } from '../fields.format';

const requestSchema = z.strictObject({
  op: z.literal('reprint'),
  sale: saleIdSchema,
  /** The default is all tickets of the sale. */
  tickets: ticketsSchema.optional(),
  ...requestFields,
});

export type ReprintRequest = z.infer<typeof requestSchema>;
export interface ReprintResponse {
  readonly ok: true;
  readonly op: 'reprint';
  readonly requestId: RequestId;
  readonly sale: string;
  /**
   * The expected copy number of each ticket, where 0 is the original. The actual number is higher if another kiosk claims the ticket first.
   */
  readonly copies: readonly number[];
  /** How many pages are expected to be first prints of replacement tickets. Omitted if zero. */
  readonly replacements?: number;
}

export const reprint = {
  op: 'reprint',
  permission: 'reprint',
  requestSchema,
  response: declareResponse<ReprintResponse>(),
} as const satisfies CommandDefinition;
