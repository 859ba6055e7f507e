import { mkdir, utimes, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { findImportFiles } from './findImportFiles';

it('finds the calendars or guest lists at the top of a drive, and no other files', async () => {
  const media = tempPath('media');
  await mkdir(path.join(media, 'STICK', 'folder.ics'), { recursive: true });
  for (const name of ['Season.ICS', '._Season.ICS', 'guests.xlsx', '~$guests.xlsx', 'notes.pdf'])
    await writeFile(path.join(media, 'STICK', name), '');
  expect(await findImportFiles('calendar', [media], tempPath('none'))).toMatchObject([{ name: 'Season.ICS', folder: 'STICK' }]);
  expect(await findImportFiles('guests', [media], tempPath('none'))).toMatchObject([{ name: 'guests.xlsx' }]);
});

it('lists the newest calendar first, even among more than it can list', async () => {
  const downloads = tempPath('downloads');
  await mkdir(downloads, { recursive: true });
  for (let index = 10; index < 70; index += 1) {
    const file = path.join(downloads, `${index}.ics`);
    await writeFile(file, '');
    await utimes(file, index, index);
  }
  const files = await findImportFiles('calendar', [], downloads);
  expect([files.length, files[0]?.name]).toEqual([50, '69.ics']);
});
