import type { HeldBackRanges } from '../../shared/commands/recover';
import type { EventState, Hold } from '../../shared/domain/events';
import { type EventTimes, isOver, salesEndTime, sortByDate } from '../../shared/domain/eventTimes';
import type { CategorySpec } from '../../shared/domain/site';
import { invariant } from '../../shared/invariant';
import type { PoolState } from '../log/snapshot';
import { Holds } from './holds';

/**
 * To compute a kiosk's fair share, the remaining tickets are divided into one share per kiosk plus this many shares that stay in the pool.
 * Reserves therefore shrink as the event sells out.
 */
const POOL_SHARES = 7;

/**
 * A recall ends this long after the last attempt of the buy that caused it. A waiting buy is retried every second, which renews the recall.
 * Before version 3, a recall lasted a minute.
 */
export const RECALL_MS = 10_000;
const LEGACY_RECALL_MS = 60_000;

export type Range = readonly [first: number, count: number];

/** An event with its current settings, including its retired categories. */
type PoolSpec = PoolState['spec'];
type Category = PoolSpec['categories'][number];

/** Changes to an event's times. A null value removes that time. */
type ChangedTimes = { readonly [Time in keyof EventTimes]?: EventTimes[Time] | null };

/**
 * The tickets of one event, numbered from 1. The lowest free number is sold first. Each recovery reverses the direction, so that
 * if the old majority is still running, it and the recovered kiosk sell from opposite ends.
 */
export class Pool {
  /** The free ticket numbers, as ascending, non-adjacent ranges. */
  private free: Range[];
  private freeCount: number;
  /** The holes that lowering the capacity has left in the ticket numbers, as ascending ranges. These numbers no longer exist. */
  private gaps: Range[] = [];
  /** How many numbers are held back from sale, because a lost kiosk or a lost part of the log may have sold them. */
  heldBack = 0;
  /** How many numbers are in open reserves. The numbers themselves are listed in `Reserves`. */
  lent = 0;
  private recalled: NonNullable<PoolState['recalled']> | null = null;
  /** Numbers that are on two valid tickets because of a wrong write-off. The first refund of such a number does not free it. */
  private soldTwice: number[] = [];
  /** Whether the highest free number is sold first. */
  private downward = false;
  /** The number of tickets sold in each category, including retired ones. */
  private soldByCategory: number[] = [];
  /** The tickets that are held for customers. A hold has no ticket numbers, so held tickets are still included in `free`. */
  holds = new Holds();
  /** The number of ticket holders who are currently inside the venue. */
  inside = 0;
  /** Whether the event is on sale. */
  open = true;
  private salesEndState: PoolState['past'];
  /** Whether the event was cancelled. A cancelled event never goes on sale again. */
  cancelled = false;

  constructor(public spec: PoolSpec) {
    this.free = [[1, spec.capacity]];
    this.freeCount = spec.capacity;
  }

  /** Changes settings that no other state depends on. The times, capacity, categories and `keep` have methods of their own. */
  configure(settings: Partial<Pick<PoolSpec, 'name' | 'uid' | 'reentry'>>): void {
    this.spec = { ...this.spec, ...settings };
  }

  /** The number of tickets for sale, including those that are lent to reserves. */
  get remaining(): number {
    return this.available + this.lent;
  }

  /** The number of tickets that can be sold without recalling a reserve. */
  get available(): number {
    return Math.max(0, this.freeCount - this.holds.tickets);
  }

  /** Returns how many tickets the customer with this hold can buy. After a recovery, this may be fewer than were held. */
  availableWith({ n }: Hold): number {
    return Math.min(this.freeCount, this.available + n);
  }

  /** Whether numbers may be lent: the event is on sale, and its reserves are not being recalled. */
  get canLend(): boolean {
    return this.open && (this.recalled === null || this.remaining > this.recalled.left);
  }

  /** Whether at least one category has no quota. An offline kiosk can't enforce quotas, so it sells only such categories. */
  get sellsOffline(): boolean {
    return this.categories.some(({ quota }) => quota === undefined);
  }

