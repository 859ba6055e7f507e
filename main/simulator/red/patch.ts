/** Breaks the code on purpose, without a hook in it: patches are applied to the source text while it is bundled. No file is changed. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';
import { build, normalizePath, parseSync, type Rolldown } from 'vite';
import type * as scenarios from './scenarios';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

export interface Patch {
  /** The path from the project's root. */
  readonly file: string;
  /** Code that occurs exactly once in the file. Comments, white space and trailing commas are ignored. */
  readonly find: string;
  /** The code to put in its place. `$&` stands for the code that was found. */
  readonly replace: string;
}

export type Scenarios = typeof scenarios;

export function patch(file: string, find: string, replace: string): Patch {
  return { file, find, replace };
}

/**
 * Returns the source without its comments, and with the patch applied.
 * @throws Error unless `find` occurs exactly once and the result can be parsed
 */
export function applyPatch(source: string, { file, find, replace }: Patch): string {
  const code = parseSync(file, source).comments.reduceRight((text, { start, end }) => `${text.slice(0, start)} ${text.slice(end)}`, source);
  const pattern = toPattern(find);
  const count = code.match(pattern)?.length ?? 0;
  if (count !== 1) throw new Error(`the patch no longer applies: \`${find}\` occurs ${count} times in ${file}`);
  const patched = code.replace(pattern, replace);
  const [error] = parseSync(file, patched).errors;
  if (error !== undefined) throw new Error(`the patch of \`${find}\` breaks the syntax of ${file}: ${error.message}`);
  return patched;
}

function toPattern(code: string): RegExp {
  const tokens = code.replace(/,(?=\s*[)\]}])/g, '').match(/\w+|\S/g) ?? [];
  const toSource = (token: string) => (/\w/.test(token) ? `\\b${token}\\b` : `${')]}'.includes(token) ? '(?:,\\s*)?' : ''}\\${token}`);
  return new RegExp(tokens.map(toSource).join('\\s*'), 'g');
}

/** Returns the patched text of each file that the patches change, by its absolute path. Throws as `applyPatch` does. */
export function readPatched(patches: readonly Patch[]): Map<string, string> {
  const sources = new Map<string, string>();
  for (const patch of patches) {
    const file = normalizePath(path.join(ROOT, patch.file));
    sources.set(file, applyPatch(sources.get(file) ?? readFileSync(file, 'utf8'), patch));
  }
  return sources;
}

/** Returns the exports of `entry`, on a copy of the sources that has these patches. */
export async function loadPatched<T = Scenarios>(patches: readonly Patch[], entry = 'main/simulator/red/scenarios.ts'): Promise<T> {
  const sources = readPatched(patches);
  const { output } = (await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    plugins: [{ name: 'patches', enforce: 'pre', load: (id) => sources.get(id) }],
    build: {
      ssr: entry,
      write: false,
      target: 'esnext',
      rolldownOptions: { treeshake: false, output: { format: 'cjs' } },
    },
  })) as Rolldown.RolldownOutput;
  const [{ code, imports }] = output;
  // An imported module would stay in memory for good, so the bundle is run as a function. It shares the packages with the test.
  const packages = new Map(await Promise.all(imports.map(async (name) => [name, await import(name)] as const)));
  const exports = {};
  compileFunction(`'use strict';${code}`, ['exports', 'require'])(exports, (name: string) => packages.get(name));
  return exports as T;
}
