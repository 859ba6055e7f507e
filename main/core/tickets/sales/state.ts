import type { State } from '../handler';
import type { Saved, SnapshotHeader, Tables } from '../snapshotHeader';
import { Reversals } from './reversals';
import { Sales } from './sales';

export interface SalesState {
  readonly sales: Sales;
  readonly reversals: Reversals;
}

/** @param state is kept, because the currency is only known once slot 1 is applied */
export function restoreSales(
  { replacements, references }: SnapshotHeader,
  tables: Tables,
  state: Pick<State, 'inventory' | 'logTags' | 'venueSettings'>,
): SalesState {
  const getCurrency = () => state.venueSettings!.currency;
  const sales = new Sales(state.inventory.pools, getCurrency, state.logTags, tables.sales, replacements, new Map(references));
  return { sales, reversals: new Reversals(tables.undone, (row) => sales.readReportFields(row)) };
}

export function saveSales({ sales: { replacements, references } }: SalesState): Saved<'replacements' | 'references'> {
  return {
    replacements: replacements.length === 0 ? undefined : replacements,
    references: references.size === 0 ? undefined : [...references],
  };
}
