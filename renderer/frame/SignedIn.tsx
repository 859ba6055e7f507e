import { lazy, Suspense, useState } from 'react';
import { usePrintQueue, useView } from '../api/queries';
import { useResumedChoice } from '../api/useResumedChoice';
import { useConsole } from '../console/useConsole';
import { Toast } from '../features/feedback/Toast';
import { IgnoredScans } from '../gate/IgnoredScans';
import { IncidentsDialog } from '../incidents/IncidentsDialog';
import { useMembershipChange } from '../kiosks/useMembershipChange';
import { messages } from '../messages';
import { PrintDialog } from '../printing/PrintDialog';
import { listEvents } from '../sell/checkout/state';
import { dispatch, useCheckout } from '../sell/checkout/store';
import { SaleDialogs } from '../sell/SaleDialogs';
import { SellScreen } from '../sell/SellScreen';
import { findLastSaleId } from '../sell/saleState';
import { ExitButton } from '../sign-in/ExitButton';
import { useEffect } from '../ui/effects';
import { DemoBar } from './demo/DemoBar';
import { Guide } from './demo/Guide';
import { LogStrip } from './demo/LogStrip';
import { Header } from './Header';
import { ClerkNotices, Messages } from './Messages';
import { useNavigation, usePage, usePlace } from './navigation';
import type { Notice } from './notices';
import { NavRail } from './Rail';
import { getScreenOf, listAllowedScreens } from './screens';

const loadOtherScreens = () => import('./OtherScreen');
/** All screens except Sell. They are loaded lazily, so that the window opens faster. */
const OtherScreen = lazy(async () => ({ default: (await loadOtherScreens()).OtherScreen }));
const FlowHost = lazy(async () => ({ default: (await import('../kiosks/flows/FlowHost')).FlowHost }));

/** A clerk's screens and dialogs. A membership change and the console are held here, so that they outlast a change of screen. */
export function SignedIn({ reports, onSetUp }: { readonly reports: readonly Notice[]; readonly onSetUp: () => void }) {
  const [{ onNavigate, onPrint, onFlowChange, show }, page] = [useNavigation(), usePage()];
  const [flow, showsIncidents] = usePlace((place) => [place.flow, place.showsIncidents] as const);
  const [kiosk, session, isSelling] = useView((view) => [view.kiosk.id, view.session, view.connection === 'selling'] as const);
  const [screens, screen] = [listAllowedScreens(session), page && getScreenOf(page)];
  const change = useMembershipChange(screen === 'kiosks');
  const isDemo = session.demo && screen !== undefined && screens.includes('kiosks');
  const consoleState = useConsole(screen === 'console');
  // Preload the other screens in idle time, once the kiosk is able to sell.
  useEffect(() => {
    if (!isSelling) return undefined;
    const idleHandle = requestIdleCallback(() => void loadOtherScreens());
    return () => cancelIdleCallback(idleHandle);
  }, [isSelling]);
  return (
    <div className="frame">
      <NavRail kiosk={kiosk} screens={screens} screen={screen} onNavigate={onNavigate}>
        <ExitButton className="tab flex-column" />
      </NavRail>
      <div className="stage fill flex-column">
        <Header onSetUp={onSetUp}>
          <ClerkNotices reports={reports} />
          {isDemo && <LogStrip />}
        </Header>
        <main className="screen flex-column">
          {page === undefined && <p className="empty">{messages.state.noScreens}</p>}
          {page === 'sell' && <SellScreen onNavigate={onNavigate} onPrint={onPrint} />}
          <Suspense>{page && page !== 'sell' && <OtherScreen page={page} change={change} consoleState={consoleState} />}</Suspense>
          <Toast key={screen} />
        </main>
        {isDemo && <Guide change={change} />}
        {isDemo && <DemoBar screen={screen} change={change} />}
      </div>
      {change.pinDialog}
      <Suspense>{flow !== null && <FlowHost flow={flow} change={change} onFlowChange={onFlowChange} onNavigate={onNavigate} />}</Suspense>
      <Messages reports={reports} />
      {showsIncidents && (
        <IncidentsDialog
          onClose={() => show({ showsIncidents: false })}
          onEnterFolder={(folder) => show({ showsIncidents: false, flow: { kind: 'enterFolder', folder } })}
        />
      )}
      <Printing />
      <SaleDialogs />
      <IgnoredScans isOnSell={page === 'sell'} />
      {screens.includes('sell') && <ResumedEvent />}
    </div>
  );
}

function Printing() {
  const sale = usePlace((place) => place.saleToPrint);
  return sale !== null && <OpenPrintDialog key={sale} sale={sale} />;
}

function OpenPrintDialog({ sale }: { readonly sale: string }) {
  const [{ show }, page, queue] = [useNavigation(), usePage(), usePrintQueue()];
  const isBesideResult = useCheckout((state) => page === 'sell' && findLastSaleId(state.sale) === sale);
  // The dialog is slow to draw, so the sale's result gets a frame of its own first.
  const [isWaiting, setWaiting] = useState(isBesideResult);
  useEffect(() => {
    requestAnimationFrame(() => setTimeout(setWaiting, 0, false));
  }, []);
  if (isWaiting || queue === null) return null;
  return <PrintDialog sale={sale} queue={queue} isBesideResult={isBesideResult} onClose={() => show({ saleToPrint: null })} />;
}

/** Keeps the selected event across the restart after an update. */
function ResumedEvent() {
  const choice = useCheckout((state) => ({ value: state.selection?.event ?? '', options: listEvents(state).map(({ id }) => id) }));
  useResumedChoice('event', { ...choice, restore: (event) => dispatch({ type: 'select_event', event }) });
  return null;
}
