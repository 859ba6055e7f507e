import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { clearCodeCache } from './codeCache.mjs';
import { run } from './command.mjs';
import { areDependenciesFresh } from './dependencies.mjs';
import { IS_PACKAGE, ROOT } from './paths.mjs';
import { SetupError, step } from './report.mjs';

/** The files and folders that the build reads. The benchmarks and the harness import some of the scripts. */
export const SOURCES = [
  'main',
  'preload',
  'renderer',
  'shared',
  'e2e/bench',
  'e2e/fuzz',
  'e2e/harness',
  'e2e/nemesis',
  'e2e/story',
  'scripts',
  'electron.vite.config.ts',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'tsconfig.node.json',
  'tsconfig.web.json',
];
const OUT = path.join(ROOT, 'out');
const STAMP_FILE = path.join(OUT, '.sources');
const BUILDER = path.join(ROOT, 'node_modules', 'electron-vite', 'bin', 'electron-vite.js');
const OUTPUT_FOLDERS = ['main', 'preload', 'renderer'].map((part) => path.join(OUT, part));

/** The files among the sources that no program is built from. */
export const NOT_BUILT = /\.(test\.tsx?|md)$/;

/**
 * Lists the name, size and modification time of every source file. Times are whole milliseconds and names use forward slashes, so that
 * Node under Wine gets the same list and accepts a build that was made on Linux.
 */
function listSources() {
  let list = '';
  /** Every command waits for this, and `path` would take as long as the disk. @param {string} name */
  const visit = (name) => {
    if (NOT_BUILT.test(name)) return;
    const file = `${ROOT}/${name}`;
    const stats = statSync(file, { bigint: true });
    if (stats.isDirectory()) for (const child of readdirSync(file).sort()) visit(`${name}/${child}`);
    else list += `${name} ${stats.size} ${stats.mtimeMs}\n`;
  };
  for (const source of SOURCES) if (existsSync(path.join(ROOT, source))) visit(source);
  return list;
}

export function isBuildFresh() {
  return [STAMP_FILE, ...OUTPUT_FOLDERS].every(existsSync) && readFileSync(STAMP_FILE, 'utf8') === listSources();
}

/** Reports whether the programs can run without installing or building anything. */
export function isReadyToRun() {
  return IS_PACKAGE ? OUTPUT_FOLDERS.every(existsSync) : areDependenciesFresh() && isBuildFresh();
}

export function hasBuildTools() {
  return existsSync(BUILDER);
}

/** The npm package has no sources to build from. @throws SetupError */
export function assertBuilt() {
  if (!OUTPUT_FOLDERS.every(existsSync))
    throw new SetupError(
      'This package was made without its build, as with --ignore-scripts. Run npm pack in a clone, and install that tarball.',
    );
}

export async function build() {
  if (isBuildFresh()) return;
  await step('build', async () => {
    clearCodeCache();
    const sources = listSources();
    rmSync(STAMP_FILE, { force: true });
    await run(process.execPath, [BUILDER, 'build'], { cwd: ROOT });
    writeFileSync(STAMP_FILE, sources);
  });
}
