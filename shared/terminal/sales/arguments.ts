import { MAX_CAPACITY } from '../../constants';
import { saleIdSchema } from '../../domain/ids';
import { parseId } from '../../i18n/ticketText';
import { parseEventId } from '../events/arguments';
import { type Options, ParseError, parseInteger } from '../parsing';
import { quote } from '../typedText';

/** Parses a sale id: 12.1, or 12-1 as it is printed. @throws ParseError */
export function parseSaleId(text: string): string {
  if (!saleIdSchema.safeParse(parseId(text)).success)
    throw new ParseError(`${quote(text)} is not a valid sale: it has a slot and a number, for example 12-1`);
  return parseId(text);
}

/** Parses `--ticket 3,gala/4`. Returns undefined if the option is absent. @throws ParseError if it is invalid */
export function parseTicketOption(options: Options): ReturnType<typeof parseTicket>[] | undefined {
  return options.get('ticket')?.split(',').map(parseTicket);
}

/** Parses a ticket number, which may be preceded by an event, as in `gala/4`. @throws ParseError if either part is invalid */
export function parseTicket(text: string): { event?: string; number: number } {
  const [digits = '', event, ...extra] = text.split('/').reverse();
  if (extra.length > 0) throw new ParseError(`--ticket is a number or event/number, not ${quote(text)}`);
  const number = parseInteger(digits, '--ticket', 1, MAX_CAPACITY);
  return event === undefined ? { number } : { event: parseEventId(event), number };
}
