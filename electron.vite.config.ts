import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'electron-vite';
import type { Plugin } from 'vite';

const root = import.meta.dirname;
const entry = (path: string) => resolve(root, path);
/** Writes the licences of the bundled packages next to each bundle. */
const license = { fileName: 'licences.md' };

/** Marks out/main as CommonJS, because the root package.json declares ES modules. */
const commonJsMarker: Plugin = {
  name: 'programs',
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'package.json', source: '{ "type": "commonjs" }\n' });
  },
};

const PROCESS_IMPORT = "import process from 'node:process';";

/**
 * Lets commander use the global `process`. The bundler's wrapper for the import would read every property, and on Windows, libuv may abort
 * a program that reads `process.title` while its console has no title, as in a backup's hidden process.
 */
const globalProcess: Plugin = {
  name: 'global-process',
  transform: {
    filter: { code: PROCESS_IMPORT },
    handler: (code) => ({ code: code.replace(PROCESS_IMPORT, ''), map: null }),
  },
};

/** The npm package downloads Electron without the electron package, and checks the download against these sums. */
const electronChecksums: Plugin = {
  name: 'electron-checksums',
  generateBundle() {
    this.emitFile({
      type: 'asset',
      fileName: 'electron-checksums.json',
      source: readFileSync(new URL(import.meta.resolve('electron/checksums.json'))),
    });
  },
};

export default defineConfig({
  main: {
    plugins: [commonJsMarker, globalProcess, electronChecksums],
    build: {
      outDir: 'out/main',
      license,
      // The runtime may be Electron 33 or 46, so target the Node version of the older one.
      target: 'node20.18',
      sourcemap: true,
      // Bundle the dependencies: resolving and opening hundreds of files would take half of a kiosk's start-up time.
      externalizeDeps: false,
      rolldownOptions: {
        // One bundle per program; all but `window` and its threads, `worker` and `workbook`, run under plain Node.
        input: {
          window: entry('main/app/window/index.ts'),
          worker: entry('main/app/window/worker.ts'),
          workbook: entry('main/app/window/workbookThread.ts'),
          cli: entry('main/app/cli/index.ts'),
          prompt: entry('main/app/cli/prompt.ts'),
          kioskOptions: entry('main/app/cli/kioskOptions.ts'),
          story: entry('e2e/story/index.ts'),
          simulate: entry('main/simulator/index.ts'),
          counter: entry('main/example/main.ts'),
          bench: entry('e2e/bench/index.ts'),
          flooder: entry('e2e/bench/flooder.ts'),
          nemesis: entry('e2e/nemesis/index.ts'),
          fuzz: entry('e2e/fuzz/index.ts'),
        },
        // Strip comments and white space for a faster start, but keep names for readable stack traces.
        output: {
          format: 'cjs',
          entryFileNames: ({ name }) => (name === 'window' ? '[name].cjs' : '[name].js'),
          chunkFileNames: 'chunks/[name]-[hash].js',
          minify: { mangle: false, compress: false },
        },
      },
    },
  },
  preload: {
    build: {
      outDir: 'out/preload',
      target: 'node20.18',
      // A sandboxed preload script must be one CommonJS file.
      externalizeDeps: false,
      rolldownOptions: {
        input: { index: entry('preload/index.ts') },
        output: { format: 'cjs', entryFileNames: '[name].cjs' },
      },
    },
  },
  renderer: {
    root: 'renderer',
    plugins: [react()],
    build: {
      outDir: 'out/renderer',
      license,
      target: 'chrome130',
      minify: true,
      rolldownOptions: { input: { index: entry('renderer/index.html'), assistant: entry('renderer/assistant.html') } },
    },
  },
});
