// @slow: it runs for seconds.

import { execFileSync } from 'node:child_process';
import { cp, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { cli } from '../../app/cli/testing/run';
import { createTestSite, makeHistory, openStore, writeDataFolder } from './testing/sold';

const run = async (...args: string[]) => (await cli(...args)).status;
const create = (folder: string) => run('site', 'create', tempPath(folder), '--site', 'one', '--kiosks', '2');
const pathOptions = (data: string) => ['--site', tempPath('site/site.json'), '--data', tempPath(data)];
const backup = (file: string) => run('backup', '1', tempPath(file), ...pathOptions('data'));
const restore = (folder: string) =>
  run('restore', tempPath('data'), '7', '--nothing-since', '--site', tempPath('new/site.json'), '--data', tempPath(folder));

async function createFile(name: string, text = 'mine'): Promise<void> {
  await mkdir(path.dirname(tempPath(name)), { recursive: true });
  await writeFile(tempPath(name), text);
}

const writeSales = () => writeDataFolder(tempPath('data'), makeHistory(5).entries);

beforeEach(async () => void (await createTestSite(tempPath('site'))));

describe('git add .', () => {
  const git = (...args: string[]) => execFileSync('git', args, { cwd: tempPath(), encoding: 'utf8', stdio: 'pipe' });
  const stageAll = () => {
    git('add', '.');
    return git('ls-files').split('\n').filter(Boolean);
  };
  beforeEach(() => void git('init'));

  it('takes nothing of a site or a copied folder of keys', async () => {
    await cp(tempPath('site/keys/kiosk-2'), tempPath('copy'), { recursive: true });
    await createFile('site/notes');
    expect(stageAll()).toEqual(['site/notes']);
  });

  it('takes nothing of a data folder, a backup, its code or a restored folder', async () => {
    await writeSales();
    expect([await backup('#1 [a].backup'), await run('backup', '--new-code', tempPath('code')), await restore('restored')]).toEqual([
      0, 0, 0,
    ]);
    await (await openStore(tempPath('data'), true)).close();
    await Promise.all([createFile('data/anything'), createFile('#1 a.backup'), createFile('src/code')]);
    expect(stageAll()).toEqual(['#1 a.backup', 'src/code']);
  });

  it("still takes the user's files from a shared folder, and keeps the user's rules", async () => {
    await Promise.all([createFile('.gitignore', '*.tmp'), createFile('a.tmp'), createFile('notes'), createFile('data/notes')]);
    expect(await create('.')).toBe(0);
    await writeSales();
    expect([await backup('backup'), await backup('backup')]).toEqual([0, 0]);
    expect(stageAll()).toEqual(['.gitignore', 'data/notes', 'notes', 'site.json']);
    expect(await readFile(tempPath('.gitignore'), 'utf8')).toBe('*.tmp\n/backup\n/backup.new\n');
  });
});

describe('a program refuses, and changes no file', () => {
  async function readAllFiles(): Promise<Record<string, string>> {
    const entries = await readdir(tempPath(), { recursive: true, withFileTypes: true });
    const files = entries.filter((entry) => entry.isFile()).map((entry) => path.join(entry.parentPath, entry.name));
    return Object.fromEntries(await Promise.all(files.map(async (file) => [file, await readFile(file, 'latin1')])));
  }

  it.each<[string, () => Promise<unknown>, () => Promise<number>]>([
    ["create, over another site's keys", () => createFile('gate/keys/kiosk-1/keys.json'), () => create('gate')],
    ["backup, over a kiosk's keys", writeSales, () => backup('site/keys/kiosk-1/keys.json')],
    ['restore, into a folder with other files', () => writeSales().then(() => createFile('mine/snapshot/photo')), () => restore('mine')],
  ])('%s', async (_, prepare, attempt) => {
    await prepare();
    const before = await readAllFiles();
    expect(await attempt()).toBe(1);
    expect(await readAllFiles()).toEqual(before);
  });
});
