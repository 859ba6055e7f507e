import type { EventState } from '../domain/events/events';
import { groupBy } from '../domain/groupBy';
import type { SaleExtras } from '../domain/sales/saleExtras';
import type { Catalogue } from '../i18n/catalogue';
import { formatTicketRanges } from '../i18n/ticketText';
import type { CartLine } from './checkout';
import type { SaleView } from './service';

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

/** Wraps a right-to-left name in Unicode bidi isolates, so that it does not reorder the numbers next to it. */
function isolateBidi(name: string): string {
  return RIGHT_TO_LEFT.test(name) ? `\u2068${name}\u2069` : name;
}

/** Formats one order line, for example "2 × Match, Adult". */
export function formatOrderLine(n: number, event: string, category: string, messages: Catalogue): string {
  return messages.openSales.line(n, isolateBidi(event), isolateBidi(category));
}

type OrderLine = Omit<CartLine, 'price'>;

/** Returns the event name and category name of an order line. If a name is not found, the id is used instead. */
export function findLineNames({ event, category }: Omit<OrderLine, 'n'>, events: readonly EventNames[]) {
  const categories = events.find(({ id }) => id === event)?.categories ?? [];
  return { eventName: findName(events, event), categoryName: findName(categories, category) };
}

/** Formats an order, for example "2 × Match, Adult + 1 × Match, Child". */
export function formatOrder(items: readonly OrderLine[], events: readonly EventState[], messages: Catalogue): string {
  const lines = items.map((item) => {
    const { eventName, categoryName } = findLineNames(item, events);
    return formatOrderLine(item.n, eventName, categoryName, messages);
  });
  return messages.openSales.what(lines);
}

type NamedItem = Pick<SaleView['items'][number], 'event' | 'eventName' | 'categoryName' | 'tickets'>;

/** Groups a list by event, in the order in which the events first appear. */
export function groupByEvent<T extends { readonly event: string }>(list: readonly T[]): readonly (readonly T[])[] {
  return groupBy(list, ({ event }) => event);
}

/** Formats a sale's ticket count per event, for example "3 × Match + 1 × Final". */
export function formatSoldEvents(items: readonly NamedItem[], messages: Catalogue): string {
  const lines = groupByEvent(items).map((group) => formatCount(group, group[0]!.eventName));
  return messages.openSales.what(lines);
}

/** Formats a sale's ticket count per category, for example "2 × Adult + 1 × Child". */
export function formatSoldCategories(items: readonly NamedItem[], messages: Catalogue): string {
  const lines = groupBy(items, ({ categoryName }) => categoryName).map((group) => formatCount(group, group[0]!.categoryName));
  return messages.openSales.what(lines);
}

/** Describes the items of a sale in one line, for example "2 × Match, Adult" or "3 × Match (2 × Adult + 1 × Child)". */
export function formatSoldItems(items: readonly NamedItem[], messages: Catalogue): string {
  const lines = groupByEvent(items).map((group) => {
    const { tickets, eventName, categoryName } = group[0]!;
    return group.length === 1
      ? formatOrderLine(tickets.length, eventName, categoryName, messages)
      : `${formatSoldEvents(group, messages)} (${formatSoldCategories(group, messages)})`;
  });
  return messages.openSales.what(lines);
}

/** Lists the packages of a sale, for example "2 × Family ticket". */
export function listPackageCounts({ packages = [] }: Pick<SaleExtras, 'packages'>): string[] {
  return groupBy(packages, ({ name }) => name).map((group) => `${group.length} × ${isolateBidi(group[0]!.name)}`);
}

/** Formats the total ticket count of `items`, followed by `name`, for example "2 × Adult". */
export function formatCount(items: readonly Pick<NamedItem, 'tickets'>[], name: string): string {
  return `${items.flatMap(({ tickets }) => tickets).length} × ${isolateBidi(name)}`;
}

/**
 * Formats a sale's id and its ticket numbers. If the sale spans several events, only the ticket count is given, because each event numbers
 * its tickets separately.
 */
export function formatSale(
  sale: string,
  items: readonly { readonly event: string }[],
  tickets: readonly number[],
  messages: Catalogue,
): string {
  return spansSeveralEvents(items)
    ? messages.print.sale(sale, tickets.length)
    : messages.openSales.sale(sale, formatTicketRanges(tickets), tickets.length);
}

export function spansSeveralEvents(items: readonly { readonly event: string }[]): boolean {
  return items.some(({ event }) => event !== items[0]?.event);
}

/** Returns the name of the item with this id. Falls back to the id if the item is not in the list. */
export function findName(list: readonly { readonly id: string; readonly name: string }[], id: string): string {
  return list.find((item) => item.id === id)?.name ?? id;
}

/** What a text needs to know of an event. Sales do not change it. */
export interface EventNames extends Pick<EventState, 'id' | 'name' | 'lists'> {
  readonly categories: readonly { readonly id: string; readonly name: string }[];
}
