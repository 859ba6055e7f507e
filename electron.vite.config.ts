import { resolve } from 'node:path';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'electron-vite';
import type { Plugin } from 'vite';

const here = import.meta.dirname;
const entry = (path: string) => resolve(here, path);
/** What the bundled packages ask to be handed on with them. */
const license = { fileName: 'licences.md' };

/** The programs are CommonJS, in a package whose own files are modules. */
const programs: Plugin = {
  name: 'programs',
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'package.json', source: '{ "type": "commonjs" }\n' });
  },
};

export default defineConfig({
  main: {
    plugins: [programs],
    build: {
      outDir: 'out/main',
      license,
      // The runtime may be Electron 33 or 45: build for the lower one's Node.
      target: 'node20.18',
      sourcemap: true,
      // With what they depend on: some hundred files to find and to open are half of a kiosk's start.
      externalizeDeps: false,
      rolldownOptions: {
        // One bundle per program; all but `window` and its `worker` run under plain Node.
        input: {
          window: entry('main/window/index.ts'),
          worker: entry('main/window/worker.ts'),
          cli: entry('main/cli/index.ts'),
          simulate: entry('main/simulator/index.ts'),
          bench: entry('bench/index.ts'),
          nemesis: entry('e2e/nemesis/index.ts'),
          fuzz: entry('e2e/fuzz/index.ts'),
        },
        // Without comments and white space, which are read at every start; names stay, for what is said of an error.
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
