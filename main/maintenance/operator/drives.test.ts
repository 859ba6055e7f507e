// @slow: it runs for seconds.

import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { execOutput } from '../../../e2e/harness/process';
import { tempPath } from '../../../shared/testing/folder';
import { IS_WINDOWS } from '../../../shared/testing/platform';
import { skipBecause } from '../../../shared/testing/skip';
import { MARKER_FILE, readOwner } from '../../io/storage/format';
import { LEDGER_FILE } from '../../io/storage/ledgerFile';
import { findImports } from '../../service/requests/handIn/import';
import { FOLDER_ENTRIES_MAX, listFolder, listMountPoints, mayHaveDrives } from './drives';
import { findBackupsIn } from './findBackups';
import { findImportFiles } from './findImportFiles';

it('only a part of a drive with very many files is read', async () => {
  const stick = tempPath();
  for (let index = 0; index <= FOLDER_ENTRIES_MAX; index += 1) writeFileSync(path.join(stick, `${index}.ics`), '');
  expect(await listFolder(stick)).toHaveLength(FOLDER_ENTRIES_MAX);
  expect((await listMountPoints([stick])).length).toBeLessThan(100);
  expect(await findImportFiles('calendar', [], stick)).toHaveLength(50);
});

it('a pipe on a drive is neither opened nor offered', async (context) => {
  if (IS_WINDOWS) return skipBecause(context, 'Windows has no pipes in folders');
  const [media, stick] = [tempPath('media'), tempPath('media', 'stick')];
  mkdirSync(stick, { recursive: true });
  await execOutput('mkfifo', ...[MARKER_FILE, LEDGER_FILE, 'season.ics'].map((name) => path.join(stick, name)));
  const found = await Promise.all([
    readOwner(stick),
    findBackupsIn(stick),
    findImports([media]),
    findImportFiles('calendar', [media], stick),
  ]);
  expect(found).toEqual([null, [], [], []]);
});

it.each([
  ['/media/mia/MY\\040STICK', true],
  ['/run/media/mia/STICK', true],
  ['/mnt', true],
  ['/var/mnt/office', true],
  ['/mnt/containers/one', false],
  ['/home/multimedia', false],
])('a mount at %s may be a drive: %s', async (mountPoint, expected) => {
  writeFileSync(tempPath('mounts'), `/dev/sda1 / ext4 rw 0 0\n/dev/sdb1 ${mountPoint} vfat rw 0 0\n`);
  expect(await mayHaveDrives(tempPath('mounts'), [])).toBe(expected);
});

it('a link in a media folder may lead to a drive, and so may a media folder that is a link', async () => {
  writeFileSync(tempPath('mounts'), '/dev/sda1 / ext4 rw 0 0\noffice:/share /srv/nas nfs rw 0 0\n');
  mkdirSync(tempPath('mnt', 'empty'), { recursive: true });
  expect(await mayHaveDrives(tempPath('mounts'), [tempPath('mnt')])).toBe(false);
  symlinkSync(tempPath('mnt', 'empty'), tempPath('mnt', 'backup'), 'junction');
  for (const folder of [tempPath('mnt'), tempPath('mnt', 'backup')]) expect(await mayHaveDrives(tempPath('mounts'), [folder])).toBe(true);
});

it('a system without a table of mounts may have drives', async () => {
  expect(await mayHaveDrives(tempPath('missing'))).toBe(true);
});
