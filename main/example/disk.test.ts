import { open, readFile, rm, writeFile } from 'node:fs/promises';
import { expect, test, vi } from 'vitest';
import { tempPath } from '../../shared/testing/folder';
import { member } from '../paxos/fixtures';
import { openDisk } from './disk';

const reopen = () => openDisk(tempPath(), member(1));
const commits = (...slots: number[]) => slots.map((commitIndex) => ({ t: 'commit', commitIndex }) as const);

test.each([
  [1, [1, 2, 3, 4]],
  [2, [1, 4]],
  [80, [1, 4]],
])('a write that lacks its last %i bytes is kept whole or not at all', async (count, kept) => {
  const { disk, stored } = await reopen();
  await disk.appendToJournal(commits(1));
  await disk.appendToJournal(commits(2, 3));
  await writeFile(tempPath('journal'), (await readFile(tempPath('journal'))).subarray(0, -count));
  await (await reopen()).disk.appendToJournal(commits(4));
  expect((await reopen()).stored).toEqual({ ...stored, journal: commits(...kept) });
});

test.each(['self', 'snapshot', 'journal'])('a folder is refused if its %s is damaged or missing', async (name) => {
  await (await reopen()).disk.appendToJournal(commits(1));
  await writeFile(tempPath(name), (await readFile(tempPath(name), 'utf8')).replace(/.\n/, '?\n'));
  await expect(reopen()).rejects.toThrow(`${name} is damaged`);
  await rm(tempPath(name));
  await expect(reopen()).rejects.toThrow('ENOENT');
});

test('the folder of another node is refused', async () => {
  await reopen();
  await expect(openDisk(tempPath(), member(2))).rejects.toThrow('belongs to node 1');
});

// Killing a process can't show this, because the system still has what was written.
test('an append fails unless it is synced to the same journal', async () => {
  const { disk } = await reopen();
  const handle = await open(tempPath('journal'));
  await handle.close();
  vi.spyOn(Object.getPrototypeOf(handle), 'datasync').mockRejectedValue(new Error('EIO'));
  await expect(disk.appendToJournal(commits(1))).rejects.toThrow('EIO');
  await rm(tempPath('journal'));
  await expect(disk.appendToJournal(commits(1))).rejects.toThrow('ENOENT');
});
