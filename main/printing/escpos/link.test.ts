import dns from 'node:dns';
import { open, readdir, readFile } from 'node:fs/promises';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { encodeBand } from './band';
import { listUsbPrinters } from './link';
import { ReceiptSpooler } from './spooler';

vi.mock('node:fs/promises', { spy: true });
beforeEach(() => void vi.useFakeTimers());

const NAME = 'escpos#1';
const fail = (code: string, syscall: string) => () => Promise.reject(Object.assign(new Error(code), { code, syscall }));

/** Starts a spooler with one printer that never answers. */
function startSpooler(address: string) {
  const settings = { name: NAME, label: '', address, paper: 'roll58', hasDrawer: true, proof: 'none', reportsStatus: false } as const;
  const spooler = new ReceiptSpooler({ printers: [settings], jobs: [], save: async () => {}, encodeBand });
  onTestFinished(() => spooler.stop());
  const readStateAfter = async (ms: number) => {
    await vi.advanceTimersByTimeAsync(ms);
    return (await spooler.printers())[0]!.state;
  };
  return { spooler, readStateAfter };
}

/** Plugs in a device that takes every byte and sends none. Its errors are those of Linux's driver, usblp. */
function plugIn() {
  const written: Buffer[] = [];
  const device = {
    stat: async () => ({ isCharacterDevice: () => true }),
    read: fail('EAGAIN', 'read'),
    write: async (bytes: Buffer) => ({ bytesWritten: written.push(bytes) && bytes.length }),
    close: async () => {},
  };
  vi.mocked(open).mockResolvedValue(device as never);
  return { device, countPulses: () => written.filter((bytes) => bytes.toString('hex') === '1b700019fa').length };
}

describe('a USB printer', () => {
  it('is listed under the name that it gives itself, or else under that of its device', async () => {
    vi.mocked(readdir).mockResolvedValueOnce(['hiddev0', 'lp0', 'lp1'] as never);
    vi.mocked(readFile).mockResolvedValueOnce('MFG:EPSON;CMD:ESC/POS;MDL:TM-T20;').mockImplementationOnce(fail('ENOENT', 'open'));
    expect(await listUsbPrinters()).toEqual([
      { address: '/dev/usb/lp0', label: 'EPSON TM-T20' },
      { address: '/dev/usb/lp1', label: 'USB lp1' },
    ]);
  });

  it('shows a missing permission, and is found again after it was unplugged', async () => {
    vi.mocked(open).mockImplementation(fail('EACCES', 'open'));
    const { readStateAfter } = startSpooler('/dev/usb/lp0');
    expect(await readStateAfter(100)).toBe('no_access');
    const { device } = plugIn();
    expect(await readStateAfter(1_500)).toBe('untold');
    device.read = fail('ENODEV', 'read');
    vi.mocked(open).mockImplementation(fail('ENOENT', 'open'));
    expect(await readStateAfter(100)).toBe('unreachable');
    plugIn();
    expect(await readStateAfter(1_500)).toBe('untold');
  });

  it('can be used even if it has no channel for responses', async () => {
    plugIn().device.read = fail('EINVAL', 'read');
    expect(await startSpooler('/dev/usb/lp0').readStateAfter(500)).toBe('untold');
  });

  it('opens the drawer if it is back within 3 seconds, and not later', async () => {
    vi.mocked(open).mockImplementation(fail('ENOENT', 'open'));
    const { spooler, readStateAfter } = startSpooler('/dev/usb/lp0');
    spooler.openDrawer(null);
    await readStateAfter(3_500);
    const late = plugIn();
    await readStateAfter(1_000);
    late.device.read = fail('ENODEV', 'read');
    expect(await readStateAfter(100)).toBe('unreachable');
    spooler.openDrawer(null);
    const inTime = plugIn();
    await readStateAfter(1_000);
    expect([late.countPulses(), inTime.countPulses()]).toEqual([0, 1]);
  });

  it('has not been sent a page until it has taken all of it', async () => {
    const { device } = plugIn();
    const { write } = device;
    const { spooler, readStateAfter } = startSpooler('/dev/usb/lp0');
    const readPageStateAfter = (ms: number) => readStateAfter(ms).then(async () => (await spooler.find(NAME, ['a'])).get('a')!.state);
    await readStateAfter(100);
    device.write = fail('EAGAIN', 'write');
    await spooler.submit({ name: 'a', printer: NAME, document: new Uint8Array(48 * 8), size: { widthMm: 48, heightMm: 1 } });
    expect(await readPageStateAfter(5_000)).toBe('submitted');
    device.write = write;
    await vi.waitFor(async () => expect(await readPageStateAfter(250)).toBe('done'), { timeout: 15_000 });
  });
});

it('looks up a printer’s name only once at a time, because each lookup occupies a thread', async () => {
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation(() => {});
  onTestFinished(() => lookup.mockRestore());
  expect(await startSpooler('till.example').readStateAfter(30_000)).toBe('unreachable');
  expect(lookup).toHaveBeenCalledTimes(1);
});
