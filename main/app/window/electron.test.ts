import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { skipBecause } from '../../../shared/testing/skip';
import { openPath } from './electron';

const shell = vi.hoisted(() => ({ openPath: vi.fn() }));
vi.mock('node:module', () => ({ createRequire: () => () => ({ shell }) }));

it('reports a viewer that fails, and does not wait for one that stays open', async () => {
  const { platform } = process;
  Object.defineProperty(process, 'platform', { value: 'darwin' });
  onTestFinished(() => void Object.defineProperty(process, 'platform', { value: platform }));
  vi.useFakeTimers();
  shell.openPath.mockResolvedValueOnce('no viewer').mockReturnValueOnce(new Promise(() => undefined));
  expect(await openPath('a.pdf')).toBe('no viewer');
  const openResult = openPath('a.pdf');
  await vi.advanceTimersByTimeAsync(5_000);
  expect(await openResult).toBe('');
});

it('reports on Linux that there is no viewer, or not even xdg-open', async (context) => {
  if (process.platform !== 'linux') skipBecause(context, 'only Linux has xdg-open');
  const program = tempPath('xdg-open');
  vi.stubEnv('PATH', path.dirname(program));
  expect(await openPath('/a b.csv')).not.toBe('');
  await writeFile(program, '#!/bin/sh\n[ "$1" = "/a b.csv" ] || exit 3\n', { mode: 0o755 });
  expect(await openPath('/a b.csv')).toBe('');
  expect(await openPath('/a b.pdf')).not.toBe('');
});
