import type { ReactNode } from 'react';
import type { ReportQuery, SalesReport } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { isSeason, listRefundsDue, listSalesLists } from '../../shared/reports';
import { defineGames } from '../../shared/reports/games';
import { defineRevenueTables } from '../../shared/reports/revenue';
import { createViewText } from '../../shared/reports/text';
import { messages } from '../messages';
import { Tiles } from '../ui/Table';
import { HoursChart } from './HoursChart';
import { Warnings } from './ReportPaper';
import { formatCell, ScreenTable } from './ReportTables';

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
  const hasGames = isSeason(query, games);
  return (
    <>
      <Warnings warnings={listRefundsDue(report, text)} testId="refunds-due" />
      <Tiles tiles={totals.rows.map((row) => ({ ...row, value: formatCell(row.value, text) }))} />
      {report.events.length === 0 ? (
        empty
      ) : (
        <div className="columns">
          <HoursChart hours={report.hours} timeZone={view.site.timeZone} currency={view.site.currency} />
          <ScreenTable table={events} text={text} />
        </div>
      )}
      {hasGames && <ScreenTable table={games} text={text} />}
      <div className="tables">
        {[categories, kiosks, clerks, days.isUnprinted ? hours : days, packages].map((table) => (
          <ScreenTable key={table.title} table={table} text={text} />
        ))}
      </div>
      {listSalesLists(report, text).map((table) => (
        <ScreenTable key={table.title} table={table} text={text} />
      ))}
    </>
  );
}
