import type { PackageSpec } from '../../../../shared/domain/events/packageSpec';
import type { EventSpec } from '../../../../shared/domain/site/site';
import { invariant } from '../../../../shared/invariant';
import type { Saved, SnapshotHeader } from '../snapshotHeader';
import { Inventory, Pool } from './pool';

export interface EventsState {
  readonly inventory: Inventory;
  /** The packages that are not withdrawn, by id, oldest first. */
  readonly packages: Map<string, PackageSpec>;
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
