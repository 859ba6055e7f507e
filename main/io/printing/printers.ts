import {
  choosePrinter,
  isAwaitingDecision,
  isPrinterUsable,
  type PrintChoice,
  type PrinterState,
  type PrinterView,
  type PrintJob,
  type PrintReason,
} from '../../../shared/api/printing';
import { isReceiptPrinter } from '../../../shared/api/receiptPrinter';
import type { SheetFormat } from '../../../shared/domain/sales/paper';
import type { QueueDeps } from './deps';
import type { Jobs } from './jobs';
import type { Spooler } from './spooler';

/**
 * The maximum number of pages in flight to a system printer, for each state of the printer. The limits are low, so that after a crash the
 * outcome of only a few pages is unknown, and so that waiting pages can still be sent to another printer.
 */
const IN_FLIGHT_MAX: Readonly<Record<PrinterState, number>> = {
  ready: 4,
  paper_low: 4,
  untold: 4,
  // Allow one page even in these states. The state may be stale, and CUPS refreshes it only when another page is submitted.
  out_of_paper: 1,
  cover_open: 1,
  faulty: 1,
  unreachable: 1,
  stopped: 0,
  untested: 0,
  taken: 0,
  no_access: 0,
  none: 0,
};

/** A system printer that reports no fault is in this state while a job with this reason is unanswered, and no later page has succeeded. */
const STATES_AFTER_FAILURE = new Map<PrintReason | null, PrinterState>([
  ['aborted', 'faulty'],
  ['not_taken', 'faulty'],
  ['cancelled', 'untold'],
  ['vanished', 'untold'],
]);
/**
 * A system printer that reports no fault is `faulty` once a page has taken this long, or `out_of_paper` if it has an empty tray. CUPS may
 * try a job for ever, and call it printing.
 */
export const PAGE_TIME_MAX_MS = 30_000;

interface CurrentPage {
  readonly id: string;
  /** A page gets its time anew when the tray is filled. */
  readonly hasEmptyTray: boolean;
  /** The `performance.now` time since which both are so. */
  readonly since: number;
}

/** The printers of this machine as the spoolers last reported them, plus "PDF to a folder". */
export class Printers {
  /** The printer whose sheets were saved without `usesPrinterSheet`. That means the site's size, whatever the printer has. */
  printerWithSiteSheet: string | null = null;
  private readonly reported = new Map<Spooler, readonly PrinterView[]>();
  private readonly unresponsiveSpoolers = new Set<Spooler>();
  /** For each usable printer, its oldest page in flight. */
  private readonly currentPages = new Map<string | null, CurrentPage>();

  constructor(
    private readonly deps: Pick<QueueDeps, 'spooler' | 'receiptSpooler' | 'isDemo'>,
    private readonly jobs: Jobs,
  ) {}

  findSpooler(printer: string): Spooler {
    return isReceiptPrinter(printer) ? this.deps.receiptSpooler : this.deps.spooler;
  }

  /** Whether each spooler has listed its printers at least once. */
  get areAllKnown(): boolean {
    return this.reported.has(this.deps.spooler) && this.reported.has(this.deps.receiptSpooler);
  }

  has(printer: string | null): boolean {
    return this.find(printer) !== undefined;
  }

  isSpoolerResponding(printer: string): boolean {
    return !this.unresponsiveSpoolers.has(this.findSpooler(printer));
  }

  async refresh(spooler: Spooler): Promise<void> {
    const printers = await spooler.printers();
    if (printers === null) this.unresponsiveSpoolers.add(spooler);
    else {
      this.unresponsiveSpoolers.delete(spooler);
      this.reported.set(spooler, printers);
    }
    for (const { name, state, hasEmptyTray = false } of this.reported.get(spooler) ?? []) {
      const [job] = printers !== null && isPrinterUsable(state) ? this.listInFlight(name) : [];
      const page = this.currentPages.get(name);
      if (job === undefined) this.currentPages.delete(name);
      else if (page?.id !== job.id || page.hasEmptyTray !== hasEmptyTray)
        this.currentPages.set(name, { id: job.id, hasEmptyTray, since: performance.now() });
    }
  }

  /** Call this when a printer has finished a page. Its earlier failures then no longer count against it. */
  async noteSuccess(printer: string | null): Promise<void> {
    this.currentPages.delete(printer);
    for (const job of this.listFailures(printer)) await this.jobs.update(job, { hasPrinterRecovered: true });
  }

  /** Reports whether this is the name of a receipt printer that a manager has removed. */
  isRemoved(printer: string | null): boolean {
    return isReceiptPrinter(printer) && this.find(printer) === undefined;
  }

