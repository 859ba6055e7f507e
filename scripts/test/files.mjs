import { readdirSync } from 'node:fs';
import path from 'node:path';
import { ROOT } from '../setup/paths.mjs';

const FOLDERS = ['main', 'preload', 'shared', 'renderer', 'scripts', 'e2e'];

/** @param {string} file */
const withSlashes = (file) => file.replaceAll(path.sep, '/');

/** Returns all test files, as paths from the root. */
export function listTestFiles() {
  return FOLDERS.flatMap((folder) =>
    readdirSync(path.join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((name) => withSlashes(path.join(folder, name))),
  ).filter((file) => /\.(test\.tsx?|spec\.ts)$/.test(file));
}

/**
 * Returns the test files that an argument of `npm test` names, as paths from the root.
 * @param {string} word the path of a file or folder, or else the end of a file's path, such as its name
 * @param {string} from the folder in which the user typed it
 */
export function findTestFiles(word, from) {
  const files = listTestFiles();
  const target = path.join(path.resolve(from, word), path.sep);
  const inside = files.filter((file) => path.join(ROOT, file, path.sep).startsWith(target));
  return inside.length > 0 ? inside : files.filter((file) => `/${file}`.endsWith(`/${withSlashes(word)}`));
}

/** Returns the runner that has a test file. See the projects of vitest.config.ts. @param {string} file */
export function findRunner(file) {
  if (file.endsWith('.spec.ts')) return 'e2e';
  if (file.endsWith('.live.test.ts') || file === 'main/simulator/red.test.ts') return 'live';
  return file.startsWith('e2e/platforms/') ? 'platforms' : 'unit';
}
