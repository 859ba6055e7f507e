import { lazy, Suspense, useRef, useState } from 'react';
import { isOnItsWay, type PrintChoice } from '../../shared/printing';
import type { KioskView } from '../../shared/service';
import { eventsHere } from '../common/alone';
import { bridge, unwrap } from '../common/bridge';
import { useEffect } from '../common/effects';
import { FaultCode, ThisKiosk } from '../common/Fault';
import { Toast } from '../common/Toast';
import { useSettings } from '../common/useSettings';
import { useConsole } from '../console/useConsole';
import { useNews } from '../kiosks/news';
import { useChange, whyBlocked } from '../kiosks/useChange';
import { useFreshness } from '../log/useFreshness';
import { messages, useLanguage } from '../messages';
import { OpenSalesDialog } from '../open-sales/OpenSalesDialog';
import { useOpenSales } from '../open-sales/useOpenSales';
import { PrintDialog } from '../printing/PrintDialog';
import { printProgress } from '../printing/printStage';
import { usePrintQueue } from '../printing/usePrintQueue';
import { SellScreen } from '../sell/SellScreen';
import { useOrder } from '../sell/useOrder';
import { useSale } from '../sell/useSale';
import { LeaveButton } from '../sign-in/LeaveButton';
import { SetUpDialog } from '../sign-in/SetUpDialog';
import { SignInScreen } from '../sign-in/SignInScreen';
import { useAutoLock } from '../sign-in/useAutoLock';
import { DemoBar, firstScreen } from './DemoBar';
import { Header } from './Header';
import { Notice } from './Notice';
import { NoticeRows } from './Notices';
import { isNew, type NoticeItem, openNotices, stateNotices, unprintableNotices } from './notices';
import { Rail } from './Rail';
import { type Screen, screensFor } from './screens';
import { useKioskView } from './useKioskView';
import { useReportNotices } from './useReportNotices';
import { useTouchManners } from './useTouchManners';

const loadOtherScreens = () => import('./OtherScreen');
/** All screens except the first one. */
const OtherScreen = lazy(async () => ({ default: (await loadOtherScreens()).OtherScreen }));

/** @param first the kiosk's state when the page was loaded; null if it was not available */
export function App({ first }: { first: KioskView | null }) {
  useLanguage();
  const { view, error } = useKioskView(first);
  if (view !== null)
    return (
      <ThisKiosk.Provider value={view.kiosk.id}>
        <Kiosk view={view} />
      </ThisKiosk.Provider>
    );
  if (error !== null)
    return (
      <Notice kind="waiting" title={messages.state.cantStart} text={error.words()}>
        {error.code !== null && <FaultCode code={error.code} />}
        <button type="button" className="button button-primary" onClick={() => window.close()}>
          {messages.state.close}
        </button>
      </Notice>
    );
  return <Notice kind="loading" title={messages.state.loading} />;
}

