import type { Slot } from '../../../../shared/ballot';
import type { EventState, Hold } from '../../../../shared/domain/events/events';
import { type EventTimes, getSalesEndTime, isOver, moveTime, sortByDate } from '../../../../shared/domain/events/eventTimes';
import type { FrozenReserve } from '../../../../shared/domain/reserves/reserves';
import type { CategorySpec } from '../../../../shared/domain/site/site';
import { type LocalizedMessage, localized } from '../../../../shared/i18n/messages';
import { invariant } from '../../../../shared/invariant';
import type { PoolState } from '../../formats/snapshot';
import {
  countNumbers,
  expandRange,
  expandRanges,
  insertRange,
  intersectRanges,
  isInRange,
  type Range,
  removeRange,
  subtractRange,
  subtractRanges,
  takeFirst,
  toRanges,
} from '../collections/ranges';
import { Withheld } from '../reserves/withheld';
import { Holds } from './holds';

/** Setting the time back by no more than this does not undo a reopening, because the event had ended by either time. */
const SMALL_CLOCK_ERROR_MS = 3_600_000;

/**
 * The number of shares that stay in the pool when the remaining tickets are divided among the kiosks' reserves. Each kiosk gets at most
 * remaining / (kiosks + RETAINED_SHARES) tickets, so reserves shrink as the event sells out.
 */
const RETAINED_SHARES = 7;

/**
 * How long a recall of reserves lasts. The buy that caused the recall is retried every second while it waits, and each attempt restarts
 * this period.
 */
const RECALL_MS = 10_000;

/** An event with its current settings, including its removed categories. */
type PoolSpec = PoolState['spec'];

const salesEnds = new WeakMap<PoolSpec, number>();
type Category = PoolSpec['categories'][number];

/** Changes to an event's times. A null value removes that time. */
type EventTimesPatch = { readonly [Time in Exclude<keyof EventTimes, 'postponed'>]?: EventTimes[Time] | null };

/**
 * The tickets of one event, numbered from 1. Normally the lowest free number is sold first. Each recovery reverses that order, because the
 * old majority may still be running. The two sides then sell from opposite ends of the range, which delays any collision.
 */
export class Pool {
  /** The free ticket numbers, as ascending, non-adjacent ranges. */
  private freeRanges: Range[];
  private freeCount: number;
  /** The ticket numbers that were removed by lowering the capacity, as ascending ranges. */
  private removedRanges: Range[] = [];
  /** How many tickets are frozen, withheld or in a lost reserve, because they may be sold already. Snapshots and views say `heldBack`. */
  offSale = 0;
  /** The numbers in doubt. None of them is ever free: it counts as `offSale` instead. */
  withheld = new Withheld();
  /** How many tickets are lent to open reserves. `Reserves` lists their numbers. */
  lent = 0;
  private activeRecall: NonNullable<PoolState['recalled']> | null = null;
  /**
   * Ticket numbers that were sold twice because a reserve was written off wrongly. Refunding one of the two sales does not free the number.
   */
  private numbersSoldTwice: number[] = [];
  /** Whether the highest free number is sold first. */
  private sellsHighestFirst = false;
  /** The number of tickets sold in each category, including removed ones. */
  private soldByCategory: number[] = [];
  /** The valid tickets that have a price, and what they were sold for. `Sales` keeps this up to date. */
  private paid = { tickets: 0, cents: 0 };
  /** The tickets that are held for customers. A hold has no ticket numbers, so held tickets are still included in `freeRanges`. */
  holds = new Holds();
  /** How many places the guest lists have taken. Like holds, they have no ticket numbers. */
  listPlaces = 0;
  /** The number of people who are inside the venue; see `countInside`. */
  insideCount = 0;
  /** The numbers in sales that no kiosk can make, but that a stored log may have; see `isPossibleSale`. `Sales` keeps this up to date. */
  readonly impossibleNumbers = new Set<number>();
  /** The index of each category's id, because imports can add thousands. A category keeps its index for good. */
  private readonly categoryIndexes = new Map<string, number>();
  private indexedCategories = 0;
  /** Whether a gate has ever accepted a scan for the event. */
  hasScans = false;
  /** False if a manager has closed or cancelled the event. The time never changes this. */
  private isOpen = true;
  /** Whether a manager opened the event after it was over, so that its sales do not end by themselves. */
  private isReopened = false;
  private reopening: PoolState['reopening'];
  /** The log's time, in ms since 1970. `Inventory` keeps it up to date. */
  now = 0;
  /** Whether the event was cancelled. A cancelled event never goes on sale again. */
  isCancelled = false;
  /** Whether the event waits for a new date. This is separate from `isOpen`, so that the new date does not undo a manual close. */
  isPostponed = false;
  revalidation: PoolState['revalidation'];

