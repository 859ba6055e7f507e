import { z } from 'zod';
import { MAX_RESERVE_PER_EVENT, MAX_RESERVE_TOTAL } from '../../constants';
import { reserveIdSchema } from '../../domain/ids';
import { reserveSchema, type TicketNumbers } from '../../domain/reserves/reserves';
import { nameIdSchema } from '../../domain/site/site';
import { type AppliedResult, defineLogView, type EntryDefinition } from '../definition';
import { commandFields } from '../fields.format';

const commandSchema = z.strictObject({
  op: z.literal('lend'),
  ...commandFields,
  incarnation: reserveSchema.shape.incarnation,
  /**
   * The id of the kiosk's newest reserve, or null if it has never had one. Nothing is lent if this id is out of date, which makes a delayed
   * duplicate of the command harmless.
   */
  after: reserveIdSchema.nullable(),
  /** How many tickets of each event the kiosk wants. A kiosk may ask for a new reserve while its previous one is still open. */
  wanted: z.array(z.strictObject({ event: nameIdSchema, n: z.int().min(1).max(MAX_RESERVE_PER_EVENT) })).max(MAX_RESERVE_TOTAL),
});

export type LendCommand = z.infer<typeof commandSchema>;

export interface LendResult extends AppliedResult<'lend'> {
  /** The id of the new reserve, or null if nothing was lent. */
  readonly reserve: string | null;
  /** The ticket numbers in the new reserve. */
  readonly lent: readonly TicketNumbers[];
}

/** Requests a reserve: ticket numbers that the kiosk can sell while it is offline. */
export const lend = {
  op: 'lend',
  refusalPhrase: 'changed',
  commandSchema,
  logView: defineLogView({
    command: (_: LendCommand) => ({}),
    result: ({ reserve, lent }: LendResult) => ({ ...(reserve !== null && { reserve }), lent }),
  }),
} as const satisfies EntryDefinition;
