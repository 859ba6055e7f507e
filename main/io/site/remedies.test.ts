import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { withSlashes } from '../../../shared/testing/platform';

const ROOT = path.resolve(import.meta.dirname, '../../..');
const COMMENT = /\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm;

it('no message of an installed kiosk mentions npm, which it does not have', async () => {
  const offendingFiles: string[] = [];
  for (const folder of ['main', 'shared', 'renderer', 'preload'])
    for (const name of await readdir(path.join(ROOT, folder), { recursive: true })) {
      if (!/\.tsx?$/.test(name) || /\.test\.ts$|testing|simulator|^example\/|^io\/site\/remedies/.test(withSlashes(name))) continue;
      const text = await readFile(path.join(ROOT, folder, name), 'utf8');
      if (text.replace(COMMENT, '').includes('npm run')) offendingFiles.push(path.join(folder, name));
    }
  expect(offendingFiles).toEqual([]);
});
