import { type Refusal, refusalFactory } from '../../../shared/api/responses';
import type { Command, CommandBase } from '../../../shared/commands';
import type { WriteOffRequest } from '../../../shared/commands/writeOff';
import { messageFields } from '../../../shared/i18n/messages';
import type { HandlerDeps } from '../handler';

/** Writes off a kiosk's offline ticket reserve. This is refused while that kiosk is reachable, unless it is reported stolen. */
export function buildWriteOff({ op, reserve: id, soldUpTo }: WriteOffRequest, base: CommandBase, deps: HandlerDeps): Command | Refusal {
  const reserve = deps.engine.tickets.reserves.get(id);
  if (soldUpTo !== 'stolen' && reserve !== undefined && deps.engine.escrow.recalls.isHolderReachable(reserve))
    return refusalFactory(op, base.requestId)('not_allowed', messageFields('holder_runs', reserve.kiosk));
  return { op, ...base, reserve: id, soldUpTo };
}
