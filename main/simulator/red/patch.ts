/** Breaks the code on purpose, without a hook in it: patches are applied to the source text while it is bundled. No file is changed. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { normalizePath, parseSync } from 'vite';
import { Program } from './program';
import type * as scenarios from './scenarios';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const programs = new Map<string, Program>();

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

/**
 * Returns the exports of `entry`, on a copy of the sources that has these patches. Only the patched modules, and those that depend on them,
 * are loaded anew. All copies share the others, whose schemas and hot functions are thus compiled only once.
 */
export async function loadPatched<T = Scenarios>(patches: readonly Patch[], entry = 'main/simulator/red/scenarios.ts'): Promise<T> {
  const program = programs.get(entry) ?? (await Program.build(normalizePath(path.join(ROOT, entry))));
  programs.set(entry, program);
  return (await program.load(readPatched(patches))) as T;
}