  constructor(public spec: PoolSpec) {
    this.freeRanges = [[1, spec.capacity]];
    this.freeCount = spec.capacity;
  }

  /**
   * Changes the event's simple settings. Its times, capacity, categories and reserve limit affect other state, and have separate setters.
   */
  configure(settings: Partial<Pick<PoolSpec, 'name' | 'uid' | 'reentry'>>): void {
    this.spec = { ...this.spec, ...settings };
  }

  /** The number of tickets for sale, including those that are lent to reserves. */
  get remaining(): number {
    return Math.max(0, this.freeCount + this.lent - this.promisedCount);
  }

  /** How many places of holds and lists do not exist. It is 0 unless a late report or a recovery has taken tickets that they relied on. */
  get missingForHolds(): number {
    return Math.max(0, this.promisedCount - this.freeCount - this.lent);
  }

  /** The number of tickets that can be sold without recalling a reserve. */
  get available(): number {
    return Math.max(0, this.freeCount - this.promisedCount);
  }

  /** How many of the free tickets are for holds and guest lists. */
  private get promisedCount(): number {
    return this.holds.ticketCount + this.listPlaces;
  }

  /**
   * Returns how many tickets a customer with this hold can buy: the held tickets plus the available ones. After a recovery, the result may
   * be smaller than the hold.
   */
  countAvailableForHold({ n }: Hold): number {
    return Math.min(Math.max(0, this.freeCount - this.listPlaces), this.available + n);
  }

  /** Whether tickets may be lent to reserves. The event must be on sale, and no recall may be in effect. */
  get canLend(): boolean {
    return this.isOnSale && (this.activeRecall === null || this.remaining > this.activeRecall.left);
  }

  /** Whether the event can be sold offline. That requires a category without a quota, because an offline kiosk can't enforce quotas. */
  get canSellOffline(): boolean {
    return this.categories.some(({ quota }) => quota === undefined);
  }

  /**
   * Returns the target size of each kiosk's reserve. Lent tickets count as remaining, so lending and returning do not change the target.
   */
  computeFairShare(kioskCount: number): number {
    return this.canLend ? Math.min(this.spec.keep ?? 0, Math.floor(this.remaining / (RETAINED_SHARES + kioskCount))) : 0;
  }

  /**
   * Starts a recall, which suspends lending so that returned tickets go to the waiting buyer. The recall ends after RECALL_MS, or
   * as soon as `remaining` increases.
   */
  recall(now: number): void {
    this.activeRecall = { left: this.remaining, at: now };
  }

  private get recallDeadline(): number {
    return this.activeRecall === null ? Number.POSITIVE_INFINITY : this.activeRecall.at + RECALL_MS;
  }

  /** Sets the maximum size of each kiosk's reserve. This ends any recall. */
  setReserveLimit(keep: number): void {
    this.spec = { ...this.spec, keep };
    this.activeRecall = null;
  }

  get categories(): readonly CategorySpec[] {
    return this.spec.categories.filter(({ removed }) => !removed);
  }

  /** Returns the index of a category in `spec.categories`, or -1 if it is unknown or removed. */
  indexOf(id: string): number {
    return this.spec.categories.findIndex((category) => category.id === id && !category.removed);
  }

  /** Counts the tickets that a category's quota is measured against. */
  countSold(categoryIndex: number): number {
    return this.soldByCategory[categoryIndex] ?? 0;
  }

  /** Returns how many more tickets the quota of a category allows, or null if it has no quota. */
  remainingQuota(categoryIndex: number): number | null {
    const { quota } = this.spec.categories[categoryIndex]!;
    return quota === undefined ? null : Math.max(0, quota - this.countSold(categoryIndex));
  }

