// The second choice of an import: which values of the other columns admit. A row admits only if each of its values does.

import { LIST_CODES_MAX } from '../constants';
import type { EventState } from '../domain/events/events';
import { isGarbled } from '../domain/garbled';
import { foldCode, LIST_CODE_PATTERN, removeNumberSign } from '../domain/gate/listCodes';
import { groupBy } from '../domain/groupBy';
import type { TimeFormat } from '../i18n/formatters';
import { AppError, appError, type LocalizedMessage } from '../i18n/messages';
import { createDateReader, findEventDate } from './dates';
import {
  findBadWord,
  findDateHeader,
  findStatusReader,
  hintsAtStatus,
  isFlag,
  isHarmlessHeader,
  isPersonalHeader,
  isProductHeader,
  type Meaning,
  mayBeStatusHeader,
  type Shop,
} from './known';
import { formatPlace, type Guest, type Guests, type Table, type TableRow } from './layout';
import { listOmissions, type Omission } from './omissions';
import { isHiddenColumn, readUnformatted } from './sheet';

/** So many values are always few. */
const FEW_VALUES = 12;
/** Up to so many are few if they repeat, unlike names. */
const VALUES_MAX = 100;
/** So many words may be a status even if no two rows have the same. */
const STATUSES_MAX = 6;
/** In a column with many values, this stands for all but the empty one and statuses. A date of refund matters by being there. */
export const ANY_TEXT = '\0';

export interface FilterValue {
  /** A cell, which may be empty, or `ANY_TEXT`. */
  readonly value: string;
  readonly count: number;
  /** Undefined if we don't know. The value then admits nobody until it is chosen. */
  readonly meaning: Meaning | 'otherDates' | undefined;
}

export interface Filter {
  /** The column's name. Columns of several sheets that have one name have one filter. */
  readonly name: string;
  /** Nothing says that an `other` column matters, but it may be a status in words that we don't know. */
  readonly kind: (typeof KINDS)[number];
  /** The most frequent first. */
  readonly values: readonly FilterValue[];
  /** Set if an `other` column is so unlike a status that its values need not be in sight. It needs an answer all the same. */
  readonly isFolded?: boolean;
  /** Reports whether a value of a `date` column can be read as one. */
  readonly isDate?: (value: string) => boolean;
  /** Why no date is proposed. */
  readonly problem?: LocalizedMessage;
  /** Returns a row's value, or undefined if its sheet lacks the column. */
  readonly read: (row: TableRow) => string | undefined;
}

/** The values that admit, by the name of their filter. */
export type Answers = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * How many rows are left out, by reason. `odd` rows have something else than a code, and `other` ones a value that was not chosen. The code
 * of a `repeated` row admits by an earlier one. An `overruled` row would admit, but another row with its code does not.
 */
export type LeftOut = Record<
  'cancelled' | 'unpaid' | 'otherDates' | 'other' | 'blank' | 'odd' | 'aboveHeader' | 'repeated' | 'overruled',
  number
>;

/** Why a row does not admit: a value of its own, or of another row with its code. */
interface Objection<R extends TableRow = Guest> {
  readonly row: R;
  readonly filter: Filter;
  readonly value: string;
}

/** A code that does not admit, because two of its rows disagree. */
interface Disagreement {
  readonly code: string;
  readonly admittingRow: number | string;
  readonly refusingRow: number | string;
  readonly column: string;
  readonly value: string;
}

/** How many disagreements are listed for people. */
export const DISAGREEMENTS_SHOWN = 100;

/** A value that leaves rows out. A row counts only for the first filter that does so. */
export interface RefusedValue {
  readonly column: string;
  readonly value: string;
  readonly count: number;
}

export interface Selection {
  readonly codes: string[];
  /** The codes without their number formats, in the same order. Missing if no format has changed a code. */
  readonly unformatted?: string[];
  readonly leftOut: LeftOut;
  readonly omissions: readonly Omission[];
  readonly refused: readonly RefusedValue[];
  readonly disagreements: readonly Disagreement[];
}

const WORDS = /^\p{L}[\p{L} _-]*$/u;
const KINDS = ['date', 'status', 'product', 'other'] as const;
type Events = readonly Pick<EventState, 'name' | 'starts'>[];

