/** Returns a count with its noun, such as "1 code" or "2 codes". Without `plural`, the noun gains an "s". */
export function pluralize(n: number, singular: string, plural = `${singular}s`): string {
  return `${n} ${n === 1 ? singular : plural}`;
}
