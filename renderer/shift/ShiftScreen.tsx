import { useQuery } from '@tanstack/react-query';
import { ArrowDownToLine, ArrowUpFromLine, FileText, LockKeyhole } from 'lucide-react';
import { useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import { cashSinceClosing } from '../../shared/i18n/shiftText';
import { routeQuery } from '../api/queries';
import { DrawerDialog, type DrawerOperation } from '../features/DrawerDialog';
import { CsvButton, PdfButton } from '../features/ExportButton';
import { findName } from '../features/orderText';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { formatMoney, formatTimestamp } from '../ui/format';
import { EmptyState, PageHeader } from '../ui/layout';
import { CountDialog } from './CountDialog';
import { PrintReportButton } from './ReportPrinting';
import { ShiftReport } from './ShiftReport';

const SHIFTS_MAX = 50;

export function ShiftScreen({ view }: { view: KioskView }) {
  const { session, site } = view;
  const [drawerStep, setDrawerStep] = useState<DrawerOperation | null>(null);
  const [isCounting, setCounting] = useState(false);
  /** The shift that was chosen from the list or has just been closed here. If it is null, the clerk's open shift is shown. */
  const [selectedShiftNumber, setSelectedShiftNumber] = useState<number | null>(null);
  // When the clerk's next shift is opened, on this screen or elsewhere, switch to the new shift.
  const [latestShiftNumber, setLatestShiftNumber] = useState(session.shift?.shift);
  if (session.shift !== null && session.shift.shift !== latestShiftNumber && !isCounting) {
    setLatestShiftNumber(session.shift.shift);
    setSelectedShiftNumber(null);
  }
  // A shift that was opened offline may get its number while it is selected.
  if (selectedShiftNumber === 0 && session.shift?.shift) setSelectedShiftNumber(session.shift.shift);
  const shownNumber = selectedShiftNumber ?? session.shift?.shift ?? null;
  const { data: report = null, error: reportError } = useQuery({
    ...routeQuery('shiftReport', shownNumber ?? 0),
    enabled: shownNumber !== null,
  });
  const startCount = (shift: number) => {
    // Keep to this shift, so that its Z report is shown once it is closed.
    setSelectedShiftNumber(shift);
    setCounting(true);
  };
  const mayListShifts = hasAccess(session, ['reports']);
  const { data: shifts = null, error } = useQuery({
    ...routeQuery('shifts', { before: null, limit: SHIFTS_MAX }),
    enabled: mayListShifts,
  });

  const kioskName = (id: number) => messages.flows.named(id, view.kiosks.find((kiosk) => kiosk.id === id)?.name ?? `Kiosk ${id}`);
  /** An open shift of another clerk or kiosk, if one is shown. The header then has the button for that shift, not for the clerk's own. */
  const otherShift = report?.closed === null && shownNumber !== session.shift?.shift ? report : null;
  return (
    <div className="page shift">
      <PageHeader title={messages.shift.title}>
        {otherShift !== null && (
          <Button icon={LockKeyhole} disabled={!session.clerk?.permissions.includes('clerks')} onClick={() => startCount(otherShift.shift)}>
            {messages.shift.closeFor(otherShift.shift)}
          </Button>
        )}
        {session.shift === null && (
          <Button kind="primary" disabled={!hasAccess(session, ['sell'])} onClick={() => setDrawerStep('open')}>
            {messages.shift.open}
          </Button>
        )}
        {session.shift !== null && otherShift === null && (
          <>
            <Button icon={ArrowDownToLine} onClick={() => setDrawerStep('in')}>
              {messages.shift.in}
            </Button>
            <Button icon={ArrowUpFromLine} onClick={() => setDrawerStep('out')}>
              {messages.shift.out}
            </Button>
            <Button kind="primary" icon={LockKeyhole} onClick={() => startCount(session.shift!.shift)}>
              {messages.shift.close}
            </Button>
          </>
        )}
      </PageHeader>
      <ErrorLine error={error ?? reportError} />
      <div className="shift-columns">
        <div className="card shift-shown stack-wide scroll printable">
          {shownNumber === null && (
            <EmptyState
              title={messages.shift.none}
              hint={hasAccess(session, ['sell']) ? messages.shift.noneHint : messages.shift.chooseHint}
            />
          )}
          {report !== null && !isCounting && (
            <ShiftReport shift={report} view={view}>
              <PrintReportButton shift={report} view={view} />
              <PdfButton name={report.closed === null ? `x-report-shift-${report.shift}` : `z-report-${report.closed.z}`} />
            </ShiftReport>
          )}
        </div>
        {mayListShifts && (
          <section className="card shift-list stack-wide" aria-label={messages.shift.list}>
            <h3>{messages.shift.list}</h3>
            {shifts === null && error === null && <p className="empty">{messages.common.wait}</p>}
            {shifts?.length === 0 && <p className="empty">{messages.shift.listEmpty}</p>}
            <ul className="stack scroll">
              {shifts?.map((shift) => (
                <li key={shift.shift}>
                  <button
                    type="button"
                    className="row-button flex-row"
                    aria-pressed={shift.shift === shownNumber}
                    onClick={() => setSelectedShiftNumber(shift.shift)}
                  >
                    <FileText aria-hidden="true" />
                    <span className="row-text">
                      <strong>{shift.closed === null ? messages.shift.x(shift.shift) : messages.shift.z(shift.closed.z)}</strong>
                      <span>
                        {findName(session.clerks, shift.clerk)} · {kioskName(shift.kiosk)}
                      </span>
                      <span>{formatTimestamp(shift.closed?.at ?? shift.openedAt, site.timeZone)}</span>
                    </span>
                    {shift.closed !== null && (
                      <span className="row-amount flex-column numeric">
                        {formatMoney(shift.closed.difference - cashSinceClosing(shift.closed), site.currency)}
                        <span className="quiet">
                          {cashSinceClosing(shift.closed) === 0 ? messages.shift.difference : messages.reserve.corrected}
                        </span>
                      </span>
                    )}
                  </button>
                </li>
              ))}
            </ul>
            <div className="shift-exports">
              <CsvButton query={{ what: 'shifts' }} label={`${messages.shift.shifts} (CSV)`} />
              <CsvButton query={{ what: 'pay-ins-and-outs' }} label={`${messages.shift.movements} (CSV)`} />
            </div>
          </section>
        )}
      </div>
      {drawerStep !== null && (
        <DrawerDialog
          step={drawerStep}
          view={view}
          onDone={() => {
            setDrawerStep(null);
            setSelectedShiftNumber(null);
          }}
          onClose={() => setDrawerStep(null)}
        />
      )}
      {isCounting && report !== null && (
        <CountDialog shift={report} isOtherClerk={otherShift !== null} view={view} onClose={() => setCounting(false)} />
      )}
    </div>
  );
}
