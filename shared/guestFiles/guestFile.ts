// What is left of a guest list's file once it is read. This file must not import the reader, or the page would load its libraries.

import { LIST_CODES_MAX } from '../constants';
import { toDateTimeInput } from '../domain/day';
import type { EventState } from '../domain/events';
import { formatTypedDate, type TimeFormat } from '../i18n/formatters';
import { AppError, appError, type LocalizedMessage } from '../i18n/messages';

export type Shop = 'pretix' | 'Hi.Events' | 'alf.io' | 'Eventbrite';

/** The positions of the columns that are read, counting from 0. Null stands for none. */
export interface ColumnChoice {
  readonly code: number | null;
  /** Rows that this column calls cancelled or unpaid are left out. */
  readonly status: number | null;
  /** In the export of a series, this column says which date a code is for. */
  readonly date: number | null;
}

export interface Column {
  /** The column's header or, if it has none, its letter in a spreadsheet. */
  readonly name: string;
  readonly hasCodes: boolean;
  readonly hasDates: boolean;
}

/** How many rows were left out, by reason. */
export interface LeftOut {
  readonly cancelled: number;
  readonly unpaid: number;
  readonly blank: number;
}

/** The rows for one date. */
export interface DateRows {
  /** `2027-10-03` or `2027-10-03T19:00`, in local time. It is empty if no column of dates is read. */
  readonly date: string;
  readonly codes: readonly string[];
  readonly leftOut: LeftOut;
}

/** A file's headers and codes. It has no other cell of the file. */
export interface GuestFile {
  /** The ticket shop that has exported the file, or null for any other table. */
  readonly shop: Shop | null;
  readonly columns: readonly Column[];
  readonly choice: ColumnChoice;
  /** Empty if there is a `problem`. */
  readonly dates: readonly DateRows[];
  /** Why the chosen columns can't be imported. Others may do. */
  readonly problem: LocalizedMessage | null;
}

export interface Selection {
  readonly codes: string[];
  readonly leftOut: LeftOut & { readonly otherDates: number };
}

const DAY_LENGTH = 'YYYY-MM-DD'.length;
/** How many of a file's dates an error names. */
const NAMED_DATES_MAX = 5;

/**
 * Returns the codes for a list with these events: all of them, or in the export of a series, those for the events' date.
 * @throws AppError if the file has a problem, or no codes or too many for these events
 */
export function selectCodes(
  { dates, choice, problem }: GuestFile,
  events: readonly Pick<EventState, 'name' | 'starts'>[],
  site: TimeFormat,
): Selection {
  if (problem !== null) throw new AppError(problem);
  const matches = new Set(choice.date === null ? dates : events.map((event) => findDate(dates, event, site)));
  if (matches.size > 1) throw appError('guests_several_dates');
  const [rows] = matches;
  if (rows === undefined || rows.codes.length === 0) throw appError('guests_none_valid');
  if (rows.codes.length > LIST_CODES_MAX) throw appError('guests_too_many', LIST_CODES_MAX);
  const otherDates = dates.reduce((sum, other) => sum + (other === rows ? 0 : other.codes.length), 0);
  return { codes: [...rows.codes], leftOut: { ...rows.leftOut, otherDates } };
}

/** The time counts only on a day with several games, because a shop may give the time at which the doors open. */
function findDate(dates: readonly DateRows[], { name, starts }: Pick<EventState, 'name' | 'starts'>, site: TimeFormat): DateRows {
  const start = starts === undefined ? '' : toDateTimeInput(starts, site.timeZone);
  const sameDay = dates.filter(({ date }) => date.slice(0, DAY_LENGTH) === start.slice(0, DAY_LENGTH));
  const rows = sameDay.length === 1 ? sameDay[0] : sameDay.find(({ date }) => date === start);
  if (rows !== undefined) return rows;
  const named = (sameDay.length > 0 ? sameDay : dates)
    .map(({ date }) => date)
    .sort()
    .map((date) => formatTypedDate(date, site.region));
  throw appError(
    'guests_other_date',
    name,
    [...named.slice(0, NAMED_DATES_MAX), ...(named.length > NAMED_DATES_MAX ? ['…'] : [])].join('; '),
  );
}
