/** What the kiosk knows that makes a refund need a manager. `shared/commands/sales/refundPermission.ts` has the rule. */

import type { Request } from '../../../shared/api/requests';
import type { ClerkContext } from '../../../shared/commands/definition';
import type { ClerkView } from '../../../shared/domain/clerks/clerks';
import { hasTakenPlace } from '../../../shared/domain/events/eventTimes';
import type { EngineReader } from '../../core/engine';

type ChosenTickets = Parameters<ClerkContext['hasPastTicket']>[1];

/** Reports whether one of the chosen tickets of a sale, or of all its tickets, may be for an event that has taken place. */
export function hasPastTicket(id: string, chosen: ChosenTickets, engine: Pick<EngineReader, 'shop' | 'siteTime'>): boolean {
  const { shop, siteTime } = engine;
  const isChosen = (event: string, number: number) =>
    chosen?.some((one) => one.number === number && (one.event ?? event) === event) ?? true;
  const items = shop.sale(id)?.items.filter((item) => item.tickets.some((n, at) => item.states[at] !== 'void' && isChosen(item.event, n)));
  // A sale that this kiosk has not applied yet may be for any event.
  const isConcerned = (event: string) => (items ?? chosen)?.some((item) => (item.event ?? event) === event) ?? true;
  return shop.events().some((event) => isConcerned(event.id) && hasTakenPlace(event, Math.max(siteTime, shop.now)));
}

/**
 * Reports whether a clerk who is no manager asks for a refund while the time is in doubt. A slow clock could hide that a game is over, and
 * the refund would be sent as soon as the other kiosks are heard.
 */
export function isRefundInDoubt(request: Request, { permissions }: ClerkView, engine: Pick<EngineReader, 'isTimeInDoubt'>): boolean {
  return request.op === 'void' && request.undo !== true && !permissions.includes('clerks') && engine.isTimeInDoubt;
}
