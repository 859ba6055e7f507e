import { z } from 'zod';
import { listNameSchema } from '../../domain/gate/lists';
import { type Fact, factSchema, getFactVersion } from '../../domain/handIn/facts';
import { toPublicFacts } from '../../domain/handIn/publicFacts';
import { saleIdSchema, shiftNumberSchema } from '../../domain/ids';
import { CHECKS_PER_SHIFT_MAX } from '../../domain/money/bankChecks';
import { centsSchema } from '../../domain/money/payment';
import { FEATURES } from '../../domain/site/features';
import { type AppliedResult, defineLogView, type EntryDefinition } from '../definition';
import { commandFields, countSchema } from '../fields.format';

/** An event with all its prices fits, and so do this many of the largest facts of which a state can have thousands. */
export const FACTS_PER_MERGE_MAX = 400;

/** How much of a state hash a hand-in carries for each slot, in hexadecimal digits. */
export const SHORT_HASH_LENGTH = 16;
export const shortHashSchema = z.string().regex(new RegExp(`^[0-9a-f]{${SHORT_HASH_LENGTH}}$`));

const detailsSchema = z.strictObject({
  /** For the log's text: the name of the facts' list, the number of their shift, and whether their clerk or package is new. */
  listName: listNameSchema.optional(),
  shift: shiftNumberSchema.optional(),
  isNew: z.literal(true).optional(),
  /**
   * The checks that the other log counted at the closing or recount, and withdrew afterwards. A hand-in enters the withdrawals first, so
   * the drawer here no longer lists them.
   */
  withdrawnChecks: z
    .array(z.strictObject({ sale: saleIdSchema, cents: centsSchema }))
    .max(CHECKS_PER_SHIFT_MAX)
    .optional(),
});
export type MergeDetails = z.infer<typeof detailsSchema>;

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
  ...detailsSchema.shape,
});

export type MergeCommand = z.infer<typeof commandSchema>;

export interface MergeResult extends AppliedResult<'merge'> {
  /** The positions of the facts that the state could not take. */
  readonly skipped: readonly number[];
}

/** Returns who has made these changes in the lost log, as far as the facts say. */
function listClerks(facts: readonly Fact[]): string[] {
  return [...new Set(facts.flatMap(({ value }) => (typeof value === 'object' && value !== null && 'clerk' in value ? value.clerk : [])))];
}

/** Enters facts from a hand-in. Only the kiosk that takes the hand-in issues it. */
export const merge = {
  op: 'merge',
  refusalPhrase: 'changed',
  commandSchema,
  getMinVersion: ({ facts, listName, shift, isNew, withdrawnChecks }: MergeCommand) =>
    Math.max(
      (listName ?? shift ?? isNew ?? withdrawnChecks) === undefined ? FEATURES.merges : FEATURES.mergeDetails,
      ...facts.map(getFactVersion),
    ),
  logView: defineLogView({
    command: ({ facts, listName, shift, isNew }: MergeCommand) => ({
      facts: facts.length,
      ...(facts.length > 0 && { changes: toPublicFacts(facts) }),
      ...(listName !== undefined && { listName }),
      ...(shift !== undefined && { shift }),
      ...(isNew && { isNew }),
      sellers: listClerks(facts),
    }),
    result: ({ skipped }: MergeResult) => ({ skipped: skipped.length, ...(skipped.length > 0 && { skippedPositions: skipped }) }),
  }),
} as const satisfies EntryDefinition;
