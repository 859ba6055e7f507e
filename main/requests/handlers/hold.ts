import type { Response } from '../../../shared/api/responses';
import type { HoldRequest } from '../../../shared/commands/hold';
import { nextClock } from '../../../shared/domain/day';
import type { HandlerDeps } from './deps';
import { refusing } from './responses';
import type { Submitter } from './submitter';

/** The event of the same request, if it was made before. */
function eventBefore(id: string, deps: HandlerDeps): string | undefined {
  const pending = deps.pending(id);
  if (pending?.op === 'hold' && pending.action.kind === 'make') return pending.action.event;
  const { requests, applied } = deps.tickets();
  const result = requests.settled(id, applied)?.result;
  return result?.ok && result.op === 'hold' ? result.event : undefined;
}

/** Fills in the event, and the day of a time such as 18:30. */
export async function hold(
  { id, timeoutMs, action, ...asked }: HoldRequest,
  approver: string | undefined,
  submitter: Submitter,
  deps: HandlerDeps,
): Promise<Response> {
  const base = submitter.base({ id, clerk: asked.clerk }, approver);
  if (action.kind === 'release') return submitter.submit({ op: 'hold', ...base, action }, timeoutMs);
  const { n, event = eventBefore(base.requestId, deps), until } = action;
  const resolved = deps.tickets().resolve([{ n, event }], base.at);
  if (!resolved.ok) return refusing('hold', base.requestId)('bad_request', resolved.words);
  const time = until.includes('T') ? until : nextClock(until, base.at, deps.timeZone());
  return submitter.submit({ op: 'hold', ...base, action: { ...action, event: resolved.items[0]!.event, until: time } }, timeoutMs);
}
