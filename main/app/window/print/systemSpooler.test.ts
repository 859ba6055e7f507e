import type { WebContents, WebContentsPrintOptions } from 'electron';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { withTimeout } from '../../../lib/timeout';
import { buildPagesHtml } from './pageHtml';
import { findWindowsDefaultPrinter, SystemSpooler } from './systemSpooler';

/** How the fake `print` behaves: it calls back with these arguments, throws this error, or never calls back. */
type PrintBehaviour = readonly [boolean, string] | Error | 'hangs';

class FakePage {
  readonly loadedDocuments: string[] = [];
  readonly printCalls: WebContentsPrintOptions[] = [];
  printResult: PrintBehaviour = [true, ''];
  /** With null, the page never finishes loading. */
  loadResult: Error | null | 'at once' = 'at once';
  printers: unknown[] | Error | 'hangs' = [];
  listCalls = 0;
  crash = () => {};

  private readonly contents = {
    loadURL: async (url: string) => {
      this.loadedDocuments.push(Buffer.from(url.replace('data:text/html;base64,', ''), 'base64').toString());
      if (this.loadResult === null) await new Promise(() => undefined);
      if (this.loadResult instanceof Error) throw this.loadResult;
    },
    print: (options: WebContentsPrintOptions, done: (success: boolean, failureReason: string) => void) => {
      this.printCalls.push(options);
      if (this.printResult instanceof Error) throw this.printResult;
      if (this.printResult !== 'hangs') setTimeout(done, 1, ...this.printResult);
    },
    getPrintersAsync: async () => {
      this.listCalls += 1;
      if (this.printers === 'hangs') await new Promise(() => undefined);
      if (this.printers instanceof Error) throw this.printers;
      return this.printers;
    },
  };

  run<T>(work: (contents: WebContents) => Promise<T>, timeoutMs: number): Promise<T> {
    const crashed = new Promise<never>((_resolve, reject) => {
      this.crash = () => reject(new Error('the print page crashed'));
    });
    return withTimeout(Promise.race([work(this.contents as unknown as WebContents), crashed]), timeoutMs, 'the print page');
  }
}

let page: FakePage;
let defaultPrinter: string;
let spooler: SystemSpooler;
beforeEach(() => {
  vi.useFakeTimers();
  page = new FakePage();
  defaultPrinter = 'Office';
  spooler = new SystemSpooler(page, page, async () => defaultPrinter);
});
afterEach(() => {
  expect(vi.getTimerCount()).toBe(0);
});

const html = buildPagesHtml(['<svg>one</svg>', '<svg>two</svg>'], { widthMm: 80, heightMm: 127 });
const job = {
  name: 'qk-1-a',
  printer: 'Thermal_80',
  size: { widthMm: 80, heightMm: 127 },
  document: new TextEncoder().encode(html),
} as const;

async function submit(submission: Parameters<SystemSpooler['submit']>[0] = job) {
  const response = spooler.submit(submission);
  await vi.runAllTimersAsync();
  return response;
}

