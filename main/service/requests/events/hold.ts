import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import type { HoldCommand, HoldRequest } from '../../../../shared/commands/events/hold.format';
import { findNextTimeOfDay } from '../../../../shared/domain/day';
import { getVenueSettings } from '../../status/status';
import type { HandlerDeps } from '../handler';
import type { Earlier } from '../repeats';

/** Makes or releases a hold. It fills in the event, which for a changed hold is its own, and expands an `until` such as 18:30 to a full date. */
export function buildHold({ action }: HoldRequest, base: CommandBase, deps: HandlerDeps, earlier?: Earlier<'hold'>): HoldCommand | Refusal {
  if (action.kind === 'release') return { op: 'hold', ...base, action };
  const replaced = deps.engine.shop.inventory.findHold(action.replaces ?? '');
  const { n, event = earlier?.event ?? replaced?.pool.spec.id, until } = action;
  const resolution = deps.engine.shop.resolveItems([{ n, event }], base.at);
  if (!resolution.ok) return refusalFactory('hold', base.requestId)('bad_request', resolution.refusal);
  const time = until.includes('T') ? until : findNextTimeOfDay(until, base.at, getVenueSettings(deps).timeZone);
  return { op: 'hold', ...base, action: { ...action, event: resolution.items[0]!.event, until: time } };
}
