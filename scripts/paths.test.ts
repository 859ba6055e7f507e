/** Tools ignore a pattern that matches nothing. Without these tests, moving a file could switch a check off in silence. */

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createFilter } from 'vite';
import { expect, it } from 'vitest';
import { listAlternatives } from '../shared/testing/patterns';
import { withSlashes } from '../shared/testing/platform';
import { ROOT } from './setup/paths.mjs';

const PARTS = ['main', 'shared', 'renderer', 'preload', 'e2e', 'scripts', 'docs'];
/** The files and folders of the project, from its root. */
const PATHS = [
  ...readdirSync(ROOT),
  ...PARTS.flatMap((part) =>
    readdirSync(path.join(ROOT, part), { recursive: true, encoding: 'utf8' }).map((name) => `${part}/${withSlashes(name)}`),
  ),
];

const TSCONFIG_GLOB = /(?<="(?:in|ex)clude": \[[^\]]*")[\w*][^"]*/g;

const findAll = (file: string, pattern: RegExp) => readFileSync(path.join(ROOT, file), 'utf8').match(pattern) ?? [];
const matchesNothing = (glob: string) => !PATHS.includes(glob) && !PATHS.some(createFilter(glob, null, { resolve: false }));

it.each([
  ['vitest.config.ts', /(?<=')(?<!(?:from|import) ')[\w{*][^'\s]*\/[^'\s]+(?=')/g],
  ['biome.json', /(?<="includes": \[[^\]]*"!?)[\w{*][^"]*/g],
  ['tsconfig.json', TSCONFIG_GLOB],
  ['tsconfig.node.json', TSCONFIG_GLOB],
  ['tsconfig.web.json', TSCONFIG_GLOB],
  ['.gitattributes', /^[^#\s]+/gm],
])('every glob in %s matches something', (file, pattern) => {
  const globs = findAll(file, pattern).flatMap(listAlternatives);
  expect(globs).not.toEqual([]);
  expect(globs.filter(matchesNothing)).toEqual([]);
});

it('every test that Vitest starts first exists', () => {
  const [slowest] = findAll('vitest.config.ts', /(?<=SLOWEST =\s*\/).*(?=\/;)/);
  const allPaths = PATHS.join('\n');
  expect(listAlternatives(slowest!).filter((pattern) => !new RegExp(pattern).test(allPaths))).toEqual([]);
});

it('every path in the documentation exists', () => {
  // The changelog describes older versions, so it may name what is gone.
  const pages = PATHS.filter((name) => name.endsWith('.md') && name !== 'CHANGELOG.md');
  const named = pages.flatMap((page) =>
    findAll(page, new RegExp(`(?<=\`|\\]\\([./]*)(${PARTS.join('|')})/[\\w./*-]*\\w(?=/?[\`)#])`, 'g')),
  );
  expect(named.length).toBeGreaterThan(100);
  expect(named.filter(matchesNothing)).toEqual([]);
});
