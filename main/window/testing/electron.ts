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
    });
    world.windows.push(this);
  }

  async loadURL(url: string): Promise<void> {
    this.webContents.mainFrame = { url };
  }

  isDestroyed = () => this.destroyed;
  isMinimized = () => this.minimized;
  restore = () => this.calls.push('restore');
  focus = () => this.calls.push('focus');
  show = () => this.calls.push('show');
  setKiosk = (on: boolean) => this.calls.push(`kiosk ${on}`);
  setMenu = () => undefined;
  close = () => this.emit('closed');
}

type Asked = { readonly senderFrame: FakeFrame | null };
type Handler = (event: Asked, route: string, argument?: unknown) => Promise<unknown>;
export interface MenuEntry {
  readonly role?: string;
  readonly submenu?: readonly MenuEntry[];
}

export const world = {
  windows: [] as FakeWindow[],
  handlers: new Map<string, Handler>(),
  /** False if another process has the profile's lock. */
  first: true,
  /** Calls in order. */
  asked: [] as string[],
  menus: [] as (readonly MenuEntry[] | null)[],
  app: new EventEmitter(),
  power: new EventEmitter(),
};

export function reset(): void {
  world.windows.length = 0;
  world.handlers.clear();
  world.first = true;
  world.asked.length = 0;
  world.menus.length = 0;
  world.app.removeAllListeners();
  world.power.removeAllListeners();
}

type Served = (
  request: { readonly method: string; readonly url: string },
  callback: (response: Readonly<Record<string, unknown>>) => void,
) => void;
/** The handlers of the session, by the name of the method that set them. Set once per process. */
export const told: Record<string, unknown> = {};
const session = new Proxy(
  { protocol: { registerFileProtocol: (scheme: string, serve: Served) => Object.assign(told, { [scheme]: serve }) } },
  {
    get: (target, name: string) =>
      name === 'protocol' ? target.protocol : (response: unknown) => Object.assign(told, { [name]: response }),
  },
);

/** The answer to a page's request for a file of the app. */
export function served(method: string, url: string): Readonly<Record<string, unknown>> {
  let given: Readonly<Record<string, unknown>> = {};
  (told.app as Served)({ method, url }, (response) => {
    given = response;
  });
  return given;
}

/** Replaces `main/window/electron.ts`. */
export const electron = {
  app: Object.assign(world.app, {
    isPackaged: false,
    isReady: () => true,
    whenReady: async () => undefined,
    getAppPath: () => '/app',
    setPath: (name: string, folder: string) => world.asked.push(`${name} ${folder}`),
    requestSingleInstanceLock: () => {
      world.asked.push('lock');
      return world.first;
    },
    exit: (status: number) => world.asked.push(`exit ${status}`),
  }),
  BrowserWindow: FakeWindow,
  openPath: async (file: string) => {
    world.asked.push(`open ${file}`);
    return '';
  },
  dialog: {},
  ipcMain: {
    handle: (channel: string, handler: Handler) => world.handlers.set(channel, handler),
    removeHandler: (channel: string) => world.handlers.delete(channel),
  },
  Menu: {
    buildFromTemplate: (entries: readonly MenuEntry[]) => entries,
    setApplicationMenu: (menu: readonly MenuEntry[] | null) => world.menus.push(menu),
  },
  nativeTheme: { themeSource: 'system' },
  powerMonitor: world.power,
  powerSaveBlocker: {},
  protocol: { registerSchemesAsPrivileged: (schemes: readonly unknown[]) => Object.assign(told, { schemes }) },
  session: { defaultSession: session },
};
