import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { findLedgers } from './reserves';

it('finds the ledgers at the top of the drives', async () => {
  const media = tempPath();
  for (const drive of ['stick', 'empty']) await mkdir(path.join(media, drive));
  await writeFile(path.join(media, 'stick', 'ledger.db'), '');
  expect(await findLedgers([media, path.join(media, 'missing')])).toEqual([path.join(media, 'stick', 'ledger.db')]);
});
