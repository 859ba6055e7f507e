import { parseMoney } from '../../shared/domain/money';
import { usesDecimalComma } from '../ui/format';

/** The largest amount that can be typed, in cents. */
const CENTS_MAX = 999_999_999;
const TEXT_LENGTH_MAX = 16;

/**
 * Returns the text of an amount after a key: a digit, a point, a comma or Backspace. Returns null for any other key. A key that makes the
 * text invalid is not dropped, because the clerk would then record a different amount from the one they typed.
 */
export function typeAmountKey(text: string, key: string): string | null {
  if (key === 'Backspace') return text.slice(0, -1);
  if (!/^(\d+|[.,])$/.test(key)) return null;
  if (/[.,]$/.test(text) && /[.,]/.test(key)) return text;
  return (text + key).replace(/^0+(?=\d)/, '').slice(0, TEXT_LENGTH_MAX);
}

/** Returns the cents of a typed amount, or null if it is invalid. An amount without digits is 0. */
export function readAmount(text: string, currency: string): number | null {
  const cents = /^[.,]?$/.test(text) ? 0 : parseMoney(text, currency, usesDecimalComma());
  return cents !== null && cents <= CENTS_MAX ? cents : null;
}
