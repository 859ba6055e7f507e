import type { KioskId, Slot } from '../../../../shared/ballot';
import { supports } from '../../../../shared/domain/site/features';
import { listKiosksIn } from '../../../../shared/domain/site/keys';
import type { Recovery } from '../../formats/values';
import type { State } from '../handler';

/** How many reserves a member may hold at once. A kiosk borrows a new reserve before it returns the old one. */
const RESERVES_PER_MEMBER = 2;

/**
 * Applies a recovery. It turns the selling order of each event round, and takes off sale what the lost and the stolen kiosks may have sold.
 * @param kiosks those that the recovery has left behind
 * @param memberCount how many members the site had before
 */
export function recoverReserves(state: State, slot: Slot, { unseen }: Recovery, kiosks: KioskId[], memberCount: number): void {
  const { reserves, inventory, logTags, roster, now } = state;
  const reserveCount = memberCount * RESERVES_PER_MEMBER;
  const items = inventory.pools.flatMap((pool) => {
    const item = pool.recover(unseen?.find(({ event }) => event === pool.spec.id)?.n, reserveCount);
    if (item === null || !supports(state, 'withholding')) return item ?? [];
    return { ...item, origin: { ranges: [...item.ranges], margin: (pool.spec.keep ?? 0) * reserveCount } };
  });
  if (items.length > 0) reserves.frozen.open({ id: logTags.formatId(slot, 1), kiosks, since: now, state: 'open', items });
  reserves.endStolen(listKiosksIn(roster.keys, 'stolen'));
}
