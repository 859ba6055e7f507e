import type { EventCommand } from '../../../../../shared/commands/events/event.format';
import type { CommandResult } from '../../../../../shared/commands/results.format';
import { MAX_EVENTS } from '../../../../../shared/constants';
import { moveTime, moveTimes, parseTime } from '../../../../../shared/domain/events/eventTimes';
import type { CategorySpec } from '../../../../../shared/domain/site/site';
import { revalidateTickets } from '../../gate/commands/admit';
import { followLists } from '../../gate/commands/list';
import type { CommandHandler, State } from '../../handler';
import { refuse, refuseUnknownCategory, refuseUnknownEvent } from '../../refusals';
import { checkAvailability, recallIfNeeded } from '../../reserves/commands/recall';
import { Pool } from '../pool';

/** The maximum number of categories of an event, including removed ones. */
const MAX_CATEGORIES = 200;

/** Creates, changes, opens, closes, postpones or cancels an event, or makes its used tickets valid again. */
export const event: CommandHandler<EventCommand> = {
  fingerprint: ({ action }) => [action],

  apply(state, command, slot) {
    const { inventory } = state;
    const { action } = command;
    const imported = findEventWithSameUid(inventory.pools, action);
    if (imported !== undefined) return refuse('event', 'not_allowed', 'event_imported', imported.spec.name);
    if (action.kind === 'create') {
      const { event } = action;
      if (inventory.get(event.id) !== undefined) return refuse('event', 'not_allowed', 'event_exists', event.id);
      if (inventory.pools.length >= MAX_EVENTS) return refuse('event', 'not_allowed', 'events_full', MAX_EVENTS);
      const duplicate = findDuplicateId(event.categories);
      if (duplicate !== null) return refuse('event', 'not_allowed', 'category_twice', duplicate);
      if (endsBeforeStart(event)) return refuse('event', 'not_allowed', 'ends_first');
      inventory.add(new Pool(event));
      return { ok: true, op: 'event', event: event.id, slot };
    }
    const pool = inventory.get(action.event);
    if (pool === undefined) return refuseUnknownEvent('event', action.event, inventory.ids);
    const { bringsHoldsForward, freesListPlaces } = readFollowUps(command);
    switch (action.kind) {
      case 'cancel':
        pool.cancel();
        break;
      case 'open':
        if (pool.isCancelled) return refuse('event', 'not_allowed', 'event_cancelled', pool.spec.name);
        pool.reopen();
        break;
      case 'postpone':
        if (pool.isCancelled) return refuse('event', 'not_allowed', 'event_cancelled', pool.spec.name);
        if (action.uid !== undefined) pool.configure({ uid: action.uid });
        pool.isPostponed = true;
        break;
      case 'revalidate':
        if (pool.isCancelled) return refuse('event', 'not_allowed', 'event_cancelled', pool.spec.name);
        revalidateTickets(state, pool, slot);
        break;
      case 'close':
        pool.close();
        break;
      case 'change': {
        const { capacity } = pool.spec;
        const refusal = checkCapacity(state, command, pool, action.capacity) ?? applyChange(pool, action, bringsHoldsForward);
        if (refusal !== null) return refusal;
        if (pool.spec.capacity !== capacity) state.reserves.endCapacityAlarms(action.event);
        break;
      }
    }
    if (!pool.isCancelled) followLists(state, action.event, freesListPlaces && pool.revalidation !== undefined);
    inventory.updateDeadline();
    return { ok: true, op: 'event', event: action.event, slot };
  },
};

/** Says what else follows a change of an event. The log stores both rules in one flag, which older entries lack. */
function readFollowUps({ realigns }: EventCommand) {
  return { bringsHoldsForward: realigns === true, freesListPlaces: realigns === true };
}

type EventChange = Extract<EventCommand['action'], { kind: 'change' }>;

/**
 * Checks a new capacity. Returns null if it is acceptable, and a refusal if it is too low for the tickets that are sold or held. If
 * reserves would have to give tickets back first, it recalls them and returns the temporary refusal `lent`.
 */
function checkCapacity(state: State, command: EventCommand, pool: Pool, capacity = pool.spec.capacity): CommandResult | null {
  const demand = { pool, n: pool.spec.capacity - capacity, available: pool.available };
  const remaining = checkAvailability(state, command, demand)?.remaining;
  if (remaining === undefined) return recallIfNeeded(state, command, [demand]);
  const code = remaining < pool.remaining ? 'below_lent' : 'below_sold';
  return refuse('event', 'not_allowed', code, pool.spec.capacity - remaining, pool.spec.name);
}

