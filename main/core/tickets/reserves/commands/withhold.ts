import type { Slot } from '../../../../../shared/ballot';
import type { WithholdAction, WithholdCommand, WithholdResult } from '../../../../../shared/commands/reserves/withhold.format';
import type { CommandResult } from '../../../../../shared/commands/results.format';
import { groupBy } from '../../../../../shared/domain/groupBy';
import type { TicketNumbers } from '../../../../../shared/domain/reserves/reserves';
import { type Doubt, type EventRanges, WITHHOLD_RANGES_MAX } from '../../../../../shared/domain/reserves/withheld';
import { supports } from '../../../../../shared/domain/site/features';
import { countNumbers, intersectRanges, joinRanges, type Range, subtractRanges, takeFirst } from '../../collections/ranges';
import type { PoolReader } from '../../events/pool';
import type { CommandHandler, State, StateReader } from '../../handler';
import { refuse } from '../../refusals';
import { listEventNumbers } from '../reserves';

type ActionOf<Kind> = Extract<WithholdAction, { kind: Kind }>;

/** Takes numbers in doubt off sale, or carries out what a manager has decided about them. It changes no capacity, and admits nobody. */
export const withhold: CommandHandler<WithholdCommand> = {
  fingerprint: ({ action }) => [action],
  apply(state, { action }, slot, index) {
    return action.kind === 'take' ? take(state, action, slot, index) : decide(state, action, slot);
  },
};

/**
 * Returns the actions that withhold these numbers, in any order and with any repeats. There are none for what is already withheld for this
 * reason, for events that the log lacks, or while its command version is too old.
 */
export function planWithholding(state: StateReader, doubt: Doubt, numbers: readonly TicketNumbers[]): ActionOf<'take'>[] {
  if (!supports(state, 'withholding')) return [];
  const items = numbers.map(({ event, tickets }) => ({ event, ranges: toSingles(tickets) }));
  const rows = listNew(state, doubt, items).flatMap(({ pool, ranges }) => ranges.map((range) => ({ event: pool.spec.id, range })));
  const size = WITHHOLD_RANGES_MAX;
  return Array.from({ length: Math.ceil(rows.length / size) }, (_, part) => {
    const groups = groupBy(rows.slice(part * size, (part + 1) * size), ({ event }) => event);
    return { kind: 'take', doubt, items: groups.map((group) => ({ event: group[0]!.event, ranges: group.map(({ range }) => range) })) };
  });
}

/** Returns those of these numbers that a kiosk could sell, from the pool or from a reserve, up to `n`. Those of the pool come first. */
export function findSellable({ reserves }: StateReader, pool: PoolReader, ranges: readonly Range[], n: number): Range[] {
  const free = pool.findNextFree(ranges, n);
  const lent = joinRanges(toSingles(reserves.open.flatMap((reserve) => listEventNumbers(reserve, pool.spec.id))));
  return joinRanges([...free, ...takeFirst(intersectRanges(lent, ranges), n - countNumbers(free), false)]);
}

function take(state: State, { doubt, items }: ActionOf<'take'>, slot: Slot, index: number): WithholdResult {
  const id = state.logTags.formatId(slot, index);
  const taken = listNew(state, doubt, items).map(({ pool, ranges }) => {
    const numbers = doubt.kind === 'outvoted' ? limit(state, pool, ranges) : ranges;
    const proposed = subtractRanges(ranges, numbers);
    const edited = state.inventory.edit(pool);
    edited.withheld.add({ id, since: state.now, doubt, numbers, proposed, released: [] });
    edited.applyWithheld();
    return { event: pool.spec.id, ranges: numbers, rest: countNumbers(proposed) };
  });
  return toResult('take', id, doubt, taken, slot);
}

/** Chooses what fits into the bound for an outvoted kiosk: first the numbers that would be sold next. */
function limit(state: StateReader, pool: PoolReader, ranges: readonly Range[]): Range[] {
  const room = pool.withheld.countRoom(pool.remaining);
  const sellable = findSellable(state, pool, ranges, room);
  return joinRanges([...sellable, ...takeFirst(subtractRanges(ranges, sellable), room - countNumbers(sellable), false)]);
}

function decide({ inventory }: State, action: ActionOf<'confirm' | 'release'>, slot: Slot): CommandResult {
  const { kind, withheld: id } = action;
  const chosen = action.kind === 'release' ? action.items : undefined;
  const found = inventory.pools.flatMap((pool) => {
    const record = pool.withheld.get(id);
    if (record === undefined) return [];
    const named = joinRanges([...record.numbers, ...record.proposed]);
    const wanted = chosen?.flatMap(({ event, ranges }) => (event === pool.spec.id ? ranges : []));
    return { pool, record, ranges: wanted === undefined ? named : intersectRanges(named, joinRanges(wanted)) };
  });
  if (found[0] === undefined) return refuse('withhold', 'not_allowed', 'withheld_unknown', id);
  const isMissing = ({ event, ranges }: EventRanges) =>
    subtractRanges(joinRanges(ranges), found.find(({ pool }) => pool.spec.id === event)?.ranges ?? []).length > 0;
  const mistake = chosen?.find(isMissing);
  if (mistake !== undefined) return refuse('withhold', 'not_allowed', 'withheld_lacks', id, mistake.event);
  const changed = found.map(({ pool, record, ranges }) => {
    if (kind === 'confirm') pool.withheld.confirm(record);
    else pool.withheld.release(record, ranges);
    const backOnSale = pool.applyWithheld();
    const event = pool.spec.id;
    if (kind === 'confirm') return { event, ranges: record.proposed, rest: 0 };
    return { event, ranges: backOnSale, rest: countNumbers(intersectRanges(record.numbers, ranges)) - countNumbers(backOnSale) };
  });
  return toResult(kind, id, found[0].record.doubt, changed, slot);
}

function toResult(
  kind: WithholdAction['kind'],
  withheld: string,
  doubt: Doubt,
  parts: readonly (EventRanges & { readonly rest: number })[],
  slot: Slot,
): WithholdResult {
  const numbers = parts.flatMap(({ event, ranges }) => (ranges.length === 0 ? [] : { event, ranges }));
  return { ok: true, op: 'withhold', kind, withheld, doubt, numbers, rest: parts.reduce((sum, { rest }) => sum + rest, 0), slot };
}

function listNew({ inventory }: StateReader, doubt: Doubt, items: readonly EventRanges[]): { pool: PoolReader; ranges: Range[] }[] {
  return groupBy(items, ({ event }) => event).flatMap((group) => {
    const pool = inventory.get(group[0]!.event);
    const named = group.flatMap((item) => item.ranges);
    const ranges = pool?.withheld.listNew(doubt, named) ?? [];
    return ranges.length === 0 ? [] : { pool: pool!, ranges };
  });
}

function toSingles(numbers: readonly number[]): Range[] {
  return numbers.map((number) => [number, 1]);
}