  exceedsQuota(categoryIndex: number): boolean {
    return this.countSold(categoryIndex) > (this.spec.categories[categoryIndex]!.quota ?? Number.POSITIVE_INFINITY);
  }

  private get highestNumber(): number {
    return this.spec.capacity + countNumbers(this.removedRanges);
  }

  get isOnSale(): boolean {
    return this.isOpen && !this.isPostponed && !this.haveSalesEnded;
  }

  /** Whether sales have reached their scheduled end. This is derived from the log's time, so they resume if that is set back. */
  get haveSalesEnded(): boolean {
    return this.isOpen && !this.isPostponed && !this.isReopened && this.isPastSalesEnd;
  }

  /** When the event was put on sale again after it was over, in ms since 1970. Null unless it is still on sale because of that. */
  get reopenedAt(): number | null {
    return this.isReopened && this.isOnSale ? (this.reopening?.at ?? 0) : null;
  }

  /** What customers have paid for a cancelled event, and have not got back. Null if there is nothing. */
  get refundsDue(): { readonly tickets: number; readonly cents: number } | null {
    return this.isCancelled && this.paid.tickets > 0 ? this.paid : null;
  }

  /** Counts `n` tickets that were sold for `price` cents each. If `n` is negative, they were refunded or cancelled. */
  addPaid(n: number, price: number): void {
    if (price > 0) this.paid = { tickets: this.paid.tickets + n, cents: this.paid.cents + n * price };
  }

  /** Adds `n`, which may be negative, to the tickets that are off sale. It moves no number. */
  addOffSale(n: number): void {
    this.offSale += n;
  }

  /** Adds `n`, which may be negative, to the tickets that are lent. It moves no number. */
  addLent(n: number): void {
    this.lent += n;
  }

  /** Adds `n`, which may be negative, to the places of the guest lists. */
  addListPlaces(n: number): void {
    this.listPlaces += n;
  }

  /** Counts a scan that has changed the number of people inside by `change`. */
  countScan(change: number): void {
    this.insideCount += change;
    this.hasScans = true;
  }

  /** Starts a new round of scans, in which nobody is inside yet. `at` is the log's time. */
  revalidate(slot: Slot, at: number): void {
    this.insideCount = 0;
    this.revalidation = { slot, at, round: (this.revalidation?.round ?? 0) + 1 };
  }

  /** Notes the numbers of a sale that no kiosk can make; see `impossibleNumbers`. */
  markImpossible(numbers: readonly number[]): void {
    for (const number of numbers) this.impossibleNumbers.add(number);
  }

  /** When sales will end automatically, in ms since 1970. Null if the event is not on sale or no end is scheduled. */
  get salesEndTime(): number | null {
    return this.isOnSale && !this.isReopened ? getSalesEndTime(this.spec) : null;
  }

  /** The pool's next deadline (the end of sales, of a hold or of a recall), in ms since 1970, or `Infinity` if there is none. */
  get deadline(): number {
    const ends = [this.salesEndTime, this.reopening?.end].filter((end) => end != null).filter((end) => end > this.now);
    return Math.min(...ends, this.holds.findDeadline(this.now, this.isPostponed), this.recallDeadline);
  }

  /** Moves to the log's new time, which may end a recall, and may let holds lapse or return. */
  setTime(now: number): void {
    const { reopening, now: before } = this;
    this.now = now;
    if (now < before || now >= this.recallDeadline) this.activeRecall = null;
    if (!this.isPostponed) this.holds.expire(now);
    if (now < before) this.holds.restore(now, this.available);
    // If the time was set back after the event was reopened, and now passes the end of sales for real, the reopening was only the answer
    // to a wrong clock. The end then applies again. It also does if it had already passed when a large error was corrected.
    if (reopening === undefined || now < reopening.end || now >= reopening.at) return;
    if (before >= reopening.end && reopening.at - now <= SMALL_CLOCK_ERROR_MS) return;
    if (reopening.salesEnd !== undefined) this.spec = { ...this.spec, salesEnd: reopening.salesEnd };
    this.isReopened = false;
    this.reopening = undefined;
  }

