import { z } from 'zod';
import { type RequestId, saleIdSchema } from '../../domain/ids';
import { formatId, formatPrintKinds } from '../../i18n/ticketText';
import { parseRequestOptions, parseSaleId, REQUEST_OPTIONS, requireOneArgument, splitOptions } from '../../terminal/parsing';
import type { CommandDefinition } from '../definition';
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
  help: [{ usage: 'reprint <sale>', description: 'print its tickets again, marked COPY n' }],
  parse(words): ReprintRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    const sale = parseSaleId(requireOneArgument(positional, 'say which sale: reprint <sale>, for example reprint 12-1'));
    return { op: 'reprint', sale, ...parseRequestOptions(options) };
  },
  formatResponse: ({ sale, ...prints }: ReprintResponse) =>
    `sale ${formatId(sale)}: ${prints.copies.length} on the way to the printer, ${formatPrintKinds(prints)}`,
} as const satisfies CommandDefinition;
