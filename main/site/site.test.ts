import { generateKeyPairSync, X509Certificate } from 'node:crypto';
import { chmod, cp, mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { parseSite, type SiteFile } from '../../shared/domain/site';
import { expectMode, skipOnWindows } from '../../shared/testing/platform';
import { unwrap } from '../cli/command';
import { cli, failure } from '../cli/testing/run';
import { createAuthority, createKioskCertificate } from './authority';
import { bundleFolder, checkBundle, findKiosk, loadBundle, loadSite, readSerial, siteFileIn } from './load';

let root: string;
/** A site of three kiosks. Tests may read and copy it but not change it. */
let templateFolder: string;
let folder: string;
let testCount = 0;

beforeAll(async () => {
  root = await mkdtemp(path.join(os.tmpdir(), 'qk-site-'));
  templateFolder = path.join(root, 'model');
  expect(await run('create', templateFolder, '--site', 'model', '--kiosks', '3')).toMatchObject({ status: 0 });
});
afterAll(() => rm(root, { recursive: true, force: true }));
beforeEach(() => {
  testCount += 1;
  folder = path.join(root, `site-${testCount}`);
});

const run = (...args: readonly string[]) => cli('site', ...args);

async function copyTemplate(): Promise<void> {
  await cp(templateFolder, folder, { recursive: true });
}

async function readSite(siteFolder: string): Promise<SiteFile> {
  return unwrap(await loadSite(siteFileIn(siteFolder)));
}

async function editSite(siteFolder: string, change: (site: SiteFile) => unknown): Promise<void> {
  const site = await readSite(siteFolder);
  await writeFile(siteFileIn(siteFolder), JSON.stringify(change(site)));
}

describe('create', () => {
  it('makes site.json, the authority and a bundle per kiosk, with private keys', async () => {
    const result = await run('create', folder, '--site', 'arena');
    expect(result).toMatchObject({ status: 0, stderr: '' });
    expect(result.stdout).toContain(`made site arena in ${folder}: 5 kiosks, members 1 2 3, events demo`);
    const site = await readSite(folder);
    expect(site).toMatchObject({ site: 'arena', currency: 'USD', members: [1, 2, 3] });
    expect(site.uid).toMatch(/^[a-f0-9]{24}$/);
    expect(site.kiosks.map(({ id, name, host, port }) => [id, name, host, port])).toEqual(
      [1, 2, 3, 4, 5].map((id) => [id, `Kiosk ${id}`, '127.0.0.1', 7400 + id]),
    );
    expect(site.events).toEqual([{ id: 'demo', name: 'demo', capacity: 100, categories: [{ id: 'adult', name: 'Adult', price: 1200 }] }]);
    expect((await readdir(folder)).sort()).toEqual(['.gitignore', 'authority', 'certificates', 'site.json', 'tickets.pub']);
    expect((await readdir(path.join(folder, 'certificates', 'kiosk-2'))).sort()).toEqual([
      '.gitignore',
      'ca.crt',
      'kiosk.crt',
      'kiosk.key',
      'tickets.key',
    ]);
    expectMode(await stat(path.join(folder, 'site.json')), 0o644 & ~process.umask());
    for (const key of ['authority/ca.key', 'certificates/kiosk-2/kiosk.key']) {
      expectMode(await stat(path.join(folder, key)), 0o600);
      expectMode(await stat(path.join(folder, path.dirname(key))), 0o700);
    }
    expect(await run('check', folder)).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('no problems found (site.json and 5 bundles)'),
    });
  });

  it('gives an added kiosk the signing key of the site', async () => {
    await copyTemplate();
    expect(await run('add', folder, '--kiosk', '4')).toMatchObject({ status: 0 });
    const keyFile = path.join(folder, 'certificates', 'kiosk-4', 'tickets.key');
    expect(await readFile(keyFile, 'utf8')).toBe(await readFile(path.join(folder, 'authority', 'tickets.key'), 'utf8'));
    const foreignKey = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
    await writeFile(keyFile, foreignKey);
    expect(await run('check', folder)).toMatchObject(failure('is not that of'));
    await rm(keyFile);
    expect(await run('check', folder)).toMatchObject(failure('signing key'));
  });

  it('accepts every option', async () => {
    const kioskOptions = ['--kiosks', '2', '--members', '1', '--host', 'till.example', '--base-port', '9000'];
    const options = [...kioskOptions, '--currency=EUR', '--time-zone=Europe/Berlin', '--event', 'a=5', '--event=b=7:250'];
    expect(await run('create', '--site', 'arena', ...options, folder)).toMatchObject({ status: 0 });
    const site = await readSite(folder);
    expect(site.kiosks.map(({ host, port }) => `${host}:${port}`)).toEqual(['till.example:9000', 'till.example:9001']);
    expect(site.members).toEqual([1]);
    expect(site).toMatchObject({ currency: 'EUR', timeZone: 'Europe/Berlin' });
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
    const site = await readSite(templateFolder);
    expect(parseSite(JSON.stringify({ ...site, timeZone }))).toMatchObject(
      isKnown ? { ok: true } : { ok: false, message: expect.stringContaining('is not a time zone that this machine knows') },
    );
  });

  it('copies the settings of another site file, with its own certificates and uid', async () => {
    const example = path.resolve('examples/ucsb-soccer/site.json');
    const season = parseSite(await readFile(example, 'utf8'));
    if (!season.ok) throw new Error(season.message);
    expect(await run('create', folder, '--from', example)).toMatchObject({ status: 0 });
    const site = await readSite(folder);
    expect(site).toEqual({ ...season.site, uid: site.uid });
    expect(site.uid).not.toBe(season.site.uid);
    await rm(folder, { recursive: true });
    expect(await run('create', folder, '--from', example, '--site', 'mine', '--kiosks', '6', '--event', 'one=1')).toMatchObject({
      status: 0,
    });
    const customSite = await readSite(folder);
    expect(customSite).toMatchObject({ site: 'mine', place: season.site.place, events: [{ id: 'one' }] });
    expect(customSite.kiosks.map(({ name }) => name)).toEqual([...season.site.kiosks.map(({ name }) => name), 'Kiosk 6']);
  });

  it('never overwrites a site', async () => {
    await copyTemplate();
    const originalSite = await readFile(siteFileIn(folder), 'utf8');
    expect(await run('create', folder, '--site', 'other')).toMatchObject(failure('there is a site in'));
    await rm(siteFileIn(folder));
    const authority = await readFile(path.join(folder, 'authority', 'ca.key'), 'utf8');
    expect(await run('create', folder, '--site', 'other')).toMatchObject(failure('site.json is gone'));
    expect(await readFile(path.join(folder, 'authority', 'ca.key'), 'utf8')).toBe(authority);
    expect(originalSite).toBe(await readFile(siteFileIn(templateFolder), 'utf8'));
  });

  it('starts over after an interrupted creation', async () => {
    await copyTemplate();
    await rm(siteFileIn(folder));
    await writeFile(path.join(folder, '.unfinished'), '');
    expect(await run('create', folder, '--site', 'arena', '--kiosks', '3')).toMatchObject({ status: 0 });
    expect(await run('check', folder)).toMatchObject({ status: 0 });
    expect((await readdir(folder)).sort()).toEqual(['.gitignore', 'authority', 'certificates', 'site.json', 'tickets.pub']);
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
      "too many arguments for 'create': expected 1 argument but got 2; see npm run site -- create --help",
    ],
    [['create', 'x'], '--site ID'],
    [['create', 'x', '--site', 'a/b'], '"a/b" does not'],
    [['create', 'x', '--site', 'a', '--kiosks', '0'], '--kiosks is a whole number from 1 to 255, not "0"'],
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
    [['create', 'x', '--site', 'a', '--currency', 'EUX'], 'not "EUX"'],
    [['create', 'x', '--site', 'a', '--time-zone', 'Europe/Bonn'], '--time-zone is a name such as Europe/Berlin, not "Europe/Bonn"'],
    [['create', 'x', '--site'], "option '--site <id>' argument missing"],
    [['create', 'x', '--site', 'a', '--kiosks', '-3'], '--kiosks is a whole number from 1 to 255, not "-3"'],
    [['remove', 'x'], 'there is no command "remove"'],
    [['add', 'x'], "required option '--kiosk <id>' not specified"],
    [['add', 'x', '--kiosk', '256'], 'a whole number from 1 to 255'],
    [['add', 'x', '--kiosk', '6', '--port', '0'], '--port is a whole number from 1 to 65535, not "0"'],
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

describe('signing keys', () => {
  beforeEach(copyTemplate);
  const readKey = (subfolder: string) => readFile(path.join(folder, subfolder, 'tickets.key'), 'utf8');
  const countValidKeys = async () => (await readFile(path.join(folder, 'tickets.pub'), 'utf8')).match(/BEGIN/g)?.length;

  it('are replaced on every kiosk, and old tickets stay valid until the old keys are dropped', async () => {
    const oldKey = await readKey('authority');
    const oldPublicKeys = await readFile(path.join(folder, 'tickets.pub'), 'utf8');
    expect(await run('rotate', folder)).toMatchObject({ status: 0, stdout: expect.stringContaining('2 keys are valid') });
    const newKey = await readKey('authority');
    expect(newKey).not.toBe(oldKey);
    for (const kiosk of [1, 2, 3]) expect(await readKey(`certificates/kiosk-${kiosk}`)).toBe(newKey);
    expectMode(await stat(path.join(folder, 'certificates/kiosk-1/tickets.key')), 0o600);
    expect((await readFile(path.join(folder, 'tickets.pub'), 'utf8')).endsWith(oldPublicKeys)).toBe(true);
    expect(await run('check', folder)).toMatchObject({ status: 0 });
    expect(await run('add', folder, '--kiosk', '4')).toMatchObject({ status: 0 });
    expect(await readKey('certificates/kiosk-4')).toBe(newKey);

    expect(await run('rotate', folder)).toMatchObject({ status: 0 });
    expect(await countValidKeys()).toBe(3);
    expect(await run('drop-old-keys', folder)).toMatchObject({ status: 0 });
    expect(await countValidKeys()).toBe(1);
    expect(await run('check', folder)).toMatchObject({ status: 0 });
    // The dropped public keys are kept, because they are needed to verify old backups.
    const droppedKeys = await readFile(path.join(folder, 'tickets.old.pub'), 'utf8');
    expect(droppedKeys.match(/BEGIN/g)).toHaveLength(2);
    expect(droppedKeys.endsWith(oldPublicKeys)).toBe(true);
    expect(await run('drop-old-keys', folder)).toMatchObject({ status: 0 });
    expect(await readFile(path.join(folder, 'tickets.old.pub'), 'utf8')).toBe(droppedKeys);
  });

  it('are reported as old after an interrupted change, which can be repeated', async () => {
    const oldKey = await readKey('certificates/kiosk-2');
    await run('rotate', folder);
    await writeFile(path.join(folder, 'certificates/kiosk-2/tickets.key'), oldKey, { mode: 0o600 });
    expect(await run('check', folder)).toMatchObject(failure('is an old one'));
    expect(await run('rotate', folder)).toMatchObject({ status: 0 });
    expect(await run('check', folder)).toMatchObject({ status: 0 });
  });

  it('are only made where the authority is, and only up to a limit', async () => {
    for (let count = 2; count <= 16; count += 1) expect(await run('rotate', folder)).toMatchObject({ status: 0 });
    expect(await run('rotate', folder)).toMatchObject(failure('drop-old-keys first'));
    await rm(path.join(folder, 'authority'), { recursive: true });
    for (const command of ['rotate', 'drop-old-keys']) expect(await run(command, folder)).toMatchObject(failure('authority is not in'));
    // Without the authority, this is a kiosk's folder, which passes even if it has the new public keys but not yet its new bundle.
    expect(await run('check', folder)).toMatchObject({ status: 0 });
  });
});

describe('add', () => {
  beforeEach(copyTemplate);

  it('adds a kiosk to site.json and makes its bundle with the same authority', async () => {
    expect(await run('add', folder, '--kiosk', '6')).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('kiosk 6 added at 127.0.0.1:7404'),
    });
    expect(await run('add', folder, '--kiosk', '4', '--host', 'gate.example', '--port', '9000')).toMatchObject({ status: 0 });
    const { kiosks, members } = await readSite(folder);
    expect(kiosks.map(({ id }) => id)).toEqual([1, 2, 3, 4, 6]);
    expect(members).toEqual([1, 2, 3]);
    expect(await run('check', folder)).toMatchObject({ status: 0, stdout: expect.stringContaining('5 bundles') });
    // The hosts differ now, so there is no default.
    expect(await run('add', folder, '--kiosk', '7')).toMatchObject(failure('say --host for kiosk 7'));
    expect(await run('add', folder, '--kiosk', '7', '--host', 'hall.example')).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('hall.example:7401'),
    });
  });

  it('makes a missing bundle of a kiosk in the file, and refuses one that exists', async () => {
    expect(await run('add', folder, '--kiosk', '2')).toMatchObject(failure('kiosk 2 is in the site file'));
    await rm(bundleFolder(folder, 2), { recursive: true });
    expect(await run('add', folder, '--kiosk', '2', '--port', '9999')).toMatchObject(
      failure('at 127.0.0.1:7402; change its address there first'),
    );
    expect(await run('add', folder, '--kiosk', '2')).toMatchObject({ status: 0 });
    expect(await loadBundle(folder, 2)).toMatchObject({ ok: true });
    expect((await readSite(folder)).kiosks).toHaveLength(3);
  });

  it('refuses a used address, a missing authority and a missing site', async () => {
    expect(await run('add', folder, '--kiosk', '4', '--port', '7402')).toMatchObject(failure('address 127.0.0.1:7402 appears twice'));
    await rm(path.join(folder, 'authority'), { recursive: true });
    expect(await run('add', folder, '--kiosk', '4')).toMatchObject(failure('certificates are made where the site was made'));
    expect(await run('add', path.join(root, 'nowhere'), '--kiosk', '4')).toMatchObject(failure('there is no site file'));
  });
});