/** Returns the name of the column of a series' dates, if the file has one. Only then does `listFilters` need events. */
export function findDateColumn({ shop, tables }: Guests): string | undefined {
  return shop === null ? undefined : findDateHeader(shop, tables[0]!.names);
}

/**
 * Returns a filter for each column that may decide who is admitted.
 * @param events those of the list
 * @throws AppError if they are on several dates of a series
 */
export function listFilters(guests: Guests, events: Events, site: TimeFormat): Filter[] {
  const { shop, tables, withCode } = guests;
  const readGames = (name: string, values: readonly string[]): GameColumn | undefined => {
    if (name !== findDateColumn(guests)) return undefined;
    const readDate = createDateReader(name, values, site.region);
    const dates = [...new Set(values.flatMap((value) => readDate(value) ?? []))];
    const chosen = dates.length === 0 ? undefined : findEventDate(dates, events, site);
    const isDate = (value: string) => readDate(value) !== null;
    if (chosen instanceof AppError) return { getMeaning: () => undefined, isDate, problem: chosen.said };
    return { getMeaning: (value) => (!isDate(value) ? undefined : readDate(value) === chosen ? 'admits' : 'otherDates'), isDate };
  };
  return listColumnFilters({ shop, tables, rows: withCode, isTaken: (table, position) => position === table.column, readGames });
}

/** What is known of a column that says which game a row is for. */
interface GameColumn extends Pick<Filter, 'isDate' | 'problem'> {
  readonly getMeaning: (value: string) => FilterValue['meaning'];
}

/** The rows of a guest list or of a pass list. */
interface FilterSource {
  readonly shop: Shop | null;
  readonly tables: readonly Table[];
  readonly rows: readonly TableRow[];
  /** Reports whether a column has what is imported, such as the codes. */
  readonly isTaken: (table: Table, position: number) => boolean;
  /** Returns undefined for a column that names no games. */
  readonly readGames: (name: string, values: readonly string[]) => GameColumn | undefined;
}

/** Returns a filter for each column that may decide which rows count. A hidden column has one only if something says that it matters. */
export function listColumnFilters({ shop, tables, rows, isTaken, readGames }: FilterSource): Filter[] {
  const names = [...new Set(tables.flatMap((table) => table.names.filter((_, position) => !isTaken(table, position))))];
  // In a shop's export, the other columns don't matter. But if its status or its product was not found, any column of words may be that.
  const isShop = shop !== null && names.some((name) => isProductHeader(name) || findStatusReader(name) !== null);
  const isWhollyKnown = names.some(isProductHeader) && names.some((name) => findStatusReader(name) !== null);
  const isHarmless = (name: string, values: readonly string[]) =>
    isShop && (isHarmlessHeader(name) || !(isFlag(values) || (!isWhollyKnown && values.some((value) => WORDS.test(value)))));
  const filters = names.flatMap((name): Filter | [] => {
    const positions = new Map(
      tables.flatMap((table) => {
        const position = table.names.indexOf(name);
        return position === -1 || isTaken(table, position) ? [] : [[table, position] as const];
      }),
    );
    const readCell = ({ table, cells }: TableRow) => {
      const position = positions.get(table);
      return position === undefined ? undefined : (cells[position] ?? '').normalize();
    };
    const cells = countValues(rows, readCell);
    if (cells.every(({ value }) => value === '')) return [];
    const create = (kind: Filter['kind'], getMeaning: (value: string) => FilterValue['meaning'], read = readCell): Filter => ({
      name,
      kind,
      read,
      values: (read === readCell ? cells : countValues(rows, read)).map((cell) => ({ ...cell, meaning: getMeaning(cell.value) })),
    });

    const values = cells.map(({ value }) => value);
    const games = readGames(name, values);
    if (games !== undefined) {
      const { getMeaning, ...rest } = games;
      return { ...create('date', getMeaning), ...rest };
    }
    const readStatus = findStatusReader(name);
    const isStatus = readStatus !== null || mayBeStatusHeader(name) || cells.some(({ value }) => findBadWord(value));
    const isProduct = shop !== null && isProductHeader(name);
    const blankCount = cells.find(({ value }) => value === '')?.count ?? 0;
    const isHinted = hintsAtStatus(name, values);
    const isFew =
      cells.length <= FEW_VALUES ||
      (cells.length <= VALUES_MAX && (isStatus || isHinted || isProduct || 2 * cells.length <= rows.length - blankCount));
    const readRoughly = (row: TableRow) => {
      const cell = readCell(row);
      return !cell || readStatus?.(cell) ? cell : (isStatus && findBadWord(cell)) || ANY_TEXT;
    };
    const read = isFew ? readCell : readRoughly;
    if (isStatus) return create('status', (value) => readStatus?.(value), read);
    if (isProduct) return create('product', () => (cells.length === 1 ? 'admits' : undefined), read);
    if (!isHinted && [...positions].every(([{ sheet }, position]) => isHiddenColumn(sheet, position))) return [];
    const meaning = isHarmless(name, values) ? 'admits' : undefined;
    return isFew || isHinted || blankCount > 0 ? { ...create('other', () => meaning, read), isFolded: isUnlikeStatus(name, cells) } : [];
  });
  // Of the other columns, those that are most like a status come first, where they are seen.
  const isHinted = (filter: Filter) => filter.kind === 'other' && hintsAtStatus(filter.name, [...getAllValues(filter)]);
  return filters.sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) || Number(isHinted(b)) - Number(isHinted(a)));
}

