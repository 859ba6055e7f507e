import type { SaleView } from '../../shared/api/service';

/** The selected sale, and the search text when it was selected. */
export interface Chosen {
  readonly sale: SaleView;
  readonly text: string;
}

/** The sale that is selected automatically, because the search finds only this one. @param found null while searching */
export function onlyOne(found: readonly SaleView[] | null, text: string): SaleView | null {
  return found?.length === 1 && text !== '' ? found[0]! : null;
}

/**
 * The sale whose details are shown. After a new scan it is never the one of an earlier ticket. A sale that no longer matches the filters,
 * for example because it was just voided, stays until the search text changes.
 */
export function shownSale(chosen: Chosen | null, found: readonly SaleView[] | null, text: string): SaleView | null {
  // The newer list has later prints and voids.
  const newer = found?.find(({ sale }) => sale === chosen?.sale.sale);
  if (newer !== undefined) return newer;
  return chosen !== null && chosen.text === text ? chosen.sale : null;
}
