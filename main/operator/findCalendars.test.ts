import { mkdir, utimes, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { tempPath } from '../../shared/testing/folder';
import { findCalendars } from './findCalendars';

it('finds the calendars at the top of a drive, and no other files', async () => {
  const media = tempPath('media');
  await mkdir(path.join(media, 'STICK', 'folder.ics'), { recursive: true });
  for (const name of ['Season.ICS', '._Season.ICS', 'notes.txt']) await writeFile(path.join(media, 'STICK', name), '');
  expect(await findCalendars([media], tempPath('none'))).toMatchObject([{ name: 'Season.ICS', folder: 'STICK' }]);
});

it('lists the newest calendar first, even among more than it can list', async () => {
  const downloads = tempPath('downloads');
  await mkdir(downloads, { recursive: true });
  for (let index = 10; index < 70; index += 1) {
    const file = path.join(downloads, `${index}.ics`);
    await writeFile(file, '');
    await utimes(file, index, index);
  }
  const files = await findCalendars([], downloads);
  expect([files.length, files[0]?.name]).toEqual([50, '69.ics']);
});
