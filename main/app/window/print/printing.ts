import type { Language } from '../../../../shared/i18n/languages';
import {
  CupsSpooler,
  type DocumentRenderer,
  type Driver,
  type Drivers,
  findDriver,
  listForeignPrinters,
  type PageDeps,
  PrintQueue,
  renderJob,
  type SavedQueue,
  type Spooler,
} from '../../../io/printing';
import type { RunningKiosk } from '../../kiosk';
import { isBeingCancelled } from '../../routes/openSales';
import { buildPagesHtml } from './pageHtml';

/** How long the print queue waits before it first polls the spooler, so that polling does not slow down startup. */
const FIRST_POLL_MS = 1_000;
/**
 * How long to wait after the kiosk's view changes before resuming the print queue. The queue's first run has to load the printing code, and
 * the delay lets the window draw first.
 */
const RESUME_DELAY_MS = 100;

export interface PrintingDeps {
  readonly kiosk: Pick<RunningKiosk, 'service' | 'session' | 'site' | 'encodeTicket' | 'canPrintOffline'>;
  /** Where tickets are written if the chosen printer is "PDF to a folder". */
  readonly ticketFolder: string;
  readonly savedQueue: SavedQueue;
  readonly drivers: Drivers;
  readonly language: () => Language;
  readonly log: (line: string) => void;
}

export function createPageDeps({ kiosk, language }: Pick<PrintingDeps, 'kiosk' | 'language'>): PageDeps {
  const { site, session } = kiosk.service.view();
  return {
    site: { ...kiosk.site, id: site.id },
    clerks: session.clerks,
    encodeTicket: (ticket) => kiosk.encodeTicket(ticket),
    language: language(),
  };
}

/** Returns the print driver for this platform. Windows prints HTML through Electron, and other systems print PDFs through CUPS. */
export function createSystemDriver(renderPdf: DocumentRenderer, windowsSpooler: Spooler): Driver {
  // The tests name a server that is not there, so that their tickets are PDF files on every system.
  if (process.platform !== 'win32' || process.env.CUPS_SERVER) return { spooler: new CupsSpooler(), render: renderPdf };
  return { spooler: windowsSpooler, render: async (pages, size) => new TextEncoder().encode(buildPagesHtml(pages, size)) };
}

/** Creates the kiosk's print queue. The queue records a claim in the log for each print, and renders documents in a hidden page. */
export function setupPrinting(deps: PrintingDeps): PrintQueue {
  const { service } = deps.kiosk;
  const { system, receipt, renderPdf } = deps.drivers;
  // `isOffline` is called for every waiting job, and building a view each time is too slow, so it reads the last published view. That view
  // is recent enough, because a change in the connection state is published within 200 ms.
  let latestView = service.view();
  const queue = new PrintQueue({
    kiosk: latestView.kiosk.id,
    isDemo: latestView.session.demo,
    savedQueue: deps.savedQueue,
    ticketFolder: deps.ticketFolder,
    spooler: system.spooler,
    receiptSpooler: receipt.spooler,
    findSale: (id) => service.sale(id),
    isBeingCancelled: (requestId) => isBeingCancelled(service.view(), requestId),
    isOffline: () => latestView.connection !== 'selling',
    canPrintOffline: (sale) => deps.kiosk.canPrintOffline(sale),
    // Attribute each print claim to the clerk who is signed in now, because that clerk hands the ticket out.
    execute: (request) => service.handle({ ...request, clerk: deps.kiosk.session.view().clerk?.id }, { kind: 'operator' }),
    render: (job, subject, sheet) =>
      renderJob(job, subject, createPageDeps(deps), job.printer === null ? renderPdf : findDriver(deps.drivers, job.printer).render, sheet),
    log: deps.log,
    firstPollMs: FIRST_POLL_MS,
  });
  receipt.spooler.subscribe(() => void queue.onReceiptPrinterChange());
  // Resume the queue whenever the view changes. Jobs may be waiting for a majority or for a sale's outcome, and both show up in the view.
  service.subscribe((view) => {
    latestView = view;
    receipt.spooler.setForeignPrinters(listForeignPrinters(view));
    if (view.connection !== 'starting') setTimeout(() => queue.resume(), RESUME_DELAY_MS);
  });
  return queue;
}
