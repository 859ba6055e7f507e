import { z } from 'zod';
import { type Ballot, ballotSchema, type Slot } from '../../../shared/ballot';
import type { CommandResult } from '../../../shared/commands/results.format';
import { type Value, valueSchema } from './values';

/**
 * The most that an applied entry takes as JSON. Its commands fit into a message, but their results need not: 256 purchases of 100 tickets
 * for as many events, with the longest names, take about 32 MB.
 */
export const APPLIED_ENTRY_BYTES_MAX = 64 * 1024 * 1024;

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
