import { z } from 'zod';
import { saleIdSchema } from '../domain/ids';
import { copiesText } from '../i18n/ticketText';
import type { Applied, LoggedDefinition, ResponseTo } from './definition';
import { logView } from './definition';
import { commandFields, offlineFields, ownerFields, paperFields, requestFields, ticketsOrReceipt } from './fields';

const fields = { op: z.literal('print'), sale: saleIdSchema, ...paperFields };
const request = z.strictObject({ ...fields, ...requestFields }).refine(...ticketsOrReceipt);
const command = z.strictObject({ ...fields, ...commandFields, ...offlineFields, ...ownerFields }).refine(...ticketsOrReceipt);

export type PrintRequest = z.infer<typeof request>;
export type PrintCommand = z.infer<typeof command>;
export interface PrintResult extends Applied<'print'> {
  readonly sale: string;
  /** For each ticket, or for the receipt: 0 is the original, n is COPY n. */
  readonly copies: readonly number[];
}
export type PrintResponse = ResponseTo<PrintResult>;

/**
 * Claims tickets or a receipt for printing. Nothing is printed without a claim. The first claim of a ticket is for the original, if it
 * comes from the kiosk that sold it. All others are for copies. Only the print queue issues this command.
 */
export const print = {
  op: 'print',
  // Clerks print only through the print queue. A clerk who could make and release claims could print a second original.
  permission: 'operator',
  notDone: 'printed',
  request,
  command,
  formatResponse: ({ sale, copies, requestId }: PrintResponse) => `sale ${sale}: ${copies.length} claimed for the printer (${requestId})`,
  view: logView({
    command: ({ sale, tickets, receipt }: PrintCommand) => ({ sale, n: tickets.length, ...(receipt && { receipt }) }),
    result: ({ sale, copies }: PrintResult) => ({ sale, copies }),
    commandText: ({ sale, n, receipt }) => `print ${receipt ? 'receipt' : n} of ${sale}`,
    resultText: ({ copies }) => copiesText(copies),
  }),
} as const satisfies LoggedDefinition;