  /**
   * Reopens sales. If the scheduled end of sales has passed, sales continue until the event is over. If the event itself is already over,
   * they continue until somebody closes them. A postponed event takes place as scheduled after all.
   */
  reopen(): void {
    const { spec, now, isPastSalesEnd } = this;
    this.isOpen = true;
    this.endPostponement();
    if (isPastSalesEnd) this.reopening = { end: getSalesEndTime(spec)!, salesEnd: spec.salesEnd, ...this.reopening, at: now };
    if (isPastSalesEnd && !isOver(spec, now)) this.spec = { ...spec, salesEnd: undefined };
    this.isReopened = this.isPastSalesEnd;
  }

  close(): void {
    this.isOpen = false;
    this.isReopened = false;
  }

  /** Takes another log's word for whether the event is open. Unlike `reopen`, it changes no time, and ends no postponement. */
  setSelling(isOpen: boolean, isReopened: boolean): void {
    this.isOpen = isOpen;
    this.isReopened = isReopened;
  }

  /** Cancels the event permanently and releases its holds. */
  cancel(): void {
    this.close();
    this.isCancelled = true;
    this.isPostponed = false;
    this.holds = new Holds();
  }

  /**
   * Changes the event's times; null removes a time. A start ends a postponement. A later one moves the holds along, and puts a past event
   * back on sale.
   */
  setTimes(times: EventTimesPatch): void {
    const { starts, allDay } = times;
    if (typeof starts === 'string') {
      this.holds.extend((until) => moveTime(until, this.spec, starts, allDay ?? undefined));
      this.endPostponement();
    }
    const retained = Object.entries({ ...this.spec, ...times }).filter(([, value]) => value !== null && value !== undefined);
    this.spec = Object.fromEntries(retained) as unknown as PoolSpec;
    this.isReopened &&= this.isPastSalesEnd;
    this.reopening = undefined;
  }

  private endPostponement(): void {
    this.isPostponed = false;
    this.holds.expire(this.now);
  }

  private get isPastSalesEnd(): boolean {
    // This is asked of every event many times a second, so each version of the spec is parsed only once.
    if (!salesEnds.has(this.spec)) salesEnds.set(this.spec, getSalesEndTime(this.spec) ?? Number.POSITIVE_INFINITY);
    return this.now >= salesEnds.get(this.spec)!;
  }

  /** Changes the capacity. Lowering it removes the highest free numbers, and throws InvariantError if too few are free. */
  resize(capacity: number): void {
    let toAdd = capacity - this.spec.capacity;
    let highest = this.highestNumber;
    if (toAdd < 0) this.removedRanges = [...this.removedRanges, ...this.takeRanges(-toAdd, true)].sort(([a], [b]) => a - b);
    for (let last = this.removedRanges.at(-1); last !== undefined && last[0] + last[1] > highest; last = this.removedRanges.at(-1))
      highest -= this.removedRanges.pop()![1];
    while (toAdd > 0) {
      const [first, count] = this.removedRanges[0] ?? [highest + 1, toAdd];
      const chunkSize = Math.min(count, toAdd);
      this.removedRanges = subtractRange(this.removedRanges, first, first + chunkSize - 1);
      this.spec = { ...this.spec, capacity: this.spec.capacity + chunkSize };
      this.add([first, chunkSize]);
      toAdd -= chunkSize;
    }
    this.spec = { ...this.spec, capacity };
  }

  /**
   * Replaces the categories that are on sale. An omitted category is marked as removed rather than deleted, because old sales refer to it
   * by index.
   */
  setCategories(newCategories: readonly CategorySpec[]): void {
    const byId = new Map(newCategories.map((category) => [category.id, category]));
    const retained = this.spec.categories.map((category): Category => {
      const replacement = byId.get(category.id);
      byId.delete(category.id);
      const { quota: _, ...rest } = category;
      return replacement ?? { ...rest, removed: true };
    });
    this.spec = { ...this.spec, categories: [...retained, ...byId.values()] };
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
    this.activeRecall = null;
    this.lent += n;
    return this.takeNext(n);
  }

