/** Vitest fails a file in which no test runs. So each file that is not marked as slow has a test in `npm test`. */

import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { withSlashes } from '../shared/testing/platform';
import { ROOT } from './setup/paths.mjs';
import { readUnitTests } from './test/marks.mjs';

const { dirname, join } = path.posix;
const tests = readUnitTests();
const quickTests = tests.filter(({ isSlow }) => !isSlow);
const quickFolders = new Set(quickTests.map(({ file }) => dirname(file)));

it('every folder of the product that has unit tests has one in npm test', () => {
  const folders = new Set(tests.map(({ file }) => dirname(file)).filter((folder) => !/^(e2e|scripts)\b|\/testing\b/.test(folder)));
  expect(folders.size).toBeGreaterThan(80);
  expect([...folders].filter((folder) => !quickFolders.has(folder))).toEqual([]);
});

it('every part of the main process has a test in npm test, or is imported by one or by its subject', () => {
  const parts = new Set(globSync('main/*/*/*.ts', { cwd: ROOT }).map((file) => dirname(withSlashes(file))));
  const tested = quickTests.flatMap(({ file, text }) => {
    const subject = path.join(ROOT, file.replace('.test.', '.'));
    const imports = `${text}${existsSync(subject) ? readFileSync(subject, 'utf8') : ''}`.matchAll(/^import (?!type )[^;]*'(\.[^']*)';/gm);
    return [file, ...[...imports].map(([, name]) => `${join(dirname(file), name!)}/`)];
  });
  expect(parts.size).toBeGreaterThan(20);
  expect([...parts].filter((part) => !part.endsWith('/testing') && !tested.some((name) => name.startsWith(`${part}/`)))).toEqual([]);
});

it('a mark is only where it has an effect', () => {
  const misplaced = tests.filter(({ file, text, isSlow }) => /^\/\/ @slow/m.test(text) && (!isSlow || file.endsWith('.tsx')));
  expect(misplaced.map(({ file }) => file)).toEqual([]);
});
