import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Duplex } from 'node:stream';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { PrinterState } from '../../../shared/api/printing';
import { parsePrinterAddress, type ReceiptPrinterSettings } from '../../../shared/api/receiptPrinter';
import { tempPath } from '../../../shared/testing/folder';
import { PrintQueue } from '../queue';
import type { Spooler } from '../spooler';
import { PrintQueueStore } from '../store';
import { FakeLog } from '../testing/fakeLog';
import { type PrinterModel, ReceiptPrinter } from '../testing/receiptPrinter';
import { encodeBand } from './band';
import { openLink } from './link';
import { ResponseReader } from './protocol';
import { ReceiptSpooler, type ReceiptSpoolerDeps } from './spooler';

const WAIT = { timeout: 15_000, interval: 10 };
const NAME = 'escpos#1';
const ROWS = 240;
const PROOFS = { 'GS ( H': 'id', 'GS r': 'status', nothing: 'none' } as const;

/** Draws a page whose first and last rows begin with the ticket's number and 128 plus its copy number. */
function draw(number: number, copy: number, widthMm = 72) {
  const document = new Uint8Array(widthMm * ROWS);
  for (const row of [0, ROWS - 1]) document.set([number, 128 + copy], widthMm * row);
  return { document, size: { widthMm, heightMm: ROWS / 8 } };
}

/** Describes each piece that has print on it, as "3", "3 copy 1" or "scrap". */
function readPaper({ pieces }: ReceiptPrinter): string[] {
  return pieces.flatMap(({ rows }) => {
    const [first, last, ...more] = rows.filter((row) => row[1]! >= 128);
    if (first === undefined) return [];
    if (last === undefined || more.length > 0 || !first.equals(last)) return ['scrap'];
    return [first[1] === 128 ? `${first[0]}` : `${first[0]} copy ${first[1]! - 128}`];
  });
}

/** Sets up a printer, a log with one sale, and a kiosk's queue. CUPS never responds, which must not hold up anything. */
async function setUp(ticketCount: number, model: PrinterModel = {}, deps: Partial<ReceiptSpoolerDeps> = {}) {
  const printer = await ReceiptPrinter.start(model);
  const log = new FakeLog(ticketCount);
  const proof = PROOFS[model.answers ?? 'GS ( H'];
  const address = `127.0.0.1:${printer.port}`;
  const settings: ReceiptPrinterSettings = {
    name: NAME,
    label: 'Till',
    address,
    paper: 'roll80',
    hasDrawer: true,
    proof,
    reportsStatus: proof !== 'none',
  };
  await new PrintQueueStore(tempPath(), () => {}).saveReceiptPrinters([settings]);
  onTestFinished(() => printer.close());
  const startKiosk = async () => {
    const saved = await new PrintQueueStore(tempPath(), () => {}).load();
    const save: ReceiptSpoolerDeps['save'] = (printers) => saved.store.saveReceiptPrinters(printers);
    const spooler = new ReceiptSpooler({ printers: saved.receiptPrinters, jobs: saved.jobs, save, encodeBand, ...deps });
    let releaseCups = () => {};
    const cupsResponse = new Promise<null>((resolve) => (releaseCups = () => resolve(null)));
    const queue = new PrintQueue({
      ...{ kiosk: 1, saved, ticketFolder: tempPath('tickets'), receiptSpooler: spooler, execute: log.execute, log: expect.unreachable },
      ...{ sale: () => log.sale, isOffline: () => false, owns: () => false, isBeingCancelled: () => false },
      spooler: { printers: () => cupsResponse } as Spooler,
      render: async ({ tickets: [ticket], paper }) => draw(ticket!.number, ticket!.copy!, paper === 'roll58' ? 48 : 72),
    });
    spooler.subscribe(() => void queue.onReceiptPrinterChange());
    const kill = async () => {
      releaseCups();
      await queue.stop();
      spooler.stop();
    };
    onTestFinished(kill);
    await queue.setChoice({ printer: NAME, paper: 'sheet' });
    const jobs = () => queue.view().jobs;
    const print = (to: string | null = NAME) => queue.add({ sale: log.sale, clerk: 'ann', printer: to, paper: 'sheet' });
    const waitForState = (state: PrinterState, timeout = 2_000) =>
      vi.waitFor(() => expect(queue.view().printers[0]!.state).toBe(state), { ...WAIT, timeout });
    const waitForJobs = (states: string) =>
      vi.waitFor(
        () =>
          expect(
            jobs()
              .map(({ state }) => state)
              .join(' '),
          ).toBe(states),
        WAIT,
      );
    return { spooler, queue, kill, jobs, print, waitForState, waitForJobs };
  };
  /** Calls `action` in the first band of a ticket. */
  const during = (ticket: number, action: () => void) =>
    new Promise<void>((resolve) =>
      printer.when(
        () => printer.rowsPrinted >= (ticket - 1) * ROWS + 30,
        () => resolve(action()),
      ),
    );
  return { printer, log, settings, startKiosk, during, ...(await startKiosk()) };
}

