import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { bridge, unwrap } from '../common/bridge';
import { ThisKiosk } from '../common/Fault';
import { catchScans } from '../common/useScan';
import { loadSettings, speakSystemLanguage } from '../common/useSettings';
import { loadWindowMode } from '../common/windowMode';
import { ScreenKeyboard } from '../keyboard/ScreenKeyboard';
import { messages } from '../messages';
import { loadTill } from '../sell/tillMemory';
import { App } from './App';
import { CrashScreen } from './CrashScreen';
import { Notice } from './Notice';
import '@fontsource-variable/inter/index.css';
import '../common/tokens.css';
import '../common/base.css';
import '../common/dialog.css';
import '../common/page.css';
import './frame.css';
import '../sign-in/sign-in.css';
import '../open-sales/open-sales.css';
import '../sell/sell.css';
import '../sell/cart.css';
import '../sell/event.css';
import '../sell/result.css';
import '../sales/sales.css';
import '../printing/printing.css';
import '../gate/gate.css';
import '../shift/shift.css';
import '../reports/reports.css';
import '../events/events.css';
import '../clerks/clerks.css';
import '../kiosks/kiosks.css';
import '../log/log.css';
import '../console/console.css';
import './print.css';

/** The kiosk answers once it has read its log. With a long log this takes a while. */
const LOADING_AFTER_MS = 400;

async function start(): Promise<void> {
  speakSystemLanguage();
  const root = createRoot(document.getElementById('root')!);
  // Without the preload script the page can't do anything.
  if (!('kiosk' in window)) return root.render(<Notice kind="problem" title={messages.state.noBridge} />);
  const loading = setTimeout(() => root.render(<Notice kind="loading" title={messages.state.loading} />), LOADING_AFTER_MS);
  // Text would move if the font came after it.
  const font = document.fonts.load('1em "Inter Variable"').catch(() => null);
  const [first] = await Promise.all([unwrap(bridge.view()).catch(() => null), loadSettings(), loadTill(), loadWindowMode(), font]);
  clearTimeout(loading);
  catchScans();
  root.render(
    <StrictMode>
      <ThisKiosk.Provider value={first?.kiosk.id ?? null}>
        <CrashScreen>
          <App first={first} />
          <ScreenKeyboard />
        </CrashScreen>
      </ThisKiosk.Provider>
    </StrictMode>,
  );
}

void start();