/** Names are unlike a status, and so are values that are all alike or all different. A cell that only some rows have may be a status. */
function isUnlikeStatus(name: string, cells: readonly { value: string; count: number }[]): boolean {
  const values = cells.map(({ value }) => value);
  if (hintsAtStatus(name, values)) return false;
  const areDifferent = cells.every(({ value, count }) => value !== '' && count === 1);
  const mayBeWords = cells.length <= STATUSES_MAX && values.some((value) => !/[\d@]/.test(value));
  return isPersonalHeader(name) || cells.length === 1 || (areDifferent && !mayBeWords);
}

function countValues(rows: readonly TableRow[], read: Filter['read']): { value: string; count: number }[] {
  const counts = new Map<string, number>();
  for (const row of rows) {
    const value = read(row);
    if (value !== undefined) counts.set(value, (counts.get(value) ?? 0) + 1);
  }
  return [...counts].map(([value, count]) => ({ value, count })).sort((a, b) => b.count - a.count);
}

/** Returns the values that admit: those that were chosen, or else those that we know to be good. */
export function getAdmitting({ name, values }: Filter, answers: Answers): ReadonlySet<string> {
  return answers.get(name) ?? new Set(values.flatMap(({ value, meaning }) => (meaning === 'admits' ? value : [])));
}

export function getAllValues({ values }: Filter): ReadonlySet<string> {
  return new Set(values.map(({ value }) => value));
}

/** Reports whether a filter has a value that we don't know, and no answer. */
export function isOpen({ name, values }: Filter, answers: Answers): boolean {
  return !answers.has(name) && values.some(({ meaning }) => meaning === undefined);
}

