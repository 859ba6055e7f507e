import type { KioskId } from '../../../../shared/ballot';
import type { LendCommand } from '../../../../shared/commands/reserves/lend.format';
import { MAX_RESERVE_TOTAL } from '../../../../shared/constants';
import { sortByDate } from '../../../../shared/domain/events/eventTimes';
import { joinId, splitId } from '../../../../shared/domain/ids';
import type { FrozenReserve, ReconciliationNote, Reserve, ReservesState, TicketNumbers } from '../../../../shared/domain/reserves/reserves';
import type { Inventory, Pool } from '../events/pool';
import { Frozen } from './frozen';

/** How long a kiosk is banned from borrowing a reserve once its removal has begun. */
const REMOVAL_BAN_MS = 60_000;
/** How long an unresolved alarm is shown. An alarm about a ticket that was sold twice stays at least until the event is over. */
const ALARM_DURATION_MS = 24 * 60 * 60 * 1_000;
/** So many of the newest alarms are kept even if they have expired, because the log's time may be set back. */
const KEPT_ALARMS = 200;
/**
 * How many sale ids belong to each reserve. This is more than the number of commands in a batch, so the id of an offline sale can't
 * collide with that of an online sale.
 */
const IDS_PER_RESERVE = MAX_RESERVE_TOTAL + 1;

type Item = Reserve['items'][number];
type Alarm = ReservesState['alarms'][number];

/** Returns the id of a reserve's nth sale, counting from 1. For example, the first sale of reserve 12.3 is 12.3001. */
export function formatOfflineSaleId(reserve: string, nth: number): string {
  const parts = splitId(reserve);
  return joinId({ ...parts, index: parts.index * IDS_PER_RESERVE + nth });
}

/** Returns the id of an offline sale's reserve, such as 12.3 for sale 12.3001. For an online sale, the result matches no reserve. */
export function deriveReserveId(sale: string): string {
  const parts = splitId(sale);
  return joinId({ ...parts, index: Math.floor(parts.index / IDS_PER_RESERVE) });
}

/**
 * Returns the slot part of a sale id or reserve id, such as 12 for 12.3. For an offline sale, it is the slot in which the reserve was lent.
 */
export function parseSaleSlot(id: string): number {
  return Number.parseInt(id, 10);
}

/** Returns a reserve's ticket numbers for one event, in ascending order. */
export function listEventNumbers(reserve: Reserve, event: string): readonly number[] {
  return reserve.items.find((item) => item.event === event)?.tickets ?? [];
}

/** Returns a reserve's ticket numbers by event. Events for which it has none left are omitted. */
export function listReserveNumbers({ items }: Reserve): TicketNumbers[] {
  return items.flatMap(({ event, tickets }) => (tickets.length === 0 ? [] : [{ event, tickets }]));
}

/**
 * Tracks the ticket numbers that are lent to each kiosk for offline sales, and keeps each pool's `lent` and `offSale` counts up to date.
 * This is the escrow method (O'Neil, 1986).
 */
export class Reserves {
  readonly frozen: Frozen;

  constructor(
    private readonly inventory: Inventory,
    private readonly current: ReservesState = { all: [], heldBack: [], borrowers: [], alarms: [] },
  ) {
    this.frozen = new Frozen(inventory, current.heldBack);
  }

  /** All reserves that are not settled, oldest first. */
  get all(): readonly Reserve[] {
    return this.current.all;
  }

  get open(): readonly Reserve[] {
    return this.all.filter(({ state }) => state === 'open');
  }

  get alarms(): readonly Alarm[] {
    return this.current.alarms;
  }

  /** Raises an alarm for the managers. `now` is the log's time. */
  raiseAlarm(note: ReconciliationNote, now: number): void {
    this.current.alarms.push({ note, at: now });
  }

  /** Removes the newest alarm whose note matches, if there is one. */
  withdrawAlarm(matches: (note: ReconciliationNote) => boolean): void {
    const index = this.alarms.findLastIndex(({ note }) => matches(note));
    if (index !== -1) this.current.alarms.splice(index, 1);
  }

  /** Moves from the log's time `before` to `now`, which may be earlier. */
  setTime(now: number, before: number): void {
    if (now < before) {
      for (const borrower of this.current.borrowers) borrower.leavingUntil = Math.max(0, borrower.leavingUntil - (before - now));
      if (this.alarms.length > 0) this.current.setBackTo = now;
    }
    const surplus = this.alarms.length - KEPT_ALARMS;
    if (surplus > 0)
      this.current.alarms = this.alarms.filter((alarm, index) => index >= surplus || !('scan' in alarm.note) || this.isRecent(alarm, now));
  }

