import { type Ballot, isSameBallot, type Slot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { canonicalJson } from '../hash';
import { Configurations, type MembershipEntry, toMembershipEntry } from './configurations';
import type { Entry, Value } from './values';

/** An accepted or learned value, with its ballot. */
interface StoredEntry {
  readonly ballot: Ballot;
  readonly value: Value;
}

/** Where a compacted log begins. All slots up to `slot` are committed, and exist only in a snapshot. */
export interface LogStart {
  readonly slot: Slot;
  readonly memberships: readonly MembershipEntry[];
}

/**
 * The log in memory: the accepted ballot and value of each slot, and which slots are known to be chosen. Unlike in Raft, there may be
 * gaps above the commit index, and slots may be chosen out of order.
 *
 * Invariants: base <= commitIndex <= last; every slot in (base, commitIndex] has an entry; a chosen value never changes.
 */
export class Log {
  readonly configurations = new Configurations();
  /** The entry of slot s is at index s - base - 1. The array is sparse. */
  private entries: (StoredEntry | undefined)[] = [];
  /** The chosen slots above the commit index. */
  private readonly chosenAboveCommit = new Set<Slot>();
  private baseSlot: Slot = 0;
  private committedSlot: Slot = 0;
  private lastSlot: Slot = 0;

  constructor(start: LogStart | null = null) {
    if (start !== null) this.install(start);
  }

  /** The last slot that has been compacted into a snapshot. */
  get base(): Slot {
    return this.baseSlot;
  }

  /** The highest slot such that it and all slots below it are chosen. It never decreases. */
  get commitIndex(): Slot {
    return this.committedSlot;
  }

  /** The highest slot that has an entry or is covered by the snapshot. */
  get last(): Slot {
    return this.lastSlot;
  }

  get(slot: Slot): StoredEntry | undefined {
    if (slot <= this.baseSlot) return undefined;
    return this.entries[slot - this.baseSlot - 1];
  }

  isChosen(slot: Slot): boolean {
    return slot <= this.committedSlot || this.chosenAboveCommit.has(slot);
  }

  /**
   * Stores an accepted or learned entry. A slot that is compacted or chosen stays as it is.
   * @throws InvariantError if the value differs from the chosen one, or from another one of the same ballot
   */
  put(slot: Slot, ballot: Ballot, value: Value): void {
    if (slot <= this.baseSlot) return;
    const stored = this.get(slot);
    if (stored !== undefined && (this.isChosen(slot) || isSameBallot(stored.ballot, ballot))) {
      invariant(sameValue(stored.value, value), `slot ${slot} would change its value, which is chosen or of the same ballot`);
      if (this.isChosen(slot)) return;
    }
    this.entries[slot - this.baseSlot - 1] = { ballot, value };
    if (slot > this.lastSlot) this.lastSlot = slot;
  }

  /**
   * Marks a slot as chosen, and advances the commit index as far as possible.
   * @throws InvariantError if the slot has no entry
   */
  choose(slot: Slot): void {
    if (this.isChosen(slot)) return;
    invariant(this.get(slot) !== undefined, `slot ${slot} is called chosen, but nothing is held there`);
    if (slot > this.committedSlot + 1) {
      this.chosenAboveCommit.add(slot);
      return;
    }
    do {
      this.committedSlot += 1;
      const membership = toMembershipEntry(this.committedSlot, this.get(this.committedSlot)!.value, this.configurations.newest);
      if (membership !== null) this.configurations.add(membership);
    } while (this.chosenAboveCommit.delete(this.committedSlot + 1));
  }

  /**
   * Discards the entries up to `slot`. A snapshot that covers them must be on disk.
   * @throws InvariantError if the slot is not committed
   */
  compact(slot: Slot): void {
    invariant(slot <= this.committedSlot, `slot ${slot} is dropped and not yet chosen`);
    if (slot > this.baseSlot) this.drop(slot);
  }

  /**
   * Makes the log begin at a snapshot. Entries above it are kept, because they are votes.
   * @throws InvariantError unless the snapshot is above the commit index
   */
  install({ slot, memberships }: LogStart): void {
    invariant(slot > this.committedSlot, `a snapshot of slot ${slot} is installed over slot ${this.committedSlot}`);
    this.drop(slot);
    this.committedSlot = slot;
    this.lastSlot = Math.max(this.lastSlot, slot);
    this.configurations.replace(memberships);
    const next = slot + 1;
    if (this.chosenAboveCommit.delete(next)) this.choose(next);
  }

  private drop(slot: Slot): void {
    // `slice` skips the holes of a sparse array, which matters because a lagging node may have millions of empty slots.
    this.entries = this.entries.slice(slot - this.baseSlot);
    this.baseSlot = slot;
  }

  /** Yields the entries in [from, to], skipping gaps. */
  *range(from: Slot, to: Slot): Generator<Entry> {
    for (let slot = from; slot <= to; slot += 1) {
      const stored = this.get(slot);
      if (stored !== undefined) yield { slot, ballot: stored.ballot, value: stored.value };
    }
  }
}

/** Reports whether two values are deeply equal, regardless of the order of their keys. */
export function sameValue(a: Value, b: Value): boolean {
  return a === b || canonicalJson(a) === canonicalJson(b);
}
