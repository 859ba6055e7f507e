import type { Hold } from '../../../../shared/domain/events/events';
import { parseTime } from '../../../../shared/domain/events/eventTimes';

/** How many holds an event may have. As many lapsed holds are remembered. */
export const MAX_HOLDS = 200;

/**
 * The tickets of one event that are held for customers. A hold is only a count: numbers are assigned when the tickets are sold.
 *
 * A hold may lapse only because a clock is wrong. When the log's time is set back, such a hold returns if its tickets are still free, and is
 * *lost* otherwise. All times are the log's, in ms since 1970.
 */
export class Holds {
  private readonly byId: Map<string, Hold>;
  private heldTotal: number;

  /** @param lapsed the holds that ran out most recently, in the order in which they did */
  constructor(
    holds: readonly Hold[] = [],
    public lapsed: readonly Hold[] = [],
  ) {
    this.byId = new Map(holds.map((hold) => [hold.id, hold]));
    this.heldTotal = holds.reduce((total, { n }) => total + n, 0);
  }

  get all(): readonly Hold[] {
    return [...this.byId.values()];
  }

  /** How many tickets are held in total. */
  get ticketCount(): number {
    return this.heldTotal;
  }

  /** Returns when the next hold, or lost hold, expires, or `Infinity` if there is none. A postponed event's holds wait for its new date. */
  findDeadline(now: number, isPostponed: boolean): number {
    return Math.min(...[...(isPostponed ? [] : this.all), ...this.listLost(now)].map(({ until }) => parseTime(until)));
  }

  /** Returns the holds that have lapsed although their time has not come. */
  listLost(now: number): readonly Hold[] {
    return this.lapsed.filter(({ until }) => now < parseTime(until));
  }

  find(id: string): Hold | undefined {
    return this.byId.get(id);
  }

  /** Adds a hold, or replaces the one with the same id. */
  add(hold: Hold): void {
    this.heldTotal += hold.n - (this.byId.get(hold.id)?.n ?? 0);
    this.byId.set(hold.id, hold);
  }

  /** Gives each hold the end that `move` returns for it, if that is later. */
  extend(move: (until: string) => string | null): void {
    for (const hold of this.all) {
      const until = move(hold.until);
      if (until !== null && parseTime(until) > parseTime(hold.until)) this.add({ ...hold, until });
    }
  }

  /** Takes up to `n` tickets from a hold, and removes the hold if none are left. */
  take({ id, n: heldCount, ...rest }: Hold, n = heldCount): void {
    const takenCount = Math.min(n, heldCount);
    if (takenCount === heldCount) this.byId.delete(id);
    else this.byId.set(id, { ...rest, id, n: heldCount - takenCount });
    this.heldTotal -= takenCount;
  }

  /**
   * Puts tickets back that a sale has taken from a hold. What is left of the hold keeps its name and time, which may have been edited since.
   * @returns false, and changes nothing, if the hold's time has passed
   */
  putBack(taken: Hold, now: number): boolean {
    const rest = this.find(taken.id);
    if (rest === undefined && (now >= parseTime(taken.until) || this.lapsed.some(({ id }) => id === taken.id))) return false;
    this.add(rest === undefined ? taken : { ...rest, n: rest.n + taken.n });
    this.sortByAge();
    return true;
  }

  /** Ends a hold, or a lost hold, for good. */
  release(hold: Hold): void {
    if (this.byId.has(hold.id)) this.take(hold);
    else this.lapsed = this.lapsed.filter(({ id }) => id !== hold.id);
  }

  /** Lets the holds lapse that have expired at `now`. */
  expire(now: number): void {
    const expired = this.all.filter(({ until }) => now >= parseTime(until));
    for (const hold of expired) this.take(hold);
    if (expired.length > 0) this.lapsed = [...this.lapsed, ...expired].slice(-MAX_HOLDS);
  }

  /** Brings back the holds that lapsed too early, oldest first, as far as `available` tickets suffice. */
  restore(now: number, available: number): void {
    const limit = this.heldTotal + available;
    for (const hold of this.listLost(now).toSorted(compareAge)) {
      if (this.heldTotal + hold.n > limit || this.byId.size >= MAX_HOLDS) continue;
      this.release(hold);
      this.add(hold);
    }
    this.sortByAge();
  }

  private sortByAge(): void {
    const sorted = this.all.toSorted(compareAge);
    this.byId.clear();
    for (const hold of sorted) this.byId.set(hold.id, hold);
  }
}

/** Orders holds by the slot and the position of the commands that made them. */
function compareAge(a: Hold, b: Hold): number {
  const [[slotA, indexA], [slotB, indexB]] = [a.id.split('.'), b.id.split('.')];
  return Number(slotA) - Number(slotB) || Number(indexA) - Number(indexB);
}
