import type { Request } from '../../../../shared/api/requests';
import type { Response } from '../../../../shared/api/responses';
import type { EventAction, EventDetails } from '../../../../shared/commands/event';
import { toLocalIso } from '../../../../shared/domain/day';
import { getSalesEndTime, isOver } from '../../../../shared/domain/eventTimes';
import type { EngineReader } from '../../../core/engine';

/** A form shows its times and prices before it is saved. A typed command gets them in its response, so that a mistake shows at once. */
export function addEventDetails(response: Response, request: Request, engine: Pick<EngineReader, 'shop' | 'siteTime'>): Response {
  if (!response.ok || response.op !== 'event' || request.op !== 'event' || !setsTimeOrPrice(request.action)) return response;
  const { shop, siteTime } = engine;
  const event = shop.events().find(({ id }) => id === response.event)!;
  const { starts, ends, salesEnd, allDay, categories } = event;
  const times = Object.entries({ starts, ends, salesEnd }).flatMap(([name, time]) =>
    time === undefined ? [] : [[name, toLocalIso(Date.parse(time), shop.venueSettings!.timeZone)] as const],
  );
  const details: EventDetails = {
    ...Object.fromEntries(times),
    ...(allDay && { allDay }),
    prices: categories.map(({ id, name, price }) => ({ category: id, name, price })),
    isFree: categories.every(({ price }) => price === 0),
    isOver: isOver(event, siteTime),
    haveSalesEnded: !event.reopened && !event.postponed && siteTime >= (getSalesEndTime(event) ?? Number.POSITIVE_INFINITY),
    ...('starts' in request.action && request.action.starts && event.inside !== undefined && { hasUsedTickets: true }),
  };
  return { ...response, details };
}

function setsTimeOrPrice(action: EventAction): boolean {
  if (action.kind !== 'change') return action.kind === 'create';
  return [action.starts, action.ends, action.salesEnd, action.prices, action.categories].some((value) => value !== undefined);
}
