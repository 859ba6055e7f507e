import type { ReactNode } from 'react';
import type { ReportQuery, SalesReport } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { isSeason, listRefundsDue, listSalesLists } from '../../shared/reports';
import { defineGames } from '../../shared/reports/games';
import { defineRevenueTables } from '../../shared/reports/revenue';
import { createViewText } from '../../shared/reports/text';
import { messages } from '../messages';
import { Facts, Tiles } from '../ui/Table';
import { HoursChart } from './HoursChart';
import { Warnings } from './ReportPaper';
import { formatCell, ScreenTable, toScreenTable } from './ReportTables';

interface RevenueProps {
  readonly report: SalesReport;
  readonly query: ReportQuery;
  readonly view: KioskView;
  /** Stands in for the tables if nothing was sold. */
  readonly empty: ReactNode;
}

/** The part of a report that says what was sold. */
export function RevenueReport({ report, query, view, empty }: RevenueProps) {
  const text = createViewText(messages, view, query);
  const games = defineGames(report, text);
  const { totals, events, categories, clerks, kiosks, days, hours, packages } = defineRevenueTables(report, text);
  // A single row would only repeat the totals, so the screen shows just its name. An hour says nothing without its figures.
  const breakdowns = [events, categories, clerks, kiosks];
  const singles = breakdowns.filter(({ rows }) => rows.length === 1);
  return (
    <>
      <Warnings warnings={listRefundsDue(report, text)} testId="refunds-due" />
      {isSeason(query, games) && <ScreenTable table={games} text={text} />}
      <Tiles tiles={totals.rows.map((row) => ({ ...row, value: formatCell(row.value, text) }))} />
      {singles.length > 0 && (
        <div className="card breakdown">
          <Facts facts={singles.map((table) => [table.title, toScreenTable(table, text).rows[0]![0]])} />
        </div>
      )}
      {report.events.length === 0 ? (
        empty
      ) : (
        <div className="tables">
          {breakdowns.map((table) => !singles.includes(table) && <ScreenTable key={table.title} table={table} text={text} />)}
          <ScreenTable table={days.isUnprinted ? hours : days} text={text} />
          <HoursChart hours={report.hours} timeZone={view.site.timeZone} currency={view.site.currency} />
          <ScreenTable table={packages} text={text} />
        </div>
      )}
      {listSalesLists(report, text).map((table) => (
        <ScreenTable key={table.title} table={table} text={text} />
      ))}
    </>
  );
}
