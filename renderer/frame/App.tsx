import { lazy, Suspense, useRef, useState } from 'react';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import { isInProgress, type PrintChoice } from '../../shared/api/printing';
import type { KioskView } from '../../shared/api/service';
import type { TraceTopic } from '../../shared/commands/trace';
import { localized } from '../../shared/i18n/messages';
import { call } from '../api/call';
import { getSiteTime } from '../api/clock';
import { routeQuery, sessionKey, useQuery, windowMode } from '../api/queries';
import { useResumedChoice } from '../api/useResumedChoice';
import { useSettings } from '../api/useSettings';
import { useConsole } from '../console/useConsole';
import { getFirstDemoScreen } from '../features/cluster/demoScreens';
import { playSound } from '../features/feedback/sound';
import { Toast, toast } from '../features/feedback/Toast';
import { countTickets, findPrintProgress } from '../features/print-jobs/printStage';
import { getEventsWithLocalStock } from '../features/stock/offline';
import { withPackages } from '../features/stock/packages';
import { KeptScansContext, type Scan } from '../gate/useScanHistory';
import { IncidentsDialog } from '../incidents/IncidentsDialog';
import { useTouchInput } from '../input/touch';
import { useIgnoredScan } from '../input/useScan';
import type { Flow } from '../kiosks/flows/flow';
import { type KioskActivity, useKioskActivity } from '../kiosks/useKioskActivity';
import { useMembershipChange } from '../kiosks/useMembershipChange';
import { useFreshness } from '../log/useFreshness';
import { messages, useLanguage } from '../messages';
import { useMessagesDialog, useUnfinishedItems } from '../open-sales/useUnfinishedItems';
import { PrintDialog } from '../printing/PrintDialog';
import { ChargeDialog } from '../sell/ChargeDialog';
import { SellScreen } from '../sell/SellScreen';
import { useOrder } from '../sell/useOrder';
import { useSale } from '../sell/useSale';
import { ExitButton } from '../sign-in/ExitButton';
import { SetUpDialog } from '../sign-in/SetUpDialog';
import { SignInScreen } from '../sign-in/SignInScreen';
import { useAutoLock } from '../sign-in/useAutoLock';
import { isDialogOpen } from '../ui/Dialog';
import { useEffect } from '../ui/effects';
import { inputError, KioskIdContext, messageError, refusalError, toDisplayError } from '../ui/errors';
import { useOnChange } from '../ui/Kept';
import { ClerkScreens, useOwnScreen } from './ClerkScreens';
import { isAboutToSignIn } from './connectionText';
import { DemoBar } from './DemoBar';
import { FullPageNotice, StartFailure } from './FullPageNotice';
import { Header } from './Header';
import { MessagesDialog } from './MessagesDialog';
import {
  describeOfflineState,
  hasNoClerks,
  listBackupNotices,
  listErasingNotices,
  listIncidentNotices,
  listLeftoverNotices,
  listPrinterNotices,
  listStateNotices,
  listUnfinishedItemNotices,
  listUnprintableNotices,
  listUpdateNotices,
  type Notice,
  useGateConflictNotices,
  useOfflineReportNotices,
} from './notices';
import { NavRail } from './Rail';
import { getScreenOf, listAllowedScreens, type Page, SCREENS } from './screens';
import { useUpdate } from './useUpdate';

const loadOtherScreens = () => import('./OtherScreen');
/** All screens except Sell. They are loaded lazily, so that the window opens faster. */
const OtherScreen = lazy(async () => ({ default: (await loadOtherScreens()).OtherScreen }));
const FlowHost = lazy(async () => ({ default: (await import('../kiosks/flows/FlowHost')).FlowHost }));

/** How long to wait before requesting the kiosk's view again if the kiosk has failed to start. */
const RETRY_MS = 1_000;