  /** Puts the unsold numbers of a reserve back on sale. They must be in ascending order. */
  release(numbers: readonly number[]): void {
    this.releaseRanges(toRanges(numbers));
  }

  releaseRanges(ranges: readonly Range[]): void {
    for (const range of ranges) this.add(range);
  }

  /**
   * Takes a specific ticket number, which a kiosk sold offline from a reserve that was later written off. Returns false if it is not free.
   */
  takeIfFree(number: number): boolean {
    const excess = number - this.highestNumber;
    if (excess > 0 || this.removedRanges.some((range) => isInRange(number, range))) {
      // This number was removed when the capacity was lowered, so raise the capacity to include it again. If that adds other numbers too,
      // keep them off sale.
      this.spec = { ...this.spec, capacity: this.spec.capacity + Math.max(1, excess) };
      this.offSale += Math.max(0, excess - 1);
      this.removedRanges = subtractRange(this.removedRanges, number, number);
      return true;
    }
    const previousCount = this.freeCount;
    this.remove(number, number);
    return this.freeCount < previousCount;
  }

  /** Returns up to `n` of these numbers that are free, those that would be sold next. */
  findNextFree(ranges: readonly Range[], n: number): Range[] {
    return takeFirst(intersectRanges(this.freeRanges, ranges), n, this.sellsHighestFirst);
  }

  /**
   * Call it after a change to the records of `withheld`. It takes their free numbers off sale.
   * @returns the numbers that no record has any longer, and that are back on sale
   */
  applyWithheld(): Range[] {
    const released = this.withheld.takeReleased();
    this.offSale -= countNumbers(released);
    this.releaseRanges(released);
    this.keepWithheldOffSale(this.freeRanges);
    return released;
  }

  private keepWithheldOffSale(free: readonly Range[]): void {
    const taken = intersectRanges(free, this.withheld.numbers);
    if (taken.length === 0) return;
    this.freeRanges = subtractRanges(this.freeRanges, taken);
    this.freeCount -= countNumbers(taken);
    this.offSale += this.withheld.addOffSale(taken);
  }

  markSoldTwice(number: number): void {
    this.numbersSoldTwice.push(number);
  }

  isSoldTwice(number: number): boolean {
    return this.numbersSoldTwice.includes(number);
  }

  /** Returns the index of a category, which may be removed. A category that was lost in a recovery is added back as removed. */
  ensureCategory(category: CategorySpec): number {
    const { categories } = this.spec;
    for (; this.indexedCategories < categories.length; this.indexedCategories += 1) {
      const { id } = categories[this.indexedCategories]!;
      if (!this.categoryIndexes.has(id)) this.categoryIndexes.set(id, this.indexedCategories);
    }
    const index = this.categoryIndexes.get(category.id);
    if (index !== undefined) return index;
    this.spec = { ...this.spec, categories: [...categories, { ...category, removed: true }] };
    return categories.length;
  }

  private takeNext(n: number): number[] {
    return expandRanges(this.takeRanges(n, this.sellsHighestFirst));
  }

  /** Takes the `n` lowest or highest free numbers, and returns them as ascending ranges. */
  private takeRanges(n: number, fromHighest: boolean): Range[] {
    invariant(Number.isSafeInteger(n) && n >= 1, `${n} tickets of ${this.spec.id} taken`);
    invariant(n <= this.freeCount, `${n} tickets of ${this.spec.id} taken while ${this.freeCount} are free`);
    const taken: Range[] = [];
    for (let toTake = n; toTake > 0;) {
      const [first, count] = this.freeRanges.at(fromHighest ? -1 : 0)!;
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
      if (this.isSoldTwice(number)) this.numbersSoldTwice.splice(this.numbersSoldTwice.indexOf(number), 1);
      else this.add([number, 1]);
    }
    this.addSoldCount(categoryIndex, -numbers.length);
  }

