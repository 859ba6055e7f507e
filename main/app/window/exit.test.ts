import { EventEmitter } from 'node:events';
import type { Worker } from 'node:worker_threads';
import { expect, it, vi } from 'vitest';

vi.mock('../../lib/childProcess');
vi.mock('./electron', () => ({ app: new EventEmitter() }));

/** Loads the module afresh, as in a new process under systemd. */
async function startProcess(ready = Promise.resolve()) {
  vi.resetModules();
  vi.stubEnv('QUORUM_KIOSK_SUPERVISED', '1');
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const killSelfAfter = vi.mocked((await import('../../lib/childProcess')).killSelfAfter).mockClear();
  const events: EventEmitter = (await import('./electron')).app.removeAllListeners();
  const app = Object.assign(events, { whenReady: () => ready, exit: vi.fn(), quit: () => events.emit('before-quit') });
  const exit = await import('./exit');
  const worker = Object.assign(new EventEmitter(), { terminate: async () => 1 });
  exit.registerKioskThread(worker as unknown as Worker);
  vi.spyOn(process, 'on').mockReturnValue(process);
  exit.watchQuitting();
  await Promise.resolve();
  return { ...exit, app, worker, stderr, listWatchdogs: () => killSelfAfter.mock.calls.map(([, signal]) => signal) };
}

it.each(['before-quit', 'quit', 'exitApp'])(
  'an end by %s that nobody has asked for is logged, and is a failure even if it hangs',
  async (way) => {
    const { app, exitApp, stderr, listWatchdogs } = await startProcess();
    if (way === 'before-quit') app.quit();
    if (way === 'exitApp') exitApp(0);
    else app.emit('quit', {}, 0);
    await expect.poll(() => app.exit.mock.calls).toEqual([[1]]);
    expect(listWatchdogs()).toEqual(['KILL']);
    expect(stderr).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('quits without Exit'));
  },
);

it.each([false, true])('an end on request is a success even if it hangs (a signal before Electron is ready: %s)', async (isEarly) => {
  const { app, exitApp, quitOnRequest, stderr, listWatchdogs } = await startProcess(isEarly ? new Promise(() => {}) : undefined);
  if (isEarly) app.quit();
  else quitOnRequest();
  exitApp(0);
  app.emit('quit', {}, 0);
  await expect.poll(() => app.exit.mock.calls).toEqual([[0]]);
  expect(listWatchdogs()).toEqual(['ALRM']);
  expect(stderr).not.toHaveBeenCalled();
});

it("a kiosk's thread that exits is a fatal error", async () => {
  const { worker } = await startProcess();
  expect(() => worker.emit('exit', 0)).toThrow('exited with status 0');
});

it.each([
  ['is done', 0],
  ['gets a signal', 130],
  ['loses D-Bus', 4],
])('a tool that %s ends with status %d', async (way, status) => {
  vi.resetModules();
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const events: EventEmitter = (await import('./electron')).app.removeAllListeners();
  const exit = vi.fn((code: number) => events.emit('quit', {}, code));
  Object.assign(events, { exit });
  void (await import('./exit')).exitAfterTool(() => (way === 'is done' ? Promise.resolve(0) : new Promise(() => {})));
  if (way === 'gets a signal') events.emit('before-quit');
  if (way === 'loses D-Bus') events.emit('quit', {}, 0);
  await expect.poll(() => exit.mock.calls).toEqual([[status]]);
});
