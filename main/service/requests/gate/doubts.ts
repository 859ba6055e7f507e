/** What a gate does when it can't be sure: its log is out of date, it does not know which day it is, or it lacks another gate's scans. */

import { setTimeout } from 'node:timers/promises';
import { type Refusal, type Response, refusalFactory } from '../../../../shared/api/responses';
import type { Actor } from '../../../../shared/api/service';
import type { AdmitRequest } from '../../../../shared/commands/gate/admit.format';
import type { VerifyRequest } from '../../../../shared/commands/gate/verify';
import type { ClockRequest, ClockResponse } from '../../../../shared/commands/site/clock';
import { toDateTimeInput } from '../../../../shared/domain/day';
import { formatClockTime } from '../../../../shared/i18n/formatters';
import { messageFields } from '../../../../shared/i18n/messages';
import { listMissingGates } from '../../../../shared/readiness/missingGates';
import { CUT_OFF_MS, NO_MAJORITY_MS, TICK_MS } from '../../../core/engine';
import { getVenueSettings } from '../../status/status';
import type { HandlerDeps } from '../handler';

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
  const known = id === undefined ? null : engine.lookUp(id);
  if (known?.pending ?? known?.offline ?? known?.decision?.stored) return null;
  const refuse = refusalFactory(request.op, id);
  if (engine.isLogOutdated) return refuse('loading', messageFields('gate_loading'));
  const { clockJumpMs, siteTime } = engine;
  if (clockJumpMs === null) return null;
  const site = getVenueSettings(deps);
  const fields = messageFields('clock_jumped', formatClockTime(siteTime + clockJumpMs, site), formatClockTime(siteTime, site));
  return refuse('clock_jumped', { ...fields, message: `${fields.message}, with: clock machine, or clock site` });
}

/** Returns the request to wait if the log is out of date, and the missing part might change this refusal of a scan. */
export function excuseWhileLoading(refusal: Refusal, { engine }: HandlerDeps): Refusal | null {
  const mustWait = engine.isLogOutdated && STALE_REASONS.includes(refusal.reason);
  return mustWait ? refusalFactory(refusal.op, refusal.requestId)('loading', messageFields('gate_loading')) : null;
}

/** Adds to a response what this kiosk may not know of the gates and the guest lists. It is a handler's `amend`. */
export function addGateDoubts(response: Response, _: unknown, deps: HandlerDeps, actor: Actor): Response {
  if (!response.ok) return response.reason === 'no_majority' ? response : addListsAsOf(response, deps);
  // The window finds the missing gates in its view, so its scans need not wait for another one to be built.
  return actor.kind === 'operator' ? addMissingGates(response, deps) : response;
}

/** At a gate that is cut off, adds to a refusal that a later change of a guest list might overturn how old its lists are. */
function addListsAsOf(refusal: Refusal, deps: HandlerDeps): Refusal {
  const { op, reason, said, ticket } = refusal;
  const isUnknown = said?.code === 'code_not_listed' || said?.code === 'code_unreadable';
  const isOffList = reason === 'unlisted' || (reason === 'wrong_event' && ticket?.list !== undefined);
  if ((op !== 'admit' && op !== 'verify') || !(isUnknown || isOffList) || deps.engine.isOnline) return refusal;
  const listsAsOf = deps.engine.logAsOf;
  const time = formatClockTime(listsAsOf, getVenueSettings(deps));
  return { ...refusal, message: `${refusal.message}; this gate is cut off, and its guest lists are as of ${time}`, listsAsOf };
}

/** Adds to a response that counts guests which gates are missing from its figures, if any are. */
function addMissingGates(response: Extract<Response, { ok: true }>, { feed, engine }: HandlerDeps): Response {
  const add = <R>(counted: R, figures: Parameters<typeof listMissingGates>[1]) => {
    const missingGates = figures.length === 0 ? [] : listMissingGates(feed.sharedView, figures, engine.siteTime).map(({ id }) => id);
    return missingGates.length === 0 ? counted : { ...counted, missingGates };
  };
  // If the only gate is cut off, there are no figures, as if nobody had come. So then look for missing gates at every event.
  if (response.op === 'attendance')
    return add(response, response.attendance.length > 0 ? response.attendance : engine.shop.inventory.ids.map((event) => ({ event })));
  if (response.op === 'admit') return add(response, response.offline ? [] : [response]);
  if (response.op !== 'show') return response;
  const gated = response.state.events.flatMap(({ id, inside }) => (inside === undefined ? [] : { event: id }));
  return add(response, gated);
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
