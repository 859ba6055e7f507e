// @slow: it makes keys.

import { chmod, cp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { listPinnedEnrolments, parseSite, type SiteFile } from '../../../shared/domain/site/site';
import { tempPath } from '../../../shared/testing/folder';
import { expectMode, skipOnWindows } from '../../../shared/testing/platform';
import { unwrap } from '../../app/cli/command';
import { cli, failure } from '../../app/cli/testing/run';
import { keysFile, keysFolder, writeKeyring } from './keyFiles';
import { findKiosk, loadSite, siteFilePath } from './load';
import { readSiteFiles } from './siteFiles';

let folder: string;
beforeEach(() => {
  folder = tempPath('site');
});

const run = (...args: readonly string[]) => cli('site', ...args);

/** Creates a site of three kiosks in `folder`. */
async function createSite(): Promise<void> {
  expect(await run('create', folder, '--site', 'model', '--kiosks', '3')).toMatchObject({ status: 0 });
}

const EXAMPLE_FOLDER = path.resolve('docs/examples/ucsb-soccer');

async function readSite(siteFolder: string): Promise<SiteFile> {
  return unwrap(await loadSite(siteFilePath(siteFolder)));
}

async function editSite(change: (site: SiteFile) => unknown): Promise<void> {
  await writeFile(siteFilePath(folder), JSON.stringify(change(await readSite(folder))));
}

describe('create', () => {
  it('makes site.json, and private keys for each kiosk', async () => {
    const result = await run('create', folder, '--site', 'arena');
    expect(result).toMatchObject({ status: 0, stderr: '' });
    expect(result.stdout).toContain(`made site arena in ${folder}: 5 kiosks, members 1 2 3, events demo`);
    const site = await readSite(folder);
    expect(site).toMatchObject({ site: 'arena', currency: 'USD', region: 'US', members: [1, 2, 3] });
    expect(site.uid).toMatch(/^[a-f0-9]{24}$/);
    expect(site.kiosks.map(({ id, name, host, port }) => [id, name, host, port])).toEqual(
      [1, 2, 3, 4, 5].map((id) => [id, `Kiosk ${id}`, '127.0.0.1', 7400 + id]),
    );
    expect(site.events).toEqual([{ id: 'demo', name: 'demo', capacity: 100, categories: [{ id: 'adult', name: 'Adult', price: 1200 }] }]);
    expect((await readdir(folder)).sort()).toEqual(['.gitignore', 'keys', 'site.json']);
    expect(listPinnedEnrolments(site).map(({ by }) => by)).toEqual([null, 1, 1, 1, 1]);
    expectMode(await stat(path.join(folder, 'site.json')), 0o644 & ~process.umask());
    expectMode(await stat(keysFile(folder, 2)), 0o600);
    expectMode(await stat(keysFolder(folder, 2)), 0o700);
    expect(await run('check', folder)).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('no problems found (site.json and the keys of 5 kiosks)'),
    });
  });

  it('accepts every option', async () => {
    const kioskOptions = ['--kiosks', '2', '--members', '1', '--host', 'till.example', '--base-port', '9000'];
    const options = [...kioskOptions, '--currency=EUR', '--time-zone=Europe/Berlin', '--region=at', '--event', 'a=5', '--event=b=7:250'];
    expect(await run('create', '--site', 'arena', ...options, folder)).toMatchObject({ status: 0 });
    const site = await readSite(folder);
    expect(site.kiosks.map(({ host, port }) => `${host}:${port}`)).toEqual(['till.example:9000', 'till.example:9001']);
    expect(site.members).toEqual([1]);
    expect(site).toMatchObject({ currency: 'EUR', timeZone: 'Europe/Berlin', region: 'AT' });
    expect(site.events.map(({ id, capacity, categories }) => [id, capacity, categories[0]?.price])).toEqual([
      ['a', 5, 0],
      ['b', 7, 250],
    ]);
  });

  it.each([
    ['America/Los_Angeles', true],
    // These two are valid, although Intl's list of supported time zones may lack them.
    ['UTC', true],
    ['Asia/Kolkata', true],
    ['Europe/Atlantis', false],
  ])('%s is a time zone: %s', async (timeZone, isKnown) => {
    const site = await readSite(EXAMPLE_FOLDER);
    expect(parseSite(JSON.stringify({ ...site, timeZone }))).toMatchObject(
      isKnown ? { ok: true } : { ok: false, message: expect.stringContaining('is not a time zone that this machine knows') },
    );
  });

  it('copies the settings of another site file, with its own keys and uid', async () => {
    const example = siteFilePath(EXAMPLE_FOLDER);
    const season = await readSite(EXAMPLE_FOLDER);
    expect(await run('create', folder, '--from', example)).toMatchObject({ status: 0 });
    const site = await readSite(folder);
    expect(site).toEqual({
      ...season,
      uid: site.uid,
      kiosks: season.kiosks.map((kiosk) => ({ ...kiosk, keys: expect.any(Object) })),
    });
    expect(site.uid).not.toBe(season.uid);
    await rm(folder, { recursive: true });
    expect(await run('create', folder, '--from', example, '--site', 'mine', '--kiosks', '6', '--event', 'one=1')).toMatchObject({
      status: 0,
    });
    const customSite = await readSite(folder);
    expect(customSite).toMatchObject({ site: 'mine', place: season.place, events: [{ id: 'one' }] });
    expect(customSite.kiosks.map(({ name }) => name)).toEqual([...season.kiosks.map(({ name }) => name), 'Kiosk 6']);
  });

  it('never overwrites a site', async () => {
    await createSite();
    const originalSite = await readFile(siteFilePath(folder), 'utf8');
    expect(await run('create', folder, '--site', 'other')).toMatchObject(failure('there is a site in'));
    expect(await readFile(siteFilePath(folder), 'utf8')).toBe(originalSite);
    await rm(siteFilePath(folder));
    const keys = await readFile(keysFile(folder, 1), 'utf8');
    expect(await run('create', folder, '--site', 'other')).toMatchObject(failure('site.json is gone'));
    expect(await readFile(keysFile(folder, 1), 'utf8')).toBe(keys);
  });

  it('starts over after an interrupted creation', async () => {
    await createSite();
    await rm(siteFilePath(folder));
    await writeFile(path.join(folder, '.unfinished'), '');
    expect(await run('create', folder, '--site', 'arena', '--kiosks', '3')).toMatchObject({ status: 0 });
    expect(await run('check', folder)).toMatchObject({ status: 0 });
    expect((await readdir(folder)).sort()).toEqual(['.gitignore', 'keys', 'site.json']);
  });

  it("explains why it can't write", async () => {
    await writeFile(folder, 'a file, not a folder');
    const result = await run('create', path.join(folder, 'site'), '--site', 'arena');
    expect(result).toMatchObject(failure(/can't be used \((ENOTDIR|EEXIST)\): choose a folder that you can write to/));
  });

  it.each([
    [['create'], "missing required argument 'folder'"],
    [
      ['create', 'x', 'y', '--site', 'a'],
      "too many arguments for 'create': expected 1 argument but got 2: x, y; see npm run site -- create --help",
    ],
    [['create', 'x'], '--site ID'],
    [['create', 'x', '--site', 'a/b'], '"a/b" does not'],
    [['create', 'x', '--site', 'a', '--kiosks', '0'], '--kiosks is a whole number from 1 to 32, not "0"'],
    [['create', 'x', '--site', 'a', '--kiosks', '1e2'], 'not "1e2"'],
    [['create', 'x', '--site', 'a', '--kiosks', '2', '--members', '3'], '--members 3 is more than the 2 kiosks'],
    [['create', 'x', '--site', 'a', '--members', '7'], '--members 7 is more than the 5 kiosks'],
    [['create', 'x', '--site', 'a', '--host', 'a b'], '--host is a host name or an IP address, not "a b"'],
    [['create', 'x', '--site', 'a', '--base-port', '65533'], 'is too high for 5 kiosks'],
    [['create', 'x', '--site', 'a', '--base-port=-1'], '--base-port is a whole number from 1 to 65535, not "-1"'],
    [['create', 'x', '--site', 'a', '--event', 'match'], '--event is ID=CAPACITY or ID=CAPACITY:PRICE_CENTS'],
    [['create', 'x', '--site', 'a', '--event', 'm/x=5'], 'id: must be 1 to 64 of'],
    [['create', 'x', '--site', 'a', '--event', 'm=0'], 'the capacity is a whole number from 1 to 1000000'],
    [['create', 'x', '--site', 'a', '--event', 'm=5:99999999'], 'the price is a whole number of cents from 0 to 10000000'],
    [['create', 'x', '--site', 'a', '--event', 'm=5', '--event', 'm=6'], '--event m is given twice'],
    [['create', 'x', '--site', 'a', '--colour', 'red'], '--colour'],
    [['create', 'x', '--site', 'a', '--currency', 'EURO'], '--currency is a code of three capital letters, for example EUR, not "EURO"'],
    [['create', 'x', '--site', 'a', '--region', 'UK'], 'for example GB, not "UK"'],
    [['create', 'x', '--site', 'a', '--currency', 'EUX'], 'not "EUX"'],
    [['create', 'x', '--site', 'a', '--time-zone', 'Europe/Bonn'], '--time-zone is a name such as Europe/Berlin, not "Europe/Bonn"'],
    [['create', 'x', '--site'], "option '--site <id>' argument missing"],
    [['create', 'x', '--site', 'a', '--kiosks', '-3'], '--kiosks is a whole number from 1 to 32, not "-3"'],
    [['remove', 'x'], 'there is no command "remove"'],
    [['check', 'x', '--kiosk', '6'], '--kiosk'],
    [['list'], "missing required argument 'folder'"],
  ])('refuses %j as a usage error', async (args, expectedError) => {
    expect(await run(...args)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(expectedError) });
  });

  it.each([[[]], [['--help']], [['help']]])('%j prints the help', async (args) => {
    expect(await run(...args)).toMatchObject({
      status: 0,
      stderr: '',
      stdout: expect.stringContaining('npm run site -- <command> <folder>'),
    });
  });

  it('create --help lists the options of create', async () => {
    const help = /npm run site -- create .*--base-port <port>/s;
    expect(await run('create', '--help')).toEqual({ status: 0, stderr: '', stdout: expect.stringMatching(help) });
  });
});

