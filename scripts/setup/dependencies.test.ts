import { createHash } from 'node:crypto';
import { cp, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';

it('packages are installed again if an interrupted npm left them incomplete', async () => {
  const root = await mkdtemp(path.join(os.tmpdir(), 'qk-dependencies-'));
  try {
    const inRoot = (file: string) => path.join(root, file);
    await cp(import.meta.dirname, inRoot('scripts/setup'), { recursive: true });
    await mkdir(inRoot('node_modules/react'), { recursive: true });
    await writeFile(inRoot('package-lock.json'), 'wanted');
    await writeFile(inRoot('node_modules/.quorum-kiosk-lock'), createHash('sha256').update('wanted').digest('hex'));
    const { areDependenciesFresh } = await import(inRoot('scripts/setup/dependencies.mjs'));

    expect(areDependenciesFresh(), 'no list of what is installed').toBe(false);
    await writeFile(inRoot('node_modules/.package-lock.json'), JSON.stringify({ packages: { 'node_modules/react': {} } }));
    expect(areDependenciesFresh(), 'an empty package').toBe(false);
    await writeFile(inRoot('node_modules/react/package.json'), '{}');
    expect(areDependenciesFresh()).toBe(true);
  } finally {
    await rm(root, { recursive: true });
  }
});
