import type { ReprintRequest, ReprintResponse } from '../../commands/sales/reprint';
import { formatId, formatPrintKinds } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { parseRequestOptions, REQUEST_OPTIONS, requireOneArgument, splitOptions } from '../parsing';
import { parseSaleId } from './arguments';

export const reprintWords = {
  help: [{ usage: 'reprint <sale>', description: 'print its tickets again, marked COPY n' }],
  parse(words): ReprintRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    const sale = parseSaleId(requireOneArgument(positional, 'say which sale: reprint <sale>, for example reprint 12-1'));
    return { op: 'reprint', sale, ...parseRequestOptions(options) };
  },
  formatResponse: ({ sale, ...prints }: ReprintResponse) =>
    `sale ${formatId(sale)}: ${prints.copies.length} on the way to the printer, ${formatPrintKinds(prints)}`,
} as const satisfies CommandWords;
