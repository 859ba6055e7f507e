import { setImmediate } from 'node:timers/promises';
import type { PeriodMovements } from '../../../../shared/api/drawers';
import { findName } from '../../../../shared/api/orderText';
import type { ReportQuery } from '../../../../shared/api/reports';
import type { KioskView } from '../../../../shared/api/service';
import { DAY_MS } from '../../../../shared/constants';
import { toWallClock } from '../../../../shared/domain/day';
import { getCentsPerCurrencyUnit } from '../../../../shared/domain/money/money';
import { chooseSheetSize } from '../../../../shared/domain/sales/paper';
import { getSheetFormats, type SiteFormat } from '../../../../shared/i18n/formatters';
import { listFileWarnings, listTables } from '../../../../shared/reports';
import { defineGames } from '../../../../shared/reports/games';
import { defineJournal, type JournaledReport } from '../../../../shared/reports/journal';
import { type Cell, defineTable, type ReportTable, sumColumns } from '../../../../shared/reports/table';
import type { ReportText } from '../../../../shared/reports/text';
import type { SheetCell, SheetPart } from './xlsx';

/** How many rows are laid out before yielding to the event loop. A sale needs many turns of the loop, and waits for a part in each. */
const ROWS_PER_PART = 25;
const SHEET_NAME_MAX = 31;
/** A spreadsheet counts the days since 30 December 1899. */
const DAYS_BEFORE_1970 = 25_569;
/** A fraction of a day is not exact, and 11:00 must not be cut to 10:59. */
const HALF_MS_IN_DAYS = 0.5 / DAY_MS;

export interface WorkbookContents {
  readonly report: JournaledReport;
  readonly paid: PeriodMovements | undefined;
  readonly query: ReportQuery;
  readonly view: KioskView;
  /** The site's time, in ms since 1970. */
  readonly now: number;
}

/** Lays out a report as sheets: *Games*, *Journal*, each other table that has rows, and what a reader must know about them. */
export async function* listSheets(contents: WorkbookContents, site: SiteFormat, text: ReportText): AsyncIterable<SheetPart> {
  const { report, paid, view } = contents;
  const tables = [defineGames(report, text), defineJournal(report, text), ...listTables(report, paid, view, text)];
  const convert = createConverter(site, text);
  const { common, tables: texts } = text.messages;
  for (const table of [...tables, defineAbout(contents, tables, text)] as ReportTable[]) {
    const { columns, rows } = table;
    const sheet = nameSheet(table.title);
    const labels = columns.map(({ label, place }, index) => (place === 'below' ? `${columns[index - 1]!.label}: ${label}` : label));
    yield { sheet, paper: chooseSheetSize(site), rows: [{ cells: table.notes ? [...labels, texts.notes] : labels }] };
    const toRow = (row: unknown) => {
      const cells = columns.map((column) => convert(column.cell(row)));
      if (table.notes) cells.push(table.notes(row).filter(Boolean).join(' · '));
      return { cells, isBold: table.isSum?.(row) ?? false };
    };
    for (let start = 0; start < rows.length; start += ROWS_PER_PART) {
      await setImmediate();
      yield { sheet, rows: rows.slice(start, start + ROWS_PER_PART).map(toRow) };
    }
    const totals = sumColumns(table);
    if (totals !== null) yield { sheet, rows: [{ cells: [common.total, ...totals.slice(1).map(convert)], isBold: true }] };
  }
}

/** Has the heading, the warnings and the hints of the PDF, so that the other sheets are plain tables. */
function defineAbout({ report, paid, query, view, now }: WorkbookContents, tables: readonly ReportTable[], text: ReportText) {
  const { tables: texts, reports } = text.messages;
  const rows: (readonly [string, Cell])[] = [
    [texts.about.site, view.site.place || view.site.id],
    [texts.event, query.event === undefined ? reports.allEvents : findName(view.events, query.event)],
    [texts.about.from, query.from === undefined ? null : { day: query.from }],
    [texts.about.to, query.to === undefined ? null : { day: Math.max(0, query.to - 1) }],
    [texts.about.asOf, { at: now }],
    [texts.about.timeZone, text.timeZone],
    ...listFileWarnings(report, paid, view, text, now).map((warning) => [texts.about.warning, warning] as const),
    ...tables.flatMap(({ title, hint }) => (hint ? [[title, hint] as const] : [])),
  ];
  return defineTable(
    rows.filter(([, value]) => value !== null),
    {
      title: texts.about.title,
      columns: [
        { label: texts.line, place: 'name', cell: ([label]) => label },
        { label: texts.note, place: 'note', cell: ([, value]) => value },
      ],
    },
  );
}

/** A sheet's name is short, and lacks the characters that a formula uses to refer to it. */
function nameSheet(title: string): string {
  const name = title.replace(/[[\]/\\:*?]/g, ' ');
  return name.length <= SHEET_NAME_MAX ? name : `${name.slice(0, SHEET_NAME_MAX).replace(/\s+\S*$|.$/, '')}…`;
}

/** Returns the function that types a cell. A spreadsheet knows no time zones, so times are those of the site's clocks. */
function createConverter(site: SiteFormat, { messages }: ReportText): (cell: Cell) => SheetCell {
  const [formats, centsInUnit] = [getSheetFormats(site), getCentsPerCurrencyUnit(site.currency)];
  const toSerial = (at: number) => toWallClock(at, site.timeZone) / DAY_MS + DAYS_BEFORE_1970;
  const toDay = (at: number): SheetCell => [Math.floor(toSerial(at)), formats.date];
  const toTime = (at: number): SheetCell => [toSerial(at) + HALF_MS_IN_DAYS, formats.time];
  return (cell) => {
    if (cell === null || typeof cell !== 'object') return cell;
    if ('cents' in cell) return [cell.cents / centsInUnit, formats.money];
    if ('day' in cell) return toDay(cell.day);
    if (!('startOf' in cell)) return toTime('at' in cell ? cell.at : cell.hour);
    const { starts, postponed, allDay } = cell.startOf;
    if (postponed || starts === undefined) return postponed ? messages.events.phases.postponed : null;
    return (allDay ? toDay : toTime)(Date.parse(starts));
  };
}
