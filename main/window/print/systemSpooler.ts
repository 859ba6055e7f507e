import type { PrinterInfo, WebContents, WebContentsPrintOptions } from 'electron';
import type { Paper, PrinterView } from '../../../shared/api/printing';
import { AppError, localized } from '../../../shared/i18n/messages';
import { runCommand } from '../../childProcess';
import type { SpooledState, Spooler, Submission, Submitted } from '../../printing';
import { TimeoutError } from '../../timeout';
import { documentUrl } from './pageHtml';

/** The part of `HiddenPage` that the spooler uses. */
export interface PrintingPage {
  use<T>(work: (contents: Pick<WebContents, 'loadURL' | 'print' | 'getPrintersAsync'>) => Promise<T>, limitMs: number): Promise<T>;
}

/** The list of printers is cached for this time, because the system asks every printer on the network. */
const PRINTERS_FRESH_MS = 5_000;
/** Cached longer: asking Windows for its default printer takes a second. */
const DEFAULT_FRESH_MS = 60_000;
/** Time limit for the list of printers. */
const PRINTERS_MS = 10_000;
/** Time limit for a print. A driver that opens a dialog behind this window never ends. */
const PRINT_MS = 60_000;
/** `pageSize` is in micrometres. */
const SIZES: Readonly<Record<Paper, NonNullable<Exclude<WebContentsPrintOptions['pageSize'], string>>>> = {
  ticket: { width: 80_000, height: 127_000 },
  a4: { width: 210_000, height: 297_000 },
};
/** Electron's messages for errors that it finds before it sends anything to the system. */
const BEFORE_PRINTING: ReadonlySet<string> = new Set([
  'Invalid printer settings',
  'Invalid deviceName provided',
  'No printers available on the network',
]);

/**
 * Prints through Electron on a system without CUPS (Windows). Electron reports neither the state of a printer nor that of a job, and
 * can't cancel one. So only a clerk can say that a page was printed. Its documents are the HTML of `pagesHtml`.
 */
export class SystemSpooler implements Spooler {
  readonly follows = false;
  private known: { readonly at: number; readonly printers: readonly PrinterView[] } | null = null;
  private asking: Promise<readonly PrinterView[] | null> | null = null;
  private defaultPrinter: string | null = null;
  private defaultAskedAt = Number.NEGATIVE_INFINITY;

  /** @param now ms of a monotonic clock */
  constructor(
    private readonly lister: PrintingPage,
    private readonly printer: PrintingPage,
    private readonly now: () => number = () => performance.now(),
    private readonly askDefault: () => Promise<string | null> = findWindowsDefaultPrinter,
  ) {}

  async printers(): Promise<readonly PrinterView[] | null> {
    if (this.known !== null && this.now() - this.known.at < PRINTERS_FRESH_MS) return this.known.printers;
    this.asking ??= this.list().finally(() => {
      this.asking = null;
    });
    return this.asking;
  }

  async submit({ name, printer, paper, document }: Submission): Promise<Submitted> {
    // Whether anything was sent to the system.
    let given = false;
    const printed = this.printer.use(async (contents) => {
      await contents.loadURL(documentUrl(new TextDecoder().decode(document), name));
      return new Promise<Submitted>((resolve) => {
        contents.print(optionsFor(printer, paper), (success, failureReason) => {
          if (success) resolve({ kind: 'taken' });
          else resolve(BEFORE_PRINTING.has(failureReason) ? { kind: 'refused', detail: failureReason } : { kind: 'unclear' });
        });
        // Invalid settings throw before anything is sent.
        given = true;
      });
    }, PRINT_MS);
    return printed.catch((error: Error): Submitted => {
      // After a timeout or a crash the page may still come out. A refusal would make the next print a second original.
      if (given) return { kind: 'unclear' };
      return {
        kind: 'refused',
        detail: error instanceof TimeoutError || error instanceof AppError ? localized('page_not_ready', name) : error.message,
      };
    });
  }

  /** Finds no jobs, because Electron does not report what has become of one. */
  async find(): Promise<ReadonlyMap<string, SpooledState>> {
    return new Map();
  }

  /** Does nothing, because Electron can't cancel a job. */
  async cancel(): Promise<void> {}

  private async list(): Promise<readonly PrinterView[] | null> {
    try {
      const found = await this.lister.use((contents) => contents.getPrintersAsync(), PRINTERS_MS);
      if (this.now() - this.defaultAskedAt >= DEFAULT_FRESH_MS) {
        this.defaultAskedAt = this.now();
        this.defaultPrinter = await this.askDefault();
      }
      const printers = found.map((printer) => toPrinterView(printer, this.defaultPrinter));
      this.known = { at: this.now(), printers };
      return printers;
    } catch {
      return null;
    }
  }
}

function optionsFor(printer: string, paper: Paper): WebContentsPrintOptions {
  return {
    silent: true,
    deviceName: printer,
    pageSize: SIZES[paper],
    margins: { marginType: 'none' },
    printBackground: true,
    landscape: false,
    copies: 1,
  };
}

function toPrinterView({ name, displayName }: PrinterInfo, defaultPrinter: string | null): PrinterView {
  return { name, label: displayName || name, isDefault: name === defaultPrinter, state: 'untold', detail: null };
}

/** Returns the default printer of Windows, or null. Electron has not reported it since version 36. */
async function findWindowsDefaultPrinter(): Promise<string | null> {
  const script = '[Console]::OutputEncoding = [Text.Encoding]::UTF8; (Get-CimInstance Win32_Printer -Filter "Default = TRUE").Name';
  return runCommand('powershell.exe', ['-NoProfile', '-NonInteractive', '-Command', script], PRINTERS_MS).then(
    (name) => name.trim() || null,
    () => null,
  );
}
