// Proposes the header and the columns of a pass list. What is not known here is asked.

import { toLooseNameKey } from '../domain/names';
import { type HeaderProposal, listTopRows, proposeSheet, type Table, toTable } from './layout';
import { isHiddenColumn, type Row, readUnformatted, type Sheet } from './sheet';

export const PASS_COLUMNS = ['guest', 'count', 'host'] as const;
export type PassColumn = (typeof PASS_COLUMNS)[number];
/** Stands for the column of counts in a list that has only names. */
export const ONE_EACH = -1;
/** A spreadsheet may show a count with decimal places. Three of them could be a group of thousands. */
const COUNT_PATTERN = /^\+?(\d{1,3})(?:[.,]00?)?$/;

/** The headers of each column, the most telling first. "Number" and "#" are not among them: a team's list has those of the shirts. */
const HEADERS = {
  guest: toKeys(
    'guest, guest name, guest’s name, name of guest, guests, Gast, Gastname, Name des Gastes, Gäste, name, full name, names, Namen',
  ),
  tickets: toKeys(
    'tickets, count, quantity, qty, comps, passes, seats, number of tickets, no. of tickets, # of tickets, ticket count, Anzahl, Karten, ' +
      'Freikarten, Ehrenkarten, Anzahl Karten, Anzahl Tickets, Menge',
  ),
  /** These may or may not include the guest. */
  people: toKeys('number of guests, # of guests, guests, Gäste'),
  companions: toKeys(
    'companions, companion, number of companions, plus, plus one, plus ones, plus 1, plus 1s, additional guests, extra guests, ' +
      'accompanying, Begleitung, Begleitungen, Begleiter, Begleitperson, Begleitpersonen, Anzahl Begleitpersonen',
  ),
  host: toKeys(
    'host, guest of, player, player name, player’s name, athlete, student-athlete, requested by, Gastgeber, Gast von, Spieler, Spielerin, ' +
      'Spieler/in, coach, Trainer',
  ),
  first: toKeys('guest first name, first name, Vorname'),
  last: toKeys('guest last name, last name, surname, Nachname'),
};
const ALL_HEADERS = new Set(Object.values(HEADERS).flat());

export interface PassTable {
  readonly table: Table;
  /** The positions of the columns, counting from 0. Those that are null are missing, or must be asked for. */
  readonly columns: Readonly<Record<PassColumn, number | null>>;
  /** Whether the counts are of companions, so that each guest gets one more ticket. */
  readonly plusGuest: boolean;
  /** Set if the table has first and last names. `whole` is a column that we have added. */
  readonly joined?: Readonly<Record<'first' | 'last' | 'whole', number>>;
}

function toKeys(names: string): string[] {
  return names.split(', ').map(toKey);
}

function toKey(header: string): string {
  return toLooseNameKey(header.replace(/^\+/, 'plus'));
}

/** Returns NaN if the cell is no count. A format such as `0 "tickets"` does not matter. */
export function readCount(sheet: Sheet, row: Row, column: number): number {
  return Number(COUNT_PATTERN.exec(readUnformatted(sheet, row, column))?.[1]);
}

/** Reports whether most of a column's filled cells are counts. */
function hasCounts({ sheet, rows }: Table, column: number): boolean {
  const filled = rows.filter(({ cells }) => cells[column]);
  return 2 * filled.filter((row) => readCount(sheet, row, column) >= 0).length > filled.length;
}

/** Returns the only sheet, or the only one with guests and their counts, or else the only one with guests. Otherwise null. */
export function proposePassSheet(sheets: readonly Sheet[]): Sheet | null {
  const hasGuests = (isEnough: (count: number | null) => boolean) => (sheet: Sheet) => {
    const { header, isSure } = proposePassHeader(sheet);
    const { guest, count } = toPassTable(toTable(sheet, header)).columns;
    return isSure && header !== null && guest !== null && isEnough(count);
  };
  const withCounts = hasGuests((count) => count !== null && count !== ONE_EACH);
  const withNames = hasGuests((count) => count !== null);
  return proposeSheet(sheets, withCounts) ?? proposeSheet(sheets, withNames);
}

/** Proposes the first row with known headers, or else the first row of several cells if none of them is a number. */
export function proposePassHeader(sheet: Sheet): HeaderProposal {
  const top = listTopRows(sheet);
  const hasNumber = ({ cells }: Row) => cells.some((cell) => /^\d/.test(cell));
  const first = top.find(({ cells }) => cells.filter(Boolean).length > 1) ?? top[0]!;
  const known =
    top.find(({ cells }) => cells.filter((cell) => ALL_HEADERS.has(toKey(cell))).length > 1) ??
    [first, ...top.filter((row) => row.number < first.number || !hasNumber(first))].find(isGuestHeader);
  if (known !== undefined || hasNumber(first)) return { header: known?.number ?? null, isSure: true };
  // Above a column of counts, a word is a header. Above names, it may be the first guest.
  const table = toTable(sheet, first.number);
  return { header: first.number, isSure: table.names.some((_, column) => hasCounts(table, column)) };
}

