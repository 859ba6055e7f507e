import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { ROOT } from '../setup/paths.mjs';

/**
 * Converts the runners' JSON reports to common counts.
 * @typedef {{ name: string, reason: string, file?: string | undefined }} TestOutcome file: the failed test's file, if known
 * @typedef {{ passed: number, failed: TestOutcome[], flaky?: TestOutcome[], skipped: TestOutcome[], seconds?: Record<string, number> }} Counts
 *   seconds: the time that the tests of each file have taken, by its path in the checkout
 */

const NO_REASON = 'no reason given';

/** Returns the first line of a message, without terminal colours. @param {string | undefined} message */
function firstLine(message) {
  const plainText = stripVTControlCharacters(message ?? '').trim();
  return plainText.split('\n')[0] || NO_REASON;
}

/**
 * @param {Required<Counts>} counts
 * @param {string} file
 */
function addTime({ seconds }, file, ms = 0) {
  seconds[file] = (seconds[file] ?? 0) + ms / 1_000;
}

/**
 * @typedef {{ status: string, fullName: string, duration?: number, failureMessages?: string[], meta?: { skipReason?: string } }} VitestTest
 * @param {{ testResults: { status: string, name: string, message?: string, assertionResults: VitestTest[] }[] }} report
 */
export function countVitest(report) {
  const counts = sumCounts([]);
  for (const file of report.testResults) {
    // If a file could not be loaded, or its beforeAll or afterAll has failed, no test fails. So count the file itself as a failure.
    const isBroken = file.status === 'failed' && file.assertionResults.every(({ status }) => status !== 'failed');
    if (isBroken) counts.failed.push({ name: file.name, reason: firstLine(file.message), file: file.name });
    for (const test of file.assertionResults) {
      addTime(counts, path.relative(ROOT, file.name), test.duration);
      if (test.status === 'passed') counts.passed += 1;
      else if (test.status === 'failed')
        counts.failed.push({ name: test.fullName, reason: firstLine(test.failureMessages?.[0]), file: file.name });
      else if (!isBroken) counts.skipped.push({ name: test.fullName, reason: test.meta?.skipReason ?? NO_REASON });
    }
  }
  return counts;
}

/**
 * @typedef {{ message?: string }} PlaywrightError
 * @typedef {{ status: string, projectName?: string, annotations?: { type: string, description?: string }[], results?: { duration?: number, error?: PlaywrightError }[] }} PlaywrightTest
 * @typedef {{ suites?: Suite[], specs?: { title: string, file?: string, tests: PlaywrightTest[] }[] }} Suite
 * @param {{ suites: Suite[], errors?: PlaywrightError[] }} report
 */
export function countPlaywright(report) {
  const counts = sumCounts([]);
  /** @param {Suite} suite */
  const visit = (suite) => {
    for (const child of suite.suites ?? []) visit(child);
    for (const spec of suite.specs ?? []) {
      for (const test of spec.tests) {
        const name = `${spec.title} (${test.projectName})`;
        addTime(counts, `e2e/${spec.file}`, test.results?.at(-1)?.duration);
        if (test.status === 'skipped')
          counts.skipped.push({
            name,
            reason: test.annotations?.find(({ type }) => type === 'skip')?.description ?? NO_REASON,
          });
        else if (test.status === 'expected') counts.passed += 1;
        else counts.failed.push({ name, reason: firstLine(test.results?.at(-1)?.error?.message), file: spec.file });
      }
    }
  };
  for (const suite of report.suites) visit(suite);
  for (const error of report.errors ?? []) counts.failed.push({ name: 'playwright', reason: firstLine(error.message) });
  return counts;
}

/**
 * Counts the results in a nemesis report. Each run counts as one test, and faults that can't be injected here count as skipped.
 * @param {{ ok: boolean, seed: number, report?: string, missing: string[] }[]} report
 */
export function countNemesis(report) {
  const missingFaults = new Set(report.flatMap((run) => run.missing));
  return {
    passed: report.filter(({ ok }) => ok).length,
    failed: report
      .filter(({ ok }) => !ok)
      .map(({ seed, report: details }) => ({ name: `nemesis, seed ${seed}`, reason: firstLine(details) })),
    skipped: [...missingFaults].map((reason) => ({ name: 'nemesis', reason })),
  };
}

/** The maximum number of failed tests that are retried. If more fail, a slow machine is not a likely cause. */
const RETRIED_TESTS_MAX = 2;

/**
 * Reports whether the failed test files may be retried. That requires only a few failures, all in known files, and none in a test with
 * random seeds, because a retry with another seed would hide the bug.
 * @param {Counts} counts
 */
export function canRetry({ failed }) {
  return (
    failed.length > 0 &&
    failed.length <= RETRIED_TESTS_MAX &&
    failed.every(({ name, reason, file }) => file !== undefined && !/\bseed\b/i.test(`${name} ${reason}`))
  );
}

/**
 * Combines the results of a run and its retry. A test that passed only in the retry counts as flaky, and one that failed in the retry
 * counts as failed.
 * @param {Counts} first
 * @param {Counts} second the results of retrying the files that had failures
 * @returns {Counts}
 */
export function mergeRetry(first, second) {
  const failedAgain = new Set(second.failed.map(({ name }) => name));
  const flaky = first.failed.filter(({ name }) => !failedAgain.has(name));
  const newSkips = second.skipped.filter(({ name }) => !first.skipped.some((test) => test.name === name));
  return { ...first, failed: second.failed, flaky, skipped: [...first.skipped, ...newSkips] };
}

/**
 * @param {Counts[]} results
 * @returns {Required<Counts>}
 */
export function sumCounts(results) {
  return {
    passed: results.reduce((total, { passed }) => total + passed, 0),
    failed: results.flatMap(({ failed }) => failed),
    flaky: results.flatMap(({ flaky }) => flaky ?? []),
    skipped: results.flatMap(({ skipped }) => skipped),
    seconds: Object.assign({}, ...results.map(({ seconds }) => seconds)),
  };
}
