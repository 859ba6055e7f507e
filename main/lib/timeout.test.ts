import { beforeEach, expect, it, vi } from 'vitest';
import { withTimeout } from './timeout';

beforeEach(() => void vi.useFakeTimers());

it('passes on a result or an error, and leaves no timer behind', async () => {
  expect(await withTimeout(Promise.resolve(1), 1_000, 'work')).toBe(1);
  await expect(withTimeout(Promise.reject(new Error('broken')), 1_000, 'work')).rejects.toThrow('broken');
  expect(vi.getTimerCount()).toBe(0);
});

it('fails at the limit; a later error is not an unhandled rejection, which would end the kiosk', async () => {
  const lateFailure = new Promise((_resolve, reject) => setTimeout(reject, 1_001, new Error('late')));
  const result = withTimeout(lateFailure, 1_000, 'work').catch((error: unknown) => error);
  await vi.runAllTimersAsync();
  expect(await result).toMatchObject({ code: 'ETIMEDOUT', message: 'work timed out after 1 s' });
});
