import { z } from 'zod';
import { REASON_LENGTH_MAX } from '../../constants';
import { saleIdSchema, shiftNumberSchema } from '../../domain/ids';
import { centsSchema } from '../../domain/money/payment';
import type { Refund } from '../../domain/money/takings';
import { type ItemTickets, type RestoredHold, withTicketNumbers } from '../../domain/sales/sales';
import { FEATURES } from '../../domain/site/features';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, loggedTicketsSchema, requestedTicketsSchema, requestFields } from '../fields.format';
import { restoringFields } from './cancel.format';
import { findRefundPermission } from './refundPermission';

const fields = {
  op: z.literal('void'),
  sale: saleIdSchema,
  reason: z.string().max(REASON_LENGTH_MAX).optional(),
  /** Set if a manager has approved the request, which allows used tickets to be refunded. */
  manager: z.literal(true).optional(),
  /** Set if a clerk is undoing their own sale within a minute of making it, which needs no manager's approval. */
  undo: z.literal(true).optional(),
  /** Set if the payment failed. Nothing is paid back, and the refund is booked to the sale's own shift, even if that is closed. */
  unpaid: z.literal(true).optional(),
  /** Set with `unpaid` if the cash was taken. Only the rest has failed then, and the cash goes back from this drawer, as in any refund. */
  cashTaken: z.literal(true).optional(),
  /** The refund amount shown to the clerk, in cents. If the actual amount differs, nothing is refunded. */
  expects: z.strictObject({ cash: centsSchema, card: centsSchema }).optional(),
};
const requestSchema = z.strictObject({
  ...fields,
  ...requestFields,
  ...restoringFields,
  /** The tickets to refund; by default, all valid ones. */
  tickets: requestedTicketsSchema.optional(),
});
const commandSchema = z.strictObject({
  ...fields,
  ...commandFields,
  ...restoringFields,
  tickets: loggedTicketsSchema.optional(),
  /** The shift whose drawer pays the refund. */
  shift: shiftNumberSchema.optional(),
});

export type VoidRequest = z.infer<typeof requestSchema>;
export type VoidCommand = z.infer<typeof commandSchema>;
export interface VoidResult extends AppliedResult<'void'> {
  readonly sale: string;
  readonly items: readonly ItemTickets[];
  /** The refunded tickets that had already been used at the gate. Unlike the other refunded tickets, these do not return to the pool. */
  readonly used: readonly ItemTickets[];
  /** The original price of the refunded tickets, in cents. */
  readonly total: number;
  /** What the customer gets back. */
  readonly refund: Refund;
  /** Set if the payment failed, so that `refund` is nothing, or only the cash that was taken. */
  readonly unpaid?: true;
  readonly restored?: RestoredHold;
}
export interface VoidResponse extends ResponseTo<VoidResult> {
  readonly tickets: readonly number[];
  /** Set if a check or an invoice has failed after some refunds: the cents that the business office no longer owes for those. */
  readonly noLongerOwed?: number;
}

/** Refunds a sale or some of its tickets, printed or not. */
export const voidSale = {
  op: 'void',
  permission: findRefundPermission,
  refusalPhrase: 'undone',
  getMinVersion: ({ unpaid, cashTaken, restoresHold }: VoidCommand) =>
    cashTaken ? FEATURES.cashTaken : unpaid || restoresHold ? FEATURES.reversals : 1,
  requestSchema,
  commandSchema,
  response: declareResponse<VoidResponse>(),
  logView: defineLogView({
    command: ({ sale, tickets, reason, undo, unpaid, cashTaken }: VoidCommand) => ({
      sale,
      ...(tickets && { n: tickets.length }),
      ...(reason !== undefined && { reason }),
      ...(undo && { undo }),
      ...(unpaid && { unpaid }),
      ...(cashTaken && { cashTaken }),
    }),
    result: ({ sale, items, total, refund, restored }: VoidResult) => ({
      sale,
      ...withTicketNumbers(items),
      total,
      refund,
      ...(restored && { restored }),
    }),
  }),
} as const satisfies LoggedDefinition;
