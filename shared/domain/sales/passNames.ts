// Decides when two rows of pass lists, or a row and a comp that was issued, are for the same guest.

import { groupBy } from '../groupBy';
import { toLooseNameKey } from '../names';

export interface PassNames {
  readonly guest: string;
  readonly host?: string | undefined;
}

/** Returns the same key for a guest whose name was typed again with other case, accents, spaces or punctuation. */
export function toPassKey({ guest, host = '' }: PassNames): string {
  return `${toLooseNameKey(guest)}/${toLooseNameKey(host)}`;
}

/** Returns the same key for "Ana De La Roca" and "Delaroca, Ana". */
export function toFirstLastKey(name: string): string {
  return toLooseNameKey(name.replace(/^([^,]*),([^,]*)/, '$2 $1'));
}

/** Returns the first rows of a list that are for the same guest and host, and of which one `counts`. */
export function findTwiceListed<T extends PassNames>(rows: readonly T[], counts = (_row: T) => true): readonly T[] | undefined {
  const toKey = ({ guest, host = '' }: T) => `${toFirstLastKey(guest)}/${toFirstLastKey(host)}`;
  return [...groupBy(rows, toPassKey), ...groupBy(rows, toKey)].find((same) => same.length > 1 && same.some(counts));
}

/** Returns the same key for the same words in any order, as in "Quill Nora". */
function toWordsKey(name: string): string {
  return name
    .split(/[\s,]+/)
    .map(toLooseNameKey)
    .filter(Boolean)
    .sort()
    .join(' ');
}

/** Returns the forms of a name. Two names are the same if they share one, as "Müller" does with "Muller" and with "Mueller". */
function listForms(name: string): string[] {
  const spellings = new Set([name, name.normalize('NFD').replaceAll('\u0308', 'e').normalize()]);
  return [...new Set([...spellings].flatMap((spelled) => [toLooseNameKey(spelled), toFirstLastKey(spelled), toWordsKey(spelled)]))];
}

function isSameHost({ host: a = '' }: PassNames, { host: b = '' }: PassNames): boolean {
  return isSameName(a, b);
}

/** Returns a function that finds those of the guests who have a name, whoever their host is. */
function indexByName<T extends PassNames>(guests: readonly T[]): (name: string) => T[] {
  const byForm = Map.groupBy(
    guests.flatMap((guest) => listForms(guest.guest).map((form) => ({ form, guest }))),
    ({ form }) => form,
  );
  return (name) => [...new Set(listForms(name).flatMap((form) => byForm.get(form)?.map(({ guest }) => guest) ?? []))];
}

/**
 * Returns a function that finds the row of a list for a guest who has comps, or undefined if there is none. A row with the same name and
 * host comes first. If the row or the comps have no host, the name is enough, unless two guests have it.
 * @param issued one for each `toPassKey`
 */
export function createRowFinder<T extends PassNames>(
  rows: readonly T[],
  issued: readonly PassNames[],
): (guest: PassNames) => T | undefined {
  const byKey = new Map(rows.map((row) => [toPassKey(row), row]));
  const [findRows, findIssued] = [indexByName(rows), indexByName(issued)];
  const issuedKeys = new Set(issued.map(toPassKey));
  // "Lee Martin" is not "Martin Lee" if both have comps.
  const isOther = (row: T, guest: PassNames) => issuedKeys.has(toPassKey(row)) && toFirstLastKey(row.guest) !== toFirstLastKey(guest.guest);
  return (guest) => {
    const exact = byKey.get(toPassKey(guest));
    if (exact !== undefined) return exact;
    const namesakes = findRows(guest.guest).filter((row) => !isOther(row, guest));
    const ofHost = namesakes.filter((row) => isSameHost(row, guest));
    const [row, ...others] = ofHost.length > 0 ? ofHost : namesakes;
    if (row === undefined || others.length > 0) return undefined;
    if (ofHost.length > 0) return row;
    const lacksHost = row.host === undefined || guest.host === undefined;
    return lacksHost && findIssued(row.guest).every((other) => isSameHost(other, guest)) ? row : undefined;
  };
}

/** Reports whether two names are the same guest's, if no host tells them apart. */
export function isSameName(a: string, b: string): boolean {
  const forms = listForms(b);
  return listForms(a).some((form) => forms.includes(form));
}
