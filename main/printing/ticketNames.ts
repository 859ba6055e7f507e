import type { SaleView } from '../../shared/api/service';
import type { PrintJob } from './records';

/** Identifies a ticket within a sale. */
export type TicketName = { readonly event: string; readonly number: number };

export function same(a: TicketName, b: TicketName): boolean {
  return a.event === b.event && a.number === b.number;
}

export function holds(tickets: readonly TicketName[], ticket: TicketName): boolean {
  return tickets.some((other) => same(other, ticket));
}

interface Mark {
  readonly claims: number;
  readonly confirmed: boolean;
  readonly void: boolean;
}

export function ticketMark(sale: SaleView, { event, number }: TicketName): Mark | null {
  for (const item of sale.items) {
    const place = item.event === event ? item.tickets.indexOf(number) : -1;
    if (place >= 0) return { claims: item.printed[place]!, confirmed: item.confirmed[place]!, void: item.states[place] === 'void' };
  }
  return null;
}

export function isVoid(sale: SaleView, ticket: TicketName): boolean {
  return ticketMark(sale, ticket)?.void !== false;
}

/** Reports whether a failed job no longer needs this ticket: it was refunded, or a later claim has printed it. */
export function isSettled(sale: SaleView, ticket: PrintJob['tickets'][number]): boolean {
  const mark = ticketMark(sale, ticket);
  return mark === null || mark.void || (mark.confirmed && mark.claims > (ticket.copy ?? -1) + 1);
}
