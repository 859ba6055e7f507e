import { createRequire } from 'node:module';
import { _electron, type ElectronApplication } from '@playwright/test';
import { hasSandbox, sandboxArguments } from '../../scripts/start/sandbox.mjs';
import { listPageArguments } from './chromium';
import { ROOT } from './process';
import { WAIT_TIMEOUT_MS } from './timeout';

interface LaunchOptions {
  /** Variables to add to the environment. */
  readonly env: Readonly<Record<string, string>>;
  /** Switches for the window, such as its size. */
  readonly switches?: readonly string[];
  /** A script to run in place of Electron. It must start Electron with the same arguments. */
  readonly executablePath?: string;
}

export const ELECTRON_PATH: string = createRequire(import.meta.url)('electron');

/** Electron 33, the fallback runtime, crashed (SIGSEGV) in about one of 500 starts while Playwright attached its debugger. */
const CRASH_PATTERN = /Process failed to launch[\s\S]*signal=SIGSEGV/;

/** Returns the command that runs the app of this checkout with `args`, without Playwright. */
export function buildAppCommand(args: readonly string[]): string[] {
  return [ELECTRON_PATH, ...sandboxArguments(ELECTRON_PATH), ROOT, ...args];
}

/**
 * Starts the app of this checkout in English, under the control of Playwright. It retries once if the runtime crashes on launch. The app
 * sees none of this machine's printers, only those of a CUPS_SERVER that the test sets. Without one, tickets are saved as PDF files.
 */
export async function launchApp(
  args: readonly string[],
  { env, switches = [], executablePath = ELECTRON_PATH }: LaunchOptions,
): Promise<ElectronApplication> {
  const options = {
    executablePath,
    chromiumSandbox: hasSandbox(ELECTRON_PATH),
    args: ['--lang=en-US', ...switches, ...listPageArguments(), ROOT, ...args],
    // On Linux, Chromium takes its language from LANGUAGE, not from --lang.
    env: { CUPS_SERVER: '/nowhere', ...process.env, ELECTRON_RENDERER_URL: '', LANGUAGE: 'en', ...env },
  };
  const app = await _electron.launch(options).catch((error: Error) => {
    if (!CRASH_PATTERN.test(error.message)) throw error;
    process.stderr.write('The runtime crashed (SIGSEGV) on launch. Starting it again.\n');
    return _electron.launch(options);
  });
  app.context().setDefaultTimeout(WAIT_TIMEOUT_MS);
  return app;
}
