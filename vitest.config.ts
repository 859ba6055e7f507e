import { defineConfig } from 'vitest/config';
import './scripts/test/state.mjs';

/** Tests that start real kiosks. They take minutes. */
const LIVE = '**/*.live.test.ts';
/** Tests that need Wine or actionlint. */
const PLATFORMS = 'e2e/platforms/*.test.ts';

export default defineConfig({
  test: {
    // On a busy machine, starting a process takes long. Only a test that hangs should time out.
    testTimeout: 120_000,
    hookTimeout: 60_000,
    expect: { poll: { timeout: 30_000 } },
    maxWorkers: 2,
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['{main,preload,shared,renderer,scripts,bench,e2e}/**/*.test.{ts,tsx}'],
          exclude: [LIVE, PLATFORMS],
        },
      },
      { extends: true, test: { name: 'live', include: [`{main,e2e}/${LIVE}`] } },
      { extends: true, test: { name: 'platforms', include: [PLATFORMS] } },
    ],
  },
});
