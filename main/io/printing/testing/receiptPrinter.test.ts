// @slow: it needs system tools.

import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { connect } from 'node:net';
import { print } from 'receiptio';
import { describe, expect, onTestFinished, test } from 'vitest';
import { skipAllBecause } from '../../../../shared/testing/skip';
import { PROFILES, type PrinterModel, ReceiptPrinter, readCodes } from './receiptPrinter';

const CUT = '1d564200';
const PROCESS_ID = '1d28480600303041424344';
/** A black image, with its size in bytes and rows. */
const image = (width: number, height: number) =>
  `1d763000${Buffer.from(Uint16Array.of(width, height).buffer).toString('hex')}${'ff'.repeat(width * height)}`;

async function startPrinter(model?: PrinterModel, host?: string, port?: number) {
  const printer = await ReceiptPrinter.start(model, host, port);
  onTestFinished(() => printer.close());
  return printer;
}

/** Connects to the printer. Bytes are sent and received in hex. */
async function connectTo(printer: ReceiptPrinter) {
  const socket = connect(printer.port, '127.0.0.1').on('error', () => {});
  await once(socket, 'connect');
  let received = '';
  socket.on('data', (bytes) => (received += bytes.toString('hex')));
  const expectReceived = (hex: string) => expect.poll(() => received, { interval: 5 }).toBe(hex);
  return { socket, send: (hex: string) => socket.write(hex, 'hex'), expectReceived };
}

describe('with receiptio as the client', () => {
  skipAllBecause(process.platform === 'linux' && existsSync('/usr/bin/zbarimg') ? null : 'needs Linux and zbarimg');
  // receiptio always uses port 9100, so the printer needs a loopback address of its own.
  const host = `127.91.${randomInt(256)}.${randomInt(1, 255)}`;
  const options = `-d ${host} -p generic -c 48`;
  const code = (text: string) => `{code:${text};option:qrcode,6,M}`;

  test('prints and cuts, and zbarimg reads the paper', async () => {
    const printer = await startPrinter({}, host, 9100);
    expect(await print(`${code('first')}\n=\n${code('second')}`, options)).toBe('success');
    expect(printer.pieces.map(readCodes)).toEqual([['first'], ['second']]);
  });

  test.each([
    ['paper', 'paperempty'],
    ['cover', 'coveropen'],
  ] as const)('reports a fault of the %s during and after a job, and then continues by itself', async (fault, result) => {
    const printer = await startPrinter({}, host, 9100);
    printer.when(
      () => printer.rowsPrinted === 50,
      () => printer.setFault(fault, true),
    );
    expect(await print(code('ticket'), options)).toBe(result);
    expect(await print('', `${options} -q`)).toBe(result);
    expect(printer.rowsPrinted).toBe(50);
    printer.setFault(fault, false);
    expect(await print('', `${options} -q`)).toBe('online');
    expect(printer.pieces.map(readCodes)).toEqual([['ticket']]);
  });
});

test.each([
  ['1b01', /unknown/],
  ['41', /not part of a command/],
  ['1d28480600303000000000', /malformed/],
  [image(49, 1), /392 dots wide/],
  [image(1, 96), /Garbage follows/],
  [image(1, 257), /257 rows tall/],
  [`${image(1, 1)}0a1d5600`, /through the print/],
])('rejects wrong input (%#)', async (bytes, error) => {
  const printer = await ReceiptPrinter.start(PROFILES['POS-5890K']);
  (await connectTo(printer)).send(bytes);
  await printer.until(() => printer.errors.length > 0);
  await expect(printer.close()).rejects.toThrow(error);
});

test.each([
  ['GS ( H', '123722414243440000'],
  ['GS r', '1200'],
  ['nothing', ''],
] as const)('a model that answers %s', async (answers, expected) => {
  const printer = await startPrinter({ answers, rowsPerSecond: 5000 });
  const client = await connectTo(printer);
  client.send(`1b700019fa${image(1, 8)}${CUT}${PROCESS_ID}1d7201100402${image(1, 200)}${CUT}`);
  await printer.until(() => printer.pieces.length === 2);
  await client.expectReceived(expected);
  expect(printer.output.map(({ kind }) => kind)).toEqual(['pulse', 'piece', 'piece']);
});

test('without paper, it answers real-time commands until its buffer is full, and the rest after new paper', async () => {
  const printer = await startPrinter();
  printer.setFault('paper', true);
  const client = await connectTo(printer);
  client.send(`1d7201100402${image(72, 100)}100402`);
  await client.expectReceived('32');
  printer.setFault('paper', false);
  await client.expectReceived('320012');
});

test('the next connection waits its turn and continues an unfinished image, in which real-time commands fire', async () => {
  const printer = await startPrinter();
  const [first, second] = [await connectTo(printer), await connectTo(printer)];
  second.send(`1014010001${CUT}`);
  first.socket.end(image(5, 2).slice(0, -10), 'hex');
  await printer.until(() => printer.pieces.length === 1);
  expect(printer).toMatchObject({ rowsPrinted: 2, pulses: 1, firedInImages: ['1014010001'] });
});

test('a pulled cable holds up both directions until it is plugged in', async () => {
  const printer = await startPrinter();
  const client = await connectTo(printer);
  printer.when(
    () => printer.rowsPrinted === 1,
    () => printer.pullCable(),
  );
  client.send(`${image(1, 2)}1d7201${image(72, 100)}${CUT}`);
  await printer.until(() => printer.rowsPrinted > 50);
  await client.expectReceived('');
  expect(printer.pieces).toEqual([]);
  printer.plugIn();
  await client.expectReceived('00');
  await printer.until(() => printer.pieces.length === 1);
});
