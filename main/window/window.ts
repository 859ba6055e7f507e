import { built } from './built';
import { switchValue } from './commandLine';
import { BrowserWindow, workArea } from './electron';
import { columnBounds, zoomFor } from './layout';
import { PAGE_URL } from './pages';
import { keepPageLoaded } from './pageWatchdog';
import { PAGE_PREFERENCES } from './security';

const DEFAULT_SIZE = { width: 1280, height: 800 };
const SMALLEST_SIZE = { minWidth: 400, minHeight: 480 };

/** The number in `--name=N` on the command line; undefined without it. */
function numberSwitch(name: string): number | undefined {
  const value = switchValue(name);
  return /^-?\d+$/.test(value) ? Number(value) : undefined;
}

/** The place for `--window-column=2/3`. */
function givenBounds() {
  const [, column, columns] = /^(\d+)\/(\d+)$/.exec(switchValue('window-column')) ?? [];
  if (column === undefined || columns === undefined) return {};
  return columnBounds(workArea(), Number(column), Number(columns));
}

/**
 * The kiosk's only window. Closing it kills the process at once, like a power cut, which tests a crash. A window that is locked to the
 * counter can't be closed.
 */
export function createWindow(title: string, isLeaving: () => boolean, locked: boolean, log: (line: string) => void): BrowserWindow {
  const window = new BrowserWindow({
    width: numberSwitch('window-width') ?? DEFAULT_SIZE.width,
    height: numberSwitch('window-height') ?? DEFAULT_SIZE.height,
    ...SMALLEST_SIZE,
    ...givenBounds(),
    title,
    show: false,
    autoHideMenuBar: true,
    backgroundColor: '#10231b',
    webPreferences: { ...PAGE_PREFERENCES, preload: built('preload', 'index.cjs') },
  });
  const zoom = () => {
    // A minimised window has no size on Windows.
    if (!window.isMinimized()) window.webContents.setZoomFactor(zoomFor(window.getContentBounds()));
  };
  // A window that is zoomed before its first paint may never be ready to show (Electron issue 51972). The zoom survives a reload.
  window.once('ready-to-show', () => {
    window.show();
    zoom();
    window.on('resize', zoom);
  });
  window.on('page-title-updated', (event) => event.preventDefault());
  window.on('close', (event) => {
    if (isLeaving()) return;
    if (locked) event.preventDefault();
    else process.kill(process.pid, 'SIGKILL');
  });
  keepPageLoaded(window, PAGE_URL, log);
  return window;
}
