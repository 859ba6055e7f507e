import { parseMoney } from '../ui/format';

/** The largest amount that can be typed, in cents. */
const CENTS_MAX = 999_999_999;
const TEXT_LENGTH_MAX = 16;

/**
 * Applies a key press to the text of an amount and returns the new text. Returns null unless the key is a digit, a point, a comma or
 * Backspace. A key that makes the text invalid is still appended, because dropping it would silently record a different amount from the one
 * that the clerk typed.
 */
export function applyAmountKey(text: string, key: string): string | null {
  if (key === 'Backspace') return text.slice(0, -1);
  if (!/^(\d+|[.,])$/.test(key)) return null;
  if (/[.,]$/.test(text) && /[.,]/.test(key)) return text;
  return (text + key).replace(/^0+(?=\d)/, '').slice(0, TEXT_LENGTH_MAX);
}

/** Parses a typed amount and returns it in cents, or null if it is invalid. Empty text and a lone separator count as 0. */
export function parseTypedAmount(text: string, currency: string): number | null {
  const cents = /^[.,]?$/.test(text) ? 0 : parseMoney(text, currency);
  return cents !== null && cents <= CENTS_MAX ? cents : null;
}
