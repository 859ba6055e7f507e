import type { Slot } from '../../../shared/ballot';
import type { CommandResult } from '../../../shared/commands/results.format';
import { canonicalJson, sha256 } from '../../lib/hash';
import type { Value } from '../formats/values';

/** The state hash before slot 1. */
export const INITIAL_HASH = sha256('quorum-kiosk');

/** Computes the state hash of a slot from the previous hash, the entry and its results. Ballots and local times are not included. */
export function chainHash(previousHash: string, slot: Slot, value: Value, results: readonly CommandResult[]): string {
  return sha256(`${previousHash} ${slot} ${canonicalJson(value)} ${canonicalJson(results.map(withoutMessage))}`);
}

/** Removes the message from a result before hashing, so that app versions with different wording compute the same hash. */
export function withoutMessage(result: CommandResult | undefined): unknown {
  if (result === undefined || result.ok) return result;
  const { said: _, ...rest } = result;
  return { ...rest, message: '' };
}

interface PendingEntry {
  readonly slot: Slot;
  readonly value: Value;
  readonly results: readonly CommandResult[];
  /** The state hash, or an empty string if it has not been computed yet. */
  hash: string;
}

/** How many of the latest state hashes stay in memory. That is more slots than a kiosk serves from its log instead of a snapshot. */
const HASHES_KEPT = 8_192;

/** Computes the state hash of each applied slot lazily, so that hashing does not delay the response to a sale. */
export class HashChain {
  private pending: PendingEntry[] = [];
  private readonly hashes = new Map<Slot, string>();

  /** @param newestHash the state hash of `slot`, from which the chain continues */
  constructor(
    slot: Slot,
    private newestHash: string,
  ) {
    this.hashes.set(slot, newestHash);
  }

  add(slot: Slot, value: Value, results: readonly CommandResult[]): void {
    this.pending.push({ slot, value, results, hash: '' });
  }

  /** Returns a function that computes the state hash of the current last slot, even if more slots are added before it is called. */
  lazyHash(): () => string {
    const entry = this.pending.at(-1);
    const { newestHash } = this;
    return () => {
      if (entry === undefined) return newestHash;
      if (entry.hash === '') this.computeHashesUpTo(entry);
      return entry.hash;
    };
  }

  /** Returns the state hash of a recent slot, or null if that is too old or not applied yet. */
  find(slot: Slot): string | null {
    const entry = this.pending[slot - (this.pending[0]?.slot ?? 0)];
    if (entry !== undefined) this.computeHashesUpTo(entry);
    return this.hashes.get(slot) ?? null;
  }

  /** Takes the hash of the last slot, instead of computing it. */
  adopt(hash: string): void {
    const entry = this.pending.at(-1);
    if (entry === undefined) return;
    entry.hash = hash;
    this.computeHashesUpTo(entry);
  }

  private computeHashesUpTo(last: PendingEntry): void {
    for (const entry of this.pending.splice(0, this.pending.indexOf(last) + 1)) {
      entry.hash ||= chainHash(this.newestHash, entry.slot, entry.value, entry.results);
      this.newestHash = entry.hash;
      this.hashes.set(entry.slot, entry.hash).delete(entry.slot - HASHES_KEPT);
    }
  }
}