/** Changes an event atomically. Returns null on success, or a refusal if any of the changes is not allowed. */
function applyChange(pool: Pool, action: EventChange, bringsHoldsForward: boolean): CommandResult | null {
  const { name, starts, ends, salesEnd, capacity, categories, prices = [], quotas = [], idChecks } = action;
  const duplicate = findDuplicateId(categories ?? []);
  if (duplicate !== null) return refuse('event', 'not_allowed', 'category_twice', duplicate);
  const movedTimes = typeof starts === 'string' ? Object.entries(moveTimes(pool.spec, starts, action.allDay)) : [];
  const times = [...movedTimes, ...Object.entries({ starts, ends, salesEnd }).filter(([, time]) => time !== undefined)];
  if (times.length > 0 && endsBeforeStart({ ...pool.spec, ...Object.fromEntries(times) }))
    return refuse('event', 'not_allowed', 'ends_first');
  const categoryIds = new Set([...pool.spec.categories, ...(categories ?? [])].map(({ id }) => id));
  if (categoryIds.size > MAX_CATEGORIES) return refuse('event', 'not_allowed', 'categories_full', pool.spec.id, MAX_CATEGORIES);
  const categoriesById = new Map((categories ?? pool.categories).map((category) => [category.id, category]));
  const namedIds = [...prices, ...quotas].map(({ category }) => category).concat(idChecks ?? []);
  const unknownId = namedIds.find((id) => !categoriesById.has(id));
  if (unknownId !== undefined) return refuseUnknownCategory('event', pool, unknownId);
  for (const { category: id, price } of prices) categoriesById.set(id, { ...categoriesById.get(id)!, price });
  for (const { category: id, quota } of quotas) {
    const { quota: _, ...rest } = categoriesById.get(id)!;
    categoriesById.set(id, quota === null ? rest : { ...rest, quota });
  }
  if (idChecks !== undefined)
    for (const [id, { checkId: _, ...rest }] of categoriesById)
      categoriesById.set(id, idChecks.includes(id) ? { ...rest, checkId: true } : rest);
  if (name !== undefined) pool.configure({ name });
  if (action.uid !== undefined) pool.configure({ uid: action.uid });
  const allDay = starts === undefined ? {} : { allDay: starts === null ? null : (action.allDay ?? null) };
  if (bringsHoldsForward && typeof starts === 'string') bringHoldsForward(pool, starts, action.allDay);
  if (times.length > 0) pool.setTimes({ ...Object.fromEntries(times), ...allDay });
  if (action.reentry !== undefined) pool.configure({ reentry: action.reentry });
  if (action.keep !== undefined) pool.setReserveLimit(action.keep);
  if (capacity !== undefined) pool.resize(capacity);
  if ((categories ?? action.prices ?? action.quotas ?? idChecks) !== undefined) pool.setCategories([...categoriesById.values()]);
  return null;
}

/**
 * Moves the holds that would outlast an earlier start along with it. The others keep the time that their customers were told. No hold
 * moves into the past, because a mistyped date would end it for good.
 */
function bringHoldsForward({ holds, spec, now }: Pool, starts: string, allDay: true | undefined): void {
  for (const hold of holds.all.filter(({ until }) => parseTime(until) > parseTime(starts))) {
    const until = moveTime(hold.until, spec, starts, allDay);
    if (until !== null && now < parseTime(until) && parseTime(until) < parseTime(hold.until)) holds.add({ ...hold, until });
  }
}

/** Finds another event with the same calendar UID. This prevents a game from being added twice if two kiosks import it at once. */
function findEventWithSameUid(pools: readonly Pool[], action: EventCommand['action']): Pool | undefined {
  const uid = action.kind === 'create' ? action.event.uid : 'uid' in action ? action.uid : undefined;
  return uid === undefined ? undefined : pools.find(({ spec }) => spec.uid === uid && spec.id !== action.event);
}

function endsBeforeStart({ starts, ends }: Pick<EventChange, 'starts' | 'ends'>): boolean {
  return typeof starts === 'string' && typeof ends === 'string' && parseTime(ends) <= parseTime(starts);
}

function findDuplicateId(categories: readonly CategorySpec[]): string | null {
  const ids = categories.map(({ id }) => id);
  return ids.find((id, index) => ids.indexOf(id) < index) ?? null;
}
