// @slow: it runs for seconds.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Socket } from 'node:net';
import { Duplex, Readable, Writable } from 'node:stream';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { parsePrinterAddress } from '../../../../shared/api/receiptPrinter';
import type { KioskView } from '../../../../shared/api/service';
import { PROFILES, type PrinterModel, ReceiptPrinter } from '../testing/receiptPrinter';
import { advanceBy, advanceUntil, installFakeClock, NAME, PROOFS, PrintStation, readPaper } from '../testing/station';
import { encodeBand } from './band';
import { openLink } from './link';
import { ResponseReader, splitIntoBands } from './protocol';
import { listForeignPrinters } from './spooler';

/** Prints the sale, and lets the paper run out in the first band of a ticket. */
async function printUntilPaperOut(station: PrintStation, ticket: number): Promise<void> {
  await Promise.all([station.duringTicket(ticket, () => station.printer.setFault('paper', true)), station.print()]);
}

async function startPrinter(model?: PrinterModel): Promise<ReceiptPrinter> {
  const printer = await ReceiptPrinter.start(model);
  onTestFinished(() => printer.close());
  return printer;
}

describe('a receipt printer behind the print queue', () => {
  beforeEach(installFakeClock);

  it.each(['GS ( H', 'GS r', 'nothing'] as const)(
    'cuts each ticket, and claims only a proof that it has: it answers %s',
    async (answers) => {
      const station = await PrintStation.start(2, { answers });
      await station.print();
      await station.waitForJobs('done done');
      expect(readPaper(station.printer)).toEqual(['1', '2']);
      for (const { isProven = false } of station.jobs) expect(isProven).toBe(answers !== 'nothing');
      await advanceUntil(() => !station.log.item.confirmed.includes(false));
    },
  );

  it.each([
    ['paper', 'out_of_paper'],
    ['cover', 'cover_open'],
    ['cutter', 'faulty'],
  ] as const)('reports a fault of its %s, and then continues without sending anything again', async (fault, state) => {
    // Printing must take time on the fake clock, or the fault could arrive before the queue's next round has claimed ticket 3.
    const station = await PrintStation.start(4, { rowsPerSecond: 1600 });
    const { printer, log } = station;
    await station.waitForState('ready');
    printer.setFault(fault, true);
    await station.waitForState(state);
    await station.print();
    await advanceBy(1_000);
    expect(log.item.printed).toEqual([0, 0, 0, 0]);
    printer.setFault(fault, false);
    await station.duringTicket(2, () => printer.setFault(fault, true));
    await station.waitForState(state);
    await station.waitForJobs('done submitted rendering queued');
    expect(log.item.printed).toEqual([1, 1, 1, 0]);
    printer.setFault(fault, false);
    await station.waitForJobs('done done done done');
    expect(readPaper(printer)).toEqual(['1', '2', '3', '4']);
  });

  it.each([
    ['GS ( H', [0x37, 0x22, ...Buffer.from('OLD1'), 0]],
    ['GS r', [0]],
  ] as const)('takes no response that an earlier connection has asked for as proof: %s', async (answers, staleResponse) => {
    const station = await PrintStation.start(1, { answers });
    const { printer } = station;
    printer.when(
      () => printer.rowsPrinted > 0,
      () => printer.setFault('paper', true),
    );
    await station.print();
    await station.waitForJobs('submitted');
    if (answers === 'GS ( H') await station.waitForState('out_of_paper');
    else {
      // Without the pause after connecting, the ticket would be in flight by now.
      await advanceBy(125);
      expect(printer.rowsPrinted).toBe(0);
    }
    station.link.emit('data', Buffer.from(staleResponse));
    await station.waitForState('out_of_paper');
    await advanceBy(1_000);
    expect(station.jobs[0]!.state).toBe('submitted');
  });

  it('offers the waiting tickets again when it is removed, and does not hold up a PDF', async () => {
    const station = await PrintStation.start(2);
    const { printer, log, queue } = station;
    printer.setFault('paper', true);
    await station.waitForState('out_of_paper');
    await station.print();
    await station.spooler.remove(NAME);
    await station.waitForJobs('');
    await queue.add({ sale: log.sale, clerk: 'ann', ...queue.choice });
    // The file is written in real time.
    await expect.poll(() => station.jobs).toMatchObject([{ printer: null, state: 'done' }]);
    expect(log.item.printed).toEqual([1, 1]);
  });

  it('asks about the ticket in flight when its address changes, and sends the others to the new one', async () => {
    const station = await PrintStation.start(3);
    const other = await startPrinter();
    await printUntilPaperOut(station, 2);
    await station.moveTo(other);
    await station.printTestPage();
    await station.waitForJobs('done unknown done');
    expect([readPaper(station.printer), readPaper(other)]).toEqual([['1'], ['9', '3']]);
  });

  it('needs a test page for another paper, and then prints waiting tickets on that', async () => {
    const station = await PrintStation.start(1);
    const { printer, spooler, savedPrinters } = station;
    printer.setFault('paper', true);
    await station.waitForState('out_of_paper');
    await station.print();
    await spooler.save(NAME, { ...savedPrinters[0]!, paper: 'roll58' });
    printer.setFault('paper', false);
    await station.waitForState('untested');
    await station.printTestPage();
    await station.waitForJobs('done');
    expect([station.jobs[0]!.paper, readPaper(printer)]).toEqual(['roll80', ['9', '1']]);
    expect(Math.max(...printer.pieces.at(-1)!.rows.map((row) => row.findLastIndex(Boolean) - row.findIndex(Boolean) + 1))).toBe(384 / 8);
  });

  it.each(['Epson TM-T88V', 'Munbyn ITPP047'] as const)('says that the paper of an %s is low, and goes on printing', async (profile) => {
    const station = await PrintStation.start(2, PROFILES[profile]);
    const { printer } = station;
    await station.waitForState('ready');
    printer.setPaperLow(true);
    if (!printer.model.lacksAutomaticStatus) await station.waitForState('paper_low');
    await station.print();
    await station.waitForJobs('done done');
    await advanceBy(1_000);
    await station.waitForState('paper_low');
    printer.setFault('cover', true);
    await station.waitForState('cover_open');
    printer.setPaperLow(false);
    printer.setFault('cover', false);
    await station.waitForState('ready');
  });

  it('opens the drawer between two tickets for a refund, and leaves out the refunded ones', async () => {
    const station = await PrintStation.start(4);
    const { printer, log, spooler } = station;
    await Promise.all([station.duringTicket(2, () => [log.refund(3), spooler.openDrawer(NAME)]), station.print()]);
    await station.waitForJobs('done done done');
    expect(readPaper(printer)).toEqual(['1', '2', '4']);
    expect(printer.output.map(({ kind }) => kind)).toEqual(['piece', 'piece', 'pulse', 'piece']);
  });

  it('takes no GS r response as proof from a printer that sends them unasked', async () => {
    const station = await PrintStation.start(1, { answers: 'GS r' });
    setInterval(() => station.link.emit('data', Buffer.of(0)), 50);
    await printUntilPaperOut(station, 1);
    await station.waitForState('out_of_paper');
    await advanceBy(250);
    station.printer.dropConnection();
    await station.waitForJobs('unknown');
  });

  it('hangs up on a service that floods it', async () => {
    const station = await PrintStation.start(1);
    await station.waitForState('ready');
    station.link.emit('data', Buffer.alloc(65_536, 0x12));
    expect(station.link.destroyed).toBe(true);
  });

  it('hangs up on a service that keeps changing its state', async () => {
    const station = await PrintStation.start(1);
    await station.waitForState('ready');
    // These responses to a poll say "cover open" and "ready".
    for (let count = 0; count < 10; count += 1) station.link.emit('data', Buffer.of(count % 2 === 0 ? 0x16 : 0x12));
    expect(station.link.destroyed).toBe(true);
  });

  it('opens the drawer before the tickets, also without paper, and never late', async () => {
    const station = await PrintStation.start(2);
    const { printer, spooler } = station;
    await station.waitForState('ready');
    spooler.openDrawer(null);
    await printUntilPaperOut(station, 2);
    await station.waitForState('out_of_paper');
    spooler.openDrawer(null);
    await advanceBy(5_000);
    printer.setFault('paper', false);
    await station.waitForJobs('done done');
    await advanceBy(500);
    expect(printer.output.map(({ kind }) => kind)).toEqual(['pulse', 'piece', 'piece']);
    printer.setFault('cover', true);
    await station.waitForState('cover_open');
    spooler.openDrawer(NAME);
    await advanceUntil(() => printer.pulses === 2);
  });

  it.each(['GS ( H', 'GS r'] as const)('finds out with the test page that it answers %s, and saves that', async (answers) => {
    const station = await PrintStation.start(1);
    const other = await startPrinter({ answers });
    const { label, paper, hasDrawer, address } = station.savedPrinters[0]!;
    await expect(station.spooler.save(null, { label, paper, hasDrawer, address })).rejects.toThrow('already has this address');
    await station.moveTo(other);
    expect(station.savedPrinters).toMatchObject([{ proof: null }]);
    other.when(
      () => other.rowsPrinted > 0,
      () => other.setFault('cover', true),
    );
    await expect(station.printTestPage()).rejects.toThrow('is not ready');
    other.setFault('cover', false);
    await station.waitForState('untested');
    expect(await station.printTestPage()).toBe(PROOFS[answers]);
    expect(station.savedPrinters).toMatchObject([{ proof: PROOFS[answers], reportsStatus: true }]);
  });

  it('does not call a ticket printed if the printer goes on answering, but never gives the proof', async () => {
    const station = await PrintStation.start(1);
    station.printer.model.answers = 'GS r';
    await station.print();
    await station.waitForJobs('unknown');
    expect([station.jobs[0]!.reason, readPaper(station.printer)]).toEqual(['no_proof', ['1']]);
  });

  it('is used without a proof only while a person vouches for its test page', async () => {
    const [station, silent] = [await PrintStation.start(1), await startPrinter({ answers: 'nothing' })];
    await station.moveTo(silent);
    await expect(station.spooler.judgeTestPage(NAME, true)).rejects.toThrow('has not been tested');
    expect(await station.printTestPage()).toBe('none');
    await station.print();
    station.spooler.openDrawer(NAME);
    await advanceBy(5_000);
    expect([readPaper(silent), silent.pulses, station.log.item.printed]).toEqual([['9'], 0, [0]]);
    await station.spooler.judgeTestPage(NAME, true);
    await station.waitForJobs('done');
    expect([readPaper(silent), station.savedPrinters]).toMatchObject([['9', '1'], [{ proof: 'none', reportsStatus: false }]]);
    await station.spooler.judgeTestPage(NAME, false);
    await station.waitForState('untested');
  });

  it('passes the test page although its name takes seconds to look up', async () => {
    const other = await startPrinter();
    const station = await PrintStation.start(1, {}, () => {
      const socket = new Socket();
      setTimeout(() => socket.destroyed || socket.connect(other.port, '127.0.0.1'), 3_000);
      return socket;
    });
    await station.moveTo(other);
    expect(await station.printTestPage()).toBe('id');
  });

  it('takes nothing that a Star TSP143 sends for a proof, and issues no ticket on it', async () => {
    const [station, star] = [await PrintStation.start(1), await startPrinter(PROFILES['Star TSP143'])];
    await station.moveTo(star);
    await station.print();
    expect(await station.printTestPage()).toBe('none');
    await advanceBy(5_000);
    await station.waitForState('untested');
    expect(station.log.item.printed).toEqual([0]);
  });

  describe.each(['GS ( H', 'nothing'] as const)('that answers %s, and that another kiosk uses', (answers) => {
    it('fails the test page, and is not taken over when that kiosk restarts', async () => {
      const [first, second] = [await PrintStation.start(1, { answers }), await PrintStation.start(2)];
      await advanceBy(500);
      await second.moveTo(first.printer);
      expect(await second.printTestPage()).toBe('none');
      await second.print();
      second.spooler.openDrawer(NAME);
      first.killKiosk();
      await first.startKiosk();
      await first.print();
      await advanceUntil(() => readPaper(first.printer).includes('1'));
      await second.waitForState('untested');
      expect([first.printer.pulses, second.log.item.printed]).toEqual([0, [0, 0]]);
    });

    it('is refused if that kiosk has reported it, and left to the lower number if both have it', async () => {
      const station = await PrintStation.start(1, { answers });
      const [settings] = station.savedPrinters;
      const report = (id: number, isConnected: boolean, address: string) => {
        const kiosks = [{ id, name: 'North', isConnected, report: { printer: { addresses: [address] } } }];
        station.spooler.setForeignPrinters(listForeignPrinters({ kiosk: { id: 2 }, kiosks } as unknown as KioskView));
      };
      report(3, true, 'Till.local:9100');
      await expect(station.spooler.save(null, { ...settings!, address: 'till.local' })).rejects.toThrow('North already uses');
      report(3, true, settings!.address);
      await station.waitForState(answers === 'nothing' ? 'untold' : 'ready');
      report(1, true, settings!.address);
      await station.waitForState('taken');
      await station.print();
      station.spooler.openDrawer(NAME);
      await advanceBy(1_000);
      expect([station.link.destroyed, station.printer.output, station.log.item.printed]).toEqual([true, [], [0]]);
      report(1, false, settings!.address);
      await station.waitForJobs('done');
      expect(station.printer.pulses).toBe(0);
    });
  });
});

