import path from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../setup/paths.mjs';
import { findRunner, findTestFiles } from './files.mjs';

const THIS_FILE = 'scripts/test/files.test.ts';

it.each([
  [THIS_FILE, '.'],
  [path.join(ROOT, THIS_FILE), 'docs'],
  ['test/files.test.ts', '.'],
  ['files.test.ts', 'scripts/test'],
  ['./scripts/test/', '.'],
  ['.', 'scripts/test'],
])('%s, typed in %s, names only this file', (word, from) => {
  expect(findTestFiles(word, path.join(ROOT, from))).toEqual([THIS_FILE]);
});

it('a bare name finds every file of that name', () => {
  expect(findTestFiles('files.test.ts', ROOT)).toEqual(expect.arrayContaining([THIS_FILE, 'main/io/storage/files.test.ts']));
});

it.each(['scripts/tes', 'iles.test.ts', 'scripts/test/files.mjs', 'docs'])('%s names no test', (word) => {
  expect(findTestFiles(word, ROOT)).toEqual([]);
});

it.each([
  ['pool.test.ts', 'unit'],
  ['CheckIn.test.tsx', 'unit'],
  ['kills.live.test.ts', 'live'],
  ['red.test.ts', 'live'],
  ['workflow.test.ts', 'platforms'],
  ['selling.spec.ts', 'e2e'],
])('%s belongs to the runner %s', (name, runner) => {
  expect(findTestFiles(name, ROOT).map(findRunner)).toEqual([runner]);
});
