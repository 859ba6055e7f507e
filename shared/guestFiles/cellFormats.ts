// Turns the value of a workbook's cell into text, by the cell's number format.

import { format, getFormatInfo, isValidFormat } from 'numfmt';
import { DAY_MS, SECOND_MS } from '../constants';

/** A spreadsheet keeps 15 digits of a number. */
const FIRST_INEXACT_NUMBER = 1e15;
/** Excel takes no longer format. */
const PATTERN_LENGTH_MAX = 255;
/** A date is a number of days. These are the numbers of 1 January 1970, for the two years from which a workbook may count. */
const UNIX_EPOCH_DAYS = { 1900: 25_569, 1904: 24_107 };

export type Epoch = keyof typeof UNIX_EPOCH_DAYS;

export interface CellFormat {
  readonly isDate: boolean;
  /** Adds the zeros and the text of the format. Missing if the format is of another kind, or adds nothing. */
  readonly apply?: (value: number | string) => string;
}

export const PLAIN_FORMAT: CellFormat = { isDate: false };

/** Decimals, separators of thousands, percentages and exponents are on no ticket, so a format with any of them is not applied. */
export function toCellFormat(pattern: string): CellFormat {
  if (/^(?:general|@|0|)$/i.test(pattern) || pattern.length > PATTERN_LENGTH_MAX || !isValidFormat(pattern)) return PLAIN_FORMAT;
  const { type, isDate, maxDecimals, grouped, scale } = getFormatInfo(pattern);
  const isZerosAndText = type === 'general' || type === 'text' || (type === 'number' && maxDecimals === 0 && grouped === 0 && scale === 1);
  return isZerosAndText ? { isDate, apply: (value) => format(pattern, value).trim() || String(value) } : { isDate };
}

/** A number that may have lost digits is written as a spreadsheet shows it, which marks it as ruined. */
export function formatNumber(number: number): string {
  return number >= FIRST_INEXACT_NUMBER ? number.toExponential() : String(number);
}

/** Reports whether zeros and text can be added to a number without hiding that it is ruined, or rounding it. */
export function isWholeAndExact(number: number): boolean {
  return Number.isInteger(number) && number >= 0 && number < FIRST_INEXACT_NUMBER;
}

/** A date has no time zone, and is written as if it were in UTC. Half a second is added, because a fraction of a day is inexact. */
export function formatDate(timeMs: number): string {
  return new Date(timeMs + SECOND_MS / 2).toJSON() ?? '';
}

export function toTimeMs(days: number, epoch: Epoch): number {
  return Math.round((days - UNIX_EPOCH_DAYS[epoch]) * DAY_MS);
}
