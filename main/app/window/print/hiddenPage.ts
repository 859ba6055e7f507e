import type { WebContents } from 'electron';
import { appError } from '../../../../shared/i18n/messages';
import { SerialQueue } from '../../../lib/serialQueue';
import { withTimeout } from '../../../lib/timeout';
import { BrowserWindow } from '../electron';
import { killPage } from '../pageWatchdog';
import { PAGE_PREFERENCES } from '../security';
import { loadBlank } from './devTools';

const WARM_UP_TIMEOUT_MS = 5_000;
/** A second attempt gets this many times the timeout of the first, in case the machine is merely slow. */
const RETRY_FACTOR = 4;

/**
 * A hidden page for printing, with JavaScript disabled. It is reused, because starting a page takes longer than printing. Its tasks run one
 * at a time.
 */
export class HiddenPage {
  private window: BrowserWindow | null = null;
  private readonly tasks = new SerialQueue();

  /**
   * @param offscreen whether to render offscreen. This saves CPU time, because a hidden window's compositor otherwise keeps running at 60
   * Hz long after each document. Calling `hide()` would also stop the compositor, but would lower the priority of the page's process. Never
   * set `offscreen` for a page that prints to a system printer.
   */
  constructor(private readonly offscreen = false) {}

  /**
   * Runs `work` after all earlier tasks, and resolves with its result. After any failure the page is destroyed, so that the failed task
   * can't go on using it, and the next task gets a new page.
   * @param timeoutMs the timeout, which starts when `work` does
   * @throws Error if the work fails or times out, or if the page crashes meanwhile
   */
  run<T>(work: (contents: WebContents) => Promise<T>, timeoutMs: number): Promise<T> {
    return this.tasks.run(() => this.execute(work, timeoutMs));
  }

  /** Like `run`, but retries once in a new page. `work` must be safe to repeat, so it must not send anything to a printer. */
  runWithRetry<T>(work: (contents: WebContents) => Promise<T>, timeoutMs: number): Promise<T> {
    return this.run(work, timeoutMs).catch(() => this.run(work, RETRY_FACTOR * timeoutMs));
  }

  /** Starts the page's process in advance, to speed up the next task. If that fails, the task starts the process itself. */
  warmUp(): void {
    this.run(loadBlank, WARM_UP_TIMEOUT_MS).catch(() => undefined);
  }

  private async execute<T>(work: (contents: WebContents) => Promise<T>, timeoutMs: number): Promise<T> {
    if (this.window?.isDestroyed() || this.window?.webContents.isCrashed()) this.discard();
    const webPreferences = { ...PAGE_PREFERENCES, javascript: false, offscreen: this.offscreen };
    this.window ??= new BrowserWindow({ show: false, ...(this.offscreen && { width: 1, height: 1 }), webPreferences });
    const contents = this.window.webContents;
    let onCrash = () => {};
    const result = new Promise<T>((resolve, reject) => {
      // Defer the rejection, so that Chromium finishes reporting the crash before the `catch` block below destroys the page.
      onCrash = () => setImmediate(reject, appError('print_page_crashed'));
      contents.once('render-process-gone', onCrash);
      work(contents).then(resolve, (error) => setImmediate(reject, error));
    });
    try {
      return await withTimeout(result, timeoutMs, 'the print page');
    } catch (error) {
      this.discard();
      throw error;
    } finally {
      contents.off('render-process-gone', onCrash);
    }
  }

  private discard(): void {
    if (this.window?.isDestroyed() === false) {
      killPage(this.window.webContents);
      this.window.destroy();
    }
    this.window = null;
  }
}
