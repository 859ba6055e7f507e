// A file that is not UTF-8 loses its special letters as it is read. Such a text is refused wherever it would be kept, or would admit somebody.

const REPLACEMENT_CHARACTER = '\uFFFD';
const NAME_FIELDS = ['name', 'guest', 'place', 'ticketLine'];

export function isGarbled(text: string): boolean {
  return text.includes(REPLACEMENT_CHARACTER);
}

/** Returns what is left of a text that was not saved as UTF-8: one replacement character for each run of special letters. */
export function garble(text: string): string {
  return text.replace(/\P{ASCII}+/gu, REPLACEMENT_CHARACTER);
}

/** Returns the first garbled name at any depth of a request or a site file, or undefined if there is none. */
export function findGarbledName(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  for (const [field, child] of Object.entries(value)) {
    const found = typeof child === 'string' && NAME_FIELDS.includes(field) && isGarbled(child) ? child : findGarbledName(child);
    if (found !== undefined) return found;
  }
  return undefined;
}
