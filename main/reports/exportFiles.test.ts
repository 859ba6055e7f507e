import { readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { tempPath } from '../../shared/testing/folder';
import { expectMode } from '../../shared/testing/platform';
import { writeWithUniqueName } from './exportFiles';

it('exported files can be read only by their owner, and replace no others', async () => {
  const folder = tempPath('exports');
  const first = await writeWithUniqueName(folder, 'sales.csv', 'one');
  const second = await writeWithUniqueName(folder, '../../sales.csv', 'two');
  expect([first, second]).toEqual([path.join(folder, 'sales.csv'), path.join(folder, 'sales-2.csv')]);
  expect(await readFile(first, 'utf8')).toBe('one');
  for (const file of [first, second]) expectMode(await stat(file), 0o600);
  expectMode(await stat(folder), 0o700);
});
