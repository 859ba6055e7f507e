import { expect, it, vi } from 'vitest';
import { tempPath } from '../../shared/testing/folder';
import { syncFile } from './files';
import { Store } from './store';

vi.mock('./files', { spy: true });

it('a kiosk does not start if the journal that it read cannot be synced', async () => {
  const options = { folder: tempPath('data'), marksFolder: tempPath('marks'), kiosk: 1, uid: 'abcdefgh' };
  await (await Store.open(options)).close();
  vi.mocked(syncFile).mockRejectedValue(Object.assign(new Error('EIO: i/o error, fsync'), { code: 'EIO' }));
  await expect(Store.open(options)).rejects.toThrow(/EIO|i\/o error|disk/i);
  vi.mocked(syncFile).mockReset();
  await (await Store.open(options)).close();
});
