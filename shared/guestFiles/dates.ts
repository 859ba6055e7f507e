// Reads the dates of a series, which a shop writes in the format of its user's language.

const ISO_PATTERN = /\b(\d{4})-(\d\d)-(\d\d)/;
const NUMERIC_PATTERN = /\b(\d\d?)([./-])(\d\d?)\2(\d{4}|\d\d)\b/;
/** `Oct. 3, 2027`, `3 October 2027` and `3. Oktober 2027`. */
const NAMED_MONTH_PATTERN = /(?:\b(\d\d?)\.? (\p{L}{3,9})\.?|(\p{L}{3,9})\.? (\d\d?)(?:st|nd|rd|th)?),? (\d{4})\b/u;
const MONTHS = 'jan feb mar|mär apr may|mai jun jul aug sep oct|okt nov dec|dez'
  .split(' ')
  .map((names) => new RegExp(`^(?:${names})`, 'i'));
const TIME_PATTERN = /^\D{1,5}(\d\d?)(?::(\d\d))?(?::\d\d)?\s?(?:([ap])\.?m)?/i;
const MONTH_COUNT = MONTHS.length;
const NOON = 12;

/**
 * Returns a function that reads a cell of this column as `2027-10-03` or `2027-10-03T19:00`, or returns null if it has no date.
 * @param isAmerican decides whether `10/03/2027` begins with the month, if no cell of the column tells
 */
export function createDateReader(cells: readonly string[], isAmerican: boolean): (cell: string) => string | null {
  const cannotBeMonth = (position: number) => cells.some((cell) => Number(NUMERIC_PATTERN.exec(cell)?.[position]) > MONTH_COUNT);
  const isMonthFirst = cannotBeMonth(3) || (isAmerican && !cannotBeMonth(1));
  return (cell) => {
    const [match, year = 0, month = 0, day = 0] = findDay(cell, isMonthFirst) ?? [];
    if (match === undefined || month < 1 || month > MONTH_COUNT || day < 1 || day > 31) return null;
    return `${year < 100 ? 2000 + year : year}-${pad(month)}-${pad(day)}${readTime(cell.slice(match.index + match[0].length))}`;
  };
}

function findDay(cell: string, isMonthFirst: boolean): [match: RegExpExecArray, year: number, month: number, day: number] | null {
  const iso = ISO_PATTERN.exec(cell);
  if (iso !== null) return [iso, Number(iso[1]), Number(iso[2]), Number(iso[3])];
  const numeric = NUMERIC_PATTERN.exec(cell);
  if (numeric !== null) {
    const [month, day] = isMonthFirst && numeric[2] !== '.' ? [numeric[1], numeric[3]] : [numeric[3], numeric[1]];
    return [numeric, Number(numeric[4]), Number(month), Number(day)];
  }
  const named = NAMED_MONTH_PATTERN.exec(cell);
  return (
    named && [named, Number(named[5]), MONTHS.findIndex((name) => name.test((named[2] ?? named[3])!)) + 1, Number(named[1] ?? named[4])]
  );
}

function readTime(text: string): string {
  const [, hour, minute, half] = TIME_PATTERN.exec(text) ?? [];
  if (minute === undefined && half === undefined) return '';
  const hours = half === undefined ? Number(hour) : (Number(hour) % NOON) + (half.toLowerCase() === 'p' ? NOON : 0);
  return `T${pad(hours)}:${minute ?? '00'}`;
}

function pad(number: number): string {
  return String(number).padStart(2, '0');
}
