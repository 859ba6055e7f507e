import { MAX_CAPACITY } from '../../constants';
import { saleIdSchema } from '../../domain/ids';
import { parseId } from '../../i18n/ticketText';
import { ParseError, parseInteger, parseNameId } from '../parsing';
import { quote } from '../typedText';

export const parseEventId = (text: string) => parseNameId(text, 'event');
export const parseCategoryId = (text: string) => parseNameId(text, 'category');

/** Parses a hold id: 12.1, or 12-1 as the window shows it. @throws ParseError */
export function parseHoldId(text: string): string {
  if (!saleIdSchema.safeParse(parseId(text)).success)
    throw new ParseError(`${quote(text)} is not a valid hold: it has a slot and a number, for example 12-1; show --all lists them`);
  return parseId(text);
}

/** Parses `event=N`, where N is a ticket number or a count of tickets. @throws ParseError if either part is invalid */
export function parseEventNumber(word: string): { event: string; n: number } {
  const [event = '', n = ''] = word.split(/=(.*)/s);
  return { event: parseEventId(event), n: parseInteger(n, `${event}=N`, 0, MAX_CAPACITY) };
}
