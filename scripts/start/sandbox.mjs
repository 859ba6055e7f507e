import { spawnSync } from 'node:child_process';
import { log } from '../setup/report.mjs';
import { windowEnvironment } from './display.mjs';

const PROBE_TIMEOUT_MS = 30_000;
/** @type {boolean | undefined} */
let isAvailable;

/**
 * Reports whether this checkout's Electron can use Chromium's sandbox. If it can't, the first call says so in one line on standard error.
 * Only the demo, the tests and the benches call this. A packaged kiosk refuses to run without the sandbox.
 * @param {string} electron the path of the executable
 * @returns {boolean}
 */
export function hasSandbox(electron) {
  if (isAvailable === undefined) {
    const reason = whyNoSandbox(electron);
    if (reason !== null) log(`Running without Chromium's sandbox, because ${reason}. An installed kiosk always uses it.`);
    isAvailable = reason === null;
  }
  return isAvailable;
}

/** Returns the arguments that Electron needs to start on this machine: none, or --no-sandbox. @param {string} electron */
export function sandboxArguments(electron) {
  return hasSandbox(electron) ? [] : ['--no-sandbox'];
}

/**
 * Returns why the sandbox is unavailable, or null if it works. It finds out by starting Electron, because the answer depends on the
 * kernel, on AppArmor's profile for this particular executable, and on the SUID helper.
 * @param {string} electron
 */
export function whyNoSandbox(electron) {
  if (process.platform !== 'linux') return null;
  if (process.getuid?.() === 0) return 'it does not work for root';
  const { stderr } = spawnSync(electron, ['--ozone-platform=headless', '--version'], {
    // Run in /tmp, because a failed start may leave a core dump in the working directory.
    cwd: '/tmp',
    env: windowEnvironment(null),
    encoding: 'utf8',
    timeout: PROBE_TIMEOUT_MS,
    killSignal: 'SIGKILL',
  });
  return /FATAL.*(sandbox|zygote|credentials)/i.test(stderr ?? '') ? 'this system does not let it create user namespaces' : null;
}
