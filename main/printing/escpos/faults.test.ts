import type { Duplex } from 'node:stream';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { needsClerk, type PrinterState, type PrintJob } from '../../../shared/api/printing';
import type { Proof } from '../../../shared/api/receiptPrinter';
import { PrintQueue } from '../queue';
import type { Spooler } from '../spooler';
import type { PrintQueueStore } from '../store';
import { FakeLog } from '../testing/fakeLog';
import { ReceiptPrinter } from '../testing/receiptPrinter';
import { encodeBand } from './band';
import { openLink } from './link';
import { ReceiptSpooler } from './spooler';

// Injects each fault into each kind of printer while it prints ten tickets. The socket is real, and the clock is simulated.

const NAME = 'escpos#1';
const TICKETS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
const VICTIM = 5;
const [ROW_BYTES, ROWS] = [48, 240];
const STEP_MS = 125;
const realSetTimeout = setTimeout;

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] }));

/** Advances the clock until `condition` holds, and lets the sockets catch up after each step. Fails if that takes more than `limitMs`. */
async function advanceUntil(condition: () => boolean, limitMs = 60_000): Promise<void> {
  for (let elapsedMs = 0; !condition(); elapsedMs += STEP_MS) {
    expect(elapsedMs, `${condition}`).toBeLessThan(limitMs);
    await vi.advanceTimersByTimeAsync(STEP_MS);
    await new Promise((resolve) => realSetTimeout(resolve));
  }
}

/** Lets more time pass than any of the driver's limits allows. */
function waitLong(): Promise<void> {
  const end = performance.now() + 12_000;
  return advanceUntil(() => performance.now() >= end);
}

/** Draws a page. Each row has the ticket's number and copy number, and the bytes that would open the drawer if they were sent unchanged. */
function draw(number: number, copy: number) {
  const row = Buffer.alloc(ROW_BYTES, 0xff);
  row.set([128 + number, 128 + copy, 0x10, 0x14, 1, 0, 1]);
  return { document: Buffer.alloc(ROW_BYTES * ROWS, row), size: { widthMm: ROW_BYTES, heightMm: ROWS / 8 } };
}

const encodedBands = new Map<string, Uint8Array>();
/** Encodes each band only once, because encoding would take most of the test's time. */
function encodeOnce(dots: Uint8Array, width: number): Uint8Array {
  const key = `${dots[0]} ${dots[1]} ${dots.length}`;
  return encodedBands.get(key) ?? encodedBands.set(key, encodeBand(dots, width)).get(key)!;
}

/** A kiosk's queue and driver, their printer, and a sale of ten tickets. */
class Counter {
  readonly log = new FakeLog(TICKETS.length);
  queue!: PrintQueue;
  /** Stops the kiosk at once: it saves nothing more, and the system closes its socket. `e2e/day.spec.ts` kills a real one. */
  kill!: () => void;
  /** The jobs that were reported as printed before their ticket had been cut off. */
  readonly falseProofs: PrintJob[] = [];
  private disk = new Map<string, PrintJob>();

  constructor(
    readonly printer: ReceiptPrinter,
    private readonly proof: Proof,
  ) {
    this.start();
  }

  start(): void {
    const { disk, proof, log } = this;
    const save = async (job: PrintJob) => {
      if (job.isProven && !this.readPaper().includes(describeTicket(job))) this.falseProofs.push(job);
      disk.set(job.id, job);
    };
    const store = { save, add: (jobs: PrintJob[]) => Promise.all(jobs.map(save)), remove: async (id: string) => disk.delete(id) };
    const jobs = [...disk.values()];
    const address = `127.0.0.1:${this.printer.port}`;
    const settings = { name: NAME, label: '', address, paper: 'roll58', hasDrawer: true, proof, reportsStatus: proof !== 'none' } as const;
    let link: Duplex;
    const spooler = new ReceiptSpooler({
      ...{ printers: [settings], jobs, save: async () => {}, encodeBand: encodeOnce },
      openLink: (address) => (link = openLink(address)),
    });
    const queue = new PrintQueue({
      saved: { store: store as unknown as PrintQueueStore, jobs, choice: { printer: NAME, paper: 'roll58' }, receiptPrinters: [] },
      ...{ kiosk: 1, ticketFolder: '', receiptSpooler: spooler, log: () => {} },
      ...{ sale: () => log.sale, isOffline: () => false, owns: () => false, isBeingCancelled: () => false },
      spooler: { printers: async () => [] } as unknown as Spooler,
      execute: (request) => (disk === this.disk ? log.execute(request) : Promise.reject(new Error('killed'))),
      render: async ({ tickets: [ticket] }) => draw(ticket!.number, ticket!.copy!),
    });
    spooler.subscribe(() => void queue.onReceiptPrinterChange());
    this.queue = queue;
    this.kill = () => {
      this.disk = new Map(disk);
      link.destroy();
      void queue.stop();
      spooler.stop();
    };
  }

  /** Describes the pieces of paper, as "3", "3 copy 1" or "part of 3". A piece with rows of several tickets is a part of each. */
  readPaper(): string[] {
    return this.printer.pieces.flatMap(({ rows }) => {
      const printedRows = rows.filter((row) => row[1]! >= 128);
      return [...new Set(printedRows.map((row) => row.readUInt16BE()))].map((mark, _, marks) => {
        const isWhole = marks.length === 1 && printedRows.filter((row) => row.at(-1) === 0xff).length === ROWS;
        return (isWhole ? '' : 'part of ') + describeTicket({ tickets: [{ number: (mark >> 8) - 128, copy: (mark & 0xff) - 128 }] });
      });
    });
  }

