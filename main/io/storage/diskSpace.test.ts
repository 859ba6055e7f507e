import { beforeEach, expect, it, vi } from 'vitest';
import { DiskSpace, HUNG_AFTER_MS, MEASURE_INTERVAL_MS } from './diskSpace';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance', 'setTimeout'] }));

it('measures once a minute, however often it is read', async () => {
  const measure = vi.fn<() => Promise<number>>().mockResolvedValueOnce(900).mockRejectedValueOnce(new Error('EIO'));
  const disk = new DiskSpace(measure);
  expect(disk.read()).toBeNull();
  await vi.advanceTimersByTimeAsync(MEASURE_INTERVAL_MS - 1);
  expect([disk.read(), disk.read(), measure.mock.calls.length]).toEqual([900, 900, 1]);
  await vi.advanceTimersByTimeAsync(1);
  disk.read();
  await vi.advanceTimersByTimeAsync(0);
  expect(disk.read()).toBe('silent');
});

it('reports a hanging disk, and asks it nothing more until it responds', async () => {
  let respond = (_megabytes: number) => {};
  const measure = vi.fn(() => new Promise<number>((resolve) => (respond = resolve)));
  const disk = new DiskSpace(measure);
  disk.read();
  for (const ms of [HUNG_AFTER_MS, 10 * MEASURE_INTERVAL_MS]) {
    await vi.advanceTimersByTimeAsync(ms);
    expect(disk.read()).toBe('silent');
  }
  expect(measure).toHaveBeenCalledTimes(1);
  respond(500);
  await vi.advanceTimersByTimeAsync(0);
  expect(disk.read()).toBe(500);
});
