import { z } from 'zod';
import { type Ballot, ballotSchema, type Slot } from '../../shared/ballot';
import type { CommandResult } from '../../shared/commands/results';
import { type Value, valueSchema } from './values';

/** An applied entry of the log, with the result of each command. */
export interface AppliedEntry {
  readonly slot: Slot;
  readonly ballot: Ballot;
  readonly value: Value;
  readonly results: readonly CommandResult[];
  /** The state hash after this entry. */
  readonly hash: string;
}

/** Validates only the shape of the results. The caller must verify the hash chain, which covers their contents. */
export const appliedEntrySchema = z.strictObject({
  slot: z.int().min(1),
  ballot: ballotSchema,
  value: valueSchema,
  results: z.array(z.record(z.string(), z.unknown())),
  hash: z.string().length(64),
}) as z.ZodType as z.ZodType<AppliedEntry>;