describe('a receipt printer behind the print queue', () => {
  it.each(['GS ( H', 'GS r', 'nothing'] as const)(
    'cuts each ticket, and claims proof only if it has one: it answers %s',
    async (answers) => {
      const { printer, log, jobs, print, waitForJobs } = await setUp(2, { answers });
      await print();
      await waitForJobs('done done');
      expect(readPaper(printer)).toEqual(['1', '2']);
      expect(jobs().map(({ isProven = false }) => isProven)).toEqual([answers !== 'nothing', answers !== 'nothing']);
      await vi.waitFor(() => expect(log.item.confirmed).toEqual([true, true]), WAIT);
    },
  );

  it.each([
    ['paper', 'out_of_paper'],
    ['cover', 'cover_open'],
    ['cutter', 'faulty'],
  ] as const)('reports a fault of its %s, and then continues without sending anything again', async (fault, state) => {
    const { printer, log, print, during, waitForState, waitForJobs } = await setUp(3);
    await waitForState('ready');
    printer.setFault(fault, true);
    await waitForState(state);
    await print();
    expect(log.item.printed).toEqual([0, 0, 0]);
    printer.setFault(fault, false);
    await during(2, () => printer.setFault(fault, true));
    await waitForState(state);
    await waitForJobs('done submitted queued');
    expect(log.item.printed).toEqual([1, 1, 0]);
    printer.setFault(fault, false);
    await waitForJobs('done done done');
    expect(readPaper(printer)).toEqual(['1', '2', '3']);
  });

  it('after a killed kiosk, prints the unsent tickets as originals and the doubtful one as a copy', async () => {
    const { printer, print, during, kill, startKiosk } = await setUp(3);
    await Promise.all([during(2, () => printer.setFault('paper', true)), print()]);
    await kill();
    printer.dropConnection();
    printer.setFault('paper', false);
    const { queue, jobs, waitForJobs } = await startKiosk();
    await vi.waitFor(() => expect(jobs().slice(-2)).toMatchObject([{ state: 'unknown' }, { state: 'failed' }]), WAIT);
    for (const { id } of jobs().slice(-2)) await queue.decide(id, 'copy');
    await waitForJobs('done done done');
    expect(readPaper(printer)).toEqual(['1', 'scrap', '2 copy 1', '3']);
  });

  it.each([
    ['GS ( H', [0x37, 0x22, ...Buffer.from('OLD1'), 0]],
    ['GS r', [0]],
  ] as const)('takes no response that an earlier connection has asked for as proof: %s', async (answers, staleResponse) => {
    let link!: Duplex;
    const { printer, jobs, print, during, waitForState } = await setUp(
      1,
      { answers },
      { openLink: (address) => (link = openLink(address)) },
    );
    const stopped = during(1, () => printer.setFault('paper', true));
    await Promise.all([print(), waitForState('ready')]);
    // Without the pause after connecting, the ticket would be in flight by now.
    await vi.waitFor(() => expect(jobs()[0]!.state).toBe('submitted'), WAIT);
    if (answers === 'GS ( H') await stopped;
    else expect(printer.rowsPrinted).toBe(0);
    link.emit('data', Buffer.from(staleResponse));
    await stopped;
    await waitForState('out_of_paper');
    expect(jobs()[0]!.state).toBe('submitted');
  });

  it('offers the waiting tickets again when it is removed, and does not hold up a PDF', async () => {
    const { printer, log, spooler, queue, print, waitForState, waitForJobs } = await setUp(2);
    printer.setFault('paper', true);
    await waitForState('out_of_paper');
    await print();
    await spooler.remove(NAME);
    await waitForJobs('');
    await print(queue.view().choice.printer);
    await waitForJobs('done');
    expect(log.item.printed).toEqual([1, 1]);
  });

  it('asks about the ticket in flight when its address changes, and sends the others to the new one', async () => {
    const { printer, spooler, settings, print, during, waitForJobs } = await setUp(3);
    const other = await ReceiptPrinter.start();
    onTestFinished(() => other.close());
    await Promise.all([during(2, () => printer.setFault('paper', true)), print()]);
    await spooler.save(NAME, { ...settings, address: `127.0.0.1:${other.port}` });
    await waitForJobs('done unknown done');
    expect([readPaper(printer), readPaper(other)]).toEqual([['1'], ['3']]);
  });

  it('prints waiting tickets on the paper that it has now', async () => {
    const { printer, spooler, settings, print, waitForState, waitForJobs } = await setUp(1, { dots: 384 });
    printer.setFault('paper', true);
    await waitForState('out_of_paper');
    await print();
    await spooler.save(NAME, { ...settings, paper: 'roll58' });
    printer.setFault('paper', false);
    await waitForJobs('done');
    expect([printer.errors, readPaper(printer)]).toEqual([[], ['1']]);
  });

  it('opens the drawer between two tickets for a refund, and leaves out the refunded ones', async () => {
    const { printer, log, spooler, print, during, waitForJobs } = await setUp(4);
    await Promise.all([during(2, () => [log.refund(3), spooler.openDrawer(NAME)]), print()]);
    await waitForJobs('done done done');
    expect(readPaper(printer)).toEqual(['1', '2', '4']);
    expect(printer.output.map(({ kind }) => kind)).toEqual(['piece', 'piece', 'pulse', 'piece']);
  });

  it('takes no GS r response as proof from a printer that sends them unasked', async () => {
    let link!: Duplex;
    const { printer, jobs, print, during, waitForState } = await setUp(
      1,
      { answers: 'GS r' },
      { openLink: (address) => (link = openLink(address)) },
    );
    const chatter = setInterval(() => link.emit('data', Buffer.of(0)), 10);
    onTestFinished(() => clearInterval(chatter));
    await Promise.all([during(1, () => printer.setFault('paper', true)), print()]);
    await waitForState('out_of_paper');
    await new Promise((resolve) => link.once('data', resolve));
    printer.dropConnection();
    await vi.waitFor(() => expect(jobs()[0]!.state).toBe('unknown'), WAIT);
  });

  it('hangs up on a service that floods it', async () => {
    let link!: Duplex;
    const { waitForState } = await setUp(1, {}, { openLink: (address) => (link = openLink(address)) });
    await waitForState('ready');
    link.emit('data', Buffer.alloc(65_536, 0x12));
    expect(link.destroyed).toBe(true);
  });

  it('opens the drawer before the tickets, also without paper, and never late', async () => {
    const { printer, spooler, print, during, waitForState, waitForJobs } = await setUp(2);
    await waitForState('ready');
    spooler.openDrawer(null);
    await Promise.all([during(2, () => printer.setFault('paper', true)), print()]);
    await waitForState('out_of_paper');
    spooler.openDrawer(null);
    const later = performance.now() + 5_000;
    const clock = vi.spyOn(performance, 'now').mockReturnValue(later);
    printer.setFault('paper', false);
    await waitForJobs('done done');
    clock.mockRestore();
    expect(printer.output.map(({ kind }) => kind)).toEqual(['pulse', 'piece', 'piece']);
    printer.setFault('cover', true);
    await waitForState('cover_open');
    spooler.openDrawer(NAME);
    await printer.until(() => printer.pulses === 2);
  });

  it.each(['GS ( H', 'GS r'] as const)('finds out with the test page that it answers %s, and saves that', async (answers) => {
    const { spooler, settings } = await setUp(1);
    const other = await ReceiptPrinter.start({ answers });
    const { label, paper, hasDrawer, address } = settings;
    await expect(spooler.save(null, { label, paper, hasDrawer, address })).rejects.toThrow('already has this address');
    await spooler.save(NAME, { label, paper, hasDrawer, address: `127.0.0.1:${other.port}` });
    expect(spooler.settings).toMatchObject([{ proof: null }]);
    other.when(
      () => other.rowsPrinted > 0,
      () => other.setFault('cover', true),
    );
    await expect(spooler.test(NAME, async () => draw(1, 0))).rejects.toThrow('is not ready');
    other.setFault('cover', false);
    await vi.waitFor(async () => expect(await spooler.printers()).toMatchObject([{ state: 'ready' }]), WAIT);
    expect(await spooler.test(NAME, async () => draw(2, 0))).toBe(PROOFS[answers]);
    expect((await new PrintQueueStore(tempPath(), () => {}).load()).receiptPrinters).toMatchObject([
      { proof: PROOFS[answers], reportsStatus: true },
    ]);
    await other.close();
  });

  it('does not call a ticket printed if the printer goes on answering, but never gives the proof', async () => {
    const { printer, jobs, print, waitForJobs } = await setUp(1);
    printer.model.answers = 'GS r';
    await print();
    await waitForJobs('unknown');
    expect([jobs()[0]!.reason, readPaper(printer)]).toEqual(['no_proof', ['1']]);
  });

  it('finds out with the test page that it never answers', async () => {
    const { printer, spooler } = await setUp(1, { answers: 'nothing' });
    expect(await spooler.test(NAME, async () => draw(1, 0))).toBe('none');
    expect([readPaper(printer), spooler.settings[0]!.reportsStatus]).toEqual([['1'], false]);
  });

  it.runIf(process.platform === 'linux')('prints through a character device, with a terminal in place of a USB printer', async () => {
    // `script` makes a terminal, and connects its other end to the standard streams.
    const terminal = spawn('script', ['-qfc', 'stty raw -echo; tty; exec sleep 60', '/dev/null']);
    onTestFinished(() => void terminal.kill());
    const device = String((await once(terminal.stdout, 'data'))[0]).trim();
    terminal.stdout.pause();
    const { printer, print, during, waitForState, waitForJobs } = await setUp(2, {}, { openLink: () => openLink({ device }) });
    printer.attach(Duplex.from({ readable: terminal.stdout, writable: terminal.stdin }));
    await Promise.all([during(1, () => printer.setFault('paper', true)), print()]);
    await waitForState('out_of_paper');
    printer.setFault('paper', false);
    await waitForJobs('done done');
    expect(readPaper(printer)).toEqual(['1', '2']);
  });
});

