// Finds out what the columns of a table hold, from their headers and their cells.

import { LIST_CODE_PATTERN } from '../domain/listCodes';
import { formatTypedDate } from '../i18n/formatters';
import { appError } from '../i18n/messages';
import { createDateReader } from './dates';
import type { Column, ColumnChoice, Shop } from './guestFile';
import type { Table } from './tables';

/** How many rows are looked at to tell what a column holds. */
const SAMPLE_ROWS = 2_000;
/** How a spreadsheet shows a number: without its last digits, with a decimal place, or in groups of three. */
export const RUINED_PATTERN = /^(?:\d+(?:[.,]\d+)?E\+\d+|\d{5,}[.,]0|\d{1,3}(?:[.,]\d{3}){2,})$/i;
/** E-mail addresses, links and amounts. */
const NO_CODE_PATTERN = /.@.+\.|^https?:|^\D?\d+[.,]\d\d$/;
/** Columns that may look like codes, but name a person or a whole order. */
const NO_CODE_HEADER = /names?\b|mail|phone|telefon|mobile?$|zip|postal|postleitzahl|^order|^bestell/i;
const CODE_HEADER = /student|matrikel|perm\b|code|card|karte|ausweis/i;
const STATUS_HEADER =
  /^(?:(?:attendee |ticket |order |teilnehmer|bestell)?status|statut|estado|stato|paid|bezahlt|payé|pagado|pagato|betaald)$/i;
const START_HEADER =
  /^(?:(?:event )?start date|date attending|start-?datum|anfangsdatum|beginn|date de début|fecha de inicio|data di inizio)$/i;
/** Only pretix means a series' date by these. Elsewhere they may be the date of the order. */
const PRETIX_DATE_HEADER = /^(?:date|datum|termin|fecha|data)$/i;
const ENGLISH_HEADER = /\b(?:date|day|time|starts?)\b(?! d)/i;

