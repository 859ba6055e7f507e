import type { EventsState } from '../events/state';
import type { SiteState } from '../site/state';
import type { Saved, SnapshotHeader, Tables } from '../snapshotHeader';
import { Reversals } from './reversals';
import type { RowIndexReader } from './rowIndex';
import { Sales } from './sales';

export interface SalesState {
  readonly sales: Sales;
  readonly reversals: Reversals;
}

export interface SalesReader {
  readonly sales: Readonly<
    Pick<
      Sales,
      | 'count'
      | 'first'
      | 'corrections'
      | 'read'
      | 'readReportFields'
      | 'find'
      | 'findAll'
      | 'findTicket'
      | 'findByRequest'
      | 'findReported'
      | 'findKioskIfUnprinted'
      | 'deriveRecordedId'
      | 'isIdFrom'
      | 'hasOfflineIdFrom'
      | 'isPickUp'
      | 'search'
      | 'listMatchingRows'
    >
  > & {
    readonly rowIndex: RowIndexReader<number>;
    readonly shiftIndex: RowIndexReader<number>;
    readonly replacements: Readonly<Sales['replacements']>;
    readonly references: ReadonlyMap<number, string>;
  };
  readonly reversals: Readonly<Pick<Reversals, 'count' | 'read' | 'findBySale' | 'listBetween' | 'listCancelledAfterClose'>> & {
    readonly rowIndex: RowIndexReader<number>;
    readonly unpaid: Readonly<Reversals['unpaid']>;
  };
}

/** Restores the sales and their reversals. They keep `state`, because the currency is only known once slot 1 is applied */
export function restoreSales(
  { replacements, references, keepers }: SnapshotHeader,
  tables: Tables,
  state: EventsState & Pick<SiteState, 'logTags' | 'venueSettings'>,
): SalesState {
  const getCurrency = () => state.venueSettings!.currency;
  const sales = new Sales(state.inventory, getCurrency, state.logTags, tables.sales, replacements, new Map(references), new Map(keepers));
  return { sales, reversals: new Reversals(tables.undone, (row) => sales.readReportFields(row)) };
}

export function saveSales({ sales: { replacements, references, keepers } }: SalesState): Saved<'replacements' | 'references' | 'keepers'> {
  return {
    replacements: replacements.length === 0 ? undefined : replacements,
    references: references.size === 0 ? undefined : [...references],
    keepers: keepers.size === 0 ? undefined : [...keepers],
  };
}
