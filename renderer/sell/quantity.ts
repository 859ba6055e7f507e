import { MAX_TICKETS_PER_BUY } from '../../shared/constants';

export const QUICK_QUANTITIES = [1, 2, 3, 4, 5, 6, 8, 10] as const;

/** The maximum number of digits in a quantity. The clerk can still type a number above the ticket limit, and then sees a warning. */
const DIGITS_MAX = String(MAX_TICKETS_PER_BUY).length;

/** The number of tickets that the clerk is entering. A value of 0 means that nothing has been entered yet. */
export interface Quantity {
  readonly value: number;
  /** Whether the next digit is appended. False after a quick-quantity button, so that tapping 4 and then typing 2 gives 2, not 42. */
  readonly isTyping: boolean;
}

export const NO_QUANTITY: Quantity = { value: 0, isTyping: false };

export function createQuickQuantity(value: number): Quantity {
  return { value, isTyping: false };
}

/** Appends a digit to the quantity, or starts a new quantity if none is being typed. Digits beyond `DIGITS_MAX` are ignored. */
export function typeDigit({ value, isTyping }: Quantity, digit: number): Quantity {
  if (!isTyping) return { value: digit, isTyping: true };
  const next = value * 10 + digit;
  return String(next).length > DIGITS_MAX ? { value, isTyping } : { value: next, isTyping };
}

/** Removes the last typed digit, or clears the whole quantity if it was set with a quick-quantity button. */
export function eraseDigit({ value, isTyping }: Quantity): Quantity {
  return isTyping ? { value: Math.floor(value / 10), isTyping } : NO_QUANTITY;
}
