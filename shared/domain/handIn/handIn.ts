import { z } from 'zod';
import { kioskIdSchema } from '../../ballot';
import { MAX_TICKETS_PER_BUY, REASON_LENGTH_MAX } from '../../constants';
import { clerkSchema, shiftNumberSchema } from '../ids';

/** The most keys that one hand-in may bring. */
export const HANDED_IN_KEYS_MAX = 300;

/** A ticket's zero-based position in its sale. */
const ticketIndexSchema = z.int().min(0).lt(MAX_TICKETS_PER_BUY);
/** Where, by whom and when something was done. `at` is in ms since 1970. */
const stampFields = { kiosk: kioskIdSchema, clerk: clerkSchema, at: z.int().min(0) };

/** What has happened to a sale's tickets in another log. */
export const saleHistorySchema = z.strictObject({
  /** The refunds, oldest first, or the cancellation. `shift` is the one whose drawer paid. */
  reversals: z
    .array(
      z.strictObject({
        ...stampFields,
        ticketIndexes: z.array(ticketIndexSchema).min(1).max(MAX_TICKETS_PER_BUY),
        status: z.enum(['cancelled', 'void']),
        shift: shiftNumberSchema.nullable(),
        approver: clerkSchema.nullable(),
        reason: z.string().max(REASON_LENGTH_MAX).nullable(),
        /** Set for a refund of a sale whose payment failed. */
        unpaid: z.literal(true).optional(),
        /** Set if its part in cash was paid back all the same, from the drawer of `shift`. */
        cashTaken: z.literal(true).optional(),
      }),
    )
    .max(MAX_TICKETS_PER_BUY),
  /** The last admission of each ticket that was used. `leftAt` is set if its holder has checked out. */
  admissions: z
    .array(
      z.strictObject({
        ...stampFields,
        ticketIndex: ticketIndexSchema,
        manual: z.literal(true).optional(),
        leftAt: z.int().min(0).optional(),
        /** Set for a counted entry, which may still move to another ticket. It says how many entries its check-in has in that log. */
        byCount: z.int().min(1).max(MAX_TICKETS_PER_BUY).optional(),
      }),
    )
    .max(MAX_TICKETS_PER_BUY),
  /** Where and when a sale that was kept for pick-up was first claimed for printing. It names its tickets unless it had all. */
  handOver: z
    .strictObject({ ...stampFields, ticketIndexes: z.array(ticketIndexSchema).max(MAX_TICKETS_PER_BUY).optional() })
    .omit({ clerk: true })
    .optional(),
});
export type SaleHistory = z.infer<typeof saleHistorySchema>;
