import { setImmediate } from 'node:timers/promises';
import type { MissingSale, ScannedTicket, SearchPage, SearchQuery } from '../../../shared/api/reports';
import type { SaleView } from '../../../shared/api/service';
import type { CodeCheckResult } from '../../../shared/domain/gate/codes';
import { saleIdSchema } from '../../../shared/domain/ids';
import { dropNumberLabel } from '../../../shared/domain/sales/search';
import { parseId } from '../../../shared/i18n/ticketText';
import { deriveReserveId, findFrozenReserve, formatSaleId, type Sale, SaleMatcher, type ShopReader } from '../../core/tickets';
import { computeTotal } from '../../core/tickets/sales/sales';
import { LastResultCache } from '../lastResult';
import { type SaleText, type ShownSale, searchOwnText, searchTicket, searchWholeText, TICKET_NUMBER_PATTERN } from './saleText';

/** How long a search runs before it yields to the event loop. */
const SLICE_MS = 2;
/** Rows are searched in aligned blocks of this size, so that a repeated search can skip the blocks without a match. */
const BLOCK_ROWS = 100;

/** The ranges of rows in which a search has found no match. It maps the end of each range (exclusive) to its start. */
type Gaps = Map<number, number>;
/** The gaps of the last search, for each of its two passes. */
const emptyRangeCache = new LastResultCache<{ readonly own: Gaps; readonly whole: LastResultCache<Gaps> }>();

export interface SearchDeps {
  readonly shop: () => ShopReader;
  /** Returns the offline sales that are not in the log yet, oldest first. Those that match are listed at the top of the first page. */
  readonly listUnreportedSales?: () => readonly SaleView[];
  readonly readCode: (text: string) => CodeCheckResult;
  /** Set if only a sale's id or a ticket's number counts. A gate must not admit another sale whose check has the typed number. */
  readonly isExact?: true;
}

/** Finds sales, newest first. The text may be a sale id, a ticket code, a request id, or words of the sale's row; see `saleText.ts`. */
export async function searchSales(query: SearchQuery, deps: SearchDeps): Promise<SearchPage> {
  const page = await findSales(query, deps);
  const isEmpty = page.sales.length === 0 && query.before === undefined && query.text;
  const missing = isEmpty ? explainMissingSale(dropNumberLabel(query.text!), deps) : null;
  return missing === null ? page : { ...page, missing };
}

/** Says why a ticket has no sale here. Returns null if the text names no such ticket, so also if only a filter hides its sale. */
function explainMissingSale(text: string, { shop: currentShop, readCode, listUnreportedSales }: SearchDeps): MissingSale | null {
  const shop = currentShop();
  if (listUnreportedSales?.().some((sale) => hasId(sale, text, readCode) || searchOwnText(text, undefined).matches(sale))) return null;
  if (TICKET_NUMBER_PATTERN.test(text))
    return shop.inventory.ids.some((event) => shop.reserves.findFrozen(event, Number(text))) ? 'possible' : null;
  const id = saleIdSchema.safeParse(parseId(text)).data;
  if (id !== undefined) return shop.sales.find(id) === null && shop.logTags.isLost(id) ? 'possible' : null;
  const code = readCode(text);
  if (!code.ok) return code.why.code === 'sale_lost' ? 'freed' : null;
  if (findFrozenReserve(shop, code) !== undefined) return 'frozen';
  return shop.reserves.findByTicket(code.event, code.number)?.id === deriveReserveId(code.sale) ? 'unreported' : null;
}

async function findSales(
  query: SearchQuery,
  { shop: currentShop, readCode, listUnreportedSales, isExact }: SearchDeps,
): Promise<SearchPage> {
  const shop = currentShop();
  const text = dropNumberLabel(query.text ?? '');
  const { text: _, before, until, limit, ...filters } = query;
  const own = text === '' ? null : (isExact ? searchTicket : searchOwnText)(text, query.event);
  const unreported = (listUnreportedSales?.() ?? []).filter((sale) => matchesFilters(sale, query));
  const listUnreported = (words: SaleText | null) =>
    unreported.filter((sale) => hasId(sale, text, readCode) || (words?.matches(sale) ?? true));
  const toPage = ({ sales, next }: SearchPage, words: SaleText | null): SearchPage => ({
    sales: [...(before === undefined ? listUnreported(words).toReversed() : []), ...sales],
    next,
  });
  if (query.event !== undefined && shop.eventIndex(query.event) === undefined) return toPage({ sales: [], next: null }, own);
  if (text !== '' && !TICKET_NUMBER_PATTERN.test(text)) {
    const scanned = findScannedTicket(readCode(text), shop);
    const id = saleIdSchema.safeParse(parseId(text)).data;
    // A typed id may be on the tickets of two sales. A scanned code tells them apart.
    const byId =
      id === undefined ? [(scanned && shop.sale(scanned.sale)) ?? []].flat() : shop.sales.findAll(id).map((sale) => shop.view(sale));
    const sales = byId.length > 0 ? byId.toReversed() : [shop.findSaleByRequest(text) ?? []].flat();
    if (!/[\p{L}\p{N}]/u.test(text) && sales.length === 0 && scanned === null) return { sales: [], next: null };
    const page = toPage({ sales: sales.filter((sale) => matchesFilters(sale, query)), next: null }, own);
    if (sales.length > 0 || scanned !== null || isExact) return scanned === null || page.sales.length === 0 ? page : { ...page, scanned };
  }
  // An old row can only become a match through a refund or a payment correction. Their counters are part of the cache key, so either one
  // invalidates the cached gaps.
  const changeCounters = [filters.status && shop.reversals.count, (filters.payment ?? own) && shop.sales.corrections];
  const gaps = emptyRangeCache.get(shop, [text, filters, isExact, changeCounters], () => ({
    own: new Map(),
    whole: new LastResultCache<Gaps>(),
  }));
  const page = toPage(await scan(shop, query, own, gaps.own), own);
  const whole = own === null || isExact || page.sales.length > 0 ? null : searchWholeText(text, shop);
  if (whole === null || listUnreported(own).length > 0) return page;
  // All pages of a list must come from the same pass.
  if ((before ?? until) !== undefined && (await scan(shop, { ...filters, limit: 1 }, own, gaps.own)).sales.length > 0) return page;
  const wholeGaps = gaps.whole.get(shop, [shop.reversals.count, shop.inventory.pools.map(({ spec }) => spec.name)], () => new Map());
  return { ...toPage(await scan(shop, query, whole, wholeGaps), whole), isBroad: true };
}

