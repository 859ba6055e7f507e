import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { ROOT } from '../setup/paths.mjs';
import { makeIcons } from './icons.mjs';

/**
 * Generates a package's supporting files: icons, man page, copyright file, and the licences of the bundled libraries.
 * @param {string} folder
 * @param {string} version
 */
export async function makePackageFiles(folder, version) {
  mkdirSync(folder, { recursive: true });
  await makeIcons(path.join(folder, 'icons'));
  const manPage = readFileSync(path.join(import.meta.dirname, 'resources', 'quorum-kiosk.1'), 'utf8').replaceAll('@VERSION@', version);
  // gzipSync writes no timestamp, so the same sources always give the same file.
  writeFileSync(path.join(folder, 'quorum-kiosk.1.gz'), gzipSync(manPage, { level: 9 }));
  const libraries = mergeLicences(['main', 'renderer'].map((part) => readFileSync(path.join(ROOT, 'out', part, 'licences.md'), 'utf8')));
  writeFileSync(path.join(folder, 'licences.md'), `# Libraries in Quorum Kiosk\n\n${libraries.map(({ text }) => text).join('\n')}`);
  const names = libraries.map(({ name }) => name);
  writeFileSync(path.join(folder, 'copyright'), formatCopyright(readFileSync(path.join(ROOT, 'LICENSE'), 'utf8'), names));
}

/**
 * Merges the licence lists into one entry per library, sorted by name.
 * @param {string[]} lists the licence lists that the build wrote, with headings of the form "## name - version (SPDX)"
 * @returns {{ name: string, text: string }[]}
 */
function mergeLicences(lists) {
  const textByName = new Map();
  for (const list of lists)
    for (const text of list.split(/^(?=## )/m).slice(1)) textByName.set(text.slice('## '.length, text.indexOf('\n')).trim(), text);
  return [...textByName].map(([name, text]) => ({ name, text })).sort((a, b) => (a.name < b.name ? -1 : 1));
}

/**
 * @param {string} license
 * @param {string[]} libraries
 */
function formatCopyright(license, libraries) {
  const indentedLicense = license
    .trim()
    .split('\n')
    .map((line) => (line.trim() === '' ? ' .' : ` ${line}`))
    .join('\n');
  return `Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/
Upstream-Name: Quorum Kiosk
Comment: The package holds the Electron runtime and Chromium. Their licences are beside the program, in
 /opt/quorum-kiosk/LICENSE.electron.txt and LICENSES.chromium.html. The app holds these libraries, whose licences are in
 /opt/quorum-kiosk/licences.md:
${libraries.map((name) => `  ${name}`).join('\n')}

Files: *
Copyright: The Quorum Kiosk founders
License: Expat
${indentedLicense}
`;
}