describe('check and list', () => {
  it('lists kiosks and events', async () => {
    const { stdout } = await run('list', templateFolder);
    expect(stdout).toMatch(/^site model \(uid [a-f0-9]+\), no place given, USD, America\/Los_Angeles\n/);
    expect(stdout).toContain('kiosk 1  Kiosk 1  127.0.0.1:7401  founding member\n');
    expect(stdout).toContain('event demo  demo  100 tickets: adult 12.00\n');
    expect(await run('list', folder)).toMatchObject(failure('there is no site file'));
  });

  it.each<[string, (siteFolder: string) => Promise<unknown>, RegExp]>([
    [
      'a missing bundle',
      (siteFolder) => rm(bundleFolder(siteFolder, 2), { recursive: true }),
      /kiosk 2 has no bundle: make it with `npm run site -- add .* --kiosk 2`/,
    ],
    ['half a bundle', (siteFolder) => rm(path.join(bundleFolder(siteFolder, 2), 'kiosk.crt')), /lacks kiosk\.crt/],
    [
      "another kiosk's bundle",
      async (siteFolder) => cp(bundleFolder(siteFolder, 1), bundleFolder(siteFolder, 2), { recursive: true }),
      /is that of kiosk-1, not of kiosk-2: each kiosk has its own bundle/,
    ],
    [
      "another kiosk's key",
      (siteFolder) => cp(path.join(bundleFolder(siteFolder, 1), 'kiosk.key'), path.join(bundleFolder(siteFolder, 2), 'kiosk.key')),
      /the key in .* does not belong to its certificate/,
    ],
    [
      'a key that is none',
      (siteFolder) => writeFile(path.join(bundleFolder(siteFolder, 2), 'kiosk.key'), 'x'),
      /kiosk\.key can't be read: it is not a PEM key/,
    ],
    [
      'a certificate that is none',
      (siteFolder) => writeFile(path.join(bundleFolder(siteFolder, 2), 'kiosk.crt'), 'x'),
      /kiosk\.crt can't be read: it is not a PEM certificate/,
    ],
    ['an authority without its key', (siteFolder) => rm(path.join(siteFolder, 'authority', 'ca.key')), /the authority in .* lacks ca\.key/],
    [
      'an authority of another key',
      (siteFolder) => cp(path.join(bundleFolder(siteFolder, 1), 'kiosk.key'), path.join(siteFolder, 'authority', 'ca.key')),
      /the authority's key in .* does not belong/,
    ],
    [
      'another uid',
      (siteFolder) => editSite(siteFolder, (site) => ({ ...site, uid: 'another0' })),
      /of another site \(uid [a-f0-9]+\), not of this one \(uid another0\)/,
    ],
    ['a broken site file', (siteFolder) => writeFile(siteFileIn(siteFolder), '{"site": '), /site\.json is invalid: not valid JSON/],
    [
      'a wrong value',
      (siteFolder) => editSite(siteFolder, (site) => ({ ...site, events: [{ ...site.events[0], capacity: 0 }] })),
      /site\.json is invalid: events\[0\]\.capacity: /,
    ],
  ])('finds %s', async (_what, corrupt, expectedError) => {
    await copyTemplate();
    await corrupt(folder);
    expect(await run('check', folder)).toMatchObject({ status: 1, stdout: '', stderr: expect.stringMatching(expectedError) });
  });

  it('finds an open key', async (context) => {
    skipOnWindows(context, 'Windows has no permission bits');
    await copyTemplate();
    await chmod(path.join(bundleFolder(folder, 2), 'kiosk.key'), 0o644);
    expect(await run('check', folder)).toMatchObject({
      status: 1,
      stdout: '',
      stderr: expect.stringMatching(/kiosk\.key can be read by others: chmod 600 it/),
    });
  });

  it("an installed kiosk's folder only needs its own bundle", async () => {
    await mkdir(path.join(folder, 'certificates'), { recursive: true });
    await cp(siteFileIn(templateFolder), siteFileIn(folder));
    expect(await run('check', folder)).toMatchObject(failure("neither an authority nor any kiosk's bundle"));
    await cp(bundleFolder(templateFolder, 2), bundleFolder(folder, 2), { recursive: true });
    expect(await run('check', folder)).toMatchObject({ status: 0, stdout: expect.stringContaining('site.json and 1 bundle)') });
  });
});