  /**
   * Returns the target size of each kiosk's reserve. Lent tickets count as remaining, so lending and returning do not change the target.
   */
  fairShare(kioskCount: number): number {
    return this.canLend ? Math.min(this.spec.keep ?? 0, Math.floor(this.remaining / (POOL_SHARES + kioskCount))) : 0;
  }

  /** The size of the reserve that a `lend` command from before version 3 gets. */
  get legacyShare(): number {
    return this.canLend ? Math.min(this.spec.keep ?? 0, Math.floor(this.available / (POOL_SHARES + 1))) : 0;
  }

  /** Suspends lending for `ms`, or until `remaining` increases, so that the recalled numbers go to the waiting buyer. */
  recall(now: number, ms: number | undefined): void {
    this.recalled = { left: this.remaining, at: now, ms };
  }

  private get recallEnd(): number {
    return this.recalled === null ? Number.POSITIVE_INFINITY : this.recalled.at + (this.recalled.ms ?? LEGACY_RECALL_MS);
  }

  /** Sets the maximum size of each kiosk's reserve. This ends any recall. */
  setKeep(keep: number): void {
    this.spec = { ...this.spec, keep };
    this.recalled = null;
  }

  get categories(): readonly CategorySpec[] {
    return this.spec.categories.filter(({ retired }) => !retired);
  }

  /** Returns the index of a category in `spec.categories`, or -1 if it is unknown or retired. */
  indexOf(id: string): number {
    return this.spec.categories.findIndex((category) => category.id === id && !category.retired);
  }

  /** Returns how many more tickets the quota of a category allows, or null if it has no quota. */
  remainingQuota(categoryIndex: number): number | null {
    const { quota } = this.spec.categories[categoryIndex]!;
    return quota === undefined ? null : Math.max(0, quota - (this.soldByCategory[categoryIndex] ?? 0));
  }

  exceedsQuota(categoryIndex: number): boolean {
    return (this.soldByCategory[categoryIndex] ?? 0) > (this.spec.categories[categoryIndex]!.quota ?? Number.POSITIVE_INFINITY);
  }

  /** The highest number that is not free because it is sold, lent or held back. It is 0 if there is none. */
  get highestSold(): number {
    const { highestNumber } = this;
    const [first, count] = this.free.at(-1) ?? [highestNumber + 1, 0];
    return first + count > highestNumber ? first - 1 : highestNumber;
  }

  private get highestNumber(): number {
    return this.spec.capacity + countNumbers(this.gaps);
  }

  /** The last number in selling order that is sold or lent. If there is none, it is the number that will be sold first. */
  get lastTaken(): number {
    if (!this.downward) return Math.max(1, this.highestSold);
    const [first, count] = this.free[0] ?? [1, 0];
    return Math.min(this.highestNumber, first === 1 ? count + 1 : 1);
  }

  /** Whether sales have ended automatically. */
  get ended(): boolean {
    return this.salesEndState === 'ended';
  }

  /** When sales will end automatically, in ms since 1970. It is null if the event is not on sale or has no such end. */
  get salesEnd(): number | null {
    return this.open && this.salesEndState === undefined ? salesEndTime(this.spec) : null;
  }

  /** When sales, a hold or a recall will next end automatically, in ms since 1970, or infinity if never. */
  get deadline(): number {
    return Math.min(this.salesEnd ?? Number.POSITIVE_INFINITY, this.holds.deadline, this.recallEnd);
  }

  /** Ends the event's sales, holds and recall if their deadlines have passed at `now`, the log's time. */
  advance(now: number): void {
    if (now >= this.recallEnd) this.recalled = null;
    this.holds.expire(now);
    if (this.salesEnd === null || now < this.salesEnd) return;
    this.open = false;
    this.salesEndState = 'ended';
  }

  /**
   * Reopens sales. If the scheduled end of sales has passed, sales continue until the event is over. If the event itself is already over,
   * they continue until somebody closes them. `now` is the log's time.
   */
  reopen(now: number): void {
    this.open = true;
    if (this.isPastSalesEnd(now) && !isOver(this.spec, now)) this.spec = { ...this.spec, salesEnd: undefined };
    this.salesEndState = this.isPastSalesEnd(now) ? 'reopened' : undefined;
  }

