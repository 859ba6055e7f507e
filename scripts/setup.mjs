import { spawnSync } from 'node:child_process';
import os from 'node:os';
import path from 'node:path';
import { assertBuilt, build, isReadyToRun } from './setup/build.mjs';
import { installDependencies } from './setup/dependencies.mjs';
import { makeUserFolder } from './setup/folders.mjs';
import { adviseInstall, findChromium, findMissingPackages, installSystemPackages } from './setup/libraries.mjs';
import { withLock } from './setup/lock.mjs';
import { electronFolder, IS_PACKAGE, ROOT } from './setup/paths.mjs';
import { confirm, DENIED_CODES, log, SetupError } from './setup/report.mjs';
import { FALLBACK_OFFER, installRuntime, isFallbackRuntime, isRuntimeFresh } from './setup/runtime.mjs';
import { ACTIONLINT, installTool, WINDOWS_NODE } from './setup/tools.mjs';
import { whyNoDisplay, windowEnvironment } from './start/display.mjs';
import { electronCommand, electronExecutable } from './start/electron.mjs';
import { whyNoSandbox } from './start/sandbox.mjs';

const PROBE_TIMEOUT_MS = 120_000;

/**
 * Installs and builds whatever is missing in this checkout. If another program is already doing so, it waits. Without needs, Node and npm
 * are enough. With them, root on Debian also gets their system packages.
 * @param {import('./setup/libraries.mjs').Need[]} needs
 * @throws SetupError if windows or virtual displays are needed, and can't be had
 */
export async function setup(needs = [], wantsFallback = false) {
  if (IS_PACKAGE) assertBuilt();
  else if (!isReadyToRun()) await withCheckoutLock(() => installDependencies().then(build));
  await installSystemPackages(needs.filter((need) => need !== 'a current browser'));
  if (findMissingPackages(...needs.filter((need) => need === 'windows' || need === 'virtual displays')).length > 0)
    throw new SetupError('Install them, and try again.');
  if (needs.includes('windows') && !isRuntimeFresh()) await withCheckoutLock(() => installRuntime(() => wantsFallback));
  if (needs.includes('a current browser') && isFallbackRuntime() && findChromium() === null)
    await installSystemPackages(['a current browser']);
  if (needs.includes('Node for Windows') && process.platform === 'linux' && process.arch === 'x64')
    for (const tool of [WINDOWS_NODE, ACTIONLINT]) await installTool(tool);
}

/**
 * Fetches Electron if a window could open, and tries it. It installs no system package. Call `setup` first.
 * @param {{ display?: { name: string } | null, mayAsk?: boolean, needsSandbox?: boolean }} options a virtual display to use instead of the
 *   user's own, whether a user at a terminal is offered the fallback runtime, and whether Chromium's sandbox must work
 * @returns {Promise<string | null>} null if a window can open, and otherwise the end of a line that says why not, and what helps
 */
export async function whyNoWindow({ display = null, mayAsk = false, needsSandbox = false }) {
  const env = windowEnvironment(display);
  const displayProblem = await whyNoDisplay(env);
  if (displayProblem !== null) return displayProblem;
  const missing = findMissingPackages('windows');
  if (missing.length > 0) return `system libraries are missing. ${adviseInstall(missing)}`;
  /** @type {Parameters<typeof installRuntime>[0]} */
  const ask = (problem, isAdvised) => mayAsk && isAdvised && confirm(`${problem}.\nFetch and run ${FALLBACK_OFFER}?`);
  try {
    if (!isRuntimeFresh()) await withCheckoutLock(() => installRuntime(ask));
  } catch (error) {
    if (error instanceof SetupError) return error.message.replace(/:?\n.*/s, '');
    throw error;
  }
  const sandboxProblem = needsSandbox ? whyNoSandbox(electronExecutable()) : null;
  if (sandboxProblem !== null) return `a real kiosk's window needs Chromium's sandbox, and ${sandboxProblem}`;
  // Only a start shows whether the display lets this user in.
  const { command, args } = electronCommand(path.join(ROOT, 'scripts', 'start', 'probe.cjs'));
  // A failed start may leave a core dump in its working directory.
  const options = { cwd: os.tmpdir(), env, timeout: PROBE_TIMEOUT_MS };
  const profile = path.join(electronFolder(), IS_PACKAGE ? '.' : '../.cache', 'probe');
  const { status, signal, stderr } = spawnSync(command, [...args, profile], { ...options, encoding: 'utf8', killSignal: 'SIGKILL' });
  const message = stderr?.split('\n').find((line) => line !== '' && !/\bd?bus\b/i.test(line));
  return status === 0 ? null : `Electron does not start here: ${message?.replace(/^\[.*?\] /, '') ?? signal ?? status}`;
}

/**
 * Runs `work` under a lock in out/, a folder that exists before node_modules and is never deleted. The npm package installs only Electron,
 * and has its lock in that folder.
 * @param {() => Promise<void>} work
 */
async function withCheckoutLock(work) {
  if (IS_PACKAGE)
    return withLock(makeUserFolder(electronFolder(), 'XDG_CACHE_HOME'), work, () =>
      log('Another program is fetching Electron; waiting ...'),
    );
  try {
    await withLock(path.join(ROOT, 'out'), work, () => log('Another program is installing the dependencies; waiting ...'));
  } catch (error) {
    const { code = '', path: file = ROOT } = /** @type {NodeJS.ErrnoException} */ (error);
    if (!DENIED_CODES.includes(code)) throw error;
    throw new SetupError(
      `The set-up is not complete, and can't write to ${file} (${code}): run it as the owner of ${ROOT}, or use a clone of your own.`,
    );
  }
}
