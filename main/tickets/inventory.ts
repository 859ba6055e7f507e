import type { HeldBack } from '../../shared/commands/recover';
import type { Hold } from '../../shared/domain/events';
import { byDate } from '../../shared/domain/eventTimes';
import type { Pool } from './pool';

/** The pools of all events, in the order in which they were added. None is ever removed, because old sales refer to them. */
export class Inventory {
  readonly pools: Pool[];
  private readonly byId: Map<string, Pool>;
  private next = Number.POSITIVE_INFINITY;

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
  defaultPool(now: number): Pool | undefined {
    const next = (pools: readonly Pool[]) =>
      byDate(
        pools.map((pool) => ({ ...pool.spec, pool })),
        now,
      )[0]?.pool;
    const onSale = this.pools.filter((pool) => pool.open);
    return next(onSale.filter(({ left }) => left > 0)) ?? next(onSale) ?? next(this.pools);
  }

  add(pool: Pool): void {
    this.pools.push(pool);
    this.byId.set(pool.spec.id, pool);
    this.updateDeadline();
  }

  /**
   * Computes what a recovery holds back from the highest ticket numbers that the operator has seen. Even if none was seen (0), numbers are
   * held back for an event with reserves, because the lost part of the log may have lent more.
   */
  heldBack(seen: HeldBack): HeldBack {
    return seen.flatMap(({ event, upTo }) => {
      const pool = this.get(event);
      return upTo > 0 ? [{ event, upTo }] : pool?.spec.keep ? [{ event, upTo: pool.lastTaken }] : [];
    });
  }

  /** Returns a hold and its pool, or null if the hold has ended. */
  hold(id: string): { readonly pool: Pool; readonly hold: Hold } | null {
    for (const pool of this.pools) {
      const hold = pool.holds.find(id);
      if (hold !== undefined) return { pool, hold };
    }
    return null;
  }

  /** When sales or a hold will next end automatically, in ms since 1970, or null if never. */
  get deadline(): number | null {
    return Number.isFinite(this.next) ? this.next : null;
  }

  /** Recomputes `deadline`. Call it after a change to an event's times or holds, and after opening or closing an event. */
  updateDeadline(): void {
    this.next = Math.min(...this.pools.map(({ deadline }) => deadline));
  }

  /** Ends the sales and holds that are due at `now`, the log's time. */
  advance(now: number): void {
    if (now < this.next) return;
    for (const pool of this.pools) pool.advance(now);
    this.updateDeadline();
  }
}
