import { EventEmitter } from 'node:events';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { watchKioskThread } from './threadWatchdog';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a thread that exits is a fatal error', () => {
  const worker = new EventEmitter();
  watchKioskThread(worker, async () => {});
  expect(() => worker.emit('exit', 0)).toThrow('exited with status 0');
});

test('a thread may be slow, but 30 s without a response are a fatal error', async () => {
  watchKioskThread(new EventEmitter(), async () => {});
  // Responses arrive only while the test awaits.
  vi.advanceTimersByTime(29_000);
  await vi.advanceTimersByTimeAsync(60_000);
  vi.advanceTimersByTime(30_000);
  expect(() => vi.advanceTimersByTime(1_000)).toThrow('does not respond');
});
