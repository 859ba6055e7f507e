import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { LedgerFile } from './ledgerFile';

it.each([[[3]], [[1, 2]], [[2, 1]]])('notices that the last record is lost, after batches of %j records', async (sizes) => {
  const options = { folder: tempPath('data'), marksFolder: tempPath('state'), kiosk: 1, uid: 'uid00000' };
  await mkdir(options.folder);
  const load = () => {
    const reader = new LedgerFile(options, 'first');
    return reader.load({ isOriginal: true, isJournalCurrent: true }, []).finally(() => reader.close());
  };
  const ledger = new LedgerFile(options, 'first');
  for (const length of sizes) await ledger.append(Array.from({ length }, () => ({ t: 'closed', reserve: '3.1' })));
  await ledger.close();

  const file = tempPath('data', 'ledger.db');
  const whole = await readFile(file, 'utf8');
  await writeFile(file, whole.replace(/.*\n$/, ''));
  await expect(load()).rejects.toThrow('lacks records that were written to it');
  await writeFile(file, whole);
  expect(await load()).toHaveLength(3);
});
