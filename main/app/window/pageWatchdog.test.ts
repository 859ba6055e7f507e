import { EventEmitter } from 'node:events';
import { beforeEach, expect, it, vi } from 'vitest';
import { keepPageLoaded, setReloadNotice } from './pageWatchdog';

vi.mock('./electron', () => ({
  app: {
    getAppMetrics: () => [
      { type: 'GPU', pid: 78 },
      { type: 'Utility', serviceName: 'network.mojom.NetworkService', pid: 79 },
    ],
  },
}));

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(process, 'kill').mockReturnValue(true);
});

/** Returns a watched page whose state the test controls. If `failure` is given, every load fails with that event. */
function watchedPage(failure?: readonly [string, ...unknown[]]) {
  const page = { responds: true, loading: false, closed: false, pid: 77, loads: 0, draws: true, state: 'focused' };
  const isDestroyed = () => page.closed;
  const webContents = Object.assign(new EventEmitter(), {
    isDestroyed,
    isLoadingMainFrame: () => page.loading,
    getOSProcessId: () => page.pid,
    mainFrame: { executeJavaScript: () => new Promise((resolve) => page.responds && resolve(!page.draws)) },
  });
  const loadURL = async () => {
    page.loads += 1;
    if (failure === undefined) return;
    webContents.emit(...failure);
    throw new Error('ERR_FAILED');
  };
  const state = {
    isVisible: () => page.state !== 'hidden',
    isMinimized: () => page.state === 'minimized',
    isFocused: () => page.state !== 'covered',
  };
  keepPageLoaded({ ...state, webContents, isDestroyed, loadURL } as never, 'app://kiosk/', () => undefined);
  return Object.assign(page, { webContents });
}

it('ends the process if Chromium fails six times in a row to start the page', () => {
  const { webContents } = watchedPage();
  const emitCrash = (reason: string) => webContents.emit('render-process-gone', {}, { reason });
  const fiveFailures = Array<string>(5).fill('launch-failed');
  for (const reason of [...fiveFailures, 'oom', ...fiveFailures]) emitCrash(reason);
  expect(() => emitCrash('launch-failed')).toThrow("can't start a process");
});

it.each([
  [6_000, false],
  [20_000, true],
])('leaves a healthy page alone, and kills one that is silent for %i ms (loading: %s)', async (limitMs, loading) => {
  const page = watchedPage();
  await vi.advanceTimersByTimeAsync(60_000);
  Object.assign(page, { responds: false, loading });
  await vi.advanceTimersByTimeAsync(limitMs - 1);
  expect(process.kill).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(vi.mocked(process.kill).mock.calls).toEqual((loading ? [79, 77] : [77]).map((pid) => [pid, 'SIGKILL']));
});

it('reloads a page without a process, and never signals process 0', async () => {
  const page = Object.assign(watchedPage(), { responds: false, pid: 0 });
  await vi.advanceTimersByTimeAsync(7_000);
  expect(page.loads).toBe(2);
  expect(process.kill).not.toHaveBeenCalled();
});

it.each<[string, ...unknown[]]>([
  ['render-process-gone', {}, { reason: 'oom' }],
  ['did-fail-load', {}, -6, 'ERR_FILE_NOT_FOUND', 'app://kiosk/', true],
  ['did-navigate', {}, 'about:blank'],
])('reloads at once after %s, then every 5 s until the window is closed', async (...failure) => {
  const page = watchedPage(failure);
  await vi.advanceTimersByTimeAsync(1);
  expect(page.loads).toBe(2);
  await vi.advanceTimersByTimeAsync(51_000);
  expect(page.loads).toBe(12);
  page.closed = true;
  await vi.runAllTimersAsync();
  expect(page.loads).toBe(12);
});

it('tells a page that is loaded again to say so, but not the first', () => {
  const { webContents } = watchedPage();
  const run = vi.spyOn(webContents.mainFrame, 'executeJavaScript');
  setReloadNotice('Reloading');
  for (const count of [0, 1]) {
    webContents.emit('did-navigate', {}, 'app://kiosk/');
    expect(run.mock.calls).toEqual(Array(count).fill([expect.stringContaining('Reloading')]));
  }
});

it('kills a page that responds but never finishes loading', async () => {
  watchedPage().loading = true;
  await vi.advanceTimersByTimeAsync(20_000);
  expect(process.kill).toHaveBeenCalledWith(77, 'SIGKILL');
});

it.each(['hidden', 'minimized', 'covered'])('expects no frames while %s, and then kills only the GPU process, once', async (state) => {
  const page = Object.assign(watchedPage(), { draws: false, state });
  await vi.advanceTimersByTimeAsync(60_000);
  page.state = 'focused';
  await vi.advanceTimersByTimeAsync(4_000);
  expect(process.kill).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(500_000);
  expect(process.kill).toHaveBeenCalledExactlyOnceWith(78, 'SIGKILL');
  expect(page.loads).toBe(1);
});