function isGuestHeader({ cells }: Row): boolean {
  return cells.some((cell) => HEADERS.guest.includes(toKey(cell))) && !cells.some((cell) => /^\d/.test(cell));
}

/** Proposes the columns. A hidden one is never proposed. */
export function toPassTable(plain: Table): PassTable {
  const { table, joined } = joinNames(plain);
  const { sheet, header, names, rows } = table;
  const filled = [...names.keys()].filter((column) => rows.some(({ cells }) => cells[column]));
  const visible = filled.filter((column) => !isHiddenColumn(sheet, column));
  const numeric = filled.filter((column) => hasCounts(table, column));
  const propose = (columns: Partial<PassTable['columns']>) =>
    chooseColumns({ table, ...(joined && { joined }), columns: { guest: null, count: null, host: null }, plusGuest: false }, columns);
  if (visible.length === 1 && numeric.length === 0 && findColumn(table, 'host') !== visible[0] && findCount(table) === null)
    return propose({ guest: visible[0]!, count: ONE_EACH });
  if (header === null) {
    // Without a header, only the order of the manual tells a guest from a host.
    const [guest = null, count = null, host = null, ...others] = visible;
    return propose(numeric.includes(count!) && !numeric.includes(guest!) && others.length === 0 ? { guest, count, host } : {});
  }
  // "Guests" may have their names or their number.
  const named = findColumn(table, 'guest', numeric);
  // A column that says "guest" comes first, because the first and last names may be the player's.
  const guest = named === null || /^name$/i.test(names[named]!) ? (joined?.whole ?? named) : named;
  // Cells without a header may be the rest of a name that a comma has split.
  const hasOnlyNames = numeric.length === 0 && filled.every((column) => column === joined?.whole || sheet.rows[header - 1]![column]);
  return propose({ guest, count: findCount(table, guest) ?? (hasOnlyNames ? ONE_EACH : null), host: findColumn(table, 'host', numeric) });
}

/** Changes some columns. Another column of counts is taken for one of companions if its header says so. */
export function chooseColumns(old: PassTable, changes: Partial<PassTable['columns']>): PassTable {
  const plusGuest = changes.count === undefined ? old.plusGuest : hasHeader(old.table, changes.count, 'companions');
  return { ...old, columns: { ...old.columns, ...changes }, plusGuest };
}

/** Reports whether the counts might be those of companions, although they are not read so. */
export function mayLackGuest({ table, columns: { count }, plusGuest }: PassTable): boolean {
  return !plusGuest && count !== ONE_EACH && table.header !== null && !hasHeader(table, count, 'tickets');
}

function hasHeader({ names }: Table, column: number | null, kind: keyof typeof HEADERS): boolean {
  return column !== null && HEADERS[kind].includes(toKey(names[column] ?? ''));
}

function findCount(table: Table, guest: number | null = null): number | null {
  return findColumn(table, 'tickets') ?? findColumn(table, 'companions') ?? findColumn(table, 'people', listTextColumns(table, guest));
}

/** Returns the columns that can't have counts: that of the guests, and the only one. */
function listTextColumns({ names }: Table, guest: number | null): number[] {
  return guest !== null ? [guest] : names.length === 1 ? [0] : [];
}

function findColumn({ sheet, names }: Table, kind: keyof typeof HEADERS, except: readonly number[] = []): number | null {
  const keys = names.map((name, column) => (except.includes(column) || isHiddenColumn(sheet, column) ? '' : toKey(name)));
  return HEADERS[kind].map((key) => keys.indexOf(key)).find((position) => position !== -1) ?? null;
}

/** Adds a last column with the whole name, if the table has first and last names. Beside "Vorname", "Name" is only the last name. */
function joinNames(table: Table): Pick<PassTable, 'table' | 'joined'> {
  const { names, rows } = table;
  const [first, last] = [findColumn(table, 'first'), findColumn(table, 'last') ?? names.findIndex((name) => /^name$/i.test(name))];
  if (first === null || last === -1) return { table };
  const join = (cells: Row['cells'], separator: string) => [
    ...names.map((_, column) => cells[column] ?? ''),
    [cells[first], cells[last]].filter(Boolean).join(separator),
  ];
  const joinedRows = rows.map(({ number, cells }) => ({ number, cells: join(cells, ' ') }));
  return { table: { ...table, names: join(names, ' + '), rows: joinedRows }, joined: { first, last, whole: names.length } };
}
