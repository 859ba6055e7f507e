import { z } from 'zod';
import type { KioskId } from '../../ballot';
import { MAX_CAPACITY, MAX_EVENTS } from '../../constants';
import { nameIdSchema } from '../../domain/site/site';
import { type CommandDefinition, declareResponse } from '../definition';

/** For each event, how many tickets may have been sold in the part of the log that is lost. */
export const unseenSchema = z.array(z.strictObject({ event: nameIdSchema, n: z.int().min(0).max(MAX_CAPACITY) })).max(MAX_EVENTS);
export type Unseen = z.infer<typeof unseenSchema>;

const requestSchema = z.strictObject({
  op: z.literal('recover'),
  /** The site's id, which the operator must type to confirm the recovery. */
  site: nameIdSchema,
  unseen: unseenSchema.optional(),
  /** Set if the operator confirms that no sale is missing from this kiosk's log. */
  nothingSince: z.literal(true).optional(),
});

export type RecoverRequest = z.infer<typeof requestSchema>;
export interface RecoverResponse {
  readonly ok: true;
  readonly op: 'recover';
  readonly generation: number;
  /** The other members, which the recovery has removed. The operator must stop any that are still running. */
  readonly away: readonly KioskId[];
  /** How many tickets it has frozen in all, with the margin for unknown reserves. It is absent if there are none. */
  readonly heldBack?: Unseen;
}

/** Recovers from the permanent loss of a majority, by starting a new generation of the site with this kiosk as its only member. */
export const recover = {
  op: 'recover',
  permission: 'kiosks',
  requestSchema,
  response: declareResponse<RecoverResponse>(),
} as const satisfies CommandDefinition;
