import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectMode } from '../../shared/testing/platform';
import { createSite } from './create';
import { installationFile } from './folders';
import { findUnattendedSetup, installUnattended, locateKiosk, readInstallation } from './installation';
import { writeProvisioning } from './provisioning';

const EVENTS = [{ id: 'match', name: 'Match', capacity: 10, categories: [{ id: 'adult', name: 'Adult', price: 0 }] }];
const SITE_OPTIONS = { members: 1, host: '127.0.0.1', basePort: 7401, events: EVENTS, from: null };

let folder: string;
let provisioning: string;
let codeFile: string;

beforeAll(async () => {
  folder = await mkdtemp(path.join(os.tmpdir(), 'qk-installation-'));
  const site = path.join(folder, 'site');
  await createSite({ ...SITE_OPTIONS, folder: site, site: 'gate', kiosks: 2 });
  const writeResult = await writeProvisioning(site, folder, 2);
  if (!writeResult.ok) throw new Error(writeResult.message);
  provisioning = writeResult.value[0]!.file;
  codeFile = path.join(folder, 'code');
  await writeFile(codeFile, `${writeResult.value[0]!.code}\n`);
});
afterAll(() => rm(folder, { recursive: true, force: true }));

describe('an unattended setup', () => {
  it('makes the machine the kiosk of the file, also at the next start', async () => {
    const home = path.join(folder, 'home');
    const setupFile = path.join(folder, 'unattended.json');
    await writeFile(
      setupFile,
      JSON.stringify({ provisioning: path.basename(provisioning), codeFile: 'code', language: 'de', startAtLogin: false }),
    );
    expect(await readInstallation(home)).toEqual({ ok: true, value: null });
    const setup = await findUnattendedSetup(['--lang=en'], setupFile);
    if (!setup.ok || setup.value === null) throw new Error('no order found');
    const installResult = await installUnattended(setup.value, home);
    const choices = { kioskMode: true, startAtLogin: false, language: 'de', printsAtOnce: true } as const;
    const expected = { version: 1, site: 'gate', kiosk: 2, ...choices, metrics: null } as const;
    expect(installResult).toEqual({ ok: true, value: expected });
    expect(await readInstallation(home)).toEqual({ ok: true, value: expected });
    expect(locateKiosk(expected, home)).toEqual({ kiosk: 2, sitePath: path.join(home, 'gate', 'site.json') });
    expectMode(await stat(installationFile(home)), 0o600);
    // The code is not saved anywhere.
    expect(await readFile(installationFile(home), 'utf8')).not.toContain('code');
  });

  it('prefers the command line, and needs both files', async () => {
    const setup = await findUnattendedSetup(
      [`--provision=${provisioning}`, '--code-file', codeFile, '--kiosk-mode'],
      path.join(folder, 'none'),
    );
    expect(setup).toMatchObject({
      ok: true,
      value: { provisioning, codeFile: codeFile, choices: { kioskMode: true, startAtLogin: false } },
    });
    expect(await findUnattendedSetup(['--provision', provisioning])).toMatchObject({
      ok: false,
      message: expect.stringContaining('belong together'),
    });
    expect(await findUnattendedSetup([], path.join(folder, 'none'))).toEqual({ ok: true, value: null });
  });

  it('reports wrong files, and changes nothing', async () => {
    const home = path.join(folder, 'untouched');
    const choices = { kioskMode: false, startAtLogin: false, language: null, printsAtOnce: false };
    const wrongCodeFile = path.join(folder, 'wrong');
    await writeFile(wrongCodeFile, 'AAAAA-AAAAA-AAAAA-AAAAA');
    const tryInstall = async (source: { provisioning: string; codeFile: string }) => {
      const result = await installUnattended({ ...source, choices }, home);
      return result.ok ? 'installed' : result.message;
    };
    expect(await tryInstall({ provisioning, codeFile: wrongCodeFile })).toContain('does not open');
    expect(await tryInstall({ provisioning: path.join(folder, 'none'), codeFile: codeFile })).toContain('there is no provisioning file');
    expect(await tryInstall({ provisioning, codeFile: path.join(folder, 'none') })).toContain('with the code');
    expect(await tryInstall({ provisioning: codeFile, codeFile: codeFile })).toContain('not a provisioning file');
    // Simulate an app that was packaged for another site.
    const resources = path.join(folder, 'resources');
    await createSite({ ...SITE_OPTIONS, folder: path.join(resources, 'site'), site: 'other', kiosks: 1 });
    const otherSiteResult = await installUnattended({ provisioning, codeFile: codeFile, choices }, home, resources);
    expect(otherSiteResult).toMatchObject({
      ok: false,
      message: expect.stringMatching(/for site gate, but this program was made for other/),
    });
    expect(await readInstallation(home)).toEqual({ ok: true, value: null });
    const setupFile = path.join(folder, 'bad.json');
    for (const text of ['', '{}', '{"provisioning":"x"}', '{"provisioning":"x","codeFile":"y","root":true}']) {
      await writeFile(setupFile, text);
      expect((await findUnattendedSetup([], setupFile)).ok).toBe(false);
    }
  });
});