  close(): void {
    this.open = false;
    this.salesEndState = undefined;
  }

  /** Cancels the event permanently and releases its holds. */
  cancel(): void {
    this.close();
    this.cancelled = true;
    this.holds = new Holds();
  }

  /** Changes the event's times; null removes a time. Sales that had ended resume if the event is postponed. `now` is the log's time. */
  setTimes(times: ChangedTimes, now: number): void {
    const retained = Object.entries({ ...this.spec, ...times }).filter(([, value]) => value !== null && value !== undefined);
    this.spec = Object.fromEntries(retained) as unknown as PoolSpec;
    if (this.salesEndState === 'reopened' && !this.isPastSalesEnd(now)) this.salesEndState = undefined;
    if (this.ended && !this.isPastSalesEnd(now)) this.reopen(now);
  }

  private isPastSalesEnd(now: number): boolean {
    const end = salesEndTime(this.spec);
    return end !== null && now >= end;
  }

  /** Changes the capacity. Lowering it removes the highest free numbers, and throws InvariantError if too few are free. */
  resize(capacity: number): void {
    let toAdd = capacity - this.spec.capacity;
    let highest = this.highestNumber;
    if (toAdd < 0) this.gaps = [...this.gaps, ...this.takeRanges(-toAdd, true)].sort(([a], [b]) => a - b);
    for (let last = this.gaps.at(-1); last !== undefined && last[0] + last[1] > highest; last = this.gaps.at(-1))
      highest -= this.gaps.pop()![1];
    while (toAdd > 0) {
      const [first, count] = this.gaps[0] ?? [highest + 1, toAdd];
      const chunkSize = Math.min(count, toAdd);
      this.gaps = subtractRange(this.gaps, first, first + chunkSize - 1);
      this.spec = { ...this.spec, capacity: this.spec.capacity + chunkSize };
      this.add([first, chunkSize]);
      toAdd -= chunkSize;
    }
    this.spec = { ...this.spec, capacity };
  }

  /** Replaces the categories that are on sale. Those that are omitted are retired, because old sales refer to them by index. */
  setCategories(newCategories: readonly CategorySpec[]): void {
    const byId = new Map(newCategories.map((category) => [category.id, category]));
    const retained = this.spec.categories.map((category): Category => {
      const replacement = byId.get(category.id);
      byId.delete(category.id);
      const { quota: _, ...rest } = category;
      return replacement ?? { ...rest, retired: true };
    });
    this.spec = { ...this.spec, categories: [...retained, ...byId.values()] };
  }

  /** Reports whether the gate checked IDs for this category before version 5, when it checked all categories on sale except the first. */
  hasLegacyIdCheck(categoryIndex: number): boolean {
    return categoryIndex > this.spec.categories.findIndex(({ retired }) => !retired);
  }

  /** Stores the rule of `hasLegacyIdCheck` as settings, so that the gate checks the same IDs after the update to version 5. */
  migrateIdChecks(): void {
    const categories = this.spec.categories.map((category, index) =>
      this.hasLegacyIdCheck(index) ? { ...category, checkId: true } : category,
    );
    this.spec = { ...this.spec, categories };
  }

  /**
   * Takes the next `n` free ticket numbers in selling order.
   * @returns the numbers, ascending
   * @throws InvariantError if fewer than `n` are free
   */
  take(n: number, categoryIndex: number): number[] {
    this.addSoldCount(categoryIndex, n);
    return this.takeNext(n);
  }

  /** Takes the next `n` free numbers for a reserve, and returns them in ascending order. This ends any recall. */
  lend(n: number): number[] {
    this.recalled = null;
    this.lent += n;
    return this.takeNext(n);
  }

  /** Puts the unsold numbers of a reserve back on sale. They must be in ascending order. */
  release(numbers: readonly number[]): void {
    for (const range of toRanges(numbers)) this.add(range);
  }

