import { MAX_TICKETS_PER_BUY } from '../../shared/constants';

export const QUICK_QUANTITIES = [1, 2, 3, 4, 5, 6, 8, 10] as const;

/** The most digits that can be typed. Numbers above the maximum fit too, so that the screen can explain the limit. */
const DIGITS_MAX = String(MAX_TICKETS_PER_BUY).length;

/** The number of tickets while it is entered; 0 means none yet. */
export interface Quantity {
  readonly value: number;
  /** Whether the next digit is appended. After a quick button it starts a new number, so 4 and then 2 is never 42. */
  readonly typing: boolean;
}

export const NO_QUANTITY: Quantity = { value: 0, typing: false };

export function quickQuantity(value: number): Quantity {
  return { value, typing: false };
}

/** Appends a digit. Extra digits are ignored. */
export function typeDigit({ value, typing }: Quantity, digit: number): Quantity {
  if (!typing) return { value: digit, typing: true };
  const next = value * 10 + digit;
  return String(next).length > DIGITS_MAX ? { value, typing } : { value: next, typing };
}

/** Removes the last digit, or the whole number of a quick button. */
export function eraseDigit({ value, typing }: Quantity): Quantity {
  return typing ? { value: Math.floor(value / 10), typing } : NO_QUANTITY;
}
