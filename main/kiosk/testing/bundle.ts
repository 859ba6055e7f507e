import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { build } from 'vite';

const ROOT = path.resolve(import.meta.dirname, '../../..');

/** A source patch that replaces `from` with `to` in `file`. */
export type SourcePatch = readonly [file: string, from: string, to: string];

/** Bundles the command-line program of the sources in `root` into `folder`, as one minified file, cli.js, that needs nothing else. */
export function bundleCli(folder: string, changes: readonly SourcePatch[] = [], root = ROOT): Promise<void> {
  return bundle('main/cli/index.ts', 'cli.js', folder, changes, root);
}

/** Like `bundleCli`, but bundles the thread that runs a window's kiosk, as worker.js. */
export function bundleWorker(folder: string, changes: readonly SourcePatch[]): Promise<void> {
  return bundle('main/window/worker.ts', 'worker.js', folder, changes, ROOT);
}

async function bundle(entry: string, name: string, folder: string, changes: readonly SourcePatch[], root: string): Promise<void> {
  const unappliedChanges = new Set(changes);
  await build({
    configFile: false,
    logLevel: 'error',
    root,
    ssr: { noExternal: true },
    build: {
      ssr: path.join(root, entry),
      outDir: folder,
      emptyOutDir: false,
      target: 'node20.18',
      minify: true,
      rolldownOptions: { output: { entryFileNames: name, format: 'cjs', codeSplitting: false } },
    },
    plugins: [
      {
        name: 'changes',
        enforce: 'pre',
        transform(code, id) {
          let patchedCode = code;
          for (const change of changes) {
            const [file, from, to] = change;
            if (path.relative(root, id) !== file || !patchedCode.includes(from)) continue;
            patchedCode = patchedCode.replace(from, to);
            unappliedChanges.delete(change);
          }
          return patchedCode === code ? undefined : patchedCode;
        },
      },
    ],
  });
  for (const [file, from] of unappliedChanges) throw new Error(`${file} does not say "${from}"`);
  await writeFile(path.join(folder, 'package.json'), '{"type":"commonjs"}');
}
