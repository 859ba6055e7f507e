import type { Ballot, Slot } from '../../shared/ballot';
import type { CommandResult } from '../../shared/commands/results';
import type { Value } from './values';

/** One applied entry of the log, with what came of it. */
export interface AppliedEntry {
  readonly slot: Slot;
  readonly ballot: Ballot;
  readonly value: Value;
  readonly results: readonly CommandResult[];
  /** Chained state hash after it. */
  readonly hash: string;
}
