import { z } from 'zod';
import { saleIdSchema } from '../../domain/ids';
import { type ItemTickets, withTicketNumbers } from '../../domain/sales/sales';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, loggedTicketsSchema, requestedTicketsSchema, requestFields } from '../fields.format';

const fields = { op: z.literal('replace'), sale: saleIdSchema };
const requestSchema = z.strictObject({ ...fields, ...requestFields, tickets: requestedTicketsSchema.optional() });
const commandSchema = z.strictObject({
  ...fields,
  ...commandFields,
  /** The default is all tickets of the sale that have not been refunded. */
  tickets: loggedTicketsSchema.optional(),
  /** 16 random bytes in hexadecimal, from which each ticket's new secret is derived. */
  seed: z.string().regex(/^[0-9a-f]{32}$/),
});

export type ReplaceRequest = z.infer<typeof requestSchema>;
export type ReplaceCommand = z.infer<typeof commandSchema>;
export interface ReplaceResult extends AppliedResult<'replace'> {
  readonly sale: string;
  readonly items: readonly ItemTickets[];
}
export interface ReplaceResponse extends ResponseTo<ReplaceResult> {
  readonly tickets: readonly number[];
  /** Set if this kiosk could not queue the new tickets for printing, for example because it has no window. */
  readonly notQueued?: true;
}

/** Gives lost or stolen tickets new codes, and prints them. From then on, gates refuse the old codes. */
export const replace = {
  op: 'replace',
  // The `reprint` permission is enough, because replacing a ticket is less risky than reprinting it: a reprint leaves two valid copies.
  permission: 'reprint',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  response: declareResponse<ReplaceResponse>(),
  logView: defineLogView({
    command: ({ sale, tickets }: ReplaceCommand) => ({ sale, ...(tickets && { n: tickets.length }) }),
    result: ({ sale, items }: ReplaceResult) => ({ sale, ...withTicketNumbers(items) }),
  }),
} as const satisfies LoggedDefinition;