describe('an impossible folder', () => {
  it.skipIf(process.platform !== 'linux')('is refused with a message, also if the system only says "not found"', async () => {
    for (const invalidPath of ['/proc/none', '/proc/none/deeper', '/dev/null/site'])
      expect(await run('create', invalidPath, '--site', 'arena')).toMatchObject(
        failure(/can't be used \(E\w+\): choose a folder that you can write to/),
      );
  });
});

describe('check and list', () => {
  beforeEach(createSite);

  it('lists kiosks and events', async () => {
    const { stdout } = await run('list', folder);
    expect(stdout).toMatch(/^site model \(uid [a-f0-9]+\), no place given, USD, America\/Los_Angeles, region US\n/);
    expect(stdout).toContain('kiosk 1  Kiosk 1  127.0.0.1:7401  founding member\n');
    expect(stdout).toContain('event demo  demo  100 tickets: adult $12.00\n');
    expect(await run('list', tempPath('nowhere'))).toMatchObject(failure('there is no site file'));
  });

  it.each<[string, () => Promise<unknown>, RegExp]>([
    ['missing keys', () => rm(keysFile(folder, 2)), /keys of kiosk 2 .* are missing; copy site\.json and keys\/kiosk-2/],
    ['damaged keys', () => writeFile(keysFile(folder, 2), 'x'), /keys of kiosk 2 .* are damaged/],
    ["another kiosk's keys", () => cp(keysFile(folder, 1), keysFile(folder, 2)), /are not those that the site file pins for kiosk 2/],
    [
      "another kiosk's certificate",
      async () => {
        const [other, own] = await Promise.all([1, 2].map(async (id) => JSON.parse(await readFile(keysFile(folder, id), 'utf8'))));
        await writeFile(keysFile(folder, 2), JSON.stringify({ ...own, certificate: other.certificate }));
      },
      /keys of kiosk 2 .* are damaged/,
    ],
    [
      'a damaged keyring',
      () => writeFile(path.join(keysFolder(folder, 2), 'keyring.json'), '{'),
      /keyring\.json are damaged; copy keyring\.json from another kiosk/,
    ],
    ['another uid', () => editSite((site) => ({ ...site, uid: 'another0' })), /were not signed for this site/],
    ['a broken site file', () => writeFile(siteFilePath(folder), '{"site": '), /site\.json is invalid: not valid JSON/],
    [
      'a wrong value',
      () => editSite((site) => ({ ...site, events: [{ ...site.events[0], capacity: 0 }] })),
      /site\.json is invalid: events\[0\]\.capacity: /,
    ],
  ])('finds %s', async (_what, corrupt, expectedError) => {
    await corrupt();
    expect(await run('check', folder)).toMatchObject({ status: 1, stdout: '', stderr: expect.stringMatching(expectedError) });
  });

  it('finds an open key', async (context) => {
    skipOnWindows(context, 'Windows has no permission bits');
    await chmod(keysFile(folder, 2), 0o644);
    expect(await run('check', folder)).toMatchObject({ ...failure('keys.json can be read by others: chmod 600 it'), stdout: '' });
  });

  it("an installed kiosk's folder only needs its own keys", async () => {
    for (const kiosk of [1, 3]) await rm(keysFolder(folder, kiosk), { recursive: true });
    expect(await run('check', folder)).toMatchObject({ status: 0, stdout: expect.stringContaining('the keys of 1 kiosk)') });
    await rm(path.join(folder, 'keys'), { recursive: true });
    expect(await run('check', folder)).toMatchObject(failure("there are no kiosk's keys"));
  });
});

describe('loading at the start of a kiosk', () => {
  beforeEach(createSite);

  it('reads the site file, the keys and the keyring', async () => {
    const { self, keyring } = unwrap(await readSiteFiles(siteFilePath(folder), 2));
    expect(self).toMatchObject({ id: 2, port: 7402 });
    expect([1, 2, 3, 4].map((kiosk) => keyring.stateOf(kiosk))).toEqual(['known', 'known', 'known', 'unknown']);
    keyring.markStolen([3]);
    await writeKeyring(folder, 2, keyring.serialize());
    // A keyring that could not be read again does not replace the saved one.
    await expect(writeKeyring(folder, 2, { keys: [{}], log: null } as never)).rejects.toThrow();
    expect(unwrap(await readSiteFiles(siteFilePath(folder), 2)).keyring.stateOf(3)).toBe('stolen');
  });

  it('reads a site file without keys, but starts no kiosk with it', async () => {
    await editSite((site) => ({ ...site, kiosks: site.kiosks.map(({ keys: _, ...kiosk }) => kiosk) }));
    expect(await loadSite(siteFilePath(folder))).toMatchObject({ ok: true });
    expect(await readSiteFiles(siteFilePath(folder), 1)).toMatchObject({
      message: expect.stringMatching(/only a template; make a site from it \(npm run site -- create --from FILE\)/),
    });
  });

  it('ignores a byte order mark', async () => {
    await writeFile(siteFilePath(folder), `\uFEFF${await readFile(siteFilePath(folder), 'utf8')}`);
    expect(await loadSite(siteFilePath(folder))).toMatchObject({ ok: true });
  });

  it('names the file and says what to do on errors', async () => {
    const messageOf = async (loadResult: Promise<{ ok: boolean; message?: string }>) => (await loadResult).message ?? 'none';
    expect(await messageOf(loadSite(tempPath('none.json')))).toMatch(
      /there is no site file .*none\.json; make one with `npm run site -- create/,
    );
    expect(await messageOf(loadSite(folder))).toMatch(/is a folder; name the file in it/);
    expect(findKiosk(await readSite(folder), 'f.json', 9)).toMatchObject({
      ok: false,
      message: 'kiosk 9 is not in the site file f.json; it names kiosks 1, 2, 3',
    });
  });
});

describe('the season of docs/examples', () => {
  it('has valid events', async () => {
    const { kiosks, members, events } = await readSite(EXAMPLE_FOLDER);
    expect([kiosks.length, members]).toEqual([5, [1, 2, 3]]);
    expect(events.length).toBeGreaterThanOrEqual(8);
    const starts = events.map((event) => Date.parse(event.starts ?? ''));
    expect(starts).toEqual([...starts].sort((a, b) => a - b));
  });

  it('a site with more events than fit in one message is refused at once', async () => {
    await writeFile(
      folder,
      JSON.stringify({
        ...(await readSite(EXAMPLE_FOLDER)),
        events: Array.from({ length: 200 }, (_, event) => ({
          id: `event-${event}`,
          name: '\u5238'.repeat(120),
          capacity: 1,
          categories: Array.from({ length: 20 }, (__, category) => ({ id: `category-${category}`, name: '\u5238'.repeat(80), price: 0 })),
        })),
      }),
    );
    expect(await loadSite(folder)).toMatchObject({
      ok: false,
      message: expect.stringMatching(/events: take \d+ bytes, and at most 262144/),
    });
  });
});
