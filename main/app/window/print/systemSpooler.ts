import type { PrinterInfo, WebContentsPrintOptions } from 'electron';
import type { PrinterView } from '../../../../shared/api/printing';
import type { PageSize } from '../../../../shared/domain/sales/paper';
import { AppError, localized } from '../../../../shared/i18n/messages';
import type { SpooledState, Spooler, Submission, SubmitResult } from '../../../io/printing';
import { runCommand } from '../../../lib/childProcess';
import { TimeoutError } from '../../../lib/timeout';
import type { HiddenPage } from './hiddenPage';
import { buildDocumentHtml } from './pageHtml';

/** How long the list of printers is cached. Listing them is slow, because the system queries every printer on the network. */
const PRINTERS_TTL_MS = 5_000;
/** The default printer is cached longer, because querying Windows for it takes a second. */
const DEFAULT_PRINTER_TTL_MS = 60_000;
const LIST_TIMEOUT_MS = 10_000;
/** Printing needs a timeout, because a printer driver may open a dialog behind the kiosk's window and wait forever. */
const PRINT_TIMEOUT_MS = 60_000;
/** The error messages that Electron returns before it has sent anything to the system's spooler. They mean that nothing was printed. */
const PREFLIGHT_ERRORS: ReadonlySet<string> = new Set([
  'Invalid printer settings',
  'Invalid deviceName provided',
  'No printers available on the network',
]);
/** The ports of Print to PDF, the XPS writer, a fax and OneNote. Such a printer would open a dialog at each sale, also in kiosk mode. */
const PAPERLESS_PORT = /^(PORTPROMPT|FILE|XPSPort|nul|SHRFAX):$|OneNote/i;

/**
 * Prints through Electron on a system without CUPS, that is, on Windows. Electron can't report the state of a printer or a job, and can't
 * cancel a job, so only a clerk can confirm that a page was printed. The documents to print are HTML from `buildPagesHtml`.
 */
export class SystemSpooler implements Spooler {
  readonly tracksJobs = false;
  private cache: { readonly at: number; readonly printers: readonly PrinterView[] } | null = null;
  private pendingPrinterList: Promise<readonly PrinterView[] | null> | null = null;
  private defaultPrinter: string | null = null;
  private defaultFetchedAt = Number.NEGATIVE_INFINITY;

  /** Takes separate hidden pages for listing printers and for printing, so that a hung print does not block the list. */
  constructor(
    private readonly listPage: Pick<HiddenPage, 'run'>,
    private readonly printPage: Pick<HiddenPage, 'run'>,
    private readonly fetchDefault: () => Promise<string | null> = findWindowsDefaultPrinter,
  ) {}

  async printers(): Promise<readonly PrinterView[] | null> {
    if (this.cache !== null && performance.now() - this.cache.at < PRINTERS_TTL_MS) return this.cache.printers;
    this.pendingPrinterList ??= this.list().finally(() => {
      this.pendingPrinterList = null;
    });
    return this.pendingPrinterList;
  }

  async submit({ name, printer, size, document }: Submission): Promise<SubmitResult> {
    let wasSent = false;
    const result = this.printPage.run(async (contents) => {
      const html = buildDocumentHtml(new TextDecoder().decode(document), name);
      await contents.loadURL(`data:text/html;base64,${Buffer.from(html).toString('base64')}`);
      return new Promise<SubmitResult>((resolve) => {
        contents.print(buildPrintOptions(printer, size), (success, failureReason) => {
          if (success) resolve({ kind: 'accepted' });
          else resolve(PREFLIGHT_ERRORS.has(failureReason) ? { kind: 'refused', detail: failureReason } : { kind: 'unknown' });
        });
        // This line is not reached if the settings are invalid, because `print` then throws before it sends anything.
        wasSent = true;
      });
    }, PRINT_TIMEOUT_MS);
    return result.catch((error: Error): SubmitResult => {
      // After a timeout or a crash, the page might still come out, so report `unknown`. After `refused`, a reprint would not be marked as
      // a copy, and the ticket could have two originals.
      if (wasSent) return { kind: 'unknown' };
      return {
        kind: 'refused',
        detail: error instanceof TimeoutError || error instanceof AppError ? localized('page_not_ready', name) : error.message,
      };
    });
  }

  /** Always returns an empty map, because Electron does not report the state of print jobs. */
  async find(): Promise<ReadonlyMap<string, SpooledState>> {
    return new Map();
  }

  /** Does nothing, because Electron can't cancel a job. */
  async cancel(): Promise<void> {}

  private async list(): Promise<readonly PrinterView[] | null> {
    try {
      const printerInfos = await this.listPage.run((contents) => contents.getPrintersAsync(), LIST_TIMEOUT_MS);
      if (performance.now() - this.defaultFetchedAt >= DEFAULT_PRINTER_TTL_MS) {
        this.defaultFetchedAt = performance.now();
        this.defaultPrinter = await this.fetchDefault();
      }
      const printers = printerInfos.map((printer) => toPrinterView(printer, this.defaultPrinter));
      this.cache = { at: performance.now(), printers };
      return printers;
    } catch {
      return null;
    }
  }
}

function buildPrintOptions(printer: string, { widthMm, heightMm }: PageSize): WebContentsPrintOptions {
  return {
    silent: true,
    deviceName: printer,
    // Electron takes the size in micrometres.
    pageSize: { width: Math.round(widthMm * 1000), height: Math.round(heightMm * 1000) },
    margins: { marginType: 'none' },
    printBackground: true,
    landscape: false,
    copies: 1,
  };
}

function toPrinterView({ name, displayName }: PrinterInfo, defaultPrinter: string | null): PrinterView {
  return { name, label: displayName || name, isDefault: name === defaultPrinter, state: 'untold', detail: null };
}

/**
 * Asks Windows for the name of the default printer, because Electron 36 and later don't report it. Returns null if it is unknown, or if it
 * puts nothing on paper.
 */
export async function findWindowsDefaultPrinter(run = runCommand): Promise<string | null> {
  const query = '$p = Get-CimInstance Win32_Printer -Filter "Default = TRUE"; $p.Name; $p.PortName';
  const args = ['-NoProfile', '-NonInteractive', '-Command', `[Console]::OutputEncoding = [Text.Encoding]::UTF8; ${query}`];
  const [name = '', port = ''] = (await run('powershell.exe', args, LIST_TIMEOUT_MS).catch(() => '')).trim().split(/\r?\n/);
  return name === '' || PAPERLESS_PORT.test(port) ? null : name;
}
