/**
 * The one search of all screens and the client. A row is found if it has every typed word, in any order. Case, accents, punctuation and
 * the gaps between words do not count, so "delaroca" finds "De La Roca", and "ue" is also "ü".
 */
import { formatMoney, type MoneyFormat, parseMoney } from '../../i18n/formatters';
import { formatId, LOG_TAG_PATTERN } from '../../i18n/ticketText';

/** ASCII replacements for letters that Unicode normalization does not decompose into a base letter and an accent. */
const ASCII_REPLACEMENTS: Readonly<Record<string, string>> = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ı: 'i' };
/** Unicode counts the ʻokina and its kin as letters, but people leave them out like an apostrophe. */
const PUNCTUATION = /[^\p{L}\p{N}\p{M}\p{Cf}\s]|[\u02b9-\u02bf]/gu;
/** A number, an amount, a time, a range of tickets or an id. */
const NUMBER = new RegExp(`\\d+(?:[-.,:]\\d+)*(?:[-.]${LOG_TAG_PATTERN}\\b)?`, 'g');

type Field = string | number | false | undefined;

/** What a row shows. */
export interface SearchRow {
  /** Any part of these counts, because a clerk may have caught only the end of a customer's name. */
  readonly names?: readonly Field[];
  /** Of these, only the start of a word and a whole number count: "men" skips "Women", and "2" skips "12". */
  readonly texts?: readonly Field[];
}

/** What a search is compared with. Keep it if the row is searched often. */
export interface Spellings {
  readonly names: string;
  readonly texts: string;
  readonly numbers: readonly string[];
}

export interface SearchWord {
  readonly typed: string;
  readonly isNumber: boolean;
  /** The amount that it stands for, if it has a currency sign or decimals. */
  readonly cents?: number;
  isIn(row: Spellings): boolean;
}

export interface Search {
  readonly words: readonly SearchWord[];
  matches(row: Spellings): boolean;
}

/** Drops case, accents and invisible characters, and turns punctuation into `gap`. */
function fold(text: string, gap: string): string {
  // Most names are plain, and a search of ten seasons reads thousands.
  if (/^[a-z\d ]*$/i.test(text)) return text.toLowerCase();
  return text
    .replace(/[´¨]/g, "'")
    .normalize('NFKD')
    .toLowerCase()
    .replace(PUNCTUATION, gap)
    .replace(/\P{ASCII}/gu, (letter) => ASCII_REPLACEMENTS[letter] ?? (/[\p{M}\p{Cf}]/u.test(letter) ? '' : letter));
}

/** Drops case, accents, punctuation and invisible characters. */
export function normalizeForSearch(text: string): string {
  return fold(text, '');
}

/** Returns a text's words with a space before each, and again with "ue" for "ü" if that differs. */
function listForms(text: string, gap: string): string[] {
  const decomposed = text.normalize('NFD');
  const forms = decomposed.includes('\u0308') ? [text, decomposed.replaceAll('\u0308', 'e')] : [text];
  return forms.map((form) => ` ${fold(form, gap)}`.replace(/\s+/g, ' ').trimEnd());
}

function listNumbers(text: string): string[] {
  return (text.match(NUMBER) ?? []).map((number) => number.replace(/^0+(?=\d+$)/, ''));
}

export function spellRow({ names = [], texts = [] }: SearchRow): Spellings {
  const toTexts = (fields: readonly Field[]) => fields.flatMap((field) => (field === undefined || field === false ? [] : String(field)));
  // A line break keeps a word from reaching into the next field.
  const spell = (fields: readonly string[]) => fields.flatMap((field) => listForms(field, ' ')).join('\n');
  const [ownNames, ownTexts] = [toTexts(names), toTexts(texts)];
  return { names: spell(ownNames), texts: spell(ownTexts), numbers: listNumbers([...ownNames, ...ownTexts].join(' ')) };
}

/** Returns the source of an expression that finds one of these forms at the start of a word, however it is split into words. */
function toPattern(forms: readonly string[]): string {
  return ` (?:${forms.map((form) => [...form].join(' ?')).join('|')})`;
}

