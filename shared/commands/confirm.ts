import { z } from 'zod';
import { MAX_TICKETS_PER_BUY } from '../constants';
import { saleIdSchema } from '../domain/ids';
import type { Applied, LoggedDefinition, ResponseTo } from './definition';
import { logView } from './definition';
import { commandFields, offlineFields, paperFields, requestFields, ticketsOrReceipt } from './fields';

const fields = {
  op: z.literal('confirm'),
  sale: saleIdSchema,
  ...paperFields,
  /** Set if no paper came out. It lists the copy number of each claim to release. A claim stays if a later one has been made. */
  missing: z.array(z.int().min(0)).max(MAX_TICKETS_PER_BUY).optional(),
};
const request = z.strictObject({ ...fields, ...requestFields }).refine(...ticketsOrReceipt);
const command = z.strictObject({ ...fields, ...commandFields, ...offlineFields }).refine(...ticketsOrReceipt);

export type ConfirmRequest = z.infer<typeof request>;
export type ConfirmCommand = z.infer<typeof command>;
export interface ConfirmResult extends Applied<'confirm'> {
  readonly sale: string;
}

/**
 * Records that tickets were printed, so that no other kiosk offers to print them, or that they were not, so that the next print is not
 * marked as a copy. Only the print queue issues this command.
 */
export const confirm = {
  op: 'confirm',
  // Clerks print only through the print queue. A clerk who could make and release claims could print a second original.
  permission: 'operator',
  notDone: 'noted',
  request,
  command,
  formatResponse: ({ sale, requestId }: ResponseTo<ConfirmResult>) => `sale ${sale}: noted (${requestId})`,
  view: logView({
    command: ({ sale, tickets, receipt, missing }: ConfirmCommand) => ({
      sale,
      n: tickets.length,
      ...(receipt && { receipt }),
      ...(missing && { missing: true }),
    }),
    result: ({ sale }: ConfirmResult) => ({ sale }),
    commandText: ({ sale, n, receipt, missing }) => `${missing ? 'not ' : ''}printed ${receipt ? 'receipt' : n} of ${sale}`,
  }),
} as const satisfies LoggedDefinition;
