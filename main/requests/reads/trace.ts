import { formatBallot } from '../../../shared/ballot';
import type { TraceResponse } from '../../../shared/commands/trace';
import { getVenueSettings } from '../../status/status';
import type { HandlerDeps } from '../handler';

/**
 * Returns this kiosk's recent protocol events. It contacts no other kiosk, so it also works without a majority.
 * @param limit the most events to return, not counting those of elections; the default is all that are kept
 */
export function handleTrace({ self, files, engine, driver, links }: HandlerDeps, after = 0, limit?: number): TraceResponse {
  const { trace } = links;
  const { role, ballot } = driver.view();
  return {
    ok: true,
    op: 'trace',
    kiosk: self.id,
    startedAt: trace.startedAt,
    timeZone: getVenueSettings({ engine, files }).timeZone,
    // The view calls every member without a leader a candidate, whether or not it campaigns.
    role: engine.problem !== null ? 'faulty' : role === 'candidate' ? engine.paxos.roleKind : role,
    ballot: formatBallot(ballot),
    slots: trace.listLastSlots(),
    events: trace.listEvents(after, limit),
  };
}
