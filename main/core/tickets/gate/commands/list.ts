import type { ListCommand, ListResult } from '../../../../../shared/commands/gate/list.format';
import { LIST_CODES_MAX, MAX_LISTS } from '../../../../../shared/constants';
import { isOver } from '../../../../../shared/domain/events/eventTimes';
import { type GuestList, LIST_DIGEST_LENGTH, type ListEvent } from '../../../../../shared/domain/gate/lists';
import type { PoolReader } from '../../events/pool';
import type { ChoosingHandler, State, StateReader } from '../../handler';
import { type Refused, refuse, refuseUnknownEvent } from '../../refusals';
import { checkAvailability, type Demand, recallIfNeeded } from '../../reserves/commands/recall';
import { listEventIds } from '../guestLists';
import { hasEntry, identifyTicket } from '../scans';

/** What a list is to become. */
interface ListPlan {
  readonly events: readonly string[];
  readonly takesPlaces: boolean;
  readonly count: number;
  /** Reports whether the code with this number will be on the list. */
  readonly isListed: (number: number) => boolean;
}

export interface ListChoices {
  readonly list: string;
  readonly events: string[] | undefined;
  readonly takesPlaces: boolean | undefined;
}

/** Makes, changes or erases a guest list. An import is staged in parts, and takes effect only with its last command. */
export const list: ChoosingHandler<ListCommand, ListChoices> = {
  // The draft is left out, because stored logs have retries of an import under another draft id.
  fingerprint: ({ list, action }) => [
    list,
    action.kind,
    ...('events' in action ? [action.events] : []),
    ...('takesPlaces' in action ? [action.takesPlaces] : []),
    ...('replaces' in action && action.replaces !== undefined ? [action.replaces] : []),
  ],
  readChoices: ([list, , events, takesPlaces]: [string, string, string[]?, boolean?]) => ({ op: 'list', list, events, takesPlaces }),

  apply(state, command, slot) {
    const { lists } = state;
    const { list: id, name, action } = command;
    const succeed = (next: GuestList, added = 0, removed = 0): ListResult => {
      lists.set(next);
      return { ok: true, op: 'list', list: id, name: next.name, change: action.kind, count: next.count, added, removed, slot };
    };
    const refusal = 'events' in action ? checkEvents(state, action.events) : null;
    if (refusal !== null) return refusal;
    const current = lists.get(id);
    if (action.kind === 'create') {
      const namesake = lists.findByName(name);
      if (action.replaces !== undefined && namesake === undefined) return refuse('list', 'unknown_list', 'unknown_list', name);
      if (current !== undefined || namesake?.id !== action.replaces) return refuse('list', 'not_allowed', 'list_exists', name);
      if (lists.all.length >= MAX_LISTS) return refuse('list', 'not_allowed', 'lists_full', MAX_LISTS);
      const events = action.events.map((event) => ({ event, count: 0, places: 0 }));
      const created = { id, name, events, takesPlaces: action.takesPlaces, count: 0, cards: [] };
      return succeed(namesake === undefined ? created : takeOver(state, namesake, created));
    }
    if (current === undefined || current.erased) return refuse('list', 'unknown_list', 'unknown_list', name);
    const { draft, ...withoutDraft } = current;
    const interrupted = refuse('list', 'not_allowed', 'list_interrupted', name);
    switch (action.kind) {
      case 'cards':
        return succeed({ ...current, cards: action.rules });
      case 'decline':
        return succeed({ ...current, declined: [...new Set([...(current.declined ?? []), ...action.events])] });
      case 'stage': {
        const count = action.isFirst ? 0 : draft?.id === action.draft ? draft.count : null;
        const split = (joined = '') => joined.match(new RegExp(`.{${LIST_DIGEST_LENGTH}}`, 'g')) ?? [];
        const digests = split(action.digests);
        if (count === null || count + digests.length > LIST_CODES_MAX) return interrupted;
        if (action.isFirst) lists.discardDraft(id);
        for (const [index, alias] of split(action.aliases).slice(0, digests.length).entries()) lists.addAlias(id, digests[index]!, alias);
        return succeed({ ...current, draft: { id: action.draft, count: count + lists.stage(id, digests) } });
      }
      case 'erase': {
        const plan = { events: listEventIds(current), takesPlaces: current.takesPlaces, count: 0, isListed: () => false };
        // Only the places change. The counts stay, for the reports.
        const events = planEvents(state, current, plan).map((next, index) => ({ ...current.events[index]!, places: next.places }));
        takePlaces(state, current, events);
        return succeed({ ...withoutDraft, events, cards: [], erased: true });
      }
      case 'change': {
        const isImport = action.draft !== undefined;
        if (action.draft !== undefined && (action.draft.id !== draft?.id || action.draft.count !== draft.count)) return interrupted;
        const { count } = action.draft ?? current;
        const isListed = (number: number) => (isImport ? lists.isStaged(number) : lists.isListed(number));
        const events = planEvents(state, current, { ...action, count, isListed });
        const demands = listDemands(state, current, events);
        const shortage = checkPlaces(state, command, demands) ?? recallIfNeeded(state, command, demands);
        if (shortage !== null) return shortage;
        takePlaces(state, current, events);
        const { takesPlaces } = action;
        if (!isImport) return succeed({ ...current, events, takesPlaces });
        const removed = lists.commitDraft(id);
        return succeed({ ...withoutDraft, events, takesPlaces, count, importedAt: state.now }, count - current.count + removed, removed);
      }
    }
  },
};

