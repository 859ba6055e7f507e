/** The longest typed text that a message quotes. */
const QUOTED_MAX = 60;
/** A word longer than this is not treated as a misspelled command. */
const TYPO_LENGTH_MAX = 20;
const LONG_WORD_LENGTH = 6;

/** Quotes a typed text in a message: shortened, and without control characters. */
export function quote(text: string): string {
  const seen = text.replace(/\p{Cc}/gu, '\uFFFD');
  const letters = [...seen.slice(0, 2 * QUOTED_MAX)];
  return letters.length > QUOTED_MAX || seen.length > 2 * QUOTED_MAX ? `"${letters.slice(0, QUOTED_MAX).join('')}…"` : `"${seen}"`;
}

/** Parses a number that has only digits. Returns NaN for anything else, such as "1e9", "1.5" or "". */
export function parseDigits(text: string): number {
  return /^[0-9]{1,16}$/.test(text) ? Number(text) : Number.NaN;
}

/** Returns the most similar name for "did you mean", or null. It allows one typo, or two in a long word. */
export function findClosestName(typed: string, names: readonly string[]): string | null {
  if (typed.length > TYPO_LENGTH_MAX) return null;
  let best: string | null = null;
  let typos = typed.length < LONG_WORD_LENGTH ? 2 : 3;
  for (const name of names) {
    const between = editDistance(name, typed.toLowerCase());
    if (between >= typos) continue;
    best = name;
    typos = between;
  }
  return best;
}

/** The Damerau-Levenshtein distance. */
function editDistance(a: string, b: string): number {
  let before: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const changed = row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? before[j - 2]! + 1 : Number.POSITIVE_INFINITY;
      next.push(Math.min(row[j]! + 1, next[j - 1]! + 1, changed, swapped));
    }
    before = row;
    row = next;
  }
  return row[b.length]!;
}
