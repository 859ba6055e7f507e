import { randomBytes } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import type { Duplex } from 'node:stream';
import { isDeepStrictEqual } from 'node:util';
import { isPrinterUsable, type PrinterState, type PrinterView, type PrintJob } from '../../../shared/api/printing';
import {
  type AckKind,
  parsePrinterAddress,
  RECEIPT_PRINTER_PREFIX,
  type ReceiptPrinterForm,
  type ReceiptPrinterSettings,
} from '../../../shared/api/receiptPrinter';
import { DOTS_PER_MM, type RollPaper } from '../../../shared/domain/paper';
import { appError, localized } from '../../../shared/i18n/messages';
import { SerialQueue } from '../../serialQueue';
import type { Printout, SpooledState, Spooler, Submission, SubmitResult } from '../spooler';
import { type BandEncoder, Connection, type Page, type PrinterContext } from './connection';
import { openLink } from './link';

/** The minimum time between connection attempts. If a connection drops after lasting longer than this, it is reopened at once. */
const RECONNECT_INTERVAL_MS = 1_000;
/** A request to open the drawer is dropped if it can't be sent within this time, because the clerk may have walked away. */
const PULSE_DEADLINE_MS = 3_000;
/** How long `printTestPage` waits for a printer's first response. */
const FIRST_RESPONSE_TIMEOUT_MS = 1_500;
/** How many page outcomes are kept. The queue fetches each one as soon as it is known. */
const OUTCOMES_MAX = 100;

export interface ReceiptSpoolerDeps {
  readonly printers: readonly ReceiptPrinterSettings[];
  /** The saved jobs. They show which printers may have been left in the middle of a page. */
  readonly jobs: readonly Pick<PrintJob, 'printer' | 'state'>[];
  readonly save: (printers: readonly ReceiptPrinterSettings[]) => Promise<void>;
  readonly encodeBand: BandEncoder;
  readonly openLink?: typeof openLink;
}

interface Printer extends PrinterContext {
  link: Duplex | null;
  connection: Connection | null;
  /** The state to report while there is no connection. */
  failure: 'unreachable' | 'no_access';
  lastState: PrinterState;
  reconnectTimer?: NodeJS.Timeout;
}

/**
 * Prints on ESC/POS receipt printers directly, without a system driver. It stays connected to each of them, so that it always knows their
 * state. Its documents are bitmaps with one bit per dot. Its `Spooler` methods return at once, even if a printer hangs.
 */
export class ReceiptSpooler implements Spooler {
  readonly tracksJobs = true;
  private readonly byName = new Map<string, Printer>();
  private readonly pages = new Map<string, { readonly page: Page; state: SpooledState }>();
  private readonly events = new EventEmitter<{ change: [] }>();
  private readonly writeQueue = new SerialQueue();

  constructor(private readonly deps: ReceiptSpoolerDeps) {
    const sentJobs = deps.jobs.filter(({ state }) => state === 'submitted' || state === 'printing' || state === 'unknown');
    const interruptedPrinters = new Set(sentJobs.map(({ printer }) => printer));
    for (const settings of deps.printers) this.start(settings, interruptedPrinters.has(settings.name));
  }

  get settings(): readonly ReceiptPrinterSettings[] {
    return [...this.byName.values()].map(({ settings }) => settings);
  }

  subscribe(listener: () => void): void {
    this.events.on('change', listener);
  }

  async printers(): Promise<readonly PrinterView[]> {
    return [...this.byName.values()].map(({ settings, lastState: state }) => {
      return { name: settings.name, label: settings.label, isDefault: false, state, detail: null, receipt: settings };
    });
  }

