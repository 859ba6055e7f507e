import type { KioskId } from '../../shared/ballot';
import { MAX_RESERVE } from '../../shared/constants';
import { sortByDate } from '../../shared/domain/eventTimes';
import type { Numbers, Reserve, ReserveSale, ReservesState } from '../../shared/domain/reserves';
import type { Inventory, Pool } from './pool';

/** A kiosk whose removal has begun gets no reserve for this long. */
const LEAVING_MS = 60_000;
/** The size of each reserve's range of sale ids. It exceeds the size of a batch, so these ids can't collide with those of online sales. */
const IDS_PER_RESERVE = MAX_RESERVE + 1;

type Item = Reserve['items'][number];

/** Returns the id of a reserve's nth sale, counting from 1. For example, the first sale of reserve 12.3 is 12.3001. */
export function offlineSaleId(reserve: string, nth: number): string {
  const [slot, index] = reserve.split('.');
  return `${slot}.${Number(index) * IDS_PER_RESERVE + nth}`;
}

/** Returns the id of the reserve that made an offline sale. For an online sale, the result matches no reserve. */
export function reserveOfSale(sale: string): string {
  const [slot, index] = sale.split('.');
  return `${slot}.${Math.floor(Number(index) / IDS_PER_RESERVE)}`;
}

/** Marks all tickets of a sale as printed, so that every later print is a copy. This is for ledgers that may lack print claims. */
export function asPrinted(sale: ReserveSale): ReserveSale {
  return { ...sale, marks: { ...sale.marks, claims: sale.marks.claims.map((claims) => Math.max(1, claims)) } };
}

/** The numbers of an event in a reserve, ascending. */
export function numbersIn(reserve: Reserve | undefined, event: string): readonly number[] {
  return reserve?.items.find((item) => item.event === event)?.tickets ?? [];
}

/** The numbers in a reserve, by event. */
export function numbersOfReserve({ items }: Reserve): Numbers[] {
  return items.flatMap(({ event, tickets }) => (tickets.length === 0 ? [] : [{ event, tickets }]));
}

/** Tracks which kiosk holds which ticket numbers (escrow; O'Neil, 1986), and keeps the pools' `lent` and `heldBack` counts up to date. */
export class Reserves {
  constructor(
    private readonly inventory: Inventory,
    private readonly current: ReservesState = { all: [], borrowers: [], alarms: [] },
  ) {}

  /** All reserves that are not settled, oldest first. */
  get all(): readonly Reserve[] {
    return this.current.all;
  }

  get open(): readonly Reserve[] {
    return this.all.filter(({ state }) => state === 'open');
  }

  get alarms(): ReservesState['alarms'] {
    return this.current.alarms;
  }

  /** Returns the state to store in a snapshot, or null if the site has never used reserves. */
  state(): ReservesState | null {
    return this.current.borrowers.length + this.alarms.length === 0 ? null : this.current;
  }

  get(id: string): Reserve | undefined {
    return this.all.find((reserve) => reserve.id === id);
  }

  /** Returns the reserve of an incarnation, which holds at most one. */
  heldBy(incarnation: string): Reserve | undefined {
    return this.all.find((reserve) => reserve.incarnation === incarnation);
  }

  findHolder(event: string, number: number): Reserve | undefined {
    return this.all.find((reserve) => numbersIn(reserve, event).includes(number));
  }

  /** The id of a kiosk's newest reserve, settled or not; null for none. */
  findNewest(kiosk: KioskId): string | null {
    return this.borrower(kiosk)?.newest ?? null;
  }

  /** Whether a `lend` is current: it names the kiosk's newest reserve, and this incarnation holds none. */
  isNext({ kiosk, incarnation, after }: { kiosk: KioskId; incarnation: string; after: string | null }): boolean {
    return after === this.findNewest(kiosk) && this.heldBy(incarnation) === undefined;
  }

  /**
   * How many numbers of each event a kiosk would be lent now. If they don't all fit, the next events come first.
   * @param now the log's time
   * @param returned the reserve that it gives back first
   */
  shares(kiosk: KioskId, now: number, returned?: Reserve): ReadonlyMap<string, number> {
    const shares = new Map<string, number>();
    if (now < (this.borrower(kiosk)?.leavingUntil ?? 0)) return shares;
    let room = MAX_RESERVE;
    for (const id of this.keptEvents(now)) {
      const n = Math.min(room, this.pool(id).share(numbersIn(returned, id).length, now));
      if (n > 0) shares.set(id, n);
      room -= n;
    }
    return shares;
  }

  /** The fair share of each event that has reserves, the next event first. Lending and settling do not change the result. */
  fairShares(kiosks: number, now: number): readonly (readonly [event: string, share: number])[] {
    return this.keptEvents(now).map((id) => [id, this.pool(id).fairShare(kiosks, now)]);
  }

