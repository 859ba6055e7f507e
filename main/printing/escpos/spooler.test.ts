import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Duplex } from 'node:stream';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { parsePrinterAddress } from '../../../shared/api/receiptPrinter';
import { ReceiptPrinter } from '../testing/receiptPrinter';
import { advanceBy, advanceUntil, drawTicket, installFakeClock, NAME, PROOFS, PrintStation, readPaper } from '../testing/station';
import { encodeBand } from './band';
import { openLink } from './link';
import { ResponseReader } from './protocol';

/** Prints the sale, and lets the paper run out in the first band of a ticket. */
async function printUntilPaperOut(station: PrintStation, ticket: number): Promise<void> {
  await Promise.all([station.duringTicket(ticket, () => station.printer.setFault('paper', true)), station.print()]);
}

/** Prints a test page that looks like the ticket with this number, and advances the clock until the test has ended. */
async function printTestPage({ spooler }: PrintStation, number: number) {
  const result = spooler.printTestPage(NAME, async (paper) => drawTicket(number, 0, paper));
  let hasEnded = false;
  void Promise.allSettled([result]).then(() => (hasEnded = true));
  await advanceUntil(() => hasEnded);
  return result;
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
    const station = await PrintStation.start(3);
    const { printer, log } = station;
    await station.waitForState('ready');
    printer.setFault(fault, true);
    await station.waitForState(state);
    await station.print();
    await advanceBy(1_000);
    expect(log.item.printed).toEqual([0, 0, 0]);
    printer.setFault(fault, false);
    await station.duringTicket(2, () => printer.setFault(fault, true));
    await station.waitForState(state);
    await station.waitForJobs('done submitted queued');
    expect(log.item.printed).toEqual([1, 1, 0]);
    printer.setFault(fault, false);
    await station.waitForJobs('done done done');
    expect(readPaper(printer)).toEqual(['1', '2', '3']);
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
    const other = await ReceiptPrinter.start();
    onTestFinished(() => other.close());
    await printUntilPaperOut(station, 2);
    await station.spooler.save(NAME, { ...station.savedPrinters[0]!, address: `127.0.0.1:${other.port}` });
    await station.waitForJobs('done unknown done');
    expect([readPaper(station.printer), readPaper(other)]).toEqual([['1'], ['3']]);
  });

  it('prints waiting tickets on the paper that it has now', async () => {
    const station = await PrintStation.start(1, { dots: 384 });
    const { printer, spooler, savedPrinters } = station;
    await spooler.save(NAME, { ...savedPrinters[0]!, paper: 'roll80' });
    printer.setFault('paper', true);
    await station.waitForState('out_of_paper');
    await station.print();
    await spooler.save(NAME, { ...savedPrinters[0]!, paper: 'roll58' });
    printer.setFault('paper', false);
    await station.waitForJobs('done');
    expect([station.jobs[0]!.paper, readPaper(printer)]).toEqual(['roll80', ['1']]);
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
    const other = await ReceiptPrinter.start({ answers });
    onTestFinished(() => other.close());
    const { label, paper, hasDrawer, address } = station.savedPrinters[0]!;
    await expect(station.spooler.save(null, { label, paper, hasDrawer, address })).rejects.toThrow('already has this address');
    await station.spooler.save(NAME, { label, paper, hasDrawer, address: `127.0.0.1:${other.port}` });
    expect(station.savedPrinters).toMatchObject([{ proof: null }]);
    other.when(
      () => other.rowsPrinted > 0,
      () => other.setFault('cover', true),
    );
    await expect(printTestPage(station, 1)).rejects.toThrow('is not ready');
    other.setFault('cover', false);
    await station.waitForState('ready');
    expect(await printTestPage(station, 2)).toBe(PROOFS[answers]);
    expect(station.savedPrinters).toMatchObject([{ proof: PROOFS[answers], reportsStatus: true }]);
  });

  it('does not call a ticket printed if the printer goes on answering, but never gives the proof', async () => {
    const station = await PrintStation.start(1);
    station.printer.model.answers = 'GS r';
    await station.print();
    await station.waitForJobs('unknown');
    expect([station.jobs[0]!.reason, readPaper(station.printer)]).toEqual(['no_proof', ['1']]);
  });

  it('finds out with the test page that it never answers', async () => {
    const station = await PrintStation.start(1, { answers: 'nothing' });
    await station.waitForState('untold');
    // This timeout does not follow the fake clock.
    vi.spyOn(AbortSignal, 'timeout').mockReturnValue(AbortSignal.abort());
    expect(await printTestPage(station, 1)).toBe('none');
    expect([readPaper(station.printer), station.savedPrinters[0]!.reportsStatus]).toEqual([['1'], false]);
  });
});

it.runIf(process.platform === 'linux')('prints through a character device, with a terminal in place of a USB printer', async () => {
  // `script` makes a terminal, and connects its other end to the standard streams.
  const terminal = spawn('script', ['-qfc', 'stty raw -echo; tty; exec sleep 60', '/dev/null']);
  onTestFinished(() => void terminal.kill());
  const device = String((await once(terminal.stdout, 'data'))[0]).trim();
  terminal.stdout.pause();
  const station = await PrintStation.start(2, {}, () => openLink({ device }));
  station.printer.attach(Duplex.from({ readable: terminal.stdout, writable: terminal.stdin }));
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
