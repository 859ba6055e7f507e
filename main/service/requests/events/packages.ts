/** Checks a package, saves the names of its prices, and tells the log which prices it means where the log can't find them. */

import { refusalFactory } from '../../../../shared/api/responses';
import type { BuyRequest } from '../../../../shared/commands/sales/buy.format';
import { MAX_TICKETS_PER_BUY } from '../../../../shared/constants';
import { sortByDate } from '../../../../shared/domain/events/eventTimes';
import { createNamesakeFinder, findMissingLine, findPrice } from '../../../../shared/domain/events/packagePrices';
import type { Namesake, PackageLine } from '../../../../shared/domain/events/packageSpec';
import { isStillToCome } from '../../../../shared/domain/events/packages';
import { findCaseTwin, toNameKey } from '../../../../shared/domain/names';
import { supports } from '../../../../shared/domain/site/features';
import { type MessageFields, messageFields } from '../../../../shared/i18n/messages';
import type { ShopReader } from '../../../core/tickets';
import { copyFields, type Handler } from '../handler';

export const ticketPackage: Handler<'package'> = {
  check({ action }, { requestId, at }, { engine: { shop } }) {
    if (action.kind === 'withdraw') return null;
    const refuse = (why: MessageFields) => refusalFactory('package', requestId)('not_allowed', why);
    const twin = action.kind === 'create' ? findCaseTwin(action.id, shop.packages.keys()) : undefined;
    if (twin !== undefined) return refuse(messageFields('package_exists', twin));
    // A sale would leave such an event out, at the full price.
    const isAdded = (id: string) => action.events?.includes(id) && !shop.packages.get(action.id)?.events?.includes(id);
    const past = shop.events().find((event) => isAdded(event.id) && !isStillToCome(event, at));
    return past === undefined ? null : refuse(messageFields('package_event_past', past.name));
  },
  build(request, base, { engine: { shop } }) {
    const command = copyFields(request, base);
    const { action } = request;
    if (action.kind === 'withdraw') return command;
    const current = shop.packages.get(action.id);
    const { events: ids = current?.events } = action;
    const events = shop.events();
    const listNamesakes = createNamesakeFinder(events, shop);
    const own = sortByDate(events, base.at).filter(({ id }) => ids?.includes(id) ?? true);
    /** A line keeps its saved name. A new one gets the name that its id spells, or else the one that it has at the next event. */
    const addName = (line: PackageLine): PackageLine => {
      const names = own.flatMap((event) => findPrice(event, line, listNamesakes({ tickets: [line] }, event))?.name ?? []);
      const saved = current?.tickets.find(({ category }) => category === line.category);
      const name = line.name ?? saved?.name ?? names.find((other) => toNameKey(other) === toNameKey(line.category)) ?? names[0];
      return name === undefined ? line : { ...line, name };
    };
    const named = !supports(shop, 'priceNames') ? action.tickets : action.tickets?.map(addName);
    const tickets = named ?? current?.tickets ?? [];
    // A package for any one event needs only one that fits.
    const fitting = ids
      ? events.filter(({ id }) => ids.includes(id))
      : events.filter((event) => findMissingLine({ tickets }, event, listNamesakes({ tickets }, event)) === undefined).slice(0, 1);
    const namesakes = fitting.flatMap((event) => listNamesakes({ tickets }, event));
    return { ...command, action: { ...action, ...(named && { tickets: named }) }, ...toField(namesakes) };
  },
};

/** Returns the field `namesakes` of a buy, or nothing if it needs none. */
export function buildNamesakesField({ packages = [], hold = '' }: BuyRequest, shop: ShopReader) {
  const { inventory, now } = shop;
  const events = shop.events();
  const listNamesakes = createNamesakeFinder(events, shop);
  const defaultEvent = (inventory.findHold(hold)?.pool ?? inventory.findDefaultPool(now))?.spec.id;
  return toField(
    packages.flatMap((order) => {
      const spec = shop.packages.get(order.package);
      const ids = spec?.events ?? [order.event ?? defaultEvent];
      return events.flatMap((event) => (spec && ids.includes(event.id) && isStillToCome(event, now) ? listNamesakes(spec, event) : []));
    }),
  );
}

/** Returns the field, cut to its limit. Nothing is lost by that, because the log refuses a sale or a package with more tickets anyway. */
function toField(namesakes: readonly Namesake[]): { namesakes?: Namesake[] } {
  return namesakes.length === 0 ? {} : { namesakes: namesakes.slice(0, MAX_TICKETS_PER_BUY) };
}
