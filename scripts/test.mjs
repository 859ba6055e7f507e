import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { findChromium, hasDisplay, isDebianRoot } from './setup/libraries.mjs';
import { ROOT } from './setup/paths.mjs';
import { giveUp, say } from './setup/report.mjs';
import { isFallback } from './setup/runtime.mjs';
import { setup } from './setup.mjs';
import { startDisplay, windowEnvironment } from './start/display.mjs';
import { mayRunAgain, ofNemesis, ofPlaywright, ofVitest, settle, sum } from './test/counts.mjs';

const RESULTS = path.join(ROOT, 'test-results');

const HELP = `npm test                      install everything and run the quick tests: lint, types, unit, selling
npm test -- all               run all tests: lint, types, unit, live, platforms, e2e, nemesis
npm test -- lint types        run only these

  unit      every folder, with the simulator
  live      real kiosks without windows, and the red variants of the simulator
  platforms kiosks and npm scripts with Node for Windows under Wine, and actionlint
  selling   the main job in real windows, a part of e2e
  e2e       all tests with windows, and the packaged app
  nemesis   real kiosks with real faults, and a check of all answers

The last line has the totals. With CI=true, as root on Debian, a skipped test counts as a failure. If only one or two
tests fail, and none of them is random, they run again. A test that passes then is reported as flaky.
`;

/** Runs a program with the same Node as the kiosks, and passes on its output. Resolves with its exit status. */
function run(args, env = process.env) {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, args, { cwd: ROOT, stdio: ['ignore', 'inherit', 'inherit'], env });
    child.on('close', (code) => resolve(code ?? 1));
  });
}

function bin(...parts) {
  return path.join(ROOT, 'node_modules', ...parts);
}

/** A tool without counts is one test. */
async function yesOrNo(name, args) {
  const status = await run(args);
  return status === 0
    ? { passed: 1, failed: [], skipped: [] }
    : { passed: 0, failed: [{ name, reason: `exit status ${status}` }], skipped: [] };
}

/** A runner with a report file. If it crashes or runs nothing, it has failed. */
async function reporting(args, file, read, env) {
  rmSync(file, { force: true });
  const status = await run(args, env);
  let counts;
  try {
    counts = read(JSON.parse(readFileSync(file, 'utf8')));
  } catch (error) {
    say(`no report in ${path.relative(ROOT, file)}: ${error.message}`);
    return { passed: 0, failed: [{ name: path.basename(file), reason: 'no report' }], skipped: [] };
  }
  if (status !== 0 && counts.failed.length === 0)
    counts.failed.push({ name: path.basename(file), reason: `exit status ${status}, and no test that failed` });
  if (counts.passed + counts.failed.length + counts.skipped.length === 0)
    counts.failed.push({ name: path.basename(file), reason: 'nothing was run' });
  return counts;
}

/** Runs the tests. If only a few fail, they run again: the machine may have been too slow. */
async function twice(runOn) {
  const first = await runOn([]);
  if (!mayRunAgain(first)) return first;
  for (const { name, reason } of first.failed) say(`once more: ${name}: ${reason}`);
  return settle(first, await runOn([...new Set(first.failed.map(({ file }) => file))]));
}

/** Real kiosks with faults, for a short time: all kinds mixed, cuts of each minority of three and some of five, and reserves. */
const NEMESIS = [
  ['--runs', '2', '--seconds', '15', '--seed', '1'],
  ['--cuts', '3', '--seed', '1'],
  ['--cuts', '5', '--most', '10', '--seed', '1'],
  ['--reserves', '--seed', '2'],
];

const QUICK = ['lint', 'types', 'unit', 'selling'];
const ALL = ['lint', 'types', 'unit', 'live', 'platforms', 'e2e', 'nemesis'];