  /** Reports whether a printer can take another page now. The PDF folder (`printer` is null) has no limit. */
  hasRoom(printer: string | null): boolean {
    if (printer === null) return true;
    if (!this.isSpoolerResponding(printer)) return false;
    const state = this.find(printer)?.state ?? 'none';
    // A receipt printer gets one page at a time, so that a fault leaves at most one ticket with an unknown outcome.
    const limit = isReceiptPrinter(printer) ? Number(isPrinterUsable(state)) : IN_FLIGHT_MAX[state];
    return this.listInFlight(printer).length < limit;
  }

  /** Returns the sale whose page a receipt printer is printing. It is undefined if the printer is idle, has a fault or is of another kind. */
  findSaleBeingPrinted(printer: string | null): string | undefined {
    return isReceiptPrinter(printer) && isPrinterUsable(this.find(printer)?.state ?? 'none')
      ? this.listInFlight(printer)[0]?.sale
      : undefined;
  }

  /** For a receipt printer, replaces the chosen paper with the roll in the printer's settings. Other choices are returned unchanged. */
  withLoadedPaper({ printer, paper }: PrintChoice): PrintChoice {
    return { printer, paper: this.find(printer)?.receipt?.paper ?? paper };
  }

  /** Returns the size of a printer's sheets, or undefined if it is the site's usual size. */
  findSheet(printer: string | null): SheetFormat | undefined {
    return printer === this.printerWithSiteSheet ? undefined : this.find(printer)?.sheet;
  }

  /** Returns the system's default printer with its own paper. The demo prints to the PDF folder. */
  defaultChoice(): PrintChoice {
    const printer = this.deps.isDemo ? undefined : this.all.find(({ isDefault }) => isDefault);
    return choosePrinter(printer, { printer: null, paper: 'roll80' });
  }

  /** Returns all printers to choose from. A printer that has disappeared is still listed if it is selected or has jobs. */
  list(choice: PrintChoice): readonly PrinterView[] {
    const printers: PrinterView[] = this.all.map((printer) =>
      this.isSpoolerResponding(printer.name!)
        ? { ...this.withJobFaults(printer), sheet: this.findSheet(printer.name) }
        : { ...printer, state: 'unreachable', detail: null },
    );
    const hasJobs = (name: string | null) =>
      this.jobs.getIndex(`open at ${JSON.stringify(name)}`, (job) => job.printer === name && job.state !== 'done').size > 0;
    for (const name of [choice.printer, ...[...this.jobs.printers].filter(hasJobs)]) {
      if (name === null || isReceiptPrinter(name) || printers.some((printer) => printer.name === name)) continue;
      printers.push({ name, label: name, isDefault: false, state: this.isSpoolerResponding(name) ? 'none' : 'unreachable', detail: null });
    }
    printers.push({ name: null, label: '', isDefault: this.defaultChoice().printer === null, state: 'ready', detail: null });
    return printers;
  }

  /** Corrects a system printer's state by what became of its jobs. CUPS calls a printer idle even if every job fails. */
  private withJobFaults(printer: PrinterView): PrinterView {
    const { name, state, detail } = printer;
    if (isReceiptPrinter(name) || !isPrinterUsable(state)) return printer;
    const page = this.currentPages.get(name);
    if (page !== undefined && performance.now() - page.since > PAGE_TIME_MAX_MS)
      return { ...printer, state: page.hasEmptyTray ? 'out_of_paper' : 'faulty' };
    const job = this.listFailures(name).at(-1);
    if (job === undefined) return printer;
    return {
      ...printer,
      state: STATES_AFTER_FAILURE.get(job.reason)!,
      detail: detail ?? (typeof job.detail === 'string' ? job.detail : null),
    };
  }

  private listFailures(printer: string | null): readonly PrintJob[] {
    const isFailure = (job: PrintJob) =>
      job.printer === printer && isAwaitingDecision(job) && STATES_AFTER_FAILURE.has(job.reason) && !job.hasPrinterRecovered;
    return this.jobs.getIndex(`failed at ${JSON.stringify(printer)}`, isFailure).list();
  }

  private listInFlight(printer: string | null): readonly PrintJob[] {
    return this.jobs.inState('submitted', 'printing').filter((job) => job.printer === printer);
  }

  private find(printer: string | null): PrinterView | undefined {
    return this.all.find(({ name }) => name === printer);
  }

  private get all(): readonly PrinterView[] {
    return [this.deps.receiptSpooler, this.deps.spooler].flatMap((spooler) => this.reported.get(spooler) ?? []);
  }
}
