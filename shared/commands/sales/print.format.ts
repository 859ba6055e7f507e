import { z } from 'zod';
import { MAX_TICKETS_PER_BUY } from '../../constants';
import { saleIdSchema } from '../../domain/ids';
import { FEATURES } from '../../domain/site/features';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import {
  commandFields,
  loggedPrintTargetFields,
  offlineFields,
  ownerFields,
  printTargetFields,
  requestFields,
  ticketsOrReceiptRefinement,
} from '../fields.format';

export const CODE_DIGEST_LENGTH = 22;

/** The digest of each ticket's code as this kiosk prints it, in the order of the tickets; see `main/core/tickets/gate/codeDigests.ts`. */
const digestsSchema = z.array(
  z
    .string()
    .length(CODE_DIGEST_LENGTH)
    .regex(/^[\w-]+$/),
);
const fields = {
  op: z.literal('print'),
  sale: saleIdSchema,
  /** Set if the tickets are handed over at will-call. The claim is then refused if they have been picked up, and grants no copy. */
  handOver: z.literal(true).optional(),
  /** With `handOver`, takes the rest of a sale, provided that exactly this many of its tickets are picked up. */
  after: z.int().min(1).max(MAX_TICKETS_PER_BUY).optional(),
};
const requestSchema = z.strictObject({ ...fields, ...printTargetFields, ...requestFields }).refine(...ticketsOrReceiptRefinement);
const commandSchema = z
  .strictObject({
    ...fields,
    ...loggedPrintTargetFields,
    ...commandFields,
    ...offlineFields,
    ...ownerFields,
    digests: digestsSchema.optional(),
  })
  .refine(...ticketsOrReceiptRefinement)
  .refine(({ tickets, digests = tickets }) => digests.length === tickets.length, 'give one digest for each ticket');

export type PrintRequest = z.infer<typeof requestSchema>;
export type PrintCommand = z.infer<typeof commandSchema>;
export interface PrintResult extends AppliedResult<'print'> {
  readonly sale: string;
  /** The copy number of each ticket, or of the receipt: 0 is the original, and n is marked "COPY n". */
  readonly copies: readonly number[];
  /**
   * How many pages are first prints of replacement tickets; omitted if there are none. Such a page has a copy number above 0, but is not
   * marked as a copy.
   */
  readonly replacements?: number;
}
export type PrintResponse = ResponseTo<PrintResult>;

/**
 * Claims tickets or a receipt for printing; nothing is printed without a claim. A ticket's first claim grants the original, and later
 * claims grant copies. If another kiosk owns the sale, even the first claim grants a copy. Only the print queue issues this command.
 */
export const print = {
  op: 'print',
  // Clerks may not issue this directly: by making and releasing print claims, they could print a second original.
  permission: 'operator',
  refusalPhrase: 'printed',
  getMinVersion: ({ handOver, after }: PrintCommand) => (after !== undefined ? FEATURES.partialPickUps : handOver ? FEATURES.pickUps : 1),
  requestSchema,
  commandSchema,
  response: declareResponse<PrintResponse>(),
  logView: defineLogView({
    command: ({ sale, tickets, receipt }: PrintCommand) => ({ sale, n: tickets.length, ...(receipt && { receipt }) }),
    result: ({ sale, copies, replacements }: PrintResult) => ({ sale, copies, ...(replacements && { replacements }) }),
  }),
} as const satisfies LoggedDefinition;
