import { splitId } from '../../../../shared/domain/ids';
import type { FrozenReserve, FrozenView } from '../../../../shared/domain/reserves/reserves';
import { countNumbers, hasNumber, insertRange, isInRange, type Range, removeRange, subtractRanges } from '../collections/ranges';
import type { Inventory } from '../events/pool';

type Item = FrozenReserve['items'][number];

/**
 * The ticket numbers that recoveries have frozen, because the lost part of the log may have sold them. Those of each recovery are like
 * an unsettled reserve of the kiosks that it has left behind. Unlike a lent reserve, it can have most of an event's numbers, so it stores
 * ranges. This class keeps each pool's `offSale` count up to date.
 */
export class Frozen {
  constructor(
    private readonly inventory: Inventory,
    private readonly reserves: FrozenReserve[],
  ) {}

  /** Oldest first. */
  get all(): readonly FrozenReserve[] {
    return this.reserves;
  }

  /** Records what a recovery has frozen. The pools have counted it already. */
  open(reserve: FrozenReserve): void {
    this.reserves.push(reserve);
  }

  get(id: string): FrozenReserve | undefined {
    return this.all.find((reserve) => reserve.id === id);
  }

  /**
   * Returns the recovery's reserve that a number belongs to.
   * @param lentTo the id of the lent reserve that has the number, if there is one. The lost entries may have taken that reserve back, and
   * sold its numbers
   */
  find(event: string, number: number, lentTo?: string): FrozenReserve | undefined {
    return this.all.find((reserve) => {
      const item = findItem(reserve, event);
      if (item === undefined) return false;
      if (lentTo !== undefined) return splitId(lentTo).slot < splitId(reserve.id).slot && isInRange(number, item.reach);
      return hasNumber(item.ranges, number);
    });
  }

  /** Takes over a number from a lent reserve that has ended. */
  adopt(reserve: FrozenReserve, event: string, number: number): void {
    const item = findItem(reserve, event)!;
    insertRange(item.ranges, [number, 1]);
    item.first = Math.min(item.first, number);
    this.inventory.get(event)!.addOffSale(1);
  }

  /** Returns the newest reserve whose write-off could free a number, if that were frozen. */
  findReaching(event: string, number: number): FrozenReserve | undefined {
    return this.all.findLast((reserve) => isInRange(number, findItem(reserve, event)?.reach ?? [0, 0]));
  }

  /** Takes a number off sale if it is free. A write-off can free it again only if it is within the reach of a recovery's reserve. */
  add(event: string, number: number): void {
    const pool = this.inventory.get(event)!;
    if (!pool.takeIfFree(number)) return;
    const reserve = this.findReaching(event, number);
    if (reserve === undefined) pool.addOffSale(1);
    else this.adopt(reserve, event, number);
  }

  /** Removes a number whose sale has reached the log. Returns false if it is not frozen. */
  removeSoldNumber(event: string, number: number): boolean {
    const reserve = this.find(event, number);
    if (reserve === undefined) return false;
    removeRange(findItem(reserve, event)!.ranges, number, number);
    this.inventory.get(event)!.addOffSale(-1);
    return true;
  }

  /**
   * Puts the numbers back on sale that the old log would have sold after `lastSold`, or all if that is 0.
   * @returns how many they are, without those that stay withheld
   */
  free(item: Item, lastSold: number): number {
    const [reachFirst, reachCount] = item.reach;
    const reachEnd = reachFirst + reachCount;
    const isKeptFromTop = item.downward && lastSold > 0;
    const boundary = Math.min(reachEnd, Math.max(reachFirst, isKeptFromTop ? lastSold : lastSold + 1));
    const [below, above]: [Range, Range] = [
      [reachFirst, boundary - reachFirst],
      [boundary, reachEnd - boundary],
    ];
    const [kept, [first, count]] = isKeptFromTop ? [above, below] : [below, above];
    const freed = count === 0 ? [] : removeRange(item.ranges, first, first + count - 1);
    item.reach = kept;
    const pool = this.inventory.get(item.event)!;
    pool.releaseRanges(freed);
    pool.addOffSale(-countNumbers(freed));
    return countNumbers(subtractRanges(freed, pool.withheld.numbers));
  }

  /** Returns the reserves that have numbers left, oldest first. */
  view(): FrozenView[] {
    return this.all.map(toFrozenView).filter(({ items }) => items.length > 0);
  }
}

/** Summarizes what a recovery's reserve has left. Events of which it has no numbers are omitted. */
export function toFrozenView({ id, since, state, items }: FrozenReserve): FrozenView {
  const summaries = items.flatMap(({ event, downward, ranges }) => {
    const [lowest, highest] = [ranges[0], ranges.at(-1)];
    return lowest && highest ? { event, downward, n: countNumbers(ranges), first: lowest[0], last: highest[0] + highest[1] - 1 } : [];
  });
  return { id, since, state, items: summaries };
}

function findItem({ items }: FrozenReserve, event: string): Item | undefined {
  return items.find((item) => item.event === event);
}
