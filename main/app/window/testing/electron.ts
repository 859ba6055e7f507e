import { EventEmitter } from 'node:events';

/** A fake Electron for the window's code. It records calls, handlers and window options. */

export interface FakeFrame {
  readonly url: string;
}

export class FakeWindow extends EventEmitter {
  readonly webContents: EventEmitter & { mainFrame: FakeFrame };
  readonly calls: string[] = [];
  minimized = false;
  destroyed = false;

  constructor(readonly options: { readonly webPreferences: Readonly<Record<string, unknown>> }) {
    super();
    const contents = { mainFrame: { url: 'about:blank' }, getURL: () => contents.mainFrame.url, loadURL: async () => undefined };
    this.webContents = Object.assign(new EventEmitter(), contents, {
      isDestroyed: () => this.destroyed,
      isLoadingMainFrame: () => false,
      getOSProcessId: () => 0,
      setZoomFactor: () => undefined,
    });
    electronState.windows.push(this);
  }

  async loadURL(url: string): Promise<void> {
    this.webContents.mainFrame = { url };
  }

  isDestroyed = () => this.destroyed;
  getContentBounds = () => ({ width: 1280, height: 738 });
  isMinimized = () => this.minimized;
  restore = () => this.calls.push('restore');
  focus = () => this.calls.push('focus');
  show = () => this.calls.push('show');
  setKiosk = (on: boolean) => this.calls.push(`kiosk ${on}`);
  setMenu = () => undefined;
  close = () => this.emit('closed');
}

type InvokeEvent = { readonly senderFrame: FakeFrame | null };
type Handler = (event: InvokeEvent, route: string, argument?: unknown) => Promise<unknown>;
export interface MenuEntry {
  readonly role?: string;
  readonly submenu?: readonly MenuEntry[];
}

export const electronState = {
  windows: [] as FakeWindow[],
  handlers: new Map<string, Handler>(),
  /** False if another process has the profile's lock. */
  lockAvailable: true,
  calls: [] as string[],
  menus: [] as (readonly MenuEntry[] | null)[],
  app: new EventEmitter(),
  power: new EventEmitter(),
};

export function resetElectronState(): void {
  electronState.windows.length = 0;
  electronState.handlers.clear();
  electronState.lockAvailable = true;
  electronState.calls.length = 0;
  electronState.menus.length = 0;
  electronState.app.removeAllListeners();
  electronState.power.removeAllListeners();
}

type FileHandler = (
  request: { readonly method: string; readonly url: string },
  callback: (response: Readonly<Record<string, unknown>>) => void,
) => void;
/** The handlers of the session, by the name of the method that set them. Set once per process. */
export const sessionHandlers: Record<string, unknown> = {};
const session = new Proxy(
  { protocol: { registerBufferProtocol: (scheme: string, serve: FileHandler) => Object.assign(sessionHandlers, { [scheme]: serve }) } },
  {
    get: (target, name: string) =>
      name === 'protocol' ? target.protocol : (response: unknown) => Object.assign(sessionHandlers, { [name]: response }),
  },
);

/** Requests a file through the app's protocol handler and returns the response. */
export function requestFile(method: string, url: string): Readonly<Record<string, unknown>> {
  let result: Readonly<Record<string, unknown>> = {};
  (sessionHandlers.app as FileHandler)({ method, url }, (response) => {
    result = response;
  });
  return result;
}

/** Replaces `main/app/window/electron.ts`. */
export const electron = {
  app: Object.assign(electronState.app, {
    isPackaged: false,
    isReady: () => true,
    whenReady: async () => undefined,
    getAppPath: () => '/app',
    setPath: (name: string, folder: string) => electronState.calls.push(`${name} ${folder}`),
    requestSingleInstanceLock: () => {
      electronState.calls.push('lock');
      return electronState.lockAvailable;
    },
    exit: (status: number) => electronState.calls.push(`exit ${status}`),
  }),
  BrowserWindow: FakeWindow,
  openPath: async (file: string) => {
    electronState.calls.push(`open ${file}`);
    return '';
  },
  getWorkArea: () => ({ x: 0, y: 30, width: 1366, height: 738 }),
  getDisplay: () => ({ size: { width: 1366, height: 768 }, scaleFactor: 1 }),
  dialog: {},
  ipcMain: {
    handle: (channel: string, handler: Handler) => electronState.handlers.set(channel, handler),
    removeHandler: (channel: string) => electronState.handlers.delete(channel),
  },
  Menu: {
    buildFromTemplate: (entries: readonly MenuEntry[]) => entries,
    setApplicationMenu: (menu: readonly MenuEntry[] | null) => electronState.menus.push(menu),
  },
  nativeTheme: { themeSource: 'system' },
  powerMonitor: electronState.power,
  powerSaveBlocker: {},
  protocol: { registerSchemesAsPrivileged: (schemes: readonly unknown[]) => Object.assign(sessionHandlers, { schemes }) },
  session: { defaultSession: session },
};