  /** Expects the kiosk to show the printer's state within two seconds, unless the printer never answers. */
  async expectShown(state: PrinterState): Promise<void> {
    if (this.proof !== 'none') await advanceUntil(() => this.queue.view().printers[0]?.state === state, 2_000);
  }
}

function describeTicket({ tickets: [ticket] }: { tickets: readonly { number: number; copy: number | null }[] }): string {
  return ticket!.copy === 0 ? `${ticket!.number}` : `${ticket!.number} copy ${ticket!.copy}`;
}

/** The first step runs at the chosen moment, and the others follow in order. */
type Steps = readonly ((counter: Counter) => unknown)[];
const paperOut = ({ printer }: Counter) => printer.setFault('paper', true);
const newPaper = ({ printer }: Counter) => printer.setFault('paper', false);
const pullCable = ({ printer }: Counter) => printer.pullCable();
const plugIn = ({ printer }: Counter) => printer.plugIn();
const kill = (counter: Counter) => counter.kill();
const restart = (counter: Counter) => counter.start();
const shows = (state: PrinterState) => (counter: Counter) => counter.expectShown(state);

/** After these, printing continues by itself. */
const HARMLESS_FAULTS: Record<string, Steps> = {
  'paper out': [paperOut, shows('out_of_paper'), waitLong, shows('out_of_paper'), newPaper],
  'open cover': [
    ({ printer }) => printer.setFault('cover', true),
    shows('cover_open'),
    waitLong,
    (c) => c.printer.setFault('cover', false),
  ],
  'cable out briefly': [pullCable, shows('unreachable'), plugIn],
};
/** After these, the clerk may be asked about the ticket that was in flight. */
const SEVERE_FAULTS: Record<string, Steps> = {
  'cable out for long': [pullCable, shows('unreachable'), waitLong, plugIn],
  'cable out without paper': [paperOut, shows('out_of_paper'), pullCable, newPaper, waitLong, plugIn],
  'printer switched off and on': [({ printer }) => printer.powerCycle()],
  'kiosk killed': [kill, restart],
  'kiosk loses power': [(counter) => [counter.kill(), counter.printer.dropConnection()], restart],
  'kiosk killed without paper': [paperOut, shows('out_of_paper'), kill, restart, waitLong, newPaper],
};

const MOMENTS: Record<string, (printer: ReceiptPrinter) => boolean> = {
  'in a band': ({ rowsPrinted }) => rowsPrinted === (VICTIM - 1) * ROWS + 30,
  'between the last band and the response': ({ rowsPrinted }) => rowsPrinted === VICTIM * ROWS,
};

describe.each([
  ['GS ( H', 'id'],
  ['GS r', 'status'],
  ['nothing', 'none'],
] as const)('a printer that answers %s loses no ticket and prints no original twice', (answers, proof) => {
  const faults = { ...HARMLESS_FAULTS, ...SEVERE_FAULTS };

  it.each(Object.keys(faults).flatMap((fault) => Object.keys(MOMENTS).map((moment) => [fault, moment])))('%s %s', async (fault, moment) => {
    const printer = await ReceiptPrinter.start({ answers, dots: 384, rowsPerSecond: 1600 });
    const counter = new Counter(printer, proof);
    onTestFinished(() => [counter.kill(), printer.close()][1]);
    const [strike, ...steps] = faults[fault]!;
    let hasStruck = false;
    printer.when(
      () => (hasStruck = MOMENTS[moment]!(printer)),
      () => strike!(counter),
    );
    await advanceUntil(() => counter.queue.view().printers[0]?.name === NAME);
    await counter.queue.add({ sale: counter.log.sale, clerk: 'ann', printer: NAME, paper: 'roll58' });
    await advanceUntil(() => hasStruck);
    for (const step of steps) await step(counter);

    // The clerk reprints every ticket that the kiosk asks about, without checking the paper.
    const isConfirmed = () => !counter.log.item.confirmed.includes(false);
    const findQuestion = () => counter.queue.view().jobs.find(needsClerk);
    while (!isConfirmed()) {
      await advanceUntil(() => isConfirmed() || findQuestion() !== undefined);
      if (!isConfirmed()) await counter.queue.decide(findQuestion()!.id, 'copy');
    }
    await advanceUntil(() => proof !== 'none' || counter.readPaper().includes('10'));

    const paper = counter.readPaper();
    const isVictim = (piece: string) => fault in SEVERE_FAULTS && piece.includes(`${VICTIM}`);
    expect(paper.filter((piece) => !isVictim(piece))).toEqual(TICKETS.map(String).filter((ticket) => !isVictim(ticket)));
    expect(paper.filter((piece) => piece.includes(`${VICTIM}`)).join(', ')).toMatch(/^(5|(part of )?5, 5 copy 1)$/);
    expect(counter.falseProofs).toEqual([]);
    for (const { isProven = false } of counter.queue.view().jobs) expect(isProven).toBe(proof !== 'none');
    expect(printer).toMatchObject({ pulses: 0, firedInImages: [] });
  });
});
