import { normalizeForSearch } from './sales/search';

/** Returns the same key for names that a person reads as one: they differ at most in case, spacing or Unicode form. */
export function toNameKey(name: string): string {
  return name.normalize('NFKC').toUpperCase().replace(/\s+/g, ' ').trim();
}

/** Also passes over accents and punctuation. Games or clerks whose names the search can't tell apart are easily mixed up in a list. */
export function toLooseNameKey(name: string): string {
  return normalizeForSearch(name).replace(/\s/g, '');
}

/** Returns the first of the things that has the name of an earlier one. */
export function findTwiceNamed<T extends { readonly name: string }>(things: readonly T[]): T | undefined {
  const keys = things.map(({ name }) => toNameKey(name));
  return things.find((_, index) => keys.indexOf(keys[index]!) < index);
}

/** Returns the id that differs from a new one only in case. Typed commands take both for the same. */
export function findCaseTwin(id: string, ids: Iterable<string>): string | undefined {
  return [...ids].find((other) => other !== id && other.toLowerCase() === id.toLowerCase());
}
