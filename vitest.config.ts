import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import './scripts/test/state.mjs';

/** Tests that start real kiosks. They take minutes. */
const LIVE = '**/*.live.test.ts';
/** Checks that the simulator finds faults that are put in on purpose. It takes minutes too, and computes while the live tests wait. */
const RED = 'main/simulator/red.test.ts';
/** Tests that need Wine or actionlint. */
const PLATFORMS = 'e2e/platforms/*.test.ts';

/** The files that take longest. If one of them started last, the other workers would be idle until it has finished. */
const SLOWEST = /simulator\/(random|red)\.test|(kills|disks|slowLinks|upgrade)\.live/;

class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => (SLOWEST.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

export default defineConfig({
  test: {
    // On a busy machine, starting a process takes long. Only a test that hangs should time out.
    testTimeout: 120_000,
    hookTimeout: 60_000,
    expect: { poll: { timeout: 30_000 } },
    maxWorkers: 2,
    sequence: { sequencer: SlowestFirst },
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['{main,preload,shared,renderer,scripts,bench,e2e}/**/*.test.{ts,tsx}'],
          exclude: [LIVE, RED, PLATFORMS],
        },
      },
      { extends: true, test: { name: 'live', include: [`{main,e2e}/${LIVE}`, RED] } },
      { extends: true, test: { name: 'platforms', include: [PLATFORMS] } },
    ],
  },
});
