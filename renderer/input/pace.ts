// Tells a short code from what a person types, on every screen and in every dialog but the gate. Both arrive as ordinary key presses, so
// only the text, its pace and the kind of field can decide.

import { matches, type ScannedText } from './layouts';

/**
 * What a person may type where the focus is. The more restricted that is, the sooner a scan can be recognised.
 * - `shortcuts`: no field has the focus.
 * - `search`: a field for a name or a short number, on a screen that takes scans.
 * - `numbers`: the gate, where a line end ends a code at any speed.
 */
export type ExpectedInput = 'shortcuts' | 'amount' | 'pin' | 'date' | 'search' | 'anything' | 'numbers';

/** The longest average pause between keys of a slow Bluetooth scanner. A good typist is just as fast. */
export const SLOW_PAUSE_MS = 130;
/** Hardly anybody keeps up this pace for seven keys. */
const QUICK_PAUSE_MS = 80;
/** Nobody keeps up this pace for five keys, except on one and the same key. */
const RUSHED_PAUSE_MS = 60;
/** Nobody keeps up this pace for five keys, even if the last two are the same. */
const ROUND_PAUSE_MS = 45;

const [DAY, MONTH, YEAR] = ['(?:0[1-9]|[12]\\d|3[01])', '(?:0[1-9]|1[0-2])', '20\\d\\d'];
/** A date in any usual order: only digits, perhaps with a time, or with dashes. */
const DATE_PATTERN = new RegExp(`^(?:${MONTH}${DAY}${YEAR}|${DAY}${MONTH}${YEAR}|${YEAR}${MONTH}${DAY})(?:\\d{4})?$|^\\d+-\\d+-\\d+$`);

interface Pace {
  readonly pattern: RegExp;
  /** The text is a code if the average pause between its keys is shorter than this. */
  readonly pauseMs: number;
  /** The fields to which the row applies. The default is all. */
  readonly fields?: readonly ExpectedInput[];
}

/** The first row that fits decides. What people type quickly comes first. */
const PACES: readonly Pace[] = [
  // An amount with decimals or groups of digits, a sale number, an address or a date.
  { pattern: /^(?:\d*[.,]\d{0,3}|\d{1,3}(?:[., ]\d{3})+(?:[.,]\d{0,3})?)$/, pauseMs: 0, fields: ['amount', 'search'] },
  { pattern: /^\d+[-.,]\d{1,5}$/, pauseMs: 0, fields: ['search'] },
  { pattern: /^\d*[.,:/][\d.,:/]*$/, pauseMs: 0, fields: ['date', 'anything'] },
  { pattern: DATE_PATTERN, pauseMs: 0, fields: ['date'] },
  // A round amount, which is long in some currencies.
  { pattern: /^\d{2}000$/, pauseMs: 0, fields: ['amount', 'anything'] },
  { pattern: /^\d{3}00$/, pauseMs: ROUND_PAUSE_MS, fields: ['amount', 'anything'] },
  { pattern: /^[1-9]\d{2,5}000$/, pauseMs: RUSHED_PAUSE_MS, fields: ['amount', 'anything'] },
  // What nobody types into such a field.
  { pattern: /^\d{7,}$/, pauseMs: SLOW_PAUSE_MS, fields: ['shortcuts', 'amount', 'search'] },
  { pattern: /^(?=.*[a-z]).{5,}$/i, pauseMs: SLOW_PAUSE_MS, fields: ['amount', 'pin'] },
  { pattern: /^.{7,}$/, pauseMs: QUICK_PAUSE_MS, fields: ['amount'] },
  { pattern: /^.{5,}$/, pauseMs: RUSHED_PAUSE_MS, fields: ['amount'] },
  // One word with a digit in it.
  { pattern: /^(?=.*\d)\S{7,}$/, pauseMs: QUICK_PAUSE_MS },
  { pattern: /^(?=.*\d)\S{5,}$/, pauseMs: RUSHED_PAUSE_MS },
];

/** Returns the average pause between keys below which a text is a code. The text must be whole: 12345 may be the start of 12345.50. */
export function findCodePauseMs(text: ScannedText, expected: ExpectedInput): number {
  return PACES.find(({ pattern, fields }) => (fields?.includes(expected) ?? true) && matches(text, pattern))?.pauseMs ?? 0;
}
