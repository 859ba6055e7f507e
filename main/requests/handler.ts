/** Code shared by all request handlers: their dependencies, and helpers for refusals that come from this kiosk rather than from the log. */

import type { Refusal } from '../../shared/api/responses';
import { localized, type MessageFields, messageFields, type RefusalPhrase, toMessageFields } from '../../shared/i18n/messages';
import type { Outcome } from '../engine';
import type { StatusDeps } from '../status/status';

export type HandlerDeps = Omit<StatusDeps, 'backups' | 'incidents'>;

/** Explains why a request ended without a result. `refusalPhrase` selects the verb in the message, as in "nothing was sold". */
export function explainOutcome(
  outcome: Exclude<Outcome, { kind: 'applied' }>,
  requestId: string,
  refusalPhrase: RefusalPhrase,
  deps: HandlerDeps,
): [Refusal['reason'], MessageFields] {
  switch (outcome.kind) {
    case 'no_majority':
      return ['no_majority', explainNotSent(refusalPhrase, deps)];
    case 'refused':
      return [outcome.reason, toMessageFields(outcome.why)];
    case 'timeout':
      return ['timeout', messageFields('unknown_yet', requestId)];
    case 'faulty':
      return ['faulty', toMessageFields(deps.engine.problem ?? deps.engine.otherLog ?? localized('stopped'))];
  }
}

/** Returns the message for a request that was never sent, with the same reason that the kiosk's screen shows. */
export function explainNotSent(refusalPhrase: RefusalPhrase, { self, feed }: HandlerDeps): MessageFields {
  const { reserve, notSellingCause } = feed.sharedView;
  if (reserve?.alone && notSellingCause?.kind !== 'stalled') return messageFields('only_selling', refusalPhrase);
  return messageFields('unable', refusalPhrase, notSellingCause, self.id);
}