  async submit({ name, printer: printerName, ...printout }: Submission): Promise<SubmitResult> {
    const printer = this.byName.get(printerName);
    if (printer === undefined) return { kind: 'refused', detail: localized('printer_removed') };
    const page = toPage(printout, (outcome) =>
      this.setPageState(
        name,
        outcome === 'lost' ? { state: 'unknown' } : { state: 'done', ...(outcome === 'printed' && { isProven: true }) },
      ),
    );
    this.pages.set(name, { page, state: { state: 'submitted' } });
    if (this.pages.size > OUTCOMES_MAX) this.pages.delete(this.pages.keys().next().value!);
    printer.pendingPages.push(page);
    printer.connection?.wake();
    return { kind: 'accepted' };
  }

  async find(_printer: string, names: readonly string[]): Promise<ReadonlyMap<string, SpooledState>> {
    // A page that is not known here was sent by an earlier process, so its outcome is unknown.
    return new Map(names.map((name) => [name, this.pages.get(name)?.state ?? { state: 'unknown' }]));
  }

  async cancel(printerName: string, name: string): Promise<void> {
    const [printer, page] = [this.byName.get(printerName), this.pages.get(name)?.page];
    if (printer === undefined || page === undefined) return;
    if (printer.pendingPages.includes(page)) this.withdraw(printer, [page]);
    else printer.connection?.abandon(page);
  }

  /** Opens the cash drawer of the `preferred` printer. If that printer has no drawer, it uses the first printer that has one. */
  openDrawer(preferred: string | null): void {
    const printers = [...this.byName.values()].filter(({ settings }) => settings.hasDrawer);
    const printer = printers.find(({ settings }) => settings.name === preferred) ?? printers[0];
    if (printer === undefined) return;
    printer.pulseDeadline = performance.now() + PULSE_DEADLINE_MS;
    printer.connection?.wake();
  }

  /**
   * Adds a printer, or changes the one with the given name, and resolves with its name. A printer with a new address must be tested again.
   * @throws AppError if another printer has the address, or if the change can't be saved
   */
  save(name: string | null, form: ReceiptPrinterForm): Promise<string> {
    return this.writeQueue.run(async () => {
      const old = name === null ? undefined : this.requirePrinter(name);
      const parse = ({ address }: ReceiptPrinterForm) => parsePrinterAddress(address.toLowerCase());
      const printerAtAddress = this.settings.find((other) => isDeepStrictEqual(parse(other), parse(form)));
      if (old !== undefined && printerAtAddress === old.settings) return this.updateSettings(old, form);
      if (printerAtAddress !== undefined) throw appError('printer_exists', printerAtAddress.label);
      const newName = name ?? RECEIPT_PRINTER_PREFIX + randomBytes(4).toString('hex');
      const settings = { ...form, name: newName, proof: null, reportsStatus: false };
      await this.deps.save([...this.settings.filter((other) => other.name !== name), settings]);
      if (old !== undefined) this.disconnect(old);
      this.start(settings, old?.isInterrupted ?? false);
      return newName;
    });
  }

  /** @throws AppError if there is no such printer, or if the change can't be saved */
  remove(name: string): Promise<void> {
    return this.writeQueue.run(async () => {
      const printer = this.requirePrinter(name);
      await this.deps.save(this.settings.filter((other) => other.name !== name));
      this.byName.delete(name);
      this.disconnect(printer);
      this.events.emit('change');
    });
  }

  /**
   * Prints a test page, detects how the printer acknowledges pages, and saves the result in the printer's settings.
   * @throws AppError if the printer is not ready, or stops before the page is fully printed
   */
  async printTestPage(name: string, render: (paper: RollPaper) => Promise<Printout>): Promise<AckKind> {
    const printer = this.requirePrinter(name);
    const printout = await render(printer.settings.paper);
    const signal = AbortSignal.timeout(FIRST_RESPONSE_TIMEOUT_MS);
    while (!signal.aborted && (printer.lastState === 'unreachable' || printer.lastState === 'untold'))
      await once(this.events, 'change', { signal }).catch(() => undefined);
    const notReady = () => appError('printer_not_ready', printer.settings.label);
    if (!isPrinterUsable(printer.lastState)) throw notReady();
    let page!: Page;
    let onChange!: () => void;
    const result = new Promise<AckKind>((resolve, reject) => {
      page = { ...toPage(printout, (outcome, proof) => (outcome === 'lost' ? reject(notReady()) : resolve(proof))), isTest: true };
      onChange = () => (this.byName.get(name) === printer && isPrinterUsable(printer.lastState)) || reject(notReady());
    });
    this.events.on('change', onChange);
    printer.pendingPages.push(page);
    printer.connection?.wake();
    const proof = await result.finally(() => {
      this.events.off('change', onChange);
      this.withdraw(printer, [page]);
    });
    await this.writeQueue.run(() => this.updateSettings(printer, { proof, reportsStatus: printer.respondsToPolls }));
    return proof;
  }

