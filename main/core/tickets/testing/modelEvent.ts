import type { EventAction } from '../../../../shared/commands/events/event.format';
import type { AppliedRefusalReason } from '../../../../shared/commands/results.format';
import type { EventSpec } from '../../../../shared/domain/site/site';

interface ModelCategory {
  readonly name: string;
  /** The price of one ticket, in cents. */
  price: number;
  quota: number;
  sold: number;
  checkId: boolean;
}

/** What one `withhold` has named of an event. */
export interface ModelDoubt {
  /** Its reason, as JSON. */
  readonly reason: string;
  readonly numbers: Set<number>;
  readonly proposed: Set<number>;
  readonly released: Set<number>;
  isUnconfirmed: boolean;
}

/** One event in the reference model (`model.ts`). Each of its ticket numbers is sold, lent or free. */
export class ModelEvent {
  capacity: number;
  /** What managers have decided. An open event is on sale until `salesEnd`. */
  status: 'open' | 'closed' | 'cancelled' = 'open';
  /** A postponed event is not on sale, whatever its status. */
  isPostponed = false;
  /** The slot and the time at which its used tickets were last made valid again. */
  revalidated = { slot: 0, at: 0 };
  /** When sales end, in ms since 1970. */
  salesEnd: number;
  reentry: boolean;
  /** After a recovery, an event sells from the other end of its range of numbers. */
  sellsDownward = false;
  /** The categories on sale. */
  categories: ReadonlyMap<string, ModelCategory> = new Map();
  /** All categories that it has ever had. One that is added again keeps its count of sold tickets. */
  readonly allCategories = new Map<string, ModelCategory>();
  readonly holds = new Map<string, { n: number; readonly until: number }>();
  /** The places that each guest list has taken. */
  readonly listPlaces = new Map<string, number>();
  /** The holds that have run out. They may return if the time is set back. */
  readonly lapsed = new Map<string, { n: number; readonly until: number }>();
  /** The end of sales that a manager lifted by opening the event, and when that was. */
  private lifted: { readonly salesEnd: number; readonly at: number } | null = null;
  /** Maps each sold ticket number to the id of its sale. */
  readonly sold = new Map<number, string>();
  /** Maps each lent ticket number to the id of its reserve. This includes numbers that stay frozen after their reserve has ended. */
  readonly lent = new Map<number, string>();
  /** The numbers in doubt, by the id under which they are withheld. They are never free, wherever else they are. */
  readonly doubts = new Map<string, ModelDoubt>();
  /** The numbers that are in more than one sale, once for each extra sale. */
  private readonly soldTwice: number[] = [];
  /** The numbers that were removed by lowering the capacity, and that lie below `highest`. */
  private readonly gaps = new Set<number>();
  /** A lower bound on the free numbers, kept only to speed up the search for one. */
  private lowest = 1;

  constructor({ capacity, categories, reentry = false, salesEnd }: EventSpec) {
    this.capacity = capacity;
    this.reentry = reentry;
    this.salesEnd = salesEnd === undefined ? Infinity : Date.parse(salesEnd);
    this.setCategories(categories);
  }

  private setCategories(categories: EventSpec['categories']): void {
    for (const { id, name, price, quota = Infinity, checkId = false } of categories)
      this.allCategories.set(id, { name, price, quota, sold: this.allCategories.get(id)?.sold ?? 0, checkId });
    this.categories = new Map(categories.map(({ id }) => [id, this.allCategories.get(id)!]));
  }

  /** The number of tickets that can be sold without recalling a reserve, to a customer who has `ownHold` tickets on hold. */
  available(ownHold = 0): number {
    const freeCount = this.capacity - this.sold.size - this.lent.size - this.listWithheld().length - this.listedCount;
    return Math.min(Math.max(0, freeCount), Math.max(0, this.surplus) + ownHold);
  }

  /** The number of tickets that are neither sold, lent, held nor taken by a list. It is negative if the event is overbooked. */
  get surplus(): number {
    return this.capacity - this.sold.size - this.lent.size - this.listWithheld().length - this.heldCount - this.listedCount;
  }

  private get listedCount(): number {
    return [...this.listPlaces.values()].reduce((sum, places) => sum + places, 0);
  }

  private get heldCount(): number {
    return [...this.holds.values()].reduce((sum, { n }) => sum + n, 0);
  }

  isFree(number: number): boolean {
    return this.isUnused(number) && !this.isInDoubt(number);
  }

  isInDoubt(number: number): boolean {
    return [...this.doubts.values()].some(({ numbers }) => numbers.has(number));
  }

  /** Returns the numbers that would be free if they were not in doubt. */
  listWithheld(): number[] {
    return [...new Set([...this.doubts.values()].flatMap(({ numbers }) => [...numbers]))].filter((number) => this.isUnused(number));
  }

  /** Ends the doubts about a number, or only these. */
  endDoubts(number: number, doubts: Iterable<ModelDoubt> = this.doubts.values()): void {
    for (const { numbers, proposed } of doubts) for (const set of [numbers, proposed]) set.delete(number);
    this.lowest = Math.min(this.lowest, number);
  }

  private isUnused(number: number): boolean {
    return number >= 1 && number <= this.highest && !this.gaps.has(number) && !this.sold.has(number) && !this.lent.has(number);
  }

