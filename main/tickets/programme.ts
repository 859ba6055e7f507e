import type { Hold } from '../../shared/commands/fields';
import type { HeldBack } from '../../shared/commands/recover';
import { byDate } from '../../shared/domain/eventTimes';
import type { Pool } from './pool';

/** The events of the site, in the order they were added. None is ever removed, because old sales name them. */
export class Programme {
  readonly pools: Pool[];
  private readonly byId: Map<string, Pool>;
  private next = Number.POSITIVE_INFINITY;

  constructor(pools: readonly Pool[] = []) {
    this.pools = [...pools];
    this.byId = new Map(pools.map((pool) => [pool.spec.id, pool]));
    this.retimed();
  }

  get(id: string): Pool | undefined {
    return this.byId.get(id);
  }

  get ids(): readonly string[] {
    return [...this.byId.keys()];
  }

  /** The default event: the next one with tickets left. Without any, the next one that is on sale, or just the next one. */
  preset(now: number): Pool | undefined {
    const byId = (pools: readonly Pool[]) =>
      this.get(
        byDate(
          pools.map(({ spec }) => spec),
          now,
        )[0]?.id ?? '',
      );
    const onSale = this.pools.filter((pool) => pool.open);
    return byId(onSale.filter(({ left }) => left > 0)) ?? byId(onSale) ?? byId(this.pools);
  }

  add(pool: Pool): void {
    this.pools.push(pool);
    this.byId.set(pool.spec.id, pool);
    this.retimed();
  }

  /** What a recovery holds back, from the operator's numbers. 0 means that no newer ticket was seen; but there may be newer reserves. */
  heldBack(seen: HeldBack): HeldBack {
    return seen.flatMap(({ event, upTo }) => {
      const pool = this.get(event);
      return upTo > 0 ? [{ event, upTo }] : pool?.spec.keep ? [{ event, upTo: pool.lastTaken }] : [];
    });
  }

  /** Held tickets, and their event; null if the hold is over. */
  hold(id: string): { readonly pool: Pool; readonly hold: Hold } | null {
    for (const pool of this.pools) {
      const hold = pool.holds.find(id);
      if (hold !== undefined) return { pool, hold };
    }
    return null;
  }

  /** When the next sales or holds end by themselves, in ms since 1970; null for never. */
  get deadline(): number | null {
    return Number.isFinite(this.next) ? this.next : null;
  }

  /** An event has other times or holds, or was opened or closed. */
  retimed(): void {
    this.next = Math.min(...this.pools.map(({ deadline }) => deadline));
  }

  /** Ends the sales and holds whose time has come. @param now the log's time */
  advance(now: number): void {
    if (now < this.next) return;
    for (const pool of this.pools) pool.advance(now);
    this.retimed();
  }
}
