import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { killSelfAfter } from '../../lib/childProcess';
import { LogFile } from '../../service/status/logFile';
import { attachLogFile, FATAL_STATUS, flushLog, installFailStop, log, redactSecrets } from './failStop';
import { KILL_AFTER_STOP_MS } from './timing';

vi.mock('../../lib/childProcess');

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
    expect(killSelfAfter).toHaveBeenCalledWith(KILL_AFTER_STOP_MS, 'KILL');
    expect(stderrWrite.mock.calls.map(([text]) => String(text))).toEqual([
      expect.stringContaining('uncaught: Error: uncaughtException'),
      expect.stringContaining('uncaught: Error: unhandledRejection'),
    ]);
  });

  it('has its last lines in the log file, even if it ends at once', () => {
    let onUncaught: (error: unknown) => void = () => {};
    vi.spyOn(process, 'on').mockImplementation((name: string | symbol, listener: (error: unknown) => void) => {
      if (name === 'uncaughtException') onUncaught = listener;
      return process;
    });
    vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    let logAtExit = '';
    vi.spyOn(process, 'exit').mockImplementation((() => {
      logAtExit = readFileSync(tempPath('logs', 'kiosk.log'), 'utf8');
    }) as never);
    attachLogFile(new LogFile(tempPath()));
    installFailStop();
    onUncaught(new Error('no more'));
    expect(logAtExit).toContain('uncaught: Error: no more');
  });

  it('has its first lines in the log file, even if it changed the file and ended at once', () => {
    vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    attachLogFile(new LogFile(tempPath('before')));
    log('the first line');
    attachLogFile(new LogFile(tempPath()));
    flushLog();
    const logText = readFileSync(tempPath('logs', 'kiosk.log'), 'utf8');
    expect(logText).toContain('the first line');
  });

  it('logs no private keys, even if an error contains one', () => {
    const key = '-----BEGIN EC PRIVATE KEY-----\nsecret\n-----END EC PRIVATE KEY-----';
    expect(redactSecrets(`read ${key} twice`)).toBe('read [a private key was here] twice');
    expect(redactSecrets('cut -----BEGIN PRIVATE KEY-----\nsec')).toBe('cut [a private key was here]');
  });
});
