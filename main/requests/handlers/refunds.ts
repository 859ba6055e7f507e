import { setImmediate } from 'node:timers/promises';
import type { Response } from '../../../shared/api/responses';
import type { DueRefund, RefundsRequest } from '../../../shared/commands/refunds';
import type { Paid } from '../../../shared/domain/payment';
import { computeRefund } from '../../../shared/domain/takings';
import { LastResult } from '../../reports/lastResult';
import { SaleMatcher, type Tickets, unknownEvent } from '../../tickets';

/** Most sales in one response. */
const LISTED_MAX = 100;
/** Rows per turn of the event loop. */
const SLICE_ROWS = 2_000;

const lastResponse = new LastResult<Promise<Response>>();

/** What is left to refund of cancelled events, as far as this kiosk knows: valid tickets that cost something. */
export async function refunds({ event }: RefundsRequest, tickets: Tickets): Promise<Response> {
  const events = tickets.events();
  if (event !== undefined && !events.some(({ id }) => id === event))
    return {
      ok: false,
      op: 'refunds',
      reason: 'unknown_event',
      ...unknownEvent(
        event,
        events.map(({ id }) => id),
      ),
    };
  const cancelled = events.filter((one) => one.cancelled === true && (event === undefined || one.id === event));
  // Sales of other events change none of these.
  const inputs = [cancelled, tickets.reversals.count, tickets.sales.corrections];
  return lastResponse.get(tickets, inputs, () => findDue(cancelled, tickets));
}

async function findDue(cancelled: readonly { readonly id: string }[], tickets: Tickets): Promise<Response> {
  const due: DueRefund[] = [];
  /** What each sale is worth, and how much of that is due. */
  const owed = new Map<string, { readonly payment: Paid; readonly worth: number; due: number }>();
  for (const { id } of cancelled) {
    const matcher = new SaleMatcher({ status: 'live', event: tickets.eventIndex(id) });
    for (let next: number | null = tickets.sales.count; next !== null; await setImmediate()) {
      const page = tickets.sales.search(matcher, next, SLICE_ROWS, SLICE_ROWS);
      for (const found of page.sales) {
        const sale = tickets.view(found);
        const items = sale.items.filter((item) => item.event === id && item.price > 0);
        const left = items.map((item) => ({ ...item, tickets: item.tickets.filter((_, place) => item.states[place] !== 'void') }));
        const numbers = left.flatMap((item) => item.tickets);
        const total = left.reduce((sum, item) => sum + item.price * item.tickets.length, 0);
        if (numbers.length === 0) continue;
        const used = items.some(({ states }) => states.includes('used'));
        due.push({ sale: sale.sale, event: id, tickets: numbers, used, total, payment: sale.payment.kind });
        const worth = sale.items.reduce((sum, { price, states }) => sum + price * states.filter((state) => state !== 'void').length, 0);
        const before = owed.get(sale.sale)?.due ?? 0;
        owed.set(sale.sale, { payment: sale.payment, worth, due: before + total });
      }
      next = page.next;
    }
  }
  const sum = (some: readonly DueRefund[]) => some.reduce((before, { total }) => before + total, 0);
  const cashDue = ({ payment, worth, due: part }: NonNullable<ReturnType<typeof owed.get>>) =>
    computeRefund(payment, worth, worth - part, tickets.locality!.currency).cash;
  return {
    ok: true,
    op: 'refunds',
    due: due.reverse().slice(0, LISTED_MAX),
    sales: due.length,
    tickets: due.reduce((before, one) => before + one.tickets.length, 0),
    total: sum(due),
    cash: [...owed.values()].reduce((before, one) => before + cashDue(one), 0),
  };
}