/** The whole window. Sales and changes in progress are kept here while another screen is open. */
function Kiosk({ view }: { view: KioskView }) {
  const [wanted, setScreen] = useState<Screen>(firstScreen(view.kiosk.id));
  const [printing, setPrinting] = useState<string | null>(null);
  const [looking, setLooking] = useState(false);
  const [settingUp, setSettingUp] = useState(false);
  const [{ lockMinutes, printsAtOnce }] = useSettings();
  const order = useOrder(eventsHere(view));
  const queue = usePrintQueue();
  const sale = useSale(view, order.cart.length > 0, queue?.version);
  const soldNow = sale.state.kind === 'sold' && sale.state.fresh ? sale.state.sold.sale : null;
  /** The last sale whose tickets have reached the print queue, or could not. */
  const [queued, setQueued] = useState<string | null>(null);
  const jobs = queue?.jobs.filter((job) => job.sale === soldNow) ?? [];
  const underWay = (printsAtOnce && soldNow !== null && soldNow !== queued) || jobs.some(isOnItsWay);
  const open = useOpenSales('pending' in sale.state ? sale.state.pending.id : null, printing ?? (underWay ? soldNow : null), sale.leftOpen);
  const reports = useReportNotices(view.reserve?.reported ?? null);
  const change = useChange(view.kiosk.id);
  const news = useNews(view);
  const consoleLog = useConsole();
  const { state } = view.desk;
  // Without clerks, and in the demo, the screen never locks itself: nobody would know a PIN.
  useAutoLock(lockMinutes, state === 'signed_in' && !view.desk.demo);
  useTouchManners();
  /** Where a sale prints at once; undefined if the clerk is asked first. */
  const printer = useRef<PrintChoice>(undefined);
  printer.current = printsAtOnce ? queue?.choice : undefined;
  // Wait for the next frame, so that the result is shown before the tickets are drawn.
  useEffect(() => {
    if (soldNow === null) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const print = () => {
      const { current } = printer;
      const asked = current === undefined ? Promise.reject() : unwrap(bridge.print({ sale: soldNow, ...current }));
      // Without a printer, or if that fails, the dialog shows the tickets.
      asked.catch(() => setPrinting(soldNow)).finally(() => setQueued(soldNow));
    };
    const frame = requestAnimationFrame(() => {
      timer = setTimeout(print);
    });
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
  }, [soldNow]);

  const selling = view.connection === 'selling';
  // Load the other screens when the kiosk sells and has nothing to do.
  useEffect(() => {
    if (!selling) return undefined;
    const idle = requestIdleCallback(() => void loadOtherScreens());
    return () => cancelIdleCallback(idle);
  }, [selling]);

  const screens = screensFor(view.desk);
  const screen = screens.includes(wanted) ? wanted : 'sell';
  const fresh = useFreshness(screen === 'log' || (view.connection !== 'selling' && view.connection !== 'starting'));
  const inside = state === 'signed_in' || state === 'set_up';
  const readmit = (kiosk: number) => {
    setScreen('kiosks');
    change.run({ op: 'change', change: 'readmit', kiosk });
  };
  const notices: readonly NoticeItem[] = [
    ...stateNotices(view, fresh, whyBlocked(view, change) !== null, readmit),
    ...(inside ? [...reports, ...unprintableNotices(view, queue?.jobs ?? []), ...openNotices(open)] : []),
    ...(isNew(view) ? [{ id: 'set-up', kind: 'note', title: messages.setUp.strip } as const] : []),
  ];
  return (
    <div className="frame">
      {inside && (
        <Rail kiosk={view.kiosk.id} screens={screens} screen={screen} onScreen={setScreen}>
          <LeaveButton view={view} className="tab" />
        </Rail>
      )}
      <div className="stage">
        <Header
          view={view}
          left={order.event?.open ? order.event.remaining : 0}
          notices={notices}
          onLook={() => setLooking(true)}
          onSetUp={() => setSettingUp(true)}
          onShift={() => setScreen('shift')}
        />
        <main className="screen">
          {inside ? (
            <Suspense>
              {screen === 'sell' ? (
                <SellScreen
                  view={view}
                  order={order}
                  sale={sale}
                  printing={sale.state.kind === 'sold' ? printProgress(jobs, sale.state.sold.tickets.length, underWay) : 'notPrinted'}
                  onPrint={setPrinting}
                />
              ) : (
                <OtherScreen
                  screen={screen}
                  view={view}
                  fresh={fresh}
                  queue={queue}
                  open={open}
                  onPrint={setPrinting}
                  change={change}
                  news={news}
                  consoleLog={consoleLog}
                  onSell={(event, hold) => {
                    order.takeHold(event, hold);
                    setScreen('sell');
                  }}
                />
              )}
            </Suspense>
          ) : (
            <SignInScreen view={view} key={state} />
          )}
          <Toast key={`${state} ${screen}`} />
        </main>
        {view.desk.demo && inside && screens.includes('kiosks') && <DemoBar view={view} screen={screen} onScreen={setScreen} />}
      </div>
      {settingUp && <SetUpDialog onClose={() => setSettingUp(false)} />}
      {looking && (
        <OpenSalesDialog open={inside ? open : null} view={view} onPrint={setPrinting} onClose={() => setLooking(false)}>
          <NoticeRows notices={notices} onDone={() => setLooking(false)} />
        </OpenSalesDialog>
      )}
      {inside && printing !== null && queue !== null && (
        <PrintDialog key={printing} sale={printing} queue={queue} onClose={() => setPrinting(null)} />
      )}
    </div>
  );
}
