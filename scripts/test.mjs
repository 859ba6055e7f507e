import { existsSync, mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { findChromium, findProgram, isDebianRoot } from './setup/libraries.mjs';
import { exitWithUsage, parseOptions } from './setup/options.mjs';
import { builtProgramPath, PLAYWRIGHT, ROOT, readJson } from './setup/paths.mjs';
import { runNode, runNodeQuietly } from './setup/processes.mjs';
import { errorMessage, exitWithError, log } from './setup/report.mjs';
import { isFallbackRuntime } from './setup/runtime.mjs';
import { setup, whyNoWindow } from './setup.mjs';
import { startDisplay, whyNoDisplay, windowEnvironment } from './start/display.mjs';
import { canRetry, countNemesis, countPlaywright, countVitest, mergeRetry, sumCounts } from './test/counts.mjs';
import { findRunner, findTestFiles } from './test/files.mjs';

/** @typedef {import('./test/counts.mjs').Counts} Counts */

const RESULTS_FOLDER = path.join(ROOT, 'test-results');

const HELP = `npm test                      the quick tests, which need only Node and npm: lint, types, a sample of unit, story, and selling
                              where a window can open
npm test -- all               lint, types, unit, live, platforms, e2e and nemesis; as root on Debian, it installs their tools
npm test -- lint types        only these, as deep as in all
npm test -- pool.test.ts      a test file, by its name or path, or all tests in a folder

  unit      every folder, with the simulator
  story     what npm start plays as text: five real kiosks, a crash and a partition
  live      real kiosks without windows, and the red variants of the simulator
  platforms npm start and npm test as a new user without a display, the npm package, kiosks under Wine, and actionlint
  selling   one sale, printed and seen in three real windows; a part of e2e
  e2e       tests with windows, and the packaged app
  long      the long tests with windows, which only the nightly run has
  nemesis   real kiosks with real faults, and a check of all answers

The last line has the totals. If only one or two tests fail, and none of them is random, they run again. A test that
passes then is reported as flaky. With CI=true, as root on Debian, a skipped test of a named group counts as a failure.
`;

/** @param {string[]} parts */
function modulePath(...parts) {
  return path.join(ROOT, 'node_modules', ...parts);
}

/**
 * Runs a tool that writes no report file, such as the linter. The whole run counts as one test.
 * @param {string} name
 * @param {string[]} args
 */
async function runCheck(name, args) {
  const status = await runTool(args);
  return status === 0
    ? { passed: 1, failed: [], skipped: [] }
    : { passed: 0, failed: [{ name, reason: `exit status ${status}` }], skipped: [] };
}

/**
 * Runs a test runner and reads the counts from its report file. A runner that crashes or runs no tests counts as a failure.
 * @param {string[]} args
 * @param {string} file
 * @param {(report: any) => Counts} countResults
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {Promise<Counts>}
 */
async function runWithReport(args, file, countResults, env) {
  rmSync(file, { force: true });
  const status = await runTool(args, env);
  let counts;
  try {
    counts = countResults(readJson(file));
  } catch (error) {
    log(`no report in ${path.relative(ROOT, file)}: ${errorMessage(error)}`);
    return { passed: 0, failed: [{ name: path.basename(file), reason: 'no report' }], skipped: [] };
  }
  if (status !== 0 && counts.failed.length === 0)
    counts.failed.push({ name: path.basename(file), reason: `exit status ${status}, and no test that failed` });
  if (counts.passed + counts.failed.length + counts.skipped.length === 0)
    counts.failed.push({ name: path.basename(file), reason: 'nothing was run' });
  return counts;
}

/**
 * Runs the tests. If only a few fail, their files are run once more, because the machine may just have been too slow.
 * @param {(files: string[]) => Promise<Counts>} runFiles
 */
async function runWithRetry(runFiles) {
  const first = await runFiles([]);
  if (!canRetry(first)) return first;
  for (const { name, reason } of first.failed) log(`once more: ${name}: ${reason}`);
  return mergeRetry(first, await runFiles([...new Set(first.failed.flatMap(({ file }) => file ?? []))]));
}

/**
 * The arguments of the short fault-injection (nemesis) runs, in groups. The runs in a group are started together, because each leaves the
 * processor mostly idle.
 */
const NEMESIS_RUNS = [
  [
    ['--runs', '1', '--seconds', '15', '--seed', '1'],
    ['--cuts', '5', '--most', '4', '--seed', '1'],
  ],
  [
    ['--cuts', '3', '--most', '4', '--seed', '1'],
    ['--reserves', '--seed', '2'],
  ],
];

/** Many tests with windows wait for a timeout or an election, so it takes three workers to keep two cores busy. */
const WINDOW_WORKERS = 3;

const QUICK_RUNNERS = ['lint', 'types', 'unit', 'story', 'selling'];
const ALL_RUNNERS = ['lint', 'types', 'unit', 'live', 'platforms', 'e2e', 'nemesis'];

/** Without arguments, `npm test` runs few seeds and a sample of each matrix, and prints little. See shared/testing/depth.ts. */
const isQuick = process.argv.length === 2;
if (isQuick) process.env.QK_DEPTH = 'quick';
const runTool = isQuick ? runNodeQuietly : runNode;

/**
 * Runs the projects of vitest.config.ts whose names begin with `project`.
 * @param {string} project
 * @param {string[]} chosen the files to run, or none for all
 */
async function runVitest(project, chosen) {
  const file = path.join(RESULTS_FOLDER, `${project}.json`);
  const reporters = [
    `--reporter=${isQuick ? 'minimal' : 'default'}`,
    '--silent=passed-only',
    '--reporter=json',
    `--outputFile.json=${file}`,
  ];
  const args = [modulePath('vitest', 'vitest.mjs'), 'run', '--project', `${project}*`, ...reporters];
  return runWithRetry((files) => runWithReport([...args, ...(files.length === 0 ? chosen : files)], file, countVitest));
}

/**
 * Runs tests with windows. If Xvfb is there, several run at a time, each on a virtual display, and leave the user's desktop alone.
 * @param {number} workers
 * @param {string[]} filters
 * @returns {Promise<Counts>}
 */
async function runPlaywright(workers, ...filters) {
  const file = path.join(RESULTS_FOLDER, 'e2e.json');
  const displays = [];
  while (process.platform === 'linux' && findProgram('Xvfb') !== null && displays.length < workers) displays.push(await startDisplay());
  try {
    const [display = null] = displays;
    const reason = await whyNoWindow({ display });
    if (reason !== null && !isQuick) return { passed: 0, failed: [{ name: 'windows', reason }], skipped: [] };
    if (reason !== null) {
      log(`The sale in real windows (npm test -- selling) is left out, because ${reason}`);
      return { passed: 0, failed: [], skipped: [] };
    }
    const env = windowEnvironment(display);
    if (displays.length > 0) env.QK_DISPLAYS = displays.map(({ name }) => name).join();
    const counts = await runWithRetry((files) =>
      runWithReport([PLAYWRIGHT, 'test', ...(files.length === 0 ? filters : ['--last-failed'])], file, countPlaywright, env),
    );
    if (workers > 1 && isFallbackRuntime() && findChromium() === null)
      counts.skipped.push({ name: 'the page in a current Chromium', reason: 'there is no Chromium here, and the runtime is an old one' });
    return counts;
  } finally {
    for (const display of displays) await display.stop();
  }
}

/** @param {string[]} args */
function runNemesis(args) {
  const file = path.join(RESULTS_FOLDER, `nemesis${args.join('')}.json`);
  return runWithReport([builtProgramPath('nemesis'), ...args, '--report', file], file, countNemesis);
}

async function runLint() {
  if (process.platform === 'win32' && !existsSync(path.join(process.env.SystemRoot ?? '', 'System32', 'vcruntime140.dll')))
    return { passed: 0, failed: [], skipped: [{ name: 'lint', reason: "Biome needs Microsoft's Visual C++ Redistributable" }] };
  return runCheck('lint', [modulePath('@biomejs', 'biome', 'bin', 'biome'), 'check', '--error-on-warnings', '.']);
}

/** @satisfies {Record<string, (files: string[]) => Promise<Counts>>} */
const RUNNERS = {
  lint: runLint,
  types: () => runCheck('types', [modulePath('typescript', 'bin', 'tsc'), '--build', '--force']),
  unit: (files) => runVitest('unit', files),
  live: (files) => runVitest('live', files),
  platforms: (files) => runVitest('platforms', files),
  story: () => runCheck('story', [builtProgramPath('story')]),
  selling: () => runPlaywright(1, 'selling.spec', '--grep', 'golden path'),
  e2e: (files) => runPlaywright(WINDOW_WORKERS, ...(files.length === 0 ? ['--grep-invert', '@nightly'] : files)),
  long: () => runPlaywright(WINDOW_WORKERS, '--grep', '@nightly'),
  nemesis: async () => {
    const results = [];
    for (const group of NEMESIS_RUNS) results.push(...(await Promise.all(group.map(runNemesis))));
    return sumCounts(results);
  },
};

/** @type {import('./setup/libraries.mjs').Need[]} */
const WINDOW_NEEDS = ['windows', 'virtual displays', 'faults', 'printing', 'desktops', 'a current browser'];
/** The system packages of a runner that is asked for by name. @type {Record<string, import('./setup/libraries.mjs').Need[]>} */
const NEEDS = {
  unit: ['faults', 'printing'],
  live: ['faults'],
  platforms: ['Node for Windows', 'windows', 'virtual displays', 'faults'],
  selling: (await whyNoDisplay()) === null ? ['windows'] : ['windows', 'virtual displays'],
  e2e: WINDOW_NEEDS,
  long: WINDOW_NEEDS,
  nemesis: ['faults'],
};

/**
 * Returns the runners that the arguments ask for, each with its files. A runner without files runs all that it has.
 * @param {string[]} args
 */
function chooseRunners(args) {
  let words = args;
  if (args.length === 0) words = QUICK_RUNNERS;
  else if (args.length === 1 && args[0] === 'all') words = ALL_RUNNERS;
  /** @type {Map<string, string[]>} */
  const runners = new Map(words.filter((word) => Object.hasOwn(RUNNERS, word)).map((name) => [name, []]));
  for (const word of words.filter((other) => !runners.has(other))) {
    const files = findTestFiles(word, process.env.INIT_CWD ?? '.');
    if (files.length === 0) exitWithUsage('npm test', `"${word}" is not a runner, a test file or a folder with tests`);
    for (const file of files) {
      const name = findRunner(file);
      if (!words.includes(name)) runners.set(name, [...(runners.get(name) ?? []), file]);
    }
  }
  return runners;
}

async function main() {
  const runners = chooseRunners(parseOptions('npm test', HELP, { allowPositionals: true }).positionals);
  await setup(isQuick ? [] : [...new Set([...runners.keys()].flatMap((name) => NEEDS[name] ?? []))]);
  mkdirSync(RESULTS_FOLDER, { recursive: true });
  const results = [];
  for (const [name, files] of runners) {
    log(isQuick ? `== ${name} ...` : `\n== ${name}`);
    const startedAt = performance.now();
    const counts = await RUNNERS[/** @type {keyof typeof RUNNERS} */ (name)](files);
    log(
      `== ${name}: ${counts.passed} passed, ${counts.failed.length} failed, ${counts.skipped.length} skipped, ${((performance.now() - startedAt) / 1000).toFixed(0)} s`,
    );
    results.push(counts);
  }
  const total = sumCounts(results);
  const slowest = Object.entries(total.seconds).sort(([, a], [, b]) => b - a);
  if (!isQuick && slowest.length > 0) log('\nThe slowest files, with the sum of the times of their tests:');
  for (const [file, seconds] of isQuick ? [] : slowest.slice(0, 10)) log(`${seconds.toFixed(0).padStart(6)} s  ${file}`);
  for (const { name, reason } of total.failed) log(`failed: ${name}: ${reason}`);
  for (const { name, reason } of total.flaky) log(`flaky: ${name}: ${reason}`);
  for (const { name, reason } of total.skipped) log(`skipped: ${name}: ${reason}`);
  const failOnSkips = !isQuick && process.env.CI === 'true' && isDebianRoot() && total.skipped.length > 0;
  if (failOnSkips) log('With CI=true, skipped tests count as a failure.');
  process.stdout.write(
    `${total.passed} passed, ${total.failed.length} failed${total.flaky.length > 0 ? `, ${total.flaky.length} flaky` : ''}${total.skipped.length > 0 ? `, ${total.skipped.length} skipped` : ''}\n`,
  );
  return total.failed.length > 0 || failOnSkips ? 1 : 0;
}

main().then((status) => process.exit(status), exitWithError);
