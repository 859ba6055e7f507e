import type { Startup } from '../../../shared/api/assistant';
import type { WindowMode } from '../../../shared/api/ipc';
import type { ReportPages } from '../../../shared/domain/sales/paper';
import type { Language } from '../../../shared/i18n/languages';
import type { Drivers, PageDeps, PrintQueue } from '../../io/printing';
import type { WriteWorkbook } from '../../reports/exports/workbook/thread';
import type { RunningKiosk } from '../kiosk';
import type { Guide } from './guide';
import type { OpenSales } from './openSales';

/** What the routes need from Electron. */
export interface Desktop {
  printWindowToPdf(pages: ReportPages): Promise<Uint8Array>;
  /** Starts the hidden print page in advance, to speed up the next print. */
  preloadPrintPage(): void;
  /** Resolves with the text sizes that the window has room for, in per cent, from 100 upwards. */
  listTextSizes(): Promise<readonly number[]>;
  /** Opens a file in its default application. Resolves with an error message, or '' on success. */
  openPath(file: string): Promise<string>;
}

/** What the routes need in order to change how this kiosk starts, or to let it start over. */
export interface KioskLifecycle {
  /** False if the kiosk was chosen on the command line. Such a kiosk has no setup assistant, and starts over from there too. */
  readonly isInstalled: boolean;
  /** Resolves with what is saved for the next start, or with null if the kiosk is not installed. */
  getStartup(): Promise<Startup | null>;
  /** Saves how an installed kiosk starts from now on. Rejects with the system's error. */
  setStartup(startup: Startup): Promise<void>;
  /** Stops an installed kiosk and restarts the program, which then shows the *Start over* screen in this language. */
  startOver(language: Language): Promise<void>;
}

export interface RouteDeps {
  readonly kiosk: RunningKiosk;
  readonly exportFolder: string;
  readonly writeWorkbook: WriteWorkbook;
  readonly queue: PrintQueue;
  readonly openSales: Pick<OpenSales, 'view'>;
  /** The demo's guide, or null outside the demo. */
  readonly guide: Pick<Guide, 'view' | 'setHidden' | 'onSaleAttempt' | 'onShownLog'> | null;
  readonly desktop: Desktop;
  readonly lifecycle: KioskLifecycle;
  readonly getPrintDeps: () => PageDeps;
  readonly drivers: Drivers;
  readonly openDrawer: () => void;
  readonly log: (line: string) => void;
  readonly mode: WindowMode;
}