export function App() {
  useLanguage();
  const { data: view, failureReason } = useQuery({ ...routeQuery('view'), retry: true, retryDelay: RETRY_MS });
  if (view === undefined)
    return failureReason ? (
      <StartFailure error={toDisplayError(failureReason)} />
    ) : (
      <FullPageNotice kind="loading" title={messages.state.loading} />
    );
  if (isAboutToSignIn(view)) {
    const cause = view.notSellingCause;
    return <FullPageNotice kind="loading" title={messages.state.loading} text={cause ? messages.notSelling(cause, view.kiosk.id) : ''} />;
  }
  if (view.update.isRestarting)
    return <FullPageNotice kind="loading" title={messages.flows.restarting} text={messages.flows.restart.backSoon} />;
  return (
    <KioskIdContext.Provider value={view.kiosk.id}>
      <Kiosk view={view} />
    </KioskIdContext.Provider>
  );
}

/** The root component of a running kiosk. State held here is shared by all clerks, whereas each has their own `SignedIn`. */
function Kiosk({ view }: { view: KioskView }) {
  const [screen, setScreen] = useOwnScreen(view.session, windowMode() === 'demo' ? getFirstDemoScreen(view.kiosk.id) : 'sell');
  const [setUpOpen, setSetUpOpen] = useState(false);
  const [{ lockMinutes }] = useSettings();
  const activity = useKioskActivity(view);
  const keptScans = useRef<readonly Scan[]>([]);
  const reportNotices = [...useGateConflictNotices(view), ...useOfflineReportNotices(view.reserve?.reported ?? null)];
  const checkout = useQuery({ ...routeQuery('checkout'), enabled: hasAccess(view.session, ['sell']) });
  // The screen never locks automatically on a site without clerks or in the demo, because nobody would know a PIN to unlock it.
  useAutoLock(lockMinutes, view.session.state === 'signed_in' && !view.session.demo);
  useTouchInput();
  useUpdate(view);
  useResumedChoice(view, 'screen', { value: screen, options: SCREENS, restore: setScreen });
  const session = sessionKey(view);
  // A pairing code is valid only while the screen shows it, so it ends with the clerk's session, and with a page that has crashed.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect has to run again whenever the session changes
  useEffect(() => void call('cancelInvitation').catch(() => undefined), [session]);
  return (
    <KeptScansContext.Provider value={keptScans}>
      <ClerkScreens session={view.session}>
        {checkout.isLoading ? null : (
          <SignedIn
            view={view}
            requestedScreen={screen}
            activity={activity}
            reports={reportNotices}
            setScreen={setScreen}
            onSetUp={() => setSetUpOpen(true)}
          />
        )}
      </ClerkScreens>
      {!hasAccess(view.session, 'clerk') && (
        <div className="frame">
          <SignedOut key={session} view={view} />
        </div>
      )}
      {setUpOpen && <SetUpDialog onClose={() => setSetUpOpen(false)} />}
    </KeptScansContext.Provider>
  );
}

function isDisconnected({ connection }: KioskView): boolean {
  return connection !== 'selling' && connection !== 'starting';
}

function SignedOut({ view }: { view: KioskView }) {
  const [messagesOpen, setMessagesOpen] = useState(false);
  const notices = [...listStateNotices(view, useFreshness(isDisconnected(view)), null), ...listUpdateNotices(view, null)];
  return (
    <div className="stage fill flex-column">
      <Header view={view} offlineText={describeOfflineState(view)} notices={notices} onOpenMessages={() => setMessagesOpen(true)} />
      <main className="screen flex-column">
        <SignInScreen view={view} />
      </main>
      {messagesOpen && (
        <MessagesDialog
          notices={notices}
          unfinishedItems={null}
          view={view}
          onPrint={() => undefined}
          onClose={() => setMessagesOpen(false)}
        />
      )}
    </div>
  );
}

interface SignedInProps {
  readonly view: KioskView;
  /** The screen to show, if this clerk may use it. */
  readonly requestedScreen: Page;
  readonly activity: readonly KioskActivity[];
  readonly reports: readonly Notice[];
  readonly setScreen: (screen: Page) => void;
  readonly onSetUp: () => void;
}

