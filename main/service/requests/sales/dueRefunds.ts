import { setImmediate } from 'node:timers/promises';
import type { Response } from '../../../../shared/api/responses';
import type { DueRefund, RefundsRequest } from '../../../../shared/commands/sales/refunds';
import type { PaymentDetails } from '../../../../shared/domain/money/payment';
import { computeRefund } from '../../../../shared/domain/money/takings';
import { SaleMatcher, type ShopReader, unknownEventMessage } from '../../../core/tickets';
import { LastResultCache } from '../../../reports/lastResult';

const LISTED_SALES_MAX = 100;
/** The number of rows scanned before yielding to the event loop. */
const ROWS_PER_YIELD = 2_000;

const lastResponse = new LastResultCache<Promise<Response>>();

/**
 * Lists the refunds that are still due for cancelled events. A refund is due for each paid ticket that is not yet void in this kiosk's log.
 */
export async function handleRefunds({ event }: RefundsRequest, shop: ShopReader): Promise<Response> {
  const events = shop.events();
  const eventIds = events.map(({ id }) => id);
  if (event !== undefined && !eventIds.includes(event))
    return { ok: false, op: 'refunds', reason: 'unknown_event', ...unknownEventMessage(event, eventIds) };
  const cancelledEvents = events.filter((candidate) => candidate.cancelled === true && (event === undefined || candidate.id === event));
  // Sales for other events don't change this key, so they don't invalidate the cached response.
  const cacheKey = [cancelledEvents, shop.reversals.count, shop.sales.corrections];
  return lastResponse.get(shop, cacheKey, () => findDueRefunds(cancelledEvents, shop));
}

async function findDueRefunds(cancelledEvents: readonly { readonly id: string }[], shop: ShopReader): Promise<Response> {
  const due: DueRefund[] = [];
  const balances = new Map<string, { readonly payment: PaymentDetails; readonly saleValue: number; due: number }>();
  for (const { id } of cancelledEvents) {
    const matcher = new SaleMatcher({ status: 'live', event: shop.eventIndex(id) });
    for (let next: number | null = shop.sales.count; next !== null; await setImmediate()) {
      const page = shop.sales.search(matcher, next, ROWS_PER_YIELD, ROWS_PER_YIELD);
      for (const row of page.sales) {
        const sale = shop.view(row);
        const items = sale.items.filter((item) => item.event === id && item.price > 0);
        const validItems = items.map((item) => ({ ...item, tickets: item.tickets.filter((_, index) => item.states[index] !== 'void') }));
        const numbers = validItems.flatMap((item) => item.tickets);
        const total = validItems.reduce((sum, item) => sum + item.price * item.tickets.length, 0);
        if (numbers.length === 0) continue;
        const hasUsedTickets = items.some(({ states }) => states.includes('used'));
        due.push({ sale: sale.sale, event: id, tickets: numbers, used: hasUsedTickets, total, payment: sale.payment.kind });
        const saleValue = sale.items.reduce((sum, { price, states }) => sum + price * states.filter((state) => state !== 'void').length, 0);
        const previousDue = balances.get(sale.sale)?.due ?? 0;
        balances.set(sale.sale, { payment: sale.payment, saleValue, due: previousDue + total });
      }
      next = page.next;
    }
  }
  const cashDue = ({ payment, saleValue, due: dueCents }: NonNullable<ReturnType<typeof balances.get>>) =>
    computeRefund(payment, saleValue, saleValue - dueCents, shop.venueSettings!.currency).cash;
  return {
    ok: true,
    op: 'refunds',
    due: due.reverse().slice(0, LISTED_SALES_MAX),
    sales: due.length,
    tickets: due.reduce((count, refund) => count + refund.tickets.length, 0),
    total: due.reduce((cents, { total }) => cents + total, 0),
    cash: [...balances.values()].reduce((cents, balance) => cents + cashDue(balance), 0),
  };
}
