import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { findLedgers } from './reserves';

it('finds the ledgers at the top of the drives', async () => {
  const media = await mkdtemp(path.join(os.tmpdir(), 'qk-media-'));
  onTestFinished(() => rm(media, { recursive: true }));
  for (const drive of ['stick', 'empty']) await mkdir(path.join(media, drive));
  await writeFile(path.join(media, 'stick', 'ledger.db'), '');
  expect(await findLedgers([media, path.join(media, 'missing')])).toEqual([path.join(media, 'stick', 'ledger.db')]);
});
