import { toWallClock } from '../../../shared/domain/day';
import { formatTypedAmount, getCsvSeparator, type SiteFormat } from '../../../shared/i18n/formatters';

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
  private readonly parts: string[] = [BYTE_ORDER_MARK];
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
    this.parts.push(rows.map((row) => `${row.map((cell) => this.quote(cell)).join(this.separator)}${LINE_END}`).join(''));
    return this;
  }

  toText(): string {
    return this.parts.join('');
  }

  private get separator(): string {
    return getCsvSeparator(this.format.region);
  }

  private quote(cell: CsvCell): string {
    const text = this.formatCell(cell);
    return /["\r\n]/.test(text) || text.includes(this.separator) ? `"${text.replaceAll('"', '""')}"` : text;
  }

  private formatCell(cell: CsvCell): string {
    if (typeof cell === 'number') return String(cell);
    if (typeof cell === 'string') return DATE_PATTERN.test(cell) ? `\t${cell}` : escapeFormula(cell);
    if ('id' in cell) return escapeId(cell.id);
    if ('date' in cell) return cell.date;
    if ('at' in cell) return new Date(toWallClock(cell.at, this.format.timeZone)).toISOString().slice(0, 19).replace('T', ' ');
    return formatTypedAmount(cell.cents, this.format);
  }
}

/** Matches text that a spreadsheet would turn into a date, such as the age range `6-12`. */
const DATE_PATTERN = /^\d+\s?[-/.]\s?\d+/;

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