/**
 * Erases a list whose key is lost, and returns its successor. That holds the places of the old codes until its own are imported, so no
 * place is taken twice, and none is on sale in between. The old list keeps those of the used codes that had left it.
 */
function takeOver(state: State, old: GuestList, created: GuestList): GuestList {
  const { draft: _, ...rest } = old;
  const inherited = (event: string) => countInheritedPlaces(old, event);
  const kept = planEvents(state, old, { events: [], takesPlaces: old.takesPlaces, count: 0, isListed: () => false });
  const events = old.events.map((entry, index) =>
    listEventIds(created).includes(entry.event)
      ? { ...entry, count: 0, places: entry.places - inherited(entry.event) }
      : { ...entry, places: kept[index]!.places },
  );
  takePlaces(state, old, events);
  state.lists.set({ ...rest, events, cards: [], erased: true, replaced: true });
  const ownEvents = created.events.map((entry) => ({ ...entry, places: inherited(entry.event) }));
  takePlaces(state, created, ownEvents);
  return { ...created, events: ownEvents, cards: old.cards, ...(old.declined && { declined: old.declined }) };
}

function countInheritedPlaces({ events }: GuestList, event: string): number {
  const { count = 0, places = 0 } = events.find((other) => other.event === event) ?? {};
  return Math.min(count, places);
}

/**
 * Returns why the log would refuse to change a list in this way, or null. It changes nothing.
 * @param current is undefined for a new list
 * @param replaced the list that a new one replaces
 */
export function checkListPlan(state: StateReader, current: GuestList | undefined, plan: ListPlan, replaced?: GuestList): Refused | null {
  const refusal = checkEvents(state, plan.events);
  if (refusal !== null) return refusal;
  const demands = listDemands(state, current, planEvents(state, current, plan)).map((demand) =>
    replaced === undefined ? demand : { ...demand, n: demand.n - countInheritedPlaces(replaced, demand.pool.spec.id) },
  );
  return checkPlaces(state, { op: 'list' }, demands);
}

/**
 * Brings an event's share of its lists up to date after it has got a new date. While it was over, it did not follow their imports. The codes
 * admit to it anyway, so they take their places even if that overbooks it.
 * @param freesPlaces whether to give back the places of removed codes whose entries no longer count
 */
export function followLists(state: State, event: string, freesPlaces: boolean): void {
  const { lists } = state;
  for (const current of lists.current) {
    const isStale = (old: ListEvent) => (!old.removed && old.count !== current.count) || (freesPlaces && old.places > old.count);
    if (!current.events.some((old) => old.event === event && isStale(old))) continue;
    forceListPlan(state, current, { ...current, events: listEventIds(current) });
  }
}

