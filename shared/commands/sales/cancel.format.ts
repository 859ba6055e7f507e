import { z } from 'zod';
import { type RequestId, requestIdSchema } from '../../domain/ids';
import { type ItemTickets, type RestoredHold, withTicketNumbers } from '../../domain/sales/sales';
import { FEATURES } from '../../domain/site/features';
import {
  type AppliedResult,
  declareResponse,
  defineLogView,
  type LoggedDefinition,
  type RequiredPermission,
  type ResponseTo,
} from '../definition';
import { commandFields, ownerFields, requestFields } from '../fields.format';

export const restoringFields = {
  /** Set if what the sale took from a hold returns to that hold. The kiosk sets it for an undo and a cancellation, and a late undo asks for it. */
  restoresHold: z.literal(true).optional(),
};

const fields = { op: z.literal('cancel'), target: requestIdSchema };
const requestSchema = z.strictObject({ ...fields, ...requestFields });
const commandSchema = z.strictObject({ ...fields, ...commandFields, ...ownerFields, ...restoringFields });

export type CancelRequest = z.infer<typeof requestSchema>;
export type CancelCommand = z.infer<typeof commandSchema>;
export interface CancelResult extends AppliedResult<'cancel'> {
  readonly target: RequestId;
  /**
   * The id of the cancelled sale, or null if the target request had not sold anything. Either way, a retry of that request sells nothing.
   */
  readonly sale: string | null;
  readonly items: readonly ItemTickets[];
  readonly restored?: RestoredHold;
}
export interface CancelResponse extends ResponseTo<CancelResult> {
  readonly tickets: readonly number[];
}

/** Cancels a request, so that it never takes effect. If the request has already sold tickets, they return to the pool or their hold. */
export const cancel = {
  op: 'cancel',
  // Clerks can cancel only pending requests, and card sales until they are approved (`ACTION_STATES`). They must refund any other sale.
  permission: ({ target }: CancelRequest, context): RequiredPermission => {
    const pending = context.findPendingCommand(target);
    if (pending === null) return 'operator';
    if (pending.op === 'change') return 'kiosks';
    return pending.clerk === context.id ? 'clerk' : 'clerks';
  },
  refusalPhrase: 'cancelled',
  getMinVersion: ({ restoresHold }: CancelCommand) => (restoresHold ? FEATURES.reversals : 1),
  requestSchema,
  commandSchema,
  response: declareResponse<CancelResponse>(),
  logView: defineLogView({
    command: ({ target }: CancelCommand) => ({ target }),
    result: ({ sale, items, restored }: CancelResult) => ({
      ...(sale !== null && { sale }),
      ...withTicketNumbers(items),
      ...(restored && { restored }),
    }),
  }),
} as const satisfies LoggedDefinition;