  /** Takes a number that a kiosk sold from a reserve that was written off. Returns false if the number is not free. */
  takeIfFree(number: number): boolean {
    const excess = number - this.highestNumber;
    if (excess > 0 || this.gaps.some(([first, count]) => number >= first && number < first + count)) {
      // The capacity was reduced in the meantime. Raise it to cover this number, but hold back the numbers in between.
      this.spec = { ...this.spec, capacity: this.spec.capacity + Math.max(1, excess) };
      this.heldBack += Math.max(0, excess - 1);
      this.gaps = subtractRange(this.gaps, number, number);
      return true;
    }
    const previousCount = this.freeCount;
    this.remove(number, number);
    return this.freeCount < previousCount;
  }

  markSoldTwice(number: number): void {
    this.soldTwice.push(number);
  }

  isSoldTwice(number: number): boolean {
    return this.soldTwice.includes(number);
  }

  /** Returns the index of a category, whether or not it is on sale. A category that was lost in a recovery is added as retired. */
  ensureCategory(id: string, price: number): number {
    const { categories } = this.spec;
    const index = categories.findIndex((category) => category.id === id);
    if (index !== -1) return index;
    this.spec = { ...this.spec, categories: [...categories, { id, name: id, price, retired: true }] };
    return categories.length;
  }

  private takeNext(n: number): number[] {
    return this.takeRanges(n, this.downward).flatMap(expandRange);
  }

  /** Takes the `n` lowest or highest free numbers, and returns them as ascending ranges. */
  private takeRanges(n: number, fromHighest: boolean): Range[] {
    invariant(Number.isSafeInteger(n) && n >= 1, `${n} tickets of ${this.spec.id} taken`);
    invariant(n <= this.freeCount, `${n} tickets of ${this.spec.id} taken while ${this.freeCount} are free`);
    const taken: Range[] = [];
    for (let toTake = n; toTake > 0; ) {
      const [first, count] = this.free.at(fromHighest ? -1 : 0)!;
      const chunkSize = Math.min(count, toTake);
      const from = fromHighest ? first + count - chunkSize : first;
      this.remove(from, from + chunkSize - 1);
      taken.push([from, chunkSize]);
      toTake -= chunkSize;
    }
    return fromHighest ? taken.reverse() : taken;
  }

  /** Puts the numbers of refunded or cancelled tickets back on sale. */
  restock(numbers: readonly number[], categoryIndex: number): void {
    for (const number of numbers) {
      if (this.isSoldTwice(number)) this.soldTwice.splice(this.soldTwice.indexOf(number), 1);
      else this.add([number, 1]);
    }
    this.addSoldCount(categoryIndex, -numbers.length);
  }

  /**
   * Adapts the pool to a recovery, after which other kiosks may have sold tickets that this log lacks. Reverses the selling order.
   * @param soldTo the last number that others may have sold, in selling order. All free numbers up to that one are held back
   * @param reserveCount how many reserves may be missing from this log. For each, another `keep` numbers are held back
   * @returns a function that reports whether others may have sold a number
   */
  recover(soldTo: number | undefined, reserveCount: number): (number: number) => boolean {
    const { downward, freeCount: previousCount } = this;
    this.downward = !downward;
    if (soldTo === undefined) return () => false;
    const margin = (this.spec.keep ?? 0) * reserveCount;
    const [first, last] = downward ? [soldTo - margin, this.highestNumber] : [1, soldTo + margin];
    this.remove(first, last);
    this.heldBack += previousCount - this.freeCount;
    return (number) => number >= first && number <= last;
  }

  /** Returns the event's state as screens and clients see it. */
  view(): EventState {
    const { heldBack, lent } = this;
    return {
      ...this.spec,
      categories: this.spec.categories.flatMap((category, index) => {
        const left = this.remainingQuota(index);
        return category.retired ? [] : [left === null ? category : { ...category, left }];
      }),
      sold: this.spec.capacity - this.freeCount - heldBack - lent,
      remaining: this.remaining,
      open: this.open,
      ...(this.inside > 0 ? { inside: this.inside } : {}),
      ...(this.ended ? { ended: true } : {}),
      ...(this.salesEndState === 'reopened' ? { reopened: true } : {}),
      ...(this.cancelled ? { cancelled: true } : {}),
      ...(this.holds.tickets > 0 ? { holds: this.holds.all } : {}),
      ...(lent > 0 ? { lent } : {}),
      ...(heldBack > 0 ? { heldBack } : {}),
      ...(this.downward ? { downward: true } : {}),
    };
  }

