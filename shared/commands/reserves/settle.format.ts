import { z } from 'zod';
import { incarnationSchema } from '../../ballot';
import { type RequestId, reserveIdSchema } from '../../domain/ids';
import { MAX_SALES_PER_SETTLE, type ReconciliationNote, reserveSaleSchema, type TicketNumbers } from '../../domain/reserves/reserves';
import type { SoldItem } from '../../domain/sales/sales';
import { type AppliedResult, defineLogView, type EntryDefinition } from '../definition';
import { commandFields } from '../fields.format';

const commandSchema = z.strictObject({
  op: z.literal('settle'),
  ...commandFields,
  reserve: reserveIdSchema,
  incarnation: incarnationSchema,
  sales: z.array(reserveSaleSchema).max(MAX_SALES_PER_SETTLE),
  /** True if this is the final report for the reserve. Its unsold tickets then return to the pool. */
  last: z.boolean(),
});

export type SettleCommand = z.infer<typeof commandSchema>;

/** A sale that was made offline from a reserve and has now been recorded in the log. */
export interface ReportedSale {
  readonly sale: string;
  /** The id of the client's original request. */
  readonly requestId: RequestId;
  readonly items: readonly SoldItem[];
  /** The total price in cents. */
  readonly total: number;
}

/** The outcome of reporting offline sales to the log. */
export interface OfflineSalesReport {
  /** The sales that this report added to the log. */
  readonly sales: readonly ReportedSale[];
  /** Any conflicts that were found, and any changes since the sales were made, such as a new price. */
  readonly notes: readonly ReconciliationNote[];
}

export interface SettleResult extends AppliedResult<'settle'>, OfflineSalesReport {
  /** The unsold ticket numbers that returned to the pool. */
  readonly freed: readonly TicketNumbers[];
}

/**
 * Reports the offline sales made from a reserve. The final report also returns the unsold tickets to the pool. This command is never
 * refused.
 */
export const settle = {
  op: 'settle',
  refusalPhrase: 'changed',
  commandSchema,
  logView: defineLogView({
    command: ({ reserve, sales }: SettleCommand) => ({ reserve, sellers: [...new Set(sales.map(({ clerk }) => clerk))] }),
    result: ({ sales, notes, freed }: SettleResult) => ({ sales, notes, freed }),
  }),
} as const satisfies EntryDefinition;
