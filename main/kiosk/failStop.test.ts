import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { killSelfAfter } from '../childProcess';
import { LogFile } from '../status/logFile';
import { attachLogFile, FATAL_STATUS, flushLog, installFailStop, log, redactSecrets } from './failStop';
import { STOP_KILL_MS } from './timing';

vi.mock('../childProcess');

afterEach(() => {
  vi.restoreAllMocks();
});

describe('a kiosk', () => {
  it('ends at the first uncaught error or rejection, and logs it', () => {
    const listeners = new Map<string | symbol, (error: unknown) => void>();
    vi.spyOn(process, 'on').mockImplementation((name: string | symbol, listener: (error: unknown) => void) => {
      listeners.set(name, listener);
      return process;
    });
    const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
    const stderrWrite = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    installFailStop();
    for (const name of ['uncaughtException', 'unhandledRejection']) listeners.get(name)!(new Error(name));
    expect(exit.mock.calls).toEqual([[FATAL_STATUS], [FATAL_STATUS]]);
    // A watchdog must be started, because both flushing the log and exiting may hang.
    expect(killSelfAfter).toHaveBeenCalledWith(STOP_KILL_MS, 'KILL');
    expect(stderrWrite.mock.calls.map(([text]) => String(text))).toEqual([
      expect.stringContaining('uncaught: Error: uncaughtException'),
      expect.stringContaining('uncaught: Error: unhandledRejection'),
    ]);
  });

  it('has its last lines in the log file, even if it ends at once', () => {
    const dataFolder = mkdtempSync(path.join(os.tmpdir(), 'qk-last-'));
    let onUncaught: (error: unknown) => void = () => {};
    vi.spyOn(process, 'on').mockImplementation((name: string | symbol, listener: (error: unknown) => void) => {
      if (name === 'uncaughtException') onUncaught = listener;
      return process;
    });
    vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    let logAtExit = '';
    vi.spyOn(process, 'exit').mockImplementation((() => {
      logAtExit = readFileSync(path.join(dataFolder, 'logs', 'kiosk.log'), 'utf8');
    }) as never);
    attachLogFile(new LogFile(dataFolder));
    installFailStop();
    onUncaught(new Error('no more'));
    rmSync(dataFolder, { recursive: true, force: true });
    expect(logAtExit).toContain('uncaught: Error: no more');
  });

  it('has its first lines in the log file, even if it changed the file and ended at once', () => {
    const dataFolder = mkdtempSync(path.join(os.tmpdir(), 'qk-first-'));
    vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    attachLogFile(new LogFile(path.join(dataFolder, 'before')));
    log('the first line');
    attachLogFile(new LogFile(dataFolder));
    flushLog();
    const logText = readFileSync(path.join(dataFolder, 'logs', 'kiosk.log'), 'utf8');
    rmSync(dataFolder, { recursive: true, force: true });
    expect(logText).toContain('the first line');
  });

  it('logs no private keys, even if an error contains one', () => {
    const key = '-----BEGIN EC PRIVATE KEY-----\nsecret\n-----END EC PRIVATE KEY-----';
    expect(redactSecrets(`read ${key} twice`)).toBe('read [a private key was here] twice');
    expect(redactSecrets('cut -----BEGIN PRIVATE KEY-----\nsec')).toBe('cut [a private key was here]');
  });
});
