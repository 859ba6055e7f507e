import { z } from 'zod';
import { MAX_TICKETS_PER_BUY } from '../../constants';
import { saleIdSchema } from '../../domain/ids';
import { ticketNumberSchema } from '../../domain/reserves/reserves';
import { PASSES_MAX, type PassPlan, passSchema } from '../../domain/sales/passList';
import { nameIdSchema } from '../../domain/site/site';
import { type CommandDefinition, declareResponse } from '../definition';
import { requestFields } from '../fields.format';

const listFields = {
  /** The default is the next event on sale. */
  event: nameIdSchema.optional(),
  /** The price of the comps. It may be left out if the event has only one. */
  category: nameIdSchema.optional(),
  passes: z.array(passSchema).min(1).max(PASSES_MAX),
};
const previewRequestSchema = z.strictObject({ op: z.literal('pass-list-preview'), ...listFields });
/** It has no id. It says what the guests should have, so a repeat does only what is still missing. */
const requestSchema = z.strictObject({
  op: z.literal('pass-list'),
  ...listFields,
  /** The tickets to refund, from the `surplus` of a preview. Any that is no longer surplus stays valid. */
  refunds: z
    .array(z.strictObject({ sale: saleIdSchema, tickets: z.array(ticketNumberSchema).min(1).max(MAX_TICKETS_PER_BUY).readonly() }))
    .max(2 * PASSES_MAX)
    .optional(),
  clerk: requestFields.clerk,
});

export type PassListPreviewRequest = z.infer<typeof previewRequestSchema>;
export type PassListRequest = z.infer<typeof requestSchema>;

export interface PassListPreview extends PassPlan {
  readonly ok: true;
  readonly op: 'pass-list-preview';
  readonly event: string;
  readonly eventName: string;
  readonly category: string;
  readonly categoryName: string;
}

export interface PassListResponse {
  readonly ok: true;
  readonly op: 'pass-list';
  readonly event: string;
  /** How many tickets this request has made and refunded. What another kiosk did at the same moment is not counted. */
  readonly added: number;
  readonly refunded: number;
}

/** Gives each guest of a list the comps that they lack, in a sale that is kept for pick-up. */
export const passList = {
  op: 'pass-list',
  permission: 'clerks',
  requestSchema,
  response: declareResponse<PassListResponse>(),
} as const satisfies CommandDefinition;

/** Checks a pass list, and says what its import would change. It changes nothing. */
export const passListPreview = {
  op: 'pass-list-preview',
  permission: 'events',
  requestSchema: previewRequestSchema,
  response: declareResponse<PassListPreview>(),
} as const satisfies CommandDefinition;
