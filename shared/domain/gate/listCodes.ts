// How a scan is turned into the codes that a guest list may have. The page loads this file at start-up, so it must not import schemas.

import { hasTicketForm } from './codes';
import type { CardRule } from './lists';

export const LIST_CODE_LENGTH_MIN = 5;
/** A code has 5 to 256 printable ASCII characters and no space. So a column of names, or of row numbers, is no column of codes. */
export const LIST_CODE_PATTERN = new RegExp(`^[!-~]{${LIST_CODE_LENGTH_MIN},256}$`);

/** What scanners put before a code: an AIM symbology identifier such as `]Q1`, and an ECI such as `\000026`. */
const SCANNER_PREFIX_PATTERN = /^(?:\][A-Za-z][0-9A-Za-z])?(?:\\0000\d\d)?/;
/** alf.io's code is the ticket's id, a slash and a signature. Its lists have only the id. */
const ALFIO_PATTERN = /^([0-9a-f-]{36})\/[A-Za-z0-9+/=]{44}$/;
/** Readers and lists disagree about the case of a hexadecimal code, such as a card's serial number. It may be written in groups. */
const HEXADECIMAL_PATTERN = /^[\da-f:-]+$/i;
/** Some rosters write `#0140001`, so that a spreadsheet keeps the zeros. No card has that sign. */
const NUMBER_SIGN_PATTERN = /^#(?=\d{5,}$)/;
/** The signs with which a magnetic track begins (ISO 7811). */
const ISO_SENTINELS = '%;+';
/** Readers such as MagTek's begin a track with one of these if it has another encoding. A barcode may begin with them too. */
export const READER_SENTINELS = '@&#!';
const SENTINELS = ISO_SENTINELS + READER_SENTINELS;
/** A track runs from its start sentinel to a question mark. A sign directly before a sentinel is the last track's check character. */
const TRACK_PATTERN = new RegExp(`(?:[${ISO_SENTINELS}]|[${READER_SENTINELS}](?![${SENTINELS}]))[^?]*\\?`, 'g');
/** What comes before the first field of a track, and of a barcode. On track 1, the format code B usually follows the sentinel. */
const START_PATTERNS = { track: new RegExp(`^(?:%B|[${SENTINELS}])`), barcode: new RegExp(`^(?:%B|[${ISO_SENTINELS}])?`) };
const FIELD_END_PATTERN = /[=^?]/;
/** Up to eight digits of a card's number name its issuer (ISO 7812). Later ones may be personal, and stay out of a rule. */
const ISSUER_LENGTH = 8;
const BANK_NUMBER_LENGTH_MIN = 13;
/** The start of a card that is no name: a single letter, digits, and the end of their field. */
const IMPERSONAL_PATTERN = /^(?:[A-Za-z](?![A-Za-z]))?(?:\d+[=^]?)?/;
/** A Codabar barcode has a start and a stop letter. They differ between cards, and in case between scanners, and identify nobody. */
const CODABAR_PATTERN = /^[A-D][\d$:/.+-]+[A-DTN*E]$/i;
/** A first field without the number may be a serial number, so a rule keeps less of it. */
const FIRST_FIELD_LENGTH = 4;

/** Returns the form in which a code is compared. A number loses its leading zeros, as it does in a spreadsheet. Nothing else changes. */
export function normalizeCode(code: string): string {
  return /^\d+$/.test(code) ? code.replace(/^0+(?=\d)/, '') : code;
}

export function removeNumberSign(code: string): string {
  return code.replace(NUMBER_SIGN_PATTERN, '');
}

/** Returns the forms in which a list may have a code: a hexadecimal one in small letters, in capitals and as it is. */
export function listCases(code: string): string[] {
  return HEXADECIMAL_PATTERN.test(code) ? [...new Set([code.toLowerCase(), code.toUpperCase(), code])] : [code];
}

/** Returns the same text for any two codes that a gate takes for the same one. */
export function foldCode(code: string): string {
  return normalizeCode(listCases(code)[0]!);
}

/**
 * Returns the normalized codes that a scan may stand for: the whole scan, or the number that a rule finds in it. A hexadecimal
 * code comes in both cases, small letters first, so that all readers find the same entry even if a list has both.
 * @param readings the scan in each keyboard layout
 */
export function listPossibleCodes(readings: readonly string[], rules: readonly CardRule[]): string[] {
  const codes = readings.flatMap((reading) => {
    const text = reading.replace(SCANNER_PREFIX_PATTERN, '');
    // Any clerk may verify what looks like a ticket, so that must not hide a student's number.
    const numbers = (hasTicketForm(text) ? [] : [...listTracks(text), ...listBarcodes(text)]).flatMap((track) =>
      rules.flatMap((rule) => applyRule(rule, track) ?? []),
    );
    return [reading, ALFIO_PATTERN.exec(text)?.[1] ?? removeNumberSign(text), ...numbers];
  });
  return [...new Set(codes.flatMap(listCases).map(normalizeCode))];
}

