import { defineConfig } from '@playwright/test';
import { WAIT_TIMEOUT_MS } from './e2e/harness/timeout';
import { findChromium } from './scripts/setup/libraries.mjs';
import { isFallbackRuntime } from './scripts/setup/runtime.mjs';
import './scripts/test/state.mjs';
import { DEPTH } from './shared/testing/depth';

/** A current Chromium that shows the pages if Electron is the old fallback runtime. `npm test`, and exploit, package and @electron tests, don't use it. */
const chromium: string | null = isFallbackRuntime() && DEPTH !== 'quick' ? findChromium() : null;

/** Like the app, it draws without a GPU. A test's page does not live long enough to repay V8's optimising compilers. */
const CHROMIUM_SWITCHES = ['--disable-gpu', '--js-flags=--no-turbofan --no-maglev'];

// Keep the tests away from this machine's print server. A test that needs a printer starts its own.
delete process.env.CUPS_SERVER;

/**
 * The virtual displays that scripts/test.mjs has started. There is one worker for each, so that no test takes the focus from a window of
 * another one. Without them, one worker uses the current display.
 */
const displays = process.env.QK_DISPLAYS?.split(',') ?? [];
const display = displays[Number(process.env.TEST_PARALLEL_INDEX)];
// A worker that starts Playwright again passes on only its own display.
if (display !== undefined) Object.assign(process.env, { DISPLAY: display, QK_DISPLAYS: display });

export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  workers: Math.max(1, displays.length),
  // Hand out single tests instead of whole files, so that no worker is idle while another one finishes a long file.
  fullyParallel: true,
  // Playwright does not retry, because scripts/test.mjs reruns failed tests itself and reports those that then pass as flaky.
  retries: 0,
  // The timeouts are generous, because up to ten windows share two cores. Only a test that hangs should time out.
  timeout: 600_000,
  expect: { timeout: WAIT_TIMEOUT_MS },
  // These apply to a Chromium that is launched or connected to, but not to Electron; see `launchApp`.
  use: { actionTimeout: WAIT_TIMEOUT_MS, navigationTimeout: WAIT_TIMEOUT_MS },
  forbidOnly: Boolean(process.env.CI),
  outputDir: 'test-results/e2e',
  reporter: [[DEPTH === 'quick' ? 'dot' : 'list'], ['json', { outputFile: 'test-results/e2e.json' }]],
  projects: [
    // These tests all build in release/, so only one of them can run at a time.
    { name: 'packages', testMatch: 'packages/*.spec.ts', workers: 1, fullyParallel: false },
    // An Electron that is current needs no stand-in, so it leaves out currentChromium.spec.ts.
    {
      name: 'electron',
      testIgnore: ['packages/**', 'currentChromium.spec.ts'],
      ...(chromium === null ? {} : { grep: /@electron|exploits/ }),
    },
    ...(chromium === null
      ? []
      : [
          {
            name: 'chromium',
            use: { launchOptions: { executablePath: chromium, args: CHROMIUM_SWITCHES } },
            grepInvert: /@electron/,
            testIgnore: ['exploits/**', 'packages/**'],
          },
        ]),
  ],
});
