// @slow: it makes keys.

import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { DATA_FORMAT } from '../../../shared/constants';
import { tempPath } from '../../../shared/testing/folder';
import { expectMode } from '../../../shared/testing/platform';
import { pinKeys, writeKioskFiles } from './create';
import { formerSitesFolder, installationFile, restoredDataFolder } from './folders';
import {
  changeInstallation,
  findLastInstallation,
  install,
  readInstallation,
  readStartOverRequest,
  removeUnfinishedInstall,
  requestStartOver,
  writeInstallation,
} from './installation';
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
    region: 'DE',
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
    await removeUnfinishedInstall(home);
    expect(await readdir(home)).toEqual([]);
  });

  it.each([
    [DATA_FORMAT - 1, 'data_older'],
    [DATA_FORMAT + 1, 'data_newer'],
  ])('refuses an installation of format %i, and leaves it alone', async (version, code) => {
    const text = JSON.stringify({ ...(await installWithSales()), version });
    await writeFile(installationFile(home), text);
    expect(await readInstallation(home)).toMatchObject({ ok: false, said: { code }, isUnreadable: true });
    expect(await findLastInstallation(home)).toMatchObject({ ok: false, said: { code } });
    expect(await readFile(installationFile(home), 'utf8')).toBe(text);
    expect(await listKeyFiles()).toHaveLength(1);
  });

  it('deletes the private keys of a folder that it sets aside, and keeps what a restore needs', async () => {
    await installWithSales();
    await writeFile(installationFile(home), '{');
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

describe('a machine that is to start over', () => {
  it('keeps its kiosk until another is installed', async () => {
    const installation = await installWithSales();
    await requestStartOver('de', home);
    expect(await readStartOverRequest(home)).toEqual({ language: 'de' });
    expect(await readInstallation(home)).toEqual({ ok: true, value: installation });
    expect(await listKeyFiles()).toHaveLength(1);
    await install(makeFiles(2), CHOICES, { home });
    expect(await readStartOverRequest(home)).toBeNull();
    expect(await readFormerSales()).toBe('sales');
  });

  it('keeps a changed choice if installed.json is damaged', async () => {
    await changeInstallation({ ...(await installWithSales()), kioskMode: false }, home);
    await writeFile(installationFile(home), '{');
    expect(await findLastInstallation(home)).toMatchObject({ value: { kioskMode: false } });
  });

  it('is found by its keys if installed.json is outdated or damaged', async () => {
    const first = await installWithSales();
    await install(makeFiles(2), CHOICES, { home });
    await writeInstallation(first, home);
    expect(await findLastInstallation(home)).toMatchObject({ value: { kiosk: 2 } });
    await writeFile(installationFile(home), '{');
    expect(await findLastInstallation(home)).toMatchObject({ value: { kiosk: 2 } });
  });
});