/**
 * Returns all that a gate tries for a scan, in groups, the closest first: the `listPossibleCodes`, and then those with a `#` added or
 * removed. If a person has typed the code, both follow in capitals and in small letters.
 */
export function listSpellings(readings: readonly string[], rules: readonly CardRule[], isTyped: boolean): string[][] {
  const cases = isTyped ? [readings, readings.map((text) => text.toUpperCase()), readings.map((text) => text.toLowerCase())] : [readings];
  return cases.flatMap((texts) => {
    const codes = listPossibleCodes(texts, rules);
    return [codes, codes.flatMap((code) => (code.startsWith('#') ? listPossibleCodes([code.slice(1)], rules) : `#${code}`))];
  });
}

/**
 * Derives the rules for a campus's cards from one card and its number. There is one for each track that has the number, and none if the
 * reader types only the number. Returns null if no track has it.
 */
export function learnCardRules(readings: readonly string[], number: string): CardRule[] | null {
  const texts = readings.map((reading) => reading.replace(SCANNER_PREFIX_PATTERN, ''));
  if (listPossibleCodes(readings, []).includes(normalizeCode(number))) return [];
  // The wrong keyboard layout garbles the sentinels.
  const barcodes = texts.some((text) => isSwipe(text, ISO_SENTINELS)) ? [] : texts.map(listBarcodes);
  for (const tracks of [...texts.map(listTracks), ...barcodes]) {
    const rules = tracks.flatMap((track) => deriveRule(track, number) ?? deriveRule(track, normalizeCode(number)) ?? []);
    if (rules.length > 0) return rules;
  }
  return null;
}

/** Reports whether a rule would take a number from any bank card, because it reads a part of a long number, and has no prefix. */
export function readsBankCards({ prefix, field, part }: CardRule): boolean {
  return /^(?:%B|;)$/.test(prefix) && field === 0 && (part?.length ?? 0) >= BANK_NUMBER_LENGTH_MIN;
}

/** What a rule reads. A barcode counts as one track without a sentinel. */
interface Track {
  readonly kind: keyof typeof START_PATTERNS;
  readonly text: string;
}

function isSwipe(text: string, sentinels: string): boolean {
  return text.includes('?') && sentinels.includes(text[0]!);
}

function listTracks(scan: string): Track[] {
  return isSwipe(scan, SENTINELS) ? Array.from(scan.matchAll(TRACK_PATTERN), ([text]) => ({ kind: 'track', text })) : [];
}

function listBarcodes(scan: string): Track[] {
  return isSwipe(scan, ISO_SENTINELS) ? [] : [{ kind: 'barcode', text: scan }];
}

function splitFields({ kind, text }: Track): string[] {
  return text.replace(START_PATTERNS[kind], '').split(FIELD_END_PATTERN);
}

function applyRule({ prefix, field, part }: CardRule, track: Track): string | null {
  // A rule for a barcode must not read a track.
  const isSameKind = (track.kind === 'track') === START_PATTERNS.track.test(prefix);
  // A letter that is part of the number, or that no stop letter follows, is no start letter.
  const isCodabar = /^[A-D]/i.test(prefix) && part !== undefined && part.end < part.length && CODABAR_PATTERN.test(track.text);
  const hasPrefix = isCodabar ? track.text.startsWith(prefix.slice(1), 1) : track.text.startsWith(prefix);
  const text = isSameKind && hasPrefix ? splitFields(track)[field] : undefined;
  if (text === undefined || part === undefined) return text ?? null;
  return text.length === part.length ? text.slice(part.start, part.end) : null;
}

function deriveRule(track: Track, number: string): CardRule | null {
  const fields = splitFields(track);
  const field = fields.findIndex((text) => text.includes(number));
  const text = fields[field];
  if (text === undefined) return null;
  const end = text.indexOf(number) + number.length;
  // Zeros before the number may be padding, where another student's number has digits.
  const start = text.slice(0, end - number.length).replace(/0+$/, '').length;
  const [sentinel] = START_PATTERNS[track.kind].exec(track.text)!;
  const length = field === 0 ? Math.min(start, ISSUER_LENGTH) : FIRST_FIELD_LENGTH + Number(fields[0]!.length <= FIRST_FIELD_LENGTH);
  const prefix = sentinel + IMPERSONAL_PATTERN.exec(track.text.slice(sentinel.length, sentinel.length + length))![0];
  return start === 0 && end === text.length ? { prefix, field } : { prefix, field, part: { start, end, length: text.length } };
}
