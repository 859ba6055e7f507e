import type { WillCallQuery } from '../../../shared/commands/sales/willCall';
import { isOver, sortByDate } from '../../../shared/domain/events/eventTimes';
import { normalizeForSearch, prepareSearch, type Spellings, spellRow } from '../../../shared/domain/sales/search';
import { isWaiting, toHoldRow, type WillCallPage, type WillCallSale } from '../../../shared/domain/sales/willCall';
import { formatId } from '../../../shared/i18n/ticketText';
import type { EngineReader } from '../../core/engine';
import { findPickedUp, findRest, formatSaleId, type PoolReader, type Sale, type ShopReader } from '../../core/tickets';

export type WillCallDeps = Pick<EngineReader, 'shop' | 'siteTime' | 'ledger'>;

/** The names of one event's sales that were kept for pick-up, sorted, and the first row of the sales that is still to be read. */
interface EventNames {
  readonly entries: { readonly row: number; readonly sortKey: string; readonly spellings: Spellings }[];
  nextRow: number;
}

/** An event's names are read when it is first searched, so past seasons cost nothing. A new state, as after a snapshot, starts again. */
const namesByState = new WeakMap<ShopReader, Map<PoolReader, EventNames>>();

/**
 * Finds the sales that were kept for pick-up by their name, host or number, whether they wait or not. It needs no network: it goes by the
 * applied log and this kiosk's unreported check-ins.
 */
export function searchWillCall({ text, events, limit, waitingFirst }: WillCallQuery, deps: WillCallDeps): WillCallPage {
  const { shop, siteTime } = deps;
  const pools = events?.flatMap((id) => shop.inventory.get(id) ?? []) ?? listComingPools(shop, siteTime);
  const { words, matches } = prepareSearch(text);
  const search = (listWords: (pool: PoolReader) => typeof words): WillCallPage => {
    const sales: WillCallSale[] = [];
    const later: WillCallSale[] = [];
    for (const pool of new Set(pools)) {
      const wanted = listWords(pool);
      for (const { row, spellings } of listNames(shop, pool)) {
        const found = wanted.every((word) => word.isIn(spellings)) ? describeSale(shop.sales.read(row), pool, pools, deps) : null;
        if (found === null) continue;
        if (sales.length === limit) return { sales, hasMore: true };
        (waitingFirst && !isWaiting(found) ? later : sales).push(found);
      }
    }
    return { sales: [...sales, ...later].slice(0, limit), hasMore: sales.length + later.length > limit };
  };
  const page = search(() => words);
  const hasHold = ({ holds }: PoolReader) => holds.all.some((hold) => matches(spellRow(toHoldRow(hold))));
  // Whoever has chosen the events, as a gate has, looks for a person.
  if (page.sales.length > 0 || events !== undefined || pools.some(hasHold)) return page;
  const listOtherWords = ({ spec }: PoolReader) => {
    const event = spellRow({ texts: [spec.name] });
    return words.filter((word) => !word.isIn(event));
  };
  return pools.some((pool) => listOtherWords(pool).length < words.length) ? { ...search(listOtherWords), isBroad: true } : page;
}

/** A cancelled event stays until it would have ended, because its guests may still come to the window. */
export function listComingPools({ inventory }: ShopReader, now: number): readonly PoolReader[] {
  const events = inventory.pools.map((pool) => ({ ...pool.spec, ...(pool.isPostponed && { postponed: true as const }), pool }));
  const coming = events.filter((event) => event.pool.isOnSale || !isOver(event, now));
  return sortByDate(coming, now).map(({ pool }) => pool);
}

function listNames(shop: ShopReader, pool: PoolReader): EventNames['entries'] {
  const { sales } = shop;
  const byPool = namesByState.get(shop) ?? new Map<PoolReader, EventNames>();
  const names = byPool.get(pool) ?? { entries: [], nextRow: sales.first };
  namesByState.set(shop, byPool.set(pool, names));
  const { entries } = names;
  const [countBefore, filter] = [entries.length, { event: shop.inventory.pools.indexOf(pool) }];
  const findNext = (row: number) => sales.rowIndex.findNext(row, sales.count, filter);
  for (let row = findNext(names.nextRow); row < sales.count; row = findNext(row + 1))
    if (sales.isPickUp(row)) entries.push(toEntry(sales.read(row)));
  names.nextRow = sales.count;
  if (entries.length > countBefore) entries.sort((a, b) => (a.sortKey < b.sortKey ? -1 : Number(a.sortKey > b.sortKey)));
  return entries;
}

function toEntry(sale: Sale): EventNames['entries'][number] {
  const names = [sale.pickUp, sale.comp?.host];
  return {
    row: sale.row,
    sortKey: names.map((name = '') => normalizeForSearch(name)).join('\n'),
    spellings: spellRow({ names, texts: [formatId(formatSaleId(sale))] }),
  };
}

/** Returns null if the sale has no valid ticket for this pool, or is listed under another of the `searched` ones. */
function describeSale(sale: Sale, pool: PoolReader, searched: readonly PoolReader[], { shop, ledger }: WillCallDeps): WillCallSale | null {
  const ticketPools = sale.items.flatMap((item) => item.tickets.map(() => item.pool));
  const validPools = new Set(ticketPools.filter((_, index) => !sale.returned[index]));
  const candidates = searched.filter((other) => validPools.has(other));
  if ((candidates.find(({ isCancelled }) => !isCancelled) ?? candidates[0]) !== pool) return null;
  const entries = ticketPools.map((_, index) => ledger.findEntry(sale, index));
  const own = entries.filter((_, index) => ticketPools[index] === pool && !sale.returned[index]);
  const pickedUp = findPickedUp(sale, (index) => entries[index]);
  const waiting = findRest(shop, sale, (index) => entries[index])?.tickets.length;
  const validCount = ticketPools.filter(({ isCancelled }, index) => !isCancelled && !sale.returned[index]).length;
  return {
    sale: formatSaleId(sale),
    name: sale.pickUp!,
    ...(sale.comp?.host !== undefined && { host: sale.comp.host }),
    event: pool.spec.id,
    tickets: own.length,
    used: own.filter((entry) => entry !== null).length,
    otherEvents: validPools.size - 1,
    ...(pool.isCancelled && { isCancelled: true }),
    ...(pickedUp && { pickedUp }),
    ...(waiting !== undefined && { part: { pickedUp: validCount - waiting, waiting } }),
  };
}
