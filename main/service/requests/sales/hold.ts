import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import type { HoldCommand, HoldRequest } from '../../../../shared/commands/hold';
import { findNextTimeOfDay } from '../../../../shared/domain/day';
import { getVenueSettings } from '../../status/status';
import type { HandlerDeps } from '../handler';

/** Makes or releases a hold. For a new hold, it fills in the default event, and expands an `until` such as 18:30 to a full date. */
export function buildHold({ action }: HoldRequest, base: CommandBase, deps: HandlerDeps): HoldCommand | Refusal {
  if (action.kind === 'release') return { op: 'hold', ...base, action };
  const { n, event = findHoldEvent(base.requestId, deps), until } = action;
  const resolution = deps.engine.tickets.resolveItems([{ n, event }], base.at);
  if (!resolution.ok) return refusalFactory('hold', base.requestId)('bad_request', resolution.refusal);
  const time = until.includes('T') ? until : findNextTimeOfDay(until, base.at, getVenueSettings(deps).timeZone);
  return { op: 'hold', ...base, action: { ...action, event: resolution.items[0]!.event, until: time } };
}

/** Returns the event that an earlier attempt of this hold request used, so that a retry uses the same one. */
function findHoldEvent(id: string, { engine }: HandlerDeps): string | undefined {
  const pending = engine.requests.findJournaled(id);
  if (pending?.op === 'hold' && pending.action.kind === 'make') return pending.action.event;
  const result = engine.tickets.findStoredResult(id)?.result;
  return result?.ok && result.op === 'hold' ? result.event : undefined;
}
