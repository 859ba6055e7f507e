import type { Response } from '../../../../shared/api/responses';
import { listPossibleTwins } from '../../../../shared/calendar/twins';
import type { EventAction, EventDetails, EventRequest } from '../../../../shared/commands/events/event.format';
import { toLocalIso } from '../../../../shared/domain/day';
import { getSalesEndTime, isOver } from '../../../../shared/domain/events/eventTimes';
import { nameListsLacking } from '../../../../shared/domain/gate/listEvents';
import type { EngineReader } from '../../../core/engine';
import { listGuestLists } from '../../status/status';
import type { HandlerDeps } from '../handler';

/** Adds to the response to a typed `event create` which guest lists lack the event. The window asks about them in a dialog. */
export function addListsLacking(response: Response, { action }: EventRequest, deps: HandlerDeps): Response {
  if (!response.ok || response.op !== 'event' || action.kind !== 'create') return response;
  const notOnLists = nameListsLacking(listGuestLists(deps), action.event.id);
  return notOnLists.length > 0 ? { ...response, notOnLists } : response;
}

/** Adds an event's times and prices to the response to a typed command, so that a mistake shows at once, as it does in a form. */
export function addEventDetails(response: Response, request: EventRequest, engine: Pick<EngineReader, 'shop' | 'siteTime'>): Response {
  if (!response.ok || response.op !== 'event' || !setsDetails(request.action)) return response;
  const { shop, siteTime } = engine;
  const event = shop.events().find(({ id }) => id === response.event)!;
  const { starts, ends, salesEnd, allDay, categories } = event;
  const times = Object.entries({ starts, ends, salesEnd }).flatMap(([name, time]) =>
    time === undefined ? [] : [[name, toLocalIso(Date.parse(time), shop.venueSettings!.timeZone)] as const],
  );
  const pool = shop.inventory.get(event.id)!;
  const overQuota = categories.flatMap(({ id, name, quota }) => {
    const sold = pool.countSold(pool.indexOf(id));
    return quota !== undefined && sold > quota ? { category: id, name, quota, sold } : [];
  });
  // The manager has told the games of a doubleheader apart, and a calendar's import asks by itself.
  const mayBeTwin = request.action.kind === 'create' && !request.doubleheader && event.uid === undefined && !event.cancelled;
  const similar = mayBeTwin ? listPossibleTwins(event, shop.events(), shop.venueSettings!, siteTime) : [];
  const details: EventDetails = {
    ...Object.fromEntries(times),
    ...(allDay && { allDay }),
    prices: categories.map(({ id, name, price, comp }) => ({ category: id, name, price, ...(comp && { comp }) })),
    isFree: categories.every(({ price }) => price === 0),
    isOver: isOver(event, siteTime),
    haveSalesEnded: !event.reopened && !event.postponed && siteTime >= (getSalesEndTime(event) ?? Number.POSITIVE_INFINITY),
    ...('starts' in request.action && request.action.starts && event.inside !== undefined && { hasUsedTickets: true }),
    ...(overQuota.length > 0 && { overQuota }),
    ...(similar.length > 0 && { similar: similar.map(({ id, name }) => ({ event: id, name })) }),
  };
  return { ...response, details };
}

function setsDetails(action: EventAction): boolean {
  if (action.kind !== 'change') return action.kind === 'create';
  return [action.starts, action.ends, action.salesEnd, action.prices, action.categories, action.quotas].some(
    (value) => value !== undefined,
  );
}