async function scan(shop: ShopReader, query: SearchQuery, words: SaleText | null, gaps: Gaps): Promise<SearchPage> {
  const { text: _, event, before, until = 0, limit, ...filters } = query;
  const matcher = new SaleMatcher({ ...filters, event: event === undefined ? undefined : shop.eventIndex(event), ...words?.criteria });
  const isWanted = (sale: Sale) => words?.matches(toShownSale(sale)) ?? true;
  const matches: SaleView[] = [];
  let next = Math.min(before ?? Number.POSITIVE_INFINITY, shop.sales.count);
  let gapEnd: number | null = null;
  for (let yieldAt = performance.now() + SLICE_MS; next > until && matches.length < limit;) {
    const from = Math.max(until, gaps.get(next) ?? Math.floor((next - 1) / BLOCK_ROWS) * BLOCK_ROWS);
    const page = gaps.has(next)
      ? { sales: [], next: from }
      : shop.sales.search(matcher, next, limit - matches.length, next - from, isWanted);
    matches.push(...page.sales.map((sale) => shop.view(sale)));
    if (page.sales.length > 0) gapEnd = null;
    else if (next % BLOCK_ROWS === 0) gapEnd ??= next;
    next = page.next ?? 0;
    if (gapEnd !== null) gaps.set(gapEnd, next);
    if (performance.now() < yieldAt) continue;
    await setImmediate();
    yieldAt = performance.now() + SLICE_MS;
  }
  return { sales: matches, next: next || null };
}

/** It is much cheaper than the sale's view. No row of a cancelled request gets here. */
function toShownSale(sale: Sale): ShownSale {
  const { at, payment, comp, heldFor, pickUp, packages } = sale;
  const items = sale.items.map(({ pool: { spec }, categoryName, tickets }) => ({
    event: spec.id,
    eventName: spec.name,
    categoryName,
    tickets,
  }));
  const status = sale.status as ShownSale['status'];
  return { sale: formatSaleId(sale), at, total: computeTotal(sale), status, payment, comp, heldFor, pickUp, packages, items };
}

/**
 * Returns the ticket that a code belongs to, even if that ticket has since been given a new code. Returns null if the code is invalid or
 * has a wrong secret.
 */
function findScannedTicket(code: CodeCheckResult, shop: ShopReader): ScannedTicket | null {
  if (!code.ok) return null;
  const { event, number } = code;
  const ids = shop.sales.findAll(code.sale).map(formatSaleId);
  for (const sale of ids) {
    const secretIndex = shop.ticketSecrets({ sale, event, number }).lastIndexOf(code.secret);
    if (secretIndex !== -1) return { sale, event, number, secretIndex };
  }
  // The sale may be an offline one that is not in the log yet.
  return ids.length === 0 ? { sale: code.sale, event, number, secretIndex: 0 } : null;
}

/** Reports whether a text is the id or a code of an offline sale. Such a sale is not in the log yet, so `ShopReader` can't look it up. */
function hasId({ sale, requestId }: SaleView, text: string, readCode: SearchDeps['readCode']): boolean {
  if (text === '' || TICKET_NUMBER_PATTERN.test(text)) return false;
  if (requestId === text || sale === parseId(text)) return true;
  const code = readCode(text);
  return code.ok && code.sale === sale;
}

function matchesFilters(sale: SaleView, { event, from, to, kiosk, clerk, payment, status, shift }: SearchQuery): boolean {
  return (
    (event === undefined || sale.items.some((item) => item.event === event)) &&
    (from === undefined || sale.at >= from) &&
    (to === undefined || sale.at < to) &&
    (kiosk === undefined || sale.kiosk === kiosk) &&
    (clerk === undefined || sale.clerk === clerk) &&
    (payment === undefined || sale.payment.kind === payment) &&
    (status === undefined || sale.status === status) &&
    (shift === undefined || sale.shift === shift)
  );
}
