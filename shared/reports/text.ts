import { findName } from '../api/orderText';
import type { ReportQuery } from '../api/reports';
import type { KioskView } from '../api/service';
import { toDateInput } from '../domain/day';
import type { CashMovement } from '../domain/money/shifts';
import type { Catalogue } from '../i18n/catalogue';
import { type DateStyle, formatDateTime, formatMoney, formatNumber, keepWhole, type SiteFormat } from '../i18n/formatters';
import type { Column } from './table';

/** Stands for zero, so that the other amounts catch the eye. */
export const NONE = '–';

interface Names {
  kioskName(kiosk: number): string;
  clerkName(clerk: string): string;
}

/**
 * Returns the words of a report, and the functions by which it writes amounts, times and names. If the period lies within one year, its
 * heading names that year, and its dates leave it out. All other dates have theirs.
 */
export function createReportText(messages: Catalogue, site: SiteFormat, { from, to }: ReportQuery, names: Names) {
  const [first, last] = [from ?? 0, (to ?? 1) - 1].map((at) => toDateInput(Math.max(0, at), site.timeZone).slice(0, 4));
  const inNamedYear = first === last ? (from ?? 0) : 0;
  const inStyle = (style: DateStyle) => (at: number) => keepWhole(formatDateTime(at, style, site, messages.languageCode, inNamedYear));
  const money = (cents: number) => formatMoney(cents, site);
  return {
    messages,
    timeZone: site.timeZone,
    money,
    moneyOrNone: (cents: number) => (cents === 0 ? NONE : money(cents)),
    number: (value: number) => formatNumber(value, site.region),
    day: inStyle('dayAndMonth'),
    longDate: inStyle('longDate'),
    time: inStyle('dayAndTime'),
    fullTime: inStyle('fullDateAndTime'),
    clerk: (id: string) => names.clerkName(id),
    kiosk: (id: number) => names.kioskName(id),
    shift: (number: number | null) => (number === null ? messages.reports.drawerFigures.noShift : messages.shift.numbered(number)),
  };
}

export type ReportText = ReturnType<typeof createReportText>;

/** Like `createReportText`, with the names that a kiosk's view has. */
export function createViewText(messages: Catalogue, { site, kiosks, session }: KioskView, query: ReportQuery): ReportText {
  return createReportText(messages, site, query, {
    kioskName: (id) => kiosks.find((kiosk) => kiosk.id === id)?.name ?? messages.common.kiosk(id),
    clerkName: (id) => findName(session.clerks, id),
  });
}

export function shiftColumn(text: ReportText, place: 'name' | 'note'): Column<{ readonly shift: number | null }> {
  return { label: text.messages.tables.shift, place, cell: ({ shift }) => shift, phrase: ({ shift }) => text.shift(shift), csv: 'shift' };
}

export function kioskColumn(text: ReportText): Column<{ readonly kiosk: number }> {
  return { label: text.messages.tables.kiosk, place: 'name', cell: ({ kiosk }) => text.kiosk(kiosk) };
}

export function clerkColumn(text: ReportText, place: 'name' | 'note'): Column<{ readonly clerk: string }> {
  return { label: text.messages.tables.clerk, place, cell: ({ clerk }) => text.clerk(clerk), csv: 'clerk' };
}

/** Returns the columns that say when something was entered, and by whom. */
export function stampColumns(text: ReportText): Column<Pick<CashMovement, 'at' | 'clerk' | 'approver'>>[] {
  const { tables, shift } = text.messages;
  return [
    { label: tables.time, place: 'note', cell: ({ at }) => ({ at }), csv: 'time' },
    clerkColumn(text, 'note'),
    {
      label: tables.approvedBy,
      place: 'note',
      cell: ({ approver }) => (approver === null ? null : text.clerk(approver)),
      phrase: ({ approver }) => approver !== null && shift.approvedBy(text.clerk(approver)),
      csv: 'approvedBy',
    },
  ];
}

export function amountColumn<Row>(label: string, getCents: (row: Row) => number, more: Partial<Column<Row>> = {}): Column<Row> {
  return { label, place: 'figure', cell: (row) => ({ cents: getCents(row) }), ...more };
}

export function countColumn<Row>(label: string, cell: (row: Row) => number | null, more: Partial<Column<Row>> = {}): Column<Row> {
  return { label, place: 'figure', cell, ...more };
}
