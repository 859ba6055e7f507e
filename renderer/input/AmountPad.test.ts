import { describe, expect, it } from 'vitest';
import { appendDigit, dropLastDigit } from './AmountPad';

describe('an amount typed as on a till', () => {
  it('is typed and erased from the right', () => {
    expect([1, 2, 5, 0].reduce(appendDigit, 0)).toBe(1250);
    expect(dropLastDigit(1250)).toBe(125);
    expect(dropLastDigit(0)).toBe(0);
  });

  it('ignores extra digits', () => {
    expect(appendDigit(999_999_999, 1)).toBe(999_999_999);
    expect(appendDigit(99_999_999, 9)).toBe(999_999_999);
  });
});
