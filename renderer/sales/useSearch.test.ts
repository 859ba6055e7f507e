import { describe, expect, it } from 'vitest';
import type { SaleView } from '../../shared/api/service';
import { findSaleToShow, findSingleMatch } from './useSearch';

const [A, B] = ['3.1', '4.1'].map((sale) => ({ sale, status: 'live' }) as unknown as SaleView) as [SaleView, SaleView];

describe('the selected sale', () => {
  it('is that of the last scan, or none if the ticket is unknown', () => {
    const selection = { sale: A, text: 'ticket of A' };
    expect(findSaleToShow(selection, [A], 'ticket of A')).toBe(A);
    // Another ticket is scanned. At first the search is still running (null), and then it finds nothing.
    expect(findSaleToShow(selection, null, 'ticket of B')).toBeNull();
    expect(findSaleToShow(selection, [], 'ticket of B')).toBeNull();
    expect(findSingleMatch(null, 'ticket of B')).toBeNull();
    expect(findSingleMatch([B], 'ticket of B')).toBe(B);
  });

  it('stays selected and up to date, also when it no longer matches after a void', () => {
    const selection = { sale: A, text: '' };
    const voidedSale = { ...A, status: 'void' } as SaleView;
    expect(findSaleToShow(selection, [B, voidedSale], '7')).toBe(voidedSale);
    expect(findSaleToShow(selection, [B], '')).toBe(A);
    expect(findSaleToShow(null, [A], '')).toBeNull();
  });

  it('is only selected automatically after typing', () => {
    expect(findSingleMatch([A], '')).toBeNull();
    expect(findSingleMatch([A, B], '3')).toBeNull();
  });
});