  /** Closes all connections, so that another program can use the printers. */
  stop(): void {
    for (const printer of this.byName.values()) this.disconnect(printer);
  }

  private requirePrinter(name: string): Printer {
    const printer = this.byName.get(name);
    if (printer === undefined) throw appError('printer_removed');
    return printer;
  }

  private async updateSettings(printer: Printer, change: Partial<ReceiptPrinterSettings>): Promise<string> {
    const settings = { ...printer.settings, ...change };
    await this.deps.save(this.settings.map((other) => (other === printer.settings ? settings : other)));
    printer.settings = settings;
    this.events.emit('change');
    return settings.name;
  }

  private setPageState(name: string, state: SpooledState): void {
    const entry = this.pages.get(name);
    if (entry !== undefined) entry.state = state;
    this.events.emit('change');
  }

  /** Cancels pages that have not been started, and reports them as not sent. */
  private withdraw(printer: Printer, pages: readonly Page[]): void {
    printer.pendingPages = printer.pendingPages.filter((page) => !pages.includes(page));
    for (const [name, { page }] of this.pages)
      if (pages.includes(page)) this.setPageState(name, { state: 'failed', reason: 'not_sent', detail: null });
  }

  private start(settings: ReceiptPrinterSettings, isInterrupted: boolean): void {
    const printer: Printer = {
      settings,
      pendingPages: [],
      isInterrupted,
      respondsToPolls: settings.reportsStatus,
      pulseDeadline: 0,
      link: null,
      connection: null,
      failure: 'unreachable',
      lastState: 'unreachable',
    };
    this.byName.set(settings.name, printer);
    this.connect(printer);
    this.events.emit('change');
  }

  private connect(printer: Printer): void {
    const link = (this.deps.openLink ?? openLink)(parsePrinterAddress(printer.settings.address)!);
    const retryAt = performance.now() + RECONNECT_INTERVAL_MS;
    let failure: Printer['failure'] = 'unreachable';
    const onChange = () => {
      const state = printer.connection?.state ?? printer.failure;
      if (state === printer.lastState) return;
      printer.lastState = state;
      this.events.emit('change');
    };
    printer.link = link;
    link.on('error', ({ code, syscall }: NodeJS.ErrnoException) => {
      if (code === 'EACCES' && syscall === 'open') failure = 'no_access';
    });
    link.once('ready', () => {
      if (printer.link !== link) return;
      printer.connection = new Connection(link, printer, this.deps.encodeBand, onChange);
      onChange();
    });
    link.once('close', () => {
      if (printer.link !== link) return;
      const reconnectTimer = setTimeout(() => this.connect(printer), Math.max(0, retryAt - performance.now()));
      Object.assign(printer, { link: null, connection: null, failure, reconnectTimer });
      onChange();
    });
  }

  private disconnect(printer: Printer): void {
    const { link, connection } = printer;
    clearTimeout(printer.reconnectTimer);
    Object.assign(printer, { link: null, connection: null });
    this.withdraw(printer, printer.pendingPages);
    connection?.close();
    link?.destroy();
  }
}

function toPage({ document, size }: Printout, onEnd: Page['onEnd']): Page {
  return { dots: document, width: size.widthMm * DOTS_PER_MM, onEnd };
}
