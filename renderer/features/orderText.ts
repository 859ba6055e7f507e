import type { EventState } from '../../shared/domain/events';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { messages } from '../messages';

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

/** Isolates a right-to-left name, so that it does not reverse the numbers next to it. */
function isolateBidi(name: string): string {
  return RIGHT_TO_LEFT.test(name) ? `\u2068${name}\u2069` : name;
}

/** Formats one order line, for example "2 × Match, Adult". */
export function lineText(n: number, event: string, category: string): string {
  return messages.openSales.line(n, isolateBidi(event), isolateBidi(category));
}

/** Formats an order, for example "2 × Match, Adult + 1 × Match, Child". */
export function orderText(
  items: readonly { readonly event: string; readonly category: string; readonly n: number }[],
  events: readonly EventState[],
): string {
  return messages.openSales.what(
    items.map(({ event: id, category, n }) => {
      const event = events.find((other) => other.id === id);
      return lineText(n, event?.name ?? id, event?.categories.find((other) => other.id === category)?.name ?? category);
    }),
  );
}

/** Describes the items of a sale, in the same form as `orderText`. */
export function soldItemsText(
  items: readonly { readonly eventName: string; readonly categoryName: string; readonly tickets: readonly number[] }[],
): string {
  return messages.openSales.what(items.map(({ eventName, categoryName, tickets }) => lineText(tickets.length, eventName, categoryName)));
}

/** Describes a sale with its ticket numbers, or with a count if it spans several events, whose numbers may overlap. */
export function saleText(sale: string, items: readonly { readonly event: string }[], tickets: readonly number[]): string {
  return spansSeveralEvents(items)
    ? messages.print.sale(sale, tickets.length)
    : messages.openSales.sale(sale, formatTicketRanges(tickets), tickets.length);
}

export function spansSeveralEvents(items: readonly { readonly event: string }[]): boolean {
  return items.some(({ event }) => event !== items[0]?.event);
}

/** Returns the name of the clerk or event with this id, or the id itself if the list does not have it. */
export function findName(list: readonly { readonly id: string; readonly name: string }[], id: string): string {
  return list.find((item) => item.id === id)?.name ?? id;
}
