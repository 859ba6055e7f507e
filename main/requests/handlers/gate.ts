/** The two states in which a gate lets nobody in and turns nobody away: its log is out of date, or it does not know which day it is. */

import { setTimeout } from 'node:timers/promises';
import type { Refusal } from '../../../shared/api/responses';
import type { AdmitRequest } from '../../../shared/commands/admit';
import type { ClockRequest, ClockResponse } from '../../../shared/commands/clock';
import type { VerifyRequest } from '../../../shared/commands/verify';
import { toDateTimeInput } from '../../../shared/domain/day';
import { formatClockTime } from '../../../shared/i18n/formatters';
import { messageFields } from '../../../shared/i18n/messages';
import { CUT_OFF_MS, NO_MAJORITY_MS, TICK_MS } from '../../engine';
import { getVenueSettings } from '../../status/status';
import { type HandlerDeps, refusalFactory } from './handler';

/** The reasons for which a gate may refuse a scan only because its log is out of date. */
const STALE_REASONS: readonly Refusal['reason'][] = ['no_majority', 'bad_code', 'unknown_sale', 'cannot_check', 'unlisted', 'not_inside'];

/**
 * Returns a refusal if the gate can't decide an entry now. It first waits for a load that is about to end, and for the links of a kiosk
 * that has just started. Exits and undos are not held up.
 */
export async function checkGateReady(request: AdmitRequest | VerifyRequest, deps: HandlerDeps): Promise<Refusal | null> {
  const { engine } = deps;
  const { action = 'in', id } = request.op === 'admit' ? request : ({} as Partial<AdmitRequest>);
  if (action !== 'in') return null;
  const startedAt = performance.now();
  const getPatienceMs = () => NO_MAJORITY_MS + (engine.isConnecting ? CUT_OFF_MS : 0);
  while (engine.isLogOutdated && performance.now() - startedAt < getPatienceMs()) await setTimeout(TICK_MS);
  // A repeated request must still learn what became of it.
  if (id !== undefined && (engine.requests.get(id) || engine.wasServedOffline(id) || engine.tickets.findStoredResult(id))) return null;
  const refuse = refusalFactory(request.op, id);
  if (engine.isLogOutdated) return refuse('loading', messageFields('gate_loading'));
  const times = formatClockJump(deps);
  if (times === null) return null;
  const fields = messageFields('clock_jumped', ...times);
  return refuse('clock_jumped', { ...fields, message: `${fields.message}, with: clock machine, or clock site` });
}

/** While the log is out of date, replaces a refusal of a scan that the missing part might change by the request to wait. */
export function excuseWhileLoading(refusal: Refusal, { engine }: HandlerDeps): Refusal {
  const mustWait = engine.isLogOutdated && STALE_REASONS.includes(refusal.reason);
  return mustWait ? refusalFactory(refusal.op, refusal.requestId)('loading', messageFields('gate_loading')) : refusal;
}

/** Takes the clerk's word for the time, after the clock of a cut-off kiosk has jumped. */
export function handleClock({ right }: ClockRequest, deps: HandlerDeps): ClockResponse | Refusal {
  const { engine, driver, feed, log } = deps;
  if (engine.clockJumpMs === null) return refusalFactory('clock')('not_allowed', messageFields('clock_not_in_doubt'));
  driver.dispatch({ type: 'clock-chosen', right });
  const time = toDateTimeInput(new Date(engine.siteTime).toISOString(), getVenueSettings(deps).timeZone).replace('T', ' ');
  log(`the clock has jumped, and a clerk says that it is ${time}`);
  feed.scheduleUrgentUpdate();
  return { ok: true, op: 'clock', time };
}

/** Returns what the machine's clock shows and the site's time, or null if the kiosk need not ask which is right. */
function formatClockJump(deps: HandlerDeps): [string, string] | null {
  const { clockJumpMs, siteTime } = deps.engine;
  if (clockJumpMs === null) return null;
  const site = getVenueSettings(deps);
  return [formatClockTime(siteTime + clockJumpMs, site), formatClockTime(siteTime, site)];
}
