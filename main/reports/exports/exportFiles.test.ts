import { readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { expectMode } from '../../../shared/testing/platform';
import * as files from '../../io/storage/files';
import { writeToDrive, writeToFolder } from './exportFiles';

it('exported files can be read only by their owner, and replace no others', async () => {
  const folder = tempPath('exports');
  const first = await writeToFolder(folder, 'sales.csv', 'one');
  const second = await writeToFolder(folder, '../../sales.csv', 'two');
  expect([first, second]).toEqual([path.join(folder, 'sales.csv'), path.join(folder, 'sales-2.csv')]);
  expect(await readFile(first, 'utf8')).toBe('one');
  for (const file of [first, second]) expectMode(await stat(file), 0o600);
  expectMode(await stat(folder), 0o700);
});

it('a stick that is gone or full gets an error that says so', async () => {
  const stick = { path: tempPath('gone'), name: 'OFFICE' };
  await expect(writeToDrive(stick, 'sales.csv', new Uint8Array())).rejects.toThrow("the USB stick OFFICE can't be written to (ENOENT)");
  vi.spyOn(files, 'createDurably').mockRejectedValueOnce(Object.assign(new Error('no space'), { code: 'ENOSPC' }));
  await expect(writeToDrive(stick, 'sales.csv', new Uint8Array())).rejects.toThrow('the USB stick OFFICE is full');
});
