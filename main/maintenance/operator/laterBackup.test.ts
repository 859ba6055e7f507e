// @slow: it runs for seconds.

import { mkdir, readdir, rename, truncate, utimes, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { beforeEach, expect, it } from 'vitest';
import { DAY_MS } from '../../../shared/constants';
import type { ReserveSale } from '../../../shared/domain/reserves/reserves';
import { toKnownKey } from '../../../shared/domain/site/keys';
import { tempPath } from '../../../shared/testing/folder';
import { unwrap } from '../../app/cli/command';
import { cli } from '../../app/cli/testing/run';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { enrolRoot, generateKeys } from '../../io/site/keys';
import { writeBackupFile } from './backupFile';
import { findBackupsIn } from './findBackups';
import { compareWithOtherBackups } from './laterBackup';
import { inspectBackup, restoreAsNewSite } from './newSite';
import { readOfflineWork } from './offlineWork';
import { applyCommands, makeHistory, UID, useCheapKeyDerivation, writeDataFolder, writeOfflineFolder } from './testing/sold';

const CODE = 'ABCDE-ABCDE-ABCDE-ABCDE';
const KEYS = generateKeys();
const HISTORY = makeHistory(30).entries;
const nameAt = (at: number) => `one-${new Date(at).toISOString().replace(/[:.]/g, '-')}-kiosk-1.backup`;

beforeEach(useCheapKeyDerivation);

async function backUp(
  name: string,
  entries: readonly AppliedEntry[],
  { code = CODE as string | null, uid = UID, at = 0, offline = [] as readonly ReserveSale[] } = {},
): Promise<string> {
  const file = tempPath(name);
  await mkdir(path.dirname(file), { recursive: true });
  const header = { site: 'one', uid, kiosk: 1, version: '1', at, keys: [toKnownKey(enrolRoot(uid, 1, KEYS))] };
  await writeBackupFile(file, header, Readable.from(entries), KEYS.signing, code, offline);
  return file;
}

async function compare(file: string, timeoutMs?: number) {
  return compareWithOtherBackups(unwrap(await inspectBackup(file, CODE)), [], timeoutMs);
}

it('whatever the dates and the times of the files, the list is in order, and every backup but the last points to the last', async () => {
  const now = Date.now();
  const lengths = [5, 12, 13, 30];
  let files = await Promise.all(lengths.map((slots) => backUp(`stick/${slots}.backup`, HISTORY.slice(0, slots))));
  const four = { minLength: lengths.length, maxLength: lengths.length };
  const days = fc.uniqueArray(fc.constantFrom(-5_000, -4, -3, -2, -1, 30, 365), four);
  await fc.assert(
    fc.property(days, fc.array(fc.nat(), four), fc.nat(3), async (offsets, fileTimes, chosen) => {
      const folder = tempPath(`copy-${(await readdir(tempPath())).length}`);
      await mkdir(folder);
      const copies = offsets.map((offset) => path.join(folder, nameAt(now + offset * DAY_MS)));
      for (const [index, copy] of copies.entries()) {
        await rename(files[index]!, copy);
        await utimes(copy, fileTimes[index]!, fileTimes[index]!);
      }
      files = copies;
      const believable = offsets.filter((offset) => offset > -10 && offset < 0).sort((a, b) => b - a);
      const dates = lengths.map((_, index) => (index < believable.length ? now + believable[index]! * DAY_MS : null));
      expect((await findBackupsIn(folder)).map(({ at }) => at)).toEqual(dates);
      expect(await compare(copies[chosen]!)).toMatchObject({ later: chosen === 3 ? null : { path: copies[3] }, uncompared: 0 });
    }),
    { numRuns: 10 },
  );
});

it('a data folder and a backup without a code are dated by their contents', async () => {
  const { entries, shop } = applyCommands([{ op: 'buy', items: [{ event: 'match', category: 'adult', n: 1 }] }]);
  await writeDataFolder(tempPath('stick/kiosk-1'), entries);
  await backUp('stick/plain.backup', entries, { code: null, at: shop.now - DAY_MS });
  await backUp('stick/secret.backup', entries);
  expect((await findBackupsIn(tempPath('stick'))).map(({ at }) => at)).toEqual([shop.now, shop.now - DAY_MS, null]);
});

it('the command line warns too, here of a data folder that ends later', async () => {
  await writeDataFolder(tempPath('stick/kiosk-1'), HISTORY);
  const file = await backUp('stick/a.backup', HISTORY.slice(0, 9), { code: null });
  const { fingerprint } = unwrap(await inspectBackup(file, null)).summary;
  const paths = ['--site', tempPath('new/site.json'), '--data', tempPath('new/data')];
  const { stderr } = await cli('restore', file, '3', '--fingerprint', fingerprint!, ...paths);
  expect(stderr).toContain(`ends before ${tempPath('stick/kiosk-1')}`);
});

it('of two that end at one slot, the one with more offline sales is later', async () => {
  const entries = await writeOfflineFolder(tempPath('data'), 3, 0);
  const { sales } = unwrap(await readOfflineWork(tempPath('data'), UID));
  const [few, all] = await Promise.all([1, 3].map((n) => backUp(`stick/${n}.backup`, entries, { offline: sales.slice(0, n) })));
  expect([(await compare(few!)).later, (await compare(all!)).later]).toMatchObject([{ path: all, sales: 3 }, null]);
});

it('a later generation ends later, although it is shorter', async () => {
  const early = unwrap(await inspectBackup(await backUp('stick/early.backup', HISTORY.slice(0, 5)), CODE));
  const data = tempPath('stick/restored');
  unwrap(await restoreAsNewSite(early, { self: { host: 'new', port: 7401 }, unseen: new Map(), data }));
  expect((await compare(await backUp('stick/long.backup', HISTORY))).later?.path).toBe(data);
  expect((await compare(data)).later).toBeNull();
});

it('a later generation is not recommended if the chosen log has retired the kiosk that began it', async () => {
  const early = unwrap(await inspectBackup(await backUp('stick/early.backup', HISTORY.slice(0, 5)), CODE));
  const { kiosk } = unwrap(
    await restoreAsNewSite(early, { self: { host: 'new', port: 7401 }, unseen: new Map(), data: tempPath('stick/restored') }),
  );
  const kept = unwrap(await inspectBackup(await backUp('stick/kept.backup', HISTORY), CODE));
  const keys = [{ ...toKnownKey(enrolRoot(UID, kiosk, KEYS)), state: 'retired' as const }];
  expect(await compareWithOtherBackups({ ...kept, metadata: { ...kept.metadata, keys } }, [])).toEqual({ later: null, uncompared: 1 });
});

it('another site is passed over, and what can’t be read in full or in time is counted', async () => {
  const chosen = await backUp('stick/chosen.backup', HISTORY.slice(0, 5));
  await backUp('stick/foreign.backup', HISTORY, { uid: 'uid11111' });
  await backUp('stick/locked.backup', HISTORY, { code: `${CODE}2` });
  await truncate(await backUp('stick/cut.backup', HISTORY, { code: null }), 900);
  await writeFile(tempPath('stick/junk.backup'), 'junk');
  expect(await compare(chosen)).toEqual({ later: null, uncompared: 3 });
  expect(await compare(chosen, 0)).toEqual({ later: null, uncompared: 4 });
});