it('sends every row of a page once, in bands whose height no printer minds', () => {
  for (let height = 1; height <= 700; height += 1) {
    const bands = splitIntoBands(height);
    expect([0, ...bands.map(({ end }) => end)]).toEqual([...bands.map(({ start }) => start), height]);
    // The encoder may add blank rows, so read the heights from its commands.
    const sentRows = bands.map(({ start, end }) => Buffer.from(encodeBand(new Uint8Array(end - start), 8)).readUInt16LE(6));
    expect(sentRows.filter((rows) => rows > 200 || rows % 48 === 0)).toEqual([]);
    expect(sentRows.slice(0, -1)).toEqual(bands.slice(0, -1).map(({ start, end }) => end - start));
  }
});

it.runIf(process.platform === 'linux')('prints through a character device, with a terminal in place of a USB printer', async () => {
  // `script` makes a terminal, and connects its other end to the standard streams.
  const terminal = spawn('script', ['-qfc', 'stty raw -echo; tty; exec sleep 60', '/dev/null']);
  onTestFinished(() => void terminal.kill());
  const device = String((await once(terminal.stdout, 'data'))[0]).trim();
  terminal.stdout.pause();
  const station = await PrintStation.start(2, {}, () => openLink({ device }));
  station.printer.attach(Duplex.from({ readable: Readable.toWeb(terminal.stdout), writable: Writable.toWeb(terminal.stdin) }));
  await printUntilPaperOut(station, 1);
  await station.waitForState('out_of_paper');
  station.printer.setFault('paper', false);
  await station.waitForJobs('done done');
  expect(readPaper(station.printer)).toEqual(['1', '2']);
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
    { kind: 'state', fault: 'out_of_paper', isAutomatic: true, isPaperLow: true },
    { kind: 'id', id: 'ABCD' },
    { kind: 'paper', hasPaper: false, isPaperLow: false },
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
