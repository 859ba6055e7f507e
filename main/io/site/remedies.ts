import path from 'node:path';
import { workerData } from 'node:worker_threads';
import { appHomeFolder } from './folders';

/** The advice for files that a power cut may have left half saved. */
export const REPEAT_JOINING = 'if joining or starting over was interrupted, repeat it with a new code';

/** Reports whether this program is installed, rather than run from a source checkout. `--installed` simulates an installation. */
export function isInstalled(): boolean {
  // Only Electron's main thread can tell whether the app is installed, so it passes the answer to the worker thread.
  if (workerData?.isInstalled !== undefined) return workerData.isInstalled;
  return process.versions.electron !== undefined && (process.defaultApp !== true || process.argv.includes('--installed'));
}

/** Returns the command line that runs one of the tools, in a checkout or in an installation. */
export function toolCommand(program: string): string {
  if (!isInstalled()) return `npm run ${program} --`;
  return program === 'kiosk' ? 'quorum-kiosk' : `quorum-kiosk-tool ${program}`;
}

/**
 * Returns advice on how to replace a missing or damaged file. An installed kiosk has to start over.
 * @param file the missing or damaged file
 * @param manualAdvice the advice for a kiosk whose files are copied by hand
 */
export function replacementRemedy(file: string, manualAdvice: string): string {
  const isOwnFile = isInstalled() && path.resolve(file).startsWith(appHomeFolder() + path.sep);
  return isOwnFile ? 'let this kiosk start over' : manualAdvice;
}

/** Quotes a path for a command that the user is to type, if it has a space. Double quotes work in every shell. */
export function quotePath(file: string): string {
  return /\s/.test(file) ? `"${file}"` : file;
}
