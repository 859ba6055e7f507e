import { describe, expect, it } from 'vitest';
import type { SaleView } from '../../shared/api/service';
import { shownSale, singleMatch } from './useSearch';

const [A, B] = ['3.1', '4.1'].map((sale) => ({ sale, status: 'live' }) as unknown as SaleView) as [SaleView, SaleView];

describe('the selected sale', () => {
  it('is that of the last scan, or none if the ticket is unknown', () => {
    const chosen = { sale: A, text: 'ticket of A' };
    expect(shownSale(chosen, [A], 'ticket of A')).toBe(A);
    // The next ticket: still looked for, then not found.
    expect(shownSale(chosen, null, 'ticket of B')).toBeNull();
    expect(shownSale(chosen, [], 'ticket of B')).toBeNull();
    expect(singleMatch(null, 'ticket of B')).toBeNull();
    expect(singleMatch([B], 'ticket of B')).toBe(B);
  });

  it('stays selected and up to date, also when it no longer matches after a void', () => {
    const chosen = { sale: A, text: '' };
    const voided = { ...A, status: 'void' } as SaleView;
    expect(shownSale(chosen, [B, voided], '7')).toBe(voided);
    expect(shownSale(chosen, [B], '')).toBe(A);
    expect(shownSale(null, [A], '')).toBeNull();
  });

  it('is only selected automatically after typing', () => {
    expect(singleMatch([A], '')).toBeNull();
    expect(singleMatch([A, B], '3')).toBeNull();
  });
});
