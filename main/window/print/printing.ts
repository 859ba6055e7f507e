import type { PrintLanguage } from '../../../shared/api/printing';
import type { RunningKiosk } from '../../kiosk';
import { CupsSpooler, type DocumentPrinter, type PageDeps, PrintQueue, renderJob, type SavedQueue, type Spooler } from '../../printing';
import { isBeingCancelled } from '../../requests/openSales';
import { pagesHtml } from './pageHtml';

/** By this time a kiosk sells or says why it can't. */
const FIRST_POLL_MS = 1_000;
/** The page gets this time to draw a change first, because the queue's first round loads the code for printers. */
const RESUME_DELAY_MS = 100;

export interface PrintingDeps {
  readonly kiosk: Pick<RunningKiosk, 'service' | 'site' | 'encodeTicket'>;
  /** For "PDF to a folder". */
  readonly ticketFolder: string;
  readonly savedQueue: SavedQueue;
  readonly pdf: DocumentPrinter;
  readonly system: SystemPrinting;
  readonly language: () => PrintLanguage;
  readonly log: (line: string) => void;
}

/** What all printed pages of this kiosk have in common. */
export function pageDeps({ kiosk, language }: Pick<PrintingDeps, 'kiosk' | 'language'>): PageDeps {
  const { id } = kiosk.service.view().site;
  return {
    site: { ...kiosk.site, id },
    encodeTicket: (ticket) => kiosk.encodeTicket(ticket),
    language: language(),
  };
}

/** The system's printing, and the function that makes its documents. */
export interface SystemPrinting {
  readonly spooler: Spooler;
  readonly document: DocumentPrinter;
}

/** CUPS takes PDFs. On Windows, Electron prints. */
export function systemPrinting(pdf: DocumentPrinter, windowsSpooler: Spooler): SystemPrinting {
  if (process.platform !== 'win32') return { spooler: new CupsSpooler(), document: pdf };
  return {
    spooler: windowsSpooler,
    document: async (pages, size) => new TextEncoder().encode(pagesHtml(pages, size)),
  };
}

/** The kiosk's print queue. It uses this window's renderer, and the log for claims. */
export function setupPrinting(deps: PrintingDeps): PrintQueue {
  const { service } = deps.kiosk;
  const { spooler, document } = deps.system;
  const queue = new PrintQueue({
    kiosk: service.view().kiosk.id,
    saved: deps.savedQueue,
    ticketFolder: deps.ticketFolder,
    spooler,
    sale: (id) => service.sale(id),
    isBeingCancelled: (requestId) => isBeingCancelled(service.view(), requestId),
    isOffline: () => service.view().reserve?.alone === true,
    // In the name of whoever stands at the window: that is who hands the paper out.
    execute: (request) => service.handle({ ...request, clerk: service.view().session.clerk?.id }, { kind: 'operator' }),
    render: (job, sale) => renderJob(job, sale, pageDeps(deps), job.printer === null ? deps.pdf : document),
    log: deps.log,
    firstLookMs: FIRST_POLL_MS,
  });
  // Jobs wait for a majority or for the outcome of a sale. Either changes the view.
  service.subscribe(({ connection }) => connection !== 'starting' && setTimeout(() => queue.resume(), RESUME_DELAY_MS));
  return queue;
}
