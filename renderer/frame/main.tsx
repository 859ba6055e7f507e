import { QueryClientProvider } from '@tanstack/react-query';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { getCached, PRELOADED_ROUTES, queryClient, routeQuery, subscribeToKiosk } from '../api/queries';
import { applySettings } from '../api/useSettings';
import { CallProgress } from '../features/feedback/Progress';
import { ScreenKeyboard } from '../input/keyboard/ScreenKeyboard';
import { recognizeTaps } from '../input/touch';
import { interceptScans } from '../input/useScan';
import { messages } from '../messages';
import { KioskIdContext } from '../ui/errors';
import { App, startStores } from './App';
import { ErrorBoundary, FullPageNotice } from './FullPageNotice';
import '@fontsource-variable/inter/index.css';
import '../ui/tokens.css';
import '../ui/base.css';
import '../ui/dialog.css';
import '../ui/page.css';
import '../ui/list.css';
import '../ui/figures.css';
import './frame.css';
import './demo/demo.css';
import '../sign-in/sign-in.css';
import '../sell/sell.css';
import '../sell/cart.css';
import '../sell/event.css';
import '../sell/result.css';
import '../sales/sales.css';
import '../printing/printing.css';
import '../gate/gate.css';
import '../shift/shift.css';
import '../reports/reports.css';
import '../reports/depositSlip.css';
import '../events/events.css';
import '../lists/lists.css';
import '../kiosks/kiosks.css';
import '../ready/ready.css';
import '../log/log.css';
import '../protocol/protocol.css';
import '../console/console.css';
import './compact.css';
import '../ui/paper.css';

/** If the kiosk has not responded after this time, for example because it is reading a long log, the page shows a notice. */
const LOADING_NOTICE_DELAY_MS = 400;

async function start(): Promise<void> {
  applySettings();
  recognizeTaps();
  const root = createRoot(document.getElementById('root')!);
  if (!('kiosk' in window)) return root.render(<FullPageNotice kind="problem" title={messages.state.noBridge} />);
  const loadingTimer = setTimeout(
    () => root.render(<FullPageNotice kind="loading" title={messages.state.loading} />),
    LOADING_NOTICE_DELAY_MS,
  );
  // Load the font before the first render, so that the layout does not shift.
  const fontLoaded = document.fonts.load('1em "Inter Variable"').catch(() => null);
  subscribeToKiosk();
  startStores();
  await Promise.all([...PRELOADED_ROUTES.map((route) => queryClient.prefetchQuery(routeQuery(route))), fontLoaded]);
  applySettings();
  clearTimeout(loadingTimer);
  interceptScans();
  root.render(
    <StrictMode>
      <KioskIdContext.Provider value={getCached('view')?.kiosk.id ?? null}>
        <ErrorBoundary>
          <QueryClientProvider client={queryClient}>
            <App />
            <CallProgress />
          </QueryClientProvider>
          <ScreenKeyboard />
        </ErrorBoundary>
      </KioskIdContext.Provider>
    </StrictMode>,
  );
}

void start();
