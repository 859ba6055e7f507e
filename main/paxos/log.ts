import { type Ballot, type Slot, sameBallot } from '../../shared/ballot';
import { canonicalJson } from '../../shared/hash';
import { invariant } from '../../shared/invariant';
import { Configurations, type MembershipEntry, toMembershipEntry } from './configurations';
import type { Entry, Value } from './values';

/** An accepted or chosen value, with its ballot. */
interface StoredEntry {
  readonly ballot: Ballot;
  readonly value: Value;
}

/** A log that begins with a snapshot: everything up to `slot` is chosen and applied, and not held here. */
export interface LogStart {
  readonly slot: Slot;
  readonly memberships: readonly MembershipEntry[];
}

/**
 * The log of this kiosk: per slot the accepted (ballot, value), and which slots are known to be chosen. Invariant: base <= chosen;
 * every slot in (base, chosen] is held and chosen; a chosen value never changes.
 */
export class Log {
  readonly configurations = new Configurations();
  /** The slots above `dropped`; undefined where nothing is held. */
  private entries: (StoredEntry | undefined)[] = [];
  /** Slots that were chosen before one below them. */
  private readonly chosenBeyond = new Set<Slot>();
  private compacted: Slot = 0;
  private committed: Slot = 0;
  private highest: Slot = 0;

  constructor(start: LogStart | null = null) {
    if (start !== null) this.install(start);
  }

  /** Entries up to here are only in a snapshot. */
  get base(): Slot {
    return this.compacted;
  }

  /** The chosen mark: everything up to here is chosen. Never falls. */
  get commitIndex(): Slot {
    return this.committed;
  }

  /** The highest slot that is held here or in the snapshot. */
  get last(): Slot {
    return this.highest;
  }

  get(slot: Slot): StoredEntry | undefined {
    if (slot <= this.compacted) return undefined;
    return this.entries[slot - this.compacted - 1];
  }

  isChosen(slot: Slot): boolean {
    return slot <= this.committed || this.chosenBeyond.has(slot);
  }

  /** Stores an accepted or learned entry. */
  put(slot: Slot, ballot: Ballot, value: Value): void {
    if (slot <= this.compacted) return;
    const stored = this.get(slot);
    if (stored !== undefined && (this.isChosen(slot) || sameBallot(stored.ballot, ballot))) {
      invariant(sameValue(stored.value, value), `slot ${slot} would change its value, which is chosen or of the same ballot`);
      if (this.isChosen(slot)) return;
    }
    this.entries[slot - this.compacted - 1] = { ballot, value };
    if (slot > this.highest) this.highest = slot;
  }

  /** Marks a held slot as chosen, and advances the chosen mark as far as possible. */
  choose(slot: Slot): void {
    if (this.isChosen(slot)) return;
    invariant(this.get(slot) !== undefined, `slot ${slot} is called chosen, but nothing is held there`);
    if (slot > this.committed + 1) {
      this.chosenBeyond.add(slot);
      return;
    }
    do {
      this.committed += 1;
      const membership = toMembershipEntry(this.committed, this.get(this.committed)!.value, this.configurations.newest);
      if (membership !== null) this.configurations.add(membership);
    } while (this.chosenBeyond.delete(this.committed + 1));
  }

  /** Drops entries up to a slot. A snapshot at or above it must be durable. */
  compact(slot: Slot): void {
    invariant(slot <= this.committed, `slot ${slot} is dropped and not yet chosen`);
    if (slot > this.compacted) this.drop(slot);
  }

  /** Replaces everything up to a snapshot's slot. */
  install({ slot, memberships }: LogStart): void {
    invariant(slot > this.committed, `a snapshot of slot ${slot} is installed over slot ${this.committed}`);
    this.drop(slot);
    this.committed = slot;
    this.highest = Math.max(this.highest, slot);
    this.configurations.replace(memberships);
    const next = slot + 1;
    if (this.chosenBeyond.delete(next)) this.choose(next);
  }

  private drop(slot: Slot): void {
    // Copies only what is kept: a kiosk that is far behind may hold an entry after millions of empty slots.
    this.entries = this.entries.slice(slot - this.compacted);
    this.compacted = slot;
  }

  /** The held entries in [from, to]. */
  *range(from: Slot, to: Slot): Generator<Entry> {
    for (let slot = from; slot <= to; slot += 1) {
      const stored = this.get(slot);
      if (stored !== undefined) yield { slot, ballot: stored.ballot, value: stored.value };
    }
  }
}

/** Compares contents; the order of keys does not matter. */
export function sameValue(a: Value, b: Value): boolean {
  return a === b || canonicalJson(a) === canonicalJson(b);
}
