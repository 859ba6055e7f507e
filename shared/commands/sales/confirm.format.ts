import { z } from 'zod';
import { MAX_TICKETS_PER_BUY } from '../../constants';
import { saleIdSchema } from '../../domain/ids';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import {
  commandFields,
  countSchema,
  loggedPrintTargetFields,
  offlineFields,
  printTargetFields,
  requestFields,
  ticketsOrReceiptRefinement,
} from '../fields.format';

const fields = { op: z.literal('confirm'), sale: saleIdSchema };
/**
 * Set only if printing failed. It identifies the print claims to release, by the copy number that was granted for each ticket. A claim is
 * not released if its ticket has since been claimed again.
 */
const buildMissingSchema = (copy: z.ZodInt) => z.array(copy).max(MAX_TICKETS_PER_BUY).optional();
const requestSchema = z
  .strictObject({ ...fields, ...printTargetFields, missing: buildMissingSchema(countSchema), ...requestFields })
  .refine(...ticketsOrReceiptRefinement);
const commandSchema = z
  .strictObject({ ...fields, ...loggedPrintTargetFields, missing: buildMissingSchema(z.int().min(0)), ...commandFields, ...offlineFields })
  .refine(...ticketsOrReceiptRefinement);

export type ConfirmRequest = z.infer<typeof requestSchema>;
export type ConfirmCommand = z.infer<typeof commandSchema>;
export interface ConfirmResult extends AppliedResult<'confirm'> {
  readonly sale: string;
}

/**
 * Records the outcome of a print job. Only the print queue issues this command.
 * - On success, the tickets are marked as issued, and other kiosks stop offering to print them. Saving a PDF counts as success, and so does
 *   sending the tickets to a printer that does not acknowledge pages.
 * - On failure, the print claims are released, so that the next attempt is not marked as a copy.
 */
export const confirm = {
  op: 'confirm',
  // Clerks may not issue this directly: by making and releasing print claims, they could print a second original.
  permission: 'operator',
  refusalPhrase: 'noted',
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<ConfirmResult>>(),
  logView: defineLogView({
    command: ({ sale, tickets, receipt, missing }: ConfirmCommand) => ({
      sale,
      n: tickets.length,
      ...(receipt && { receipt }),
      ...(missing && { missing: true }),
    }),
    result: ({ sale }: ConfirmResult) => ({ sale }),
  }),
} as const satisfies LoggedDefinition;
