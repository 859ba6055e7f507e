import { useState } from 'react';
import type { PeriodMovements, DrawersReport as Report } from '../../shared/api/drawers';
import type { KioskView } from '../../shared/api/service';
import { defineReductions, listDrawerTables } from '../../shared/reports/drawers';
import { defineShortages } from '../../shared/reports/shortages';
import { defineStatement } from '../../shared/reports/statement';
import type { ReportText } from '../../shared/reports/text';
import { messages } from '../messages';
import { Fold } from '../ui/layout';
import { ScreenTable } from './ReportTables';
import { Statement } from './Statement';

/** Says whose drawers were short or over in a period. */
export function Shortages({ report, text }: { report: Report; text: ReportText }) {
  const table = defineShortages(report, text);
  const texts = messages.reports.shortages;
  if (table.rows.length > 0) return <ScreenTable table={table} text={text} />;
  return (
    <section className="card stack">
      <h3>{table.title}</h3>
      <p className="quiet">{report.shifts.length === 0 ? texts.noShifts : texts.none(report.shifts.length)}</p>
    </section>
  );
}

interface DrawersProps {
  readonly report: Report;
  /** Undefined while they are being loaded. */
  readonly paid: PeriodMovements | undefined;
  readonly view: KioskView;
  readonly text: ReportText;
}

/** Shows a period's statement. The tables behind it are folded away, and are drawn only when somebody opens them. */
export function DrawersReport({ report, paid, view, text }: DrawersProps) {
  const [isOpen, setOpen] = useState(false);
  const texts = messages.reports;
  return (
    <>
      <Statement table={defineStatement(report, view, text)} text={text} />
      <Fold title={texts.audit} summary={texts.auditSummary} open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        {isOpen && (
          <>
            {paid === undefined && <p className="note">{`${messages.shift.movements}: ${messages.common.wait}`}</p>}
            {paid?.hasAllMovements === false && <p className="dialog-warning">{texts.drawerFigures.movementsMissing}</p>}
            {[...listDrawerTables(report, paid, text), defineReductions(report, paid, text)].map((table) => (
              <ScreenTable key={table.title} table={table} text={text} />
            ))}
          </>
        )}
      </Fold>
    </>
  );
}