  /**
   * Reports whether a kiosk must return its reserve: if the reserve is written off, if the kiosk is leaving, if it holds more than an
   * event's `keep`, or if it holds numbers of an event that has stopped lending. A `lend` to another kiosk can't cause this, because every
   * `lend` leaves at least seven numbers in the pool.
   */
  mustReturn(held: Reserve, now: number): boolean {
    if (held.state !== 'open' || this.shares(held.kiosk, now, held).size === 0) return true;
    return held.items.some(({ event, tickets: { length } }) => {
      const pool = this.pool(event);
      return length > 0 && (length > (pool.spec.keep ?? 0) || pool.share(length, now) === 0);
    });
  }

  /**
   * A reserve is large if it has more than twice what a pool would lend it now. It is small if it has less than half of its fair share,
   * or less than `keep` although there is enough for all kiosks.
   */
  judgeSize(held: Reserve, kiosks: number, now: number): 'large' | 'small' | 'right' {
    if (held.items.some(({ event, tickets }) => tickets.length > 2 * this.pool(event).share(tickets.length, now))) return 'large';
    let room = MAX_RESERVE;
    for (const [event, fairShare] of this.fairShares(kiosks, now)) {
      const pool = this.pool(event);
      const { length } = numbersIn(held, event);
      const wanted = Math.min(room, fairShare, pool.share(length, now));
      if (length < (wanted === pool.spec.keep ? wanted : wanted / 2)) return 'small';
      room -= length;
    }
    return 'right';
  }

  lend(holder: Omit<Reserve, 'state' | 'items'>, shares: ReadonlyMap<string, number>): Reserve {
    const items = [...shares].map(([event, n]): Item => {
      const tickets = this.pool(event).lend(n);
      return { event, first: tickets[0]!, tickets, unsure: [] };
    });
    const reserve: Reserve = { ...holder, state: 'open', items };
    const { kiosk, id } = holder;
    this.current.all.push(reserve);
    this.current.borrowers = [...this.current.borrowers.filter((other) => other.kiosk !== kiosk), { kiosk, newest: id, leavingUntil: 0 }];
    return reserve;
  }

  /** Makes a kiosk that is being removed return its reserve. `now` is the log's time. */
  recallFrom(kiosk: KioskId, now: number): void {
    const borrower = this.borrower(kiosk);
    if (borrower !== undefined) borrower.leavingUntil = now + LEAVING_MS;
  }

  /** A kiosk was removed or added, so it is no longer leaving. */
  membershipChanged(kiosk: KioskId): void {
    const borrower = this.borrower(kiosk);
    if (borrower !== undefined) borrower.leavingUntil = 0;
  }

  /** Removes a sold number from the reserve that holds it. Returns false if no reserve does. */
  takeSold(event: string, number: number): boolean {
    const reserve = this.findHolder(event, number);
    const item = reserve?.items.find((one) => one.event === event);
    if (reserve === undefined || item === undefined) return false;
    this.takeOut(reserve, item, (other) => other === number);
    return true;
  }

  /**
   * Frees the numbers of a reserve that are certainly unsold, and holds back the others.
   * @param state what it becomes. A settled reserve is forgotten
   * @returns the freed numbers
   */
  end(reserve: Reserve, state: 'settled' | 'written_off' | 'stolen', isUnsold: (event: string, number: number) => boolean): Numbers[] {
    const freed = reserve.items.map((item) => {
      const { event, unsure } = item;
      const pool = this.pool(event);
      const tickets = this.takeOut(reserve, item, (number) => isUnsold(event, number) && !unsure.includes(number));
      pool.release(tickets);
      if (reserve.state === 'open') {
        pool.lent -= item.tickets.length;
        pool.heldBack += item.tickets.length;
      }
      return { event, tickets };
    });
    if (state === 'settled') this.current.all = this.all.filter((other) => other !== reserve);
    else reserve.state = state;
    return freed.filter(({ tickets }) => tickets.length > 0);
  }

  /** Marks the numbers that the lost part of the log may have taken back and sold before a recovery. They are never freed. */
  markUncertain(event: string, mayBeSold: (number: number) => boolean): void {
    for (const item of this.all.flatMap(({ items }) => items))
      if (item.event === event) item.unsure = item.tickets.filter((number) => mayBeSold(number) || item.unsure.includes(number));
  }

  private takeOut({ state }: Reserve, item: Item, wanted: (number: number) => boolean): number[] {
    const taken = item.tickets.filter(wanted);
    // Make a new array, because earlier results refer to the old one.
    item.tickets = item.tickets.filter((number) => !wanted(number));
    this.pool(item.event)[state === 'open' ? 'lent' : 'heldBack'] -= taken.length;
    return taken;
  }

  private keptEvents(now: number): readonly string[] {
    const kept = this.inventory.pools.filter(({ spec, open }) => open && spec.keep).map(({ spec }) => spec);
    return sortByDate(kept, now).map(({ id }) => id);
  }

  private borrower(kiosk: KioskId) {
    return this.current.borrowers.find((borrower) => borrower.kiosk === kiosk);
  }

  private pool(event: string): Pool {
    return this.inventory.get(event)!;
  }
}
