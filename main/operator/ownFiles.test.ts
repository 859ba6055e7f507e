import { execFileSync } from 'node:child_process';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { cli } from '../cli/testing/run';
import { highWaterMarkFolder } from '../site/folders';
import { gatherProvisioning, installProvisioning } from '../site/provisioning';
import { Store } from '../storage';
import { makeHistory, UID, writeDataFolder } from './testing/sold';

/** Tests that the operator's programs don't damage the folders that they are given. */

let root: string;
const at = (name: string) => path.join(root, name);
const run = async (...args: string[]) => (await cli(...args)).status;
const create = (folder: string) => run('site', 'create', at(folder), '--site', 'one', '--kiosks', '2');
const place = (data: string) => ['--site', at('site/site.json'), '--data', at(data)];
const backup = (file: string) => run('backup', '1', at(file), ...place('data'));
const restore = (folder: string) => run('restore', at('data'), '1', '--nothing-since', ...place(folder));

async function put(name: string, text = 'mine'): Promise<void> {
  await mkdir(path.dirname(at(name)), { recursive: true });
  await writeFile(at(name), text);
}

async function sell(): Promise<void> {
  await put('site/site.json', JSON.stringify({ ...JSON.parse(await readFile(at('site/site.json'), 'utf8')), uid: UID }));
  await writeDataFolder(at('data'), makeHistory(5).entries);
}

beforeEach(async () => {
  root = await mkdtemp(path.join(os.tmpdir(), 'qk-own-files-'));
  await create('site');
});
afterEach(() => rm(root, { recursive: true, force: true }));

describe('git add .', () => {
  const git = (...args: string[]) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
  const added = () => {
    git('add', '.');
    return git('ls-files').split('\n').filter(Boolean);
  };
  beforeEach(() => void git('init'));

  it('takes nothing of a site, its provisioning files, an installed kiosk or a copied bundle', async () => {
    for (const to of [[], ['--to', at('stick')]]) expect(await run('site', 'provision', at('site'), '--kiosk', '1', ...to)).toBe(0);
    for (const command of ['rotate', 'drop-old-keys']) expect(await run('site', command, at('site'))).toBe(0);
    const gathered = await gatherProvisioning(at('site'), 1);
    expect(gathered.ok && (await installProvisioning(gathered.value, at('installed')))).toMatchObject({ ok: true });
    await cp(at('site/certificates/kiosk-2'), at('bundle'), { recursive: true });
    await Promise.all([put('site/notes'), put('stick/notes')]);
    expect(added()).toEqual(['site/notes', 'stick/notes']);
  });

  it('takes nothing of a data folder, a backup, its code or a restored folder', async () => {
    await sell();
    expect([await backup('#1 [a].backup'), await run('backup', '--new-code', at('code')), await restore('restored')]).toEqual([0, 0, 0]);
    await (await Store.open({ folder: at('data'), marksFolder: highWaterMarkFolder(), kiosk: 1, uid: UID, rejoin: true })).close();
    await Promise.all([put('data/anything'), put('#1 a.backup'), put('src/code')]);
    expect(added()).toEqual(['#1 a.backup', 'src/code']);
  });

  it("still takes the user's files from a shared folder, and keeps the user's rules", async () => {
    await Promise.all([put('.gitignore', '*.tmp'), put('a.tmp'), put('notes'), put('data/notes')]);
    expect(await create('.')).toBe(0);
    await sell();
    expect([await backup('backup'), await backup('backup')]).toEqual([0, 0]);
    expect(added()).toEqual(['.gitignore', 'data/notes', 'notes', 'site.json', 'tickets.pub']);
    expect(await readFile(at('.gitignore'), 'utf8')).toBe('*.tmp\n/backup\n/backup.new\n');
  });
});

describe('a program refuses, and changes no file', () => {
  async function contents(): Promise<Record<string, string>> {
    const entries = await readdir(root, { recursive: true, withFileTypes: true });
    const files = entries.filter((entry) => entry.isFile()).map((entry) => path.join(entry.parentPath, entry.name));
    return Object.fromEntries(await Promise.all(files.map(async (file) => [file, await readFile(file, 'latin1')])));
  }
  const site = (command: string) => () => run('site', command, at('site'));
  const fromOtherSite = (name: string) => () =>
    create('other').then(() => cp(at(`other/${name}`), at(`site/${name}`), { recursive: true }));

  it.each<[string, () => Promise<unknown>, () => Promise<number>]>([
    ['provision, if the last bundle is broken', () => put('site/certificates/kiosk-2/ca.crt'), site('provision')],
    ["renew, with another site's authority", fromOtherSite('authority'), site('renew')],
    ["renew, with another authority's key", fromOtherSite('authority/ca.key'), site('renew')],
    ["drop-old-keys, with another site's signing key", fromOtherSite('authority/tickets.key'), site('drop-old-keys')],
    ["create, over another site's public keys", () => put('gate/tickets.pub'), () => create('gate')],
    ["backup, over the authority's key", sell, () => backup('site/authority/ca.key')],
    ['restore, into a folder with other files', () => sell().then(() => put('mine/snapshot/photo')), () => restore('mine')],
  ])('%s', async (_, prepare, attempt) => {
    await prepare();
    const before = await contents();
    expect(await attempt()).toBe(1);
    expect(await contents()).toEqual(before);
  });
});
