// A command reads a time with the two functions that the window's date fields use, so that both accept the same texts.

import { fromDateTimeInput } from '../domain/day';
import { newIsoTimeSchema } from '../domain/site/site';
import { formatDateTime, formatTypedDate, parseTypedDate, type TimeFormat } from '../i18n/formatters';
import { FormatRequiredError, ParseError } from './parsing';
import { quote } from './typedText';

const EXAMPLE_DAY = '2027-11-28';
const EXAMPLE = `${EXAMPLE_DAY}T19:00`;

/**
 * Parses a date and a time of day into ISO 8601 with offset. Without an offset, it is the site's local time.
 * @throws ParseError if the text is incomplete, or no real date
 * @throws FormatRequiredError if it has no offset, and `site` is null
 */
export function parseDateAndTime(text: string, option: string, site: TimeFormat | null): string {
  return readDateAndTime(text, site) ?? refuse(text, option, `a date and a time, such as ${formatExamples(site!)}`);
}

/** Like `parseDateAndTime`, but also takes a time of day alone, and returns that as 18:30. */
export function parseTimeOrTimeOfDay(text: string, option: string, site: TimeFormat | null): string {
  const time = readDateAndTime(text, site) ?? parseTypedDate(`${EXAMPLE_DAY} ${text}`, true, site!.region)?.slice(-'18:30'.length);
  if (time !== undefined) return time;
  const timeOfDay = formatDateTime(`${EXAMPLE}Z`, 'time', { ...site!, timeZone: 'UTC' });
  return refuse(text, option, `a time, such as "${timeOfDay}", ${formatExamples(site!)}`);
}

/** Like `parseDateAndTime`, but returns null for a text that is no date and time. */
export function readDateAndTime(text: string, site: TimeFormat | null): string | null {
  if (newIsoTimeSchema.safeParse(text).success) return text;
  if (site === null) throw new FormatRequiredError();
  const local = parseTypedDate(text, true, site.region);
  return local && fromDateTimeInput(local, site.timeZone);
}

function formatExamples({ region }: TimeFormat): string {
  return `"${formatTypedDate(EXAMPLE, region)}" or ${EXAMPLE}`;
}

function refuse(text: string, option: string, expected: string): never {
  throw new ParseError(`--${option} is ${expected}, not ${quote(text)}`);
}
