import { useQuery } from '@tanstack/react-query';
import { ArrowDownToLine, ArrowUpFromLine, FileText, LockKeyhole } from 'lucide-react';
import { useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import type { ShiftView } from '../../shared/domain/shifts';
import { routeQuery } from '../api/queries';
import { DrawerDialog, type DrawerOperation } from '../features/DrawerDialog';
import { PdfButton } from '../features/ExportButton';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { formatMoney, formatTimestamp } from '../ui/format';
import { EmptyState, PageHeader, ScrollRegion } from '../ui/layout';
import { CountDialog } from './CountDialog';
import { cashSinceClosing, ShiftReport } from './ShiftReport';

const SHIFTS_MAX = 50;

export function ShiftScreen({ view }: { view: KioskView }) {
  const { session, site } = view;
  const [drawerStep, setDrawerStep] = useState<DrawerOperation | null>(null);
  /** The shift whose drawer is being counted: the clerk's own, or one that another clerk has left open. */
  const [shiftToCount, setShiftToCount] = useState<ShiftView | null>(null);
  /** The number of the shift that was just closed on this screen, so that its closing (Z) report can be shown. */
  const [closedShiftNumber, setClosedShiftNumber] = useState<number | null>(null);
  // When the clerk's next shift is opened, on this screen or elsewhere, switch to the new shift.
  const [latestShiftNumber, setLatestShiftNumber] = useState(session.shift?.shift);
  if (session.shift !== null && session.shift.shift !== latestShiftNumber) {
    setLatestShiftNumber(session.shift.shift);
    setClosedShiftNumber(null);
  }
  const zReport = useShift(closedShiftNumber);
  const liveShift = useShift(shiftToCount?.shift ?? null);
  const mayListShifts = hasAccess(session, ['reports']);
  const { data: shifts = null, error } = useQuery({
    ...routeQuery('shifts', { before: null, limit: SHIFTS_MAX }),
    enabled: mayListShifts,
  });
  const [selectedShiftNumber, setSelectedShiftNumber] = useState<number | null>(null);

  const findShift = (number: number) => shifts?.find(({ shift }) => shift === number) ?? null;
  const kioskName = (id: number) => messages.flows.named(id, view.kiosks.find((kiosk) => kiosk.id === id)?.name ?? `Kiosk ${id}`);
  const ownShift = closedShiftNumber === null ? session.shift : zReport;
  const report = selectedShiftNumber === null ? ownShift : findShift(selectedShiftNumber);
  /** An open shift of another clerk or kiosk, if one is shown. The header then has the button for that shift, not for the clerk's own. */
  const otherShift = report?.closed === null && report.shift !== session.shift?.shift ? report : null;
  return (
    <div className="page shift">
      <PageHeader title={messages.shift.title}>
        {otherShift !== null && (
          <Button icon={LockKeyhole} disabled={!session.clerk?.permissions.includes('clerks')} onClick={() => setShiftToCount(otherShift)}>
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
            <Button kind="primary" icon={LockKeyhole} onClick={() => setShiftToCount(session.shift)}>
              {messages.shift.close}
            </Button>
          </>
        )}
      </PageHeader>
      <ErrorLine error={error} />
      <div className="shift-columns">
        <div className="card shift-shown stack-wide scroll printable">
          {shiftToCount !== null ? null : report === null ? (
            <EmptyState title={messages.shift.none} hint={messages.shift.noneHint} />
          ) : (
            <>
              <ShiftReport shift={report} view={view} />
              <PdfButton name={report.closed === null ? `x-report-shift-${report.shift}` : `z-report-${report.closed.z}`} />
            </>
          )}
        </div>
        {mayListShifts && (
          <ScrollRegion className="card shift-list stack-wide scroll" aria-label={messages.shift.list}>
            <h3>{messages.shift.list}</h3>
            {shifts === null && error === null && <p className="empty">{messages.common.wait}</p>}
            {shifts?.length === 0 && <p className="empty">{messages.shift.listEmpty}</p>}
            <ul className="stack">
              {shifts?.map((shift) => (
                <li key={shift.shift}>
                  <button
                    type="button"
                    className="row-button flex-row"
                    aria-pressed={shift.shift === report?.shift}
                    onClick={() => setSelectedShiftNumber(shift.shift)}
                  >
                    <FileText aria-hidden="true" />
                    <span className="row-text">
                      <strong>{shift.closed === null ? messages.shift.x(shift.shift) : messages.shift.z(shift.closed.z)}</strong>
                      <span>
                        {kioskName(shift.kiosk)} · {formatTimestamp(shift.closed?.at ?? shift.openedAt, site.timeZone)}
                      </span>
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
          </ScrollRegion>
        )}
      </div>
      {drawerStep !== null && (
        <DrawerDialog
          step={drawerStep}
          view={view}
          onDone={() => {
            setDrawerStep(null);
            setSelectedShiftNumber(null);
            setClosedShiftNumber(null);
          }}
          onClose={() => setDrawerStep(null)}
        />
      )}
      {shiftToCount !== null && (
        <CountDialog
          // Pass the latest state of the shift, because sales may continue while the drawer is being counted.
          shift={shiftToCount.shift === session.shift?.shift ? session.shift : (liveShift ?? shiftToCount)}
          isOtherClerk={shiftToCount.shift !== session.shift?.shift}
          view={view}
          onDone={() => {
            setShiftToCount(null);
            setSelectedShiftNumber(null);
            setClosedShiftNumber(shiftToCount.shift);
          }}
          onClose={() => setShiftToCount(null)}
        />
      )}
    </div>
  );
}

/** Reads a shift, and keeps it up to date. Returns null if `number` is null, and while loading. */
function useShift(number: number | null): ShiftView | null {
  return useQuery({ ...routeQuery('shifts', { before: (number ?? 0) + 1, limit: 1 }), enabled: number !== null }).data?.[0] ?? null;
}
