import { ArrowDownToLine, ArrowLeft, ArrowUpFromLine, Coins, LockKeyhole, Vault } from 'lucide-react';
import { useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import { routeQuery, useQuery, useRoute } from '../api/queries';
import { DrawerDialog, type DrawerOperation } from '../features/cash/DrawerDialog';
import { useNoSale } from '../features/cash/useNoSale';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { List, ListRow } from '../ui/List';
import { EmptyState, Page } from '../ui/layout';
import { CountDialog } from './CountDialog';
import { formatKiosk, ShiftList, ShiftPicker, ShiftSummary } from './ShiftList';
import { ShiftReport } from './ShiftReport';

const SHIFTS_PER_PAGE = 50;

export function ShiftScreen({ view }: { view: KioskView }) {
  const { session } = view;
  const noSale = useNoSale();
  const [drawerStep, setDrawerStep] = useState<DrawerOperation | null>(null);
  const [otherDrawer, setOtherDrawer] = useState<{ step: 'in' | 'out'; shift: number; kiosk: string } | null>(null);
  const [count, setCount] = useState<'close' | 'takeOver' | null>(null);
  const isCounting = count !== null;
  /** The number of the shift that was selected in the list, or was just closed on this screen. If null, the kiosk's open shift is shown. */
  const [selectedShiftNumber, setSelectedShiftNumber] = useState<number | null>(null);
  // Switch to the kiosk's new shift as soon as it is opened, whether on this screen or elsewhere.
  const [latestShiftNumber, setLatestShiftNumber] = useState(session.shift?.shift);
  if (session.shift !== null && session.shift.shift !== latestShiftNumber && !isCounting) {
    setLatestShiftNumber(session.shift.shift);
    setSelectedShiftNumber(null);
  }
  // A shift opened offline has the number 0 until it reaches the log. Keep it selected when it gets its real number.
  if (selectedShiftNumber === 0 && session.shift?.shift) setSelectedShiftNumber(session.shift.shift);
  const shownNumber = selectedShiftNumber ?? session.shift?.shift ?? null;
  const { data: report = null, error: reportError } = useQuery({
    ...routeQuery('shiftReport', shownNumber ?? 0),
    enabled: shownNumber !== null,
  });
  const startCount = (shift: number, kind: NonNullable<typeof count> = 'close') => {
    // Keep this shift selected, so that its Z report is shown once it is closed.
    setSelectedShiftNumber(shift);
    setCount(kind);
  };
  const { shifts, pager, error } = useShifts(hasAccess(session, ['reports']));
  const showsList = hasAccess(session, ['reports']) || Boolean(shifts?.length);

  const isOwnShift = shownNumber === session.shift?.shift;
  const maySell = hasAccess(session, ['sell']);
  const mayTakeOver = isOwnShift && maySell && session.shift.clerk !== session.clerk?.id;
  const shown = report ?? (isOwnShift ? session.shift : null);
  const listProps = { shifts, pager, selectedShiftNumber: shownNumber, view, onSelect: setSelectedShiftNumber };
  const openButton = (
    <Button kind="primary" disabled={!maySell} onClick={() => setDrawerStep('open')}>
      {shown === null || shown.kiosk === view.kiosk.id ? messages.shift.open : messages.shift.openAt(view.kiosk.name)}
    </Button>
  );
  return (
    <Page
      title={messages.nav.shift}
      actions={
        <>
          {session.shift !== null && !isOwnShift && (
            <Button icon={ArrowLeft} onClick={() => setSelectedShiftNumber(null)}>
              {messages.shift.backToOwn}
            </Button>
          )}
          {report?.closed === null && !isOwnShift && (
            <Button icon={LockKeyhole} disabled={!session.clerk?.permissions.includes('clerks')} onClick={() => startCount(report.shift)}>
              {messages.shift.closeFor(report.shift)}
            </Button>
          )}
          {session.shift === null && shownNumber !== null && openButton}
          {isOwnShift && (
            <>
              {noSale && (
                <Button icon={Coins} onClick={ignoreDoubleTap(noSale)}>
                  {messages.clerkMenu.noSale}
                </Button>
              )}
              <Button icon={ArrowDownToLine} onClick={() => setDrawerStep('in')}>
                {messages.shift.in}
              </Button>
              <Button icon={ArrowUpFromLine} onClick={() => setDrawerStep('out')}>
                {messages.shift.out}
              </Button>
              <Button icon={Vault} onClick={() => setDrawerStep('drop')}>
                {messages.safeDrop.title}
              </Button>
              <Button kind="primary" icon={LockKeyhole} onClick={() => startCount(shownNumber)}>
                {messages.shift.close}
              </Button>
            </>
          )}
        </>
      }
    >
      <ErrorLine error={error ?? reportError} />
      {showsList && <ShiftPicker {...listProps} />}
      <div className="shift-columns">
        <div className="shift-shown stack-wide">
          {shown !== null && (
            <List>
              <ShiftSummary shift={shown} view={view} />
              {mayTakeOver && (
                <ListRow
                  tone="quiet"
                  title={messages.shift.takeOverHint(findName(session.clerks, session.shift.clerk))}
                  action={{ label: messages.shift.takeOver, onClick: () => startCount(shownNumber, 'takeOver') }}
                />
              )}
            </List>
          )}
          {report?.closed === null && !isOwnShift && session.clerk?.permissions.includes('clerks') && (
            <div className="options">
              {(['in', 'out'] as const).map((step) => (
                <Button
                  key={step}
                  icon={step === 'in' ? ArrowDownToLine : ArrowUpFromLine}
                  onClick={() => setOtherDrawer({ step, shift: report.shift, kiosk: formatKiosk({ shift: report, view }) })}
                >
                  {messages.shift[step]}
                </Button>
              ))}
            </div>
          )}
          {shownNumber === null && (
            <EmptyState
              title={messages.shift.none}
              hint={maySell ? messages.shift.noneHint : shifts?.length ? messages.shift.chooseHint : messages.shift.listEmpty}
            >
              {maySell && openButton}
            </EmptyState>
          )}
          {report !== null && !isCounting && (
            <ShiftReport
              key={report.shift}
              shift={report}
              view={view}
              onCorrectFloat={isOwnShift && maySell ? () => setDrawerStep('float') : undefined}
            />
          )}
        </div>
        {showsList && <ShiftList {...listProps} />}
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
      {otherDrawer !== null && (
        <DrawerDialog
          step={otherDrawer.step}
          other={otherDrawer}
          view={view}
          onDone={() => setOtherDrawer(null)}
          onClose={() => setOtherDrawer(null)}
        />
      )}
      {isCounting && report !== null && (
        <CountDialog shift={report} view={view} isTakeover={count === 'takeOver'} onClose={() => setCount(null)} />
      )}
    </Page>
  );
}

/** Loads a page of shifts, newest first. Shifts are numbered without gaps. Only a clerk who sees them all gets further pages. */
function useShifts(seesAll: boolean) {
  const [page, setPage] = useState(0);
  const newest = useRoute('shifts', { before: null, limit: SHIFTS_PER_PAGE });
  const lastNumber = newest.data?.[0]?.shift ?? 0;
  const before = lastNumber + 1 - page * SHIFTS_PER_PAGE;
  const older = useQuery({ ...routeQuery('shifts', { before, limit: SHIFTS_PER_PAGE }), enabled: page > 0 });
  const { data: shifts = null, error } = page === 0 ? newest : older;
  return { shifts, error, pager: { page, count: seesAll ? Math.ceil(lastNumber / SHIFTS_PER_PAGE) : 1, onPage: setPage } };
}
