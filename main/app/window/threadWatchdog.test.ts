import { beforeEach, expect, test, vi } from 'vitest';
import { watchKioskThread, watchMainThread } from './threadWatchdog';

beforeEach(() => void vi.useFakeTimers());

test('a thread may be slow, but 30 s without a response are a fatal error', async () => {
  watchKioskThread(async () => {});
  // The synchronous `advanceTimersByTime` simulates missed pings, because responses are delivered only while the test awaits.
  vi.advanceTimersByTime(29_000);
  await vi.advanceTimersByTimeAsync(60_000);
  vi.advanceTimersByTime(30_000);
  expect(() => vi.advanceTimersByTime(1_000)).toThrow('does not respond');
});

test('the process is killed when the main thread has not pinged for 30 s, but not before its first ping', () => {
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
  const onPing = watchMainThread();
  vi.advanceTimersByTime(60_000);
  for (let ping = 0; ping < 3; ping += 1) {
    onPing();
    vi.advanceTimersByTime(30_000);
  }
  expect(kill).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1_000);
  expect(kill).toHaveBeenCalledExactlyOnceWith(process.pid, 'SIGKILL');
});
