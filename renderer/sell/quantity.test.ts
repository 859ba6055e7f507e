import { describe, expect, it } from 'vitest';
import { MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { createQuickQuantity, eraseDigit, NO_QUANTITY, QUICK_QUANTITIES, typeDigit } from './quantity';

const typeDigits = (digits: string, initialQuantity = NO_QUANTITY) =>
  [...digits].reduce((quantity, digit) => typeDigit(quantity, Number(digit)), initialQuantity);

describe('quantity', () => {
  it('appends typed digits', () => {
    expect(typeDigits('7').value).toBe(7);
    expect(typeDigits('12').value).toBe(12);
    expect(typeDigits('100').value).toBe(100);
    expect(typeDigits('007').value).toBe(7);
  });

  it('shows a number above the maximum, and ignores extra digits', () => {
    expect(typeDigits('123').value).toBe(123);
    expect(typeDigits('123').value).toBeGreaterThan(MAX_TICKETS_PER_BUY);
    expect(typeDigits('1234').value).toBe(123);
  });

  it('starts over after a quick button: 4 and then 2 is 2, never 42', () => {
    expect(typeDigits('2', createQuickQuantity(4)).value).toBe(2);
    expect(typeDigits('25', createQuickQuantity(4)).value).toBe(25);
  });

  it('is erased digit by digit, and a quick button’s number at once', () => {
    expect(eraseDigit(typeDigits('12')).value).toBe(1);
    expect(eraseDigit(typeDigits('1')).value).toBe(0);
    expect(eraseDigit(NO_QUANTITY)).toEqual(NO_QUANTITY);
    expect(eraseDigit(createQuickQuantity(10))).toEqual(NO_QUANTITY);
    expect(typeDigits('5', eraseDigit(typeDigits('12'))).value).toBe(15);
  });

  it('only has quick buttons for valid numbers', () => {
    for (const n of QUICK_QUANTITIES) expect(n >= 1 && n <= MAX_TICKETS_PER_BUY).toBe(true);
  });
});
