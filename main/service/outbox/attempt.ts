import { isFinal, type Refusal, type Response, refusalFactory } from '../../../shared/api/responses';
import { type MessageFields, messageFields } from '../../../shared/i18n/messages';

/**
 * How one attempt to get a command into the log has ended. The outbox goes by the `kind`, and a client gets the `response`.
 * - `final`: another attempt would end the same way.
 * - `try-again`: the command may take effect, or has done so but must not be confirmed yet.
 * - `not-sent`: this attempt never takes effect. An earlier one still may.
 */
export type Attempt<R extends Response = Response> = { readonly kind: 'final' | 'try-again' | 'not-sent'; readonly response: R };

export function final(response: Response): Attempt {
  return { kind: 'final', response };
}

/** A client sees this as a `timeout`, and repeats the request with its id. */
export function tryAgain(
  { op, requestId }: { op: string; requestId: string },
  why: MessageFields = messageFields('unknown_yet', requestId),
): Attempt<Refusal> {
  return { kind: 'try-again', response: refusalFactory(op, requestId)('timeout', why) };
}

/** This kiosk has refused to send the command. That is final if the command itself is at fault. */
export function refusedHere(response: Refusal): Attempt<Refusal> {
  return { kind: isFinal(response) ? 'final' : 'not-sent', response };
}
