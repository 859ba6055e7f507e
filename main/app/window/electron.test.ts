import { expect, it, vi } from 'vitest';
import { openPath } from './electron';

const shell = vi.hoisted(() => ({ openPath: vi.fn() }));
vi.mock('node:module', () => ({ createRequire: () => () => ({ shell }) }));

it('reports a viewer that fails, and does not wait for one that stays open', async () => {
  vi.useFakeTimers();
  shell.openPath.mockResolvedValueOnce('no viewer').mockReturnValueOnce(new Promise(() => undefined));
  expect(await openPath('a.pdf')).toBe('no viewer');
  const openResult = openPath('a.pdf');
  await vi.advanceTimersByTimeAsync(5_000);
  expect(await openResult).toBe('');
});
