import { ANY_TEXT } from '../../../shared/guestFiles/filters';
import { messages } from '../../messages';

const SHOWN_LENGTH_MAX = 60;
/** How a workbook's date is read. A time of midnight says nothing. */
const DATE_PATTERN = /^(\d{4}-\d\d-\d\d)T(?:00:00|(\d\d:\d\d)):00\.\d+Z$/;

/** Cuts the middle out of a long text of the file. Links differ at their end. */
export function shorten(text: string): string {
  return text.length > SHOWN_LENGTH_MAX ? `${text.slice(0, SHOWN_LENGTH_MAX / 2)}…${text.slice(-SHOWN_LENGTH_MAX / 2)}` : text;
}

/** Returns a filter's value as it is shown. */
export function formatValue(value: string): string {
  return value === ''
    ? messages.lists.emptyValue
    : value === ANY_TEXT
      ? messages.lists.anyText
      : shorten(value.replace(DATE_PATTERN, '$1 $2').trim());
}
