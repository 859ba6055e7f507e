import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { Store } from './store';

const disk = vi.hoisted(() => ({ fails: false }));
vi.mock('./files', async (importOriginal) => {
  const files = await importOriginal<typeof import('./files')>();
  return {
    ...files,
    syncFile: (file: string) =>
      disk.fails ? Promise.reject(Object.assign(new Error('EIO: i/o error, fsync'), { code: 'EIO' })) : files.syncFile(file),
  };
});

const folders: string[] = [];
afterEach(async () => {
  disk.fails = false;
  for (const folder of folders.splice(0)) await rm(folder, { recursive: true });
});

it('a kiosk does not start if the journal that it read cannot be synced', async () => {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'qk-journal-'));
  folders.push(folder, `${folder}-witnesses`);
  const options = { folder, marksFolder: `${folder}-witnesses`, kiosk: 1, uid: 'abcdefgh' };
  await (await Store.open(options)).close();
  disk.fails = true;
  await expect(Store.open(options)).rejects.toThrow(/EIO|i\/o error|disk/i);
  disk.fails = false;
  await (await Store.open(options)).close();
});
