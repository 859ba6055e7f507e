/** What the import of a pass list would do in one state of the log, or why it is refused. */

import { setImmediate } from 'node:timers/promises';
import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import type { PassListPreview, PassListPreviewRequest } from '../../../../shared/commands/sales/passList';
import { findGarbledName } from '../../../../shared/domain/garbled';
import {
  countAdded,
  countSaleTickets,
  type IssuedPass,
  isPassPrice,
  planPasses,
  type SaleTickets,
} from '../../../../shared/domain/sales/passList';
import { findTwiceListed } from '../../../../shared/domain/sales/passNames';
import { messageFields, toMessageFields } from '../../../../shared/i18n/messages';
import type { EngineReader } from '../../../core/engine';
import { checkOnSale, listEventNumbers, type PoolReader, type ShopReader, unknownEventMessage } from '../../../core/tickets';
import type { HandlerDeps } from '../handler';

type ListFields = Omit<PassListPreviewRequest, 'op'> & { readonly op: string };

export interface Plan {
  readonly preview: PassListPreview;
  /** The surplus tickets that are to be refunded. */
  readonly refunds: readonly SaleTickets[];
}

/** Assumes that every surplus ticket will be refunded, so that a list that needs their seats can still be seen. */
export async function previewPassList(request: PassListPreviewRequest, deps: HandlerDeps): Promise<PassListPreview | Refusal> {
  const plan = (await catchUp(request.op, deps)) ?? planImport(request, deps.engine, () => true);
  return 'ok' in plan ? plan : plan.preview;
}

/** A kiosk that is behind would find a wrong difference. */
export async function catchUp(op: string, { engine, driver }: HandlerDeps): Promise<Refusal | null> {
  const refuse = refusalFactory(op);
  // Reading a long list and comparing it each pause the kiosk, so sales get a turn in between.
  await setImmediate();
  if (engine.problem !== null) return refuse('faulty', toMessageFields(engine.problem));
  return (await driver.confirm()) ? null : refuse('no_majority', messageFields('passes_need_majority'));
}

export function planImport(request: ListFields, engine: EngineReader, isTicked: (sale: string, ticket: number) => boolean): Plan | Refusal {
  const { shop } = engine;
  const { passes } = request;
  const refuse = refusalFactory(request.op);
  const garbled = findGarbledName(passes.flatMap(({ guest, host }) => [{ guest }, { guest: host }]));
  if (garbled !== undefined) return refuse('bad_request', messageFields('name_not_utf8', garbled));
  const twice = findTwiceListed(passes);
  if (twice !== undefined) return refuse('bad_request', messageFields('passes_guest_twice', twice[0]!.guest));

  const pool = request.event === undefined ? shop.inventory.findDefaultPool(engine.siteTime) : shop.inventory.get(request.event);
  if (pool === undefined) return refuse('unknown_event', unknownEventMessage(request.event ?? '', shop.inventory.ids));
  const { id: event, name: eventName } = pool.spec;
  const prices = pool.categories.filter(isPassPrice);
  if (prices.length === 0) return refuse('unknown_category', messageFields('passes_no_price', eventName));
  const [price, otherPrice] = prices.filter(({ id }) => id === (request.category ?? id));
  if (price === undefined || otherPrice !== undefined)
    return refuse('unknown_category', messageFields('passes_choose_price', eventName, prices.map(({ id }) => id).join(', ')));

  const difference = planPasses(passes, listIssuedPasses(shop, event));
  const refunds = difference.reductions
    .flatMap(({ surplus }) => surplus)
    .map(({ sale, tickets }) => ({ sale, tickets: tickets.filter((ticket) => isTicked(sale, ticket)) }))
    .filter(({ tickets }) => tickets.length > 0);
  const needed = countAdded(difference.additions);
  if (needed > 0) {
    const closed = checkOnSale('buy', pool);
    if (closed !== null) return refuse(closed.reason, toMessageFields(closed.said));
    const seats = countSeats(pool, engine) + countSaleTickets(refunds);
    if (needed > seats) return refuse('not_enough', messageFields('passes_no_seats', needed, eventName, seats));
    const quota = countQuota(shop, pool, price.id, refunds);
    if (needed > quota) return refuse('not_enough', messageFields('passes_over_quota', needed, price.name, quota));
  }
  const names = { event, eventName, category: price.id, categoryName: price.name };
  return { preview: { ok: true, op: 'pass-list-preview', ...names, ...difference }, refunds };
}

/** Returns the event's comps that are or were kept for pick-up, oldest first. One that was typed at the counter counts too. */
function listIssuedPasses(shop: ShopReader, event: string): IssuedPass[] {
  const { sales } = shop;
  const passes: IssuedPass[] = [];
  for (const row of sales.rowIndex.listRows({ event: shop.eventIndex(event)! })) {
    if (!sales.isPickUp(row)) continue;
    const sale = sales.read(row);
    if (sale.comp === undefined || sale.status !== 'live') continue;
    const view = shop.view(sale);
    const comps = view.items.filter((item) => item.event === event && item.isComp);
    const list = (...wanted: string[]) => comps.flatMap(({ tickets, states }) => tickets.filter((_, at) => wanted.includes(states[at]!)));
    const { guest, host } = sale.comp;
    passes.push({
      guest,
      host,
      sale: view.sale,
      tickets: list('good', 'used'),
      used: list('used'),
      isPickedUp: view.pickedUp !== undefined,
    });
  }
  return passes;
}

/** Counts the reserves that a sale can recall. Those of a kiosk that does not answer would stop the import halfway. */
function countSeats(pool: PoolReader, engine: EngineReader): number {
  const { shop } = engine;
  const recallable = shop.reserves.open.filter((reserve) => engine.isHolderReachable(reserve));
  return recallable.reduce((sum, reserve) => sum + listEventNumbers(reserve, pool.spec.id).length, pool.available);
}

/** Returns how many tickets a price's quota allows after the refunds, of which some may be of other prices. */
function countQuota(shop: ShopReader, pool: PoolReader, category: string, refunds: readonly SaleTickets[]): number {
  const categoryIndex = pool.indexOf(category);
  const left = pool.remainingQuota(categoryIndex);
  if (left === null) return Number.POSITIVE_INFINITY;
  const freed = refunds.flatMap(({ sale, tickets }) =>
    shop.sales
      .find(sale)!
      .items.filter((item) => item.pool === pool && item.categoryIndex === categoryIndex)
      .flatMap((item) => item.tickets.filter((number) => tickets.includes(number))),
  );
  return left + freed.length;
}