/** Gives a list these events, and the places that its codes need, even if that overbooks an event. */
export function forceListPlan(state: State, current: GuestList, plan: Omit<ListPlan, 'isListed'>): void {
  const events = planEvents(state, current, { ...plan, isListed: (number) => state.lists.isListed(number) });
  takePlaces(state, current, events);
  state.lists.set({ ...current, events, takesPlaces: plan.takesPlaces });
}

/** Returns those of a list's code numbers with which somebody has entered an event. */
export function listUsedNumbers(state: StateReader, list: string, event: string, numbers: readonly number[]): readonly number[] {
  const pool = state.inventory.get(event)!;
  if (!pool.hasScans) return [];
  return numbers.filter((number) => hasEntry(state.scans.list(identifyTicket(pool, { list, number }))));
}

/** Gives a list one more place of an event, even if that overbooks it. A list that is only counted gets none. */
export function addListPlace({ lists, inventory }: State, pool: PoolReader, id: string): void {
  const current = lists.get(id)!;
  if (!current.takesPlaces) return;
  inventory.edit(pool).addListPlaces(1);
  const events = current.events.map((old) => (old.event === pool.spec.id ? { ...old, places: old.places + 1 } : old));
  lists.set({ ...current, events });
}

function checkEvents({ inventory }: StateReader, events: readonly string[]): Refused | null {
  const unknownEvent = events.find((event) => inventory.get(event) === undefined);
  return unknownEvent === undefined ? null : refuseUnknownEvent('list', unknownEvent, inventory.ids);
}

/** Returns the figures of the events that a list has had so far, in their order, and then of its new ones. */
function planEvents(state: StateReader, current: GuestList | undefined, { events, takesPlaces, count, isListed }: ListPlan): ListEvent[] {
  const unlisted = current !== undefined && takesPlaces ? state.lists.listNumbers(current.id).filter((number) => !isListed(number)) : [];
  return [...new Set([...(current?.events ?? []).map(({ event }) => event), ...events])].map((event) => {
    const { spec, isCancelled, isPostponed } = state.inventory.get(event)!;
    const removed = events.includes(event) ? {} : { removed: true as const };
    const old = current?.events.find((other) => other.event === event);
    // A game that was played must not stop a season's list from growing, and its report must not change.
    const isPast = isCancelled || (!isPostponed && isOver(spec, state.now));
    if (isPast && old !== undefined && old.count > 0) return { event, count: old.count, places: old.places, ...removed };
    const listed = removed.removed ? 0 : count;
    if (current === undefined || !takesPlaces) return { event, count: listed, places: takesPlaces ? listed : 0, ...removed };
    const kept = listUsedNumbers(state, current.id, event, removed.removed ? state.lists.listNumbers(current.id) : unlisted);
    return { event, count: listed, places: listed + kept.length, ...removed };
  });
}

/** Returns how many more places each event must give. The number is negative if it gets some back. */
function listDemands({ inventory }: StateReader, current: GuestList | undefined, events: readonly ListEvent[]): Demand[] {
  return events.map(({ event, places }, index) => {
    const pool = inventory.get(event)!;
    return { pool, n: places - (current?.events[index]?.places ?? 0), available: pool.available };
  });
}

function checkPlaces(state: StateReader, command: Pick<ListCommand, 'op' | 'without'>, demands: readonly Demand[]): Refused | null {
  for (const demand of demands) {
    const remaining = checkAvailability(state, command, demand)?.remaining;
    if (remaining === undefined) continue;
    const code = remaining < demand.pool.remaining ? 'list_places_lent' : 'list_places_short';
    return { ...refuse('list', 'not_enough', code, demand.pool.spec.name, demand.n, remaining), remaining };
  }
  return null;
}

function takePlaces(state: State, current: GuestList, events: readonly ListEvent[]): void {
  for (const { pool, n } of listDemands(state, current, events)) state.inventory.edit(pool).addListPlaces(n);
}
