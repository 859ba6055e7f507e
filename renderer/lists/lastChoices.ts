// Remembers at this kiosk how each list was imported, so that Import again proposes the same. Only hashes are stored, never a cell.

import { type Answers, type Filter, getAdmitting, getAllValues } from '../../shared/guestFiles/filters';
import { listTopRows, type Table, toTable } from '../../shared/guestFiles/layout';
import { listVisibleSheets, type Sheet } from '../../shared/guestFiles/sheet';

const KEY_PREFIX = 'list-choices-';

type Choice =
  | readonly [kind: 'column', sheet: string, hasHeader: boolean, name: string]
  | readonly [kind: 'value', column: string, value: string, admits: boolean]
  | readonly [kind: 'ignored', column: string];

/** The hashes of the choices of one import. */
export type LastChoices = ReadonlySet<string>;

/** FNV-1a. The browser's own hashes are asynchronous. */
function hash(...choice: Choice): string {
  const sum = [...JSON.stringify(choice)].reduce((sum, character) => Math.imul(sum ^ character.codePointAt(0)!, 0x01000193), 0x811c9dc5);
  return (sum >>> 0).toString(16);
}

/** Reports whether a column's new values need no question: we know it to be harmless, or it is folded away and like names. */
function canBeIgnored({ kind, values, isFolded = false }: Filter): boolean {
  const filled = values.filter(({ value }) => value !== '');
  const isLikeNames = isFolded && filled.length > 1 && filled.every(({ count }) => count === 1);
  return kind === 'other' && (isLikeNames || values.every(({ meaning }) => meaning === 'admits'));
}

/** A series' date follows the list's events, and is not remembered. */
export function toLastChoices(tables: readonly Table[], filters: readonly Filter[], answers: Answers): LastChoices {
  return new Set([
    ...tables.map(({ sheet, header, names, column }) => hash('column', sheet.name, header !== null, names[column!]!)),
    ...filters.flatMap((filter) => {
      const { name, kind, values } = filter;
      const admitting = getAdmitting(filter, answers);
      if (canBeIgnored(filter) && values.every(({ value }) => admitting.has(value))) return hash('ignored', name);
      return kind === 'date' ? [] : values.map(({ value }) => hash('value', name, value, admitting.has(value)));
    }),
  ]);
}

/** Returns the visible sheets that have the column that was chosen last time, each with that column. */
export function recallTables(last: LastChoices, sheets: readonly Sheet[]): Table[] {
  return (last.size === 0 ? [] : listVisibleSheets(sheets)).flatMap((sheet) => {
    const top = listTopRows(sheet);
    const firstRows = { ...sheet, rows: sheet.rows.slice(0, top.at(-1)!.number) };
    for (const header of [...top.map(({ number }) => number), null]) {
      const column = toTable(firstRows, header).names.findIndex((name) => last.has(hash('column', sheet.name, header !== null, name)));
      if (column !== -1) return { ...toTable(sheet, header), column };
    }
    return [];
  });
}

/** Returns last time's answers. A new value admits only if we know it to be good, or in a column like names that did not matter. */
export function recallAnswers(last: LastChoices, filters: readonly Filter[]): Answers {
  return new Map(
    filters.flatMap((filter) => {
      const { name, values } = filter;
      if (canBeIgnored(filter) && last.has(hash('ignored', name))) return [[name, getAllValues(filter)]];
      const recall = (value: string) => [true, false].find((admits) => last.has(hash('value', name, value, admits)));
      if (values.every(({ value }) => recall(value) === undefined)) return [];
      return [[name, new Set(values.flatMap(({ value, meaning }) => ((recall(value) ?? meaning === 'admits') ? value : [])))]];
    }),
  );
}

export function loadLastChoices(list: string): LastChoices {
  return new Set(localStorage.getItem(KEY_PREFIX + list)?.split(' '));
}

export function saveLastChoices(list: string, choices: LastChoices): void {
  try {
    localStorage.setItem(KEY_PREFIX + list, [...choices].join(' '));
  } catch {
    // The storage is full, so the next import asks again.
  }
}

/** Forgets the choices of all lists but these. */
export function keepLastChoices(lists: readonly string[]): void {
  for (const key of Object.keys(localStorage))
    if (key.startsWith(KEY_PREFIX) && !lists.includes(key.slice(KEY_PREFIX.length))) localStorage.removeItem(key);
}