  /** Returns the state to store in a snapshot. */
  state(): PoolState {
    return {
      spec: this.spec,
      open: this.open,
      ...(this.salesEndState === undefined ? {} : { past: this.salesEndState }),
      ...(this.cancelled ? { cancelled: true } : {}),
      free: this.free,
      taken: this.spec.categories.map((_, index) => this.soldByCategory[index] ?? 0),
      ...(this.inside > 0 ? { inside: this.inside } : {}),
      ...(this.lent > 0 ? { lent: this.lent } : {}),
      ...(this.recalled === null ? {} : { recalled: this.recalled }),
      ...(this.gaps.length > 0 ? { gaps: this.gaps } : {}),
      ...(this.soldTwice.length > 0 ? { soldTwice: this.soldTwice } : {}),
      ...(this.heldBack > 0 ? { heldBack: this.heldBack } : {}),
      ...(this.downward ? { downward: true } : {}),
      ...(this.holds.tickets > 0 ? { holds: this.holds.all } : {}),
    };
  }

  static restore({ spec, open, past, cancelled, free, taken, inside = 0, heldBack = 0, downward, holds, ...reserves }: PoolState): Pool {
    const pool = new Pool(spec);
    pool.open = open;
    pool.salesEndState = past;
    pool.cancelled = cancelled === true;
    pool.free = [...free];
    pool.soldByCategory = [...taken];
    pool.freeCount = countNumbers(free);
    pool.inside = inside;
    pool.heldBack = heldBack;
    pool.downward = downward === true;
    pool.holds = new Holds(holds);
    pool.lent = reserves.lent ?? 0;
    pool.recalled = reserves.recalled ?? null;
    pool.gaps = [...(reserves.gaps ?? [])];
    pool.soldTwice = [...(reserves.soldTwice ?? [])];
    return pool;
  }

  /** Adds `n`, which may be negative, to the number of tickets sold in a category. */
  addSoldCount(categoryIndex: number, n: number): void {
    this.soldByCategory[categoryIndex] = (this.soldByCategory[categoryIndex] ?? 0) + n;
  }

  /** Adds a range to the free numbers. It throws InvariantError if a number is already free or does not exist. */
  private add([first, count]: Range): void {
    const end = first + count;
    const index = this.findIndexAbove(first);
    const [below, above] = [this.free[index - 1], this.free[index]];
    const isNew = (below === undefined || below[0] + below[1] <= first) && (above === undefined || end <= above[0]);
    invariant(first >= 1 && end - 1 <= this.highestNumber && isNew, `ticket ${first} of ${this.spec.id} is returned but was not sold`);
    const joinsBelow = below !== undefined && below[0] + below[1] === first;
    const joinsAbove = above !== undefined && above[0] === end;
    const from = joinsBelow ? below[0] : first;
    const to = joinsAbove ? above[0] + above[1] : end;
    this.free.splice(joinsBelow ? index - 1 : index, Number(joinsBelow) + Number(joinsAbove), [from, to - from]);
    this.freeCount += count;
  }

  private remove(first: number, last: number): void {
    const from = Math.max(0, this.findIndexAbove(first) - 1);
    const to = this.findIndexAbove(last);
    const overlapping = this.free.slice(from, to);
    const retained = subtractRange(overlapping, first, last);
    this.free.splice(from, to - from, ...retained);
    this.freeCount += countNumbers(retained) - countNumbers(overlapping);
  }

