import type { CommandResult } from '../../shared/api/responses';
import type { Slot } from '../../shared/ballot';
import { canonicalJson, hashText } from '../../shared/hash';
import type { Value } from '../log/values';

/** The text that the chain of hashes starts from. */
export const FIRST_HASH = hashText('quorum-kiosk');

/** The state hash of a slot: over the previous hash, the value and its results, without ballots and local times. */
export function chainHash(before: string, slot: Slot, value: Value, results: readonly CommandResult[]): string {
  return hashText(`${before} ${slot} ${canonicalJson(value)} ${canonicalJson(results.map(hashed))}`);
}

/** Results are hashed without their message, so that versions with other texts have the same hash. */
function hashed(result: CommandResult): unknown {
  if (result.ok) return result;
  const { said: _, ...rest } = result;
  return { ...rest, message: '' };
}

interface Link {
  readonly slot: Slot;
  readonly value: Value;
  readonly results: readonly CommandResult[];
  /** Empty until it is needed. */
  hash: string;
}

/** The state hash of each applied slot. It is computed only when needed, so that no sale waits for it. */
export class HashChain {
  private waiting: Link[] = [];

  /** @param newest the hash of the last slot applied before */
  constructor(private newest: string) {}

  add(slot: Slot, value: Value, results: readonly CommandResult[]): void {
    this.waiting.push({ slot, value, results, hash: '' });
  }

  /** @returns a function that gives the hash of the slot that was added last, even if it is called later */
  later(): () => string {
    const link = this.waiting.at(-1);
    const { newest } = this;
    return () => {
      if (link === undefined) return newest;
      if (link.hash === '') this.makeTo(link);
      return link.hash;
    };
  }

  private makeTo(last: Link): void {
    for (const link of this.waiting.splice(0, this.waiting.indexOf(last) + 1)) {
      this.newest = chainHash(this.newest, link.slot, link.value, link.results);
      link.hash = this.newest;
    }
  }
}
