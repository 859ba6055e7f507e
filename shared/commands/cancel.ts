import { z } from 'zod';
import { type RequestId, requestIdSchema } from '../domain/ids';
import { type ItemTickets, withTicketNumbers } from '../domain/sales';
import { formatId, formatTickets } from '../i18n/ticketText';
import { type AppliedResult, defineLogView, type LoggedDefinition, type RequiredPermission, type ResponseTo } from './definition';
import { commandFields, ownerFields, requestFields } from './fields';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, rejectExtraWords, splitOptions } from './parsing';
import { quote } from './typedText';

const fields = { op: z.literal('cancel'), target: requestIdSchema };
const requestSchema = z.strictObject({ ...fields, ...requestFields });
const commandSchema = z.strictObject({ ...fields, ...commandFields, ...ownerFields });

export type CancelRequest = z.infer<typeof requestSchema>;
export type CancelCommand = z.infer<typeof commandSchema>;
export interface CancelResult extends AppliedResult<'cancel'> {
  readonly target: RequestId;
  /**
   * The id of the cancelled sale, or null if the target request had not sold anything. Either way, a retry of that request sells nothing.
   */
  readonly sale: string | null;
  readonly items: readonly ItemTickets[];
}
export interface CancelResponse extends ResponseTo<CancelResult> {
  readonly tickets: readonly number[];
}

/** Cancels a request, so that it never takes effect. If the request has already sold tickets, they return to the pool. */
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
  formatResponse: ({ target, sale, tickets }: CancelResponse) =>
    sale === null
      ? `${target} is cancelled: nothing was sold, and nothing will be`
      : `${target} is cancelled: sale ${formatId(sale)} is undone, ${formatTickets(tickets)} back in the pool`,
  logView: defineLogView({
    command: ({ target }: CancelCommand) => ({ target }),
    result: ({ sale, items }: CancelResult) => ({ ...(sale !== null && { sale }), ...withTicketNumbers(items) }),
  }),
} as const satisfies LoggedDefinition;
