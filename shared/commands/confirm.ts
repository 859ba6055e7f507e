import { z } from 'zod';
import { MAX_TICKETS_PER_BUY } from '../constants';
import { saleIdSchema } from '../domain/ids';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from './definition';
import { commandFields, offlineFields, printTargetFields, requestFields, ticketsOrReceipt } from './fields';

const fields = {
  op: z.literal('confirm'),
  sale: saleIdSchema,
  ...printTargetFields,
  /**
   * Set if printing failed, in order to release the print claims. It lists the copy number that each claim was granted. A ticket's claim is
   * not released if the ticket has been claimed again since.
   */
  missing: z.array(z.int().min(0)).max(MAX_TICKETS_PER_BUY).optional(),
};
const requestSchema = z.strictObject({ ...fields, ...requestFields }).refine(...ticketsOrReceipt);
const commandSchema = z.strictObject({ ...fields, ...commandFields, ...offlineFields }).refine(...ticketsOrReceipt);

export type ConfirmRequest = z.infer<typeof requestSchema>;
export type ConfirmCommand = z.infer<typeof commandSchema>;
export interface ConfirmResult extends AppliedResult<'confirm'> {
  readonly sale: string;
}

/**
 * Records that tickets were issued: printed, sent to a printer that gives no proof, or saved as a PDF. No other kiosk then offers to print
 * them. If printing failed, it releases their print claims instead, so that the next print is not marked as a copy. Only the print queue
 * sends it.
 */
export const confirm = {
  op: 'confirm',
  // Clerks may not issue this directly: by making and releasing print claims, they could print a second original.
  permission: 'operator',
  notDone: 'noted',
  request: requestSchema,
  command: commandSchema,
  formatResponse: ({ sale, requestId }: ResponseTo<ConfirmResult>) => `sale ${sale}: noted (${requestId})`,
  view: defineLogView({
    command: ({ sale, tickets, receipt, missing }: ConfirmCommand) => ({
      sale,
      n: tickets.length,
      ...(receipt && { receipt }),
      ...(missing && { missing: true }),
    }),
    result: ({ sale }: ConfirmResult) => ({ sale }),
    commandText: ({ sale, n, receipt, missing }) => `${missing ? 'not printed' : 'issued'} ${receipt ? 'receipt' : n} of ${sale}`,
  }),
} as const satisfies LoggedDefinition;
