import type { CommandResult, Refusal, Response } from '../../../shared/api/responses';
import type { Command } from '../../../shared/commands';
import { localized, type MessageFields, messageFields, type NotDone, toMessageFields } from '../../../shared/i18n/messages';
import type { Outcome } from '../../kiosk/pendingRequests';
import type { HandlerDeps } from './deps';

/** Returns a function that makes refusals for one request. */
export function refusing(op: string, requestId: string) {
  return (reason: Refusal['reason'], words: MessageFields): Refusal => ({ ok: false, op, requestId, reason, ...words });
}

/** Turns the log's result into an answer. Membership changes have their own. */
export function resultResponse(op: Exclude<Command['op'], 'change'>, requestId: string, result: CommandResult): Response {
  if (result.ok && (result.op === 'change' || result.op === 'lend' || result.op === 'settle'))
    return refusing(op, requestId)('id_reused', messageFields('id_reused', requestId));
  if (result.ok && result.op === 'buy') {
    // Field by field: a rest copy takes as long as the sale itself.
    const { sale, items, total, payment, shift, remaining, slot, voided, unreported } = result;
    const event = items[0]!.event;
    const tickets = items.length === 1 ? items[0]!.tickets : items.flatMap((item) => item.tickets);
    const response = { ok: true, op: 'buy', sale, items, total, payment, shift, remaining, slot, requestId, event, tickets } as const;
    if (unreported) return { ...response, unreported };
    return voided === undefined ? response : { ...response, voided };
  }
  const { duplicate: _, ...told } = result;
  if (!told.ok) return { ...told, op, requestId };
  return 'items' in told ? { ...told, requestId, tickets: told.items.flatMap((item) => item.tickets) } : { ...told, requestId };
}

/** Why the log gave no answer to a request. @param notDone what was not done, or may not have been */
export function unanswered(
  outcome: Exclude<Outcome, { kind: 'applied' }>,
  requestId: string,
  notDone: NotDone,
  deps: HandlerDeps,
): [Refusal['reason'], MessageFields] {
  switch (outcome.kind) {
    case 'no_majority':
      return ['no_majority', unable(notDone, deps)];
    case 'timeout':
      return ['timeout', messageFields('unknown_yet', requestId)];
    case 'faulty':
      return ['faulty', toMessageFields(deps.problem() ?? localized('stopped'))];
  }
}

/** The request never left this kiosk, for the reason shown on its screen. */
export function unable(notDone: NotDone, { kiosk, view }: HandlerDeps): MessageFields {
  if (view().reserve?.alone) return messageFields('only_selling', notDone);
  return messageFields('unable', notDone, view().why, kiosk);
}
