import { EventEmitter } from 'node:events';
import { expect, it, vi } from 'vitest';
import { HiddenPage } from './hiddenPage';
import { createPdfRenderer, printWindowToPdf } from './pdf';

const TICKET_SIZE = { widthMm: 80, heightMm: 127 };
const hang = () => new Promise<never>(() => undefined);
/** The faults to simulate. Each newly opened page takes the next one from this list. */
const faults: ('hangs' | 'crashes' | 'does not load')[] = [];

/** A fake of a hidden window's `WebContents`. As in Electron, a load fails if it starts while the previous one is finishing. */
class FakeContents extends EventEmitter {
  private readonly fault = faults.shift();
  private url = '';
  private isFinishingLoad = false;
  isCrashed = () => false;
  isLoadingMainFrame = () => false;
  getOSProcessId = () => 0;
  getURL = () => this.url;
  loadURL = async (url: string) => {
    if (this.isFinishingLoad || this.fault === 'does not load') throw new Error('ERR_FAILED');
    await new Promise(setImmediate);
    this.url = url;
    this.isFinishingLoad = true;
    setImmediate(() => {
      this.isFinishingLoad = false;
    });
  };
  debugger = { isAttached: () => false, attach: () => undefined, sendCommand: async () => ({ frameTree: { frame: { id: 'main' } } }) };
  printToPDF = async () => {
    if (this.fault === 'crashes') this.emit('render-process-gone');
    return this.fault === undefined ? 'a PDF' : hang();
  };
}

vi.mock('../../kiosk/failStop', () => ({ log: () => undefined }));
vi.mock('../electron', () => ({
  BrowserWindow: class {
    webContents = new FakeContents();
    destroy = () => undefined;
    isDestroyed = () => false;
  },
}));

it('prints a job that comes while the page is still starting', async () => {
  const page = new HiddenPage();
  const print = createPdfRenderer(page);
  page.warmUp();
  expect(await print(['<svg></svg>'], TICKET_SIZE)).toBe('a PDF');
});

it.each(['crashes', 'does not load'] as const)('prints in a new page at once if the first one %s', async (fault) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  faults.push(fault);
  const page = new HiddenPage();
  page.warmUp();
  expect(await createPdfRenderer(page)(['<svg></svg>'], TICKET_SIZE)).toBe('a PDF');
});

it('gives up after two pages that hang, and prints the job that waited behind them', async () => {
  vi.useFakeTimers();
  faults.push('hangs', 'hangs');
  const print = createPdfRenderer(new HiddenPage());
  const first = print(['<svg></svg>'], TICKET_SIZE).catch((error: unknown) => error);
  await vi.advanceTimersByTimeAsync(10_000);
  const second = print(['<svg></svg>'], TICKET_SIZE);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(await first).toMatchObject({ said: { code: 'pdf_failed' } });
  expect(await second).toBe('a PDF');
});

it("gives up on a PDF of the visible page, and restores the window's colour", async () => {
  vi.useFakeTimers();
  const window = { getBackgroundColor: () => 'green', setBackgroundColor: vi.fn(), webContents: { printToPDF: hang } };
  const result = printWindowToPdf(window as never, { sheet: 'a4', heading: 'Hall', pageOf: 'of' }).catch((error: unknown) => error);
  await vi.advanceTimersByTimeAsync(15_000);
  expect(await result).toMatchObject({ said: { code: 'pdf_failed' } });
  expect(window.setBackgroundColor).toHaveBeenLastCalledWith('green');
});
