import type { PrintChoice, PrinterState, PrinterView } from '../../shared/api/printing';
import type { Jobs } from './jobs';
import type { Spooler } from './spooler';

/**
 * The maximum number of pages in flight to a printer, for each state of the printer. The limits are low, so that after a crash the outcome
 * of only a few pages is unknown, and so that waiting pages can still be sent to another printer.
 */
const IN_FLIGHT_MAX: Readonly<Record<PrinterState, number>> = {
  ready: 4,
  untold: 4,
  // One page is still sent in these two states, because the state may be stale and CUPS refreshes it only when it gets another page.
  out_of_paper: 1,
  unreachable: 1,
  stopped: 0,
  none: 0,
};

/** The printers of this machine as the spooler last reported them, plus "PDF to a folder". */
export class Printers {
  private systemPrinters: readonly PrinterView[] = [];
  private responding = true;

  constructor(
    private readonly spooler: Spooler,
    private readonly jobs: Jobs,
  ) {}

  get isSpoolerResponding(): boolean {
    return this.responding;
  }

  async refresh(): Promise<void> {
    const printers = await this.spooler.printers();
    this.responding = printers !== null;
    if (printers !== null) this.systemPrinters = printers;
  }

  /** Returns how many more pages a printer can take now. The PDF folder (`printer` is null) has no limit. */
  freeCapacity(printer: string | null): number {
    if (printer === null) return Number.POSITIVE_INFINITY;
    if (!this.responding) return 0;
    const state = this.systemPrinters.find(({ name }) => name === printer)?.state ?? 'none';
    const inFlightCount = this.jobs.inState('submitted', 'printing').filter((job) => job.printer === printer).length;
    return Math.max(0, IN_FLIGHT_MAX[state] - inFlightCount);
  }

  defaultChoice(): PrintChoice {
    return { printer: this.systemPrinters.find(({ isDefault }) => isDefault)?.name ?? null, paper: 'roll80' };
  }

  /** Returns all printers to choose from. A printer that has disappeared is still listed if it is selected or has jobs. */
  list(choice: PrintChoice): readonly PrinterView[] {
    const printers = this.systemPrinters.map((printer) =>
      this.responding ? printer : { ...printer, state: 'unreachable' as const, detail: null },
    );
    const hasJobs = (name: string | null) =>
      this.jobs.group(`open at ${JSON.stringify(name)}`, (job) => job.printer === name && job.state !== 'done').size > 0;
    for (const name of [choice.printer, ...[...this.jobs.printers].filter(hasJobs)]) {
      if (name === null || printers.some((printer) => printer.name === name)) continue;
      printers.push({ name, label: name, isDefault: false, state: this.responding ? 'none' : 'unreachable', detail: null });
    }
    printers.push({ name: null, label: '', isDefault: this.defaultChoice().printer === null, state: 'ready', detail: null });
    return printers;
  }
}