describe('loading at the start of a kiosk', () => {
  it('reads site and bundle', async () => {
    const site = await readSite(templateFolder);
    expect(findKiosk(site, 'site.json', 2)).toMatchObject({ ok: true, value: { id: 2, port: 7402 } });
    const bundle = unwrap(await loadBundle(templateFolder, 2, site.uid));
    const certificate = new X509Certificate(bundle.cert);
    expect(certificate.subject).toBe('CN=kiosk-2');
    expect(certificate.subjectAltName).toBe('DNS:kiosk-2, IP Address:127.0.0.1');
    expect(certificate.ca).toBe(false);
    const years = (Date.parse(certificate.validTo) - Date.parse(certificate.validFrom)) / (365.25 * 24 * 3600 * 1000);
    expect(years).toBeCloseTo(801 / 365.25, 1);
  });

  it('ignores a byte order mark', async () => {
    await copyTemplate();
    await writeFile(siteFileIn(folder), `\uFEFF${await readFile(siteFileIn(templateFolder), 'utf8')}`);
    expect(await loadSite(siteFileIn(folder))).toMatchObject({ ok: true });
  });

  it('names the file and says what to do on errors', async () => {
    const messageOf = async (loadResult: Promise<{ ok: boolean; message?: string }>) => (await loadResult).message ?? 'none';
    expect(await messageOf(loadSite(path.join(root, 'none.json')))).toMatch(
      /there is no site file .*none\.json; make one with `npm run site -- create/,
    );
    expect(await messageOf(loadSite(templateFolder))).toMatch(/is a folder; name the file in it/);
    expect(findKiosk(await readSite(templateFolder), 'f.json', 9)).toMatchObject({
      ok: false,
      message: 'kiosk 9 is not in the site file f.json; it names kiosks 1, 2, 3',
    });
    expect(await messageOf(loadBundle(templateFolder, 9))).toMatch(
      /there is no key .*kiosk-9.*; make it with `npm run site -- add .* --kiosk 9`, or copy it/,
    );
    expect(await messageOf(loadBundle(templateFolder, 2, 'another0'))).toMatch(/of another site/);
  });

  it('refuses a certificate of another authority, and one that is not valid now', async () => {
    const [ownAuthority, otherAuthority] = await Promise.all([createAuthority('a', 'uid00000'), createAuthority('a', 'uid00000')]);
    const bundle = { ...(await createKioskCertificate(ownAuthority, 1, 'till.example')), ca: ownAuthority.cert };
    const now = new Date();
    const inYears = (years: number) => new Date(now.getTime() + years * 366 * 24 * 3600 * 1000);
    expect(checkBundle('f', 1, bundle, now, 'uid00000')).toBeNull();
    expect(checkBundle('f', 1, { ...bundle, ca: otherAuthority.cert }, now)).toMatch(/was not made by the authority in its ca\.crt/);
    expect(checkBundle('f', 1, bundle, inYears(11))).toMatch(/are good from .* to .*, and now is .*: set the clock/);
    expect(checkBundle('f', 1, bundle, inYears(-1))).toMatch(/set the clock/);
    expect(checkBundle('f', 1, bundle, inYears(2))).toBeNull();
    expect(new X509Certificate(bundle.cert).subjectAltName).toBe('DNS:kiosk-1, DNS:till.example');
  });
});

describe('the season of examples/', () => {
  it('has valid events', async () => {
    const { kiosks, members, events } = await readSite(path.resolve('examples/ucsb-soccer'));
    expect([kiosks.length, members]).toEqual([5, [1, 2, 3]]);
    expect(events.length).toBeGreaterThanOrEqual(8);
    const starts = events.map((event) => Date.parse(event.starts ?? ''));
    expect(starts).toEqual([...starts].sort((a, b) => a - b));
  });

  it('a site with more events than fit in one message is refused at once', async () => {
    await writeFile(
      folder,
      JSON.stringify({
        ...(await readSite(templateFolder)),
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

describe('renew and revoke', () => {
  beforeEach(copyTemplate);

  it('renew makes new certificates for one kiosk or all, which work with the old ones', async () => {
    const oldBundles = await Promise.all([1, 2, 3].map((kiosk) => loadBundle(folder, kiosk)));
    const renewRun = await run('renew', folder, '--kiosk', '2');
    expect(renewRun).toMatchObject({ status: 0, stderr: '' });
    expect(renewRun.stdout).toMatch(/^made new certificates for kiosk 2, valid until 20\d\d-\d\d-\d\d; copy each new bundle/);
    const newBundles = await Promise.all([1, 2, 3].map((kiosk) => loadBundle(folder, kiosk)));
    expect([newBundles[0], newBundles[2]]).toEqual([oldBundles[0], oldBundles[2]]);
    if (!oldBundles[1]!.ok || !newBundles[1]!.ok) throw new Error('a bundle cannot be loaded');
    expect(newBundles[1]!.value.key).not.toBe(oldBundles[1]!.value.key);
    expect(newBundles[1]!.value.ca).toBe(oldBundles[1]!.value.ca);
    expectMode(await stat(path.join(bundleFolder(folder, 2), 'kiosk.key')), 0o600);
    expect((await run('renew', folder)).stdout).toMatch(/^made new certificates for kiosks 1 2 3/);
    expect(await run('check', folder)).toMatchObject({ status: 0 });
  });

  it('renew also renews an authority that would expire first, with the same key, so that old bundles stay valid', async () => {
    const { uid } = await readSite(folder);
    const authority = await createAuthority('model', uid, 60);
    await writeFile(path.join(folder, 'authority', 'ca.key'), authority.key);
    await writeFile(path.join(folder, 'authority', 'ca.crt'), authority.cert);
    const oldBundle = { ...(await createKioskCertificate(authority, 1, '127.0.0.1')), ca: authority.cert };
    expect(await run('renew', folder)).toMatchObject({ status: 0 });
    const ca = await readFile(path.join(folder, 'authority', 'ca.crt'), 'utf8');
    expect(ca).not.toBe(authority.cert);
    const renewedBundle = unwrap(await loadBundle(folder, 2, uid));
    expect(checkBundle('f', 1, { ...oldBundle, ca }, new Date(), uid)).toBeNull();
    expect(checkBundle('f', 2, { ...renewedBundle, ca: authority.cert }, new Date(), uid)).toBeNull();
  });

  it('check reports certificates that will expire soon or are revoked', async () => {
    await run('renew', folder, '--kiosk', '1', '--days', '30');
    const checkRun = await run('check', folder);
    expect(checkRun.status).toBe(1);
    expect(checkRun.stderr).toMatch(
      /^the certificate in .*kiosk-1 expires on 20\d\d-\d\d-\d\d: make a new one with `npm run site -- renew .* --kiosk 1`\n$/,
    );
    expect(await run('revoke', folder, '--kiosk', '1')).toMatchObject({ status: 0 });
    expect((await run('check', folder)).stderr).toMatch(/the certificate in .*kiosk-1 is revoked: make a new one/);
    await run('renew', folder, '--kiosk', '1');
    expect(await run('check', folder)).toMatchObject({ status: 0 });
  });

  it.each([
    ['revoke', ['--kiosk', '2']],
    ['stolen', ['2']],
  ])('%s revokes every certificate that the kiosk ever had, and no other', async (command, kioskArgs) => {
    const serialOf = async (id: number) => readSerial(await readFile(path.join(bundleFolder(folder, id), 'kiosk.crt'), 'utf8'));
    const first = await serialOf(2);
    await run('renew', folder);
    const second = await serialOf(2);
    // A certificate must be revoked even if the bundle that held it has been deleted.
    await rm(bundleFolder(folder, 2), { recursive: true });
    await run('add', folder, '--kiosk', '2');
    const third = await serialOf(2);
    expect(await run(command, folder, ...kioskArgs)).toMatchObject({ status: 0, stdout: expect.stringContaining('(3)') });
    expect((await readSite(folder)).revoked).toEqual([first, second, third]);
    expect(await run(command, folder, '9')).toMatchObject({ status: command === 'stolen' ? 1 : 2 });
    await rm(path.join(folder, 'authority'), { recursive: true });
    expect(await run(command, folder, ...kioskArgs)).toMatchObject(failure('authority is not in'));
  });

  it('a stolen kiosk does not get the new key for tickets until it is renewed', async () => {
    const readKey = (subfolder: string) => readFile(path.join(folder, subfolder, 'tickets.key'), 'utf8');
    const oldKey = await readKey('authority');
    const result = await run('stolen', folder, '2');
    expect(result.stdout).toMatch(/^1\. .*change remove 2\n2\. copy site\.json and tickets\.pub to the kiosks 1 3\n3\. copy certificates/m);
    const key = await readKey('authority');
    expect(key).not.toBe(oldKey);
    await run('renew', folder);
    expect(await Promise.all([1, 2, 3].map((id) => readKey(`certificates/kiosk-${id}`)))).toEqual([key, oldKey, key]);
    await run('renew', folder, '--kiosk', '2');
    expect(await readKey('certificates/kiosk-2')).toBe(key);
    expect(await run('check', folder)).toMatchObject({ status: 0 });
  });

  it.each([
    [['renew'], "missing required argument 'folder'"],
    [['renew', 'f', '--kiosk', 'x'], 'a kiosk id is a whole number from 1 to 255, not "x"'],
    [['renew', 'f', '--days', '0'], '--days is a whole number from 1 to 3650'],
    [['revoke', 'f'], "required option '--kiosk <id>' not specified"],
    [['stolen', 'f'], 'say which kiosk'],
    [['stolen', 'f', '2', '3'], 'too many arguments'],
  ])('%j is a usage error', async (args, expectedError) => {
    expect(await run(...args)).toMatchObject({ status: 2, stderr: expect.stringContaining(expectedError) });
  });
});
