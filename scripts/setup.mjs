import path from 'node:path';
import { build, isBuildFresh } from './setup/build.mjs';
import { areDependenciesFresh, checkNode, installDependencies } from './setup/dependencies.mjs';
import {
  findMissingPackages,
  hasDisplay,
  installBrowser,
  installDesktops,
  installFaultTools,
  installLibraries,
  installPrintTools,
  installWine,
} from './setup/libraries.mjs';
import { withLock } from './setup/lock.mjs';
import { ROOT } from './setup/paths.mjs';
import { exitWithError, log, SetupError } from './setup/report.mjs';
import { installRuntime, isFallbackRuntime, isRuntimeFresh } from './setup/runtime.mjs';
import { ACTIONLINT, installTool, WINDOWS_NODE } from './setup/tools.mjs';

/**
 * Installs and builds whatever is missing in this checkout. If another program is already doing so, it waits.
 * @param {{ window: boolean, virtualDisplay?: boolean, faults?: boolean, printing?: boolean, browser?: boolean, platforms?: boolean,
 *   desktops?: boolean }} needs
 *   `window` installs Electron and its system libraries. `virtualDisplay` adds Xvfb, even if there is a real display. `faults`, `printing`,
 *   `platforms` and `desktops` install the tools for those tests. `browser` installs a current Chromium if Electron is the fallback runtime.
 */
export async function setup({
  window,
  virtualDisplay = !hasDisplay(),
  faults = false,
  printing = false,
  browser = false,
  platforms = false,
  desktops = false,
}) {
  checkNode();
  if (!isReady(window, virtualDisplay)) {
    await withCheckoutLock(async () => {
      await installDependencies();
      if (window) {
        await installLibraries(virtualDisplay);
        await installRuntime();
      }
      await build();
    });
  }
  if (faults) await installFaultTools();
  if (printing) await installPrintTools();
  if (desktops) await installDesktops();
  if (browser && isFallbackRuntime()) await installBrowser();
  if (platforms && process.platform === 'linux' && process.arch === 'x64') {
    await installWine();
    for (const tool of [WINDOWS_NODE, ACTIONLINT]) await installTool(tool);
  }
}

/**
 * @param {boolean} window
 * @param {boolean} virtualDisplay
 */
function isReady(window, virtualDisplay) {
  return areDependenciesFresh() && isBuildFresh() && (!window || (isRuntimeFresh() && findMissingPackages(virtualDisplay).length === 0));
}

/** Runs `work` under a lock in out/, a folder that exists before node_modules and is never deleted. @param {() => Promise<void>} work */
async function withCheckoutLock(work) {
  try {
    await withLock(path.join(ROOT, 'out'), work, () => log('Another program is installing the dependencies; waiting ...'));
  } catch (error) {
    const { code = '', path: file = ROOT } = /** @type {NodeJS.ErrnoException} */ (error);
    if (!['EACCES', 'EPERM', 'EROFS'].includes(code)) throw error;
    throw new SetupError(
      `The set-up is not complete, and can't write to ${file} (${code}): run it as the owner of ${ROOT}, or use a clone of your own.`,
    );
  }
}

if (process.argv[1] === import.meta.filename) setup({ window: true }).catch(exitWithError);
