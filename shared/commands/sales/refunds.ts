import { z } from 'zod';
import type { PaymentKind } from '../../domain/money/money';
import { nameIdSchema } from '../../domain/site/site';
import { type CommandDefinition, declareResponse } from '../definition';

const requestSchema = z.strictObject({ op: z.literal('refunds'), event: nameIdSchema.optional() });

export type RefundsRequest = z.infer<typeof requestSchema>;

/** The tickets of one sale that must be refunded because their event was cancelled. */
export interface DueRefund {
  readonly sale: string;
  readonly event: string;
  readonly tickets: readonly number[];
  /** True if one of the tickets has been used at the gate, in which case the refund needs a manager. */
  readonly used: boolean;
  /** The amount to refund, in cents. */
  readonly total: number;
  readonly payment: PaymentKind;
}
export interface RefundsResponse {
  readonly ok: true;
  readonly op: 'refunds';
  /** The oldest sales that are still to be refunded. The list may be truncated. */
  readonly due: readonly DueRefund[];
  /** The number of sales to refund. This count and the totals below cover all refunds, even if `due` is truncated. */
  readonly sales: number;
  readonly tickets: number;
  readonly total: number;
  /** The part of `total` that is to be refunded in cash. */
  readonly cash: number;
}

export const refunds = {
  op: 'refunds',
  permission: 'sell',
  requestSchema,
  response: declareResponse<RefundsResponse>(),
} as const satisfies CommandDefinition;
