import type { Duplex } from 'node:stream';
import { expect, onTestFinished, vi } from 'vitest';
import type { PrinterState, PrintJob } from '../../../../shared/api/printing';
import type { AckKind, ReceiptPrinterSettings } from '../../../../shared/api/receiptPrinter';
import { type Paper, ROLL_WIDTHS_MM, type RollPaper, toBitmapSize } from '../../../../shared/domain/sales/paper';
import { tempPath } from '../../../../shared/testing/folder';
import { encodeBand } from '../escpos/band';
import { openLink } from '../escpos/link';
import { ReceiptSpooler } from '../escpos/spooler';
import type { PrintQueue } from '../queue';
import type { Printout } from '../spooler';
import { FakeLog } from './fakeLog';
import { EMPTY_SPOOLER, makeSavedQueue, startQueue } from './queue';
import { findRoll, type PrinterModel, ReceiptPrinter } from './receiptPrinter';

export const NAME = 'escpos#1';
/** The length of every ticket. */
export const ROWS = 240;
/** The proof that each kind of printer gives. */
export const PROOFS = { 'GS ( H': 'id', 'GS r': 'status', nothing: 'none' } as const;
const END_OF_ROW = 0x7e;
const STEP_MS = 125;
const realSetTimeout = setTimeout;

/** Simulates the clock, but not the event loop, so that real sockets keep working. */
export function installFakeClock(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
}

/** Advances the clock until `condition` holds, and lets the sockets catch up after each step. Fails if that takes more than `limitMs`. */
export async function advanceUntil(condition: () => boolean, limitMs = 60_000): Promise<void> {
  const deadline = performance.now() + limitMs;
  while (!condition()) {
    if (performance.now() >= deadline) throw new Error(`still false after ${limitMs} ms: ${condition}`);
    if (vi.isFakeTimers()) await vi.advanceTimersByTimeAsync(STEP_MS);
    await new Promise((resolve) => realSetTimeout(resolve));
  }
}

export function advanceBy(ms: number): Promise<void> {
  const end = performance.now() + ms;
  return advanceUntil(() => performance.now() >= end);
}

/** Draws a ticket. Each row has its number and copy number, and the bytes that would open the drawer if they were sent unchanged. */
export function drawTicket(number: number, copy: number, paper: Paper) {
  const widthMm = ROLL_WIDTHS_MM[paper as RollPaper];
  const rowBytes = toBitmapSize({ widthMm, heightMm: 0 }).width / 8;
  const row = Buffer.alloc(rowBytes, 0xff);
  row.set([128 + number, 128 + copy, 0x10, 0x14, 1, 0, 1]);
  row[rowBytes - 1] = END_OF_ROW;
  return { document: Buffer.alloc(rowBytes * ROWS, row), size: { widthMm, heightMm: (ROWS * widthMm) / (8 * rowBytes) } };
}

/** Describes the pieces of paper, as "3", "3 copy 1" or "part of 3". A piece with rows of several tickets is a part of each. */
export function readPaper({ pieces }: ReceiptPrinter): string[] {
  return pieces.flatMap(({ rows }) => {
    const printedRows = rows.map((row) => row.subarray(row.findIndex(Boolean))).filter((row) => row[1]! >= 128);
    return [...new Set(printedRows.map((row) => row.readUInt16BE()))].map((mark, _, marks) => {
      const isWhole = marks.length === 1 && printedRows.filter((row) => row.includes(END_OF_ROW)).length === ROWS;
      return (isWhole ? '' : 'part of ') + describeTicket({ number: (mark >> 8) - 128, copy: (mark & 0xff) - 128 });
    });
  });
}

function describeTicket({ number, copy }: { number: number; copy: number | null }): string {
  return copy === 0 ? `${number}` : `${number} copy ${copy}`;
}

const encodedBands = new Map<string, Uint8Array>();
/** Encodes each band only once, because encoding would take most of the tests' time. */
function encodeOnce(dots: Uint8Array, width: number): Uint8Array {
  const key = `${width} ${Buffer.from(dots).toString('latin1')}`;
  return encodedBands.get(key) ?? encodedBands.set(key, encodeBand(dots, width)).get(key)!;
}

/**
 * A kiosk's print queue and receipt spooler, an emulated printer on a real socket, and a log with one sale. CUPS never responds, which must
 * not hold up anything. The test fails if a ticket is ever reported as printed before it has been cut off.
 */
export class PrintStation {
  readonly log: FakeLog;
  queue!: PrintQueue;
  spooler!: ReceiptSpooler;
  /** The spooler's newest connection. */
  link!: Duplex;
  savedPrinters: readonly ReceiptPrinterSettings[];
  private savedJobs = new Map<string, PrintJob>();
  /** The emulator at the address of the kiosk's printer, if that is no longer `printer`. */
  private movedTo: ReceiptPrinter | undefined;
  private readonly falseProofs: PrintJob[] = [];

