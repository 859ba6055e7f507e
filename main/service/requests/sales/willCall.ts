import { setTimeout } from 'node:timers/promises';
import { type Response, refusalFactory } from '../../../../shared/api/responses';
import type { SaleView } from '../../../../shared/api/service';
import { listUnprintedTickets } from '../../../../shared/api/unprinted';
import { DEFAULT_REQUEST_TIMEOUT_MS } from '../../../../shared/commands/fields.format';
import type { PickUpRequest } from '../../../../shared/commands/sales/willCall';
import { prepareSearch, spellRow } from '../../../../shared/domain/sales/search';
import { awaitsPickUp, isPickedUpElsewhere, toHoldRow, WILL_CALL_ROWS_MAX } from '../../../../shared/domain/sales/willCall';
import { describeError, messageFields, toMessageFields } from '../../../../shared/i18n/messages';
import { unknownEventMessage } from '../../../core/tickets';
import { listComingPools, searchWillCall } from '../../../reports/sales/willCall';
import type { Handler, HandlerDeps } from '../handler';

const CLAIM_POLL_MS = 20;

export const willCall: Handler<'will-call'> = {
  isLong: true,
  answer({ op, name: text = '', event }, { engine }) {
    const { inventory } = engine.shop;
    const pool = event === undefined ? null : inventory.get(event);
    if (pool === undefined) return { ok: false, op, reason: 'unknown_event', ...unknownEventMessage(event!, inventory.ids) };
    const pools = pool === null ? listComingPools(engine.shop, engine.siteTime) : [pool];
    const page = searchWillCall({ text, events: event === undefined ? undefined : [event], limit: WILL_CALL_ROWS_MAX }, engine);
    const { matches } = prepareSearch(text);
    const holds = pools.flatMap(({ spec, holds: { all } }) =>
      all
        .filter((hold) => matches(spellRow(toHoldRow(hold, page.isBroad && spec.name))))
        .sort((a, b) => a.for.localeCompare(b.for, 'en'))
        .map((hold) => ({ ...hold, event: spec.id })),
    );
    return { ok: true, op, ...page, holds };
  },
};

/** A pick-up is no command: the print queue claims its tickets. The response waits for the first claim, which another kiosk may win. */
export const pickUp: Handler<'pick-up'> = {
  build: (request, { requestId }, deps) => deps.reprinter.runOnce(request, requestId, () => handOver(request, requestId, deps)),
};

async function handOver(request: PickUpRequest, requestId: string, deps: HandlerDeps): Promise<Response> {
  const { op, sale: id, timeoutMs = DEFAULT_REQUEST_TIMEOUT_MS } = request;
  const { engine, reprinter, window, cards, self } = deps;
  const refuse = refusalFactory(op, requestId);
  const sale = reprinter.findLiveSale(request, requestId);
  if ('ok' in sale) return sale;
  if (sale.pickUp === undefined) return refuse('not_allowed', messageFields('not_for_pick_up', id));
  if (sale.rest !== undefined && !request.rest) return refuse('printed', messageFields('picked_up_in_part', id, sale.rest.tickets.length));
  if (sale.pickedUp !== undefined && sale.rest === undefined) return refuse('printed', messageFields('picked_up', id, sale.pickedUp.kiosk));
  const obstacle = cards.findObstacle(id, 'tickets');
  if (obstacle !== null) return refuse('not_allowed', toMessageFields(obstacle));
  const { tickets = listUnprintedTickets(sale), after } = sale.rest ?? {};
  if (tickets.length === 0) return refuse('closed', messageFields('event_cancelled', sale.items[0]!.eventName));
  if (window === null) return refuse('not_allowed', messageFields('no_window', id));
  try {
    await window.print({ sale, tickets, handOver: true, after });
  } catch (error) {
    const why = describeError(error);
    const reason = why.code === 'picked_up' ? 'printed' : why.code === 'hand_over_needs_network' ? 'no_majority' : 'not_allowed';
    return refuse(reason, toMessageFields(why));
  }
  const deadline = performance.now() + timeoutMs;
  const waits = (now: SaleView | null) => (after === undefined ? awaitsPickUp(now) : now?.rest?.after === after);
  while (waits(engine.findSale(id)) && performance.now() < deadline) await setTimeout(CLAIM_POLL_MS);
  const now = engine.findSale(id) ?? sale;
  if (isPickedUpElsewhere(now, self.id, after))
    return refuse('printed', messageFields('picked_up', id, now.handedOverBy ?? now.pickedUp!.kiosk));
  return { ok: true, op, requestId, sale: id, name: sale.pickUp, n: tickets.length, ...(waits(now) && { queued: true }) };
}
