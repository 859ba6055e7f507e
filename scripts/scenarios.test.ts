import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { ROOT } from './setup/paths.mjs';

/** The scenario numbers, which test titles cite as S1, S2 and so on. LIVE_SCENARIOS are those that are tested with real kiosks. */
const SCENARIOS = Array.from({ length: 34 }, (_, index) => index + 1);
const LIVE_SCENARIOS = [1, 3, 11, 12, 13, 14, 15, 18, 19, 21, 22, 23, 25, 29, 31, 32, 33];
/** The scenarios that the simulator can't test, because they need real system calls, or real sockets and keys. */
const LIVE_ONLY_SCENARIOS = [11, 15];
/**
 * The scenario in which each possible minority is cut off. `npm test -- all` runs it in the fault injector (e2e/nemesis) with three and
 * with five real kiosks.
 */
const CUTS_SCENARIO = 25;

function readTestTitles(folder: string): string {
  return readdirSync(path.join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(test|spec)\.ts$/.test(name))
    .flatMap(
      (name) => readFileSync(path.join(ROOT, folder, name), 'utf8').match(/\b(?:it|test|describe)(?:\.\w+\([^)]*\))?\(\s*[^\n]*/g) ?? [],
    )
    .join('\n');
}

function filterMentioned(text: string, numbers: readonly number[]): readonly number[] {
  return numbers.filter((number) => new RegExp(`\\bS${number}\\b`).test(text));
}

describe('each scenario has a test with its number', () => {
  it('in the simulator, or with scripted messages', () => {
    const simulatedScenarios = SCENARIOS.filter((number) => !LIVE_ONLY_SCENARIOS.includes(number));
    expect(filterMentioned(['main/simulator', 'main/paxos'].map(readTestTitles).join('\n'), simulatedScenarios)).toEqual(
      simulatedScenarios,
    );
  });

  it('and many with real kiosks', () => {
    const liveTitles = ['main/kiosk', 'main/storage', 'main/mesh', 'main/window', 'e2e'].map(readTestTitles).join('\n');
    const expected = LIVE_SCENARIOS.filter((number) => number !== CUTS_SCENARIO);
    expect(filterMentioned(liveTitles, expected)).toEqual(expected);
    const testScript = readFileSync(path.join(ROOT, 'scripts', 'test.mjs'), 'utf8');
    for (const kiosks of [3, 5]) expect(testScript).toContain(`'--cuts', '${kiosks}'`);
  });
});
