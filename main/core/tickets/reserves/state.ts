import type { Inventory } from '../events/pool';
import type { Saved, SnapshotHeader } from '../snapshotHeader';
import type { Frozen } from './frozen';
import { Reserves } from './reserves';

/** The withheld numbers are not here, but in each event's `Pool`, which keeps them from becoming free. */
export interface ReservesState {
  readonly reserves: Reserves;
}

export interface ReservesReader {
  readonly reserves: Readonly<
    Pick<
      Reserves,
      | 'all'
      | 'open'
      | 'alarms'
      | 'isRecent'
      | 'get'
      | 'listLentTo'
      | 'findByTicket'
      | 'findFrozen'
      | 'findNewestId'
      | 'computeFairShares'
      | 'state'
    >
  > & { readonly frozen: Readonly<Pick<Frozen, 'all' | 'get' | 'find' | 'findReaching' | 'view'>> };
}

export function restoreReserves({ reserves }: SnapshotHeader, inventory: Inventory): ReservesState {
  return { reserves: new Reserves(inventory, reserves) };
}

export function saveReserves({ reserves }: ReservesState): Saved<'reserves'> {
  return { reserves: reserves.state() ?? undefined };
}
