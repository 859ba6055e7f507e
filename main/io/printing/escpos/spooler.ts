import { randomBytes } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import type { Duplex } from 'node:stream';
import { isDeepStrictEqual } from 'node:util';
import { createNotReadyError, isPrinterUsable, type PrinterState, type PrinterView, type PrintJob } from '../../../../shared/api/printing';
import {
  type AckKind,
  isUsbAddress,
  parsePrinterAddress,
  RECEIPT_PRINTER_PREFIX,
  type ReceiptPrinterForm,
  type ReceiptPrinterSettings,
  type UsbPrinter,
} from '../../../../shared/api/receiptPrinter';
import type { KioskView } from '../../../../shared/api/service';
import { type RollPaper, toBitmapSize } from '../../../../shared/domain/sales/paper';
import { appError, localized } from '../../../../shared/i18n/messages';
import { SerialQueue } from '../../../lib/serialQueue';
import type { Printout, SpooledState, Spooler, Submission, SubmitResult } from '../spooler';
import { type BandEncoder, Connection, type Page, type PrinterContext } from './connection';
import { openLink } from './link';
import { listUsbPrinters, locateUsbPrinter, type UsbLocation } from './usb';

/** The minimum time between connection attempts. If a connection drops after lasting longer than this, it is reopened at once. */
const RECONNECT_INTERVAL_MS = 1_000;
/** A request to open the drawer is dropped if it can't be sent within this time, because the clerk may have walked away. */
const PULSE_DEADLINE_MS = 3_000;
/** How long `printTestPage` waits for the connection, including the lookup of a name, and then for the printer's first response. */
const CONNECTION_TIMEOUT_MS = 6_000;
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

/** A receipt printer on the network that another kiosk uses. */
export interface ForeignPrinter {
  readonly address: string;
  /** The name of that kiosk. */
  readonly kiosk: string;
  /** Whether that kiosk keeps the printer if this one has it too. */
  readonly hasPriority: boolean;
}

interface Printer extends PrinterContext {
  /** Stands for the spooler's current attempt to connect, or its connection. It is null if the printer is left alone. */
  attempt: symbol | null;
  /** The USB device that a person has chosen. The choice holds until that device is unplugged or switched off. */
  chosen: string | null;
  /** The USB devices that a person has to choose from. */
  candidates: readonly UsbPrinter[];
  runningTestCount: number;
  /** What the last test page has shown, or null if none was sent by this process. It is saved once the page is confirmed. */
  testResult: Pick<ReceiptPrinterSettings, 'proof' | 'reportsStatus'> | null;
  link: Duplex | null;
  connection: Connection | null;
  /** The state to report while there is no connection. */
  failure: 'unreachable' | 'no_access';
  lastState: PrinterState;
  reconnectTimer?: NodeJS.Timeout;
}

/**
 * Prints on ESC/POS receipt printers directly, without a system driver. It stays connected to those that it uses, so that it always knows
 * their state. Its documents are bitmaps with one bit per dot. Its `Spooler` methods return at once, even if a printer hangs.
 */
export class ReceiptSpooler implements Spooler {
  readonly tracksJobs = true;
  private readonly byName = new Map<string, Printer>();
  /** A page's bitmap is kept only until it has an outcome. */
  private readonly pages = new Map<string, { readonly page?: Page; readonly state: SpooledState }>();
  private readonly events = new EventEmitter<{ change: [] }>();
  private readonly writeQueue = new SerialQueue();
  private foreignPrinters: readonly ForeignPrinter[] = [];
  private isStopped = false;

  constructor(private readonly deps: ReceiptSpoolerDeps) {
    const sentJobs = deps.jobs.filter(({ state }) => state === 'submitted' || state === 'printing' || state === 'unknown');
    const interruptedPrinters = new Set(sentJobs.map(({ printer }) => printer));
    for (const settings of deps.printers) this.start(settings, interruptedPrinters.has(settings.name), null);
  }

