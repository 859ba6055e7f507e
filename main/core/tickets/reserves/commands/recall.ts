import type { Command } from '../../../../../shared/commands';
import type { Reserve } from '../../../../../shared/domain/reserves/reserves';
import type { PoolReader } from '../../events/pool';
import type { State, StateReader } from '../../handler';
import { type Refused, refuse } from '../../refusals';
import { listEventNumbers } from '../reserves';

/** A command that may have to recall reserves. */
export type RecallingCommand = Extract<Command, { op: 'buy' | 'hold' | 'list' | 'change' | 'event' }>;

/** The tickets that a command needs from one event's pool. */
export interface Demand {
  readonly pool: PoolReader;
  /** The number of tickets needed. */
  readonly n: number;
  /** The number of tickets that the pool can supply without recalling reserves. */
  readonly available: number;
}

/** Returns a refusal if there are too few tickets even after recalling all reachable reserves, or null if there are enough. */
export function checkAvailability(
  state: StateReader,
  { op, without = [] }: Pick<RecallingCommand, 'op' | 'without'>,
  { pool, n, available }: Demand,
): Refused | null {
  if (n <= available) return null;
  const { id, name } = pool.spec;
  const unreachable = listReservesForPools(state, [pool]).filter((reserve) => without.includes(reserve.id));
  const blockedCount = unreachable.reduce((sum, reserve) => sum + listEventNumbers(reserve, id).length, 0);
  const remaining = available + pool.lent - blockedCount;
  if (n <= remaining) return null;
  const kiosks = [...new Set(unreachable.map(({ kiosk }) => kiosk))].sort((a, b) => a - b);
  if (remaining === 0) {
    if (blockedCount === 0) return { ...refuse(op, 'sold_out', 'sold_out', name), remaining };
    return { ...refuse(op, 'sold_out', 'sold_out_but_lent', name, kiosks, blockedCount), remaining };
  }
  if (blockedCount === 0) return { ...refuse(op, 'not_enough', 'not_enough', name, remaining, n), remaining };
  return { ...refuse(op, 'not_enough', 'not_enough_but_lent', name, remaining, kiosks, blockedCount), remaining };
}

/**
 * Recalls the reserves that are needed to meet the demands, and returns the temporary refusal `lent`. Returns null if no recall is needed.
 */
export function recallIfNeeded(state: State, { op }: RecallingCommand, demands: readonly Demand[]): Refused | null {
  const pools = demands.filter(({ n, available }) => n > available).map(({ pool }) => pool);
  if (pools.length === 0) return null;
  for (const pool of pools) state.inventory.edit(pool).recall(state.now);
  state.inventory.updateDeadline();
  return refuseAsLent(op, listReservesForPools(state, pools));
}

/** Returns the temporary refusal `lent`, which names the reserves that must be returned before the command can succeed. */
export function refuseAsLent(op: RecallingCommand['op'], reserves: readonly Reserve[]): Refused {
  return { ...refuse(op, 'lent', 'lent'), reserves: reserves.map(({ id }) => id) };
}

function listReservesForPools({ reserves }: StateReader, pools: readonly PoolReader[]): readonly Reserve[] {
  return reserves.open.filter((reserve) => pools.some(({ spec }) => listEventNumbers(reserve, spec.id).length > 0));
}
