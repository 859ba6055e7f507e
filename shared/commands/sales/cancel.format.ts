import { z } from 'zod';
import { type RequestId, requestIdSchema } from '../../domain/ids';
import { type ItemTickets, type RestoredHold, withTicketNumbers } from '../../domain/sales/sales';
import { FEATURES } from '../../domain/site/features';
import { formatId, formatTickets } from '../../i18n/ticketText';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, rejectExtraWords, splitOptions } from '../../terminal/parsing';
import { quote } from '../../terminal/typedText';
import { type AppliedResult, defineLogView, type LoggedDefinition, type RequiredPermission, type ResponseTo } from '../definition';
import { commandFields, ownerFields, requestFields } from '../fields.format';

export const restoringFields = {
  /** Set if what the sale took from a hold returns to that hold. The kiosk sets it for an undo and a cancellation. */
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
  help: [
    {
      usage: 'cancel <request_id>',
      description: 'give a request up: it is never sold, or its unprinted tickets go back; show --all lists ids',
    },
  ],
  parse(words): CancelRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    const [target, ...extra] = positional;
    if (target === undefined) throw new ParseError('say which request: cancel <requestId>, the id that its answer had');
    rejectExtraWords(extra, 'cancel takes one request id');
    if (!requestIdSchema.safeParse(target).success)
      throw new ParseError(`${quote(target)} is not a valid request id: 1 to 64 of A-Z a-z 0-9 . _ : -`);
    const requestOptions = parseRequestOptions(options);
    if (requestOptions.id === target) throw new ParseError('a request cannot cancel itself: leave out --id, or use another id');
    return { op: 'cancel', target, ...requestOptions };
  },
  formatResponse: ({ target, sale, tickets, restored }: CancelResponse) =>
    sale === null
      ? `${target} is cancelled: nothing was sold, and nothing will be`
      : `${target} is cancelled: sale ${formatId(sale)} is undone, ${formatTickets(tickets)} back in the pool${formatRestored(restored)}`,
  logView: defineLogView({
    command: ({ target }: CancelCommand) => ({ target }),
    result: ({ sale, items, restored }: CancelResult) => ({
      ...(sale !== null && { sale }),
      ...withTicketNumbers(items),
      ...(restored && { restored }),
    }),
  }),
} as const satisfies LoggedDefinition;

export function formatRestored(restored: RestoredHold | undefined): string {
  return restored === undefined ? '' : `; ${restored.n} of them on hold ${formatId(restored.hold)} again`;
}
