// Makes the package of an imagined next release, to try an update with: node scripts/nextPackage.mjs <the .deb of `npm run dist`>
// It builds the current sources with a higher version and command version, puts them into a copy of that package, and prints its path.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createPackageWithOptions, extractAll } from '@electron/asar';
import { SOURCES } from './setup/build.mjs';
import { ROOT } from './setup/paths.mjs';

const VERSION = '99.0.0';
const current = path.resolve(process.argv[2] ?? '');
const folder = path.join(ROOT, 'release', 'next');
const next = path.join(folder, `quorum-kiosk_${VERSION}.deb`);
const work = path.join(folder, 'work');
const archive = 'deb/opt/quorum-kiosk/resources/app.asar';

/** @param {string} file @param {RegExp} pattern @param {(old: string) => string} replace */
function edit(file, pattern, replace) {
  const text = readFileSync(file, 'utf8');
  if (!pattern.test(text)) throw new Error(`${file} does not match ${pattern}`);
  writeFileSync(file, text.replace(pattern, replace));
}

rmSync(folder, { recursive: true, force: true });
try {
  for (const source of SOURCES) cpSync(path.join(ROOT, source), path.join(work, source), { recursive: true });
  process.chdir(work);
  execFileSync('dpkg-deb', ['--raw-extract', current, 'deb']);
  extractAll(archive, 'app');
  edit('main/lib/version.ts', /(?<=APP_VERSION = ')[^']+/, () => VERSION);
  edit('shared/constants.ts', /(?<=COMMANDS_VERSION = )\d+/, (old) => String(Number(old) + 1));
  edit('app/package.json', /(?<="version": ")[^"-]+/, () => VERSION);
  edit('deb/DEBIAN/control', /(?<=^Version: )[^-]+/m, () => VERSION);
  execFileSync(process.execPath, [path.join(ROOT, 'node_modules/electron-vite/bin/electron-vite.js'), 'build']);
  rmSync('app/out', { recursive: true });
  cpSync('out', 'app/out', { recursive: true, filter: (file) => !file.endsWith('.map') });
  await createPackageWithOptions('app', archive, { unpackDir: 'out/preload' });
  // dpkg computes the checksums itself if they are missing.
  rmSync('deb/DEBIAN/md5sums');
  execFileSync('dpkg-deb', ['--root-owner-group', '-Zzstd', '-z1', '--build', 'deb', next]);
} finally {
  rmSync(work, { recursive: true, force: true });
}
process.stdout.write(`${next}\n`);
