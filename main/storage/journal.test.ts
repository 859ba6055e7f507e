import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { syncFile } from './files';
import { Store } from './store';

vi.mock('./files', { spy: true });

it('a kiosk does not start if the journal that it read cannot be synced', async () => {
  const root = await mkdtemp(path.join(os.tmpdir(), 'qk-journal-'));
  onTestFinished(() => rm(root, { recursive: true }));
  const options = { folder: path.join(root, 'data'), marksFolder: path.join(root, 'marks'), kiosk: 1, uid: 'abcdefgh' };
  await (await Store.open(options)).close();
  vi.mocked(syncFile).mockRejectedValue(Object.assign(new Error('EIO: i/o error, fsync'), { code: 'EIO' }));
  await expect(Store.open(options)).rejects.toThrow(/EIO|i\/o error|disk/i);
  vi.mocked(syncFile).mockReset();
  await (await Store.open(options)).close();
});
