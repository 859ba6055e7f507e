import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from './setup/paths.mjs';

// Chromium keeps one list of what to restyle when any `:has` may have changed. One `*` there restyles the whole page at every tap.
it('no style rule selects all elements behind a :has', () => {
  const files = globSync('renderer/**/*.css', { cwd: ROOT });
  const lines = files.flatMap((file) => readFileSync(path.join(ROOT, file), 'utf8').split('\n'));
  expect(files.length).toBeGreaterThan(10);
  expect(lines.filter((line) => /:has\(.*\).*[\s>+~]\*(\s*[{,]|:)/.test(line))).toEqual([]);
});
