/** The part of `merge` about events, their prices, their holds and packages. */
import { MAX_EVENTS, MAX_PACKAGES } from '../../../../../shared/constants';
import type { Fact, FactOf } from '../../../../../shared/domain/handIn/facts';
import { MAX_CATEGORIES } from '../../../../../shared/domain/site/site';
import { countNumbers, expandRange } from '../../collections/ranges';
import { wasAdmittedUnreported } from '../../gate/commands/admit';
import { followLists } from '../../gate/commands/list';
import type { State } from '../../handler';
import { MAX_HOLDS } from '../holds';
import { Pool } from '../pool';

type EventFact = FactOf<'event' | 'name' | 'times' | 'uid' | 'reentry' | 'keep' | 'capacity' | 'sales' | 'cancelled' | 'price' | 'hold'>;

/** @param facts all facts of the command. A new event takes its name, capacity and prices from them */
export function mergeEventFact(state: State, fact: EventFact, facts: readonly Fact[]): boolean {
  const { inventory } = state;
  const pool = inventory.get(fact.event);
  if (pool === undefined) return fact.kind === 'event' && createEvent(state, fact.event, facts);
  switch (fact.kind) {
    case 'event':
      return true;
    case 'name':
      pool.configure({ name: fact.value });
      return true;
    case 'uid':
      if (inventory.pools.some((other) => other !== pool && other.spec.uid === fact.value)) return false;
      pool.configure({ uid: fact.value ?? undefined });
      return true;
    case 'reentry':
      pool.configure({ reentry: fact.value === true });
      return true;
    case 'keep':
      pool.setReserveLimit(fact.value ?? 0);
      return true;
    case 'times': {
      const { postponed, starts, allDay, ends = null, salesEnd = null } = fact.value;
      // Set the start directly, because `setTimes` would move the holds, which are facts of their own.
      pool.spec = { ...pool.spec, starts, allDay };
      pool.setTimes({ ends, salesEnd });
      pool.isPostponed = postponed && !pool.isCancelled;
      if (!pool.isCancelled) followLists(state, fact.event, pool.revalidation !== undefined);
      return true;
    }
    case 'capacity':
      return resize(state, pool, fact.value);
    case 'sales':
      if (pool.isCancelled) return false;
      pool.setSelling(fact.value !== 'closed', fact.value === 'reopened');
      return true;
    case 'cancelled':
      if (fact.value !== null) pool.cancel();
      return fact.value !== null;
    case 'price': {
      const others = pool.categories.filter(({ id }) => id !== fact.category);
      const categories = fact.value === null ? others : [...others, { id: fact.category, ...fact.value }];
      if (categories.length === 0 || categories.length > MAX_CATEGORIES) return false;
      pool.setCategories(categories);
      return true;
    }
    case 'hold':
      return mergeHold(state, pool, fact);
  }
}

function createEvent({ inventory }: State, id: string, facts: readonly Fact[]): boolean {
  const own = facts.filter((fact) => 'event' in fact && fact.event === id);
  const [name, capacity] = [own.find((fact) => fact.kind === 'name')?.value, own.find((fact) => fact.kind === 'capacity')?.value];
  const price = own.flatMap((fact) => (fact.kind === 'price' && fact.value !== null ? { id: fact.category, ...fact.value } : []))[0];
  if (name === undefined || capacity === undefined || price === undefined || inventory.pools.length >= MAX_EVENTS) return false;
  const pool = new Pool({ id, name, capacity, categories: [price] });
  // Like every event after a recovery, it sells from the other end. The lost log may have sold more than was handed in.
  pool.recover(undefined, 0);
  inventory.add(pool);
  return true;
}

/** Lowers a capacity as far as it can. After the free numbers, it removes the highest that a recovery has frozen. */
function resize(state: State, pool: Pool, capacity: number): boolean {
  const { id } = pool.spec;
  const { frozen } = state.reserves;
  const countFree = () => countNumbers(pool.state().free);
  const shortage = pool.spec.capacity - capacity - countFree();
  if (shortage > 0) {
    const ranges = frozen.all.flatMap(({ items }) => items.flatMap((item) => (item.event === id ? item.ranges : [])));
    const unused = ranges.flatMap(expandRange).filter((number) => !wasAdmittedUnreported(state, id, number) && !pool.withheld.has(number));
    const numbers = unused.sort((a, b) => a - b).slice(-shortage);
    pool.release(numbers.filter((number) => frozen.removeSoldNumber(id, number)));
  }
  pool.resize(Math.max(capacity, pool.spec.capacity - countFree()));
  state.reserves.endCapacityAlarms(id);
  return pool.spec.capacity === capacity;
}

function mergeHold({ inventory }: State, pool: Pool, { hold: id, value }: FactOf<'hold'>): boolean {
  const own = inventory.findHold(id);
  if (own !== null && own.pool !== pool) return false;
  if (value === null && own !== null) pool.holds.release(own.hold);
  if (value === null) return true;
  if (pool.isCancelled || (own === null && pool.holds.all.length >= MAX_HOLDS)) return false;
  pool.holds.lapsed = pool.holds.lapsed.filter((lapsed) => lapsed.id !== id);
  pool.holds.add({ id, ...value });
  return true;
}

export function mergePackage({ packages, inventory }: State, { package: id, value }: FactOf<'package'>): boolean {
  if (value === null) packages.delete(id);
  else if (value.events?.some((event) => inventory.get(event) === undefined) || (!packages.has(id) && packages.size >= MAX_PACKAGES))
    return false;
  else packages.set(id, { id, ...value });
  return true;
}