  /**
   * Adjusts the pool after a recovery, because other kiosks may have made sales that are missing from this log. It reverses the selling
   * order, and freezes the ticket numbers that may have been sold.
   * @param unseen how many tickets may have been sold, or undefined if nothing was sold or lent. So many of the numbers that the old log
   * would have sold next are frozen
   * @param reserveCount how many reserves may be missing from this log. For each of them, another `spec.keep` numbers are frozen
   * @returns what is frozen, or null if the old log can't have sold anything
   */
  recover(unseen: number | undefined, reserveCount: number): FrozenReserve['items'][number] | null {
    const { sellsHighestFirst: downward, freeCount, highestNumber } = this;
    this.sellsHighestFirst = !downward;
    const wanted = unseen === undefined ? 0 : unseen + (this.spec.keep ?? 0) * reserveCount;
    if (wanted === 0) return null;
    const ranges = freeCount === 0 ? [] : this.takeRanges(Math.min(wanted, freeCount), downward);
    this.offSale += freeCount - this.freeCount;
    // The old log may also have taken reserves back, and sold those of their numbers that came before the last of these.
    const reach: Range = wanted > freeCount ? [1, highestNumber] : spanTo(ranges, downward, highestNumber);
    return { event: this.spec.id, downward, first: ranges[0]?.[0] ?? highestNumber, ranges, reach };
  }

  isFree(number: number): boolean {
    return this.freeRanges.some((range) => isInRange(number, range));
  }

  /** Returns the `unseen` with which `recover` reaches all of these numbers, whether they are free or lent. */
  countUpTo(numbers: readonly number[]): number {
    const downward = this.sellsHighestFirst;
    const furthest = numbers.reduce((a, b) => (downward ? Math.min(a, b) : Math.max(a, b)));
    const countBefore = ([first, count]: Range) => Math.max(0, Math.min(count, downward ? first + count - 1 - furthest : furthest - first));
    return this.freeRanges.reduce((sum, range) => sum + countBefore(range), 1);
  }

  /** Returns the event's state as screens and clients see it. */
  view(): EventState {
    const { offSale, lent } = this;
    const lostHolds = this.holds.listLost(this.now);
    return {
      ...this.spec,
      categories: this.spec.categories.flatMap((category, index) => {
        const left = this.remainingQuota(index);
        return category.removed ? [] : [left === null ? category : { ...category, left }];
      }),
      sold: this.spec.capacity - this.freeCount - offSale - lent,
      remaining: this.remaining,
      open: this.isOnSale,
      ...(this.insideCount > 0 ? { inside: this.insideCount } : {}),
      ...(this.hasScans ? { hasScans: true } : {}),
      ...(this.haveSalesEnded ? { ended: true } : {}),
      ...(this.isReopened ? { reopened: true } : {}),
      ...(this.isCancelled ? { cancelled: true } : {}),
      ...(this.isPostponed ? { postponed: true } : {}),
      ...(this.holds.ticketCount > 0 ? { holds: this.holds.all } : {}),
      ...(lostHolds.length > 0 ? { lostHolds } : {}),
      ...(lent > 0 ? { lent } : {}),
      ...(offSale > 0 ? { heldBack: offSale } : {}),
      ...this.withheld.view(),
      ...(this.sellsHighestFirst ? { downward: true } : {}),
    };
  }

  /** Returns the state to store in a snapshot. */
  state(): PoolState {
    return {
      spec: this.spec,
      open: this.isOpen,
      ...(this.isReopened ? { reopened: true } : {}),
      ...(this.reopening === undefined ? {} : { reopening: this.reopening }),
      ...(this.isCancelled ? { cancelled: true } : {}),
      ...(this.isPostponed ? { postponed: true } : {}),
      ...(this.revalidation === undefined ? {} : { revalidation: this.revalidation }),
      free: this.freeRanges,
      taken: this.spec.categories.map((_, index) => this.soldByCategory[index] ?? 0),
      paid: this.paid,
      ...(this.insideCount > 0 ? { inside: this.insideCount } : {}),
      ...(this.hasScans ? { hasScans: true } : {}),
      ...(this.listPlaces > 0 ? { listPlaces: this.listPlaces } : {}),
      ...(this.lent > 0 ? { lent: this.lent } : {}),
      ...(this.activeRecall === null ? {} : { recalled: this.activeRecall }),
      ...(this.removedRanges.length > 0 ? { gaps: this.removedRanges } : {}),
      ...(this.numbersSoldTwice.length > 0 ? { soldTwice: this.numbersSoldTwice } : {}),
      ...(this.offSale > 0 ? { heldBack: this.offSale } : {}),
      ...this.withheld.state(),
      ...(this.sellsHighestFirst ? { downward: true } : {}),
      ...(this.holds.ticketCount > 0 ? { holds: this.holds.all } : {}),
      ...(this.holds.lapsed.length > 0 ? { lapsedHolds: this.holds.lapsed } : {}),
    };
  }

