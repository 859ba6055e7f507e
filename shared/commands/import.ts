import { z } from 'zod';
import { reserveSaleSchema } from '../domain/reserves';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from './definition';
import { commandFields, requestFields } from './fields';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, splitOptions } from './parsing';
import { formatSalesReport, type OfflineSalesReport } from './settle';

const opSchema = z.literal('import');
/** `file` is the absolute path of the ledger file, on the machine of the kiosk that handles the request. */
const requestSchema = z.strictObject({ op: opSchema, file: z.string().min(1).max(1_000), ...requestFields });
/** Each command imports one sale. */
const commandSchema = z.strictObject({ op: opSchema, ...commandFields, sale: reserveSaleSchema });

export type ImportRequest = z.infer<typeof requestSchema>;
export type ImportCommand = z.infer<typeof commandSchema>;
export interface ImportResult extends AppliedResult<'import'>, OfflineSalesReport {}

/**
 * Imports the offline sales from a lost kiosk's ledger file. The rest of that kiosk's reserve is not freed, because the file may lack the
 * latest sales.
 */
export const importLedger = {
  op: 'import',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  help: [{ usage: 'import <full path of ledger.db>', description: 'enter the sales that a lost kiosk made from its reserve' }],
  parse(words): ImportRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    if (positional.length === 0) throw new ParseError('say which file: import <full path of ledger.db>');
    return { op: 'import', file: positional.join(' '), ...parseRequestOptions(options) };
  },
  formatResponse: (response: ResponseTo<ImportResult>) => `imported: ${formatSalesReport(response)}`,
  logView: defineLogView({
    command: ({ sale }: ImportCommand) => ({ sellers: [sale.clerk] }),
    result: ({ sales, notes }: ImportResult) => ({ sales, notes }),
    formatCommand: () => 'import',
    formatResult: formatSalesReport,
  }),
} as const satisfies LoggedDefinition;
