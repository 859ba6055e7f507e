import { _electron, type ElectronApplication } from '@playwright/test';

/** Electron 33, the fallback runtime, crashed (SIGSEGV) in about one of 500 starts while Playwright attached its debugger. */
const CRASH_PATTERN = /Process failed to launch[\s\S]*signal=SIGSEGV/;

/**
 * Starts an Electron app, and retries once if the runtime crashes on launch. The app sees none of this machine's printers, only those of a
 * CUPS_SERVER that the test sets. Without one, tickets are saved as PDF files.
 */
export async function launch(overrides: NonNullable<Parameters<typeof _electron.launch>[0]>): Promise<ElectronApplication> {
  // On Linux, Chromium takes its language from LANGUAGE, not from --lang.
  const options = { ...overrides, env: { CUPS_SERVER: '/nowhere', ...overrides.env, LANGUAGE: 'en' } };
  try {
    return await _electron.launch(options);
  } catch (error) {
    if (!CRASH_PATTERN.test((error as Error).message)) throw error;
    process.stderr.write('the runtime crashed (SIGSEGV) while it was started: it is started once more\n');
    return _electron.launch(options);
  }
}
