import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { readUnitTests } from './scripts/test/marks.mjs';
import './scripts/test/state.mjs';

// Vitest would leave a token in the user's data folder.
process.env.XDG_DATA_HOME = process.env.XDG_STATE_HOME;

/** Tests that start real kiosks. They take minutes. */
const LIVE = '**/*.live.test.ts';
/** The test that the simulator finds deliberately injected bugs. It is CPU-bound, so it runs alongside the mostly idle live tests. */
const RED = 'main/simulator/red.test.ts';
/** Live tests that load the machine, with busy processes, fifteen kiosks or a long log. Only the nightly run has them, one at a time after the others. */
const HEAVY = 'e2e/system/{busy,noVote,slowLinks}.live.test.ts';
/** Tests that need a new user, Wine or actionlint. */
const PLATFORMS = 'e2e/platforms/*.test.ts';
/** The real page against a real kiosk. The page can start only once in a process. */
const STORIES = 'renderer/stories.test.ts';
/** Restores timers, spies, environment variables and globals after each test. */
const RESTORE = 'shared/testing/restore.ts';

const UNIT_TESTS = readUnitTests();
/** Unit tests that `npm test` leaves to `npm test -- all`. scripts/marks.test.ts checks that each folder keeps a quick one. */
const SLOW_FILES = UNIT_TESTS.filter(({ isSlow }) => isSlow).map(({ file }) => file);
/** All its tests are nightly ones, and a file without a test fails. */
const NIGHTLY_FILE = 'main/reports/exports/workbook/libreOffice.test.ts';
const LEFT_OUT = process.env.QK_DEPTH === 'nightly' ? [] : [NIGHTLY_FILE, ...(process.env.QK_DEPTH === 'quick' ? SLOW_FILES : [])];
/** At night, a generated test tries up to 30 times as many cases. */
const TIMEOUT_FACTOR = process.env.QK_DEPTH === 'nightly' ? 10 : 1;

/**
 * Unit tests that need a process of their own, because they replace modules with `vi.mock`, change the state of the process, or measure
 * coverage from the first import on. All other unit tests share their workers, so that each module is loaded and compiled only once.
 */
const ISOLATED = [
  ...UNIT_TESTS.filter(({ mocksModules }) => mocksModules).map(({ file }) => file),
  'main/lib/progress.test.ts',
  'main/io/storage/owner.test.ts',
  'scripts/{checkout,dependencies,programs,scripts,dist/site,setup/*}.test.ts',
  STORIES,
  'main/io/printing/escpos/link.test.ts',
  'main/simulator/random.test.ts',
];

/** The files that take longest. If one of them started last, the other workers would be idle until it has finished. */
const SLOWEST =
  /\/(random|store|runtime|stories)\.test|(upgrade|kills|disks|reserves|terminal|repeats|network|cards)\.live|\/components\.ts/;

/** Runs the red variants and the other slowest files first, then all files that share workers in one block, because an isolated file would end a shared worker. */
class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId, project }: TestSpecification) =>
      moduleId.endsWith(RED) ? -1 : SLOWEST.test(moduleId) ? 0 : project.config.isolate ? 2 : 1;
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

export default defineConfig({
  test: {
    // On a busy machine, starting a process takes long. Only a test that hangs should time out.
    testTimeout: TIMEOUT_FACTOR * 120_000,
    hookTimeout: 60_000,
    expect: { poll: { timeout: 60_000 } },
    // Many tests wait for a disk or a timer, so three workers keep two cores busy.
    maxWorkers: 3,
    sequence: { sequencer: SlowestFirst },
    // Node can load the built page as it is.
    server: { deps: { external: [/\/out\/renderer\/assets\//] } },
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['{main,preload,shared,renderer,scripts,e2e}/**/*.test.ts'],
          exclude: [LIVE, RED, PLATFORMS, ...ISOLATED, ...LEFT_OUT],
          isolate: false,
          setupFiles: [RESTORE],
        },
      },
      {
        extends: true,
        test: {
          name: 'unit-components',
          include: [process.env.QK_DEPTH === 'quick' ? 'renderer/testing/components.ts' : 'renderer/**/*.test.tsx'],
          environment: 'happy-dom',
          isolate: false,
          setupFiles: [RESTORE, 'renderer/testing/setup.ts'],
        },
      },
      { extends: true, test: { name: 'unit-isolated', include: ISOLATED, exclude: [LIVE, ...LEFT_OUT], setupFiles: [RESTORE] } },
      {
        extends: true,
        test: { name: 'live', include: [`{main,e2e}/${LIVE}`, RED], exclude: [HEAVY], testTimeout: TIMEOUT_FACTOR * 240_000 },
      },
      {
        extends: true,
        test: {
          name: 'live-alone',
          include: process.env.QK_DEPTH === 'nightly' ? [HEAVY] : [],
          maxWorkers: 1,
          testTimeout: TIMEOUT_FACTOR * 240_000,
          sequence: { groupOrder: 1 },
        },
      },
      { extends: true, test: { name: 'platforms', include: [PLATFORMS] } },
    ],
  },
});