  /**
   * Reports whether an alarm was raised within ALARM_DURATION_MS before `now`, the log's time. An alarm that is dated in the future counts
   * from when the time was set back.
   */
  isRecent({ at }: Alarm, now: number): boolean {
    return now - (at <= now ? at : (this.current.setBackTo ?? now)) < ALARM_DURATION_MS;
  }

  /** Ends the alarms about an event's raised capacity. Call it when a manager has set another one. */
  endCapacityAlarms(event: string): void {
    this.current.alarms = this.alarms.filter(({ note }) => note.kind !== 'capacity_raised' || note.event !== event);
  }

  /** Returns the state to store in a snapshot, or null if the site has never used reserves. */
  state(): ReservesState | null {
    return this.current.borrowers.length + this.frozen.all.length + this.alarms.length === 0 ? null : this.current;
  }

  get(id: string): Reserve | undefined {
    return this.all.find((reserve) => reserve.id === id);
  }

  /** Returns the reserves that an incarnation holds, oldest first. There are two while an old reserve is being replaced by a new one. */
  listLentTo(incarnation: string): readonly Reserve[] {
    return this.all.filter((reserve) => reserve.incarnation === incarnation);
  }

  /** Returns the unsettled reserve that contains a ticket number. */
  findByTicket(event: string, number: number): Reserve | undefined {
    return this.all.find((reserve) => listEventNumbers(reserve, event).includes(number));
  }

  /** Returns a recovery's reserve if the entries that it has lost may have sold this number. The number may also be in a lent reserve. */
  findFrozen(event: string, number: number): FrozenReserve | undefined {
    return this.frozen.all.length === 0 ? undefined : this.frozen.find(event, number, this.findByTicket(event, number)?.id);
  }

  /** Returns the id of a kiosk's newest reserve, even if it is settled, or null if the kiosk has never had one. */
  findNewestId(kiosk: KioskId): string | null {
    return this.borrower(kiosk)?.newest ?? null;
  }

  /**
   * Reports whether a `lend` command is up to date, meaning that its `after` field names the kiosk's newest reserve. This rejects
   * duplicates and late commands.
   */
  isLendUpToDate({ kiosk, after }: LendCommand): boolean {
    return after === this.findNewestId(kiosk);
  }

  /**
   * Returns how many tickets for each event a kiosk should hold in reserve. Lending and settling do not change the result.
   * @param kiosk the kiosk, or null for any member that is not being removed
   * @param kioskCount how many kiosks share the tickets
   * @param now the log's time
   */
  computeFairShares(kiosk: KioskId | null, kioskCount: number, now: number): ReadonlyMap<string, number> {
    return this.allocateShares(kiosk, now, (pool) => (pool.canSellOffline ? pool.computeFairShare(kioskCount) : 0));
  }

  /** Returns how many tickets a `lend` command is granted for each event. */
  computeGrant({ kiosk, wanted: requested }: LendCommand, now: number): ReadonlyMap<string, number> {
    return this.allocateShares(kiosk, now, ({ spec, canLend, available }) =>
      canLend ? Math.min(available, requested.find(({ event }) => event === spec.id)?.n ?? 0) : 0,
    );
  }

  /**
   * Allots `share(pool)` tickets to each event, soonest event first, until the total reaches MAX_RESERVE_TOTAL. A kiosk that is being
   * removed gets nothing.
   */
  private allocateShares(kiosk: KioskId | null, now: number, share: (pool: Pool) => number): ReadonlyMap<string, number> {
    const shares = new Map<string, number>();
    if (now < (this.borrower(kiosk)?.leavingUntil ?? 0)) return shares;
    let room = MAX_RESERVE_TOTAL;
    for (const id of this.listReservableEvents(now)) {
      const n = Math.min(room, share(this.pool(id)));
      if (n > 0) shares.set(id, n);
      room -= n;
    }
    return shares;
  }

  /** Returns when the next ban on borrowing expires, in ms since 1970, or `Infinity` if no kiosk is banned. */
  findNextBanExpiry(now: number): number {
    let next = Number.POSITIVE_INFINITY;
    for (const { leavingUntil } of this.current.borrowers) if (leavingUntil > now) next = Math.min(next, leavingUntil);
    return next;
  }

