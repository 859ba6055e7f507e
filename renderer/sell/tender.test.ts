import { describe, expect, it } from 'vitest';
import { changeDue, EXACT_CASH, isUnderpaid, suggestCashAmounts, toPayment } from './tender';

describe('the cash given', () => {
  it('gives change only if it is more than the total', () => {
    expect(changeDue({ kind: 'cash', given: 3000 }, 2400)).toBe(600);
    expect(changeDue({ kind: 'cash', given: 2400 }, 2400)).toBeNull();
    expect(changeDue({ kind: 'cash', given: 2000 }, 2400)).toBeNull();
    expect(changeDue(EXACT_CASH, 2400)).toBeNull();
    expect(changeDue({ kind: 'card', cash: 0 }, 2400)).toBeNull();
  });

  it('is too little if the cart costs more', () => {
    expect(isUnderpaid({ kind: 'cash', given: 2000 }, 2400)).toBe(true);
    expect(isUnderpaid({ kind: 'cash', given: 2400 }, 2400)).toBe(false);
    expect(isUnderpaid(EXACT_CASH, 2400)).toBe(false);
    expect(isUnderpaid({ kind: 'card', cash: 0 }, 2400)).toBe(false);
  });

  it('is sent to the log; a total of 0 is free', () => {
    expect(toPayment(EXACT_CASH, 2400)).toEqual({ kind: 'cash' });
    expect(toPayment({ kind: 'cash', given: 3000 }, 2400)).toEqual({ kind: 'cash', given: 3000 });
    expect(toPayment({ kind: 'card', cash: 0 }, 2400)).toEqual({ kind: 'card' });
    expect(toPayment({ kind: 'card', cash: 0 }, 0)).toEqual({ kind: 'free' });
    expect(toPayment({ kind: 'card', cash: 1000 }, 2400)).toEqual({ kind: 'split', cash: 1000 });
    // If the total has dropped below the cash part, the whole amount is paid by card.
    expect(toPayment({ kind: 'card', cash: 1000 }, 900)).toEqual({ kind: 'card' });
  });
});

describe('suggested amounts of cash', () => {
  it('are multiples of banknotes, ascending, without duplicates and without the total itself', () => {
    expect(suggestCashAmounts(2400, 'USD', 4)).toEqual([2500, 3000, 4000, 5000]);
    expect(suggestCashAmounts(2000, 'USD', 4)).toEqual([5000, 10_000]);
    expect(suggestCashAmounts(12_050, 'EUR', 4)).toEqual([12_500, 13_000, 14_000, 15_000]);
    expect(suggestCashAmounts(300, 'XTS', 2)).toEqual([500, 1000]);
    expect(suggestCashAmounts(12_000, 'KRW', 3)).toEqual([15_000, 20_000, 50_000]);
    expect(suggestCashAmounts(6_000, 'CZK', 2)).toEqual([10_000, 20_000]);
    expect(suggestCashAmounts(2_500, 'KWD', 3)).toEqual([3_000, 5_000, 10_000]);
    expect(suggestCashAmounts(120_000, 'VND', 3)).toEqual([150_000, 200_000, 500_000]);
    expect(suggestCashAmounts(1200, 'JPY', 4)).toEqual([2000, 5000, 10_000]);
  });

  it('are none if the total is 0', () => {
    expect(suggestCashAmounts(0, 'USD', 4)).toEqual([]);
  });
});
