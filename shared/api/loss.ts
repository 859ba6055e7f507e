import { z } from 'zod';
import type { KioskId } from '../ballot';
import type { WriteOffRequest } from '../commands/reserves/writeOff.format';
import { MAX_EVENTS } from '../constants';
import { reserveIdSchema } from '../domain/ids';
import { nameIdSchema } from '../domain/site/site';

export const lossQuerySchema = z.strictObject({
  /** The reserve from whose row or message the manager has come. */
  reserve: reserveIdSchema,
  /** Whether the question is about what an earlier answer has kept off sale, instead of all that still awaits an answer. */
  isCorrection: z.boolean(),
  /** The events of which no ticket was sold that the log lacks. Nothing is freed of any other event. */
  noneSold: z.array(nameIdSchema).max(MAX_EVENTS),
});
export type LossQuery = z.infer<typeof lossQuerySchema>;

/** What a loss has left of one event. */
export interface EventLoss {
  readonly event: string;
  /** How many tickets are off sale, because they may have been sold. */
  readonly inDoubt: number;
  /** How many of those a gate has admitted. If it has admitted any, nothing is freed, whatever the answer. */
  readonly admitted: number;
  /** Whether every kiosk that may have sold them has handed in its sales. */
  readonly isHandedIn: boolean;
  /** How many the answer puts back on sale. */
  readonly freed: number;
}

/** The one question after a loss, and what an answer to it does. */
export interface LossPlan {
  readonly events: readonly EventLoss[];
  /** The kiosks whose reserves are in question, in ascending order. */
  readonly kiosks: readonly KioskId[];
  /** Whether numbers are in question that a recovery has frozen. */
  readonly hasRecovery: boolean;
  /** They carry out the answer, in this order. */
  readonly requests: readonly Pick<WriteOffRequest, 'op' | 'reserve' | 'soldUpTo'>[];
}