  static restore({ spec, open, cancelled, free, taken, inside = 0, heldBack = 0, downward, holds, ...rest }: PoolState): Pool {
    const pool = new Pool(spec);
    pool.isOpen = open;
    pool.isReopened = rest.reopened === true;
    pool.reopening = rest.reopening;
    pool.isCancelled = cancelled === true;
    pool.isPostponed = rest.postponed === true;
    pool.revalidation = rest.revalidation;
    pool.freeRanges = [...free];
    pool.soldByCategory = [...taken];
    pool.paid = rest.paid;
    pool.freeCount = countNumbers(free);
    pool.insideCount = inside;
    pool.hasScans = rest.hasScans === true;
    pool.listPlaces = rest.listPlaces ?? 0;
    pool.offSale = heldBack;
    pool.withheld = new Withheld(rest.withheld);
    pool.sellsHighestFirst = downward === true;
    pool.holds = new Holds(holds, rest.lapsedHolds);
    pool.lent = rest.lent ?? 0;
    pool.activeRecall = rest.recalled ?? null;
    pool.removedRanges = [...(rest.gaps ?? [])];
    pool.numbersSoldTwice = [...(rest.soldTwice ?? [])];
    return pool;
  }

  /** Adds `n`, which may be negative, to the number of tickets sold in a category. */
  addSoldCount(categoryIndex: number, n: number): void {
    this.soldByCategory[categoryIndex] = (this.soldByCategory[categoryIndex] ?? 0) + n;
  }

  /**
   * Adds a range to the free numbers. It throws InvariantError if a number is already free or does not exist. An impossible sale can return a
   * number twice, so after one such a number is skipped.
   */
  private add([first, count]: Range): void {
    const isInPool = first >= 1 && first + count - 1 <= this.highestNumber;
    if (isInPool && insertRange(this.freeRanges, [first, count])) {
      this.freeCount += count;
      // Every number comes back through here, whether from a refund, a reserve, a write-off or a higher capacity.
      this.keepWithheldOffSale([[first, count]]);
    } else {
      invariant(this.impossibleNumbers.size > 0, `ticket ${first} of ${this.spec.id} is returned but was not sold`);
      if (count > 1) for (const number of expandRange([first, count])) this.add([number, 1]);
    }
  }

  private remove(first: number, last: number): void {
    this.freeCount -= countNumbers(removeRange(this.freeRanges, first, last));
  }
}

/** A pool as a sale and every reader has it. A handler gets the `Pool` from `Inventory.edit`. */
export interface PoolReader
  extends Readonly<
    Pick<
      Pool,
      | 'spec'
      | 'now'
      | 'isOnSale'
      | 'haveSalesEnded'
      | 'isCancelled'
      | 'isPostponed'
      | 'reopenedAt'
      | 'salesEndTime'
      | 'revalidation'
      | 'remaining'
      | 'available'
      | 'missingForHolds'
      | 'offSale'
      | 'lent'
      | 'listPlaces'
      | 'insideCount'
      | 'hasScans'
      | 'refundsDue'
      | 'categories'
      | 'indexOf'
      | 'countSold'
      | 'remainingQuota'
      | 'exceedsQuota'
      | 'countAvailableForHold'
      | 'computeFairShare'
      | 'canLend'
      | 'canSellOffline'
      | 'isFree'
      | 'isSoldTwice'
      | 'findNextFree'
      | 'countUpTo'
      | 'view'
      | 'state'
    >
  > {
  readonly holds: Readonly<Pick<Holds, 'all' | 'lapsed' | 'ticketCount' | 'find' | 'listLost'>>;
  readonly withheld: Readonly<Pick<Withheld, 'numbers' | 'has' | 'isNamed' | 'get' | 'listNew' | 'countRoom' | 'view'>>;
  readonly impossibleNumbers: ReadonlySet<number>;
}

