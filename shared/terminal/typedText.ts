/** The number of columns that the client's text fits, unless a name or a path is very long. */
export const LINE_WIDTH = 100;
const QUOTE_LENGTH_MAX = 60;
/** A word of at least this length may be the beginning of a name, as `add` is of `add_kiosk`. */
const PREFIX_LENGTH_MIN = 3;
/** A word longer than this is not treated as a misspelled command. */
const TYPO_LENGTH_MAX = 20;
/** A word of at least this length may contain two typos. A shorter one may contain only one. */
const LONG_WORD_LENGTH = 6;

/** Quotes user input for a message. It truncates long text and replaces control characters. */
export function quote(text: string): string {
  const sanitized = text.replace(/\p{Cc}/gu, '\uFFFD');
  const characters = [...sanitized.slice(0, 2 * QUOTE_LENGTH_MAX)];
  return characters.length > QUOTE_LENGTH_MAX || sanitized.length > 2 * QUOTE_LENGTH_MAX
    ? `"${characters.slice(0, QUOTE_LENGTH_MAX).join('')}…"`
    : `"${sanitized}"`;
}

/** Parses a number that has only digits. Returns NaN for anything else, such as "1e9", "1.5" or "". */
export function parseDigits(text: string): number {
  return /^[0-9]{1,16}$/.test(text) ? Number(text) : Number.NaN;
}

/** Finds what a typed id names. Case counts only if two ids differ in nothing else. */
export function findById<T extends { readonly id: string }>(items: readonly T[], typed: string): T | undefined {
  const similar = items.filter(({ id }) => id.toLowerCase() === typed.toLowerCase());
  return similar.find(({ id }) => id === typed) ?? (similar.every(({ id }) => id === similar[0]!.id) ? similar[0] : undefined);
}

/**
 * Returns the name closest to `input`, for a "did you mean" hint. Returns null if no name begins with it, and every name differs by more
 * than one typo (two for a long word).
 */
export function findClosestName(input: string, names: readonly string[]): string | null {
  if (input.length > TYPO_LENGTH_MAX) return null;
  let best: string | null = null;
  let bestDistance = input.length < LONG_WORD_LENGTH ? 2 : 3;
  for (const name of names) {
    const distance = editDistance(name, input.toLowerCase());
    if (distance >= bestDistance) continue;
    best = name;
    bestDistance = distance;
  }
  return best ?? names.find((name) => input.length >= PREFIX_LENGTH_MIN && name.startsWith(input.toLowerCase())) ?? null;
}

/** Breaks a line that is longer than `LINE_WIDTH` at the spaces that `at` matches. Each further line begins with `indent`. */
export function breakLine(text: string, at: RegExp, indent: string): string {
  if (text.length <= LINE_WIDTH) return text;
  const [first = '', ...parts] = text.split(at);
  const lines = [first];
  for (const part of parts) {
    if (lines.at(-1)!.length + 1 + part.length > LINE_WIDTH) lines.push(`${indent}${part}`);
    else lines[lines.length - 1] += ` ${part}`;
  }
  return lines.join('\n');
}

/** Returns the Damerau-Levenshtein distance: how many insertions, deletions, substitutions and swaps turn `a` into `b`. */
function editDistance(a: string, b: string): number {
  let previousRow: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i += 1) {
    const nextRow = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const substitution = row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      const transposition =
        i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? previousRow[j - 2]! + 1 : Number.POSITIVE_INFINITY;
      nextRow.push(Math.min(row[j]! + 1, nextRow[j - 1]! + 1, substitution, transposition));
    }
    previousRow = row;
    row = nextRow;
  }
  return row[b.length]!;
}
