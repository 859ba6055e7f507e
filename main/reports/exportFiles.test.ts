import { mkdtemp, readFile, rm, stat } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { expectMode } from '../../shared/testing/platform';
import { writeWithUniqueName } from './exportFiles';

let root: string;
beforeEach(async () => {
  root = await mkdtemp(path.join(os.tmpdir(), 'qk-exports-'));
});
afterEach(() => rm(root, { recursive: true, force: true }));

it('exported files can be read only by their owner, and replace no others', async () => {
  const folder = path.join(root, 'exports');
  const first = await writeWithUniqueName(folder, 'sales.csv', 'one');
  const second = await writeWithUniqueName(folder, '../../sales.csv', 'two');
  expect([first, second]).toEqual([path.join(folder, 'sales.csv'), path.join(folder, 'sales-2.csv')]);
  expect(await readFile(first, 'utf8')).toBe('one');
  for (const file of [first, second]) expectMode(await stat(file), 0o600);
  expectMode(await stat(folder), 0o700);
});
