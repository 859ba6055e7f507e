import type { Hold } from '../../shared/domain/events';
import { parseTime } from '../../shared/domain/eventTimes';

/** The tickets of one event that are held for customers. A hold is only a count: numbers are assigned when the tickets are sold. */
export class Holds {
  private readonly byId: Map<string, Hold>;
  private heldTotal: number;

  constructor(holds: readonly Hold[] = []) {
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

  /** When the next hold expires, in ms since 1970, or `Infinity` if there are no holds. */
  get deadline(): number {
    return Math.min(...this.all.map(({ until }) => parseTime(until)));
  }

  find(id: string): Hold | undefined {
    return this.byId.get(id);
  }

  add(hold: Hold): void {
    this.byId.set(hold.id, hold);
    this.heldTotal += hold.n;
  }

  /** Takes up to `n` tickets from a hold, and removes the hold if none are left. */
  take({ id, n: heldCount, ...rest }: Hold, n = heldCount): void {
    const takenCount = Math.min(n, heldCount);
    if (takenCount === heldCount) this.byId.delete(id);
    else this.byId.set(id, { ...rest, id, n: heldCount - takenCount });
    this.heldTotal -= takenCount;
  }

  /** Removes the holds that have expired at `now`, the log's time in ms since 1970. */
  expire(now: number): void {
    for (const hold of this.all) if (now >= parseTime(hold.until)) this.take(hold);
  }
}
