/** What a unit test file says about itself. vitest.config.ts goes by it, without loading the file. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { ROOT } from '../setup/paths.mjs';
import { findRunner, listTestFiles } from './files.mjs';

/** Returns the unit test files, as paths from the root. */
export function readUnitTests() {
  return listTestFiles()
    .filter((file) => findRunner(file) === 'unit')
    .map((file) => {
      const text = readFileSync(path.join(ROOT, file), 'utf8');
      return {
        file,
        text,
        /** `npm test` leaves out a file whose first line is `// @slow: ` and a reason, and the tests of the tools in `e2e`. */
        isSlow: file.startsWith('e2e/') || /^\/\/ @slow: \w/.test(text),
        /** Whether it replaces a module, itself or with the simulated disk. */
        mocksModules: /\bvi\.mock\(|\/testing\/disk'/.test(text),
      };
    });
}