/** A shop's column of codes is known by its header, or by its cells, because headers are translated. */
const SHOPS: readonly { readonly shop: Shop; readonly hasCodes: (header: string, most: (pattern: RegExp) => boolean) => boolean }[] = [
  { shop: 'pretix', hasCodes: (header) => /^(?:ticket )?secret$/i.test(header) },
  { shop: 'Hi.Events', hasCodes: (header, most) => /^public id$/i.test(header) || most(/^A-[A-Z0-9]{7}$/) },
  { shop: 'alf.io', hasCodes: (header, most) => header === 'ID' && most(/^[0-9a-f]{8}-[0-9a-f-]{27}$/) },
  { shop: 'Eventbrite', hasCodes: (header) => /^barcode[ -](?:#|number|n[or]\.?)$/i.test(header) },
  { shop: 'pretix', hasCodes: (_, most) => most(/^(?=.*[g-z])[a-z2-9]{12,64}$|^={0,2}[A-Za-z0-9+/]{80,}={0,2}$/) },
];

export interface Layout {
  readonly shop: Shop | null;
  readonly columns: readonly Column[];
  readonly choice: ColumnChoice;
  /** The position of the first row below the header. */
  readonly firstRow: number;
}

/** @throws AppError if it is Eventbrite's export without barcodes */
export function findLayout(table: Table, region: string): Layout {
  const top = Math.max(0, table.findIndex(hasCells));
  const firstRow = isHeader(table[top] ?? [], table.slice(top + 1).find(hasCells) ?? []) ? top + 1 : top;
  const headers = firstRow > top ? (table[top] ?? []) : [];
  const rows = table.slice(firstRow).filter(hasCells).slice(0, SAMPLE_ROWS);
  const width = Math.max(headers.length, ...rows.map(({ length }) => length));
  const found = Array.from({ length: width }, (_, position) => {
    const header = headers[position] ?? '';
    const cells = rows.flatMap((row) => row[position] || []);
    const isMostly = (test: (cell: string) => boolean) => 2 * cells.filter(test).length > cells.length;
    const readDate = createColumnDateReader(header, cells, region);
    const hasDates = isMostly((cell) => readDate(cell) !== null);
    const mayHaveCodes = !hasDates && !NO_CODE_HEADER.test(header) && isMostly(isCode);
    const shop = mayHaveCodes
      ? SHOPS.findIndex((other) => other.hasCodes(header, (pattern) => isMostly((cell) => pattern.test(cell))))
      : -1;
    // In a short file, most of a shop's random codes may lack a digit. Only the last shop is known by nothing but its cells.
    const isCertain = shop !== -1 && shop < SHOPS.length - 1;
    const hasCodes = mayHaveCodes && (isCertain || isMostly(looksLikeCode));
    return { position, header, hasDates, hasCodes, shop: hasCodes ? shop : -1 };
  });
  const [ofShop] = found.filter(({ shop }) => shop !== -1).sort((a, b) => a.shop - b.shop);
  const hasHeader = (pattern: RegExp) => headers.some((header) => pattern.test(header));
  if (
    ofShop === undefined &&
    hasHeader(/^order (?:#|id|no\.)$/i) &&
    hasHeader(/^attendee |^ticket type$/i) &&
    !hasHeader(/barcode|^code$/i)
  )
    throw appError('guests_no_barcodes');
  const shop = ofShop === undefined ? null : SHOPS[ofShop.shop]!.shop;
  const candidates = found.filter(({ hasCodes }) => hasCodes);
  const likely = candidates.length === 1 ? candidates : candidates.filter(({ header }) => CODE_HEADER.test(header));
  const statuses = found.filter(({ header }) => STATUS_HEADER.test(header));
  const findDates = (pattern: RegExp) => found.find(({ header, hasDates }) => hasDates && pattern.test(header));
  const date = shop === null ? undefined : (findDates(START_HEADER) ?? (shop === 'pretix' ? findDates(PRETIX_DATE_HEADER) : undefined));
  return {
    shop,
    columns: found.map(({ position, header, hasCodes, hasDates }) => ({ name: header || toLetters(position), hasCodes, hasDates })),
    choice: {
      code: (ofShop ?? (likely.length === 1 ? likely[0] : undefined))?.position ?? null,
      // The status of one ticket says more than that of its order.
      status: (statuses.find(({ header }) => /^(?:attendee|ticket|teilnehmer)/i.test(header)) ?? statuses[0])?.position ?? null,
      date: date?.position ?? null,
    },
    firstRow,
  };
}

/** An English file is taken to be American, unless the site's region also writes slashes and puts the day first, as Britain does. */
export function createColumnDateReader(header: string, cells: readonly string[], region: string): ReturnType<typeof createDateReader> {
  return createDateReader(cells, ENGLISH_HEADER.test(header) && !formatTypedDate('2027-10-03', region).startsWith('03/'));
}

export function hasCells(row: readonly string[]): boolean {
  return row.some((cell) => cell !== '');
}

export function isCode(cell: string): boolean {
  return LIST_CODE_PATTERN.test(cell) && !NO_CODE_PATTERN.test(cell);
}

/** A single code may lack a digit, but a column in which most cells do holds words or names. */
function looksLikeCode(cell: string): boolean {
  return isCode(cell) && /\d/.test(cell);
}

/** The first row is no header if it has an e-mail address, a long number, or a code like the one below it. */
function isHeader(first: readonly string[], second: readonly string[]): boolean {
  return !first.some((cell, position) => {
    const below = second[position] ?? '';
    if (/.@.+\.|\d{5}/.test(cell) || RUINED_PATTERN.test(cell)) return true;
    return (
      looksLikeCode(cell) &&
      !/^\d+$/.test(below) &&
      (below === '' ? second.length === 0 : isCode(below) && Math.abs(below.length - cell.length) <= 1)
    );
  });
}

function toLetters(position: number): string {
  return (position < 26 ? '' : toLetters(Math.floor(position / 26) - 1)) + String.fromCharCode(65 + (position % 26));
}