/** Returns the same text for codes that may be one person's, even if a gate tells them apart. */
function toLooseKey({ code }: Guest): string {
  const visible = code.replace(/[\s\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}]/gu, '');
  return foldCode(removeNumberSign(visible.replace(/^['‘’]+/, '')).toLowerCase());
}

/** Returns a function that finds the first value of a row that does not admit. */
export function createValueCheck(filters: readonly Filter[], answers: Answers) {
  const checks = filters.map((filter) => ({ filter, admitting: getAdmitting(filter, answers) }));
  return <R extends TableRow>(row: R): Objection<R> | undefined => {
    for (const { filter, admitting } of checks) {
      const value = filter.read(row);
      if (value !== undefined && !admitting.has(value)) return { row, filter, value };
    }
    return undefined;
  };
}

/** Returns a function that says why a row does not admit, or undefined if it does. The rows of one code admit only if they all agree. */
export function createRowCheck(
  { withCode, odd }: Guests,
  filters: readonly Filter[],
  answers: Answers,
): (row: Guest) => Objection | undefined {
  const findOwn = createValueCheck(filters, answers);
  // An invisible character can make a row odd. It may still cancel its code.
  const alike = groupBy([...withCode, ...odd], toLooseKey).filter((rows) => rows.length > 1);
  const ofOtherRows = new Map(
    alike.flatMap((rows) => {
      // A pass may have a row for each date of a series. Those for other dates say nothing about this one, but one without a date may.
      const objection = rows.map(findOwn).find((own) => own !== undefined && !own.filter.isDate?.(own.value));
      return rows.map((row) => [row, objection] as const);
    }),
  );
  return (row) => findOwn(row) ?? ofOtherRows.get(row);
}

/** @throws AppError if a garbled value is ticked. It may stand for several values, of which only one was meant. */
export function checkTicked(filter: Filter, answers: Answers): void {
  const admitting = getAdmitting(filter, answers);
  const ticked = [...getAllValues(filter)].filter((value) => admitting.has(value));
  // Such a column decides nothing, as one of names.
  if (filter.kind === 'other' && ticked.length === filter.values.length) return;
  const garbled = ticked.find(isGarbled);
  if (garbled !== undefined) throw appError('guests_value_not_utf8', garbled, filter.name);
}

/** Returns the codes that admit, each once, and what is left out. @throws AppError if there is none, too many, or a garbled value admits */
export function selectCodes(guests: Guests, filters: readonly Filter[], answers: Answers): Selection {
  for (const filter of filters) checkTicked(filter, answers);
  const { tables, withCode, odd, blankCount } = guests;
  const aboveHeader = tables
    .flatMap(({ sheet, header }) => sheet.rows.slice(0, (header ?? 1) - 1))
    .filter((row) => row.some(Boolean)).length;
  const counts = { cancelled: 0, unpaid: 0, otherDates: 0, other: 0, repeated: 0, overruled: 0 };
  const leftOut: LeftOut = { ...counts, blank: blankCount, odd: odd.length, aboveHeader };
  const findObjection = createRowCheck(guests, filters, answers);
  const codes = new Map<string, Guest>();
  const disagreements = new Map<string, Disagreement>();
  const objections: Objection[] = [];
  for (const guest of withCode) {
    const { code } = guest;
    const objection = findObjection(guest);
    if (objection?.row === guest) objections.push(objection);
    else if (objection !== undefined) {
      const { row, filter, value } = objection;
      leftOut.overruled += 1;
      disagreements.set(foldCode(code), {
        code,
        admittingRow: formatPlace(guest),
        refusingRow: formatPlace(row),
        column: filter.name,
        value,
      });
    } else if (codes.has(foldCode(code))) leftOut.repeated += 1;
    else codes.set(foldCode(code), guest);
  }
  if (codes.size === 0) throw appError('guests_none_valid');
  if (codes.size > LIST_CODES_MAX) throw appError('guests_too_many', LIST_CODES_MAX);

  const refused = countRefused(filters, objections);
  for (const { column, value, count } of refused) {
    const { meaning = 'other' } = filters.find(({ name }) => name === column)!.values.find((other) => other.value === value)!;
    leftOut[meaning === 'admits' ? 'other' : meaning] += count;
  }
  const asked = filters.map(({ name }) => name);
  const omissions = listOmissions(tables.map((table) => ({ table, column: table.column!, used: [table.names[table.column!]!, ...asked] })));
  const admitted = [...codes.values()];
  const unformatted = admitted.map(readUnformattedCode);
  return {
    codes: admitted.map(({ code }) => code),
    ...(unformatted.some((code, index) => code !== admitted[index]!.code) && { unformatted }),
    leftOut,
    omissions,
    refused,
    disagreements: [...disagreements.values()],
  };
}

/** Returns the code that a row would have without its number format, or its own if that would be the same code, or none. */
function readUnformattedCode(guest: Guest): string {
  const { table, code } = guest;
  const plain = readUnformatted(table.sheet, guest, table.column!);
  return plain !== guest.cells[table.column!] && LIST_CODE_PATTERN.test(plain) && foldCode(plain) !== foldCode(code) ? plain : code;
}

/** Counts the rows that each value leaves out, in the order of the filters. */
export function countRefused(filters: readonly Filter[], objections: readonly Objection<TableRow>[]): RefusedValue[] {
  return filters.flatMap((filter) => {
    const rows = objections.filter((objection) => objection.filter === filter).map(({ row }) => row);
    return countValues(rows, filter.read).map((counted) => ({ column: filter.name, ...counted }));
  });
}