  get settings(): readonly ReceiptPrinterSettings[] {
    return [...this.byName.values()].map(({ settings }) => settings);
  }

  subscribe(listener: () => void): void {
    this.events.on('change', listener);
  }

  async printers(): Promise<readonly PrinterView[]> {
    if (this.settings.some(({ identity, hasTwin }) => identity !== undefined && !hasTwin)) this.noteTwins(await listUsbPrinters());
    return [...this.byName.values()].map((printer) => {
      const { settings, candidates } = printer;
      return {
        name: settings.name,
        label: settings.label,
        isDefault: false,
        state: this.findState(printer),
        detail: null,
        receipt: settings,
        ...(candidates.length > 0 && { candidates }),
      };
    });
  }

  async submit({ name, printer: printerName, ...printout }: Submission): Promise<SubmitResult> {
    const printer = this.byName.get(printerName);
    if (printer === undefined) return { kind: 'refused', detail: localized('printer_removed') };
    const page = toPage(printout, (outcome) =>
      this.setPageState(
        name,
        outcome === 'unknown' ? { state: 'unknown' } : { state: 'done', ...(outcome === 'printed' && { isProven: true }) },
      ),
    );
    this.pages.set(name, { page, state: { state: 'submitted' } });
    if (this.pages.size > OUTCOMES_MAX) this.pages.delete(this.pages.keys().next().value!);
    printer.pendingPages.push(page);
    // The printer may have been given up while the page was being rendered.
    if (!this.isInUse(printer)) this.withdraw(printer, [page]);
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
    const printers = [...this.byName.values()].filter((printer) => printer.settings.hasDrawer && this.isInUse(printer));
    const printer = printers.find(({ settings }) => settings.name === preferred) ?? printers[0];
    if (printer === undefined) return;
    printer.pulseDeadline = performance.now() + PULSE_DEADLINE_MS;
    printer.connection?.wake();
  }

  /** Tells the spooler which printers the other kiosks use. A printer serves one connection, so two kiosks can't share it. */
  setForeignPrinters(printers: readonly ForeignPrinter[]): void {
    if (isDeepStrictEqual(printers, this.foreignPrinters)) return;
    this.foreignPrinters = printers;
    for (const printer of this.byName.values()) this.updateConnection(printer);
  }

