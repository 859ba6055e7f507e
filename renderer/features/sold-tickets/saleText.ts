import { formatSoldCategories, groupByEvent, listPackageCounts } from '../../../shared/api/orderText';
import type { SaleView } from '../../../shared/api/service';
import { groupByPackage } from '../../../shared/domain/events/packages';
import { formatTicketRanges } from '../../../shared/i18n/ticketText';
import { messages } from '../../messages';

/** A row names the events of a doubleheader. Those of a season open with the row. */
const NAMED_EVENTS_MAX = 2;

type Item = Pick<SaleView['items'][number], 'event' | 'eventName' | 'categoryName' | 'tickets'>;

/** Names a sale in the same way on every screen, for example "Müller: 1 × Family ticket + 3 × Adult". */
export function formatSaleTitle(sale: Pick<SaleView, 'packages'> & { readonly items: readonly Item[] }, customer?: string): string {
  const { singles } = groupByPackage(sale);
  const lines = [...listPackageCounts(sale), ...(singles.length === 0 ? [] : [formatSoldCategories(singles, messages)])];
  return [customer, messages.openSales.what(lines)].filter(Boolean).join(': ');
}

/** Names the events of a sale, or says that there are several. */
export function nameSaleEvents(items: readonly Item[]): string {
  const names = groupByEvent(items).map(([item]) => item!.eventName);
  return names.length > NAMED_EVENTS_MAX ? messages.packages.severalEvents : names.join(' · ');
}

/** Returns the parts of the line below a sale's title: its event and ticket numbers, or how many events it has. */
export function listSaleContents(items: readonly Item[]): readonly string[] {
  const names = groupByEvent(items).map(([item]) => item!.eventName);
  const numbers = items.flatMap(({ tickets }) => tickets);
  if (names.length <= 1) return [...names, messages.result.numbers(formatTicketRanges(numbers))];
  return [messages.commands.forEvents(numbers.length, names.length), ...(names.length > NAMED_EVENTS_MAX ? [] : names)];
}