function prepareWord(typed: string, site: MoneyFormat | undefined): SearchWord | [] {
  const isNumber = /^[#\p{Sc}]?\d/u.test(typed);
  // The gaps in a number count, or sale 9-1 would be check 91.
  const forms = listForms(typed, isNumber ? ' ' : '').map((form) => form.trim());
  if (forms[0] === '') return [];
  const start = new RegExp(toPattern(forms), 'u');
  const isInNames = ({ names }: Spellings) => forms.some((form) => names.includes(form)) || start.test(names);
  if (!isNumber) return { typed, isNumber, isIn: (row) => isInNames(row) || start.test(row.texts) };
  // A row writes "$45" as "45.00", and the command line's sale "35.1" as "35-1".
  const [number = ''] = listNumbers(typed.toLowerCase());
  const hasSign = /\p{Sc}/u.test(typed);
  const cents = (site && (hasSign || /[.,]\d\d$/.test(number)) ? parseMoney(number, site) : null) ?? undefined;
  const amount = cents === undefined ? [] : listNumbers(formatMoney(cents, site!));
  const isAmount = ({ numbers }: Spellings) => amount.length > 0 && amount.every((part) => numbers.includes(part));
  const isAsTyped = (row: Spellings) => row.numbers.includes(number) || row.numbers.includes(formatId(number)) || isInNames(row);
  return {
    typed,
    isNumber,
    ...(cents !== undefined && { cents }),
    isIn: hasSign && amount.length > 0 ? isAmount : (row) => isAsTyped(row) || isAmount(row),
  };
}

/**
 * A hyphen, comma or slash between letters parts words too, as in "Smith,Ann".
 * @param site how the rows write amounts, if they have any
 */
export function prepareSearch(search: string, site?: MoneyFormat): Search {
  const words = dropNumberLabel(search.trim())
    .replace(/(?<=\d)\s+(?=\p{Sc}(?!\s*\d))/gu, '')
    .split(/\s+|(?<=[\p{L}\p{M}])[-,/](?=\p{L})/u)
    .flatMap((word) => prepareWord(word, site));
  return { words, matches: (row) => words.every((word) => word.isIn(row)) };
}

export function matchesSearch(row: SearchRow, search: string): boolean {
  return prepareSearch(search).matches(spellRow(row));
}

/**
 * Searches a list in each of the given ways, until one finds something. So a customer called Davis is not lost among the rows of the game
 * against Davis.
 */
export function searchList<T>(items: readonly T[], search: string, ...ways: readonly ((item: T) => SearchRow)[]): readonly T[] {
  const { words, matches } = prepareSearch(search);
  if (words.length === 0) return items;
  for (const toRow of ways) {
    const found = items.filter((item) => matches(spellRow(toRow(item))));
    if (found.length > 0) return found;
  }
  return [];
}

/** Returns the items with a name that begins as typed, so that one letter already helps. If there are none, any part of a name counts. */
export function searchByName<T>(items: readonly T[], search: string, toName: (item: T) => string): readonly T[] {
  return searchList(
    items,
    search,
    (item) => ({ texts: [toName(item)] }),
    (item) => ({ names: [toName(item)] }),
  );
}

/** Reports whether a name has each typed word as one or more whole words. It is for a command that acts on a name without showing a list. */
export function hasWholeWords(name: string, search: string): boolean {
  const words = normalizeForSearch(search).split(/\s+/).filter(Boolean);
  const spellings = `${listForms(name, '').join(' \n')} `;
  const isWhole = (word: string) => new RegExp(`${toPattern([word])} `, 'u').test(spellings);
  return words.length > 0 && (words.every(isWhole) || isWhole(words.join('')));
}

/** Drops what screens and tickets write before a number, so that "No. 2", "#2" and "Sale 12-1" find what their numbers find. */
export function dropNumberLabel(search: string): string {
  return search.replace(/^(?:(?:n[or]\.|#)\s*|(?:n[or]|tickets?|sale|verkauf|hold|reservierung)\s+)+(?=\d)/i, '');
}