  /**
   * Adds a printer, or changes the one with the given name, and resolves with its name. A new device, address or paper needs a new test page.
   * @throws AppError if another printer or another kiosk has the address, or if the change can't be saved
   */
  save(name: string | null, form: ReceiptPrinterForm): Promise<string> {
    return this.writeQueue.run(async () => {
      const old = name === null ? undefined : this.requirePrinter(name);
      if (old !== undefined && isSamePrinter(old.settings, form) && old.settings.paper === form.paper)
        return this.updateSettings(old, { ...form, identity: form.identity ?? old.settings.identity });
      const printerAtAddress = this.settings.find((other) => other.name !== name && isSamePrinter(other, form));
      if (printerAtAddress !== undefined) throw appError('printer_exists', printerAtAddress.label);
      const foreignPrinter = this.foreignPrinters.find((other) => hasSameAddress(other, form));
      if (foreignPrinter !== undefined) throw appError('printer_taken', foreignPrinter.kiosk);
      const newName = name ?? RECEIPT_PRINTER_PREFIX + randomBytes(4).toString('hex');
      const settings = { ...form, name: newName, proof: null, reportsStatus: false };
      await this.deps.save([...this.settings.filter((other) => other.name !== name), settings]);
      if (old !== undefined) this.disconnect(old);
      this.start(settings, old?.isInterrupted ?? false, form.address);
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
   * Prints a test page, and resolves with how the printer acknowledged it. If it did, the printer is used from now on. Otherwise that takes
   * a person's `judgeTestPage`.
   * @throws AppError if the printer is not ready, or stops before the page is fully printed
   */
  async printTestPage(name: string, render: (paper: RollPaper) => Promise<Printout>): Promise<AckKind> {
    const printer = this.requirePrinter(name);
    const printout = await render(printer.settings.paper);
    printer.runningTestCount += 1;
    printer.testResult = null;
    this.updateConnection(printer);
    try {
      const ack = await this.sendTestPage(printer, printout);
      // A Star printer ignores ESC/POS, but sends bytes of its own that look like responses to GS r.
      const proof = ack === 'status' && !printer.respondsToPolls ? 'none' : ack;
      printer.testResult = { proof, reportsStatus: printer.respondsToPolls };
      if (proof !== 'none') await this.judgeTestPage(name, true);
      return proof;
    } finally {
      printer.runningTestCount -= 1;
      this.updateConnection(printer);
    }
  }

  /**
   * Saves whether the last test page came out whole. The printer is used only if it did.
   * @throws AppError if no test page was sent to the printer, or if the change can't be saved
   */
  judgeTestPage(name: string, isWhole: boolean): Promise<void> {
    return this.writeQueue.run(async () => {
      const printer = this.requirePrinter(name);
      if (printer.testResult === null) throw appError('printer_untested', printer.settings.label);
      await this.updateSettings(printer, isWhole ? printer.testResult : { proof: null });
    });
  }

  /**
   * Prints a test page on one of a printer's `candidates`, so that a person can see which device that is. Nothing else is sent to it.
   * @throws AppError if it is not a candidate, is not ready, or stops before the page is fully printed
   */
  async testCandidate(name: string, address: string, render: (paper: RollPaper) => Promise<Printout>): Promise<void> {
    const printout = await render(this.requirePrinter(name).settings.paper);
    const { settings, isInterrupted } = this.requireCandidate(name, address);
    const trial = createPrinter({ ...settings, address }, isInterrupted, null);
    this.open(trial, address, () => undefined);
    await this.sendTestPage(trial, printout).finally(() => this.disconnect(trial));
  }

  /** Uses one of a printer's `candidates` until that device is unplugged or switched off. @throws AppError if it is not a candidate */
  chooseCandidate(name: string, address: string): void {
    const printer = this.requireCandidate(name, address);
    printer.chosen = address;
    this.connect(printer);
  }

  /** Closes all connections for good, so that another program can use the printers. */
  stop(): void {
    this.isStopped = true;
    for (const printer of this.byName.values()) this.disconnect(printer);
  }

  private async sendTestPage(printer: Printer, printout: Printout): Promise<AckKind> {
    if (printer.link !== null && printer.connection === null)
      await once(printer.link, 'ready', { signal: AbortSignal.timeout(CONNECTION_TIMEOUT_MS) }).catch(() => undefined);
    const signal = AbortSignal.timeout(FIRST_RESPONSE_TIMEOUT_MS);
    while (!signal.aborted && (printer.lastState === 'unreachable' || printer.lastState === 'untold'))
      await once(this.events, 'change', { signal }).catch(() => undefined);
    const notReady = () => createNotReadyError(printer.lastState, printer.settings.label);
    if (!isPrinterUsable(printer.lastState)) throw notReady();
    let page!: Page;
    let onChange!: () => void;
    const result = new Promise<AckKind>((resolve, reject) => {
      page = { ...toPage(printout, (outcome, proof) => (outcome === 'unknown' ? reject(notReady()) : resolve(proof))), isTest: true };
      onChange = () => isPrinterUsable(printer.lastState) || reject(notReady());
    });
    this.events.on('change', onChange);
    printer.pendingPages.push(page);
    printer.connection?.wake();
    return result.finally(() => {
      this.events.off('change', onChange);
      this.withdraw(printer, [page]);
    });
  }

  private isTaken({ settings }: Printer): boolean {
    return this.foreignPrinters.some((other) => other.hasPriority && hasSameAddress(other, settings));
  }

  private isInUse(printer: Printer): boolean {
    return printer.settings.proof !== null && !this.isTaken(printer);
  }

  private findState(printer: Printer): PrinterState {
    if (this.isTaken(printer)) return 'taken';
    // A missing permission is shown even so, because no test page can be printed until it is granted.
    return printer.settings.proof === null && printer.lastState !== 'no_access' ? 'untested' : printer.lastState;
  }

  /**
   * Connects or disconnects a printer, and reports a change. A network printer that is not in use is connected only for a test page. A
   * waiting connection would take the printer from another kiosk as soon as that one restarts.
   */
  private updateConnection(printer: Printer): void {
    const { name, address } = printer.settings;
    const isNeeded = this.isInUse(printer) || isUsbAddress(address) || (printer.runningTestCount > 0 && !this.isTaken(printer));
    if (!isNeeded || this.isStopped || this.byName.get(name) !== printer) this.disconnect(printer);
    else if (printer.attempt === null) this.connect(printer);
    this.events.emit('change');
  }

  private requirePrinter(name: string): Printer {
    const printer = this.byName.get(name);
    if (printer === undefined) throw appError('printer_removed');
    return printer;
  }

  private requireCandidate(name: string, address: string): Printer {
    const printer = this.requirePrinter(name);
    if (!printer.candidates.some((device) => device.address === address)) throw createNotReadyError('unreachable', printer.settings.label);
    return printer;
  }

  private async updateSettings(printer: Printer, change: Partial<ReceiptPrinterSettings>): Promise<string> {
    await this.deps.save(this.settings.map((other) => (other === printer.settings ? { ...other, ...change } : other)));
    // A USB printer may have been found elsewhere in the meantime.
    printer.settings = { ...printer.settings, ...change };
    this.updateConnection(printer);
    return printer.settings.name;
  }

  private setPageState(name: string, state: SpooledState): void {
    if (this.pages.has(name)) this.pages.set(name, { state });
    this.events.emit('change');
  }

  /** Cancels pages that have not been started, and reports them as not sent. */
  private withdraw(printer: Printer, pages: readonly Page[]): void {
    printer.pendingPages = printer.pendingPages.filter((page) => !pages.includes(page));
    for (const [name, { page }] of this.pages)
      if (page !== undefined && pages.includes(page)) this.setPageState(name, { state: 'failed', reason: 'not_sent', detail: null });
  }

  private start(settings: ReceiptPrinterSettings, isInterrupted: boolean, chosen: string | null): void {
    const printer = createPrinter(settings, isInterrupted, chosen);
    this.byName.set(settings.name, printer);
    this.updateConnection(printer);
  }

  /** Connects to a printer, and tries again until `disconnect`. A USB printer is looked for each time. */
  private connect(printer: Printer): void {
    const attempt = Symbol();
    printer.attempt = attempt;
    clearTimeout(printer.reconnectTimer);
    const retryAt = performance.now() + RECONNECT_INTERVAL_MS;
    const retry = () => {
      printer.reconnectTimer = setTimeout(() => this.connect(printer), Math.max(0, retryAt - performance.now()));
    };
    if (!isUsbAddress(printer.settings.address)) this.open(printer, printer.settings.address, retry);
    else void listUsbPrinters().then((devices) => printer.attempt === attempt && this.openUsb(printer, devices, retry));
  }

  private openUsb(printer: Printer, devices: readonly UsbPrinter[], retry: () => void): void {
    const others = [...this.byName.values()]
      .filter((other) => other !== printer)
      .map(({ settings, link }) => ({ ...settings, isOpen: link !== null }));
    this.noteTwins(devices);
    const location = locateUsbPrinter(printer.settings, printer.chosen, devices, others);
    const candidates = 'candidates' in location ? location.candidates : [];
    const before = [printer.candidates, printer.lastState];
    printer.candidates = candidates;
    if ('found' in location) {
      this.noteLocation(printer, location.found);
      this.open(printer, location.found.address, retry);
    } else {
      Object.assign(printer, { chosen: null, failure: 'unreachable', lastState: 'unreachable' });
      retry();
    }
    if (!isDeepStrictEqual(before, [candidates, printer.lastState])) this.events.emit('change');
  }

  /** Remembers which printers have been seen beside one that looks the same. If only one is left later, it may be the wrong one. */
  private noteTwins(devices: readonly UsbPrinter[]): void {
    for (const printer of this.byName.values())
      if (devices.filter(({ identity }) => identity === printer.settings.identity).length > 1)
        this.noteLocation(printer, { ...printer.settings, hasTwin: true });
  }

  /** Saves where a USB printer was found. Printing goes on if that fails, and the next change of a printer saves it too. */
  private noteLocation(printer: Printer, { address, identity, hasTwin }: Extract<UsbLocation, { found: unknown }>['found']): void {
    const { settings } = printer;
    if (address === settings.address && identity === settings.identity && hasTwin === settings.hasTwin) return;
    printer.settings = { ...settings, address, identity, hasTwin };
    this.writeQueue.run(() => this.deps.save(this.settings)).catch(() => undefined);
  }

  private open(printer: Printer, address: string, onClose: () => void): void {
    const link = (this.deps.openLink ?? openLink)(parsePrinterAddress(address)!);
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
      // Another printer may be at this address by the next attempt.
      else if (printer.link === link && code !== 'EBUSY') printer.chosen = null;
    });
    link.once('ready', () => {
      if (printer.link !== link) return;
      printer.connection = new Connection(link, printer, this.deps.encodeBand, onChange);
      onChange();
    });
    link.once('close', () => {
      if (printer.link !== link) return;
      Object.assign(printer, { link: null, connection: null, failure });
      onClose();
      onChange();
    });
  }

  private disconnect(printer: Printer): void {
    const { link, connection } = printer;
    clearTimeout(printer.reconnectTimer);
    Object.assign(printer, {
      link: null,
      connection: null,
      attempt: null,
      candidates: [],
      failure: 'unreachable',
      lastState: 'unreachable',
    });
    this.withdraw(printer, printer.pendingPages);
    connection?.close();
    link?.destroy();
  }
}

function createPrinter(settings: ReceiptPrinterSettings, isInterrupted: boolean, chosen: string | null): Printer {
  return {
    settings,
    pendingPages: [],
    isInterrupted,
    respondsToPolls: settings.reportsStatus,
    pulseDeadline: 0,
    attempt: null,
    chosen,
    candidates: [],
    runningTestCount: 0,
    testResult: null,
    link: null,
    connection: null,
    failure: 'unreachable',
    lastState: 'unreachable',
  };
}

/** A USB device's address may have passed to another printer. */
function isSamePrinter(a: ReceiptPrinterForm, b: ReceiptPrinterForm): boolean {
  return hasSameAddress(a, b) && (a.identity === undefined || b.identity === undefined || a.identity === b.identity);
}

function hasSameAddress(a: { readonly address: string }, b: { readonly address: string }): boolean {
  return isDeepStrictEqual(parsePrinterAddress(a.address.toLowerCase()), parsePrinterAddress(b.address.toLowerCase()));
}

/** Lists the receipt printers that the connected kiosks have reported. Of two kiosks with one printer, the lower number keeps it. */
export function listForeignPrinters({ kiosk, kiosks }: Pick<KioskView, 'kiosk' | 'kiosks'>): readonly ForeignPrinter[] {
  return kiosks
    .filter(({ isSelf, isConnected }) => isConnected && !isSelf)
    .flatMap(({ id, name, report }) =>
      (report?.printer?.addresses ?? []).map((address) => ({ address, kiosk: name, hasPriority: id < kiosk.id })),
    );
}

function toPage({ document, size }: Printout, onEnd: Page['onEnd']): Page {
  return { dots: document, width: toBitmapSize(size).width, onEnd };
}
