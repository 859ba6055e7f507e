import type { ReplaceRequest, ReplaceResponse } from '../../commands/sales/replace.format';
import { formatId, formatTickets } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { parseRequestOptions, REQUEST_OPTIONS, requireOneArgument, splitOptions } from '../parsing';
import { parseSaleId, parseTicketOption } from './arguments';

export const replaceWords = {
  help: [
    {
      usage: 'replace <sale> [--ticket [EVENT/]N,...]',
      description: 'print lost tickets with new codes; gates refuse the old ones',
    },
  ],
  parse(words): ReplaceRequest {
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'ticket']);
    const sale = parseSaleId(requireOneArgument(positional, 'say which sale: replace <sale>, for example replace 12-1 --ticket 7'));
    return { op: 'replace', sale, tickets: parseTicketOption(options), ...parseRequestOptions(options) };
  },
  formatResponse: ({ sale, tickets, notQueued }: ReplaceResponse) =>
    `sale ${formatId(sale)}: replaced ${formatTickets(tickets)}; ${notQueued ? 'not printed here, so use Print in a window' : 'passed to the print queue'}`,
} as const satisfies CommandWords;