  private constructor(
    readonly printer: ReceiptPrinter,
    ticketCount: number,
    private readonly connect: typeof openLink,
  ) {
    const proof = PROOFS[printer.model.answers ?? 'GS ( H'];
    const address = `127.0.0.1:${printer.port}`;
    const paper = findRoll(printer.model);
    this.savedPrinters = [{ name: NAME, label: 'Till', address, paper, hasDrawer: true, proof, reportsStatus: proof !== 'none' }];
    this.log = new FakeLog(ticketCount);
  }

  static async start(ticketCount: number, model: PrinterModel = {}, connect = openLink): Promise<PrintStation> {
    const station = new PrintStation(await ReceiptPrinter.start(model), ticketCount, connect);
    await station.startKiosk();
    onTestFinished(async () => {
      station.killKiosk();
      await station.printer.close();
      expect(station.falseProofs).toEqual([]);
    });
    return station;
  }

  async startKiosk(): Promise<void> {
    const { savedJobs, log } = this;
    const isAlive = () => savedJobs === this.savedJobs;
    const saveJob = (job: PrintJob) => {
      if (job.isProven && !readPaper(this.movedTo ?? this.printer).includes(describeTicket(job.tickets[0]!))) this.falseProofs.push(job);
      savedJobs.set(job.id, job);
    };
    const saved = makeSavedQueue([...savedJobs.values()], saveJob, (id) => savedJobs.delete(id));
    this.spooler = new ReceiptSpooler({
      printers: this.savedPrinters,
      jobs: saved.jobs,
      save: async (printers) => {
        this.savedPrinters = printers;
      },
      encodeBand: encodeOnce,
      openLink: (address) => (this.link = this.connect(address)),
    });
    const queue = startQueue(log, {
      savedQueue: saved,
      ticketFolder: tempPath(),
      spooler: { ...EMPTY_SPOOLER, printers: () => new Promise(() => {}) },
      receiptSpooler: this.spooler,
      canPrintOffline: () => true,
      execute: (request) => (isAlive() ? log.execute(request) : Promise.reject(new Error('killed'))),
      render: async ({ tickets: [ticket], paper }) => drawTicket(ticket!.number, ticket!.copy!, paper),
      log: (line) => isAlive() && expect.unreachable(line),
    });
    this.spooler.subscribe(() => void queue.onReceiptPrinterChange());
    this.queue = queue;
    // The paper is wrong on purpose: the queue must use the roll that the printer holds.
    await queue.setChoice({ printer: NAME, paper: 'sheet' });
  }

  /** Stops the kiosk at once: it saves nothing more, and the system closes its socket. `e2e/day.spec.ts` kills a real one. */
  killKiosk(): void {
    this.savedJobs = new Map(this.savedJobs);
    this.link.destroy();
    void this.queue.stop();
    this.spooler.stop();
  }

  get jobs(): readonly PrintJob[] {
    return this.queue.view().jobs;
  }

  /** Prints a test page, by default one that looks like ticket 9, and advances the clock until the test has ended. */
  async printTestPage(render: (paper: RollPaper) => Promise<Printout> = async (paper) => drawTicket(9, 0, paper)): Promise<AckKind> {
    // The wait for the printer's first response does not follow the fake clock by itself.
    vi.spyOn(AbortSignal, 'timeout').mockImplementation((ms) => {
      const controller = new AbortController();
      setTimeout(() => controller.abort(), ms);
      return controller.signal;
    });
    const result = this.spooler.printTestPage(NAME, render);
    let hasEnded = false;
    void Promise.allSettled([result]).then(() => (hasEnded = true));
    await advanceUntil(() => hasEnded);
    return result;
  }

  /** Points the kiosk's printer at another emulator, as a manager would. It is then untested. */
  async moveTo(printer: ReceiptPrinter): Promise<void> {
    const { port, model } = printer;
    this.movedTo = printer;
    await this.spooler.save(NAME, { label: 'Till', hasDrawer: true, address: `127.0.0.1:${port}`, paper: findRoll(model) });
  }

  /** Queues all tickets of the sale for the selected printer. */
  async print(): Promise<void> {
    await this.queue.add({ sale: this.log.sale, clerk: 'ann', printer: NAME, paper: 'sheet' });
  }

  /** Calls `action` as soon as the printer has printed this many rows, and advances the clock until then. */
  async atRow(row: number, action: () => unknown): Promise<void> {
    let isReached = false;
    this.printer.when(() => (isReached = this.printer.rowsPrinted >= row), action);
    await advanceUntil(() => isReached);
  }

  /** Like `atRow`, for a row in the first band of a ticket. */
  duringTicket(number: number, action: () => unknown): Promise<void> {
    return this.atRow((number - 1) * ROWS + 30, action);
  }

  /** Expects the kiosk to show this state of the printer within two seconds. */
  waitForState(state: PrinterState): Promise<void> {
    return advanceUntil(() => this.queue.view().printers[0]?.state === state, 2_000);
  }

  /** Waits until the jobs are in these states, which are given as in "done queued". */
  async waitForJobs(states: string): Promise<void> {
    const readStates = () => this.jobs.map(({ state }) => state).join(' ');
    await advanceUntil(() => readStates() === states).catch(() => expect(readStates()).toBe(states));
  }
}
