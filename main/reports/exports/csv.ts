import { toWallClock } from '../../../shared/domain/day';
import { formatTypedAmount, getCsvSeparator, listCalendarWords, type SiteFormat } from '../../../shared/i18n/formatters';

/** Without a byte order mark, spreadsheets assume a legacy encoding instead of UTF-8. */
const BYTE_ORDER_MARK = '\uFEFF';
const LINE_END = '\r\n';

/** A cell: text, a number, an amount in cents, a time in ms since 1970, a date such as 2026-12-01, or an id that must stay text. */
export type CsvCell =
  string | number | { readonly cents: number } | { readonly at: number } | { readonly date: string } | { readonly id: string };

/**
 * Builds a CSV file (RFC 4180) for the spreadsheets of the site's region. Dates are in ISO 8601, which all of them read. Text that a
 * spreadsheet would evaluate as a formula is escaped.
 */
export class CsvTable {
  /** They are encoded as they come, because encoding ten seasons at once would pause the kiosk. */
  private readonly parts = [Buffer.from(BYTE_ORDER_MARK)];
  /** The number of rows, not counting the header. */
  rowCount = -1;

  constructor(
    header: readonly string[],
    private readonly format: SiteFormat,
  ) {
    this.add([header]);
  }

  add(rows: readonly (readonly CsvCell[])[]): this {
    this.rowCount += rows.length;
    const lines = rows.map((row) => `${row.map((cell) => this.quote(cell)).join(this.separator)}${LINE_END}`);
    this.parts.push(Buffer.from(lines.join('')));
    return this;
  }

  toBytes(): Buffer {
    return Buffer.concat(this.parts);
  }

  private get separator(): string {
    return getCsvSeparator(this.format.region);
  }

  private quote(cell: CsvCell): string {
    if (cell === '') return cell;
    const text = this.formatCell(cell);
    return /["\r\n]/.test(text) || text.includes(this.separator) ? `"${text.replaceAll('"', '""')}"` : text;
  }

  private formatCell(cell: CsvCell): string {
    if (typeof cell === 'number') return String(cell);
    if (typeof cell === 'string') return escapeText(cell, this.format);
    if ('id' in cell) return escapeId(cell.id);
    if ('date' in cell) return cell.date;
    if ('at' in cell) return new Date(toWallClock(cell.at, this.format.timeZone)).toISOString().slice(0, 19).replace('T', ' ');
    return formatTypedAmount(cell.cents, this.format);
  }
}

/** Matches text that a spreadsheet would turn into a date, such as the age range `6-12`. */
const DATE_PATTERN = /^\d+\s?[-/.]\s?\d+/;

/** Matches text that has a digit, and otherwise only words and the signs of numbers, amounts, dates and times. */
const VALUE_PATTERN = /^(?=.*\d)(?:[\d\p{L}\p{Sc}\s.,:/()%'’-]|(?<=^\s+|e)\+|\+$)+$/iu;
const TRUTH_PATTERN = /^\s*(true|false|wahr|falsch)\s*$/i;

/** Says whether a spreadsheet may convert a text, such as `007`, `Mar 4`, `7 pm` or `TRUE`. It leaves `Gate 1` as it is. */
function looksLikeValue(text: string, { region, currency }: SiteFormat): boolean {
  if (DATE_PATTERN.test(text) || TRUTH_PATTERN.test(text)) return true;
  // The shortest words may be the "e" of an exponent, "pm", or a currency such as "kr".
  const isPartOfValue = (word: string) =>
    word.length <= 2 || word === currency.toLowerCase() || listCalendarWords(region).some((name) => name.startsWith(word));
  return VALUE_PATTERN.test(text) && (text.toLowerCase().match(/\p{L}+/gu) ?? []).every(isPartOfValue);
}

/** Keeps a text from being converted, by a tab before it. The apostrophe before a formula does that too. */
function escapeText(text: string, format: SiteFormat): string {
  const escaped = escapeFormula(text);
  return !escaped.startsWith("'") && looksLikeValue(text, format) ? `\t${escaped}` : escaped;
}

/** Prefixes an id with a tab if a spreadsheet would otherwise convert it. For example, 12.10 would become 12.1, and "mar-4" a date. */
function escapeId(id: string): string {
  return /^(\d|[a-z]{3,9}\W?\d)/i.test(id) ? `\t${id}` : escapeFormula(id);
}

/**
 * Puts an apostrophe before text that starts like a formula. This includes the full-width signs that Japanese spreadsheets accept. It also
 * covers text after a semicolon, tab or line break, because a spreadsheet may start a new cell there.
 */
function escapeFormula(text: string): string {
  return text.replace(/^(?=[\t\r\n])|(^|[;\t\r\n])(?=[=+\-@\uFF1D\uFF0B\uFF0D\uFF20])/g, "$1'");
}

export interface CsvFile {
  readonly name: string;
  readonly bytes: Buffer;
  /** The number of rows, not counting the header. */
  readonly rows: number;
}