/** Returns all numbers from the first in selling order to the last of `ranges`, which must not be empty. */
function spanTo(ranges: readonly Range[], downward: boolean, highestNumber: number): Range {
  const [first, count] = ranges.at(downward ? 0 : -1)!;
  return downward ? [first, highestNumber + 1 - first] : [1, first + count - 1];
}

/** The pools of all events, in the order in which they were added. Pools are never removed, because sales refer to them by index. */
export class Inventory {
  readonly pools: Pool[];
  private readonly byId: Map<string, Pool>;
  private nextDeadline = Number.POSITIVE_INFINITY;

  /** @param now the log's time */
  constructor(
    pools: readonly Pool[] = [],
    private now = 0,
  ) {
    this.pools = [...pools];
    for (const pool of pools) pool.now = now;
    this.byId = new Map(pools.map((pool) => [pool.spec.id, pool]));
    this.updateDeadline();
  }

  get(id: string): Pool | undefined {
    return this.byId.get(id);
  }

  /** Returns a pool in a form that can be changed. Only handlers have this method, so nobody else can change the pool of a sale. */
  edit(pool: PoolReader): Pool {
    return pool as Pool;
  }

  /** Returns an event's index in `pools`, or undefined if the event is unknown. Rows of sales refer to events by this index. */
  findIndex(id: string): number | undefined {
    const index = this.pools.findIndex(({ spec }) => spec.id === id);
    return index === -1 ? undefined : index;
  }

  get ids(): readonly string[] {
    return [...this.byId.keys()];
  }

  /** The events that are neither cancelled nor postponed. */
  get schedule(): readonly EventTimes[] {
    return this.pools.filter(({ isCancelled, isPostponed }) => !isCancelled && !isPostponed).map(({ spec }) => spec);
  }

  /**
   * Returns the pool to use when a buy names no event: the soonest event on sale, or else the soonest of all. What is left does not count,
   * or the buy after a sell-out would sell a ticket for another game.
   */
  findDefaultPool(now: number): Pool | undefined {
    const pools = this.listByDate(now);
    return pools.find(({ isOnSale }) => isOnSale) ?? pools[0];
  }

  /** Returns the pools in the order of `sortByDate`. */
  listByDate(now: number): readonly Pool[] {
    const events = this.pools.map((pool) => ({ ...pool.spec, pool }));
    return sortByDate(events, now).map(({ pool }) => pool);
  }

  add(pool: Pool): void {
    pool.now = this.now;
    this.pools.push(pool);
    this.byId.set(pool.spec.id, pool);
    this.updateDeadline();
  }

  /** Returns an alarm for each event that has too few tickets for its holds and guest lists. */
  describeOverbooking(): LocalizedMessage[] {
    return this.pools.flatMap(({ spec, missingForHolds }) =>
      missingForHolds > 0 ? [localized('holds_short', spec.name, missingForHolds)] : [],
    );
  }

  /** Returns a hold and its pool, or null if the hold has ended. With `orLost`, it also finds a hold that could not return. */
  findHold(id: string, orLost = false): { readonly pool: Pool; readonly hold: Hold } | null {
    for (const pool of this.pools) {
      const hold = pool.holds.find(id) ?? (orLost ? pool.holds.listLost(this.now).find((lost) => lost.id === id) : undefined);
      if (hold !== undefined) return { pool, hold };
    }
    return null;
  }

  /** The earliest `deadline` of any pool, in ms since 1970, or `Infinity` if there is none. */
  get deadline(): number {
    return this.nextDeadline;
  }

  /** Recomputes `deadline`. Call it after a change to an event's times or holds, after opening or closing an event, and after a recall. */
  updateDeadline(): void {
    this.nextDeadline = Math.min(...this.pools.map(({ deadline }) => deadline));
  }

  /** Moves every pool to the log's new time, forward or back. */
  setTime(now: number): void {
    const isUneventful = now >= this.now && now < this.nextDeadline;
    this.now = now;
    for (const pool of this.pools) {
      if (isUneventful) pool.now = now;
      else pool.setTime(now);
    }
    if (!isUneventful) this.updateDeadline();
  }
}
