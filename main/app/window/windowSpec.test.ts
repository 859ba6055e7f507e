import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { DATA_FORMAT } from '../../../shared/constants';
import { tempPath } from '../../../shared/testing/folder';
import { resolveUserPath } from '../../io/site/folders';
import { cancelStartOver, requestStartOver } from '../../io/site/installation';
import { parseKioskArguments } from '../cli/kioskArguments';
import { peekWindowSpec } from './windowSpec';

let sitePath: string;
const SITE = { site: 'match', kiosks: [{ id: 1, name: 'North gate' }] };

beforeEach(async () => {
  sitePath = tempPath('match', 'site.json');
  await mkdir(path.dirname(sitePath));
  vi.stubEnv('QUORUM_HOME', tempPath());
});

const writeJson = (file: string, value: unknown) => writeFile(file, `\uFEFF${JSON.stringify(value)}`);

describe('the kiosk to open a window for', () => {
  it('is the one on the command line, with its default folder or the given one', async () => {
    await writeJson(sitePath, SITE);
    const folder = tempPath('match', 'kiosk-1');
    expect(peekWindowSpec(['1', '--site', sitePath], false)).toEqual({ folder, title: 'Kiosk 1 · North gate · match', kioskMode: false });
    expect(peekWindowSpec(['1', '--site', sitePath, '--data', '/srv/k1'], false)?.folder).toBe(path.resolve('/srv/k1'));
  });

  it('has the data folder that the kiosk will use, among the switches of Chromium', async () => {
    await writeJson(sitePath, SITE);
    const argv = ['--lang=de', `--site=${sitePath}`, '--metrics', '9100', '--demo', '1', '--data', 'a=b', '--headless'];
    const dataPath = resolveUserPath('a=b');
    expect(peekWindowSpec(argv, false)?.folder).toBe(dataPath);
    const metrics = { host: '127.0.0.1', port: 9100 };
    expect(parseKioskArguments(argv)).toEqual({ ok: true, value: { kiosk: 1, sitePath: sitePath, dataPath, metrics } });
  });

  it.each([[['1', '2']], [['one']], [['1', '--data']], [['1', '--data=']], [['1', '--data', '--headless']]])(
    'is none for %j, which the kiosk refuses',
    async (invalidArgs) => {
      await writeJson(sitePath, SITE);
      const argv = ['--site', sitePath, ...invalidArgs];
      expect(peekWindowSpec(argv, true)).toBeNull();
      expect(parseKioskArguments(argv)).toMatchObject({ ok: false, message: expect.stringContaining('; use: ') });
    },
  );

  it('is the installed one if the command line allows that', async () => {
    await writeJson(sitePath, SITE);
    await writeJson(tempPath('installed.json'), { version: DATA_FORMAT, site: 'match', kiosk: 1, kioskMode: true });
    expect(peekWindowSpec([], true)).toMatchObject({ folder: tempPath('match', 'kiosk-1'), kioskMode: true });
    expect(peekWindowSpec([], false)).toBeNull();
    expect(peekWindowSpec(['--site', tempPath('other', 'site.json')], true)).toBeNull();
    // This option changes the installation, so `peekWindowSpec` gives up and leaves it to the full startup code.
    expect(peekWindowSpec(['--metrics', '9100'], true)).toBeNull();
    // A kiosk that is to start over must show the setup assistant, and another version's kiosk an error.
    await requestStartOver(null);
    expect(peekWindowSpec([], true)).toBeNull();
    await cancelStartOver();
    await writeJson(tempPath('installed.json'), { version: DATA_FORMAT - 1, site: 'match', kiosk: 1 });
    expect(peekWindowSpec([], true)).toBeNull();
  });

  it.each([
    ['no site file', undefined],
    ['a site that could name another folder', { ...SITE, site: '../match' }],
    ['a site that does not have this kiosk', { ...SITE, kiosks: [{ id: 2, name: 'South' }] }],
    ['an invalid list of kiosks', { ...SITE, kiosks: 'all' }],
    ['a kiosk without a name', { ...SITE, kiosks: [{ id: 1 }] }],
    ['no object', 7],
  ])('is left to the full reading of the site file: %s', async (_what, value) => {
    if (value !== undefined) await writeJson(sitePath, value);
    expect(peekWindowSpec(['1', '--site', sitePath], false)).toBeNull();
  });

  it('is left to the full reading if the arguments or the installation are invalid', async () => {
    await writeJson(sitePath, SITE);
    expect(peekWindowSpec(['0', '--site', sitePath], true)).toBeNull();
    for (const installation of [{ site: 'match', kiosk: 300 }, { site: '..', kiosk: 1 }, { kiosk: 1 }]) {
      await writeJson(tempPath('installed.json'), installation);
      expect(peekWindowSpec([], true)).toBeNull();
    }
  });
});
