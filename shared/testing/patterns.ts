/** A pattern for paths still matches something if only one of its alternatives is out of date. So tests check each by itself. */

/** Turns a glob or a regular expression into its alternatives: `a/{b,c}`, `a/(b|c)`, `a/!(b|c)` and `a/b|a/c` give `a/b` and `a/c`. */
export function listAlternatives(pattern: string): string[] {
  const group = /\{([^{}]*)\}|!?\(([^()]*\|[^()]*)\)/.exec(pattern);
  if (group === null) return pattern.split('|');
  const choices = group[1]?.split(',') ?? group[2]!.split('|');
  return [...new Set(choices.flatMap((choice) => listAlternatives(pattern.replace(group[0], () => choice))))];
}
