import { readFile } from 'node:fs/promises';
import { expect, it, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { HighWaterMark } from './highWaterMark';

vi.mock('node:fs/promises', { spy: true });

it('a kiosk does not start while its mark is there but may not be read, because it could not withdraw that mark', async () => {
  const options = { folder: tempPath('data/kiosk-1'), marksFolder: tempPath('marks') };
  await (await HighWaterMark.open(options, 'incarnation1', 100)).close();
  vi.mocked(readFile).mockImplementation((file) =>
    Promise.reject(Object.assign(new Error(), { code: String(file).startsWith(options.marksFolder) ? 'EACCES' : 'ENOENT' })),
  );
  await expect(HighWaterMark.open(options, 'incarnation1', 100)).rejects.toThrow(/EACCES/);
});
