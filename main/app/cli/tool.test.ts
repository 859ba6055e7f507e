import { rm, writeFile } from 'node:fs/promises';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { DATA_FORMAT } from '../../../shared/constants';
import { tempPath } from '../../../shared/testing/folder';
import { dataFolder, installationFile, joinedKioskFile } from '../../io/site/folders';
import { writeInstallation } from '../../io/site/installation';
import { createTestSite, makeHistory, writeDataFolder } from '../../maintenance/operator/testing/sold';
import { findToolArguments } from '../window/commandLine';
import { parseKioskArguments } from './kioskArguments';
import { capture, cli } from './testing/run';
import { runTool } from './tool';

beforeEach(async () => {
  expect(await cli('site', 'create', tempPath('arena'), '--site', 'arena', '--kiosks', '1')).toMatchObject({ status: 0 });
  await install('arena');
});

function install(site: string) {
  const choices = { kioskMode: true, startAtLogin: false, language: null, printsAtOnce: false };
  return writeInstallation({ version: DATA_FORMAT, site, kiosk: 1, ...choices, metrics: null }, tempPath());
}

async function run(...args: string[]): Promise<{ status: number; text: string }> {
  const { status, stdout, stderr } = await capture(() => runTool(args, tempPath()));
  return { status, text: stdout + stderr };
}

describe("the operator's programs of an installed kiosk", () => {
  it('are chosen by a switch, after those of Chromium', () => {
    expect(findToolArguments(['--disable-gpu', '--tool', 'client', '3', 'buy', '1'])).toEqual(['client', '3', 'buy', '1']);
    expect(findToolArguments(['--kiosk-mode', '3'])).toBeNull();
  });

  it('are listed, and each has a help text', async () => {
    const { status, text } = await run('--help');
    expect(status).toBe(0);
    expect(
      text
        .match(/^ {2}[a-z]+/gm)
        ?.join('')
        .trim(),
    ).toBe('client  doctor  backup  restore  audit  verify  site  help');
    expect(await run()).toEqual({ status: 2, text });
    expect(await run('kiosk', '1')).toEqual({ status: 2, text: "unknown command 'kiosk'; see quorum-kiosk-tool --help\n" });
    for (const name of ['client', 'doctor', 'backup', 'restore', 'audit', 'verify', 'site'])
      expect(await run(name, '--help'), name).toMatchObject({ status: 0, text: expect.stringContaining(`npm run ${name} --`) });
  });

  it('write no backup under the name of a folder that is missing', async () => {
    for (const kiosk of [[], ['1']])
      expect(await run('backup', ...kiosk, `${tempPath('usb')}/`)).toMatchObject({
        status: 2,
        text: expect.stringMatching(/no folder .*usb/),
      });
  });

  it('say so if they must do without the installed site', async () => {
    await writeFile(installationFile(tempPath()), 'damaged');
    expect(await run('site', 'check', tempPath('arena'))).toMatchObject({ status: 0, text: expect.stringContaining('kiosk is ignored') });
  });

  it('use the installed site unless another one is given', async () => {
    const invalidSiteFile = tempPath('code');
    await writeFile(invalidSiteFile, 'x');
    expect(await run('verify', 'QK3NONSENSE')).toMatchObject({ status: 1, text: expect.stringContaining('NOT VALID') });
    expect(await run('verify', 'QK3NONSENSE', '--site', invalidSiteFile)).toMatchObject({
      status: 2,
      text: expect.stringContaining(invalidSiteFile),
    });
    // No kiosk has run at the installed site yet, so the client exits with status 3 (kiosk not running).
    expect(await run('client', '1', 'status')).toMatchObject({ status: 3 });
    expect(await run('site', 'check', tempPath('arena'))).toMatchObject({ status: 0 });
  });
});

describe.each([['doctor'], ['client', 'status'], ['client', '--json', 'buy', '2', '--id', 'a1'], ['backup', '2027.qkb']])(
  '%s without a number',
  (tool, ...args) => {
    const asked = { status: 2, stderr: expect.stringContaining("give the kiosk's number") };
    beforeEach(() => void vi.stubEnv('QUORUM_HOME', tempPath()).stubEnv('INIT_CWD', tempPath()));

    it('takes the installed kiosk, even if its files are lost', async () => {
      await rm(tempPath('arena'), { recursive: true });
      expect(await run(tool, ...args)).toEqual(await run(tool, '1', ...args));
    });

    it('takes the only kiosk whose keys are beside --site, and asks if there are several', async () => {
      await cli('site', 'create', tempPath('pair'), '--site', 'pair', '--kiosks', '2');
      const site = ['--site', tempPath('pair/site.json')];
      expect(await capture(() => runTool([tool, ...site, ...args]))).toMatchObject(asked);
      await rm(tempPath('pair/keys/kiosk-1'), { recursive: true });
      // Without the site file, `doctor` does not try the network.
      if (tool === 'doctor') await rm(tempPath('pair/site.json'));
      expect(await run(tool, ...site, ...args)).toEqual(await run(tool, '2', ...site, ...args));
    });

    it('takes the kiosk that a checkout has joined as, unless the demo may be meant', async () => {
      expect(await cli(tool, ...args)).toMatchObject(asked);
      await writeFile(joinedKioskFile(), JSON.stringify({ site: 'hall', kiosk: 4 }));
      expect(await cli(tool, ...args)).toEqual(await cli(tool, '4', ...args));
      await cli('site', 'create', tempPath('demo'), '--site', 'demo', '--kiosks', '2');
      expect(await cli(tool, ...args)).toMatchObject(asked);
    });
  },
);

it("audit without a path checks the only kiosk's data folder, unless a backup is meant", async () => {
  vi.stubEnv('QUORUM_HOME', tempPath());
  await createTestSite(tempPath('one'));
  await install('one');
  const folder = dataFolder('one', 1);
  await writeDataFolder(folder, makeHistory(3).entries);
  expect(await run('audit')).toMatchObject({ status: 0, text: expect.stringContaining(`${folder}\n  verified: slots 1 to 3`) });
  for (const option of ['--code-file', '--fingerprint'])
    expect(await run('audit', option, 'A')).toMatchObject({ status: 2, text: expect.stringContaining('give the backup') });
  expect(await cli('audit')).toMatchObject({ status: 2, stderr: expect.stringContaining("give a kiosk's data folder") });
});

it('the only kiosk of --site starts without its number', () => {
  expect(parseKioskArguments(['--site', tempPath('arena/site.json')])).toMatchObject({ ok: true, value: { kiosk: 1 } });
});
