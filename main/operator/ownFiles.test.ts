import { execFileSync } from 'node:child_process';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { cli } from '../cli/testing/run';
import { highWaterMarkFolder } from '../site/folders';
import { Store } from '../storage';
import { makeHistory, UID, writeDataFolder } from './testing/sold';

let root: string;
const inRoot = (name: string) => path.join(root, name);
const run = async (...args: string[]) => (await cli(...args)).status;
const create = (folder: string) => run('site', 'create', inRoot(folder), '--site', 'one', '--kiosks', '2');
const pathOptions = (data: string) => ['--site', inRoot('site/site.json'), '--data', inRoot(data)];
const backup = (file: string) => run('backup', '1', inRoot(file), ...pathOptions('data'));
const restore = (folder: string) => run('restore', inRoot('data'), '1', '--nothing-since', ...pathOptions(folder));

async function createFile(name: string, text = 'mine'): Promise<void> {
  await mkdir(path.dirname(inRoot(name)), { recursive: true });
  await writeFile(inRoot(name), text);
}

async function writeSales(): Promise<void> {
  await createFile('site/site.json', JSON.stringify({ ...JSON.parse(await readFile(inRoot('site/site.json'), 'utf8')), uid: UID }));
  await writeDataFolder(inRoot('data'), makeHistory(5).entries);
}

beforeEach(async () => {
  root = await mkdtemp(path.join(os.tmpdir(), 'qk-own-files-'));
  await create('site');
});
afterEach(() => rm(root, { recursive: true, force: true }));

describe('git add .', () => {
  const git = (...args: string[]) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
  const stageAll = () => {
    git('add', '.');
    return git('ls-files').split('\n').filter(Boolean);
  };
  beforeEach(() => void git('init'));

  it('takes nothing of a site or a copied bundle', async () => {
    for (const command of ['rotate', 'drop-old-keys']) expect(await run('site', command, inRoot('site'))).toBe(0);
    await cp(inRoot('site/certificates/kiosk-2'), inRoot('bundle'), { recursive: true });
    await createFile('site/notes');
    expect(stageAll()).toEqual(['site/notes']);
  });

  it('takes nothing of a data folder, a backup, its code or a restored folder', async () => {
    await writeSales();
    expect([await backup('#1 [a].backup'), await run('backup', '--new-code', inRoot('code')), await restore('restored')]).toEqual([
      0, 0, 0,
    ]);
    await (await Store.open({ folder: inRoot('data'), marksFolder: highWaterMarkFolder(), kiosk: 1, uid: UID, rejoin: true })).close();
    await Promise.all([createFile('data/anything'), createFile('#1 a.backup'), createFile('src/code')]);
    expect(stageAll()).toEqual(['#1 a.backup', 'src/code']);
  });

  it("still takes the user's files from a shared folder, and keeps the user's rules", async () => {
    await Promise.all([createFile('.gitignore', '*.tmp'), createFile('a.tmp'), createFile('notes'), createFile('data/notes')]);
    expect(await create('.')).toBe(0);
    await writeSales();
    expect([await backup('backup'), await backup('backup')]).toEqual([0, 0]);
    expect(stageAll()).toEqual(['.gitignore', 'data/notes', 'notes', 'site.json', 'tickets.pub']);
    expect(await readFile(inRoot('.gitignore'), 'utf8')).toBe('*.tmp\n/backup\n/backup.new\n');
  });
});

describe('a program refuses, and changes no file', () => {
  async function readAllFiles(): Promise<Record<string, string>> {
    const entries = await readdir(root, { recursive: true, withFileTypes: true });
    const files = entries.filter((entry) => entry.isFile()).map((entry) => path.join(entry.parentPath, entry.name));
    return Object.fromEntries(await Promise.all(files.map(async (file) => [file, await readFile(file, 'latin1')])));
  }
  const siteCommand = (command: string) => () => run('site', command, inRoot('site'));
  const fromOtherSite = (name: string) => () =>
    create('other').then(() => cp(inRoot(`other/${name}`), inRoot(`site/${name}`), { recursive: true }));

  it.each<[string, () => Promise<unknown>, () => Promise<number>]>([
    ["renew, with another site's authority", fromOtherSite('authority'), siteCommand('renew')],
    ["renew, with another authority's key", fromOtherSite('authority/ca.key'), siteCommand('renew')],
    ["drop-old-keys, with another site's signing key", fromOtherSite('authority/tickets.key'), siteCommand('drop-old-keys')],
    ["create, over another site's public keys", () => createFile('gate/tickets.pub'), () => create('gate')],
    ["backup, over the authority's key", writeSales, () => backup('site/authority/ca.key')],
    ['restore, into a folder with other files', () => writeSales().then(() => createFile('mine/snapshot/photo')), () => restore('mine')],
  ])('%s', async (_, prepare, attempt) => {
    await prepare();
    const before = await readAllFiles();
    expect(await attempt()).toBe(1);
    expect(await readAllFiles()).toEqual(before);
  });
});