describe('printers of a system without CUPS', () => {
  it("print without a dialog, by their system name, at the paper's size and without margins", async () => {
    expect(await submit()).toEqual({ kind: 'accepted' });
    // The system's own queue shows this name.
    expect(page.loadedDocuments).toEqual([`<!doctype html><meta charset="utf-8"><title>qk-1-a</title>${html}`]);
    expect(page.printCalls).toEqual([
      {
        silent: true,
        deviceName: 'Thermal_80',
        pageSize: { width: 80_000, height: 127_000 },
        margins: { marginType: 'none' },
        printBackground: true,
        landscape: false,
        copies: 1,
      },
    ]);
    await submit({ ...job, size: { widthMm: 215.9, heightMm: 279.4 } });
    expect(page.printCalls[1]!.pageSize).toEqual({ width: 215_900, height: 279_400 });
  });

  it('count as refusing a page only if Electron found an error before it sent anything', async () => {
    page.printResult = [false, 'Invalid deviceName provided'];
    expect(await submit()).toEqual({ kind: 'refused', detail: 'Invalid deviceName provided' });
    page.printResult = new Error('pageSize is too small');
    expect(await submit()).toEqual({ kind: 'refused', detail: 'pageSize is too small' });
    page.loadResult = new Error('ERR_ABORTED');
    expect(await submit()).toEqual({ kind: 'refused', detail: 'ERR_ABORTED' });
    page.loadResult = 'at once';
    // After any other failure the outcome is unclear, because part of the page may have been printed.
    for (const reason of ['Print job failed', 'Print job canceled', 'words of a later version']) {
      page.printResult = [false, reason];
      expect(await submit()).toEqual({ kind: 'unknown' });
    }
  });

  it("run into the timeout if they never answer, and the page's state is unknown", async () => {
    page.printResult = 'hangs';
    const response = spooler.submit(job);
    await vi.advanceTimersByTimeAsync(59_999);
    expect(await Promise.race([response, 'waits'])).toBe('waits');
    await vi.advanceTimersByTimeAsync(1);
    expect(await response).toEqual({ kind: 'unknown' });
    // If the page never loaded, nothing was sent.
    page.loadResult = null;
    expect(await submit()).toMatchObject({ kind: 'refused' });
  });

  it('may have printed if the page crashes during the print, so that the next print is a copy', async () => {
    page.printResult = 'hangs';
    const response = spooler.submit(job);
    await vi.advanceTimersByTimeAsync(1);
    page.crash();
    expect(await response).toEqual({ kind: 'unknown' });
    expect(page.printCalls).toHaveLength(1);
  });

  it('have a new default within a minute after it was changed in Windows', async () => {
    page.printers = [{ name: 'Thermal_80' }, { name: 'Office' }];
    const defaultPrinterName = async () => (await spooler.printers())!.find((printer) => printer.isDefault)?.name;
    expect(await defaultPrinterName()).toBe('Office');
    defaultPrinter = 'Thermal_80';
    vi.advanceTimersByTime(59_999);
    expect(await defaultPrinterName()).toBe('Office');
    vi.advanceTimersByTime(5_000);
    expect(await defaultPrinterName()).toBe('Thermal_80');
  });

  it('are listed by name without their state, and the list is cached', async () => {
    page.printers = [
      { name: 'Thermal_80', displayName: 'Thermal 80', description: '', options: {} },
      { name: 'Office', displayName: '', description: '', options: {} },
    ];
    const expectedPrinters = [
      { name: 'Thermal_80', label: 'Thermal 80', isDefault: false, state: 'untold', detail: null },
      { name: 'Office', label: 'Office', isDefault: true, state: 'untold', detail: null },
    ];
    expect(await Promise.all([spooler.printers(), spooler.printers()])).toEqual([expectedPrinters, expectedPrinters]);
    vi.advanceTimersByTime(4_999);
    expect(await spooler.printers()).toEqual(expectedPrinters);
    expect(page.listCalls).toBe(1);
    vi.advanceTimersByTime(1);
    page.printers = [];
    expect(await spooler.printers()).toEqual([]);
    vi.advanceTimersByTime(5_000);
    page.printers = new Error('the print service is stopped');
    expect(await spooler.printers()).toBeNull();
    page.printers = 'hangs';
    const pendingList = spooler.printers();
    await vi.advanceTimersByTimeAsync(10_000);
    expect(await pendingList).toBeNull();
  });

  it("know no jobs, and can't cancel any", async () => {
    expect(spooler.tracksJobs).toBe(false);
    await submit();
    expect(await spooler.find()).toEqual(new Map());
    await spooler.cancel();
    expect(await spooler.find()).toEqual(new Map());
  });
});

it.each([
  ['EPSON TM-T20III Receipt', 'ESDPRT001', true],
  ['Büro', '192.0.2.7', true],
  ['Fax room printer', 'USB001', true],
  ['Microsoft Print to PDF', 'PORTPROMPT:', false],
  ['Generic / Text Only', 'FILE:', false],
  ['OneNote (Desktop)', 'nul:', false],
  ['OneNote for Windows 10', 'Microsoft.Office.OneNote_16001.14326.21146.0_x64__8wekyb3d8bbwe_microsoft.onenoteim_S-1-5-21-1', false],
  ['Fax', 'SHRFAX:', false],
  ['', '', false],
])("Windows' default printer %s on port %s is chosen: %s", async (name, port, isChosen) => {
  expect(await findWindowsDefaultPrinter(async () => `${name}\r\n${port}\r\n`)).toBe(isChosen ? name : null);
});