  /** Returns the index of the first free range that starts above `number`, by binary search. */
  private findIndexAbove(number: number): number {
    let low = 0;
    for (let high = this.free.length; low < high; ) {
      const middle = (low + high) >> 1;
      if (this.free[middle]![0] > number) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

/** Returns the ranges without the numbers from `first` to `last`. */
function subtractRange(ranges: readonly Range[], first: number, last: number): Range[] {
  return ranges.flatMap(([start, count]): Range[] => {
    const end = start + count - 1;
    const below: Range = [start, Math.min(end + 1, first) - start];
    const above: Range = [Math.max(start, last + 1), end - Math.max(start - 1, last)];
    return [below, above].filter((range) => range[1] > 0);
  });
}

function countNumbers(ranges: readonly Range[]): number {
  return ranges.reduce((sum, [, count]) => sum + count, 0);
}

/** Groups ascending numbers into ranges. For example, 1, 2, 3 and 7 become [1, 3] and [7, 1]. */
export function toRanges(numbers: readonly number[]): Range[] {
  const ranges: [number, number][] = [];
  for (const number of numbers) {
    const last = ranges.at(-1);
    if (last !== undefined && last[0] + last[1] === number) last[1] += 1;
    else ranges.push([number, 1]);
  }
  return ranges;
}

export function expandRange([first, count]: Range): number[] {
  return Array.from({ length: count }, (_, index) => first + index);
}

/** The pools of all events, in the order in which they were added. None is ever removed, because old sales refer to them. */
export class Inventory {
  readonly pools: Pool[];
  private readonly byId: Map<string, Pool>;
  private nextDeadline = Number.POSITIVE_INFINITY;

  constructor(pools: readonly Pool[] = []) {
    this.pools = [...pools];
    this.byId = new Map(pools.map((pool) => [pool.spec.id, pool]));
    this.updateDeadline();
  }

  get(id: string): Pool | undefined {
    return this.byId.get(id);
  }

  get ids(): readonly string[] {
    return [...this.byId.keys()];
  }

  /**
   * Returns the pool for a buy that names no event: the next event that has tickets on sale. If there is none, it falls back to the next
   * open event, and then to the next event.
   */
  findDefaultPool(now: number): Pool | undefined {
    const soonest = (pools: readonly Pool[]) => {
      const events = pools.map((pool) => ({ ...pool.spec, pool }));
      return sortByDate(events, now)[0]?.pool;
    };
    const onSale = this.pools.filter((pool) => pool.open);
    return soonest(onSale.filter(({ remaining }) => remaining > 0)) ?? soonest(onSale) ?? soonest(this.pools);
  }

  add(pool: Pool): void {
    this.pools.push(pool);
    this.byId.set(pool.spec.id, pool);
    this.updateDeadline();
  }

  /**
   * Returns, for each event, the ticket number up to which a recovery holds numbers back. `seen` has the highest numbers that the operator
   * has seen sold, or 0 for none. An event with reserves is included even if the operator saw no sales, because the lost part of the log
   * may have lent some of its numbers.
   */
  computeHeldBack(seen: HeldBackRanges): HeldBackRanges {
    return seen.flatMap(({ event, upTo }) => {
      const pool = this.get(event);
      return upTo > 0 ? [{ event, upTo }] : pool?.spec.keep ? [{ event, upTo: pool.lastTaken }] : [];
    });
  }

  /** Returns a hold and its pool, or null if the hold has ended. */
  findHold(id: string): { readonly pool: Pool; readonly hold: Hold } | null {
    for (const pool of this.pools) {
      const hold = pool.holds.find(id);
      if (hold !== undefined) return { pool, hold };
    }
    return null;
  }

  /** When sales, a hold or a recall will next end automatically, in ms since 1970, or infinity if never. */
  get deadline(): number {
    return this.nextDeadline;
  }

  /** Recomputes `deadline`. Call it after a change to an event's times or holds, after opening or closing an event, and after a recall. */
  updateDeadline(): void {
    this.nextDeadline = Math.min(...this.pools.map(({ deadline }) => deadline));
  }

  /** Ends the sales, holds and recalls that are due at `now`, the log's time. */
  advance(now: number): void {
    if (now < this.nextDeadline) return;
    for (const pool of this.pools) pool.advance(now);
    this.updateDeadline();
  }
}
