import path from 'node:path';
import { workerData } from 'node:worker_threads';
import { appHomeFolder } from './folders';

/** The advice for files that a power cut may have left half saved. */
export const REPEAT_JOINING = 'if joining or starting over was interrupted, repeat it with a new code';

/**
 * Reports whether this program belongs to a machine that is set up as one kiosk, rather than to a source checkout. The npm package says so
 * with `--installed` (scripts/package.mjs), and so do tests.
 */
export function isInstalled(): boolean {
  // Only Electron's main thread can tell whether the app is installed, so it passes the answer to the worker thread.
  if (workerData?.isInstalled !== undefined) return workerData.isInstalled;
  if (process.versions.electron === undefined) return process.argv[2] === '--installed';
  return process.defaultApp !== true || process.argv.includes('--installed');
}

/** Returns what the user types to start the npm package, such as `npx quorum-kiosk`, if that has started this program. */
export function packageCommand(): string | undefined {
  return process.env.QUORUM_KIOSK_COMMAND;
}

/** Returns what starts the app of an installer, and what starts its tools. Only the .deb has them on the PATH. */
export function installedCommands({ platform, execPath, env }: Pick<NodeJS.Process, 'platform' | 'execPath' | 'env'> = process): {
  readonly app: string;
  readonly tool: string;
} {
  const { dirname, join, basename } = platform === 'win32' ? path.win32 : path.posix;
  if (!/^quorum.kiosk/i.test(basename(execPath)) || dirname(execPath) === '/opt/quorum-kiosk')
    return { app: 'quorum-kiosk', tool: 'quorum-kiosk-tool' };
  // The files of an AppImage exist only while it runs.
  if (env.APPIMAGE) return { app: quotePath(env.APPIMAGE), tool: `${quotePath(env.APPIMAGE)} --ozone-platform=headless --tool` };
  const tool = quotePath(join(dirname(execPath), platform === 'darwin' ? '../Resources' : '.', 'quorum-kiosk-tool'));
  // Without `--`, Electron on Windows exits silently if another argument follows one like `gate1:7402`.
  return { app: `${quotePath(execPath)}${platform === 'win32' ? ' --' : ''}`, tool };
}

/** Returns the command line that runs one of the tools, in a checkout, in the npm package or in an installation. */
export function toolCommand(program: string): string {
  const own = packageCommand();
  if (!isInstalled()) return own === undefined ? `npm run ${program} --` : `${own} ${program}`;
  return program === 'kiosk' ? (own ?? installedCommands().app) : `${own ?? installedCommands().tool} ${program}`;
}

/** Returns the command that opens the demo. */
export function demoCommand(): string {
  return packageCommand() ?? 'npm start';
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
