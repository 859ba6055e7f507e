import { z } from 'zod';
import { factSchema, getFactVersion, MERGE_VERSION } from '../domain/facts';
import { type AppliedResult, defineLogView, type EntryDefinition } from './definition';
import { commandFields, countSchema } from './fields';

/** An event with all its prices fits, and so do this many of the largest facts of which a state can have thousands. */
export const FACTS_PER_MERGE_MAX = 400;

/** How much of a state hash a hand-in carries for each slot, in hexadecimal digits. */
export const SHORT_HASH_LENGTH = 16;
export const shortHashSchema = z.string().regex(new RegExp(`^[0-9a-f]{${SHORT_HASH_LENGTH}}$`));

const commandSchema = z.strictObject({
  op: z.literal('merge'),
  ...commandFields,
  /**
   * The lost log, by its first hash that this log lacks, and the last slot that was handed in. Later hand-ins read this from the history.
   * It is null if no common slot was found.
   */
  from: z.strictObject({ log: shortHashSchema, slot: countSchema }).nullable(),
  /** If there are none, the command says that the hand-in is complete. */
  facts: z.array(factSchema).max(FACTS_PER_MERGE_MAX),
});

export type MergeCommand = z.infer<typeof commandSchema>;

export interface MergeResult extends AppliedResult<'merge'> {
  /** The positions of the facts that the state could not take. */
  readonly skipped: readonly number[];
}

/** Enters facts from a hand-in. Only the kiosk that takes the hand-in issues it. */
export const merge = {
  op: 'merge',
  refusalPhrase: 'changed',
  commandSchema,
  getMinVersion: ({ facts }: MergeCommand) => Math.max(MERGE_VERSION, ...facts.map(getFactVersion)),
  logView: defineLogView({
    command: ({ facts }: MergeCommand) => ({ facts: facts.length }),
    result: ({ skipped }: MergeResult) => ({ skipped: skipped.length }),
  }),
} as const satisfies EntryDefinition;
