import type { Answer, CommandResult, Refusal } from '../../../shared/api/responses';
import { type NotDone, said, say, type Words, wordsOf } from '../../../shared/i18n/messages';
import type { Command } from '../../../shared/log/values';
import type { Outcome } from '../../kiosk/pendingRequests';
import type { KioskParts } from './deps';

/** Returns a function that makes refusals for one request. */
export function refusing(op: string, requestId: string) {
  return (reason: Refusal['reason'], words: Words): Refusal => ({ ok: false, op, requestId, reason, ...words });
}

/** Turns the log's result into an answer. Membership changes have their own. */
export function resultAnswer(op: Exclude<Command['op'], 'change'>, requestId: string, result: CommandResult): Answer {
  if (result.ok && (result.op === 'change' || result.op === 'lend' || result.op === 'settle'))
    return refusing(op, requestId)('id_reused', say('id_reused', requestId));
  if (result.ok && result.op === 'buy') {
    // Field by field: a rest copy takes as long as the sale itself.
    const { sale, items, total, payment, shift, remaining, slot, voided, unreported } = result;
    const event = items[0]!.event;
    const tickets = items.length === 1 ? items[0]!.tickets : items.flatMap((item) => item.tickets);
    const answer = { ok: true, op: 'buy', sale, items, total, payment, shift, remaining, slot, requestId, event, tickets } as const;
    if (unreported) return { ...answer, unreported };
    return voided === undefined ? answer : { ...answer, voided };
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
  parts: KioskParts,
): [Refusal['reason'], Words] {
  switch (outcome.kind) {
    case 'no_majority':
      return ['no_majority', unable(notDone, parts)];
    case 'timeout':
      return ['timeout', say('unknown_yet', requestId)];
    case 'faulty':
      return ['faulty', wordsOf(parts.problem() ?? said('stopped'))];
  }
}

/** The request never left this kiosk, for the reason shown on its screen. */
export function unable(notDone: NotDone, { kiosk, view }: KioskParts): Words {
  if (view().reserve?.alone) return say('only_selling', notDone);
  return say('unable', notDone, view().why, kiosk);
}