it('changes one dot of each real-time command in an image, and no other', () => {
  const dots = [0x10, 0x04, 0x02, 0x10, 0x14, 0x01, 0x10, 0x05, 0x10, 0xa5, 0xff, 0x10];
  const band = encodeBand(Uint8Array.from([0, 0, 0, 0, ...dots]), 16);
  expect(Buffer.from(band).toString('hex')).toBe('1d76300002000800' + '00000000' + '180402181401180510a5ff18');
});

it('reads responses that arrive in pieces, mixed with flow control', () => {
  const reader = new ResponseReader();
  const bytes = [0x16, 0x18, 0x13, 0x00, 0x0f, 0x00, 0x37, 0x22, 0x11, 65, 66, 67, 68, 0, 0x0c, 0xff, 0x12];
  expect(bytes.flatMap((byte) => reader.read(Uint8Array.of(byte)))).toEqual([
    { kind: 'state', fault: 'cover_open', isAutomatic: false },
    { kind: 'state', fault: 'out_of_paper', isAutomatic: true },
    { kind: 'id', id: 'ABCD' },
    { kind: 'paper', hasPaper: false },
    { kind: 'state', fault: null, isAutomatic: false },
  ]);
});

it('accepts only hosts and USB printers as addresses', () => {
  expect(['/dev/usb/lp1', '10.0.0.5', 'till.local:9101', '[::1]'].map(parsePrinterAddress)).toEqual([
    { device: '/dev/usb/lp1' },
    { host: '10.0.0.5', port: 9100 },
    { host: 'till.local', port: 9101 },
    { host: '::1', port: 9100 },
  ]);
  for (const address of ['', '/etc/passwd', '/dev/usb/lp0/../../sda', '/dev/usb/lp0\n', '192.168.1', '10.0.0.256', 'a b', 'a:0', 'a:70000'])
    expect(parsePrinterAddress(address), address).toBeNull();
});
