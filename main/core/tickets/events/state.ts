import type { Hold } from '../../../../shared/domain/events/events';
import type { PackageSpec } from '../../../../shared/domain/events/packageSpec';
import type { EventSpec } from '../../../../shared/domain/site/site';
import { invariant } from '../../../../shared/invariant';
import type { Saved, SnapshotHeader } from '../snapshotHeader';
import { Inventory, Pool, type PoolReader } from './pool';

export interface EventsState {
  readonly inventory: Inventory;
  /** The packages that are not withdrawn, by id, oldest first. */
  readonly packages: Map<string, PackageSpec>;
}

export interface EventsReader {
  readonly inventory: InventoryReader;
  readonly packages: ReadonlyMap<string, PackageSpec>;
}

export interface InventoryReader extends Readonly<Pick<Inventory, 'ids' | 'schedule' | 'deadline' | 'findIndex' | 'describeOverbooking'>> {
  readonly pools: readonly PoolReader[];
  get(id: string): PoolReader | undefined;
  findDefaultPool(now: number): PoolReader | undefined;
  listByDate(now: number): readonly PoolReader[];
  findHold(id: string, orLost?: boolean): { readonly pool: PoolReader; readonly hold: Hold } | null;
}

export function restoreEvents({ pools, packages, time }: SnapshotHeader): EventsState {
  return {
    inventory: new Inventory(pools.map(Pool.restore), time),
    packages: new Map(packages?.map((spec) => [spec.id, spec])),
  };
}

export function saveEvents({ inventory, packages }: EventsState): Saved<'pools' | 'packages'> {
  return { pools: inventory.pools.map((pool) => pool.state()), packages: packages.size === 0 ? undefined : [...packages.values()] };
}

/** Adds the events with which a site is founded. */
export function bootstrapEvents({ inventory }: EventsState, events: readonly EventSpec[]): void {
  for (const event of events) {
    invariant(inventory.get(event.id) === undefined, `event ${event.id} is founded twice`);
    inventory.add(new Pool(event));
  }
}
