import { createHash } from 'node:crypto';
import { cp, mkdir, writeFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { tempPath } from '../../shared/testing/folder';

it('packages are installed again if an interrupted npm left them incomplete', async () => {
  await cp(import.meta.dirname, tempPath('scripts/setup'), { recursive: true });
  await mkdir(tempPath('node_modules/react'), { recursive: true });
  await writeFile(tempPath('package-lock.json'), 'wanted');
  await writeFile(tempPath('node_modules/.quorum-kiosk-lock'), createHash('sha256').update('wanted').digest('hex'));
  const { areDependenciesFresh } = await import(tempPath('scripts/setup/dependencies.mjs'));

  expect(areDependenciesFresh(), 'no list of what is installed').toBe(false);
  await writeFile(tempPath('node_modules/.package-lock.json'), JSON.stringify({ packages: { 'node_modules/react': {} } }));
  expect(areDependenciesFresh(), 'an empty package').toBe(false);
  await writeFile(tempPath('node_modules/react/package.json'), '{}');
  expect(areDependenciesFresh()).toBe(true);
});
