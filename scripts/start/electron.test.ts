import { EventEmitter, once } from 'node:events';
import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { watchStart } from './electron.mjs';

const READY = 'ready {"kiosk":1,"pid":7}';
const ANSWERED = 'report {"hasAnswered":true}';

/** Plays a kiosk that prints these lines. */
async function play(lines: readonly string[], mayWait = false) {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const child = Object.assign(new EventEmitter(), { stdout: new PassThrough() });
  const { opened, failed } = watchStart(child as never, { name: 'Kiosk 1', onLine: () => {}, mayWait });
  const print = async (...more: readonly string[]) => {
    for (const line of more) child.stdout.write(`${line}\n`);
    await setImmediate();
  };
  await print(...lines);
  const exit = async (code: number | null, signal: string | null) => {
    child.emit('exit', code, signal);
    await once(child.stdout.end(), 'close');
  };
  return { print, exit, failed, outcome: () => Promise.race([opened, failed, setImmediate('starting')]) };
}

it.each([
  [READY, ANSWERED],
  [ANSWERED, READY],
])('a kiosk is not open after %s alone, and may be slow', async (first, second) => {
  const kiosk = await play([first]);
  vi.advanceTimersByTime(119_000);
  expect(await kiosk.outcome()).toBe('starting');
  await kiosk.print(second);
  expect(await kiosk.outcome()).toEqual({ kiosk: 1, pid: 7 });
});

it.each([
  [[], false, 'did not start within 120 s'],
  [[READY], false, 'showed no screen within 120 s'],
  [[], true, 'starting'],
])('a kiosk that hangs after %j has failed, unless it may wait (%s)', async (lines, mayWait, outcome) => {
  const kiosk = await play(lines, mayWait);
  vi.advanceTimersByTime(120_000);
  expect(await kiosk.outcome()).toBe(outcome);
});

it.each([
  [[], 0, null, 'ended with status 0'],
  [[READY], null, 'SIGKILL', 'was killed by SIGKILL'],
  [[READY, ANSWERED], null, 'SIGSEGV', 'was killed by SIGSEGV'],
  [['report {"failure":"threw Error: no"}'], 70, null, 'threw Error: no'],
  [['report {"isClosed":true}'], null, 'SIGKILL', null],
  [[READY, ANSWERED], 0, null, null],
])('after %j, an end with %s or %s gives %s', async (lines, code, signal, failure) => {
  const kiosk = await play(lines);
  await kiosk.exit(code, signal);
  expect(await kiosk.failed).toBe(failure);
});
