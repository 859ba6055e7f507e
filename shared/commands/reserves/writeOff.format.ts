import { z } from 'zod';
import { MAX_CAPACITY, MAX_EVENTS } from '../../constants';
import { reserveIdSchema } from '../../domain/ids';
import type { TicketNumbers } from '../../domain/reserves/reserves';
import { nameIdSchema } from '../../domain/site/site';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const fields = {
  op: z.literal('write-off'),
  reserve: reserveIdSchema,
  /**
   * For each event, the last ticket number that the kiosk sold, or 0 if it sold none. If the kiosk was stolen, the value is `stolen`
   * instead of a list, and no tickets are freed.
   */
  soldUpTo: z.union([
    z.array(z.strictObject({ event: nameIdSchema, upTo: z.int().min(0).max(MAX_CAPACITY) })).max(MAX_EVENTS),
    z.literal('stolen'),
  ]),
};
const requestSchema = z.strictObject({ ...fields, ...requestFields });
const commandSchema = z.strictObject({ ...fields, ...commandFields });

export type WriteOffRequest = z.infer<typeof requestSchema>;
export type WriteOffCommand = z.infer<typeof commandSchema>;

export interface WriteOffResult extends AppliedResult<'write-off'> {
  readonly reserve: string;
  /** The unsold ticket numbers that returned to the pool. */
  readonly freed: readonly TicketNumbers[];
  /** The ticket numbers that stay withheld from sale, because they may have been sold. */
  readonly heldBack: readonly TicketNumbers[];
  /** Set in place of those two lists for the reserve of a recovery, which may have too many numbers to list. */
  readonly counts?: { readonly freed: number; readonly heldBack: number };
}

/** Writes off a lost kiosk's reserve. With this command, the operator confirms that the kiosk will never sell from it again. */
export const writeOff = {
  op: 'write-off',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<WriteOffResult>>(),
  logView: defineLogView({
    command: ({ reserve, soldUpTo }: WriteOffCommand) => ({
      reserve,
      change: soldUpTo === 'stolen' ? soldUpTo : soldUpTo.map(({ event, upTo }) => `${event}=${upTo}`).join(' '),
      ...(soldUpTo !== 'stolen' && { soldUpTo }),
    }),
    result: ({ freed, heldBack, counts }: WriteOffResult) => ({ freed, heldBack, ...(counts && { counts }) }),
  }),
} as const satisfies LoggedDefinition;
