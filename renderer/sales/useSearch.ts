import { hashKey, keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { SearchPage, SearchQuery } from '../../shared/api/reports';
import type { SaleView } from '../../shared/api/service';
import { call } from '../api/call';
import { useCall } from '../api/queries';
import { useEffect } from '../ui/effects';

const DEBOUNCE_MS = 120;
const PAGE_SIZE = 60;
/** An open list grows by at most this many new sales. After that, its oldest rows are dropped. */
const EXTRA_ROWS_MAX = 300;

export type SearchFilter = Omit<SearchQuery, 'before' | 'until' | 'limit'>;

/**
 * The fixed oldest end of a result list, which keeps new sales from pushing old rows out. `until` is the page cursor at which the list
 * ends, `rowCount` is the number of rows that were expected when the end was fixed, and `queryKey` identifies the search.
 */
interface ListEnd {
  readonly queryKey: string;
  readonly until: number;
  readonly rowCount: number;
}

/** Searches for sales, newest first. After `loadMore` or `keepRows`, new sales are added at the top without pushing older rows out. */
export function useSearch(filter: SearchFilter) {
  const [text, setText] = useState(filter.text);
  useEffect(() => {
    const timer = setTimeout(() => setText(filter.text), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [filter.text]);
  const query = { ...filter, text };
  const key = hashKey([query]);
  const [savedEnd, setSavedEnd] = useState<ListEnd | null>(null);
  const end = savedEnd?.queryKey === key ? savedEnd : null;
  const { data, error } = useQuery({
    queryKey: ['search', key, end],
    queryFn: async () => ({ ...(await fetchSales(query, end)), queryKey: key }),
    placeholderData: keepPreviousData,
  });
  const olderPage = useCall('search');
  const currentResult = data?.queryKey === key && text === filter.text ? data : null;
  const pinEnd = (next: number | null) =>
    setSavedEnd({ queryKey: key, until: next ?? 0, rowCount: (currentResult?.sales.length ?? 0) + PAGE_SIZE });
  return {
    /** The matching sales, or null before the first response. While a new search is loading, these are the previous results. */
    sales: data?.sales ?? null,
    /** True once the results are those of the current filter. */
    isSettled: currentResult !== null,
    /** The ticket whose code is the search text, or null. */
    scanned: currentResult?.scanned ?? null,
    hasMore: data?.next != null,
    error: error ?? olderPage.error,
    loadMore: () =>
      currentResult?.next != null &&
      olderPage.mutate({ ...query, before: currentResult.next, limit: PAGE_SIZE }, { onSuccess: ({ next }) => pinEnd(next) }),
    keepRows: () => end === null && currentResult !== null && pinEnd(currentResult.next),
  };
}

/** Fetches the first page, or all pages up to the end of the list. */
async function fetchSales(filter: SearchFilter, end: ListEnd | null): Promise<SearchPage> {
  const query = { ...filter, until: end?.until, limit: PAGE_SIZE };
  const firstPage = await call('search', query);
  let { sales, next } = firstPage;
  while (end !== null && next !== null && next > end.until && sales.length < end.rowCount + EXTRA_ROWS_MAX) {
    const page = await call('search', { ...query, before: next });
    sales = [...sales, ...page.sales];
    next = page.next;
  }
  return { ...firstPage, sales, next };
}

export interface SaleSelection {
  readonly sale: SaleView;
  readonly text: string;
}

/** Returns the only result of a text search, which is selected automatically, or null. `results` is null while searching. */
export function findSingleMatch(results: readonly SaleView[] | null, text: string): SaleView | null {
  return results?.length === 1 && text !== '' ? results[0]! : null;
}

/**
 * Returns the sale whose details are shown. After a new scan, the previous ticket's sale is never shown. A sale that no longer matches the
 * filters, for example because it was just voided, stays visible until the search text changes.
 */
export function findSaleToShow(selection: SaleSelection | null, results: readonly SaleView[] | null, text: string): SaleView | null {
  // Prefer the sale from the latest results, which reflects recent prints and refunds.
  const latestSale = results?.find(({ sale }) => sale === selection?.sale.sale);
  if (latestSale !== undefined) return latestSale;
  return selection !== null && selection.text === text ? selection.sale : null;
}