/** Runs a project of vitest.config.ts. */
async function vitest(project) {
  const file = path.join(RESULTS, `${project}.json`);
  const args = [
    bin('vitest', 'vitest.mjs'),
    'run',
    '--project',
    project,
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${file}`,
  ];
  return twice((files) => reporting([...args, ...files], file, ofVitest));
}

/** Runs tests with windows. On Linux two run at a time, each on a virtual display, so that they don't disturb the user's desktop. */
async function playwright(...which) {
  const file = path.join(RESULTS, 'e2e.json');
  const displays = process.platform === 'linux' ? [await startDisplay(), await startDisplay()] : [];
  try {
    const env = windowEnvironment(displays[0] ?? null);
    if (displays.length > 0) env.QK_DISPLAYS = displays.map(({ name }) => name).join();
    const args = [bin('@playwright', 'test', 'cli.js'), 'test'];
    const counts = await twice((files) =>
      reporting([...args, ...(files.length === 0 ? which : ['--last-failed'])], file, ofPlaywright, env),
    );
    if (isFallback() && findChromium() === null)
      counts.skipped.push({ name: 'the page in a current Chromium', reason: 'there is no Chromium here, and the runtime is an old one' });
    return counts;
  } finally {
    for (const display of displays) await display.stop();
  }
}

const RUNNERS = {
  lint: () => yesOrNo('lint', [bin('@biomejs', 'biome', 'bin', 'biome'), 'check', '--error-on-warnings', '.']),
  types: () => yesOrNo('types', [bin('typescript', 'bin', 'tsc'), '-p', '.']),
  unit: () => vitest('unit'),
  live: () => vitest('live'),
  platforms: () => vitest('platforms'),
  selling: () => playwright('selling.spec', '--project', isFallback() && findChromium() !== null ? 'chromium' : 'electron'),
  e2e: () => playwright(),
  nemesis: async () => {
    const file = path.join(RESULTS, 'nemesis.json');
    const all = [];
    for (const args of NEMESIS)
      all.push(await reporting([path.join(ROOT, 'out', 'main', 'nemesis.js'), ...args, '--report', file], file, ofNemesis));
    return sum(all);
  },
};

async function main() {
  const args = process.argv.slice(2);
  if (args.includes('--help')) {
    process.stdout.write(HELP);
    return 0;
  }
  let names = args;
  if (args.length === 0) names = QUICK;
  else if (args.length === 1 && args[0] === 'all') names = ALL;
  const unknown = names.find((word) => !Object.hasOwn(RUNNERS, word));
  if (unknown !== undefined) {
    say(`there is no runner "${unknown}"\n${HELP}`);
    return 2;
  }
  const has = (...some) => some.some((name) => names.includes(name));
  await setup({
    window: has('unit', 'selling', 'e2e'),
    virtualDisplay: process.platform === 'linux' || !hasDisplay(),
    faults: has('unit', 'live', 'nemesis'),
    printing: has('unit', 'e2e'),
    platforms: has('platforms'),
    browser: has('selling', 'e2e'),
  });
  mkdirSync(RESULTS, { recursive: true });
  const all = [];
  for (const name of names) {
    say(`\n== ${name}`);
    const began = performance.now();
    const counts = await RUNNERS[name]();
    say(
      `== ${name}: ${counts.passed} passed, ${counts.failed.length} failed, ${counts.skipped.length} skipped, ${((performance.now() - began) / 1000).toFixed(0)} s`,
    );
    all.push(counts);
  }
  const total = sum(all);
  for (const { name, reason } of total.failed) say(`failed: ${name}: ${reason}`);
  for (const { name, reason } of total.flaky) say(`flaky: ${name}: ${reason}`);
  for (const { name, reason } of total.skipped) say(`skipped: ${name}: ${reason}`);
  const strict = process.env.CI === 'true' && isDebianRoot() && total.skipped.length > 0;
  if (strict) say('With CI=true, skipped tests count as a failure.');
  process.stdout.write(
    `${total.passed} passed, ${total.failed.length} failed${total.flaky.length > 0 ? `, ${total.flaky.length} flaky` : ''}${total.skipped.length > 0 ? `, ${total.skipped.length} skipped` : ''}\n`,
  );
  return total.failed.length > 0 || strict ? 1 : 0;
}

main().then((status) => process.exit(status), giveUp);
