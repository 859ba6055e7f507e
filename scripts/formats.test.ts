/** The log's formats stand apart from the terminal's words, so that the name of a changed file shows whether a format is touched. */

import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { COMMANDS, LOGGED_COMMANDS } from '../shared/commands';
import { withSlashes } from '../shared/testing/platform';
import { ROOT } from './setup/paths.mjs';

const listSources = (glob: string) =>
  globSync(glob, { cwd: ROOT })
    .map(withSlashes)
    .filter((file) => !file.endsWith('.test.ts'))
    .sort();
const filterSources = (glob: string, pattern: RegExp) =>
  listSources(glob).filter((file) => pattern.test(readFileSync(path.join(ROOT, file), 'utf8')));

it('a file of a subject is named *.format.ts exactly if it defines a command of the log', () => {
  const formats = listSources('shared/commands/*/**/*.format.ts');
  expect(filterSources('shared/commands/*/**/*.ts', /\bcommandSchema\b/)).toEqual(formats);
  // Equal counts show that no command of the log is defined anywhere else.
  expect(formats).toHaveLength(LOGGED_COMMANDS.length);
});

it('no definition has help, a parser or wording', () => {
  const keys = [...COMMANDS, ...LOGGED_COMMANDS].flatMap((definition) => Object.keys(definition).map((key) => `${definition.op}.${key}`));
  expect(keys.filter((key) => /\.(help|parse|formatResponse)$/.test(key))).toEqual([]);
});

it('no file of shared/commands has them beside a definition either', () => {
  const words = /\bformatResponse\b|\busage:|\b(function|const) parse/;
  expect(filterSources('shared/terminal/sales/buy.ts', words)).toHaveLength(1);
  expect(filterSources('shared/commands/**/*.ts', words)).toEqual([]);
});
