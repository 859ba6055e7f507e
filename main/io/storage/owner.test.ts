// @slow: it starts programs.

import { mkdir, readdir, stat } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { skipOnWindows } from '../../../shared/testing/platform';
import { unwrap } from '../../app/cli/command';
import { startKiosk } from '../../app/kiosk';
import { checkDataFolder, checkKeys } from '../../maintenance/operator/doctor/localChecks';
import { inspectBackup, restoreAsNewSite } from '../../maintenance/operator/newSite';
import { createSoldSite, UID } from '../../maintenance/operator/testing/sold';
import { startCheckoutKioskOver } from '../../maintenance/pairing/startOver';
import { readSiteFiles } from '../site/siteFiles';

const data = () => tempPath('site/kiosk-1');
const start = (sitePath: string, dataPath: string) =>
  startKiosk({ kiosk: 1, sitePath, dataPath, metrics: null, healCount: 0, log() {}, onFolderLocked() {} });
const JOIN = { code: '0000-0000-0000-0000', address: '127.0.0.1:1', name: null, expectedSite: null };

async function restore() {
  const options = { self: { host: 'new', port: 7401 }, unseen: new Map(), data: tempPath('empty') };
  return restoreAsNewSite(unwrap(await inspectBackup(data(), null)), options);
}

async function listFiles() {
  const names = await readdir(tempPath(), { recursive: true });
  return Promise.all(names.map(async (name) => [name, (await stat(tempPath(name))).ctimeMs]));
}

// `sudo` changes the home folder, and with it the default data folder. The keys are still found, by `--site`.
it.for<[string, (sitePath: string) => Promise<object>]>([
  ['a start', (sitePath) => start(sitePath, data())],
  ['a start with another data folder', (sitePath) => start(sitePath, tempPath('root/data'))],
  ['starting over', (sitePath) => startCheckoutKioskOver({ kiosk: 1, sitePath }, { ...JOIN, data: null }, tempPath('root'))],
  ['a restore', restore],
  ["the doctor's check of the data", () => checkDataFolder(data(), UID, 1)],
  [
    "the doctor's check of the keys",
    async (sitePath) => checkKeys(path.dirname(sitePath), 1, unwrap(await readSiteFiles(sitePath, 1)).keyring),
  ],
])('%s under sudo names the folder of the other user, and changes nothing', async ([, run], context) => {
  skipOnWindows(context, 'Windows has no user ids');
  const sitePath = await createSoldSite(tempPath('site'), data());
  await mkdir(tempPath('empty'));
  const files = await listFiles();
  const user = process.getuid!();
  vi.spyOn(process as Required<typeof process>, 'getuid').mockReturnValue(user + 1);
  expect(Object.values(await run(sitePath))).toContainEqual(expect.stringMatching(/^the folder .* belongs to another user/));
  expect(await listFiles()).toEqual(files);
});
