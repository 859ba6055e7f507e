import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { build } from 'vite';

const ROOT = path.resolve(import.meta.dirname, '../../..');

/** A source patch that replaces `from` with `to` in `file`. */
export type SourcePatch = readonly [file: string, from: string, to: string];

/** Bundles the command-line program of the sources in `root` into `folder`, as one minified file, cli.js, that needs nothing else. */
export async function bundleCli(folder: string, changes: readonly SourcePatch[] = [], root = ROOT): Promise<void> {
  const unappliedChanges = new Set(changes);
  await build({
    configFile: false,
    logLevel: 'error',
    root,
    ssr: { noExternal: true },
    build: {
      ssr: path.join(root, 'main/cli/index.ts'),
      outDir: folder,
      emptyOutDir: false,
      target: 'node20.18',
      minify: true,
      rolldownOptions: { output: { entryFileNames: 'cli.js', format: 'cjs', codeSplitting: false } },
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
