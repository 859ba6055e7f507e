/** A command line as it was typed, or as the arguments that a shell has made of it. */
export type Line = string | readonly string[];

const WORD = /(?:--[^\s=]+=)?(?:(["']).*?\1(?=\s|$)|(?<path>(?:~|\.\.?)?\/(?:\\.|\S)*))|\S+/gs;
const PATH_ESCAPE = /\\([^\p{L}\p{N}])/gu;
const QUOTED_WORD = /^(["'])((?:(?!\1\s).)*)\1$/s;
const OPTION = /^--([^\s=]*)(?:=(.*))?$/s;

/**
 * Splits a line into words, which keep their quotes. A quote opens only at the start of a word or after `--option=`, and closes only at the
 * end of a word, so that O'Lee needs none. A backslash escapes only in a path that begins with `/`, `~/` or `./`, as a terminal
 * writes it for a dragged file, because paths on Windows have backslashes.
 */
export function splitWords(line: Line): readonly string[] {
  if (typeof line !== 'string') return line;
  return Array.from(line.matchAll(WORD), ({ 0: word, groups }) => (groups!.path === undefined ? word : word.replace(PATH_ESCAPE, '$1')));
}

/** Returns a word without the quotes around it. Within single quotes, a terminal writes an apostrophe as `'\''`. */
export function unquote(word: string): string {
  return QUOTED_WORD.exec(word)?.[2]?.replaceAll("'\\''", "'") ?? word;
}

/** Reports whether a word was quoted. A shell removes the quotes, but then spaces show that they were there. */
export function isQuoted(word: string): boolean {
  return QUOTED_WORD.test(word) || /\s/.test(word);
}

/** Parses `--name` or `--name=value`. The name may have any case, and `_` for `-`. Returns null for any other word, and so for a quoted one. */
export function readOption(word: string): { readonly name: string; readonly value: string | undefined } | null {
  const [, name, value] = OPTION.exec(word) ?? [];
  return name === undefined ? null : { name: name.toLowerCase().replaceAll('_', '-'), value };
}