/** The UI for a signed-in clerk. The current sale and any membership change are held here, so that they survive switching screens. */
function SignedIn({ view, requestedScreen, activity, reports, setScreen, onSetUp }: SignedInProps) {
  const screens = listAllowedScreens(view.session);
  const requestedTab = getScreenOf(requestedScreen);
  const screen = screens.includes(requestedTab) ? requestedTab : screens[0];
  const mayPrint = hasAccess(view.session, PRINT_ACCESS);
  const [saleToPrint, setSaleToPrint] = useState<string | null>(null);
  const onPrint = mayPrint ? setSaleToPrint : () => toast(messageError(localized('no_permission')));
  useIgnoredScan((reason) => {
    playSound('refused');
    toast(inputError(() => messages.gate[reason]));
  });
  const [{ printsAtOnce }] = useSettings();
  const order = useOrder(withPackages(getEventsWithLocalStock(view), view.packages));
  useResumedChoice(view, 'event', { value: order.event?.id ?? '', options: order.events.map(({ id }) => id), restore: order.selectEvent });
  const queue = useQuery({ ...routeQuery('printQueue'), enabled: mayPrint }).data ?? null;
  const sale = useSale(view, order.cart.length > 0, screen === 'sell');
  const refusal = sale.state.kind === 'refused' ? sale.state.refusal : null;
  // Return to the Sell screen to show a refusal, because the clerk may have switched screens while the sale was pending. An open
  // dialog would be lost that way.
  useOnChange(refusal, () => {
    if (refusal === null || screen === 'sell') return;
    if (isDialogOpen()) toast(refusalError(refusal));
    else setScreen('sell');
  });
  const newSaleId = sale.state.kind === 'sold' && sale.state.fresh ? sale.state.sold.sale : null;
  const [autoPrintedSale, setAutoPrintedSale] = useState<string | null>(null);
  const jobs = queue?.jobs.filter((job) => job.sale === newSaleId && job.kind === 'tickets') ?? [];
  const isPrinting = (printsAtOnce && newSaleId !== null && newSaleId !== autoPrintedSale) || jobs.some(isInProgress);
  const unfinishedItems = useUnfinishedItems(view, saleToPrint ?? (isPrinting ? newSaleId : null));
  // On the Gate screen, delayed scans don't open the Messages dialog, because a dialog blocks scanning. The Gate screen lists them instead.
  const [messagesOpen, setMessagesOpen] = useMessagesDialog(
    unfinishedItems.actions.filter(({ command }) => screen !== 'gate' || command.op !== 'admit'),
  );
  const membershipChange = useMembershipChange(screen === 'kiosks');
  const [flow, setFlow] = useState<Flow | null>(null);
  const [incidentsOpen, setIncidentsOpen] = useState(false);
  /** What the Protocol screen opens on. It is forgotten when the clerk leaves that screen. */
  const [traceTopic, setTraceTopic] = useState<TraceTopic | null>(null);
  useEffect(() => {
    if (screen !== 'protocol') setTraceTopic(null);
  }, [screen]);
  const consoleState = useConsole(screen === 'console');
  /** The printer for automatic printing, or undefined if the print dialog is shown first. */
  const printer = useRef<PrintChoice>(undefined);
  printer.current = printsAtOnce ? queue?.choice : undefined;
  // Print a new sale's tickets. Wait until after the next frame, so that rendering the tickets does not delay showing the sale's result.
  useEffect(() => {
    if (newSaleId === null) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const print = () => {
      const { current } = printer;
      const printRequest = current === undefined ? Promise.reject() : call('print', { sale: newSaleId, ...current });
      // If automatic printing is off or fails, open the print dialog instead.
      printRequest.catch(() => setSaleToPrint(newSaleId)).finally(() => setAutoPrintedSale(newSaleId));
    };
    const frame = requestAnimationFrame(() => {
      timer = setTimeout(print);
    });
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
  }, [newSaleId]);

  const isSelling = view.connection === 'selling';
  // Preload the other screens in idle time, once the kiosk is able to sell.
  useEffect(() => {
    if (!isSelling) return undefined;
    const idleHandle = requestIdleCallback(() => void loadOtherScreens());
    return () => cancelIdleCallback(idleHandle);
  }, [isSelling]);

  const freshness = useFreshness(screen === 'log' || isDisconnected(view));
  const notices = [
    ...listStateNotices(view, freshness, setFlow),
    ...listPrinterNotices(queue, () => setScreen('printing')),
    ...reports,
    ...listUnprintableNotices(view, queue?.blockedSaleCount ?? 0),
    ...listUnfinishedItemNotices(unfinishedItems),
    ...listIncidentNotices(view, () => setIncidentsOpen(true)),
    ...listUpdateNotices(view, setFlow),
    ...listLeftoverNotices(view, setScreen),
    ...listBackupNotices(view, getSiteTime(), setFlow, () => setScreen('kiosks')),
    ...listErasingNotices(view, () => setScreen('lists')),
    ...(hasNoClerks(view) ? [{ id: 'set-up', kind: 'note', title: messages.setUp.notice } as const] : []),
  ];
  return (
    <div className="frame">
      <NavRail kiosk={view.kiosk.id} screens={screens} screen={screen} onNavigate={setScreen}>
        <ExitButton view={view} className="tab flex-column" />
      </NavRail>
      <div className="stage fill flex-column">
        <Header
          view={view}
          offlineText={describeOfflineState(view, screen, order.event)}
          notices={notices}
          onOpenMessages={() => (notices.every(({ id }) => id === 'backup') ? notices[0]?.action?.run() : setMessagesOpen(true))}
          onSetUp={onSetUp}
          onIncidents={() => setIncidentsOpen(true)}
          onNavigate={setScreen}
        />
        <main className="screen flex-column">
          {screen !== undefined ? (
            <Suspense>
              {screen === 'sell' ? (
                <SellScreen
                  view={view}
                  order={order}
                  sale={sale}
                  onEvents={screens.includes('events') ? () => setScreen('events') : undefined}
                  printing={
                    sale.state.kind === 'sold'
                      ? findPrintProgress(jobs, queue?.printers ?? [], {
                          ticketCount: sale.state.sold.tickets.length,
                          isIssued: sale.state.printed,
                          isPrinting,
                        })
                      : 'notPrinted'
                  }
                  queuedCount={countTickets(jobs.filter(isInProgress))}
                  onPrint={onPrint}
                />
              ) : (
                <OtherScreen
                  screen={screen === requestedTab && requestedScreen !== 'sell' ? requestedScreen : screen}
                  onNavigate={setScreen}
                  view={view}
                  freshness={freshness}
                  queue={queue}
                  unfinishedItems={unfinishedItems}
                  onPrint={onPrint}
                  change={membershipChange}
                  activity={activity}
                  onFlowChange={setFlow}
                  consoleState={consoleState}
                  traceTopic={traceTopic}
                  onTrace={(topic) => {
                    setTraceTopic(topic);
                    setScreen('protocol');
                  }}
                  onSell={(event, hold) => {
                    order.takeHold(event, hold);
                    setScreen('sell');
                  }}
                />
              )}
            </Suspense>
          ) : (
            <p className="empty">{messages.state.noScreens}</p>
          )}
          <Toast key={screen} />
        </main>
        {view.session.demo && screen !== undefined && screens.includes('kiosks') && (
          <DemoBar view={view} screen={screen} onNavigate={setScreen} />
        )}
      </div>
      {sale.dialog}
      {membershipChange.pinDialog}
      <Suspense>
        {flow !== null && <FlowHost flow={flow} view={view} change={membershipChange} onFlowChange={setFlow} onNavigate={setScreen} />}
      </Suspense>
      {messagesOpen && (
        <MessagesDialog
          notices={notices.filter(({ id }) => id !== 'open-sales')}
          unfinishedItems={unfinishedItems}
          view={view}
          onPrint={onPrint}
          onClose={() => setMessagesOpen(false)}
        />
      )}
      {incidentsOpen && <IncidentsDialog view={view} onClose={() => setIncidentsOpen(false)} />}
      {saleToPrint !== null && queue !== null && (
        <PrintDialog
          key={saleToPrint}
          sale={saleToPrint}
          queue={queue}
          isBesideResult={screen === 'sell' && saleToPrint === newSaleId}
          onClose={() => setSaleToPrint(null)}
        />
      )}
      {sale.card.sale !== null && (
        <ChargeDialog key={sale.card.sale.command.requestId} sale={sale.card.sale} answers={sale.card.answers} view={view} />
      )}
    </div>
  );
}
