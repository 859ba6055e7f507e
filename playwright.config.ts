import { defineConfig } from '@playwright/test';
import { findChromium } from './scripts/setup/libraries.mjs';
import { isFallback } from './scripts/setup/runtime.mjs';
import './scripts/test/state.mjs';

/**
 * The fallback runtime has an old Chromium. So a current one shows the pages, and Electron only runs what is its own: the protection of
 * the page, the packaged app, and tests with @electron in their title.
 */
const chromium: string | null = isFallback() ? findChromium() : null;

// Tests don't use this machine's printers. One that needs a printer starts its own.
delete process.env.CUPS_SERVER;

export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  // Two cores, several windows a test: one test at a time. What is flaky is told by scripts/test.mjs.
  workers: 1,
  fullyParallel: false,
  retries: 0,
  timeout: 90_000,
  expect: { timeout: 15_000 },
  forbidOnly: Boolean(process.env.CI),
  outputDir: 'test-results/e2e',
  reporter: [['list'], ['json', { outputFile: 'test-results/e2e.json' }]],
  projects: [
    { name: 'electron', ...(chromium === null ? {} : { grep: /@electron|exploits|packages/ }) },
    ...(chromium === null
      ? []
      : [
          {
            name: 'chromium',
            use: { launchOptions: { executablePath: chromium } },
            grepInvert: /@electron/,
            testIgnore: ['exploits/**', 'packages/**'],
          },
        ]),
  ],
});
