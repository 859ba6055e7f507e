import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { run } from './command.mjs';
import { ROOT, readJson } from './paths.mjs';
import { SetupError, step } from './report.mjs';

const NODE_MINIMUM = /** @type {const} */ ([20, 19]);
const STAMP_FILE = path.join(ROOT, 'node_modules', '.quorum-kiosk-lock');

/** @param {string} version for example "20.19.0" */
export function isNodeSupported(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return major > NODE_MINIMUM[0] || (major === NODE_MINIMUM[0] && minor >= NODE_MINIMUM[1]);
}

export function checkNode() {
  if (!isNodeSupported(process.versions.node)) {
    throw new SetupError(
      `Quorum Kiosk needs Node ${NODE_MINIMUM.join('.')} or later, this is ${process.versions.node}; install a current one and try again.`,
    );
  }
}

function hashLockFile() {
  return createHash('sha256')
    .update(readFileSync(path.join(ROOT, 'package-lock.json')))
    .digest('hex');
}

export function areDependenciesFresh() {
  return existsSync(STAMP_FILE) && readFileSync(STAMP_FILE, 'utf8') === hashLockFile() && isComplete();
}

/** Reports whether all packages that npm lists as installed really exist. An interrupted npm leaves some of them missing. */
function isComplete() {
  try {
    const { packages } = readJson(path.join(ROOT, 'node_modules', '.package-lock.json'));
    return Object.keys(packages).every((folder) => existsSync(path.join(ROOT, folder, 'package.json')));
  } catch {
    return false;
  }
}

export async function installDependencies() {
  if (areDependenciesFresh()) return;
  await step('dependencies (npm ci; half a minute or more)', async () => {
    await run('npm', ['ci', '--loglevel=error', '--no-audit', '--no-fund'], { cwd: ROOT });
    if (!isComplete()) throw new SetupError('npm ci ended, but packages are missing. Another npm may have removed them: try again.');
    writeFileSync(STAMP_FILE, hashLockFile());
  });
}
