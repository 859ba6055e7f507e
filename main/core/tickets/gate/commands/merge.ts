/** The part of `merge` about what a gate decides by: guest lists and scans. */
import type { Slot } from '../../../../../shared/ballot';
import type { GateAction } from '../../../../../shared/commands/gate/admit.format';
import type { MergeCommand } from '../../../../../shared/commands/handIn/merge.format';
import type { Fact, FactOf } from '../../../../../shared/domain/handIn/facts';
import type { State } from '../../handler';
import { listEventIds } from '../guestLists';
import { findLastEntry, identifyTicket, orderValidScans } from '../scans';
import { deriveUnreportedKey, recordScan } from './admit';
import { forceListPlan, list } from './list';

export function mergeListFact(
  state: State,
  fact: FactOf<'list' | 'cards' | 'declined' | 'erased' | 'code'>,
  { facts: _, from: __, ...base }: MergeCommand,
  slot: Slot,
): boolean {
  const { lists, inventory } = state;
  const current = lists.get(fact.list);
  if (current === undefined || current.erased) return false;
  switch (fact.kind) {
    case 'list': {
      const { events, takesPlaces } = fact.value;
      if (events.length === 0 || events.some((event) => inventory.get(event) === undefined)) return false;
      forceListPlan(state, current, { events, takesPlaces, count: current.count });
      return true;
    }
    case 'cards':
      lists.set({ ...current, cards: fact.value });
      return true;
    case 'declined': {
      if (inventory.get(fact.event) === undefined) return false;
      const others = (current.declined ?? []).filter((event) => event !== fact.event);
      lists.set({ ...current, declined: fact.value === null ? others : [...others, fact.event] });
      return true;
    }
    case 'erased':
      return (
        fact.value !== null &&
        list.apply(state, { ...base, op: 'list', list: current.id, name: current.name, action: { kind: 'erase' } }, slot, 1).ok
      );
    case 'code': {
      if (fact.alias !== undefined) {
        if (fact.value !== null) lists.addAlias(current.id, fact.digest, fact.alias);
        return fact.value !== null;
      }
      const number = lists.ensureNumber(current.id, fact.digest);
      const added = Number(fact.value !== null) - Number(lists.isListed(number));
      lists.setListed(number, fact.value !== null);
      lists.set({ ...current, count: current.count + added, importedAt: state.now });
      return true;
    }
  }
}

/** Brings the places of the lists up to date whose codes these facts have changed or used. It reads all codes, so it runs once a command. */
export function recountLists(state: State, facts: readonly Fact[]): void {
  const ids = new Set(facts.flatMap((fact) => (fact.kind === 'code' || fact.kind === 'guest' ? fact.list : [])));
  for (const current of state.lists.current)
    if (ids.has(current.id)) forceListPlan(state, current, { ...current, events: listEventIds(current) });
}

/** Adds the scans after which a gate decides about a code as the other log's would. No scan is removed. */
export function mergeVisit(state: State, fact: FactOf<'visit' | 'guest'>, slot: Slot): boolean {
  const { inventory, lists, sales, admissions } = state;
  const pool = inventory.get(fact.event);
  if (pool === undefined) return false;
  if (
    fact.kind === 'guest' &&
    !lists.current.some(({ id, events }) => id === fact.list && events.some(({ event }) => event === fact.event))
  )
    return false;
  const sold = fact.kind === 'visit' ? sales.findTicket(fact.sale, fact.event, fact.number) : null;
  // A refund has decided by the admission whether the number is on sale.
  if (sold?.sale.returned[sold.ticketIndex]) return false;
  const id = identifyTicket(pool, fact.kind === 'visit' ? fact : { list: fact.list, number: lists.ensureNumber(fact.list, fact.digest) });
  const findLast = () => orderValidScans(state.scans.list(id)).at(-1);
  const add = (action: GateAction, { at, kiosk, clerk, manual, byCount }: NonNullable<typeof fact.value>) => {
    const flags = { ...(manual && { manual }), ...(byCount && action === 'in' && { byCount }) };
    recordScan(state, pool, id, { action, slot, at, kiosk, clerk, ...flags, knownSlot: null, isValid: true });
  };
  const { value } = fact;
  const last = findLast();
  if (value === null || findLastEntry(state.scans.list(id))?.at !== value.at) {
    // A counted entry may have moved to another ticket there. It then comes with the sale.
    const hasLeft = value !== null && pool.spec.reentry === true && !last?.byCount;
    if (last?.action === 'in') add(hasLeft ? 'out' : 'undo', value ?? last);
    if (value !== null) add('in', value);
  }
  if (value?.leftAt !== undefined && findLast()?.action === 'in') add('out', { ...value, at: value.leftAt });
  if (fact.kind === 'guest') return true;
  const key = sold === null ? deriveUnreportedKey(state, fact.event, fact.number) : { sale: sold.sale.row, ticketIndex: sold.ticketIndex };
  const entry = findLastEntry(state.scans.list(id));
  // A refund of another sale may rely on a mark that no scan of this code has made.
  if (entry !== null || last !== undefined) admissions.set(key, entry);
  return true;
}