  /** Sells the next `n` free numbers, and returns them in ascending order. */
  sell(n: number, sale: string): number[] {
    while (!this.isFree(this.lowest)) this.lowest += 1;
    const [first, step] = this.sellsDownward ? [this.highest, -1] : [this.lowest, 1];
    const numbers: number[] = [];
    for (let number = first; numbers.length < n; number += step) if (this.isFree(number)) numbers.push(number);
    for (const number of numbers) this.sold.set(number, sale);
    return numbers.sort((a, b) => a - b);
  }

  /** Records a number that was sold offline, whatever has become of it since. Returns the conflict that this causes, or null. */
  report(number: number, sale: string): 'sold_twice' | 'capacity_raised' | null {
    if (this.sold.has(number)) {
      this.soldTwice.push(number);
      return 'sold_twice';
    }
    const { capacity, highest } = this;
    // A number above the highest one brings back those in between, which are frozen.
    for (let between = highest + 1; between < number; between += 1) this.lent.set(between, '');
    this.capacity += this.gaps.delete(number) ? 1 : Math.max(0, number - highest);
    this.lent.delete(number);
    this.sold.set(number, sale);
    return this.capacity > capacity ? 'capacity_raised' : null;
  }

  free(number: number): void {
    if (this.soldTwice.includes(number)) {
      this.soldTwice.splice(this.soldTwice.indexOf(number), 1);
      return;
    }
    this.sold.delete(number);
    this.lent.delete(number);
    this.lowest = Math.min(this.lowest, number);
  }

  /** Takes the number of a refunded ticket out of its sale, without putting it on sale. */
  freeze(number: number): void {
    this.free(number);
    if (!this.sold.has(number)) this.lent.set(number, '');
  }

  isOnSale(now: number): boolean {
    return this.status === 'open' && !this.isPostponed && now < this.salesEnd;
  }

  /** Moves from the time `before` to `now`, which may be earlier. Both are in ms since 1970. */
  setTime(now: number, before: number): void {
    const move = (id: string, from: ModelEvent['holds'], to: ModelEvent['holds']) => to.set(id, from.get(id)!) && from.delete(id);
    for (const [id, { until }] of this.holds) if (now >= until && !this.isPostponed) move(id, this.holds, this.lapsed);
    const oldestFirst = now < before ? [...this.lapsed].sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true })) : [];
    for (const [id, { n, until }] of oldestFirst) if (now < until && n <= this.available()) move(id, this.lapsed, this.holds);
    const { lifted } = this;
    if (lifted === null || !(lifted.salesEnd <= now && now < lifted.at - (before < lifted.salesEnd ? 0 : 60 * 60_000))) return;
    this.salesEnd = lifted.salesEnd;
    this.lifted = null;
  }

  /** Applies a manager's action. Returns the reason if it is refused, and otherwise null. */
  manage(action: Exclude<EventAction, { kind: 'create' }>, now: number): AppliedRefusalReason | null {
    if (action.kind === 'change') return this.change(action);
    if (this.status === 'cancelled') return action.kind === 'close' || action.kind === 'cancel' ? null : 'not_allowed';
    if (action.kind === 'revalidate') return null;
    if (action.kind !== 'close') this.isPostponed = action.kind === 'postpone';
    if (action.kind === 'postpone') return null;
    for (const [id, hold] of this.holds) if (!this.isPostponed && now >= hold.until && this.holds.delete(id)) this.lapsed.set(id, hold);
    this.status = ({ open: 'open', close: 'closed', cancel: 'cancelled' } as const)[action.kind];
    if (action.kind === 'cancel') for (const holds of [this.holds, this.lapsed]) holds.clear();
    if (action.kind === 'open' && now >= this.salesEnd) {
      this.lifted = { salesEnd: this.salesEnd, at: now };
      this.salesEnd = Infinity;
    }
    return null;
  }

  private get highest(): number {
    return this.capacity + this.gaps.size;
  }

  /** Changes the capacity. Lowering it removes the highest free numbers, and raising it first restores removed numbers, lowest first. */
  private resize(capacity: number): void {
    for (let number = this.highest; this.capacity > capacity; number -= 1) {
      if (!this.isFree(number)) continue;
      this.gaps.add(number);
      this.capacity -= 1;
    }
    while (this.gaps.delete(this.highest));
    for (const number of [...this.gaps].sort((a, b) => a - b).slice(0, capacity - this.capacity)) this.gaps.delete(number);
    this.capacity = capacity;
    this.lowest = 1;
  }

  private change(action: Extract<EventAction, { kind: 'change' }>): AppliedRefusalReason | null {
    const { capacity = this.capacity, reentry = this.reentry, prices = [], quotas = [], idChecks, salesEnd, categories } = action;
    const ids = categories?.map(({ id }) => id) ?? [...this.categories.keys()];
    if ([...prices, ...quotas].some(({ category }) => !ids.includes(category))) return 'unknown_category';
    if (idChecks?.some((id) => !ids.includes(id))) return 'unknown_category';
    if (categories !== undefined) this.setCategories(categories);
    for (const [id, category] of this.categories) category.checkId = idChecks?.includes(id) ?? category.checkId;
    this.resize(capacity);
    this.reentry = reentry;
    for (const { category, price } of prices) this.categories.get(category)!.price = price;
    for (const { category, quota } of quotas) this.categories.get(category)!.quota = quota ?? Infinity;
    if (salesEnd !== undefined) this.salesEnd = salesEnd === null ? Infinity : Date.parse(salesEnd);
    if (salesEnd !== undefined) this.lifted = null;
    return null;
  }
}
