import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { DATA_FORMAT } from '../../shared/constants';
import { tempPath } from '../../shared/testing/folder';
import { expectMode } from '../../shared/testing/platform';
import { pinKeys, writeKioskFiles } from './create';
import { formerSitesFolder, installationFile, restoredDataFolder } from './folders';
import { finishLeaving, install, leaveSite, readInstallation, writeInstallation } from './installation';
import { type KioskFiles, readKeys } from './keyFiles';
import { EMPTY_KEYRING } from './keyring';
import { enrolRoot, generateKeys } from './keys';

const CHOICES = { kioskMode: true, startAtLogin: false, language: 'de', printsAtOnce: true } as const;
const NOT_SET_UP = { ok: true, value: null };

let home: string;
beforeEach(() => {
  home = tempPath();
});

function makeFiles(kiosk: number, siteId = 'gate'): KioskFiles {
  const keys = { ...generateKeys(), backupCode: 'code' };
  const site = {
    site: siteId,
    uid: 'abcdefgh',
    currency: 'EUR',
    timeZone: 'UTC',
    place: '',
    kiosks: [{ id: kiosk, name: 'Gate', host: 'gate', port: 7401, priority: 0 }],
    members: [kiosk],
    events: [{ id: 'match', name: 'Match', capacity: 10, categories: [{ id: 'adult', name: 'Adult', price: 0 }] }],
  };
  return { site: pinKeys(site, enrolRoot(site.uid, kiosk, keys)), kiosk, keys, keyring: EMPTY_KEYRING };
}

async function installWithSales() {
  const data = restoredDataFolder(home);
  await mkdir(data);
  await writeFile(path.join(data, 'journal'), 'sales');
  return install(makeFiles(1), CHOICES, { home, data });
}

const readFormerSales = () => readFile(path.join(formerSitesFolder(home), 'gate-1', 'kiosk-1', 'journal'), 'utf8');
const listKeyFiles = async () => (await readdir(home, { recursive: true })).filter((name) => name.endsWith('keys.json'));

describe('install', () => {
  it('makes the machine a kiosk, also at the next start', async () => {
    expect(await readInstallation(home)).toEqual(NOT_SET_UP);
    const installation = await install(makeFiles(2), CHOICES, { home });
    expect(installation).toEqual({ version: DATA_FORMAT, site: 'gate', kiosk: 2, ...CHOICES, metrics: null });
    expect(await readInstallation(home)).toEqual({ ok: true, value: installation });
    expect(readKeys(path.join(home, 'gate'), 2).ok).toBe(true);
    expectMode(await stat(installationFile(home)), 0o600);
  });

  it('leaves a machine that is not set up, and no keys, if it is interrupted', async () => {
    await expect(install(makeFiles(1), CHOICES, { home, data: path.join(home, 'missing') })).rejects.toThrow('ENOENT');
    await finishLeaving(home);
    expect(await readdir(home)).toEqual([]);
  });

  it.each([
    [DATA_FORMAT - 1, 'data_older'],
    [DATA_FORMAT + 1, 'data_newer'],
  ])('refuses an installation of format %i, and leaves it alone', async (version, code) => {
    const text = JSON.stringify({ ...(await installWithSales()), version, left: 'erase' });
    await writeFile(installationFile(home), text);
    await finishLeaving(home);
    expect(await readInstallation(home)).toMatchObject({ ok: false, said: { code }, isUnreadable: true });
    await expect(leaveSite({ erase: true }, home)).rejects.toThrow('version of this program');
    expect(await readFile(installationFile(home), 'utf8')).toBe(text);
    expect(await listKeyFiles()).toHaveLength(1);
  });

  it('deletes the private keys of a folder that it sets aside, and keeps what a restore needs', async () => {
    await installWithSales();
    await writeFile(installationFile(home), '{');
    await leaveSite({ erase: false }, home);
    await install(makeFiles(2), CHOICES, { home });
    const former = path.join(formerSitesFolder(home), 'gate-1');
    await expect(stat(path.join(former, 'keys/kiosk-1/keys.json'))).rejects.toThrow('ENOENT');
    for (const file of ['site.json', 'keys/kiosk-1/keyring.json']) await stat(path.join(former, file));
    expect(await readFormerSales()).toBe('sales');
    expect(readKeys(path.join(home, 'gate'), 2).ok).toBe(true);
  });

  it.each([
    ['is damaged', () => writeFile(installationFile(home), '{')],
    ['was never written because of a crash', () => rm(installationFile(home))],
  ])('deletes the keys of an earlier site with another name if installed.json %s, but not those of a checkout', async (_what, spoil) => {
    await installWithSales();
    await spoil();
    await writeKioskFiles(path.join(home, 'demo'), makeFiles(1, 'demo'));
    await install(makeFiles(1, 'hall'), CHOICES, { home });
    expect((await listKeyFiles()).map((file) => file.split(path.sep)[0]).sort()).toEqual(['demo', 'hall']);
    expect(await readFormerSales()).toBe('sales');
  });
});

describe('leaving a site', () => {
  it('deletes the keys at once and keeps the data, and the machine can join the same site again', async () => {
    await installWithSales();
    await leaveSite({ erase: false }, home);
    expect(await listKeyFiles()).toEqual([]);
    expect(await readInstallation(home)).toEqual(NOT_SET_UP);
    await install(makeFiles(2), CHOICES, { home });
    await finishLeaving(home);
    expect(await readInstallation(home)).toMatchObject({ value: { kiosk: 2 } });
    expect(await readdir(path.join(home, 'gate'))).not.toContain('kiosk-1');
    expect(await readFormerSales()).toBe('sales');
  });

  it('erases everything if asked to', async () => {
    await installWithSales();
    await leaveSite({ erase: true }, home);
    await finishLeaving(home);
    expect(await readdir(home)).toEqual([]);
  });

  it("also erases the site's former folders, but not those of other sites", async () => {
    await installWithSales();
    await install(makeFiles(2), CHOICES, { home });
    const otherSites = ['gate-1-1', 'gate-north-1', 'hall-1'];
    for (const name of ['gate-12', ...otherSites]) await mkdir(path.join(formerSitesFolder(home), name));
    await leaveSite({ erase: true }, home);
    await finishLeaving(home);
    expect((await readdir(formerSitesFolder(home))).sort()).toEqual(otherSites);
  });

  it('is finished at the next start after a crash at its first or its last step', async () => {
    const installation = await installWithSales();
    for (let crash = 0; crash < 2; crash += 1) {
      await writeInstallation({ ...installation, left: 'keep' }, home);
      await finishLeaving(home);
      expect(await readdir(home)).toEqual(['_former']);
      expect(await listKeyFiles()).toEqual([]);
      expect(await readFormerSales()).toBe('sales');
    }
  });

  it.each([false, true])('deletes the keys even if installed.json is damaged (erase: %s)', async (erase) => {
    await installWithSales();
    await writeFile(installationFile(home), '{');
    await leaveSite({ erase }, home);
    expect(await listKeyFiles()).toEqual([]);
    await finishLeaving(home);
    expect(await readdir(home)).toEqual(erase ? [] : ['_former']);
  });

  it('works if installed.json is damaged, and no site is left', async () => {
    await writeFile(installationFile(home), '{');
    expect(await readInstallation(home)).toMatchObject({ ok: false, said: { code: 'setup_damaged' } });
    await leaveSite({ erase: false }, home);
    expect(await readInstallation(home)).toEqual(NOT_SET_UP);
  });
});