  /** Creates a reserve. `shares` maps each event to the number of tickets to take from its pool. */
  lend(holder: Omit<Reserve, 'state' | 'items'>, shares: ReadonlyMap<string, number>): Reserve {
    const items = [...shares].map(([event, n]): Item => {
      const tickets = this.pool(event).lend(n);
      return { event, first: tickets[0]!, tickets };
    });
    const reserve: Reserve = { ...holder, state: 'open', items };
    const { kiosk, id } = holder;
    this.current.all.push(reserve);
    this.current.borrowers = [...this.current.borrowers.filter((other) => other.kiosk !== kiosk), { kiosk, newest: id, leavingUntil: 0 }];
    return reserve;
  }

  /** Bans a kiosk from borrowing for REMOVAL_BAN_MS, so that it returns its reserve before it is removed. `now` is the log's time. */
  banFromBorrowing(kiosk: KioskId, now: number): void {
    const borrower = this.borrower(kiosk);
    if (borrower !== undefined) borrower.leavingUntil = now + REMOVAL_BAN_MS;
  }

  /** Lifts a kiosk's ban on borrowing once the kiosk has been added to or removed from the membership. */
  onMembershipChanged(kiosk: KioskId): void {
    const borrower = this.borrower(kiosk);
    if (borrower !== undefined) borrower.leavingUntil = 0;
  }

  /** Removes a sold number from the reserve that holds it. Returns false if no reserve does. */
  removeSoldNumber(event: string, number: number): boolean {
    const reserve = this.findByTicket(event, number);
    const item = reserve?.items.find((candidate) => candidate.event === event);
    if (reserve === undefined || item === undefined) return this.frozen.removeSoldNumber(event, number);
    this.removeNumbers(reserve, item, (other) => other === number);
    return true;
  }

  /**
   * Ends a reserve. Tickets that are certainly unsold go back to the pool, and the rest are frozen. Those that a lost
   * part of the log may have sold pass to that recovery's reserve.
   * @param state the new state of the reserve; a settled reserve is deleted
   * @returns the ticket numbers that are back on sale. Withheld ones are not
   */
  end(
    reserve: Reserve,
    state: 'settled' | 'written_off' | 'stolen',
    isUnsold: (event: string, number: number) => boolean,
  ): TicketNumbers[] {
    const freed = reserve.items.map((item) => {
      const { event } = item;
      const pool = this.pool(event);
      const findHeir = (number: number) => this.frozen.find(event, number, reserve.id);
      const hasNoOtherSale = state === 'settled' && reserve.state !== 'stolen';
      const passes = (number: number) => findHeir(number) !== undefined && (hasNoOtherSale || isUnsold(event, number));
      for (const number of this.removeNumbers(reserve, item, passes)) this.frozen.adopt(findHeir(number)!, event, number);
      const tickets = this.removeNumbers(reserve, item, (number) => isUnsold(event, number));
      pool.release(tickets);
      if (reserve.state === 'open') {
        pool.addLent(-item.tickets.length);
        pool.addOffSale(item.tickets.length);
      }
      return { event, tickets: tickets.filter((number) => !pool.withheld.has(number)) };
    });
    if (state === 'settled') this.current.all = this.all.filter((other) => other !== reserve);
    else reserve.state = state;
    return freed.filter(({ tickets }) => tickets.length > 0);
  }

  /** Takes the reserves of stolen kiosks off sale, and returns their ids. */
  endStolen(kiosks: readonly KioskId[]): string[] {
    const stolen = this.all.filter((reserve) => kiosks.includes(reserve.kiosk) && reserve.state !== 'stolen');
    for (const reserve of stolen) this.end(reserve, 'stolen', () => false);
    return stolen.map(({ id }) => id);
  }

  private removeNumbers({ state }: Reserve, item: Item, shouldRemove: (number: number) => boolean): number[] {
    const removed = item.tickets.filter(shouldRemove);
    // Replace the array instead of changing it, because the results of earlier commands still refer to it.
    item.tickets = item.tickets.filter((number) => !shouldRemove(number));
    if (state === 'open') this.pool(item.event).addLent(-removed.length);
    else this.pool(item.event).addOffSale(-removed.length);
    return removed;
  }

  private listReservableEvents(now: number): readonly string[] {
    const specs = this.inventory.pools.filter((pool) => pool.spec.keep && pool.isOnSale).map(({ spec }) => spec);
    return sortByDate(specs, now).map(({ id }) => id);
  }

  private borrower(kiosk: KioskId | null) {
    return this.current.borrowers.find((borrower) => borrower.kiosk === kiosk);
  }

  private pool(event: string): Pool {
    return this.inventory.get(event)!;
  }
}
